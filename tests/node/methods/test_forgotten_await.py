"""A forgotten `await` fails its command or job, and no way of awaiting a call later does."""

import asyncio
import contextlib
import gc
import threading

import pytest

from node import ActorFailedError, DomainError, Entity, Run, command, job, query
from node.testkit import World

pytestmark = pytest.mark.asyncio_versions

BODIES = {}


class RefusedError(DomainError, name="forgotten.refused"):
    pass


class Log(Entity[list[str]], name="forgotten.log"):
    @command
    def add(self, name: str) -> None:
        if name == "refused":
            raise RefusedError
        self.state.append(name)

    @query
    def names(self) -> list[str]:
        return self.state


class Caller(Entity[int], name="forgotten.caller"):
    @property
    def log(self):
        return self.context.entities(Log)["log"]

    @command
    def plain(self) -> None:
        self.state += 1
        BODIES["plain"](self)

    @command
    async def awaiting(self) -> None:
        await BODIES["awaiting"](self)
        self.state += 1

    @command
    def begin(self) -> None:
        self.work.start("work")

    @job(attempts=2)
    async def work(self, run: Run) -> None:
        await BODIES["work"](self, run)

    @command
    def count(self) -> int:
        return self.state


def outcome(kind, body):
    """Return the error's text, the calls that have arrived, and the caller's state."""
    BODIES[kind] = body
    with World(1, "a", setup=[Log, Caller]) as world:
        system, error = world.until_all_up().system("a"), ""
        caller = system.entities(Caller)["one"]
        try:
            if kind == "work":
                world.run(caller.begin())
                world.run(caller.work.result("work"))
            else:
                world.run(getattr(caller, kind)())
        except ActorFailedError as failure:
            error = f"{failure.type_name}: {failure.text}"
        world.run_for(s=2)
        assert error or not world.failures
        names = world.run(system.entities(Log)["log"].names())
        return error.partition("(")[0], sorted(names), world.run(caller.count())


def forgot(method, call):
    return f"TypeError: Caller.{method} has not awaited {call}"


@pytest.mark.parametrize(
    ("body", "call"),
    [
        (lambda actor: actor.log.add("a"), "Log.add"),
        (lambda actor: [actor.log.add(name) for name in "abc"], "Log.add"),
        (lambda actor: bool(actor.log.names()), "Log.names"),
        (lambda actor: actor.context.entities(Caller)["one"].count(), "Caller.count"),
        (
            lambda actor: actor.context.entities(Caller)["two"].work.result("w"),
            "Caller.work.result",
        ),
    ],
)
def test_a_command_that_forgets_an_await_stores_nothing(body, call):
    assert outcome("plain", body) == (forgot("plain", call), [], 0)


def test_a_command_fails_before_its_next_call_even_if_it_catches_the_error():
    async def body(actor):
        actor.log.add("debit")
        try:
            await actor.log.add("credit")
        except TypeError:
            with contextlib.suppress(TypeError):
                await actor.log.add("refund")

    assert outcome("awaiting", body) == (forgot("awaiting", "Log.add"), [], 0)


def test_a_call_in_a_variable_fails_its_command_at_the_end():
    async def body(actor):
        _reply = actor.log.add("first")
        await actor.log.add("second")

    assert outcome("awaiting", body) == (forgot("awaiting", "Log.add"), ["second"], 0)


async def after_a_timeout(call=None):
    with contextlib.suppress(TimeoutError):
        async with asyncio.timeout(1):
            await in_turn(asyncio.Semaphore(0), call)
    del call
    await asyncio.sleep(0.1)
    gc.collect()  # the timeout's traceback holds the call


def test_a_timeout_excuses_no_call_that_was_forgotten_before_or_after_it():
    async def before(actor):
        actor.log.add("a")
        await after_a_timeout()

    async def after(actor):
        await after_a_timeout()
        _reply = actor.log.add("a")
        await asyncio.sleep(1)

    for body in before, after:
        assert outcome("awaiting", body) == (forgot("awaiting", "Log.add"), [], 0)


