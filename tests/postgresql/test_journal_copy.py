"""`tenure journal copy` to and from PostgreSQL."""

import asyncio
import random
import sqlite3
from contextlib import closing

import asyncpg
import pytest

from examples.bank import actors as bank
from node import ActorSystem, command, job
from node.cli.journal_copy import copy
from node.journal import errors
from node.journal.conformance import NAME, RECEIPT, claim, read_all, values, write
from node.journal.copying.tables import STORED
from node.journal.postgresql_tables import SCHEMA
from node.journal.store import Span
from tests.compat import record_journal
from tests.compat.record import FOLDERS
from tests.node.journal.copies import (
    CopyContract,
    RefusalContract,
    fill,
    observed,
    opened,
    run_copy,
)
from tests.postgresql.journals import LIMIT_DELETIONS, add_member
from tests.support.servers.postgresql import PASSWORD
from tests.support.waiting import PATIENCE_S, block_until, until

pytestmark = pytest.mark.postgresql


@pytest.fixture
def file(tmp_path):
    return f"sqlite://{tmp_path}/journal.db"


class TestFromSqlite(CopyContract):
    @pytest.fixture
    def source(self, file):
        return file

    @pytest.fixture
    def target(self, url):
        return url


class TestToSqlite(CopyContract):
    keeps_positions = False

    @pytest.fixture
    def source(self, url):
        return url

    @pytest.fixture
    def target(self, file):
        return file


class TestBetweenSchemas(CopyContract, RefusalContract):
    @pytest.fixture
    def source(self, server, schema):
        return server.url(f"schema={schema}_source")

    @pytest.fixture
    def target(self, url):
        return url


@pytest.mark.core
async def test_a_table_that_is_rewritten_as_the_copy_starts_is_copied(url, file, schema, sql):
    def copy_waits():
        return sql("SELECT 1 FROM pg_stat_activity WHERE wait_event = 'relation'")

    await fill(url)
    table = f"{schema}.tenure_journal_reminders"
    (stored,) = sql(f"ALTER TABLE {table} SET UNLOGGED; SELECT count(*) FROM {table}")
    operator = await asyncpg.connect(url.partition("?")[0])
    try:
        # The open transaction stands for the time that the rewrite of a large table takes.
        await operator.execute(f"BEGIN; ALTER TABLE {table} SET LOGGED")
        copying = asyncio.create_task(copy(url, file))
        await asyncio.to_thread(block_until, copy_waits, "the copy waits for the rewrite")
        await operator.execute("COMMIT")
    finally:
        await operator.close()
    assert (await copying)["rows"]["reminders"] == int(stored) > 0


async def test_there_and_back_through_a_pooler(file, pooled_url, sql, tmp_path, monkeypatch):
    monkeypatch.setattr("node.journal.copying.postgresql.POOLED_IDLE_S", 0.1)
    await fill(file)
    await copy(file, pooled_url)
    tables = sql("SELECT tablename FROM pg_tables WHERE schemaname = current_schema")
    assert set(tables) == STORED | {"tenure_formats"}
    assert await observed(pooled_url) == await observed(file)
    back = await copy(pooled_url, f"sqlite://{tmp_path}/back.db")
    assert back["rows"]["events"] == 1111


async def test_role_with_the_documented_grants_can_copy(file, url, server, schema, sql):
    await fill(file)
    async with opened(url) as journal:
        await journal.identity()
    member = add_member(sql, server, schema)
    sql(f"GRANT SELECT, UPDATE ON ALL SEQUENCES IN SCHEMA {schema} TO {schema}")
    await copy(file, member)
    assert await observed(member) == await observed(file)


async def test_member_under_another_role_is_noticed(file, url, server, schema, sql, monkeypatch):
    monkeypatch.setattr("node.journal.copying.copier.USERS_WAIT_S", 0.0)
    async with opened(url) as journal:
        await claim(journal)
        with pytest.raises(errors.JournalError, match="under another role"):
            await copy(add_member(sql, server, schema), file)


async def test_interrupted_erasure_is_not_undone(url, file, sql):
    keys = [b"%03d" % number for number in range(300)]
    async with opened(url) as journal:
        extras = {"receipts": dict.fromkeys(keys, RECEIPT), "values": {b"#": b"1", b"k": b""}}
        head = await write(journal, await claim(journal), b"x", **extras)
        second_step = "(SELECT count(*) FROM tenure_journal_receipts) < 172"
        sql(LIMIT_DELETIONS.format(most=1000, table="receipts", also=second_step))
        with pytest.raises(errors.JournalUnavailableError):
            await journal.erase(head)
    await copy(url, file)
    async with opened(file) as journal:
        assert (await values(journal, head), await read_all(journal)) == ({b"#": b"1"}, [])
        assert await journal.receipt_keys([head], 9) == [[]]


