"""`on_lost` handlers and `async with lease:`, in virtual time."""

import asyncio

import pytest

from lease import Lease, LeaseLostError, LeaseSettings, LeaseUnavailableError
from node import ActorSystem, Settings
from node.testkit import World
from node.testkit.stores import SimStore


class Rig:
    def __init__(self, world):
        self.world, self.store = world, SimStore(world, 1)

    def lease(self, owner="a"):
        clock = self.world[0].loop.time
        settings = LeaseSettings(name="job", owner=owner, ttl_s=15.0)
        return Lease(self.store.door(owner), settings, clock=clock, wall_clock=clock, nonce=owner)

    def run(self, coroutine):
        return self.world.run(coroutine, within_s=200)


@pytest.fixture
def rig():
    with World(seed=1) as world:
        world.system()
        yield Rig(world)


@pytest.mark.parametrize("error", [ValueError, asyncio.CancelledError, GeneratorExit])
def test_every_handler_runs_whatever_the_others_do(rig, error, caplog):
    lease, ran = rig.lease(), []

    def fails(lost):
        raise error

    async def fails_later(lost):
        raise KeyError("late")

    async def slow(lost):
        await asyncio.sleep(1)
        ran.append("async")

    for handler in (fails, fails_later, slow, lambda lost: ran.append("plain")):
        lease.on_lost(handler)
    lease.on_lost(ran.append)()
    assert rig.run(lease.acquire())
    rig.store.delete("job")
    rig.world.run_for(s=30)
    assert ran == ["plain", "async"]
    assert caplog.messages.count("a handler of a lost lease failed") == 2


def test_handler_can_close_its_own_lease(rig):
    lease, ran = rig.lease(), []

    async def close(lost):
        await lease.close()
        ran.append(lost.name)

    lease.on_lost(close)
    assert rig.run(lease.acquire())
    rig.store.delete("job")
    rig.world.run_for(s=5.5)
    assert ran == ["job"]


def test_handler_must_be_callable(rig):
    with pytest.raises(TypeError, match="without calling it"):
        rig.lease().on_lost(None)


@pytest.mark.parametrize("shared", [False, True])
def test_blocks_take_turns_without_a_gap(rig, shared):
    spans = []

    async def work(lease):
        async with lease as held:
            began_at = rig.world.now
            await asyncio.sleep(22)
            assert held.check_alive()
            spans.append((began_at, rig.world.now))

    async def both():
        first = rig.lease("a")
        await asyncio.gather(work(first), work(first if shared else rig.lease("b")))

    rig.run(both())
    assert 0 < spans[1][0] - spans[0][1] < 0.3
    assert rig.store.holder("job") is None


def test_block_starts_when_a_crashed_holder_expires(rig):
    async def take_over():
        crashed = rig.lease("a")
        assert await crashed.acquire()
        await crashed.close()
        crashed_at = rig.world.now
        async with rig.lease("b"):
            return rig.world.now - crashed_at

    assert 15 <= rig.run(take_over()) < 15.3


def test_loss_cancels_the_block_and_the_lease_can_be_used_again(rig):
    async def work(lease):
        with pytest.raises(LeaseLostError, match="deleted"):  # noqa: PT012
            async with lease:
                rig.store.delete("job")
                await asyncio.sleep(60)
                pytest.fail("the block continued without the lease")
        assert asyncio.current_task().cancelling() == 0
        async with lease:
            return lease.check_alive()

    assert rig.run(work(rig.lease()))


@pytest.mark.parametrize("error", [KeyError, TimeoutError])
def test_error_or_timeout_in_the_block_releases_the_lease(rig, error):
    async def work(lease):
        async with asyncio.timeout(3), lease:
            await asyncio.sleep(60 if error is TimeoutError else 0)
            raise KeyError

    with pytest.raises(error):
        rig.run(work(rig.lease()))
    assert rig.store.holder("job") is None


def test_entering_fails_once_the_store_has_been_down_for_a_ttl(rig):
    async def work(lease):
        async with lease:
            pytest.fail("entered without the lease")

    rig.store.down, began_at = True, rig.world.now
    with pytest.raises(LeaseUnavailableError):
        rig.run(work(rig.lease()))
    assert 15 <= rig.world.now - began_at <= 26


def test_nested_block_is_refused(rig):
    async def work(lease):
        async with lease, lease:
            pytest.fail("entered twice")

    with pytest.raises(RuntimeError, match="not reentrant"):
        rig.run(work(rig.lease()))


async def run_job(lease, events, cleanup_s):
    try:
        async with lease:
            try:
                await asyncio.sleep(100)
            finally:
                await asyncio.sleep(cleanup_s)
                events.append("unwound")
    except LeaseLostError:
        events.append("lost")


async def take_over(rival, events):
    async with rival:
        events.append("rival")


@pytest.mark.parametrize("how", ["release", "close", "unwant"])
def test_block_ends_before_a_rival_starts_when_another_task_gives_the_lease_up(rig, how):
    events = []

    async def main(lease):
        job = asyncio.create_task(run_job(lease, events, cleanup_s=0.5))
        await asyncio.sleep(1)
        rival = asyncio.create_task(take_over(rig.lease("b"), events))
        if (call := getattr(lease, how)()) is not None:
            await call
            assert "unwound" in events
        await asyncio.gather(job, rival)

    rig.run(main(rig.lease()))
    assert events[0] == "unwound"
    assert sorted(events[1:]) == ["lost", "rival"]


def test_lease_is_left_to_expire_under_a_block_that_does_not_end(rig):
    events = []

    async def main(lease):
        job = asyncio.create_task(run_job(lease, events, cleanup_s=20))
        await asyncio.sleep(1)
        with pytest.raises(LeaseUnavailableError, match="left to expire"):
            await lease.release()
        assert (events, lease.check_alive(), rig.store.holder("job")) == ([], False, "a")
        await asyncio.gather(job, take_over(rig.lease("b"), events))

    rig.run(main(rig.lease()))
    assert events == ["unwound", "lost", "rival"]


def test_release_inside_the_block_does_not_deadlock(rig):
    async def main(lease):
        async with asyncio.timeout(1):
            async with lease:
                await lease.release()
                assert rig.store.holder("job") is None
            with pytest.raises(LeaseLostError):
                async with lease:
                    await asyncio.gather(lease.release())  # runs in a child task

    rig.run(main(rig.lease()))
    assert rig.store.holder("job") is None


@pytest.mark.parametrize(("cleanup_s", "is_released"), [(0.5, True), (10, False)])
def test_shutdown_cancels_the_block_and_releases_only_after_it(cleanup_s, is_released):
    events = []
    with World(seed=1, nodes="a", settings=Settings(lease="sqlite:leases.db")) as world:
        system = world.until_all_up().system()
        lease = world[0].call(system.lease, "job")
        world[0].call(world[0].loop.create_task, run_job(lease, events, cleanup_s))
        world.run_for(s=1)
        assert lease.check_alive()
        world.leave("a")
        assert events == (["unwound", "lost"] if is_released else [])
        assert (world.lease_store.holder(lease.settings.name) is None) is is_released


async def test_block_can_shut_its_own_system_down(tmp_path):
    async with asyncio.timeout(30), ActorSystem(lease=f"sqlite:{tmp_path}/leases.db") as system:
        with pytest.raises(LeaseLostError):
            async with system.lease("job"):
                await system.leave()
        assert (await system.terminated).exit_code == 0
