"""Address scripted workers as entities of a cluster."""

from node import EntityType
from tests.node.persistence.workers import Do

WORKER = EntityType("worker", shard_count=8)
IDS = [str(number) for number in range(24)]


def do(world, entity_id, step, node="a"):
    ref = world[node].call(lambda: world[node].system.cluster.sharding.get(WORKER)[entity_id])
    return world.run(ref.ask(Do(step), 30.0), node=node)
