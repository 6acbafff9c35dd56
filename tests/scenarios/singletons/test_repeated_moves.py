"""Repeatedly stopping and starting a singleton under load loses and reorders no messages."""

from __future__ import annotations

import random

import pytest

from node import Actor, ActorRef, ActorSystem, message, on
from node.actors.mailbox import Delivery
from node.placement.singletons import PREFIX
from node.placement.singletons.proxy import HOPS_MAX
from node.testkit import World
from singleton.events import SingletonStateChanged
from tests.support.marks import long_after

TYPE = "ledger"


@message("moves.number")
class Number:
    number: int


class Ledger(Actor):
    def __init__(self, moves: Moves) -> None:
        self.moves = moves

    @on(Number)
    def take(self, msg: Number) -> None:
        self.moves.taken.append(msg.number)


class Moves(World):
    """Two nodes host, the third sends a message each millisecond."""

    ref: ActorRef[Number]

    def __init__(self, seed: int) -> None:
        self.taken: list[int] = []
        self.sent = 0
        super().__init__(seed, "a b c", setup=self.begin, seeds="a")

    def begin(self, system: ActorSystem) -> None:
        if self.here().name == "c":
            self.ref = system.cluster.singleton.start_proxy(type_name=TYPE)
        else:
            system.cluster.singleton.start(type_name=TYPE, actor=Ledger, args=(self,))

    def tell_for(self, s: float) -> None:
        """Send one message per millisecond from c for `s` seconds."""
        for _ in range(round(s * 1000)):
            self["c"].call(self.ref.tell, Number(self.sent))
            self.sent += 1
            self.run_for(s=0.001)

    def start_again(self, name: str, after_s: float) -> None:
        """Stop the type on node `name` and start it again after `after_s`."""
        system = self.system(name)
        self[name].call(system.cluster.singleton.stop, type_name=TYPE)
        self.tell_for(after_s)
        self[name].call(self.begin, system)


@pytest.mark.slow
@pytest.mark.parametrize("pause_s", [(0.003, 0.02, 0.05, 0.1), (0.3,), (0.6,)])
@pytest.mark.parametrize("first", long_after(5, range(0, 40, 2)))
def test_order_is_kept_over_moves_that_follow_one_another(
    pause_s: tuple[float, ...], first: int
) -> None:
    """A message that meets a stale route must not be delayed and overtaken."""
    for seed in range(first, first + 2):
        rng = random.Random(seed)
        with Moves(seed) as world:
            world.until_all_up()
            world.run_for(s=2.0)
            world.tell_for(0.2)
            for _ in range(10 if len(pause_s) > 1 else 4):
                world.start_again(rng.choice("ab"), rng.choice([0.0, 0.005, 0.02, 0.05, 0.1]))
                world.tell_for(rng.choice(pause_s))
            world.run_for(s=5.0)
            assert world.taken == list(range(world.sent)), f"seed {seed}"


def at_hop_limit() -> Delivery:
    """Return a delivery that has used all its hops, so the proxy retries it after half a second."""
    return Delivery(Number(7), None, None, PREFIX + TYPE, hops=HOPS_MAX)


def test_leaving_host_forwards_a_message_that_waits_at_the_hop_limit() -> None:
    with Moves(1) as world:
        world.until_all_up()
        world.run_for(s=2.0)
        host = world.system("c").cluster.singletons_state()[0]["host"]
        name = next(node.name for node in world.nodes if node.address == host)
        proxies = world.system(name)._node.proxies
        assert proxies is not None
        came: list[Delivery] = []

        def moved(fact: SingletonStateChanged) -> None:
            if fact.host is not None and fact.host.address != host and not came:
                came.append(at_hop_limit())
                proxies.deliver(world["c"].system.runtime.here, came[0])

        world.system(name).events.subscribe(SingletonStateChanged, moved)
        world.leave(name)
        world.run_for(s=2.0)
        assert came
        assert world.taken == [7]
        assert not world.dead_letters


def test_leaving_proxy_forwards_a_message_that_waits_at_the_hop_limit() -> None:
    with Moves(1) as world:
        world.until_all_up()
        world.run_for(s=2.0)
        proxies = world.system("c")._node.proxies
        assert proxies is not None
        world["c"].call(proxies.deliver, world["a"].system.runtime.here, at_hop_limit())
        world.leave("c")
        world.run_for(s=2.0)
        assert world.taken == [7]
        assert not world.dead_letters
