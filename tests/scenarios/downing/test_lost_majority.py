"""After the loss of a majority, the waits for its exit, the record and the leases overlap."""

import dataclasses

import pytest

from node import Entity, command
from node.testkit import World
from tests.scenarios.singletons.rollout import PRODUCTION

pytestmark = pytest.mark.slow


@dataclasses.dataclass
class Count:
    value: int = 0


class Counter(Entity[Count], name="lost-majority", shard_count=4):
    @command
    def add(self) -> int:
        self.state.value += 1
        return self.state.value


class Restarting(World):
    def __init__(self, seed, **options):
        super().__init__(seed, settings=PRODUCTION, setup=Counter, **options)
        self.every(1.0, self._restart_downed)

    def settings_of(self, where):
        return dataclasses.replace(super().settings_of(where), seeds=())

    def _restart_downed(self):
        for node in self.nodes:
            if node.ended and not (node.running or node.is_due):
                self.restart(node, after_s=1)


@pytest.mark.parametrize(
    ("gap_s", "supervised", "within_s"),
    [(3, True, 38), (4, True, 39), (0, True, 48), (1, False, 41)],
)
def test_lost_machine_and_a_crash_cost_one_bootstrap(gap_s, supervised, within_s):
    with Restarting(gap_s, nodes=3, supervised=supervised) as world:
        counter = world.until_all_up().client().entities(Counter)["one"]

        async def add():
            return await counter.add()

        assert world.run(add(), node="client") == 1
        world.run_for(s=3)
        first, second, _ = sorted(world[0].view.members, key=lambda member: member.age_key)
        lost_at = world.now
        world.crash(first.name, silent=True)
        world.run_for(s=gap_s)
        world.restart(second.name, after_s=1)
        world.run_for(s=15)
        assert world.run(add(), node="client") == 2
        assert PRODUCTION.run_without_store_s < world.now - lost_at < within_s


def test_losing_member_admits_a_joiner_once_the_partition_heals():
    with Restarting(1, nodes="a b c d", absent="d") as world:
        world.until_all_up().run_for(s=3)
        world.partition("a d | b | c")
        world.run_until(lambda: len(world["a"].view.unreachable) == 2)
        world.start("d")
        world.run_for(s=1)
        assert world["d"].view is None
        world.heal_all()
        world.until_all_up(within_s=10)
        assert world["a"].starts == 1
