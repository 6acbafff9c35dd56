"""A job that raises beside running steps lets those finish before its retry."""

import asyncio
import contextlib
import gc
import inspect
import itertools
import math
import runpy

import pytest

from node import DomainError, Entity, Limit, Run, command, job
from node.testkit import World
from tests.scenarios.persistence.drains.shop import Shop

pytestmark = pytest.mark.asyncio_versions


def beside(sibling):
    async def body(shop, run, actor, key):
        await asyncio.gather(sibling(shop, run, actor), run.step("bad", shop.service, "bad", 1, 1))

    return body


def failure_s(shop, within_s=60):
    """Run the job until it has failed with its own error, and return how long that took."""
    shop.begin("x")
    began_at = shop.now
    shop.run_until(lambda: shop.ends, within_s=within_s)
    assert shop.ends["x"].error.type_name == "ConnectionError"
    assert "bad" in str(shop.ends["x"].error)
    return shop.now - began_at


def mail(takes_s, fails=False):
    return lambda shop, run, actor: run.step("mail", shop.service, "mail", takes_s, fails)


async def nested(shop, run, actor):
    async def outer():
        await run.step("inner", shop.service, "inner", 2)
        await run.commit(actor.add.message())
        await actor.context.entities(shop.entity)["1"].add()
        await shop.service("mail", 1)
        await run.step("second", shop.service, "second", 1)

    await run.step("outer", outer)


async def limited(shop, run, actor):
    await run.limited(Limit("drained-mails", running=1)).step("mail", shop.service, "mail", 3)


async def after_a_wait(shop, run, actor):
    async def outer():
        await run.sleep("pause", 0.1)
        await shop.service("mail", 3)

    await run.step("outer", outer)


@pytest.mark.parametrize("sibling", [mail(3), nested, limited, after_a_wait])
def test_a_running_step_is_stored_and_the_job_keeps_its_attempts(sibling, caplog):
    with Shop(beside(sibling)) as shop:
        failure_s(shop)
        assert (shop.calls["mail"], shop.calls["bad"], shop.repeated) == (1, 3, ["bad"])
        assert "will run again" not in caplog.text
        [warning] = [each for each in caplog.messages if "after the job had raised" in each]
        assert "Worker.work" in warning
        assert "run.gather" in warning


def test_a_later_failure_does_not_replace_the_error_and_is_retried():
    with Shop(beside(mail(2, fails=True))) as shop:
        failure_s(shop)
        assert shop.calls == {"mail": 3, "bad": 3}


def test_nothing_else_begins_after_the_failure():
    async def siblings(shop, run, actor):
        async def later(effect):
            await asyncio.sleep(2.7)
            await effect()

        async def after_a_step():
            await run.step("short", asyncio.sleep, 2)
            await shop.service("outside", 0)

        async def outer():
            inner = later(lambda: run.step("inner", shop.service, "inner", 0))
            await asyncio.gather(inner, return_exceptions=True)
            shop.calls["went on"] += not run.is_cancelled

        await asyncio.gather(
            mail(3)(shop, run, actor),
            later(lambda: run.step("new", shop.service, "new", 0)),
            later(lambda: run.commit(actor.add.message())),
            later(actor.context.singleton(shop.single).add.options(key="late")),
            after_a_step(),
            run.step("outer", outer),
        )

    with Shop(beside(siblings), attempts=1, drain_s=2.5) as shop:
        assert 2.5 < failure_s(shop) < 3.5
        assert +shop.calls == {"mail": 1, "bad": 1}
        assert shop.run(shop.chief.add(), node="web") == 1


def test_waits_delay_nothing():
    async def waits(shop, run, actor):
        gate = run.limited(Limit("drained-gate", running=1))
        await asyncio.gather(
            run.wait("never", lambda: actor.state),
            gate.step("outer", lambda: run.sleep("inner", 60)),
            gate.step("queued", lambda: run.sleep("inner", 60)),
            asyncio.sleep(60),
        )

    with Shop(beside(waits), attempts=1) as shop:
        assert failure_s(shop) < 1.5


def test_a_step_that_outlasts_drain_s_is_reported_once(caplog):
    with Shop(beside(mail(30)), drain_s=2, attempts=2) as shop:
        assert 6 < failure_s(shop) < 7.5
        [warning] = [each for each in caplog.messages if "will run again" in each]
        assert "drain_s" in warning
        assert "run.gather" in warning


