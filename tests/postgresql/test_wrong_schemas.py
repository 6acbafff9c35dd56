"""Commands and members refuse a renamed schema, and notice an empty one beside a journal."""

import asyncio

import pytest

from lease import LeaseUnavailableError
from lease import cli as lease_cli
from lease import postgresql_tables as lease_tables
from node.cli import main
from node.entity_stores import postgresql as entity_tables
from node.entity_stores.urls import entity_store_of
from node.errors import EntityStoreUnavailableError
from node.journal import postgresql_schemas
from node.journal import postgresql_tables as journal_tables
from node.journal.errors import JournalError, JournalRenamedError
from tests.compat import record_journal
from tests.compat.record import FOLDERS
from tests.node.journal.starts import ask_spawned, member, warnings
from tests.node.persistence.accounts import Account, Balance, Deposit
from tests.postgresql.archive import RENAMED
from tests.postgresql.requests import acquire
from tests.support.checklist import check_store, shows
from tests.support.servers.postgresql import PASSWORD
from tests.support.waiting import PATIENCE_S, until

pytestmark = [pytest.mark.postgresql, pytest.mark.core]
REMEDY = "define the procedures again"


def scripts(schema):
    modules = (lease_tables, entity_tables, journal_tables)
    return "SET ROLE app;" + "".join(each.SCHEMA.script(schema) for each in modules)


def repair(schema):
    return RENAMED.replace("tenure_replaced", schema)


async def run(*arguments):
    return await asyncio.to_thread(main, ["journal", *arguments])


async def rows_of(capsys, url):
    return await asyncio.to_thread(check_store, capsys, url)


@pytest.fixture
async def aside(url, pooled_url, schema, sql):
    """The pooled URL of a renamed schema with a balance of 7. Its successor at `url` has 1."""
    sql(scripts(schema))
    await ask_spawned(url, Deposit(7))
    sql(f"ALTER SCHEMA {schema} RENAME TO {schema}_aside; {scripts(schema)}")
    await ask_spawned(url, Deposit(1))
    return pooled_url.replace(schema, f"{schema}_aside")


async def test_commands_refuse_a_renamed_schema_until_its_repair(
    aside, url, schema, sql, tmp_path, capsys
):
    commands = (
        *("info", "streams", "events account/1", "entries account/1", "read account"),
        *("readers account", "forget-reader account a --yes", "erase account/1 --yes"),
        "adopt --yes",
    )
    copies = ["copy", aside, f"sqlite://{tmp_path}/copy.db"], ["copy", url, aside]
    for arguments in (*([*each.split(), "--journal", aside] for each in commands), *copies):
        assert await run(*arguments) == 1, arguments
        output, error = capsys.readouterr()
        assert output == ""
        assert f"was renamed from '{schema}'" in error
        assert f"{REMEDY} for '{schema}_aside'" in error
    rows = await rows_of(capsys, aside)
    assert shows(rows["journal"], "failed", REMEDY)
    assert shows(rows["lease-store"], "failed", REMEDY)

    sql(repair(f"{schema}_aside"))
    rows = await rows_of(capsys, aside)
    assert rows["journal"]["status"] == rows["lease-store"]["status"] == "ok"
    assert await ask_spawned(aside, Balance()) == 7
    assert await run("erase", "account/1", "--yes", "--journal", aside) == 0
    assert await ask_spawned(url, Balance()) == 1


async def test_a_member_waits_until_a_renamed_schema_is_repaired(aside, url, schema, sql):
    async with member(aside) as system:
        account = system.spawn(Account, persistence_id="account/1")
        deposit = asyncio.ensure_future(account.ask(Deposit(100), PATIENCE_S))
        await until(lambda: REMEDY in system.ready()[1])
        assert not system.ready()[0]
        assert "unavailable" not in system.ready()[1]
        with pytest.raises(JournalRenamedError):
            await system.journal.erase("account", "1")
        await asyncio.to_thread(sql, repair(f"{schema}_aside"))
        assert await deposit == 107
    assert await ask_spawned(url, Balance()) == 1


async def test_lease_and_entity_stores_refuse_a_renamed_schema(aside, open_store, capsys):
    with pytest.raises(LeaseUnavailableError, match=REMEDY):
        await acquire(open_store(aside), "any")
    with pytest.raises(EntityStoreUnavailableError, match=REMEDY):
        await open_store(aside, entity_store_of).load("any", 0)
    assert await asyncio.to_thread(lease_cli.main, ["show", aside, "any"]) == lease_cli.USAGE
    assert REMEDY in capsys.readouterr().err


async def test_unused_procedures_of_another_store_refuse_no_journal(url, schema, sql):
    sql(f"{scripts(f'{schema}_old')}; ALTER SCHEMA {schema}_old RENAME TO {schema}")
    sql(journal_tables.SCHEMA.script(schema))
    assert await ask_spawned(url, Deposit(1)) == 1
    assert await run("info", "--journal", url) == 0


@pytest.mark.parametrize("version", sorted(FOLDERS.keys() - {"0.1"}))  # which had no journal
async def test_a_role_without_rights_judges_the_schema_of_each_release(
    version, server, schema, sql, connect
):
    async def why(name):
        with pytest.raises(JournalError) as caught:  # without a rename, for its lack of rights
            await connect(server.url(f"schema={name}", user=schema)).identity()
        return str(caught.value) if caught.type is JournalRenamedError else ""

    sql(f"CREATE ROLE {schema} LOGIN PASSWORD :'it'", it=PASSWORD)
    sql((FOLDERS[version] / "postgresql.sql").read_text().replace(record_journal.SCHEMA, schema))
    assert await why(schema) == ""
    remedies = {schema.upper(): repair, f"1-{schema}".ljust(63, "-"): repair, schema[1:]: scripts}
    for name, remedy in remedies.items():
        sql(f'ALTER SCHEMA {schema} RENAME TO "{name}"')
        assert REMEDY in await why(name)
        sql(remedy(name))
        assert await why(name) == ""
        sql(f'ALTER SCHEMA "{name}" RENAME TO {schema}')


async def test_an_empty_schema_beside_a_journal_is_a_warning(new_database, schema, caplog, capsys):
    first = new_database()
    second = first.partition("?")[0]
    assert shows((await rows_of(capsys, first))["journal"], "ok", "create the tables")
    assert (await ask_spawned(first, Deposit(1)), warnings(caplog)) == (1, [])

    named = f"in another schema ('{schema}')"
    assert shows((await rows_of(capsys, second))["journal"], "warning", named)
    flags = ["check", "--store", second, "--cluster-name=tenure"]
    flags += ["--ignore=replication"]  # the server has no fsync
    assert await asyncio.to_thread(main, flags) == 0
    assert await ask_spawned(second, Deposit(1)) == 1
    (warning,) = warnings(caplog)
    assert named in warning

    for each in (first, second):
        assert shows((await rows_of(capsys, each))["journal"], "ok", "use the tables")
        assert (await ask_spawned(each, Deposit(1)), warnings(caplog)) == (2, [])


@pytest.mark.parametrize(
    "query",
    ["SELECT 1 FROM pg_authid", "SELECT 1 / 0", "SELECT pg_terminate_backend(pg_backend_pid())"],
)
async def test_a_query_that_fails_stops_nothing(url, query, monkeypatch, caplog, capsys):
    monkeypatch.setattr(postgresql_schemas, "_OTHER_JOURNALS", query)
    assert shows((await rows_of(capsys, url))["journal"], "ok", "create the tables")
    assert (await ask_spawned(url, Deposit(1)), warnings(caplog)) == (1, [])
    assert await run("info", "--journal", url) == 0
