"""A job keeps the failure of a step that it has gone on from."""

import asyncio
import contextlib
import json
import subprocess
import urllib.error
from collections import Counter
from decimal import Decimal

import pytest

from node import ActorFailedError, AskTimeoutError, HostLostError
from node.jobs.forms import exceptions
from node.jobs.steps import failures
from tests.scenarios.jobs.repeats.rig import ClosedError, cluster
from tests.support.branches import caught
from tests.support.marks import slow_after_first


class Services:
    """`fails` has the number of calls of each name that raise."""

    def __init__(self, error=ConnectionError, **fails):
        self.error = error
        self.fails = fails
        self.calls = Counter()
        self.done = []

    def call(self, name):
        self.calls[name] += 1
        if self.calls[name] <= self.fails.get(name, 0):
            raise self.error(name)
        self.done.append(name)

    def step(self, run, name):
        return run.step(name, self.call, name)


class StatusError(Exception):
    def __init__(self, status, *, response):
        super().__init__(status)
        self.status = status
        self.response = response

    def __str__(self):
        return f"{self.status} from {self.response.__class__.__name__}"


async def plain(services, run):
    try:
        await services.step(run, "first")
    except ConnectionError:
        await services.step(run, "second")


async def without_a_second_step(services, run):
    try:
        await services.step(run, "first")
    except ConnectionError:
        if "second" not in services.done:  # as the service would know from `run.key`
            services.call("second")


async def within_a_step(services, run):
    async def pay():
        await plain(services, run)
        await asyncio.sleep(5)

    await run.step("pay", pay)


async def around_a_step(services, run):
    try:
        await run.step("pay", services.step, run, "first")
    except ConnectionError:
        await services.step(run, "second")


async def gathered(services, run):
    steps = services.step(run, "first"), run.step("other", int)
    if (await run.gather(*map(caught, steps)))[0]:
        await services.step(run, "second")


async def in_a_group(services, run):
    try:
        async with asyncio.TaskGroup() as group:
            group.create_task(services.step(run, "first"))
    except* ConnectionError:
        await services.step(run, "second")


def after_tries(count):
    async def script(services, run):
        if not services.calls:
            services.fails["first"] = count
        for _ in range(count):
            with contextlib.suppress(ConnectionError):
                return await services.step(run, "first")
        return await services.step(run, "second")

    return script


FALLBACKS = [plain, without_a_second_step, within_a_step, around_a_step, gathered, in_a_group]
FALLBACKS += [after_tries(3), after_tries(failures.TRIES_MAX + 5)]


@pytest.mark.parametrize("fault", slow_after_first(["leave", "crash"]))
@pytest.mark.parametrize("fallback", FALLBACKS)
def test_a_job_that_runs_again_takes_the_same_fallback(fallback, fault):
    """Covers I-960."""
    services = Services(first=1)

    async def script(actor, run):
        await fallback(services, run)
        await asyncio.sleep(5)

    with cluster(script=script) as rig:
        rig.begin()
        rig.world.run_for(s=1)
        rig.restart(fault)
        assert (rig.end().outcome, services.done, rig.warned()) == ("done", ["second"], 0)
        assert (rig.stored_steps(), rig.world.failures) == (0, [])


@pytest.mark.parametrize("crash_ms", slow_after_first(range(14)))
def test_one_provider_charges_wherever_the_host_dies(crash_ms):
    services = Services(first=1)
    with cluster(script=lambda actor, run: plain(services, run)) as rig:
        rig.begin()
        rig.world.run_for(s=crash_ms / 1000)
        rig.restart("crash")
        assert (rig.end().outcome, len(set(services.done))) == ("done", 1)