def test_timeout_s_still_ends_the_attempt(caplog):
    with Shop(beside(mail(30)), drain_s=60, timeout_s=2, attempts=1) as shop:
        assert failure_s(shop) < 2.5
        assert "drain_s" not in caplog.text


def test_an_endless_step_does_not_keep_the_job_from_ending(monkeypatch):
    monkeypatch.setattr("node.persistence.work.job.ending.ENDLESS_S", 3)
    with Shop(beside(mail(1e6)), drain_s=math.inf, attempts=1) as shop:
        assert failure_s(shop) < 4.5


def test_the_steps_of_a_heartbeat_give_no_attempt_back():
    async def beat(shop, run, actor):
        for number in itertools.islice(itertools.count(), 100):
            await run.step(f"beat/{number}", asyncio.sleep, 2)

    with Shop(beside(beat)) as shop:
        failure_s(shop)
        assert shop.calls["bad"] == 3


@pytest.mark.parametrize("is_refused", [True, False], ids=["refusal", "cancellation"])
def test_a_final_end_does_not_wait(is_refused):
    async def body(shop, run, actor, key):
        try:
            await beside(mail(30))(shop, run, actor, key)
        except ConnectionError as error:
            raise DomainError("no") if is_refused else error from None

    with Shop(body, drain_s=60) as shop:
        shop.begin("x")
        shop.run_for(s=2)
        shop.run(shop.chief.cancel("x"), node="web")
        shop.run_for(s=0.5)
        assert shop.ends["x"].outcome == ("failed" if is_refused else "cancelled")


def test_a_begun_step_keeps_its_permit_while_its_siblings_finish():
    limit = Limit("drained-staging", running=1)

    async def body(shop, run, actor, key):
        async def on_staging():
            await run.step("install", shop.service, f"install {key}", 0.1)
            await run.step("test", shop.service, f"test {key}", 1, not shop.calls["test x"])

        staging = run.limited(limit).step("staging", on_staging)
        await asyncio.gather(staging, run.step("build", asyncio.sleep, 4))

    with Shop(body) as shop:
        shop.begin("x")
        shop.run_for(s=0.5)
        shop.begin("y")
        shop.run_until(lambda: len(shop.ends) == 2)
        assert shop.calls["test x"] == 2
        assert shop.began_at["test x"] < shop.began_at["install y"]


class Folder(list):
    """Files that one step counts, while another step fails once."""

    def __init__(self, shop, run):
        super().__init__("abc")
        self.shop, self.run = shop, run

    def close(self):
        self.clear()

    async def count(self):
        await self.shop.service("count", 3)
        return len(self)

    async def fail_once(self):
        with contextlib.nullcontext():  # as in any client library
            await self.shop.service("bad", 1, not self.shop.calls["bad"])

    def opened(self):
        with contextlib.closing(self):
            yield

    async def connected(self):
        with contextlib.closing(self):
            yield

    def steps(self):
        return self.run.step("count", self.count), self.run.step("bad", self.fail_once)


async def closed_by_with(folder):
    with contextlib.closing(folder):

        async def defined_within(step):
            return await step

        return await asyncio.gather(*map(defined_within, folder.steps()))


async def closed_by_finally(folder):
    try:
        return await asyncio.gather(*folder.steps())
    finally:
        folder.close()


async def closed_by_except(folder):
    try:
        return await asyncio.gather(*folder.steps())
    except ConnectionError as error:
        folder.close()
        raise RuntimeError from error


async def closed_beside_a_task(folder):
    count, bad = folder.steps()
    counting = asyncio.create_task(count)
    async with contextlib.AsyncExitStack() as stack:
        stack.callback(folder.close)
        await bad
        return [await counting]


async def closed_in_an_outer_step(folder):
    return await folder.run.step("outer", closed_beside_a_task, folder)


async def closed_before_another_error(folder):
    [outcome] = await asyncio.gather(closed_by_with(folder), return_exceptions=True)
    if isinstance(outcome, Exception):
        raise RuntimeError
    return outcome


async def closed_around_an_ended_task(folder):
    with contextlib.closing(folder):
        task = asyncio.create_task(open_under_a_semaphore(folder))
        await asyncio.wait([task])
    return task.result()


async def closed_without_source(folder):
    names = {"asyncio": asyncio}
    exec(inspect.getsource(closed_by_finally), names)
    return await names["closed_by_finally"](folder)


