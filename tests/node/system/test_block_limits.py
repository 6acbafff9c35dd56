"""The limits of a block end before the earliest takeover, and not long before it."""

import pytest

from node import Actor, Settings
from node.system.block_limits import block_limits
from node.testkit import World

STORE = "sqlite:store.db"


def limits_of(settings, count):
    return block_limits(settings.strategy(), settings.gossip(), settings.downing_settings(), count)


@pytest.mark.parametrize(
    ("count", "options", "isolated_s", "connected_s"),
    [
        (3, {}, 3.7, 15.7),
        (2, {"store": STORE}, 3.7, 5.7),
        (100, {}, 3.7, 27.7),
        (3, {"store": STORE}, 3.7, 15.7),
        (3, {"store": STORE, "downing": "store"}, 3.7, 5.2),
        (3, {"preset": "fast"}, 1.19, 4.79),
        (3, {"preset": "local"}, 3.85, 8.65),
        (3, {"preset": "wan"}, 7.88, 55.88),
        (3, {"down_after_s": 60}, 58.7, 70.7),
    ],
)
def test_the_longest_blocks(count, options, isolated_s, connected_s):
    settings = Settings(**options)
    limits, contact_s = limits_of(settings, count), settings.downing_settings().contact_s
    assert contact_s + limits.isolated_s == pytest.approx(isolated_s)
    assert contact_s + limits.connected_s == pytest.approx(connected_s)
    assert limits.isolated_s + limits.log_s < settings.downing_settings().grace_s


CLUSTERS = [
    (3, {}),
    (2, {"store": STORE}),
    (3, {"store": STORE, "downing": "store"}),
    (2, {"store": STORE, "preset": "fast"}),
    (3, {"store": STORE, "downing": "lease-majority"}),
    (3, {"downing": "keep-oldest"}),
    (3, {"downing": "static-quorum:quorum_size=2"}),
    (3, {"preset": "fast"}),
    (3, {"preset": "fast", "store": STORE, "downing": "store"}),
    (5, {"preset": "local"}),
    (3, {"preset": "wan"}),
]


@pytest.mark.slow
@pytest.mark.core
@pytest.mark.parametrize("is_isolated", [False, True], ids=["connected", "isolated"])
@pytest.mark.parametrize(("count", "options"), CLUSTERS)
def test_no_successor_starts_before_the_exit(count, options, is_isolated):
    started = []

    class Leader(Actor):
        async def pre_start(self):
            started.append((world.here().name, world.now))

    def setup(system):
        system.cluster.singleton.start(type_name="leader", actor=Leader, lease=False)

    with World(count, count, settings=Settings(**options), setup=setup) as world:
        names = [node.name for node in world.until_all_up(within_s=60).nodes]
        # Under some strategies the first member always survives.
        host, others = names[-1], names[:-1]
        world.run_until(lambda: started)
        move = world.system(host).cluster.singleton.move
        world.run(move(type_name="leader", to=world[host].address), node=host)
        world.run_for(s=10 + world.rng.random())
        assert started[-1][0] == host
        if is_isolated:
            world.partition(f"{host} | {' '.join(others)}")
            world.run_for(s=0.5 * world.rng.random())
        system = world.system(host)
        gate, limits = system.runtime.gate, limits_of(system.settings, count)
        limit_s = limits.isolated_s if is_isolated else limits.connected_s
        exit_at = world.now + world[host].call(lambda: gate.until - gate.clock()) + limit_s
        world[host].loop.occupy(world.now + 1000)
        world.run_until(lambda: started[-1][0] != host, within_s=200)
        early_s = started[-1][1] - exit_at
        assert early_s > limits.log_s
        assert is_isolated or early_s < 3 * system.settings.downing_settings().down_after_s
