"""A firewall blocks a data port, while all control ports are open."""

from __future__ import annotations

import pytest

from downing.events import DowningDecided
from tests.scenarios.downing.links import check_downed, is_answered, ordered
from tests.scenarios.downing.replaced import LEASE, DowningWithStore
from tests.support.marks import slow_after_first


def state_of(world, name):
    return world[name].call(world.system(name).cluster.state)


def readiness(world, name):
    return world[name].call(world.system(name).ready)


def port_of(world, name):
    view = world.system(name).cluster.view
    return view.by_id[view.self_id].data_port


def block(world, sources, targets):
    for source in sources:
        for target in targets:
            world.network.block_port(source, target, port_of(world, target))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("strategy", "sources", "targets", "downed"),
    [
        ("keep-majority", "bc", "a", "a"),
        pytest.param(LEASE, "bc", "a", "a", marks=pytest.mark.slow),
        pytest.param("keep-majority", "a", "bc", "a", marks=pytest.mark.slow),
        pytest.param("keep-majority", "c", "a", "c", marks=pytest.mark.slow),
    ],
)
def test_blocked_data_port_is_a_failed_link(strategy, sources, targets, downed):
    """a is the oldest member and the host."""
    with ordered("a b c", strategy) as world:
        block(world, sources, targets)
        check_downed(world, downed)


def test_both_ends_name_the_port_until_it_is_open_again(caplog):
    with ordered("a b c", "none") as world:
        block(world, "bc", "a")
        world.run_for(s=7)
        port = port_of(world, "a")
        for name in "abc":
            assert {link["data_port"] for link in state_of(world, name)["links"]} == {port}
            assert f"data port {port}" in readiness(world, name)[1]
        assert [readiness(world, name)[0] for name in "abc"] == [False, True, True]
        logged = [r.explain for r in caplog.records if r.message == "a data port is blocked"]
        assert len(logged) == 4
        assert all(f"data port {port} of {world['a'].address}" in text for text in logged)
        world.heal_all()
        world.run_for(s=12)
        assert [readiness(world, name) for name in "abc"] == [(True, "up")] * 3
        assert is_answered(world, "c")


@pytest.mark.parametrize("direction", slow_after_first(["in", "out"]))
def test_joiner_stays_outside_until_its_data_lane_works(direction):
    with DowningWithStore("a b c", absent="c") as world:
        world.ready()
        for member in "ab":
            if direction == "in":
                port = max(port_of(world, name) for name in "ab") + 1  # the next free port
                world.network.block_port(member, "c", port)
            else:
                block(world, "c", member)
        world.start("c")
        world.run_for(s=15)
        assert len(state_of(world, "a")["members"]) == 2
        is_ready, why = readiness(world, "c")
        assert not is_ready
        assert "cannot connect to data port" in why
        world.heal_all()
        world.run_until(lambda: readiness(world, "c")[0], within_s=4)
        assert is_answered(world, "c")


@pytest.mark.slow
def test_short_blocks_pauses_and_slow_links_down_no_member():
    with ordered("a b c") as world:
        for _ in range(3):
            block(world, "bc", "a")
            world.run_for(s=12)
            world.heal_all()
            world.run_for(s=6)
        for _ in range(30):
            world.pause("a", s=0.6)
            world.run_for(s=1.1)
        for name in "bc":
            world.network.path(name, "a").delay_s = (0.05, 0.2)  # around the timeout of a dial
        world.run_for(s=90)
        assert world.living == "a b c"
        assert world.events_of(DowningDecided) == []
