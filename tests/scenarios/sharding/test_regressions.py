"""Regression tests for bugs found by `simulate --subject sharding`."""

from __future__ import annotations

from collections import Counter, defaultdict
from typing import Any

import pytest

from gossip.effects import PeerMessage, Send
from gossip.membership import Member, MembershipView, NodeId, Status
from node import Actor, ActorSystem, Ask, message, on
from node.actors.supervision import StopReason
from node.network.remote.links import Links
from node.placement.entities.handle import Entities
from node.settings.model import Settings
from node.testkit import StepLog, World
from node.testkit.checkers import overlaps
from sharding.coordinator import CoordinatorMachine
from sharding.events import CoordinatorAt, Lead, ShardsWanted
from sharding.messages import (
    AskReport,
    BeginHandOff,
    Claims,
    Homes,
    HomesAre,
    Report,
    ShardsStopped,
    Term,
    WantHomes,
)
from sharding.region import RegionMachine
from sharding.settings import ShardingSettings, shard_of

TYPE = "cart"
SHARDS = 8
IDS = [f"c-{number}" for number in range(16)]


@message("sharding-story.add")
class Add(Ask[str]):
    """The reply is the name of the entity's node."""

    number: int = 0


class Cart(Actor):
    def __init__(self, entity_id: str, shop: Shop) -> None:
        self.shop, self.id = shop, entity_id
        self.instance = shop.log.begin(entity_id)

    def pre_start(self) -> None:
        self.instance.step("start")

    @on(Add)
    def add(self, msg: Add) -> str:
        self.instance.step("add")
        self.shop.taken.append((self.id, msg.number))
        return self.shop.here().name

    def post_stop(self, reason: StopReason) -> None:
        self.instance.end()


class Shop(World):
    """Nodes that all host the type, at level downing."""

    def __init__(self, nodes: str = "a b c", **options: Any) -> None:
        self.carts: dict[str, Entities[Any]] = {}
        self.taken: list[tuple[str, int]] = []
        self.options = options.pop("start", {})
        settings = options.pop("settings", Settings(downing="keep-majority"))
        super().__init__(1, nodes, setup=self.start_type, settings=settings, **options)
        self.log = StepLog(self)

    def start_type(self, system: ActorSystem) -> None:
        self.carts[self.here().name] = system.cluster.sharding.start(
            type_name=TYPE, actor=Cart, args=(self,), shard_count=SHARDS, **self.options
        )

    def ask(self, by: str, cart: str, number: int = 0, within_s: float = 10.0) -> str:
        found: str = self.run(self.carts[by][cart].ask(Add(number), within_s), node=by)
        return found

    def tell(self, by: str, cart: str, number: int = 0) -> None:
        self[by].call(self.carts[by][cart].tell, Add(number))

    def state(self, by: str) -> dict[str, Any]:
        found: dict[str, Any] = self[by].call(self[by].system.cluster.sharding.state)[0]
        return found

    def owned_twice(self) -> list[int]:
        """Return the shards that two nodes currently host."""
        nodes = [node for node in self.running if node.opened and not node.paused]
        count = Counter(shard for node in nodes for shard in self.state(node.name)["here"])
        return [shard for shard, owners in count.items() if owners > 1]

    def move_coordinator(self, to: str) -> None:
        singleton = self[to].system.cluster.singleton
        self.run(singleton.move(type_name=f"sharding.{TYPE}", to=self[to].address), node=to)
        self.run_for(s=0.1)

    def ready(self) -> dict[str, str]:
        """Start every cart, wait for the rebalance, and return each cart's node."""
        self.until_all_up()
        self.run_for(s=2.0)
        for cart in IDS:
            self.ask("a", cart)
        self.run_for(s=10.0)
        return {cart: self.ask("a", cart) for cart in IDS}


