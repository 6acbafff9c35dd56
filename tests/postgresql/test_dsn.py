"""Connection URIs: resolution, identity and errors. Nothing here opens a connection."""

from __future__ import annotations

import subprocess
import sys
import traceback

import pytest

from lease import from_url
from lease.connections.postgresql_dsn import parse_dsn
from node.entity_stores.urls import entity_store_of
from node.errors import SettingsError
from node.settings.model import Settings


@pytest.mark.parametrize(
    ("identity", "urls"),
    [
        (
            "postgresql://db:5432/app",
            [
                "postgresql://db/app",
                "postgres://u:p%40ss@DB.:5432/%61pp?sslmode=require&schema=public",
                "postgresql://app@db",
                "postgresql://u:a?b=c?@db/app\r\n",
                "postgresql://db:5432?user=me@example&dbname=app",
                "postgresql+asyncpg://db/app?ssl=require",
                "postgresql+psycopg2://db/app?keepalives=1&keepalives_idle=30",
                "postgresql+psycopg://db/app?client_encoding=UTF8",
                "postgresql:///?host=db&port=5432&dbname=app&password=x",
                "postgresql://other/x?host=db&dbname=app",
            ],
        ),
        (
            "postgresql://a:5432,b:6432/app",
            ["postgresql://b:6432,a/app", "postgresql:///app?host=a,b&port=5432,6432"],
        ),
        (
            "postgresql://localhost:5432/app",
            ["postgresql://localhost/app", "postgresql://127.0.0.1/app", "postgres://[0::1]/app"],
        ),
        (
            "postgresql://%2Frun%2Fpg:5433/app",
            ["postgresql://%2Frun%2Fpg:5433/app", "postgresql://:5433/app?host=/run//pg/"],
        ),
        (
            "postgresql://db:5432/app?schema=jobs",
            [
                "postgresql://db/app?schema=jobs",
                "postgresql://db/app?options=-c%20search_path%3DJobs,public",
            ],
        ),
    ],
)
def test_identity_ignores_credentials_and_spelling(identity, urls):
    assert {from_url(url).identity for url in urls} == {identity}
    assert {entity_store_of(url).identity for url in urls} == {identity}


def test_url_overrides_service_which_overrides_environment(monkeypatch, tmp_path):
    (tmp_path / "services").write_text("[jobs]\nport=2\ndbname=service\npassword=a%b\n")
    variables = {"HOST": "env", "PORT": "1", "DATABASE": "env", "SERVICE": "jobs"}
    for name, value in {**variables, "SERVICEFILE": str(tmp_path / "services")}.items():
        monkeypatch.setenv(f"PG{name}", value)
    dsn = parse_dsn("postgresql:///url")
    assert (dsn.identity, dsn.parameters["password"]) == ("postgresql://env:2/url", "a%b")
    with pytest.raises(ValueError, match="service 'other' is not defined"):
        parse_dsn("postgresql://?service=other")


@pytest.mark.parametrize(
    ("url", "message"),
    [
        ("postgresql+asyncpg://u:SECRET@db/app?ssl=true&sslmode=prefer", "keep only sslmode"),
        ("postgresql://u:SECRET@db/app?ssl=maybe", "value of ssl"),
        ("postgresql://u:SECRET@db/app?client_encoding=latin1", "expected utf8"),
        ("postgresql://u:SECRET@db/app&sslmode=require", "wrong separator"),
        ("postgresql:db", "expected postgresql://"),
        ("postgresql://u:SECRET@db/app?sslmod=require", "unsupported parameter 'sslmod'"),
        ("postgresql://u:SECRET@db/app?sslmode=yes", "value of sslmode"),
        ("postgresql://u:SECRET@db/app?channel_binding=require", "value of channel_binding"),
        ("postgresql://u:SECRET@db/app?target_session_attrs=standby", "expected any, primary"),
        ("postgresql://u:SECRET@db/app?sslrootcert=/no/such/file", "cannot read sslrootcert"),
        ("postgresql://u:SECRET@db/app?sslrootcert=system&sslmode=prefer", "requires sslmode"),
        ("postgresql://u:SECRET@db/app?schema=a%22b", "invalid schema"),
        ("postgresql://u:SECRET@db/app?connect_timeout=soon", "invalid connect_timeout"),
        ("postgresql://u:SECRET@db:65536/app", "invalid port"),
        ("postgresql://u:SECRET@db/app?port=1,2", "2 ports for 1 hosts"),
        ("postgresql://u:SECRET/x@db/app", "percent-encode"),
        ("postgresql://u:SECRET?x/y@db/app", "percent-encode"),
        ("postgresql:///db:5432/app?password=SECRET", "in place of the database name"),
        ("postgresql://u:SECRET@db/app?requirepeer=root", "unsupported parameter 'requirepeer'"),
        ("host=db password='a SECRET' sslpassword=SECRET", "keyword form"),
        ("host=db password='SECRET", "keyword form"),
        ("host=db password=a SECRET=b", "keyword form"),
        ("postgresql://u:1?SECRET=x@db/app", "percent-encode"),
        ("postgresql://u:SECRET%zz@db/app", "percent-encoding in password"),
        ("postgresql://u:SECRET%ff@db/app", "percent-encoding in password"),
        ("postgresql://u:SECRET", "invalid address"),
        ("postgresql://db/app?password=a&SECRET=b", "unsupported parameter"),
    ],
)
def test_invalid_url_is_explained_without_its_password(url, message):
    for build in (from_url, entity_store_of, lambda url: Settings(lease=url)):
        with pytest.raises((ValueError, SettingsError), match=message) as caught:
            build(url)
        assert "SECRET" not in "".join(traceback.format_exception(caught.value))


