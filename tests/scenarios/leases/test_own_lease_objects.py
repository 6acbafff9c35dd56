"""A `Lease` that is given to a singleton belongs to the member until its actors have stopped."""

import asyncio

import pytest

from node import Actor, Settings, SettingsError
from node.testkit import World

SETTINGS = Settings(store="sqlite:store.db")


class Leader(Actor):
    def __init__(self, lease, acts):
        self.lease, self.acts = lease, acts

    def pre_start(self):
        self.context.create_task(self.poll(), supervised=True)

    async def poll(self):
        while await self.lease.acquire() and self.lease.check_alive():
            self.acts.append(self.lease.token)
            await asyncio.sleep(1)


def start(system, lease, acts, name="leader"):
    system.cluster.singleton.start(type_name=name, actor=Leader, args=(lease, acts), lease=lease)


def keeps_acting(world, acts):
    world.run_for(s=30)
    acts.clear()
    world.run_for(s=5)
    return len(acts) >= 4


async def enter(lease):
    async with lease:
        pass


@pytest.mark.parametrize("end", [lambda each: each.release(), lambda each: each.close(), enter])
def test_other_code_cannot_end_it(end):
    acts = []
    with World(1, "a", settings=SETTINGS) as world:
        system = world.until_all_up().system("a")
        lease = world["a"].call(system.lease, "leader")
        world["a"].call(start, system, lease, acts)
        world.run_until(lambda: acts)
        with pytest.raises(RuntimeError, match=r"'leader'.*singleton\.move or stop"):
            world.run(end(lease), node="a")
        assert keeps_acting(world, acts)


def test_two_singletons_cannot_share_it():
    acts = []
    with World(1, "a", settings=SETTINGS) as world:
        system = world.until_all_up().system("a")
        lease = world["a"].call(system.lease, "leader")
        world["a"].call(start, system, lease, acts, "mail")
        with pytest.raises(SettingsError, match=r"'billing'.*already guards 'mail'"):
            world["a"].call(start, system, lease, [], "billing")
        assert keeps_acting(world, acts)


def test_it_serves_a_second_start_and_is_closed_after_the_setups_yield():
    acts, leases = [], {}

    async def setup(system):
        lease = leases[system.settings.name] = system.lease("leader")
        start(system, lease, acts)
        yield
        await lease.release()
        await lease.close()
        del leases[system.settings.name]

    with World(1, "a b c", settings=SETTINGS, setup=setup) as world:
        world.until_all_up().run_until(lambda: acts)
        (host,) = (name for name in "abc" if leases[name].check_alive())
        system = world.system(host)
        world[host].call(system.cluster.singleton.stop, type_name="leader")
        world.run_for(s=5)
        world[host].call(start, system, leases[host], acts)
        assert world.leave(host).exit_code == 0
        assert host not in leases
        assert keeps_acting(world, acts)


def test_a_final_write_in_post_stop_is_made_in_a_move_but_not_after_a_loss():
    events = []

    class Writer(Actor):
        async def post_stop(self, reason):
            events.append("stop")
            await self.context.authority.prove()
            events.append("write")

    def setup(system):
        system.cluster.singleton.start(type_name="writer", actor=Writer)

    with World(1, "a b c", settings=SETTINGS, setup=setup) as world:
        world.until_all_up().run_for(s=10)
        world.run(world.system("a").cluster.singleton.move(type_name="writer"), node="a")
        world.lease_store.down = True
        world.run_for(s=20)
        assert events == ["stop", "write", "stop"]
