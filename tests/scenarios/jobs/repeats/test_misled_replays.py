"""A replay that a lost error class or an overdue timeout has misled is parked before it acts."""

import asyncio
import contextlib
import sys

import pytest

from tests.scenarios.jobs.repeats.rig import cluster
from tests.scenarios.jobs.repeats.timeouts import Service

pytestmark = pytest.mark.asyncio_versions


class ClientError(Exception):
    pass


class Errors:
    """A client's errors, made as botocore makes them."""

    NoSuchKey = type("NoSuchKey", (ClientError,), {})


class Shop(Service):
    def fetch(self, run, error=Errors.NoSuchKey):
        async def call():
            await self.call("fetch")
            raise error()

        return run.step("fetch", call)

    async def create_or_refund(self, run):
        try:
            await self.fetch(run)
        except Errors.NoSuchKey:
            await self.step(run, "create")
        except ClientError:
            await self.step(run, "refund")


@contextlib.contextmanager
def replayed(body):
    """Run `body`, crash the member, and give the replay time to end."""
    shop, reached = Shop(), []

    async def script(actor, run):
        await body(shop, run, len(reached) > 0)
        reached.append(True)
        await asyncio.sleep(2)

    with cluster(script=script) as rig:
        rig.begin()
        rig.world.run_until(lambda: reached)
        rig.world.crash("a")
        rig.world.restart("a")
        rig.world.until_all_up().run_for(s=15)
        yield rig, shop.calls


def is_parked(rig, caplog, *words):
    texts = [str(vars(each)) for each in caplog.records if "parked" in each.getMessage()]
    return not rig.ends and any(all(word in text for word in words) for text in texts)


async def alone(shop, run, is_replay):
    await shop.create_or_refund(run)


async def beside_a_chain_of_steps(shop, run, is_replay):
    async def chain():
        for number in range(6):
            await run.step(str(number), asyncio.sleep, 0.2)

    await run.gather(chain(), shop.create_or_refund(run))


async def in_an_outer_step(shop, run, is_replay):
    async def outer():
        await shop.create_or_refund(run)
        await run.sleep("pause", 60)

    with contextlib.suppress(TimeoutError):
        await asyncio.wait_for(run.step("outer", outer), 5)


async def from_a_task_group(shop, run, is_replay):
    try:
        await shop.fetch(run, lambda: ExceptionGroup("", [Errors.NoSuchKey()]))
    except* Errors.NoSuchKey:
        await shop.step(run, "create")
    except* ClientError:
        await shop.step(run, "refund")


async def into_a_branch_without_steps(shop, run, is_replay):
    with contextlib.suppress(ClientError):
        try:
            await shop.fetch(run)
        except Errors.NoSuchKey:
            await shop.step(run, "create")
    await shop.step(run, "mail")


async def out_of_the_job(shop, run, is_replay):
    try:
        await shop.fetch(run)
    except Errors.NoSuchKey:
        await shop.step(run, "create")


@pytest.mark.parametrize(
    "body",
    [
        alone,
        beside_a_chain_of_steps,
        in_an_outer_step,
        from_a_task_group,
        into_a_branch_without_steps,
        out_of_the_job,
    ],
)
def test_an_error_that_comes_back_as_its_base_class_parks_the_job(body, caplog):
    with replayed(body) as (rig, calls):
        assert is_parked(rig, caplog, "create", "NoSuchKey", "catch")
        assert [each for each in calls if each != "mail"] == ["fetch", "create"]


@pytest.mark.parametrize("is_caught", [True, False])
def test_an_outer_step_that_was_misled_stores_nothing(is_caught, caplog):
    shop = Shop()

    async def script(actor, run):
        async def outer():
            with contextlib.suppress(*[ClientError] * is_caught):
                await out_of_the_job(shop, run, False)
            await shop.call("upload")

        await run.step("outer", outer)

    with cluster(script=script) as rig:
        rig.begin()
        rig.world.run_until(lambda: "upload" in shop.calls)
        rig.restart("crash")
        rig.world.run_for(s=10)
        assert (is_parked(rig, caplog, "create"), shop.calls.count("fetch")) == (True, 1)


def test_a_retry_loop_for_a_lost_class_gets_its_stored_result():
    async def body(shop, run, is_replay):
        async def call():
            if await shop.call("fetch") and len(shop.calls) == 1:
                raise Errors.NoSuchKey

        for _ in range(2):
            with contextlib.suppress(Errors.NoSuchKey):
                await run.step("fetch", call)
                break

    with replayed(body) as (rig, calls):
        assert (rig.end().outcome, calls) == ("done", ["fetch", "fetch"])


def test_a_lost_class_that_has_led_to_a_wait_parks_the_job(caplog):
    shop = Shop()

    async def script(actor, run):
        try:
            await shop.fetch(run)
        except Errors.NoSuchKey:
            await run.sleep("upload", 600)
        except ClientError:
            await shop.step(run, "refund")

    with cluster(script=script) as rig:
        rig.begin()
        rig.world.run_for(s=2)
        assert rig.warned("NoSuchKey", "base class") == 1
        rig.restart("crash")
        rig.world.skip(s=700)
        assert (is_parked(rig, caplog, "upload", "NoSuchKey"), shop.calls) == (True, ["fetch"])


def test_a_lost_class_on_which_nothing_stored_depends_lets_its_step_run_again():
    shop = Shop()
    with cluster(script=lambda actor, run: shop.create_or_refund(run)) as rig:
        rig.begin()
        rig.world.run_until(lambda: "create" in shop.calls)
        rig.restart("crash")
        assert (rig.end().outcome, shop.calls) == ("done", ["fetch", "create"] * 2)


