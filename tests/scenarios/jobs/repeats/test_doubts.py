"""Inner commands whose outcome is in doubt, and equal ones whose order is."""

import asyncio
import contextlib

import pytest

from node import AskTimeoutError, command, current_key, in_retry
from tests.scenarios.jobs.repeats.handlers import Handler, handling, send
from tests.scenarios.jobs.repeats.projections import projecting
from tests.scenarios.jobs.repeats.rig import Wallet, cluster
from tests.support.marks import slow, slow_after_first


class Slow(Wallet, name="repeats-slow", shard_count=6):
    @command
    async def add_slowly(self, cents: int) -> None:
        await asyncio.sleep(1.5)
        self.state.append(cents)


def outage(rig, s):
    rig.world.journal_faults("a").unavailable = True
    rig.world.run_for(s=s)
    rig.world.journal_faults("a").unavailable = False
    rig.world.run_for(s=20)


@pytest.mark.parametrize("way", slow_after_first(["outbox", "reminder", "step"]))
def test_an_outage_of_the_journal_times_out_no_inner_command(way):
    """Covers I-952."""
    runs = []

    async def body(actor):
        runs.append(await actor.wallet.add(1))
        await asyncio.sleep(1)
        await actor.wallet.add.options(timeout_s=2)(2)

    with handling(body) as rig:
        send(rig, way)
        rig.world.run_for(s=0.5)
        outage(rig, 9)
        assert (rig.entries(), rig.entries(cls=Handler), runs) == ([1, 2], [0], [1])


def test_an_outage_of_the_journal_repeats_no_command_of_a_projection():
    async def handler(page, total):
        for _ in page:
            await total.add(1)
            await asyncio.sleep(1)
            await total.add.options(timeout_s=2)(2)

    with projecting(handler) as (rig, _):
        rig.world.run_until(lambda: rig.world["a"].system.counters().get("journal: recoveries"))
        rig.world.run_for(s=1.5)
        outage(rig, 9)
        assert (rig.call(rig.of().entries()), rig.warned()) == ([1, 2] * 3, 0)


async def plainly(add, is_first):
    await add.options(timeout_s=1 if is_first else 9)(2)


async def in_a_block(add, is_first):
    async with asyncio.timeout(1 if is_first else 9):
        await add(2)


async def in_a_group(add, is_first):
    async with asyncio.TaskGroup() as group:
        group.create_task(plainly(add, is_first))


@pytest.mark.parametrize("call", [plainly, in_a_block, slow(in_a_group)])
def test_a_timeout_that_escapes_keeps_the_keys(call):
    runs = []

    async def body(actor):
        runs.append(await actor.wallet.add(1))
        await call(actor.context.entities(Slow)["x"].add_slowly, len(runs) == 1)

    with cluster(Slow, lambda system: system.host(Handler, body)) as rig:
        send(rig, "reminder")
        rig.world.run_for(s=10)
        assert (runs, rig.entries(), rig.entries(cls=Slow), rig.warned()) == ([1, 1], [1], [2], 0)


def test_a_host_lost_error_that_escapes_keeps_the_keys():
    runs, hosts = [], []

    async def body(actor):
        runs.append(await actor.wallet.add(1))
        await actor.wallet.add(2)  # after any other exception, this would stop the retry
        await actor.context.entities(Fatal)["x"].take.options(timeout_s=300)()

    class Fatal(Wallet, name="repeats-fatal", shard_count=1):
        @command
        async def take(self) -> None:
            hosts.append(rig.world.here().name)
            await asyncio.sleep(300 if len(hosts) <= 2 else 0)

    def host(system):
        system.host(Handler, body) if system.settings.name == "a" else system.host(Fatal)

    with cluster(host, nodes="a b c d e") as rig:
        send(rig, "reminder")
        for count in 1, 2:
            rig.world.run_until(lambda count=count: len(hosts) == count, within_s=60)
            rig.world.run_for(s=1)
            rig.world.crash(hosts[-1])
        rig.world.run_until(lambda: len(hosts) == 3, within_s=60)
        assert (runs, rig.entries()) == ([1, 1], [1, 2])


@pytest.mark.parametrize("undoes", [True, False])
def test_a_handler_that_has_reacted_to_a_timeout_makes_new_calls_only_in_a_block(undoes):
    runs = []

    async def body(actor):
        with in_retry("repeat") if undoes else contextlib.nullcontext():
            await react(actor)

    async def react(actor):
        runs.append(await actor.wallet.add(1))
        try:
            await plainly(actor.context.entities(Slow)["x"].add_slowly, len(runs) == 1)
        except AskTimeoutError:
            if not undoes:
                raise ConnectionError from None
            await actor.wallet.add(-1)
            raise

    with cluster(Slow, lambda system: system.host(Handler, body)) as rig:
        send(rig, "reminder")
        rig.world.run_for(s=10)
        assert rig.entries() == ([1, -1, 1] if undoes else [1])
        assert rig.entries(cls=Slow) == ([2, 2] if undoes else [2])
        assert rig.entries(cls=Handler) == [0]


def test_a_cycle_still_ends_with_a_timeout_after_an_outage():
    async def body(actor):
        await asyncio.sleep(1)
        other = "y" if actor.context.entity_id == "x" else "x"
        await actor.context.entities(Handler)[other].add.options(timeout_s=3)(1)

    with handling(body) as rig:
        calls = [rig.start(rig.of(Handler, name).handle()) for name in "xy"]
        rig.world.run_for(s=2)
        outage(rig, 5)
        errors = [each.exception() for each in calls]
        assert any("AskTimeoutError" in str(each) for each in errors)


async def one_task(wallet):
    await asyncio.gather(wallet.add(1), wallet.add(1))
    await asyncio.wait_for(wallet.add(1), 5)


async def equal_in_tasks(wallet):
    async def add():
        await wallet.add(1)

    await asyncio.gather(add(), add())


async def keyed_in_tasks(wallet):
    async def add(item):
        await wallet.add.options(key=f"{current_key()}/{item}")(1)

    await asyncio.gather(add("a"), add("b"))


@pytest.mark.parametrize(
    ("calls", "count"), [(one_task, 0), (equal_in_tasks, 1), (keyed_in_tasks, 0)]
)
@pytest.mark.parametrize("where", ["handler", slow("step")])
def test_equal_calls_from_several_tasks_get_a_warning(where, calls, count):
    def host(system):
        system.host(Handler, lambda actor: calls(actor.wallet))

    with cluster(host, script=lambda actor, run: run.step("s", calls, actor.wallet)) as rig:
        rig.call(rig.of(Handler).handle()) if where == "handler" else (rig.begin(), rig.end())
        assert len(rig.entries()) >= 2
        assert rig.warned() == rig.warned("Wallet.add", "several tasks", "current_key()") == count