async def test_event_without_a_position_is_not_dropped_silently(url, file, sql):
    async with opened(url) as journal:
        await write(journal, await claim(journal), b"x")
    sql("DELETE FROM tenure_journal_batches")
    with pytest.raises(errors.JournalDamagedError, match="has 1 events, but 0 can be read"):
        await copy(url, file)


async def test_tables_of_0_2_are_copied_after_the_setup_script(server, schema, url, file):
    dump = (FOLDERS["0.2"] / "postgresql.sql").read_text()
    server.ask("\\connect app\n" + dump.replace(record_journal.SCHEMA, schema))
    with pytest.raises(errors.JournalFormatError, match="setup script"):
        await copy(url, file)
    server.ask("\\connect app\n" + SCHEMA.script(schema))
    await copy(url, file)
    async with opened(url) as old, opened(file) as new:
        heads = [head for head in await old.streams() if head.name.type_name]
        spans = [Span(head, reminders=False) for head in heads]
        assert await new.load(spans) == await old.load(spans) != []


def test_no_output_has_the_password(file, url, server, capsys):
    async def create():
        async with opened(file) as journal:
            await claim(journal, NAME)

    asyncio.run(create())
    wrong = url.replace("app:", "app:wrong-")
    for target, exit_code in ((wrong, 69), (url, 0)):
        code, result, error = run_copy(capsys, file, target)
        assert code == exit_code, error
        for secret in (PASSWORD, url.partition("app:")[2].partition("@")[0]):
            assert secret not in f"{result}{error}"


async def test_bank_with_running_sagas_moves_from_sqlite_and_passes_its_audit(
    url, file, tmp_path, monkeypatch
):
    monkeypatch.setenv("BALANCES_URL", f"sqlite://{tmp_path}/balances.db")
    rng, opened_with = random.Random(1), dict.fromkeys("abcd", 100)
    sends = {
        str(number): bank.Transfer.send.message(
            rng.choice("abcd"), rng.choice("abcdx"), rng.choice([3, 7, 900])
        )
        for number in range(12)
    }
    debits, resets, mails = [], [], set()

    class Stuck(bank.Transfer):
        """Its sagas hang between the debit and the credit."""

        @job(attempts=None)
        async def move(self, run: bank.Run, source: str, target: str, cents: int) -> None:
            post = self.context.entities(bank.Account)[source].post
            try:
                await post.options(key=f"{run.key}/debit", timeout_s=PATIENCE_S)(-cents)
            finally:
                debits.append(self.context.entity_id)
            await asyncio.Event().wait()

    class Mailer(bank.Mailer):
        @command
        def notify(self, customer: str, text: str) -> None:
            mails.add(text)

    async def reset(database):
        resets.append(True)
        await create_balances(database)

    def member(**stores):
        return ActorSystem(port=0, found=True, protection="downing+lease", **stores)

    create_balances = bank.create_balances
    monkeypatch.setattr(bank, "create_balances", reset)
    monkeypatch.setattr(bank, "Mailer", Mailer)
    with monkeypatch.context() as before_the_move:
        before_the_move.setattr(bank, "Transfer", Stuck)
        async with member(journal=file, lease=f"sqlite://{tmp_path}/leases.db") as system:
            bank.setup(system)
            accounts, transfers = map(system.cluster.sharding.get, ("account", "transfer"))
            for name, cents in opened_with.items():
                await accounts[name].ask(bank.Account.open.message(cents), PATIENCE_S)
            await system.cluster.projections.get("balances").caught_up(PATIENCE_S)
            await accounts["a"].ask(bank.Account.post.options(key="bonus").message(50), PATIENCE_S)
            for key, send in sends.items():
                await transfers[key].ask(send, PATIENCE_S)
            await until(lambda: set(debits) == set(sends))
            in_accounts = [
                await accounts[n].ask(bank.Account.balance.message(), PATIENCE_S) for n in "abcd"
            ]
            assert sum(in_accounts) < 450  # money is on its way

    await copy(file, url)

    async with member(journal=url, lease=url, cluster_name="tenure") as system:
        bank.setup(system)
        accounts, transfers = map(system.cluster.sharding.get, ("account", "transfer"))
        await until(lambda: len(mails) == len(sends))  # without any request
        await accounts["a"].ask(
            bank.Account.post.options(key="bonus").message(50), PATIENCE_S
        )  # its key stays used
        expected = opened_with | {"a": 150}
        for key, send in sends.items():
            is_done = send.cents < 900 and send.target != "x"
            assert f"transfer {key}: {'done' if is_done else 'failed'}" in mails
            if is_done:
                expected[send.source] -= send.cents
                expected[send.target] += send.cents
        assert {
            n: await accounts[n].ask(bank.Account.balance.message(), PATIENCE_S) for n in "abcd"
        } == expected
        await system.cluster.projections.get("balances").caught_up(PATIENCE_S)
    with closing(sqlite3.connect(tmp_path / "balances.db")) as database:
        assert dict(database.execute("SELECT * FROM balances")) == expected
    assert resets == [True]  # the projection has continued
