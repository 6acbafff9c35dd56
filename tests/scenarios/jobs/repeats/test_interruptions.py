"""`World(interrupt=True)` exposes code that is unsafe to repeat, and nothing else."""

import asyncio
import contextlib

import pytest

from examples.shop import actors as shop
from node import (
    Actor,
    ActorFailedError,
    AskTimeoutError,
    Entity,
    PersistentEntity,
    command,
    in_retry,
    message,
    query,
)
from tests.scenarios.jobs.repeats.handlers import WAYS, Handler, handling, send
from tests.scenarios.jobs.repeats.rig import ClosedError, Scripted, Wallet, cluster
from tests.support.marks import slow_after_first


async def reads_again(actor, run):
    if cents := sum(await actor.wallet.entries()):
        await actor.wallet.add.options(key=f"{run.key}/take")(-cents)
        await run.commit(actor.add.options(key=f"{run.key}/give").message(cents))


async def commits_again(actor, run):
    await run.commit(actor.add.message(100))


async def changes_arguments(actor, run):
    async def give():
        await run.commit(actor.add.message(100, str(actor.context.now())))

    await run.step("give", give)


async def returns_a_commit(actor, run):
    await run.step("give", lambda: run.commit(actor.add.message(100, str(actor.context.now()))))


async def with_steps(actor, run):
    if cents := sum(await run.step("read", actor.wallet.entries)):
        async with asyncio.TaskGroup() as group:
            group.create_task(run.step("take", actor.wallet.add, -cents))
            group.create_task(run.step("give", run.commit, actor.add.message(cents)))


SAFE = with_steps, returns_a_commit


@pytest.mark.parametrize("seed", slow_after_first(range(3)))
@pytest.mark.parametrize("script", [reads_again, commits_again, changes_arguments, *SAFE])
def test_only_a_safe_job_gives_the_same_result(script, seed):
    for interrupt in (False, True):
        with cluster(script=script, seed=seed, interrupt=interrupt) as rig:
            rig.call(rig.of(Wallet).add(100))
            rig.begin("limited")
            assert (rig.end().outcome, rig.world.failures) == ("done", [])
            assert (rig.entries(cls=Scripted) == [100]) == (script in SAFE or not interrupt)


@pytest.mark.parametrize("way", ["call", *WAYS])
@pytest.mark.parametrize("is_safe", [True, False])
def test_only_a_safe_handler_gives_the_same_result(is_safe, way):
    async def body(actor):
        note = "" if is_safe else str(actor.context.now())
        with in_retry("skip"):
            try:
                await asyncio.gather(*(actor.wallet.add(1, note) for _ in range(3)))
            finally:
                await actor.wallet.add(2)

    with handling(body, interrupt=True) as rig:
        faults = rig.world.journal_faults("a")
        faults.delay_s = faults.reply_delay_s = 0  # so that only the interruption takes time
        if way == "call":
            with contextlib.suppress(ActorFailedError):
                rig.call(rig.of(Handler).handle())
        else:
            send(rig, way)
        rig.world.run_for(s=2)
        if is_safe:
            assert (rig.entries(cls=Handler), rig.world.failures) == ([0], [])
            assert rig.entries() == [1, 1, 1, 2]
        else:
            assert rig.entries(cls=Handler) == []
            assert rig.world.failures[0].type_name == "ChangedCallError"


def test_a_plain_handler_runs_in_two_instances_and_commits_once():
    mails = []

    class Greeter(Entity[int], name="repeats-greeter"):
        @command
        def greet(self) -> int:
            mails.append(self)
            self.state += 1
            return self.state

    with cluster(Greeter, interrupt=True) as rig:
        assert (rig.call(rig.of(Greeter).greet()), len(set(mails))) == (1, 2)


@message("repeats.counted")
class Counted:
    pass


class Helper(Actor):
    def __init__(self, work):
        self.work = work

    def pre_start(self):
        self.context.create_task(self.work())


STARTS = {
    "task": lambda actor, work: actor.context.create_task(work()),
    "asyncio task": lambda actor, work: asyncio.create_task(work()),
    "pipe": lambda actor, work: actor.context.pipe_to_self(work()),
    "child": lambda actor, work: actor.context.spawn(Helper, work),
}


@pytest.mark.parametrize("has_events", [False, True])
@pytest.mark.parametrize("start", STARTS.values(), ids=STARTS)
def test_a_task_that_calls_its_own_actor_finishes(start, has_events):
    """Covers I-1801."""
    starts, replies = [], []

    class Reader((PersistentEntity if has_events else Entity)[int], name="repeats-reader"):
        def __init__(self, entity_id):
            self.state = 0

        def pre_start(self):
            starts.append(start(self, self.read))

        async def read(self):
            count = self.context.entities(Reader)["x"].count
            replies.extend([await count(), await count(), await count()])
            await asyncio.Future()

        if has_events:

            def apply(self, event: Counted):
                self.state += 1

        @command
        def count(self) -> int:
            if has_events:
                self.persist(Counted())
            else:
                self.state += 1
            return self.state

    with cluster(Reader, interrupt=True) as rig:
        rig.start(rig.of(Reader).count())
        rig.world.run_until(lambda: len(replies) == 3 or len(starts) > 3)
        assert replies == [2, 3, 4]