@pytest.mark.parametrize("how", ["step", "same instance", "in the handler", "timeout"])
def test_later_attempts_get_a_failure_once_a_later_step_is_stored(how):
    error = ConnectionError()
    services = Services(lambda _: error if how == "same instance" else ConnectionError(), first=1)
    services.fails["pack"] = 1

    async def script(actor, run):
        try:
            await services.step(run, "first")
        except ConnectionError:
            await services.step(run, "second")
            if how == "in the handler":
                services.call("pack")
        if how == "timeout":
            await asyncio.sleep(10 if run.attempt == 1 else 0)
        elif how != "in the handler":
            await services.step(run, "pack")

    with cluster(script=script) as rig:
        rig.begin("limited")
        assert (rig.end().outcome, services.calls["first"]) == ("done", 1)


async def uncaught(services, run):
    await services.step(run, "first")


async def raised_again(services, run):
    try:
        await services.step(run, "first")
    except ConnectionError:
        await services.step(run, "optional alert")
        raise


async def wrapped(services, run):
    try:
        await services.step(run, "first")
    except ConnectionError as error:
        await services.step(run, "optional alert")
        raise RuntimeError from error


async def replaced(services, run):
    try:
        await services.step(run, "first")
    except ConnectionError:
        await services.step(run, "optional alert")
        raise RuntimeError from None


async def cleaned_up(services, run):
    try:
        async with asyncio.TaskGroup() as group:
            group.create_task(run.step("outer", services.step, run, "first"))
    finally:
        await services.step(run, "optional alert")


async def fallback_is_down(services, run):
    services.fails["second"] = 99
    await plain(services, run)


async def needed_later(services, run):
    with contextlib.suppress(ConnectionError):
        await services.step(run, "first")
    await run.step("use", services.done.index, "first")


async def beside_a_slow_step(services, run):
    steps = services.step(run, "first"), run.step("slow", asyncio.sleep, 1)
    if (await run.gather(*map(caught, steps)))[0]:
        raise RuntimeError


async def first_of_several(services, run):
    services.fails |= {"a": 1, "b": 1}
    errors = []
    for name in ("a", "b", "first", "last"):
        try:
            await services.step(run, name)
        except ConnectionError as error:
            errors.append(error)
    if errors:
        raise errors[0]


@pytest.mark.parametrize(
    "script",
    [
        uncaught,
        raised_again,
        wrapped,
        replaced,
        cleaned_up,
        beside_a_slow_step,
        first_of_several,
    ],
)
def test_a_step_is_tried_again_unless_its_job_has_got_past_it(script):
    """Covers I-961."""
    services = Services(first=1)
    with cluster(script=lambda actor, run: script(services, run)) as rig:
        rig.begin("limited")
        assert (rig.end().outcome, services.calls["first"]) == ("done", 2)
        assert (len(rig.world.failures), rig.warned()) == (1, 0)


def test_an_inner_step_is_tried_again_if_its_outer_step_passes_the_failure_on():
    services = Services(first=1)

    async def pay(run):
        try:
            await services.step(run, "first")
        except ConnectionError:
            await services.step(run, "optional note")
            raise

    with cluster(script=lambda _, run: run.step("pay", pay, run)) as rig:
        rig.begin("limited")
        assert (rig.end().outcome, services.done) == ("done", ["optional note", "first"])


@pytest.mark.parametrize("script", [fallback_is_down, needed_later])
def test_a_caught_failure_is_final_once_another_step_has_begun(script):
    """Covers I-961."""
    services = Services(first=1)
    with cluster(script=lambda actor, run: script(services, run)) as rig:
        rig.begin("limited")
        assert (rig.end().outcome, services.calls["first"]) == ("failed", 1)


def test_an_attempt_drops_a_failure_for_the_next_host_too():
    services = Services(first=1)
    with cluster(script=lambda actor, run: beside_a_slow_step(services, run)) as rig:
        rig.begin()
        rig.world.run_until(lambda: rig.world.failures)
        rig.world.run_for(s=0.2)
        rig.restart("crash")
        assert (rig.end().outcome, len(rig.world.failures)) == ("done", 1)


