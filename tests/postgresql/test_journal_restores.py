"""Readers after each way to restore a PostgreSQL journal without restarting its server."""

import pytest

from node.journal import errors
from node.journal.conformance import TYPE, claim, read_all, write
from tests.postgresql.requests import eventually

pytestmark = pytest.mark.postgresql


@pytest.fixture
def template(server, schema):
    """A database of its own, which is replaced by a copy of itself."""
    server.ask(f"CREATE DATABASE {schema} OWNER app")

    def back_up():
        server.ask(f"""SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity
            WHERE datname = '{schema}';
            CREATE DATABASE {schema}_backup TEMPLATE {schema} OWNER app""")

    def restore():
        server.ask(f"""DROP DATABASE {schema} WITH (FORCE);
            ALTER DATABASE {schema}_backup RENAME TO {schema}""")

    yield server.url().removesuffix("app") + schema, back_up, restore
    server.ask(f"DROP DATABASE {schema} WITH (FORCE)")


def rows_restorer(url, sql, *, leaves=()):
    """Put the rows back with DELETE and INSERT, except in the tables `leaves`."""
    tables = []

    def back_up():
        found = sql("SELECT tablename FROM pg_tables WHERE schemaname = current_schema")
        tables.extend(name for name in found if not name.endswith(leaves))
        sql(";".join(f"CREATE TABLE saved_{name} AS TABLE {name}" for name in tables))

    def restore():
        sql(";".join(f"DELETE FROM {n}; INSERT INTO {n} TABLE saved_{n}" for n in tables))

    return url, back_up, restore


@pytest.mark.parametrize("was_read", [False, True])
@pytest.mark.parametrize(
    ("how", "is_stopped"), [("template", False), ("all rows", False), ("changed rows", True)]
)
async def test_reader_of_the_lost_part_skips_nothing(
    request, connect, url, sql, how, is_stopped, was_read
):
    if how == "template":
        url, back_up, restore = request.getfixturevalue("template")
    else:
        leaves = () if how == "all rows" else ("_formats", "_meta", "_gaps")
        url, back_up, restore = rows_restorer(url, sql, leaves=leaves)
    journal = connect(url)
    await write(journal, await claim(journal), *[b"kept"] * 10)
    valid = (await journal.read(*TYPE)).position if was_read else 0
    back_up()
    await write(journal, await eventually(lambda: claim(journal)), *[b"lost"] * 20)
    lost = (await eventually(lambda: journal.read(*TYPE))).position
    restore()
    if is_stopped:
        journal = connect(url)
    await write(journal, await eventually(lambda: claim(journal)), *[b"new"] * 30)
    assert len(await eventually(lambda: read_all(journal))) == 40  # another reader comes first
    with pytest.raises(errors.JournalWentBackError) as raised:
        await journal.read(*TYPE, lost)
    assert raised.value.position == valid
    assert [entry.data for entry in await read_all(journal, valid)].count(b"new") == 30


async def test_writers_that_come_and_go_disturb_no_reader(connect, sql):
    reader, position = connect(read_only=True), 0
    for number in range(3):
        writer = connect()
        for _ in range(2):
            await writer.identity()
            await write(writer, await claim(writer), b"%d" % number)
            (entry,), position = await reader.read(*TYPE, position)
            assert entry.data == b"%d" % number
    assert sql("SELECT count(*) FROM tenure_journal_gaps WHERE type <> 0") == ["2"]
