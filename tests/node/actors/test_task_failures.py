"""The exception of a task from `context.create_task` is a failure of its actor."""

import asyncio

import pytest

from node import Actor, Ask, DurableActor, Escalate, Resume, Settings, Stop, message, on
from node.testkit import World


@message("task-failures.call")
class Call(Ask[int]):
    how: str


async def drop(after_s=1.0):
    await asyncio.sleep(after_s)
    raise ConnectionResetError("the stream dropped")


class Reader(Actor):
    def __init__(self, starts, supervised=False, count=1, start_s=0):
        self.starts, self.start_s = starts, start_s
        starts.append(self.context.now())
        self.tasks = [
            self.context.create_task(drop(), supervised=supervised)
            for _ in range(count * (len(starts) == 1))
        ]

    async def pre_start(self):
        await asyncio.sleep(self.start_s * (len(self.starts) == 1))

    @on(Call)
    async def call(self, call):
        if call.how == "hang":
            await asyncio.Event().wait()
        return len(self.starts)


class StoredReader(Reader, DurableActor[int]):
    pass


class Awaiter(Actor):
    @on(Call)
    async def call(self, call):
        task = self.task = self.context.create_task(drop())
        try:
            if call.how == "wait":
                await asyncio.wait([task])
            elif call.how == "wait_for":
                await asyncio.wait_for(task, 9)
            elif call.how == "gather":
                await asyncio.gather(task)
            await task
        except ConnectionResetError:
            if call.how == "raise":
                raise
        return 0


def failures(world):
    return [(each.during, each.type_name, each.outcome) for each in world.failures]


@pytest.mark.parametrize("actor", [Reader, StoredReader])
@pytest.mark.parametrize("supervised", [False, True])
def test_dead_task_of_a_leased_singleton_is_reported_at_once(actor, supervised, caplog):
    starts = []

    def setup(system):
        system.cluster.singleton.start(type_name="reader", actor=actor, args=(starts, supervised))

    settings = Settings(protection="downing+lease", lease="sqlite:leases.db")
    with World(seed=1, nodes="a", settings=settings, setup=setup) as world:
        world.run_until(lambda: world.failures)
        assert world.system().runtime.clock() - starts[0] == pytest.approx(1, abs=0.01)
        world.run_for(s=3)
        outcome = "restart" if supervised else "resume"
        assert failures(world) == [("task drop", "ConnectionResetError", outcome)]
        assert len(starts) == 1 + supervised
        assert "the stream dropped" in caplog.text


@pytest.mark.parametrize("how", ["await", "wait", "wait_for", "gather", "raise"])
def test_awaited_exception_is_left_to_its_awaiter(how):
    with World(seed=1) as world:
        ref = world.spawn(Awaiter)
        world[0].call(ref.tell, Call(how))
        world.run_for(s=2)
        assert [each.during for each in world.failures] == ["Call"] * (how == "raise")


@pytest.mark.parametrize(
    ("supervision", "outcome"), [(Stop(), "stop"), (Resume(), "resume"), (Escalate(), "escalate")]
)
def test_supervision_decides(supervision, outcome):
    with World(seed=1) as world:
        ref = world.spawn(Reader, [], True, supervision=supervision)
        world.run_for(s=2)
        assert failures(world) == [("task drop", "ConnectionResetError", outcome)]
        is_running = world.system().runtime.cell_at(ref.path, ref.uid) is not None
        assert is_running == (outcome == "resume")


@pytest.mark.parametrize("actor", [Reader, StoredReader])
@pytest.mark.parametrize("start_s", [0, 2, 1000])
def test_restart_does_not_wait_for_ever_and_happens_once(actor, start_s):
    with World(seed=1) as world:
        stream = {"persistence_id": "reader"} if actor is StoredReader else {}
        ref = world.spawn(actor, [], True, 2, start_s, **stream)
        if not start_s:
            world[0].call(ref.tell, Call("hang"))
        world.run_for(s=1.1)
        assert [each.outcome for each in world.failures] == ["restart", "resume"]
        assert world.run(ref.ask(Call("count"), 30)) == 2


@pytest.mark.parametrize("supervised", [False, True])
def test_task_that_dies_of_the_cancellation_of_another_is_reported(supervised):
    class Waiter(Actor):
        @on(Call)
        async def call(self, _call):
            other = self.context.create_task(asyncio.sleep(9), supervised=supervised)
            self.task = self.context.create_task(self.work(other), supervised=supervised)
            await asyncio.sleep(1)
            other.cancel()
            return 0

        async def work(self, other):
            await other

    with World(seed=1) as world:
        world.run(world.spawn(Waiter).ask(Call("")))
        world.run_for(s=1)
        ((during, *rest),) = failures(world)
        assert during.endswith("Waiter.work")
        assert rest == ["RuntimeError", "restart" if supervised else "resume"]


def test_cancellation_is_no_failure_but_an_error_in_the_cleanup_is():
    class Untidy(Actor):
        def pre_start(self):
            self.context.create_task(asyncio.sleep(9), supervised=True)
            self.context.create_task(self.work(), supervised=True)

        async def work(self):
            try:
                await asyncio.sleep(9)
            finally:
                raise OSError

    with World(seed=1) as world:
        ref = world.spawn(Untidy)
        world.run_for(s=1)
        world.stop(ref)
        world.run_for(s=1)
        assert [(each.type_name, each.outcome) for each in world.failures] == [
            ("OSError", "resume")
        ]