def test_a_job_that_fails_beyond_a_kept_failure_is_told_how_to_retry_that_step(caplog):
    services = Services(first=1)

    async def script(actor, run):
        await plain(services, run)
        services.done.index("first")

    with cluster(script=script) as rig:
        rig.begin("limited")
        assert rig.end().outcome == "failed"
    assert [each.step for each in caplog.records if "not tried again" in each.msg] == ["first"]


def test_a_polling_loop_neither_replays_its_pauses_nor_fills_the_log():
    services = Services(first=31)

    async def script(actor, run):
        for _ in range(100):
            with contextlib.suppress(ConnectionError):
                return await services.step(run, "first")
            await asyncio.sleep(0.5)
        return "gave up"

    with cluster(script=script) as rig:
        rig.begin()
        rig.world.run_until(lambda: services.calls["first"] == 30)
        assert rig.stored_steps() == 1
        rig.restart()
        rig.world.run_until(lambda: rig.ends, within_s=3)
        assert (rig.end().result, services.done) == (None, ["first"])


def test_each_try_gets_its_own_exception_again():
    errors, seen = [TimeoutError(), KeyError()], []

    def call():
        raise errors.pop()

    async def script(actor, run):
        for _ in range(2):
            try:
                await run.step("call", call)
            except (KeyError, TimeoutError) as error:
                seen.append(type(error))
        await asyncio.sleep(5)

    with cluster(script=script) as rig:
        rig.begin()
        rig.world.run_for(s=1)
        rig.restart()
        assert (rig.end().outcome, seen) == ("done", [KeyError, TimeoutError] * 2)


@pytest.mark.parametrize(
    "error",
    [
        ConnectionRefusedError(111, "refused"),
        FileNotFoundError(2, "missing", "a.txt"),
        KeyError(("a", 1)),
        UnicodeDecodeError("utf-8", b"\xff", 0, 1, "invalid"),
        json.JSONDecodeError("bad", "{", 1),
        subprocess.CalledProcessError(3, ["ls"], b"out"),
        urllib.error.URLError(TimeoutError("slow")),
        StatusError(402, response={"fee": Decimal(1)}),
        ExceptionGroup("both", [ValueError(1), ClosedError("closed")]),
        ActorFailedError("KeyError", "x"),
        AskTimeoutError("late"),
        HostLostError("lost"),
    ],
    ids=lambda error: type(error).__name__,
)
def test_an_exception_is_rebuilt_with_its_class_text_and_attributes(error):
    error.__cause__ = OSError(5, "cause")
    copy, is_whole = exceptions.rebuild(exceptions.encode(error), __name__)
    assert (type(copy), str(copy), repr(copy), is_whole) == (
        type(error),
        str(error),
        repr(error),
        True,
    )
    assert (repr(vars(copy)), copy.__cause__.errno) == (repr(vars(error)), 5)


def test_an_exception_that_is_huge_or_contains_itself_is_stored_in_part():
    error = ValueError("x" * 10**6, "\udc80")
    error.itself = error
    data = exceptions.encode(error)
    copy, is_whole = exceptions.rebuild(data, __name__)
    assert (isinstance(copy, ValueError), is_whole, len(data) < 100_000) == (True, False, True)


@pytest.mark.parametrize("needs", ["status", "response"])
def test_a_job_that_needs_what_a_copy_lacks_is_parked(needs):
    texts = set()
    services = Services(lambda _: StatusError(402, response=iter(())), first=1)

    async def script(actor, run):
        try:
            await services.step(run, "first")
        except StatusError as error:
            texts.add(str(error))
            bool(getattr(error, needs))
            await services.step(run, "second")
        await asyncio.sleep(3)

    with cluster(script=script) as rig:
        rig.begin()
        rig.world.run_for(s=1)
        assert not rig.warned()
        rig.restart()
        rig.world.run_for(s=10)
        assert [each.outcome for each in rig.ends] == (["done"] if needs == "status" else [])
        assert (services.done, len(texts), rig.world.failures) == (["second"], 1, [])
