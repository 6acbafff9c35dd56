"""Stored steps."""

import asyncio
import contextlib
import enum
import itertools
import uuid
from collections import Counter
from dataclasses import dataclass
from datetime import UTC, datetime
from decimal import Decimal
from pathlib import Path
from typing import Generic, TypeVar

import pytest
from pydantic import BaseModel

from node import ActorFailedError, AskTimeoutError, Entity, command, current_key, ref_of
from node.jobs.steps import log as step_log
from node.persistence.work import commands
from tests.scenarios.jobs.repeats.rig import ClosedError, Scripted, Unkeyed, Wallet, cluster
from tests.support.branches import caught
from tests.support.marks import slow_after_first


@dataclass
class Quote:
    fee: Decimal


T = TypeVar("T")


@dataclass
class Page(Generic[T]):
    items: list[T]
    number: int = 1


class Box(BaseModel, Generic[T]):
    item: T


class Answer(BaseModel):
    text: str


class Colour(enum.StrEnum):
    RED = "red"


@pytest.mark.parametrize("fault", slow_after_first(["leave", "crash"]))
def test_a_saga_keeps_what_it_has_read_and_a_deploy_may_change_its_steps(fault):
    async def old(actor, run):
        cents = sum(await run.step("read", actor.wallet.entries))
        await run.step("take", actor.wallet.add, -cents)
        await asyncio.sleep(100)

    async def new(actor, run):
        bank = actor.context.entities(Wallet)["bank"]
        await run.step("optional open", bank.add, 0)
        cents = sum(await run.step("read", actor.wallet.entries))
        await run.step("take", actor.wallet.add, -cents, note="new")
        return await run.step("give", bank.add, cents, note="new")

    with cluster(script=old) as rig:
        rig.call(rig.of(Wallet).add(100))
        rig.begin()
        assert rig.stored_steps() == 2
        rig.script = new
        rig.restart(fault)
        assert rig.end().result == 100
        assert (rig.entries(), rig.entries("bank")) == ([100, -100], [0, 100])
        assert rig.stored_steps() == 0


@pytest.mark.parametrize("crash_ms", slow_after_first(range(0, 40, 2)))
def test_commands_and_commits_count_once_wherever_the_host_dies(crash_ms):
    keys = set()

    async def script(actor, run):
        async def several():
            keys.add(current_key())
            await asyncio.gather(actor.wallet.add(2), actor.wallet.add(2))
            await run.commit(actor.add.message(3))
            await run.commit(Unkeyed(4))

        now = str(actor.context.now())
        await run.step("one", actor.wallet.add, 1, note=now)
        await run.step("several", several)
        await run.step("own", run.commit, actor.add.message(5, note=now))
        await asyncio.sleep(1)

    with cluster(script=script) as rig:
        rig.begin()
        rig.world.run_for(s=crash_ms / 1000)
        rig.restart("crash")
        assert rig.end().outcome == "done"
        assert (rig.entries(), rig.entries(cls=Scripted)) == ([1, 2, 2], [3, 4, 5])
        assert (len(keys), rig.world.failures) == (1, [])


def test_results_and_refusals_return_with_their_types_with_or_without_annotations():
    values = [
        Quote(Decimal(5)),
        Answer(text=""),
        uuid.UUID(int=7),
        datetime(2030, 1, 1, tzinfo=UTC),
    ]
    values += [
        Colour.RED,
        (1, [2.5]),
        {Decimal(1): {3}},
        Counter("ab"),
        Path("a"),
        None,
        Unkeyed(1),
        Page([Page([Quote(Decimal(2))], 3)]),
    ]
    seen, calls = [], []

    async def quotes() -> list[Quote]:
        calls.append("quotes")
        return [Quote(Decimal(1))]

    def refuse():
        calls.append("refuse")
        raise ClosedError

    async def script(actor, run):
        steps = [run.step(str(at), values.__getitem__, at) for at in range(len(values))]
        steps += [run.step("quotes", quotes), run.step("refuse", refuse)]
        seen.append([*map(repr, await run.gather(*map(caught, steps)))])
        await asyncio.sleep(5)
        return values

    with cluster(script=script) as rig:
        rig.begin()
        rig.world.run_until(lambda: seen)
        rig.restart()
        assert repr(rig.end().result) == repr(values)
    assert seen == [[*map(repr, [*values, [Quote(Decimal(1))], ClosedError("")])]] * 2
    assert calls == ["quotes", "refuse"]