async def closed_by_some_branches(folder):
    async def closing(step):
        try:
            await step
        except ConnectionError:
            folder.close()
            raise

    count, bad = folder.steps()
    other = folder.run.step("other", asyncio.sleep, 3)
    return await asyncio.gather(count, closing(bad), closing(other))


async def closed_by_finally_that_raises(folder):
    count, bad = map(asyncio.create_task, folder.steps())
    try:
        await asyncio.wait([count, bad], return_when=asyncio.FIRST_EXCEPTION)
    finally:
        folder.close()
        bad.result()
    return [count.result()]


async def open_in_the_except_of_a_branch(folder):
    async def branch(steps, fallback):
        try:
            return await steps[0]
        except IndexError:
            return await fallback

    count, bad = folder.steps()
    return await asyncio.gather(branch([], count), branch([bad], None))


async def open_in_the_else_of_a_branch(folder):
    async def branch(first, second):
        try:
            await first
        except DomainError:
            return None
        else:
            return second and await second

    count, bad = folder.steps()
    return await asyncio.gather(branch(asyncio.sleep(0), count), branch(bad, None))


async def open_after_a_try_on_one_line(folder):
    # fmt: off
    while True:
        try: steps = folder.steps()  # noqa: E701
        except DomainError:
            continue
        return await asyncio.gather(*steps)
    # fmt: on


async def open_without_source(folder):
    names = {"asyncio": asyncio, "contextlib": contextlib}
    exec(inspect.getsource(open_under_a_semaphore), names)
    return await names["open_under_a_semaphore"](folder)


async def open_in_loops_over_generators(folder):
    async def pages():
        yield (each for each in "a")

    async for page in pages():
        return [each for _ in page for each in await asyncio.gather(*folder.steps())]
    return None


async def open_beside_a_generator_in_a_variable(folder):
    rows = enumerate(folder.opened())
    next(rows)
    return await asyncio.gather(*folder.steps())


async def open_in_a_loop_over_a_variable(folder):
    rows = folder.connected()
    async for _ in rows:
        return await asyncio.gather(*folder.steps())
    return None


async def open_beside_a_generator_in_a_branch(folder):
    return await asyncio.create_task(open_beside_a_generator_in_a_variable(folder))


async def open_in_a_loop_over_a_harmless_generator(folder):
    for _ in Folder(folder.shop, folder.run).opened():
        return await asyncio.gather(*folder.steps())
    return None


async def open_under_a_semaphore(folder):
    async def bounded(step):
        async with semaphore:
            return await step

    with contextlib.nullcontext():
        semaphore = asyncio.Semaphore(2)
    return await asyncio.gather(*map(bounded, folder.steps()))


async def open_in_an_outer_step(folder):
    return await folder.run.step("outer", open_under_a_semaphore, folder)


@pytest.mark.parametrize(
    ("use", "counts"),
    [
        (closed_by_with, 2),
        (closed_by_finally, 2),
        (closed_by_except, 2),
        (closed_beside_a_task, 2),
        (closed_in_an_outer_step, 2),
        (closed_before_another_error, 2),
        (closed_around_an_ended_task, 2),
        (closed_without_source, 2),
        (closed_by_some_branches, 2),
        (closed_by_finally_that_raises, 2),
        (open_in_the_except_of_a_branch, 1),
        (open_in_the_else_of_a_branch, 1),
        (open_after_a_try_on_one_line, 1),
        (open_without_source, 1),
        (open_in_loops_over_generators, 1),
        (open_beside_a_generator_in_a_variable, 1),
        (open_in_a_loop_over_a_variable, 1),
        (open_beside_a_generator_in_a_branch, 1),
        (open_in_a_loop_over_a_harmless_generator, 1),
        (open_under_a_semaphore, 1),
        (open_in_an_outer_step, 1),
    ],
)
def test_a_result_from_after_the_jobs_clean_up_is_not_stored(use, counts, caplog):
    assert files_and_counts(use) == ([3], counts)
    assert ("`with` or `try`" in caplog.text) == (counts == 2)
    assert ("after the job had raised" in caplog.text) == (counts == 1)


def files_and_counts(use):
    found = []

    async def body(shop, run, actor, key):
        found.append((await use(Folder(shop, run)))[0])

    with Shop(body) as shop:
        shop.begin("x")
        shop.run_until(lambda: shop.ends)
        return found, shop.calls["count"]


def test_the_search_for_clean_up_keeps_no_deleted_variable_alive():
    async def use(folder):
        rows = folder.opened()
        next(rows)
        await folder.run.gather(folder.run.step("count", folder.count))
        del rows
        return [len(folder)]

    assert files_and_counts(use) == ([0], 1)


