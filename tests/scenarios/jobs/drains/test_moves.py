"""A leave, a rebalance and a singleton's move repeat no step that is shorter than `drain_s`."""

import asyncio

import pytest

from node import Limit, Settings
from tests.scenarios.jobs.drains.shop import IDS, Shop
from tests.support.branches import caught
from tests.support.marks import slow_after_first

leave_or_move = pytest.mark.parametrize("event", [Shop.begin_leave, Shop.begin_move])


def steps(count, takes_s, limit=None):
    async def body(shop, run, actor, key):
        for number in range(count):
            own = run if limit is None else run.limited(limit)
            await own.step(str(number), shop.service, f"{key}/{number}", takes_s)

    return body


async def without_steps(shop, run, actor, key):
    await shop.service(key, 4)


async def nested(shop, run, actor, key):
    await run.step("outer", steps(4, 3), shop, run, actor, key)


async def short_outer_steps(shop, run, actor, key):
    async def outer(name):
        await shop.service(name, 1)
        await steps(3, 1)(shop, run, actor, name)

    for number in range(3):
        await run.step(f"outer {number}", outer, f"{key}.{number}")


async def fan_out(shop, run, actor, key):
    """A step that is held must neither time out nor count as done."""
    room = asyncio.Semaphore(2)

    async def part(number, takes_s):
        async with room, asyncio.timeout(takes_s + 0.5):
            await run.step(str(number), shop.service, f"{key}/{number}", takes_s)

    parts = (part(*each) for each in enumerate([4.5, 4.7, 4.5, 0.6, 0.2, 0.2]))
    assert not any(await run.gather(*map(caught, parts)))


async def limited(shop, run, actor, key):
    await steps(3, 2, Limit("drained-pool", running=4))(shop, run, actor, key)


BODIES = slow_after_first([steps(4, 3), without_steps, nested, short_outer_steps, fan_out, limited])


@leave_or_move
@pytest.mark.parametrize("body", BODIES)
def test_jobs_that_keep_arriving_repeat_no_step(body, event):
    # The last step of `fan_out` ends 9 s into the drain, which a default leave does not wait for.
    with Shop(body, shutdown_timeout_s=25 if body is fan_out else 20) as shop:
        shop.add_member()
        for number in range(12):
            shop.begin(str(number))
            if number == 2:
                moved = event(shop)
            shop.run_for(s=1)
        shop.finish(12)
        assert moved.done()
        assert (shop.repeated, shop.hosts("3")) == ([], "b")


@pytest.mark.parametrize("allocation", slow_after_first(["least-shard", "rendezvous"]))
@pytest.mark.parametrize("body", BODIES)
def test_a_rebalance_repeats_no_step_and_is_not_starved(body, allocation):
    # Rendezvous hashes the type's name, so that must not depend on which tests have run before.
    name = f"rebalanced-{allocation}-{body.__name__}"
    with Shop(body, hosting={"allocation": allocation}, name=name) as shop:
        for number in range(36):
            shop.begin(str(number), on=IDS[number % len(IDS)])
            if number == 4:
                shop.start("b")
            shop.run_for(s=0.5)
        assert "b" in {host for _, host, _ in shop.attempts}
        shop.finish(36)
        assert not shop.repeated


@leave_or_move
@pytest.mark.parametrize(("count", "hosts"), [(2, "a"), (3, "a"), (4, "ab")])
def test_a_running_job_gets_its_whole_drain_s_and_then_ends_its_step(count, hosts, event):
    with Shop(steps(count, 2)) as shop:
        shop.add_member()
        shop.begin("x")
        shop.run_until(event(shop).done, within_s=min(2 * count, 6) + 1)
        shop.finish(1)
        assert (shop.hosts("x"), shop.repeated) == (hosts, [])


@pytest.mark.parametrize(("timeout_s", "drained_s"), [(60, 10), (25, 10), (20, 8), (15, 6)])
def test_a_longer_step_is_cancelled_within_the_shutdown_timeout(timeout_s, drained_s):
    with Shop(steps(1, 15), shutdown_timeout_s=timeout_s) as shop:
        shop.add_member()
        shop.begin("x")
        began_at = shop.now
        assert shop.leave("a").exit_code == 0
        shop.finish(1)
        assert drained_s <= shop.began_at["x/0"] - began_at < drained_s + 1