@pytest.mark.parametrize(
    ("mistake", "text"),
    [
        (lambda run: run.step("first", int), "used twice"),
        (lambda run: run.step("called", asyncio.sleep(0)), "needs a function"),
        (lambda run: run.step("", int), "1 to 256"),
        (lambda run: run.step("built", Wallet.add.message, 1), "only built a message"),
        (lambda run: run.gather(*(run.step(c, int) for c in "abc")), "limits are 3 and"),
    ],
)
def test_a_mistake_is_explained(mistake, text, monkeypatch):
    monkeypatch.setattr(step_log, "ENTRIES_MAX", 3)

    async def script(actor, run):
        await run.step("first", int)
        await mistake(run)

    with cluster(script=script) as rig:
        rig.begin("limited")
        assert text in str(rig.end().error)


@pytest.mark.parametrize("name", ["work", "limited"])
@pytest.mark.parametrize(
    "case",
    slow_after_first(
        [
            (lambda: datetime(2030, 1, 1), "zone"),
            (object, "'send' cannot be stored"),
            (lambda: bytes(2 << 20), "limit is 1048576"),
            (lambda: Box(item=range(1)), "Box.item: range cannot be serialized; convert it"),
        ]
    ),
)
def test_a_step_that_cannot_be_stored_runs_again_only_after_a_retry(case, name):
    """Covers I-972."""
    make, text = case
    calls, makers = [], [make]

    def send():
        calls.append(current_key())
        return makers[-1]()

    async def script(actor, run):
        with contextlib.suppress(Exception):
            return await run.step("send", send)
        return await run.step("send", send)

    with cluster(script=script) as rig:
        rig.begin(name)
        rig.world.skip(s=300)
        result = getattr(rig.world.system("a").entities(Scripted)["x"], name).result
        with pytest.raises(AskTimeoutError, match=f"'key' is parked: .*{text}"):
            rig.world.run(result("key", timeout_s=10), node="a")
        assert (len(calls), rig.ends) == (1, [])

        def retry():
            (work,) = rig.world.system("a").runtime.persistence().work_tables.working
            (job,) = work.failing.values()
            named = job.key, commands.item_id(job), job.status
            order = commands.Command("retry", *named, is_forced=False, finished=lambda *_: None)
            rig.world["a"].call(order.apply, work, None)

        retry()
        rig.world.skip(s=300)
        assert (len(calls), rig.ends) == (2, [])

        makers.append(int)
        for fault in ("leave", "crash"):
            rig.restart(fault)
            rig.world.skip(s=300)
            rig.entries(cls=Scripted)
            assert (len(calls), rig.ends) == (2, [])

        retry()
        assert (rig.end().result, len(calls), len(set(calls))) == (0, 3, 1)


@pytest.mark.parametrize("advances", [True, False])
def test_only_a_new_step_gives_the_attempts_back(advances):
    tries = itertools.count(1)

    async def script(actor, run):
        number = next(tries)
        await run.step(f"optional {number * advances}", int)
        await run.commit(actor.add.message(number))
        if number < 6:
            raise ConnectionError

    with cluster(script=script) as rig:
        rig.begin("limited")
        assert (rig.end().outcome, next(tries)) == (("done", 7) if advances else ("failed", 3))


def test_a_retry_within_a_step_keeps_the_key_of_the_failed_call():
    tries = itertools.count()

    class Flaky(Entity[int], name="repeats-flaky"):
        @command
        def add(self) -> int:
            self.state += 1 // min(next(tries), 1)
            return self.state

    async def script(actor, run):
        async def insist():
            try:
                return await actor.context.entities(Flaky)["x"].add()
            except ActorFailedError:
                await actor.context.entities(Flaky)["x"].add()
                raise

        return await run.step("add", insist)

    with cluster(Flaky, script=script) as rig:
        rig.begin()
        assert rig.end().result == 1