@pytest.mark.slow
def test_refused_allocation_is_not_accepted_when_it_is_repeated() -> None:
    """I-109: a region refuses a shard and restarts the type while its refusal is delayed.

    If it accepted the repeated command, the late refusal would give the shard a second owner.
    """
    with Shop("a b c") as shop:
        shop.until_all_up()
        shop.run_for(s=3.0)
        by_address = {node.address: node.name for node in shop.nodes}
        coordinator = by_address[shop.state("a")["coordinator"]]
        b, _ = (name for name in "abc" if name != coordinator)
        shop.shape(b, to=coordinator, loss=1.0)  # the coordinator misses the stop
        shop[b].call(shop[b].system.cluster.sharding.stop, type_name=TYPE)
        shop.run_for(s=0.05)
        shop.shape(b, to=coordinator, loss=0.0, delay_s=(0.7, 0.7))
        for cart in IDS:
            shop.tell(coordinator, cart, 1)
        shop.run_for(s=0.3)
        shop[b].call(shop.start_type, shop[b].system)
        shop.run_for(s=1.0)
        shop.shape(b, to=coordinator, delay_s=(0.001, 0.001))
        for number in range(20):
            for cart in IDS:
                for name in "abc":
                    shop.tell(name, cart, number)
            shop.run_for(s=0.5)
        steps = defaultdict(list)
        for step in shop.log.steps:
            steps[step.subject].append(step)
        assert [overlap for own in steps.values() for overlap in overlaps(own)] == []
        assert shop.owned_twice() == []
        shop.run_for(s=10.0)
        assert len(shop.state(b)["here"]) == SHARDS // 3, "the region gets shards again"


