"""The manual's commands for backups and restores do no harm when they fail or run twice."""

import gzip
import os
import subprocess

import pytest

from node.entity_stores.postgresql import SCHEMA as ENTITIES
from node.journal.conformance import claim, read_all, write
from tests.docs.pages import block, quoted
from tests.docs.terminal import attempt
from tests.postgresql.archive import AUDIT, PAGE, RECOVER, RENAMED, SET_ASIDE
from tests.postgresql.requests import acquire
from tests.support.servers.postgresql import Postgresql, find_programs

pytestmark = [pytest.mark.postgresql, pytest.mark.core]


@pytest.fixture(scope="module")
def server():
    """The manual names its database and schema, which other tests must not share."""
    with Postgresql(tcp=True) as started:
        yield started


@pytest.fixture(autouse=True)
def _login(_environment, server, monkeypatch):
    server.ask("DROP DATABASE app WITH (FORCE); CREATE DATABASE app OWNER app")
    monkeypatch.setenv("PATH", str(find_programs()), prepend=os.pathsep)
    for name, value in {"PGHOST": server.host, "PGPORT": server.port, "PGUSER": "app"}.items():
        monkeypatch.setenv(name, str(value))


@pytest.fixture
def follow(tmp_path):
    return lambda marker: attempt(block(PAGE, marker), tmp_path)


@pytest.fixture
def psql(tmp_path):
    """As in a terminal, a statement that fails does not stop the next."""
    return lambda text, login="app": attempt(f"psql -XqAt {login} <<'EOF'\n{text}\nEOF", tmp_path)


@pytest.fixture
def events(server, connect):
    async def add_and_read(schema, *added, database="app"):
        journal = connect(server.url(f"schema={schema}").replace("/app?", f"/{database}?"))
        for event in added:
            await write(journal, await claim(journal), event)
        found = [each.data for each in await read_all(journal)]
        await journal.close()
        return found

    return add_and_read


async def test_each_restore_keeps_what_it_replaces_as_a_separate_journal(follow, psql, events):
    await events("tenure", b"saved")
    follow("postgresql-backup")
    names = ["tenure_replaced", "tenure_replaced_2"]
    for name in names:
        await events("tenure", name.encode())
        assert quoted(PAGE, 'schema "tenure" already') in follow("postgresql-restore")
        assert psql(SET_ASIDE).split()[-1] == name
        assert 'schema "tenure" does not exist' in psql(SET_ASIDE)
        assert follow("postgresql-restore") == ""
    for name in names:
        assert await events(name, b"later") == [b"saved", name.encode(), b"later"]
    psql(quoted(PAGE, "DROP SCHEMA"))
    assert await events("tenure") == [b"saved"]


@pytest.mark.parametrize("live", ["tenure", "Shop-1"])
@pytest.mark.parametrize("script", [SET_ASIDE, RENAMED], ids=["set aside", "renamed"])
async def test_a_renamed_schema_gets_the_procedures_of_a_new_one(
    server, open_store, psql, events, live, script
):
    async def create(schema):
        await events(schema)
        await acquire(open_store(server.url(f"schema={schema}")), "any")
        psql(ENTITIES.script(schema))

    def procedures():
        source = f"""pg_proc WHERE pronamespace = '"{aside}"'::regnamespace"""
        return server.ask(f"\\connect app\nSELECT pg_get_functiondef(oid) FROM {source} ORDER BY 1")

    aside = f"{live}_replaced"
    await create(aside)
    expected = procedures()
    psql(f'DROP SCHEMA "{aside}" CASCADE')
    await create(live)
    if script == RENAMED:
        psql(f'ALTER SCHEMA "{live}" RENAME TO "{aside}"')
        assert procedures() != expected
    for _ in range(2):
        psql(script.replace(":= 'tenure", f":= '{live}"))
        assert procedures() == expected


async def test_a_second_restore_of_a_whole_database_stops(follow, psql, events, tmp_path):
    await events("public", b"saved")
    attempt(block(PAGE, "postgresql-backup").replace("--schema=tenure", ""), tmp_path)
    administrator = "postgres -U postgres" if os.geteuid() == 0 else 'postgres -U "$(id -un)"'
    for event in (b"first", b"second"):
        await events("public", event)
        psql(block(PAGE, "postgresql-replace-database"), administrator)
        assert ("already exists" in follow("postgresql-restore")) == (event == b"second")
    assert await events("public") == [b"saved", b"second"]
    assert await events("public", database="app_replaced") == [b"saved", b"first"]


def test_no_dump_destroys_an_earlier_one(follow, psql, tmp_path):
    (tmp_path / "app.dump").write_bytes(b"earlier")
    assert "no matching schemas" in follow("postgresql-backup")
    assert (tmp_path / "app.dump").read_bytes() == b"earlier"
    psql("CREATE SCHEMA tenure")
    assert follow("postgresql-backup") + follow("postgresql-backup") == ""
    assert (tmp_path / quoted(PAGE, r"app\.dump\.~")).read_bytes() == b"earlier"