@pytest.mark.parametrize("sibling", ["step", "slow", "new"])
def test_a_job_that_catches_the_base_class_goes_on_after_a_deploy(sibling):
    async def body(shop, run, is_replay):
        async def pay():
            try:
                await shop.fetch(run)
            except ClientError:
                await asyncio.sleep(1 if sibling == "new" else 0)
                await shop.step(run, "declined")

        async def other():
            await asyncio.sleep(0.7 if sibling == "slow" else 0)
            await run.step("stock", asyncio.sleep, 0 if sibling == "slow" else 0.7)
            if is_replay and sibling == "new":
                await run.step("new", int)

        await run.gather(pay(), other())
        if is_replay:
            await shop.step(run, "added")

    with replayed(body) as (rig, calls):
        assert (rig.end().outcome, calls) == ("done", ["fetch", "declined", "added"])


def test_a_job_that_catches_the_base_class_passes_a_wait_that_timed_out():
    async def body(shop, run, is_replay):
        try:
            await shop.fetch(run)
        except ClientError:
            with contextlib.suppress(TimeoutError):
                await asyncio.wait_for(run.wait("card", bool), 1)
            await shop.step(run, "remind")

    with replayed(body) as (rig, calls):
        assert (rig.end().outcome, calls) == ("done", ["fetch", "remind"])


def test_a_lazily_imported_error_and_result_keep_their_classes(tmp_path, monkeypatch):
    (tmp_path / "lazy_errors.py").write_text("class Declined(Exception): pass")
    offer = "import dataclasses\n@dataclasses.dataclass\nclass Offer:\n    cents: int"
    (tmp_path / "lazy_offers.py").write_text(offer)
    monkeypatch.syspath_prepend(tmp_path)

    def unload():
        for name in ("lazy_errors", "lazy_offers"):
            sys.modules.pop(name, None)

    async def body(shop, run, is_replay):
        unload()  # as in a new process
        try:
            await shop.fetch(run, lambda: __import__("lazy_errors").Declined())
        except __import__("lazy_errors").Declined:
            await shop.step(run, "declined")
        except Exception:  # noqa: BLE001 - the branch that must not run
            await shop.step(run, "invoice")
        offer = await run.step("offer", lambda: __import__("lazy_offers").Offer(7))
        assert offer == __import__("lazy_offers").Offer(7)

    try:
        with replayed(body) as (rig, calls):
            assert (rig.end().outcome, calls) == ("done", ["fetch", "declined"])
    finally:
        unload()


async def by_wait_for(run, step, left_s):
    await asyncio.wait_for(step(), left_s)


async def around_gather(run, step, left_s):
    async def branch():
        await step()

    async with asyncio.timeout(left_s):
        await run.gather(branch(), run.step("stock", int))


async def around_a_block(run, step, left_s):
    async with asyncio.timeout(left_s), run.parallel():
        await asyncio.gather(step())


async def beside_another_branch(run, step, left_s):
    await run.gather(run.step("stock", int), by_wait_for(run, step, left_s))


def booking(form, *, is_caught=True, least_s=-100):
    async def body(shop, run, is_replay):
        try:
            await form(run, lambda: shop.step(run, "book"), least_s if is_replay else 60)
        except TimeoutError:
            if not is_caught:
                raise
            await shop.step(run, "refund")

    return body


OVERDUE = [by_wait_for, around_gather, around_a_block, beside_another_branch]


@pytest.mark.filterwarnings("ignore:coroutine .* was never awaited")
@pytest.mark.parametrize("is_caught", [True, False])
@pytest.mark.parametrize("form", OVERDUE)
def test_an_overdue_timeout_never_takes_back_a_stored_step(form, is_caught, caplog):
    with replayed(booking(form, is_caught=is_caught)) as (rig, calls):
        assert (is_parked(rig, caplog, "max(time left, 1)"), calls) == (is_caught, ["book"])
        assert (rig.ends, bool(rig.world.failures)) == ([], not is_caught)


@pytest.mark.parametrize("form", OVERDUE)
def test_the_remedy_for_an_overdue_timeout_lets_the_job_end(form):
    with replayed(booking(form, least_s=1)) as (rig, calls):
        assert (rig.end().outcome, calls) == ("done", ["book"])


def test_a_task_group_whose_task_fails_at_once_is_retried():
    errors = [ConnectionError()]

    async def body(shop, run, is_replay):
        async def connect():
            if is_replay and errors:
                raise errors.pop()

        async with asyncio.TaskGroup() as group:
            group.create_task(connect())
            group.create_task(shop.step(run, "book"))

    with replayed(body) as (rig, calls):
        assert (rig.end().outcome, calls, errors) == ("done", ["book"], [])


def test_a_job_that_fails_at_once_and_cancels_its_heartbeat_is_retried():
    errors = [ConnectionError()]

    async def body(shop, run, is_replay):
        heartbeat = asyncio.create_task(asyncio.sleep(60))
        try:
            if is_replay and errors:
                raise errors.pop()
            await shop.step(run, "book")
        finally:
            heartbeat.cancel()
            await asyncio.wait([heartbeat])

    with replayed(body) as (rig, calls):
        assert ([each.outcome for each in rig.ends], calls, errors) == (["done"], ["book"], [])


@pytest.mark.filterwarnings("ignore:coroutine .* was never awaited")
def test_an_overdue_timeout_that_becomes_another_error_repeats_no_step():
    async def body(shop, run, is_replay):
        try:
            await by_wait_for(run, lambda: shop.step(run, "book"), 0 if is_replay else 60)
        except TimeoutError:
            raise ConnectionError  # noqa: B904 - the timeout is only its context

    with replayed(body) as (rig, calls):
        assert (rig.ends, bool(rig.world.failures), calls) == ([], True, ["book"])