def test_unsendable_home_does_not_cause_a_busy_loop(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """A joiner learns of shard homes before it can reach them, and retries every half second."""
    with Shop() as shop:
        homes = shop.ready()
        cart = next(cart for cart in IDS if homes[cart] == "b")
        with monkeypatch.context() as patch:
            patch.setattr(Links, "get", lambda self, node: None)
            for number in range(1, 4):
                shop.tell("a", cart, number)
            shop.run_for(s=1.2)
        shop.run_for(s=1.0)
        assert shop.taken[-3:] == [(cart, 1), (cart, 2), (cart, 3)]


@pytest.mark.slow
def test_entity_limit_without_contact_does_not_cause_a_busy_loop() -> None:
    """A passivated entity without authority would return its messages and be restarted for them."""
    with Shop("a b c", start={"entities_max": 1}) as shop:
        homes = shop.ready()
        here = [cart for cart in IDS if homes[cart] == "c"]
        shop.cut("c")
        shop.run_until(lambda: not shop["c"].system.runtime.gate.is_open_now, within_s=10)
        for cart in here[:3]:
            shop.tell("c", cart, 7)
        shop.run_for(s=0.1)
        assert shop.state("c")["held"] == 0
        assert shop.state("c")["entities_here"] >= 3
        shop.heal_all()
        shop.run_for(s=20.0)
        assert sorted(x for x in shop.taken if x[1] == 7) == sorted((x, 7) for x in here[:3])
        assert all(shop.state(node.name)["entities_here"] <= 1 for node in shop.running)


@pytest.mark.slow
def test_shard_requested_before_its_owner_has_reported_is_not_reallocated() -> None:
    """The coordinator moves during a hand-off. The new one gets requests before the owner's
    report."""
    with Shop("a b c d", absent="d") as shop:
        shop.ready()
        owner = max("abc", key=lambda name: (len(shop.state(name)["here"]), name))
        to, other = (name for name in "abc" if name != owner)
        if shop.state("a")["coordinator"] != shop[other].address:
            shop.move_coordinator(other)
        twice: list[int] = []
        shop.every(0.005, lambda: twice.extend(shop.owned_twice()))
        shop.start("d")
        shop.until_all_up()
        shop.pause(owner, s=2.0)
        shop.run_until(lambda: shop.state(other)["moves"] != [], within_s=1.5)
        shop.run_for(s=0.1)
        shop.move_coordinator(to)
        shop.run_for(s=5.0)
        assert twice == []


@pytest.mark.slow
def test_region_that_missed_the_end_of_a_move_asks_for_the_new_home() -> None:
    """Its request must name the shards that it is buffering messages for."""
    with Shop("a b c d", absent="d") as shop:
        shop.ready()
        shop.start("d")
        shop.until_all_up()
        by_address = {node.address: node.name for node in shop.nodes}
        coordinator = by_address[shop.state("a")["coordinator"]]
        shop.run_until(lambda: _stopping(shop.state(coordinator)) != {}, within_s=5.0)
        shard, owner = next(iter(_stopping(shop.state(coordinator)).items()))
        deaf = next(name for name in "cba" if name not in (coordinator, by_address[owner]))
        shop.shape(coordinator, to=deaf, loss=1.0)
        shop.run_until(lambda: shop.state(coordinator)["moves"] == [], within_s=5.0)
        shop.run_for(s=0.1)
        shop.shape(coordinator, to=deaf, loss=0.0)
        carts = [cart for cart in IDS if shard_of(cart, SHARDS) == shard]
        for cart in carts:
            shop.tell(deaf, cart, 7)
        shop.run_for(s=5.0)
        assert [cart for cart, number in shop.taken if number == 7] == carts


def _stopping(state: dict[str, Any]) -> dict[int, str]:
    return {move["shard"]: move["node"] for move in state["moves"] if move["state"] == "stopping"}


def test_home_before_a_move_is_forgotten_when_the_coordinator_changes() -> None:
    """A leaving coordinator resigns before the new homes of its own shards are announced.

    Messages sent to the former home would be lost or reordered.
    """
    a, b, c = (NodeId(host, 25520, 1) for host in ("10.0.0.1", "10.0.0.2", "10.0.0.3"))
    region = RegionMachine(TYPE, b, ShardingSettings(shard_count=SHARDS))
    first, second = Term(1, a), Term(2, c)
    region.handle(CoordinatorAt(TYPE, a), 0.0)
    region.handle(PeerMessage(a, AskReport(TYPE, first)), 0.0)
    region.handle(PeerMessage(a, HomesAre(TYPE, first, (Homes(a, (5,)),))), 0.0)
    region.handle(PeerMessage(a, BeginHandOff(TYPE, first, (5,))), 0.0)
    region.handle(CoordinatorAt(TYPE, c), 1.0)
    region.handle(PeerMessage(c, AskReport(TYPE, second)), 1.0)
    assert region.handle(ShardsWanted(TYPE, (5,)), 1.0) == [
        Send(c, WantHomes(TYPE, second, (5,))),
    ]


@pytest.mark.slow
def test_region_that_restarts_its_type_gets_shards_again() -> None:
    """The coordinator must stop treating it as leaving, even within the same term."""
    with Shop() as shop:
        shop.ready()
        sharding = shop["b"].system.cluster.sharding
        shop["b"].call(sharding.stop, type_name=TYPE)
        shop.run_for(s=5.0)
        assert shop.state("b")["here"] == []
        shop["b"].call(shop.start_type, shop["b"].system)
        shop.run_for(s=10.0)
        assert len(shop.state("b")["here"]) >= 2


def test_shard_with_two_owners_is_not_reallocated_before_both_have_stopped() -> None:
    """After a split brain at level none, the preferred owner is already stopping."""
    a, b, c = (NodeId(host, 25520, 1) for host in ("10.0.0.1", "10.0.0.2", "10.0.0.3"))
    coordinator = CoordinatorMachine(TYPE, a, ShardingSettings(shard_count=1), lambda: True)
    members = tuple(Member(node, status=Status.UP, up_number=1) for node in (a, b, c))
    coordinator.handle(MembershipView(a, 1, members), 0.0)
    coordinator.handle(Lead(TYPE, 5), 0.0)
    term = coordinator.term
    claims = {
        a: (),
        b: (Claims(Term(5, b), (0,), stopping=True),),
        c: (Claims(Term(4, a), (0,)),),
    }
    for node, claim in claims.items():
        report = Report(TYPE, term, 1, hosts=True, is_region=True, claims=claim)
        coordinator.handle(PeerMessage(node, report), 0.0)
    after = coordinator.handle(PeerMessage(b, ShardsStopped(TYPE, term, (0,), number=99)), 0.1)
    assert not any("HostShards" in str(effect) for effect in after)
    after = coordinator.handle(PeerMessage(c, ShardsStopped(TYPE, term, (0,), number=99)), 0.2)
    assert sum("HostShards" in str(effect) for effect in after) == 1


@pytest.mark.slow
def test_region_that_missed_a_new_home_eventually_learns_it() -> None:
    """Otherwise it would send through the former home for the rest of the term."""
    with Shop("a b c d", absent="d") as shop:
        shop.ready()
        by_address = {node.address: node.name for node in shop.nodes}
        coordinator = by_address[shop.state("a")["coordinator"]]
        deaf = next(name for name in "cba" if name != coordinator)
        shop.start("d")
        shop.until_all_up()
        shop.shape(coordinator, to=deaf, loss=1.0)
        shop.run_until(lambda: shop.state("d")["here"] != [], within_s=8.0)
        shop.run_for(s=0.1)
        shop.shape(coordinator, to=deaf, loss=0.0)
        assert shop.state(deaf)["homes"] != shop.state("d")["homes"]
        shop.run_for(s=40.0)
        assert shop.state(deaf)["homes"] == shop.state("d")["homes"]