def test_a_security_variable_that_cannot_be_honoured_is_rejected(monkeypatch):
    monkeypatch.setenv("PGREQUIREAUTH", "scram-sha-256")
    with pytest.raises(ValueError, match="PGREQUIREAUTH is not supported"):
        from_url("postgresql://db/app")


def test_the_old_variable_that_requires_tls_is_honoured(monkeypatch):
    monkeypatch.setenv("PGREQUIRESSL", "1")
    assert parse_dsn("postgresql://db/app").parameters["sslmode"] == "require"


@pytest.mark.parametrize(
    ("url", "same", "empty"),
    [
        ("postgresql://db/one?sslmode=", "postgresql://db/one", ["sslmode"]),
        ("postgresql://db/two?host=", "postgresql:///two", ["host"]),
        ("postgresql://db,/three", "postgresql:///three?host=db,{socket}", ["host"]),
        ("postgresql:///app:test", "postgresql:///app%3Atest", []),
    ],
)
def test_an_empty_value_means_the_default_and_is_logged_once(url, same, empty, caplog):
    ((socket, _),) = parse_dsn("postgresql:///app").hosts
    for _ in range(2):
        assert parse_dsn(url).identity == parse_dsn(same.format(socket=socket)).identity
    assert [record.parameter for record in caplog.records] == empty


def test_repr_has_no_password():
    url = "postgresql://u:SECRET@db/app?sslpassword=SECRET"
    assert "SECRET" not in repr([parse_dsn(url), vars(from_url(url)), vars(entity_store_of(url))])


def test_missing_asyncpg_says_what_to_install(monkeypatch):
    monkeypatch.setitem(sys.modules, "asyncpg", None)
    with pytest.raises(ValueError, match="`pip install asyncpg`"):
        from_url("postgresql://db/app")


def test_asyncpg_is_imported_only_for_a_postgresql_store():
    code = "import sys, lease.postgresql, node.entity_stores.urls\n"
    code += "assert 'asyncpg' not in sys.modules"
    subprocess.run([sys.executable, "-c", code], check=True, timeout=60)


@pytest.mark.parametrize(
    ("query", "sslmode"),
    [
        ("ssl=true", "require"),
        ("requiressl=1", "require"),
        ("ssl=verify-full", "verify-full"),
        ("sslmode=verify-full&ssl=true", "verify-full"),
    ],
)
def test_ssl_parameter_becomes_sslmode(query, sslmode):
    parameters = parse_dsn(f"postgresql://db/app?{query}").parameters
    assert (parameters["sslmode"], "ssl" in parameters) == (sslmode, False)


@pytest.mark.parametrize(
    ("url", "hosts"),
    [
        ("postgresql+psycopg:///app?host=a%3A1&host=b%3A2", (("a", 1), ("b", 2))),
        ("postgresql:///app?host=a:1&host=[::1]:2&host=c", (("a", 1), ("::1", 2), ("c", 5432))),
        ("postgresql+asyncpg:///app?host=a&host=b&port=7", (("a", 7), ("b", 7))),
        ("postgresql:///app?host=a&host=b", (("b", 5432),)),
        ("postgresql:///app?host=::1", (("::1", 5432),)),
        ("postgres://a:6543/app?pgbouncer=true&connection_limit=1", (("a", 6543),)),
    ],
)
def test_hosts_mean_what_they_mean_to_the_library_that_wrote_the_url(url, hosts):
    assert parse_dsn(url).hosts == hosts


def test_plus_is_a_space_only_where_sqlalchemy_wrote_it():
    query = "://db/app?options=-c+search_path%3Dshop&application_name=a+b%2Bc"
    for scheme, name in (("postgresql+psycopg", "a b+c"), ("postgresql", "a+b+c")):
        dsn = parse_dsn(scheme + query)
        assert (dsn.parameters["options"], dsn.schema) == ("-c search_path=shop", "shop")
        assert dsn.parameters["application_name"] == name


def test_required_channel_binding_is_answered_with_the_mode_that_verifies_the_server():
    with pytest.raises(SettingsError, match=r"channel_binding.*use sslmode=verify-full instead"):
        Settings(store="postgresql://u:SECRET@db/app?sslmode=require&channel_binding=require")


def test_the_keyword_form_is_answered_with_the_form_of_a_url():
    with pytest.raises(SettingsError, match="write postgresql://user:password@host:port/database"):
        Settings(store="host=db dbname=app password=SECRET")
