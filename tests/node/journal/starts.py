"""What a member says or refuses when it starts on an empty or wrong journal, in any store."""

import asyncio
import contextlib
import logging

import pytest

from node import ActorFailedError, ActorSystem, Entity, Singleton, command, query
from node.cli import entry
from node.cli.journal_copy import copy
from node.journal.errors import JournalError
from node.journal.store import Name
from tests.node.journal.copies import opened
from tests.node.persistence.accounts import Account, Balance, Deposit
from tests.support.waiting import PATIENCE_S, until

CHANGED = "last used the journal"


class Page(Entity[int], name="starts.page"):
    @command
    def visit(self) -> int:
        self.state += 1
        return self.state

    @query
    def visits(self) -> int:
        return self.state


class Total(Singleton[int], name="starts.total"):
    @query
    def read(self) -> int:
        return self.state


@contextlib.asynccontextmanager
async def member(journal, **settings):
    async with ActorSystem(port=0, found=True, journal=journal, **settings) as system:
        system.host(Page)
        yield system


async def visit(journal, **settings):
    async with member(journal, **settings) as system:
        return await system.entities(Page)["home"].visit.options(timeout_s=PATIENCE_S)()


async def ask_spawned(journal, message, stream="account/1", **settings):
    async with ActorSystem(journal=journal, **settings) as system:
        return await system.spawn(Account, persistence_id=stream).ask(message, PATIENCE_S)


def warnings(caplog):
    """Return the warnings about journals since the last call, with their explanations."""
    found = [
        f"{record.getMessage()}: {vars(record).get('why', '')}"
        for record in caplog.records
        if record.levelno >= logging.WARNING
        and record.name.startswith(("node.journal", "node.persistence"))
    ]
    caplog.clear()
    return found


async def adopt(url, *flags):
    return await asyncio.to_thread(entry.main, ["journal", "adopt", "--journal", url, *flags])


async def identity_of(url):
    async with opened(url) as journal:
        return await journal.identity()


async def refusal(journal, **settings):
    """Return why a member refuses its journal."""
    async with member(journal, **settings) as system:
        await until(lambda: CHANGED in system.ready()[1])
        assert not system.ready()[0]
        return system.ready()[1]