@pytest.mark.slow
def test_many_concurrent_steps_let_an_async_command_in_and_are_all_read_again():
    calls = []

    class Busy(Scripted, name="repeats-busy"):
        @command
        async def ping(self) -> int:
            return len(calls)

    async def script(actor, run):
        async def lane(first):
            await asyncio.sleep(first * 0.0007)
            for number in range(first, 2400, 4):
                await run.step(str(number), calls.append, number)

        await run.gather(*map(lane, range(4)))
        await asyncio.sleep(5)

    with cluster(script=script) as rig:
        rig.classes = [lambda system: system.host(Busy, rig)]
        rig.restart()
        rig.call(rig.of(Busy).begin())
        rig.world.run_until(lambda: len(calls) > 20)
        assert rig.call(rig.of(Busy).ping()) < 200
        rig.world.run_until(lambda: len(calls) == 2400)
        rig.restart()
        assert (rig.end().outcome, len(calls), rig.stored_steps()) == ("done", 2400, 0)


@pytest.mark.parametrize("interrupt", [False, True])
def test_an_inner_name_belongs_to_its_outer_step_and_a_failed_step_can_be_tried_again(interrupt):
    errors = [ConnectionError()]

    async def script(actor, run):
        async def pay(cents):
            await run.step("add", actor.wallet.add, cents)
            if errors:
                raise errors.pop()

        for cents in (1, 2, 3):
            try:
                await run.step(str(cents), pay, cents)
            except ConnectionError:
                await run.step(str(cents), pay, cents)

    with cluster(script=script, interrupt=interrupt) as rig:
        rig.begin()
        assert (rig.end().outcome, rig.entries(), rig.world.failures) == ("done", [1, 2, 3], [])


def test_a_loop_with_one_name_fails_instead_of_skipping_items():
    async def script(actor, run):
        for number in range(len(actor.state), 3):
            await run.step("add", actor.wallet.add, 1)
            await run.commit(actor.add.message(number))

    with cluster(script=script) as rig:
        rig.begin()
        assert (rig.end().outcome, rig.entries(cls=Scripted)) == ("failed", [0])


def test_a_job_that_cannot_read_a_step_waits_for_a_rollback():
    def old() -> int:
        return 1

    def new() -> Quote:
        return Quote(Decimal(1))

    releases = [old]

    async def script(actor, run):
        return await asyncio.sleep(2, await run.step("quote", releases[-1]))

    with cluster(script=script) as rig:
        rig.begin()
        rig.world.run_for(s=1)
        releases.append(new)
        rig.restart()
        rig.world.run_for(s=5)
        assert (rig.ends, rig.world.system("a").counters()["journal: work parked"]) == ([], 1)
        releases.append(old)
        rig.restart()
        assert (rig.end().result, rig.world.failures) == (1, [])


def test_an_unkeyed_message_in_a_step_is_warned_of():
    with cluster(
        script=lambda actor, run: run.step("a", ref_of(actor.wallet).ask, Unkeyed(1))
    ) as rig:
        rig.begin()
        assert (rig.end().outcome, rig.warned("Unkeyed", "key=")) == ("done", 1)


def test_a_running_job_can_be_rewritten_from_keys_to_steps_of_the_same_names():
    async def old(actor, run):
        with pytest.raises(ClosedError):
            await actor.wallet.add.options(key=f"{run.key}/take")(-1)
        await actor.wallet.add.options(key=f"{run.key}/give")(5)
        await run.commit(actor.add.options(key=f"{run.key}/note").message(7))
        await asyncio.sleep(100)

    async def new(actor, run):
        with contextlib.suppress(ClosedError):
            await run.step("take", actor.wallet.add, -1, note="new")
        await run.step("give", actor.wallet.add, 5, note="new")
        await run.step("note", run.commit, actor.add.message(7))
        await run.step("long" * 64, actor.wallet.add, 2)

    with cluster(script=old) as rig:
        rig.begin()
        rig.world.run_for(s=1)
        rig.script = new
        rig.restart()
        assert (rig.end().outcome, rig.world.failures) == ("done", [])
        assert (rig.entries(), rig.entries(cls=Scripted)) == ([5, 2], [7])


def test_a_step_does_not_take_the_reply_of_another_method_with_its_key():
    async def script(actor, run):
        await actor.wallet.charge(f"{run.key}/pay")
        await run.step("pay", actor.wallet.add, 5)

    with cluster(script=script) as rig:
        rig.begin("limited")
        assert "already used for a different message" in str(rig.end().error)
