"""`prove` and `at_least` in a task that the gate does not stop, such as a library's worker."""

import asyncio
import contextlib
import gc
import weakref

import pytest

from node import Actor, AuthorityLost, AuthorityTooShortError, Settings, Singleton, message
from node.testkit import World
from tests.support.marks import slow_after_first_row

SETTINGS = Settings(protection="downing+lease", lease="sqlite:leases.db")


class Sender(Singleton[None], name="proofs.sender"):
    def __init__(self, authorities, stop_s):
        authorities.append(self.context.authority)
        self.stop_s = stop_s

    async def post_stop(self, reason):
        await asyncio.sleep(self.stop_s)


@contextlib.contextmanager
def sending(stop_s=0.0, settings=SETTINGS):
    authorities = []

    def setup(system):
        system.host(Sender, authorities, stop_s)

    with World(1, "a b c", settings=settings, setup=setup) as world:
        world.until_all_up().run_for(s=5)
        yield world, authorities


async def prove(authority):
    await authority.prove()


async def at_least(authority):
    async with authority.at_least(1.0):
        assert authority.held


async def outcome_of(proof):
    try:
        await proof
    except (AuthorityLost, AuthorityTooShortError) as error:
        return type(error)
    return None


def move(world, to):
    singleton = world.system("c").cluster.singleton
    world.run(singleton.move(type_name="proofs.sender", to=world[to].address), node="c")


@pytest.mark.parametrize(
    ("proof", "stop_s"), slow_after_first_row([(at_least, 1), (at_least, 0), (prove, 4)])
)
def test_singleton_returns_although_a_left_over_task_keeps_proving(proof, stop_s):
    """I-1174."""
    outcomes = set()

    async def keep_proving(authority):
        for _ in range(400):
            outcomes.add((await outcome_of(proof(authority)), authority.token is not None))
            await asyncio.sleep(0.2)

    with sending(stop_s) as (world, authorities):
        world.lease_store.down = True
        task = world["a"].call(asyncio.ensure_future, keep_proving(authorities[0]))
        world.run_for(s=30)
        world["a"].call(task.cancel)
        world.lease_store.heal()
        world.run_until(lambda: authorities[-1].held and len(authorities) == 2, within_s=30)
        assert outcomes - {(None, True)} == {(AuthorityTooShortError, True), (AuthorityLost, False)}


def test_proof_during_the_stop_does_not_acquire_the_lost_lease():
    with sending(stop_s=4) as (world, (first,)):
        world.lease_store.down = True
        world.run_until(lambda: first.token is None, within_s=30)
        world.lease_store.heal()
        assert world.run(outcome_of(first.prove()), node="a") is AuthorityLost
        assert first.token is None


@pytest.mark.parametrize("settings", [SETTINGS, Settings(), Settings(protection="none")])
def test_ended_instance_proves_nothing_beside_its_successor(settings):
    with sending(settings=settings) as (world, authorities):
        move(world, "b")
        move(world, "a")
        for proof in (prove, at_least):
            assert world.run(outcome_of(proof(authorities[0])), node="a") is AuthorityLost
            assert world.run(outcome_of(proof(authorities[2])), node="a") is None


@pytest.mark.parametrize("settings", [SETTINGS, Settings(protection="downing")])
def test_proof_that_awaits_contact_during_a_move_ends(settings):
    with sending(settings=settings) as (world, (first,)):
        world.run(first.prove(), node="a")  # so the next renewal of contact is far off
        task = world["a"].call(asyncio.ensure_future, outcome_of(first.prove()))
        world.run_for(s=0.05)
        move(world, "b")
        world.run_until(task.done, within_s=10)
        assert task.result() is AuthorityLost


def test_finished_proof_does_not_keep_its_task_in_memory():
    with sending(settings=Settings(protection="none")) as (world, (first,)):
        task = weakref.ref(world["a"].call(asyncio.ensure_future, first.prove()))
        world.run_for(s=1)
        gc.collect()
        assert task() is None


@message("proofs.write")
class Write:
    number: int


def test_draining_instance_writes_its_remaining_messages_when_the_store_returns():
    class Writer(Actor):
        def pre_start(self):
            authorities.append(self.context.authority)

        async def receive(self, write):
            await asyncio.sleep(0.7)
            for _ in range(60):
                with contextlib.suppress(AuthorityTooShortError):
                    await at_least(self.context.authority)
                    written.append(write.number)
                    return
                await asyncio.sleep(0.3)

    def setup(system):
        start = system.cluster.singleton.start
        refs.append(start(type_name="writer", actor=Writer, on_lease_lost="drain"))

    authorities, written, refs = [], [], []
    with World(1, "a", settings=SETTINGS, setup=setup) as world:
        world.until_all_up().run_for(s=5)
        for number in range(30):
            world["a"].call(refs[0].tell, Write(number))
        world.lease_store.down = True
        world.run_until(lambda: not authorities[0].held)
        interrupted = len(written)
        world.run_for(s=1)
        world.lease_store.heal()
        world.run_for(s=30)
        assert interrupted < 20
        assert {*written, interrupted} == set(range(30))