class StartContract:
    """A subclass has the fixtures `first` and `second`, which are the URLs of missing journals."""

    async def test_new_journal_is_logged_and_a_restart_is_quiet(self, first, tmp_path, caplog):
        caplog.set_level(logging.INFO)
        for total in (1, 2):
            assert await ask_spawned(first, Deposit(1), state_dir=str(tmp_path)) == total
            assert ("the journal is empty" in caplog.text) == (total == 1)
            assert warnings(caplog) == []

    @pytest.mark.slow
    @pytest.mark.parametrize("name", ["apple", "shop"])  # before and after the other one
    async def test_data_under_another_cluster_name_is_named(self, first, caplog, name):
        await ask_spawned(first, Deposit(1), cluster_name="bank")
        await visit(first, cluster_name="orchard")
        assert warnings(caplog) == []  # another application may share the journal
        assert await visit(first, cluster_name=name) == 1
        (warning,) = warnings(caplog)
        assert "'starts.page' under the cluster name 'orchard'" in warning
        assert (await visit(first, cluster_name=name), warnings(caplog)) == (2, [])

    async def test_spawned_actor_under_another_cluster_name_is_named(self, first, caplog):
        await ask_spawned(first, Deposit(1), cluster_name="orchard")
        for _ in range(2):  # a read stores nothing, so the warning stays
            assert await ask_spawned(first, Balance()) == 0
            (warning,) = warnings(caplog)
            assert "'orchard'" in warning

    async def test_state_directory_refuses_a_mistyped_journal(self, first, second, tmp_path):
        await ask_spawned(first, Deposit(100), state_dir=str(tmp_path))
        named = f"{CHANGED} .* with id {await identity_of(first)}"
        for _ in range(2):  # the refusal leaves the record alone
            with pytest.raises(ActorFailedError, match=named):
                await ask_spawned(second, Deposit(1), state_dir=str(tmp_path))
        assert await ask_spawned(first, Balance(), state_dir=str(tmp_path)) == 100

    @pytest.mark.slow
    @pytest.mark.core
    async def test_lease_store_refuses_a_mistyped_journal(self, first, second, tmp_path):
        lease = f"sqlite://{tmp_path}/leases.db"
        assert await visit(first, lease=lease) == 1
        settings = {"lease": lease, "state_dir": str(tmp_path / "new")}
        assert f"--replaces {await identity_of(first)}" in await refusal(second, **settings)
        assert await visit(first, **settings) == 2  # its new state directory has recorded nothing

    @pytest.mark.slow
    async def test_source_of_a_copy_is_refused_until_it_is_adopted(self, first, second, tmp_path):
        lease = f"sqlite://{tmp_path}/leases.db"
        await visit(first, lease=lease)
        await ask_spawned(first, Deposit(5), cluster_name="other")
        results = [await copy(first, second, retires=True) for _ in range(2)]
        assert [each["source_retired"] for each in results] == [True, True]
        assert results[0]["id"] == results[1]["id"]
        with pytest.raises(ActorFailedError, match="was retired"):
            await ask_spawned(first, Deposit(1), cluster_name="other")
        assert await visit(second, lease=lease) == 2
        with pytest.raises(JournalError, match="already has"):
            await copy(first, second, retires=True)
        async with member(first, lease=lease) as system:
            await until(lambda: "journal adopt --yes" in system.ready()[1])
            assert not system.ready()[0]
            assert results[0]["location"] in system.ready()[1]
            assert await adopt(first, "--yes") == 2  # it has not forgotten its lease store
            assert await adopt(first, "--yes", "--lease", lease) == 0
            assert await system.entities(Page)["home"].visits.options(timeout_s=PATIENCE_S)() == 1
        assert await adopt(first, "--yes", "--cluster-name", "other") == 0
        assert await ask_spawned(first, Deposit(1), cluster_name="other") == 6

    @pytest.mark.slow
    async def test_copy_replaces_a_target_that_was_only_tried(
        self, first, second, tmp_path, caplog
    ):
        async def run(url, visits):
            seen = []
            async with member(url, state_dir=str(tmp_path / "state")) as system:
                system.host(Total)
                start = system.cluster.projections.start
                store = f"sqlite://{tmp_path}/{'old' if url == first else 'new'}-model.db"
                projections = [
                    start(name="own", source=Page, handler=lambda page: None),
                    start(
                        name="far", source=Page, store=store, handler=lambda p, _: seen.extend(p)
                    ),
                    system.cluster.projections.table(name="pages", source=Page),
                ]
                assert await system.singleton(Total).read.options(timeout_s=PATIENCE_S)() == 0
                page = system.entities(Page)["home"]
                for _ in range(visits):
                    await page.visit.options(timeout_s=PATIENCE_S)()
                total = await page.visits.options(timeout_s=PATIENCE_S)()
                for each in projections:
                    await each.caught_up(PATIENCE_S)
            return total, len(seen)

        assert await run(first, 1) == (1, 1)
        assert await adopt(second, "--yes", "--replaces", await identity_of(first)) == 0
        assert await run(second, 0) == (0, 0)
        await copy(first, second, retires=True)
        caplog.clear()
        assert (await run(second, 0), warnings(caplog)) == ((1, 1), [])

    async def test_actor_that_is_named_like_a_projection_is_not_overwritten(self, first, second):
        await ask_spawned(first, Deposit(1))
        await ask_spawned(second, Deposit(7), "projection.sales")
        with pytest.raises(JournalError, match="already has"):
            await copy(first, second)
        async with opened(second) as journal:
            assert (await journal.head(Name("tenure", "projection.sales", b""))).seq == 1