@pytest.mark.parametrize("has_peer", [True, False])
@pytest.mark.parametrize("body", [steps(1, 100), steps(20, 4.5), fan_out])
def test_a_default_leave_with_running_jobs_ends_before_docker_kills_it(body, has_peer):
    with Shop(body, shutdown_timeout_s=Settings().shutdown_timeout_s, attempts=1) as shop:
        if has_peer:
            shop.add_member()
        for each in (None, *IDS):
            shop.begin(f"job {each}", on=each)
        began_at = shop.now
        assert shop.leave("a").exit_code == 0
        assert shop.now - began_at < 9
        if has_peer:
            shop.finish(1 + len(IDS))


def test_a_move_ends_within_its_timeout():
    with Shop(steps(1, 100), drain_s=200) as shop:
        shop.add_member()
        shop.begin("x")
        moved = shop.begin_move(timeout_s=6)
        shop.run_until(moved.done)
        assert moved.result() == shop["b"].address


def test_short_jobs_go_on_beside_a_long_drain():
    with Shop(steps(3, 14), drain_s=15, shutdown_timeout_s=50) as shop:
        shop.add_member()
        shop.begin("x")
        shop.begin_leave()
        for number in range(3):
            shop.run_for(s=3 if number < 2 else 11)
            shop.begin(f"mail {number}")
            shop.finish(number + 1, within_s=0.5)


def test_a_move_that_is_called_off_releases_the_jobs():
    with Shop(steps(3, 9), drain_s=10) as shop:
        shop.add_member()
        shop.begin("x")
        moved = shop.begin_move()
        shop.run_for(s=11)
        shop.begin("y")
        shop["b"].call(moved.cancel)
        shop.finish(2)
        assert (shop.hosts("x"), shop.hosts("y"), shop.repeated) == ("a", "a", [])


def test_a_move_that_is_called_off_releases_a_held_step():
    async def body(shop, run, actor, key):
        await run.gather(steps(2, 11)(shop, run, actor, key), run.step("l", asyncio.sleep, 19))

    with Shop(body, drain_s=10) as shop:
        shop.add_member()
        shop.begin("x")
        moved = shop.begin_move()
        shop.run_for(s=12)
        assert list(shop.calls) == ["x/0"]
        shop["b"].call(moved.cancel)
        shop.finish(1, within_s=20)
        assert shop.hosts("x") == "a"


def test_a_move_during_a_leave_cancels_no_job_that_the_leave_would_admit():
    async def body(shop, run, actor, key):
        await shop.service(key, 25 if "long" in key else 3)

    with Shop(body, drain_s=30, shutdown_timeout_s=80) as shop:
        shop.add_member()
        for each in IDS:
            shop.begin(f"long {each}", on=each)
        shop.begin("x")
        shop.begin_leave()
        shop.begin_move()
        shop.run_for(s=2)
        shop.begin("y")
        shop.run(shop.chief.work.result("y"), node="web")
        assert not shop.repeated


def test_a_rebalance_towards_a_lost_member_releases_the_jobs():
    with Shop(steps(1, 25), drain_s=30) as shop:
        for each in IDS:
            shop.begin(f"old {each}", on=each)
        shop.add_member()
        shop.run_for(s=4)
        for each in IDS:
            shop.begin(f"new {each}", on=each)
        shop.run_for(s=0.5)
        assert len(shop.calls) == 6, "both shards are drained at once"
        shop.crash("b", silent=True)
        shop.run_until(lambda: len(shop.calls) == 8, within_s=12)


def test_a_crash_during_a_drain_costs_a_held_job_no_attempt():
    with Shop(fan_out, attempts=1) as shop:
        shop.add_member()
        shop.begin("x")
        shop.begin_leave()
        shop.run_for(s=1)
        shop.begin("y")
        shop.crash("a")
        shop.run_until(lambda: "y" in shop.ends, within_s=60)
        assert (shop.ends["y"].outcome, shop.hosts("y")) == ("done", "b")


def test_a_job_that_is_cancelled_in_a_drain_may_clean_up():
    async def body(shop, run, actor, key):
        try:
            await steps(3, 4)(shop, run, actor, key)
        except asyncio.CancelledError:
            await run.step("undo", shop.service, "undo", 0)
            raise

    with Shop(body) as shop:
        shop.begin("x")
        shop.begin("y")
        shop.begin_leave()
        shop.run_for(s=6)
        shop.run(shop.chief.cancel("x"), node="web")
        shop.run_for(s=5)
        assert shop.calls["undo"] == 1