def test_a_replaced_source_file_changes_nothing(tmp_path):
    path = tmp_path / "albums.py"
    path.write_text("import asyncio\n" + inspect.getsource(closed_by_finally))
    use = runpy.run_path(str(path))["closed_by_finally"]
    path.write_text("import json\nimport os\n" + path.read_text())
    assert files_and_counts(use) == ([3], 2)


async def closed_after_a_wait(folder):
    count, bad = map(asyncio.create_task, folder.steps())
    await asyncio.wait([count, bad], return_when=asyncio.FIRST_EXCEPTION)
    folder.close()
    bad.result()
    return [count.result()]


async def closed_by_each_branch(folder):
    async def branch(step):
        try:
            return await step
        except ConnectionError:
            folder.close()
            raise

    return await asyncio.gather(*map(branch, folder.steps()))


async def closed_by_a_finalizer(folder):
    class Cursor(itertools.repeat):
        def __del__(self):
            folder.close()

    for _ in Cursor(None):
        return await asyncio.gather(*folder.steps())
    return None


async def closed_by_a_generator(folder):
    for _ in folder.opened():
        return await asyncio.gather(*folder.steps())
    return None


async def closed_by_an_async_generator(folder):
    async for _ in folder.connected():
        return await asyncio.gather(*folder.steps())
    return None


def test_run_gather_keeps_a_generator_open_until_its_steps_have_ended():
    async def use(folder):
        for _ in folder.opened():
            return await folder.run.gather(*folder.steps())
        return None

    assert files_and_counts(use) == ([3], 1)


@pytest.mark.parametrize(
    "use",
    [
        closed_after_a_wait,
        closed_by_each_branch,
        closed_by_a_finalizer,
        closed_by_a_generator,
        closed_by_an_async_generator,
    ],
)
def test_a_wrong_result_from_unseen_clean_up_is_not_silent(use, caplog):
    assert files_and_counts(use) == ([0], 1)
    assert "after the job had raised" in caplog.text


def test_a_job_ends_although_each_attempt_would_meet_another_failure():
    async def body(shop, run, actor, key):
        def send(number):
            fails = number == len(shop.attempts)
            return run.step(str(number), shop.service, number, 0.05 if fails else 1, fails)

        await asyncio.gather(*map(send, range(10)))

    with Shop(body) as shop:
        shop.begin("x")
        shop.run_until(lambda: shop.ends)
        assert (shop.ends["x"].outcome, shop.repeated) == ("done", [1])


def test_a_step_of_an_ended_attempt_does_not_park_the_job():
    async def body(shop, run, actor, key):
        async def upload():
            steps = (run.step(each, shop.service, each, 0.5) for each in "abc")
            return await asyncio.gather(*steps, return_exceptions=True)

        bad = run.step("bad", shop.service, "bad", 0.2, not shop.calls["bad"])
        with contextlib.nullcontext():
            await asyncio.gather(run.step("upload", upload), bad)

    with Shop(body) as shop:
        shop.begin("x")
        shop.run_until(lambda: shop.ends, within_s=20)
        assert shop.ends["x"].outcome == "done"


def test_a_step_that_the_clean_up_cancels_is_not_reported(caplog):
    async def body(shop, run, actor, key):
        beating = asyncio.create_task(run.step("beat", asyncio.sleep, 60))
        try:
            await run.step("bad", shop.service, "bad", 1, 1)
        finally:
            beating.cancel()

    with Shop(body, attempts=1) as shop:
        assert failure_s(shop) < 1.5
        assert "will run again" not in caplog.text


class Lock(Entity[None], name="drained-lock"):
    @command
    def begin(self) -> None:
        self.hold.start("hold")

    @job
    async def hold(self, run: Run) -> None:
        await run.step("take", str)
        try:
            await asyncio.sleep(30)
        finally:
            await run.step("release", asyncio.sleep, 1)  # so closing the job raises RuntimeError


def test_a_job_that_is_destroyed_with_its_loop_waits_for_no_step(monkeypatch):
    gc.collect()
    ignored = []
    monkeypatch.setattr("sys.unraisablehook", lambda found: ignored.append(repr(found.exc_value)))
    with World(1, "a", setup=[Lock]) as world:
        world.run(world.until_all_up().client("web").entities(Lock)["x"].begin(), node="web")
        world.run_for(s=1)
    del world
    gc.collect()
    assert ignored == []
