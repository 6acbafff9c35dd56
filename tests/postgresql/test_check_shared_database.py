"""`tenure check` against limits on connections, and against grants to other roles."""

import pytest

from lease.postgresql_tables import SCHEMA
from node.management.checklist.report import CHECKS
from tests.support.checklist import check, check_store, shows
from tests.support.servers.postgresql import PASSWORD

pytestmark = [pytest.mark.postgresql, pytest.mark.core]


@pytest.fixture
def role_url(server, schema, sql):
    """The role that is named like the schema owns it. Another role may use the schema."""
    sql(
        f"CREATE ROLE {schema} LOGIN PASSWORD :'it'; CREATE SCHEMA AUTHORIZATION {schema};"
        f"CREATE ROLE {schema}_anon LOGIN; GRANT USAGE ON SCHEMA {schema} TO {schema}_anon",
        it=PASSWORD,
    )
    yield server.url(f"schema={schema}", user=schema)
    sql(f"REVOKE pg_write_all_data FROM {schema}_anon")


def test_connections_of_all_members_and_one_more_are_counted(
    role_url, url, pooled_url, schema, sql, capsys
):
    def row(members, *flags):
        return check(capsys, "--found", "--cluster-name=shop", f"--members={members}", *flags)[
            "connections"
        ]

    sql(f"ALTER ROLE {schema} CONNECTION LIMIT 20")
    assert shows(row(3, "--store", role_url), "ok", "need 20 connections")
    two_urls = ("--lease", role_url, "--journal", f"{role_url}&application_name=journal")
    assert shows(row(4, *two_urls), "failed", f"role '{schema}' allows 20")
    assert shows(row(19, "--store", url), "failed", "allows 97")
    assert shows(row(19, "--store", pooled_url), "skipped", "pooler")


def test_ignored_stores_are_not_asked(url, capsys):
    new = {"connections", "privileges"}
    rows = check_store(capsys, url, *(f"--ignore={name}" for name in {*CHECKS} - new))
    assert all(shows(rows[name], "skipped", "no checked store") for name in new)


@pytest.mark.parametrize(
    ("owner", "change", "reported"),
    [
        ("{me}", "GRANT SELECT ON tenure_leases TO {anon}", None),
        ("{me}", "GRANT DELETE ON tenure_leases TO {anon}; GRANT {anon} TO {me}", "{anon}"),
        ("{me}", "GRANT UPDATE (holder) ON tenure_leases TO {anon}", "{anon}"),
        ("{me}", "GRANT TRUNCATE ON tenure_leases TO PUBLIC", "PUBLIC"),
        ("{me}", "GRANT pg_write_all_data TO {anon}", "{anon}"),
        ("{me}", "GRANT pg_write_all_data TO {anon}; ALTER ROLE {anon} CREATEROLE", None),
        ("{me}", "GRANT ALL ON tenure_leases TO app", None),  # it may not use the schema
        ("postgres", "GRANT ALL ON tenure_leases TO {anon}; GRANT {anon} TO {me}", None),
        (None, "ALTER DEFAULT PRIVILEGES FOR ROLE {me} GRANT ALL ON TABLES TO {anon}", "{anon}"),
    ],
)
def test_roles_that_may_change_the_tables(role_url, schema, sql, capsys, owner, change, reported):
    names = {"me": schema, "anon": f"{schema}_anon"}
    if owner:
        sql(f"SET ROLE {owner.format(**names)}; {SCHEMA.script(schema)}")
    sql(change.format(**names))
    row = check_store(capsys, role_url, "--ignore", "journal")["privileges"]
    expected = ("failed", f" {reported.format(**names)} change") if reported else ("ok", "no other")
    assert shows(row, *expected), row


def test_the_role_of_the_other_store_is_the_members_own(role_url, schema, sql, capsys):
    sql(f"{SCHEMA.script(schema)}; GRANT ALL ON tenure_formats TO {schema}, {schema}_anon")
    sql(f"ALTER ROLE {schema}_anon PASSWORD :'it'", it=PASSWORD)
    journal = f"{role_url}&user={schema}_anon"
    rows = check(
        capsys, "--found", "--cluster-name=shop", "--lease", role_url, "--journal", journal
    )
    assert shows(rows["privileges"], "ok", "no other")