def test_a_task_excuses_no_call_that_was_forgotten_before_it():
    async def body(actor):
        actor.log.add("first")
        await asyncio.gather(asyncio.sleep(0))

    assert outcome("awaiting", body) == (forgot("awaiting", "Log.add"), [], 0)


STEPS = {
    "run.step": lambda actor, run: run.step("pay", actor.log.add, "pay"),
    "run.sleep": lambda actor, run: run.sleep("delay", 5),
    "run.wait": lambda actor, run: run.wait("approval", lambda: actor.state),
    "run.commit": lambda actor, run: run.commit(actor.count.message()),
    "run.gather": lambda actor, run: run.gather(run.step("pay", actor.log.add, "pay")),
}


@pytest.mark.filterwarnings("ignore:coroutine .* was never awaited")
@pytest.mark.parametrize("step", STEPS)
def test_a_forgotten_step_fails_its_job_before_the_next_step(step, caplog):
    caplog.set_level("CRITICAL")  # or a captured record would keep the error beyond this test

    async def body(actor, run):
        STEPS[step](actor, run)
        await run.step("ship", actor.log.add, "ship")

    assert outcome("work", body) == (forgot("work", step), [], 0)
    gc.collect()  # the error's traceback holds the forgotten call


def test_a_forgotten_last_step_fails_its_job():
    async def body(actor, run):
        await run.step("pay", actor.log.add, "pay")
        run.step("ship", actor.log.add, "ship")

    assert outcome("work", body) == (forgot("work", "run.step"), ["pay"], 0)


@pytest.mark.parametrize("call", ["Log.add", "run.commit"])
def test_a_step_that_forgets_an_await_is_not_stored(call):
    """Otherwise the second attempt would skip that step, and ship."""

    async def body(actor, run):
        async def pay():
            actor.log.add("pay") if call == "Log.add" else run.commit(actor.count.message())

        await run.step("pay", pay)
        await run.step("ship", actor.log.add, "ship")

    assert outcome("work", body) == (forgot("work", call), [], 0)


def test_a_forgotten_step_of_a_clean_up_fails_its_job():
    async def body(actor, run):
        try:
            await run.step("book", actor.log.add, "refused")
        except RefusedError:
            run.step("refund", actor.log.add, "refund")
            await run.step("mail", actor.log.add, "mail")

    assert outcome("work", body) == (forgot("work", "run.step"), [], 0)


# Correct programs


def test_a_plain_command_may_hand_its_calls_to_tasks():
    def body(actor):
        add = actor.log.add
        actor.context.create_task(add("own task"))
        actor.context.create_task(add("supervised"), supervised=True)
        actor.task = asyncio.create_task(add("task"))
        actor.both = asyncio.gather(add("gather 1"), add("gather 2"))
        actor.context.pipe_to_self(add("pipe"), lambda _: actor.count.message())
        add("closed").close()
        later = add("later")
        asyncio.get_running_loop().call_later(1, lambda: actor.context.create_task(later))

    names = ["gather 1", "gather 2", "later", "own task", "pipe", "supervised", "task"]
    assert outcome("plain", body) == ("", names, 1)


def test_an_async_command_may_await_its_calls_later_or_elsewhere():
    async def body(actor):
        add = actor.log.add
        first, second = add("a"), add("b")
        await second
        await first
        await asyncio.gather(add("c"), add("d"))
        await asyncio.wait_for(add("e"), 5)
        async with asyncio.TaskGroup() as group:
            group.create_task(add("f"))
        with contextlib.suppress(TimeoutError):
            await asyncio.wait_for(add("overdue"), 0)
        actor.task = asyncio.ensure_future(add("g"))

    assert outcome("awaiting", body) == ("", list("abcdefg"), 1)


def test_a_job_may_await_its_steps_later_or_elsewhere():
    async def body(actor, run):
        add = actor.log.add
        steps = [run.step(name, add, name) for name in "ab"]
        await run.gather(*steps, run.step("c", lambda: add("c")))
        run.step("unwanted", add, "unwanted").close()
        actor.task = asyncio.create_task(add.options(key=f"{run.key}/last")("d"))

    assert outcome("work", body) == ("", list("abcd"), 0)


