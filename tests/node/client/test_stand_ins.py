"""A client's asks to a type with stand-ins, in virtual time and with the default timings."""

import contextlib
import logging

import pytest

from node import HostLostError, Settings
from node.client.channels import FRESH_S
from node.client.connection import Connection
from tests.node.client.stand_ins import HOOKS, Counters, Note, Notes
from tests.support.marks import slow_after_first


@pytest.fixture
def start(caplog):
    caplog.set_level(logging.CRITICAL)
    HOOKS.clear()
    with contextlib.ExitStack() as stack:

        def start(nodes="a b c", level="downing"):
            lease = {"lease": "sqlite:leases.db"} if "lease" in level else {}
            settings = Settings(protection=level, **lease)
            return stack.enter_context(Counters(nodes, settings)).settle()

        yield start


@pytest.mark.slow
@pytest.mark.parametrize("level", ["none", "downing", "downing+lease"])
def test_no_ask_waits_a_second_when_the_only_connection_is_lost_with_the_leader(start, level):
    world = start(level=level)
    client = world.connect("a")
    refs = client.singleton("one"), client.entities("covered")[world.entity_on("a")]
    world.add(*refs)
    world.lose("a")
    for count in range(2, 40):  # until well after the successors have started
        counts, took_s = world.add(*refs)
        assert counts == [count, count]
        assert took_s < 1
        world.run_for(s=0.45)
    assert world.total("stand-ins: started") >= 2


@pytest.mark.slow
def test_a_gateway_and_the_host_behind_it_are_lost_together(start):
    world = start("a b c d e")
    client = world.connect("b")
    refs = client.singleton("one"), client.entities("covered")[world.entity_on("a")]
    world.lose(["a", "b"])
    counts, took_s = world.add(*refs)
    assert counts == [1, 1]
    assert took_s < 1


@pytest.mark.slow
def test_both_hosts_of_a_client_are_lost_together_under_a_backlog(start):
    world = start("a b c d e")
    entities = world.connect("a").entities("covered")
    refs = [entities[world.entity_on(name)] for name in "ab"]
    world.add(*refs)
    world.run_for(s=1)
    world.lose(["a", "b"])
    counts, took_s = world.add(*refs * 50)
    assert sorted(counts) == sorted([*range(2, 52)] * 2)
    assert took_s < 1


@pytest.mark.slow
@pytest.mark.parametrize("seed", "ab")
@pytest.mark.parametrize("is_silent", [True, False])
def test_a_message_that_ends_its_host_still_ends_only_two(start, seed, is_silent):
    world = start("a b c d e")
    ref = world.connect(seed).singleton("one")
    for node in world.nodes:
        world.journal_faults(node).delay_s = 0.01

    def end_host():
        here = world.here()
        world.after(0, lambda: here in world.running and world.crash(here, silent=is_silent))

    HOOKS["0"] = end_host
    with pytest.raises(HostLostError):
        world.add(ref)
    assert len(world.running) == 3


def test_a_client_that_cannot_reach_the_host_takes_a_detour_without_a_stand_in(start):
    world = start()
    ref = world.connect("a").singleton("one")
    world.cut("client", to="a")
    counts, took_s = world.add(ref)
    assert (counts, world.total("stand-ins: started")) == ([1], 0)
    assert took_s < 1


@pytest.mark.parametrize("silent", slow_after_first(["a", "b"]), ids=["the host", "the gateway"])
def test_tells_keep_their_order_when_an_ask_overtakes_them(start, silent):
    world = start()
    ref = world.connect("b").singleton("one")
    world.cut(silent)
    world.after(0.7, lambda: world.heal("client", to="a"))  # a shorter route than the first tell's
    world.after(0.7, lambda: world.heal("a", to="client"))
    world.after(1.7, world.heal_all)
    for number in range(10):
        world["client"].call(ref.tell, Note(number))
        assert world.add(ref)[1] < 1
        world.run_for(s=0.2)
    world.run_for(s=3)
    assert world.run(ref.ask(Notes()), node="client") == list(range(10))


def test_another_type_keeps_its_timing_and_its_pings(start, monkeypatch):
    world = start()
    ref = world.connect("b").entities("plain")[world.entity_on("a", "plain")]
    pings, ping = [], Connection.ping
    monkeypatch.setattr(Connection, "ping", lambda self: (pings.append(self), ping(self)))
    world.lose("b")
    _, took_s = world.add(ref)
    assert took_s > FRESH_S - 1
    assert len(pings) <= took_s + 1