def test_a_held_job_passes_its_permit_on_and_keeps_its_place():
    limit = Limit("drained-line", running=1)

    async def body(shop, run, actor, key):
        own = steps(1, 9) if key == "long" else steps(1, 2, limit)
        await own(shop, run, actor, key)

    with Shop(body, drain_s=10) as shop:
        shop.add_member()
        shop.run_for(s=10)
        for key in ("first", "held", *"abcdefg"):
            shop.begin(key, on=None if key == "held" else key)
            shop.run_for(s=0.1)
        shop.begin("long")
        shop.begin_move()
        shop.finish(10, within_s=20)
        assert shop.began_at["a/0"] - shop.began_at["first/0"] < 2.5
        assert shop.began_at["held/0"] < shop.began_at["f/0"]
        assert not shop.repeated


def test_a_begun_step_keeps_its_permit_while_it_is_held():
    limit = Limit("drained-server", running=1)

    async def body(shop, run, actor, key):
        if key == "long":
            await steps(2, 14)(shop, run, actor, key)
        else:
            await run.limited(limit).step("outer", steps(10, 2), shop, run, actor, key)

    with Shop(body, drain_s=15) as shop:
        shop.add_member()
        shop.begin("x")
        shop.begin("long")
        shop.begin_move(timeout_s=60)
        shop.run_for(s=1)
        shop.begin("y", on="1")
        shop.finish(3)
        assert shop.hosts("x") == "ab"
        assert shop.began_at["x/9"] < shop.began_at["y/0"]


def test_a_held_job_leaves_its_slot_to_other_shards():
    async def body(shop, run, actor, key):
        await shop.service(key, 25 if "old" in key else 1)

    with Shop(body, drain_s=30, running_max=len(IDS) + 1) as shop:
        for each in IDS:
            shop.begin(f"old {each}", on=each)
        for number in range(16):
            shop.begin(str(number), on=IDS[number % len(IDS)])
        shop.add_member()
        shop.finish(8, within_s=10)
        shop.finish(20)
        assert not shop.repeated


async def by_run_result(run, child):
    await run.result("result", child.work, "child")


async def by_result(run, child):
    await run.step("result", lambda: child.work.result("child"))


async def by_polling(run, child):
    for _ in range(100):
        if await child.is_active("child"):
            await asyncio.sleep(0.1)


def parent(awaits, delay_s=1):
    async def body(shop, run, actor, key):
        if key != "parent":
            await steps(2, 0.5 if key == "child" else 2)(shop, run, actor, key)
            return
        child = actor.context.entities(shop.entity)["1"]

        async def delegate():
            await shop.service("before", delay_s)
            await child.begin("child")
            if delay_s > 1:
                await child.work.result("child")

        await run.step("delegate", delegate)
        if awaits is not None:
            await awaits(run, child)
            await run.step("after", shop.service, "after", 0.5)

    return body


@pytest.mark.parametrize(
    ("body", "drain_s"),
    [
        (parent(by_run_result), 5),
        (parent(by_run_result), 30),
        (parent(by_result), 5),
        (parent(by_result), 30),
        (parent(by_polling), 30),
        (parent(None, delay_s=6), 5),
    ],
)
def test_the_last_member_runs_the_job_that_a_running_job_awaits(body, drain_s):
    with Shop(body, drain_s=drain_s) as shop:
        shop.begin("parent")
        shop.begin("other")
        assert shop.leave("a").exit_code == 0
        assert sorted(shop.ends) == ["child", "other", "parent"]
        assert not shop.repeated


@pytest.mark.parametrize(("drain_s", "host"), [(5, "a"), (10, "b")])
def test_a_job_that_a_caller_awaits_begins_if_the_shutdown_timeout_allows(drain_s, host):
    with Shop(without_steps, drain_s=drain_s) as shop:
        shop.add_member()
        shop.begin("x")
        shop.begin_leave()
        shop.run_for(s=2)
        shop.begin("y")
        shop.run(shop.chief.work.result("y"), node="web")
        assert (shop.hosts("y"), shop.repeated) == (host, [])


@pytest.mark.parametrize("after_s", [79.5, 85], ids=["stopped", "held back"])
def test_a_long_drain_does_not_make_the_caller_of_a_short_job_time_out(after_s):
    async def body(shop, run, actor, key):
        await (steps(1, 1000) if key == "x" else steps(3, 1))(shop, run, actor, key)

    with Shop(body, drain_s=80, shutdown_timeout_s=180) as shop:
        shop.add_member()
        shop.begin("x")
        shop.begin_leave()
        shop.run_for(s=after_s)
        shop.begin("y")
        shop.run(shop.chief.work.result("y"), node="web", within_s=40)
        assert not shop.repeated