@pytest.mark.parametrize("has_events", [False, True])
@pytest.mark.parametrize("way", ["outbox", "another entity"])
def test_a_start_that_sends_to_its_own_actor_is_not_repeated_for_ever(way, has_events):
    """Covers I-1801."""
    starts = []

    class Opener((PersistentEntity if has_events else Entity)[int], name="repeats-opener"):
        def __init__(self, entity_id):
            self.state = 0

        def pre_start(self):
            openers = self.context.entities(Opener)
            if self.context.entity_id != "x" or len(starts) > 20:
                return
            starts.append(self)
            if way == "outbox":
                self.outbox.send(openers["x"], self.count.message())
            else:
                self.outbox.send(openers["y"], self.relay.message())

        if has_events:

            def apply(self, event: Counted):
                self.state += 1

        @command
        async def relay(self) -> None:
            await self.context.entities(Opener)["x"].count()

        @command
        def count(self) -> None:
            if has_events:
                self.persist(Counted())
            else:
                self.state += 1

        @query
        def total(self) -> int:
            return self.state

    with cluster(Opener, interrupt=True) as rig:
        rig.call(rig.of(Opener).total())
        rig.world.run_for(s=10)
        assert 1 < len(starts) < 10
        assert rig.call(rig.of(Opener).total()) == len(starts)


@pytest.mark.parametrize("where", ["handler", "job", "step"])
def test_code_that_reads_the_clock_runs_again_in_another_second(where):
    seconds = set()

    async def read(actor):
        seconds.add(f"{actor.context.wall_time():%H:%M:%S}")

    async def script(actor, run):
        await (run.step("read", read, actor) if where == "step" else read(actor))

    with handling(read, interrupt=True) as rig:
        if where == "handler":
            rig.call(rig.of(Handler).handle())
        else:
            rig.script = script
            rig.begin()
            rig.end()
    assert len(seconds) == 2


@pytest.mark.parametrize("where", ["handler", "job"])
def test_code_is_stopped_before_its_refusal(where):
    mails = []

    async def refuse(*_):
        mails.append("sold out")
        raise ClosedError

    with handling(refuse, interrupt=True) as rig:
        if where == "handler":
            with pytest.raises(ClosedError):
                rig.call(rig.of(Handler).handle())
        else:
            rig.script = refuse
            rig.begin()
            assert type(rig.end().error) is ClosedError
        assert (len(mails), rig.world.failures) == (2, [])


def test_a_job_is_stopped_when_it_goes_on_from_a_failure():
    caught = []

    async def script(actor, run):
        try:
            await run.step("first", [].pop)
        except IndexError as error:
            caught.append(error)
        await run.step("wait", asyncio.Event().wait)

    with cluster(script=script, interrupt=True) as rig:
        rig.begin()
        rig.world.run_for(s=1)
        assert (len(set(map(id, caught))), rig.world.failures) == (2, [])


@pytest.mark.parametrize(
    ("steps_s", "outcome"), [([4], "done"), ([1] * 4, "done"), ([6], "failed"), ([2] * 9, "done")]
)
def test_repeats_do_not_count_towards_the_timeout_of_a_job(steps_s, outcome):
    async def script(actor, run):
        for number, step_s in enumerate(steps_s):
            await run.step(str(number), asyncio.sleep, step_s)

    failures = []
    for interrupt in (False, True):
        with cluster(script=script, interrupt=interrupt) as rig:
            rig.begin("limited")
            assert rig.end().outcome == outcome
            failures.append(len(rig.world.failures))
    assert failures[0] == failures[1]


@pytest.mark.parametrize("takes_s", [4, 6])
def test_repeats_do_not_count_towards_the_timeout_of_a_call(takes_s):
    expected = pytest.raises(AskTimeoutError) if takes_s > 5 else contextlib.nullcontext()
    with handling(lambda _: asyncio.sleep(takes_s), interrupt=True) as rig, expected:
        rig.call(rig.of(Handler).handle.options(timeout_s=5)())


@pytest.mark.parametrize("takes_s", [0, 0.1])
def test_a_backlog_of_calls_that_read_the_clock_does_not_time_out(takes_s):
    async def stamp(actor):
        actor.context.wall_time()
        await asyncio.sleep(takes_s)

    async def many():
        await asyncio.gather(*(rig.of(Handler).handle.options(timeout_s=5)() for _ in range(20)))

    with handling(stamp, interrupt=True) as rig:
        rig.call(many())
        assert len(rig.entries(cls=Handler)) == 20


def test_the_shop_charges_an_order_once(monkeypatch, tmp_path):
    monkeypatch.setenv("GATEWAY_DB", str(tmp_path / "gateway.db"))
    with cluster(shop.setup, interrupt=True) as rig:
        cart = rig.of(shop.Cart)
        for number in (1, 2):
            rig.call(cart.add_item(next(iter(shop.PRICES)), 2))
            order = rig.call(cart.check_out())
            rig.world.run_for(s=2)
            assert rig.call(rig.of(shop.Payment, order.order_id).charge.result("charge")) == number
        assert (rig.world.failures, rig.warned()) == ([], 0)
