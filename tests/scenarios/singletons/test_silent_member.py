"""A member stays reachable, but all singleton messages from and to it are lost."""

from __future__ import annotations

import logging

import pytest

from node.control.core import SINGLETON_MESSAGES, NodeCore
from tests.scenarios.downing.partitions import Downing
from tests.scenarios.subject import SUBJECT
from tests.support.marks import slow_after_first

SILENT_S = 25.0  # more than twice the hand-over timeout
WARNING = "a singleton cannot start"


@pytest.fixture
def muted(monkeypatch):
    """The ids of the members whose singleton messages are lost."""
    nodes, receive = set(), NodeCore._to_singleton

    def receive_unless_muted(core, event, now):
        is_message = isinstance(getattr(event, "message", None), SINGLETON_MESSAGES)
        if not is_message or nodes.isdisjoint((event.sender, core.gossip.self_id)):
            receive(core, event, now)

    monkeypatch.setattr(NodeCore, "_to_singleton", receive_unless_muted)
    return nodes


def mute_the_youngest_as_host(world, muted):
    """The oldest member then misses the host's notices, and is elected."""
    world.ready()
    host = world.younger("a")[-1]
    world.run(world.system("a").cluster.singleton.move(type_name=SUBJECT, to=world[host].address))
    assert world.until_hosted(but="a") == host
    muted.add(world[host].view.self_id)
    world.run_for(s=SILENT_S)
    return host


def test_no_instance_starts_beside_a_silent_host_and_the_wait_is_reported(muted, caplog):
    with Downing("a b c") as world, caplog.at_level(logging.WARNING):
        host = mute_the_youngest_as_host(world, muted)
        assert world.hosts == [host]
        assert world.log.overlaps() == []
        (row,) = world.system("a").cluster.singletons_state()
        assert row["state"] == "asking"
        assert f"asked {world[host].address}" in row["explain"]
        assert "hosts anyway" not in row["explain"]
        (warning,) = (record for record in caplog.records if WARNING in record.getMessage())
        assert world[host].address in f"{warning.getMessage()} {vars(warning)}"


def test_level_none_starts_a_second_instance_after_the_timeout(muted):
    with Downing("a b c", "none") as world:
        host = mute_the_youngest_as_host(world, muted)
        assert world.hosts == [host, "a"]


@pytest.mark.parametrize("ending", slow_after_first(["replies", "leaves", "is downed", "is lost"]))
def test_successor_starts_once_the_silent_member_replies_or_is_gone(muted, ending):
    with Downing("a b c d") as world:
        host = world.ready()
        successor, *_, silent = world.younger(host)
        muted.add(world[silent].view.self_id)
        world.leave(host)
        world.run_for(s=SILENT_S)
        assert world.hosts == []
        if ending == "replies":
            muted.clear()
        elif ending == "leaves":
            world.leave(silent)
        elif ending == "is downed":
            down = world.system(successor).cluster.down(world[silent].address)
            world.run(down, node=successor)
        else:
            world.crash(silent, silent=True)
        assert world.until_hosted(within_s=10 if ending == "is lost" else 1) == successor