def test_other_users_cannot_read_a_dump(psql, tmp_path):
    psql("CREATE SCHEMA tenure")
    attempt(f"umask 022\n{block(PAGE, 'postgresql-backup')}", tmp_path)
    assert (tmp_path / "app.dump").stat().st_mode & 0o777 == 0o640


def test_a_restore_that_fails_halfway_leaves_no_schema(follow, psql, tmp_path):
    psql("CREATE SCHEMA tenure; CREATE TABLE tenure.numbers AS SELECT generate_series(1, 1000)")
    follow("postgresql-backup")
    psql(SET_ASIDE)
    dump = tmp_path / "app.dump"
    dump.write_bytes(dump.read_bytes()[:-100])
    assert "end of file" in follow("postgresql-restore")
    assert psql("SELECT to_regnamespace('tenure') IS NULL").strip() == "t"


def test_a_foreign_key_points_to_the_replaced_schema_until_it_is_added_again(follow, psql):
    add = "ALTER TABLE notes ADD CONSTRAINT {} FOREIGN KEY (id) REFERENCES tenure.orders;"
    psql("CREATE SCHEMA tenure; CREATE TABLE tenure.orders (id text PRIMARY KEY)")
    psql(f"CREATE TABLE notes (id text); {add.format('renewed')} {add.format('forgotten')}")
    follow("postgresql-backup")
    psql(SET_ASIDE)
    assert follow("postgresql-restore") == ""
    psql(f"ALTER TABLE notes DROP CONSTRAINT renewed; {add.format('renewed')}")
    psql("INSERT INTO tenure.orders VALUES ('new')")
    assert '"forgotten"' in psql("INSERT INTO notes VALUES ('new')")
    psql(quoted(PAGE, "DROP SCHEMA"))
    assert psql("INSERT INTO notes VALUES ('new')") == ""
    assert psql("SELECT conname FROM pg_constraint WHERE contype = 'f'").split() == ["renewed"]


def test_the_audit_finds_differences_that_leave_the_total_right(psql):
    for schema, rows in {"tenure_replaced": "('b', 0), ('c', 5)", "tenure": "('b', 5)"}.items():
        table = f"CREATE TABLE {schema}.wallets (id, state) AS VALUES ('a', 1), {rows}"
        psql(f"CREATE SCHEMA {schema}; {table}")
    assert psql(AUDIT).split() == ["b|0|5", "c|5|"]


def test_the_archive_accepts_a_file_again_only_with_equal_contents(server, tmp_path):
    def is_accepted(path):
        script = command.replace("/backup/wal", ".").replace("%f", "name").replace("%p", path)
        return subprocess.run(["sh", "-c", script], cwd=tmp_path).returncode == 0

    (command,) = server.ask("SELECT" + block(PAGE, "archive").partition("archive_command =")[2])
    for name in ("first", "other"):
        (tmp_path / name).write_text(name)
    offers = ["missing", "first", "first", "other", "missing"]
    assert [is_accepted(each) for each in offers] == [False, True, True, False, False]
    assert gzip.decompress((tmp_path / "name.gz").read_bytes()) == b"first"


@pytest.fixture
def recover(tmp_path):
    """Run step 2 of "Restoring", and return whether it says to go on."""

    def run(before=""):
        variables = {"PGDATA": "data", "BASE": "base", "RECOVER_TO": ""}
        output = attempt(f"{before}\n(\n{RECOVER})", tmp_path, **variables)
        return quoted(PAGE, "ready to") in output

    attempt("mkdir data base; touch data/live base/backup_manifest; ln -s data link", tmp_path)
    return run


@pytest.mark.parametrize("data", ["data", "data/", "link"])
def test_a_repeated_recovery_keeps_the_replaced_directory(recover, tmp_path, data):
    for _ in range(2):
        assert recover(f"PGDATA={data}")
        found = {each.name for each in (tmp_path / "data").iterdir()}
        assert found - {"restore-wal.sh"} == {
            "backup_manifest",
            "postgresql.auto.conf",
            "recovery.signal",
        }
        assert len(list(tmp_path.glob("data.replaced-*/live"))) == 1


@pytest.mark.parametrize(
    "mistake",
    [
        "PGDATA=",
        "BASE=",
        "unset RECOVER_TO",
        "rm base/backup_manifest",
        "echo $$ > data/postmaster.pid",
        *(f"{name}() {{ false; }}" for name in ("realpath", "mktemp", "cp", "cat", "touch", "mv")),
    ],
)
def test_a_failed_recovery_leaves_the_data_directory_alone(recover, tmp_path, mistake):
    assert not recover(mistake)
    assert {each.name for each in (tmp_path / "data").iterdir()} - {"postmaster.pid"} == {"live"}
