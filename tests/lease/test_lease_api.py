"""`on_lost` handlers and `async with lease:`, in virtual time."""

import asyncio

import pytest

from lease import Lease, LeaseLostError, LeaseSettings, LeaseUnavailableError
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