async def in_turn(semaphore, call):
    async with semaphore:
        await call


@pytest.mark.filterwarnings("ignore:coroutine .* was never awaited")
@pytest.mark.parametrize("how", ["asyncio", "context"])
def test_a_cancelled_task_has_not_forgotten_its_call(how):
    async def body(actor):
        start = asyncio.create_task if how == "asyncio" else actor.context.create_task
        task = start(in_turn(asyncio.Semaphore(0), actor.log.add("late")))
        await asyncio.sleep(1)
        task.cancel()
        await asyncio.sleep(1)
        del task
        gc.collect()  # the cancellation's traceback holds the call
        await actor.log.add("instead")

    assert outcome("awaiting", body) == ("", ["instead"], 1)


@pytest.mark.filterwarnings("ignore:coroutine .* was never awaited")
@pytest.mark.parametrize("kind", ["awaiting", "work"])
@pytest.mark.parametrize("is_in_task", [False, True])
def test_a_call_that_a_caught_timeout_skips_is_not_forgotten(kind, is_in_task):
    async def skip(actor):
        await after_a_timeout(actor.log.add.options(key="late")("late"))

    async def body(actor, *_run):
        await (asyncio.create_task(skip(actor)) if is_in_task else skip(actor))
        await actor.log.add.options(key="instead")("instead")

    assert outcome(kind, body) == ("", ["instead"], int(kind == "awaiting"))


@pytest.mark.filterwarnings("ignore:coroutine .* was never awaited")
def test_a_closed_gather_has_not_forgotten_its_steps():
    async def body(actor, run):
        run.gather(run.step("unwanted", actor.log.add, "unwanted")).close()

    assert outcome("work", body) == ("", [], 0)


@pytest.mark.filterwarnings("ignore:coroutine .* was never awaited")
def test_a_clean_up_runs_although_its_exception_has_skipped_an_await():
    async def body(actor):
        try:
            for call in [actor.log.add(name) for name in ("flight", "refused", "car")]:
                await call
        except RefusedError:
            await actor.log.add("refund")

    assert outcome("awaiting", body) == ("", ["flight", "refund"], 1)


async def refund_after_the_block(make):
    async def book():
        for call in [make(name) for name in ("flight", "refused", "car")]:
            await call

    with contextlib.suppress(RefusedError):
        await book()
    gc.collect()  # the refusal's traceback holds the last call
    await make("refund")


@pytest.mark.filterwarnings("ignore:coroutine .* was never awaited")
def test_a_refused_call_excuses_the_calls_that_it_skips():
    def body(actor):
        return refund_after_the_block(actor.log.add)

    assert outcome("awaiting", body) == ("", ["flight", "refund"], 1)


@pytest.mark.filterwarnings("ignore:coroutine .* was never awaited")
def test_a_refused_step_excuses_the_steps_that_it_skips():
    def body(actor, run):
        return refund_after_the_block(lambda name: run.step(name, actor.log.add, name))

    assert outcome("work", body) == ("", ["flight", "refund"], 0)


@pytest.mark.filterwarnings("ignore:coroutine .* was never awaited")
def test_a_stored_step_has_not_forgotten_the_call_in_its_arguments():
    async def body(actor, run):
        await run.step("read", in_turn, asyncio.Semaphore(), actor.log.names())
        if run.attempt == 1:
            raise ConnectionError
        await run.step("next", actor.log.add, "next")

    BODIES["work"] = body
    with World(1, "a", setup=[Log, Caller]) as world:
        system = world.until_all_up().system("a")
        world.run(system.entities(Caller)["one"].begin())
        world.run(system.entities(Caller)["one"].work.result("work"))
        assert world.run(system.entities(Log)["log"].names()) == ["next"]


def test_a_call_that_a_thread_holds_is_not_forgotten():
    may_end = threading.Event()

    def close_later(call):
        may_end.wait(600)
        call.close()

    def body(actor):
        threading.Thread(target=close_later, args=[actor.log.add("a")]).start()

    try:
        assert outcome("plain", body) == ("", [], 1)
    finally:
        may_end.set()
