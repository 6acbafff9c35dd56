"""Whose call a worker's call is, when its task is not one of an actor's own."""

import asyncio
import contextlib
import contextvars
from collections import Counter

import pytest

from node import Actor, AuthorityLostError, Settings, Workers
from node.testkit import World

pytestmark = pytest.mark.asyncio_versions

WORKERS = Workers(1)


class SharedClient:
    def __init__(self):
        self.outcomes = Counter()

    def start(self):
        self.task = asyncio.create_task(self.serve())

    async def serve(self):
        for _ in range(100):
            try:
                self.outcomes[await WORKERS.run(abs, -1)] += 1
            except AuthorityLostError:
                self.outcomes["refused"] += 1
            await asyncio.sleep(1)


class Room(Actor):
    def __init__(self, instances, begin=None, end=None):
        self.end = end
        self.variables = contextvars.copy_context()  # as in a thread that the instance starts
        instances.append(self)
        if begin is not None and len(instances) == 1:
            begin(self)

    def receive(self, message):
        raise ValueError(message)

    async def post_stop(self, reason):
        if self.end is not None:
            await self.end(self)

    def hand_over_a_call(self):
        """Do what `run_coroutine_threadsafe` does in such a thread."""
        loop = asyncio.get_running_loop()
        handed = self.variables.run(asyncio.run_coroutine_threadsafe, WORKERS.run(abs, -1), loop)
        return asyncio.wrap_future(handed)


@contextlib.contextmanager
def hosting(begin=None, end=None):
    instances = []

    def setup(system):
        system.cluster.singleton.start(type_name="room", actor=Room, args=(instances, begin, end))

    with World(1, "a", settings=Settings(store="sqlite:store.db"), setup=setup) as world:
        world.until_all_up().run_until(lambda: instances)
        yield world, instances


def restart(world, instances):
    world["a"].call(instances[0].context.self.tell, "fail")
    world.run_until(lambda: len(instances) == 2)


def stop(world, _instances):
    world["a"].call(world.system("a").cluster.singleton.stop, type_name="room")
    world.run_for(s=1)


@pytest.mark.parametrize("end", [restart, stop])
def test_the_thread_of_an_ended_instance_gets_no_worker(end):
    async def call():
        return await instances[0].hand_over_a_call()

    with hosting() as (world, instances):
        assert world.run(call(), node="a") == 1
        end(world, instances)
        with pytest.raises(AuthorityLostError, match="/singleton/room"):
            world.run(call(), node="a")


@pytest.mark.parametrize("is_detached", [True, False])
def test_a_shared_task_outlives_the_instance_only_if_it_is_detached(is_detached):
    client = SharedClient()

    def begin(room):
        with room.context.detached() if is_detached else contextlib.nullcontext():
            client.start()

    with hosting(begin) as (world, instances):
        world.run_until(lambda: client.outcomes[1])
        stop(world, instances)
        client.outcomes.clear()
        world.run_for(s=5)
        assert client.outcomes == {1 if is_detached else "refused": 5}


def test_a_caller_that_retries_at_once_does_not_block_the_loop():
    passes = []

    async def retry():
        for _ in range(3):
            asyncio.get_running_loop().call_soon(passes.append, None)
            with pytest.raises(AuthorityLostError):
                await WORKERS.run(abs, -1)
        return len(passes)

    async def call():
        return await instances[0].variables.run(asyncio.create_task, retry())

    with hosting() as (world, instances):
        stop(world, instances)
        assert world.run(call(), node="a") == 3


def test_post_stop_gets_a_worker_without_authority_and_does_not_wait_for_its_threads_call():
    outcomes = []

    async def end(room):
        began_at = room.context.now()
        outcomes.append(await WORKERS.run(abs, -1))
        try:
            await room.hand_over_a_call()
        except AuthorityLostError:
            outcomes.append(room.context.now() - began_at)

    with hosting(end=end) as (world, _):
        world.lease_store.down = True
        world.run_until(lambda: len(outcomes) == 2)
        assert outcomes == [1, pytest.approx(0, abs=0.01)]
