"""A singleton's messages when its lease is at risk or lost.

Each completed sale records its node and whether the instance had authority.
"""

from __future__ import annotations

import asyncio
from dataclasses import dataclass
from typing import Any

import pytest

from node import Actor, ActorRef, ActorSystem, Ask, message, on
from node.actors.supervision import StopReason
from node.settings.model import Settings
from node.testkit import World
from node.testkit.stores import SimStore

NAME = "till"
TTL_S, RETRY_S = 6.0, 2.0
VALID_S, DRAIN_S = TTL_S * 5 / 6, TTL_S / 6
SALE_S = 0.5


@message("risk-story.sale")
class Sale(Ask[int]):
    """The reply is the sale's number."""

    number: int = 0


@dataclass(frozen=True)
class Done:
    """A completed sale."""

    at_s: float
    node: str
    number: int
    held: bool


class Till(Actor):
    """Takes `SALE_S` per sale and records it in the world."""

    def __init__(self, shop: Shop) -> None:
        self.shop = shop

    def pre_start(self) -> None:
        self.node = self.shop.here().name
        self.shop.tills.append(self.node)

    def post_stop(self, reason: StopReason) -> None:
        self.shop.tills.remove(self.node)
        self.shop.stops.append((self.shop.now, str(reason)))

    @on(Sale)
    async def sale(self, msg: Sale) -> int:
        await asyncio.sleep(SALE_S)
        held = self.context.authority.held
        self.shop.done.append(Done(self.shop.now, self.node, msg.number, held))
        return msg.number


class Shop(World):
    """Every node can host the till under one lease. `ttls_s` overrides the TTL per node."""

    def __init__(
        self,
        nodes: int | str = 3,
        on_lease_lost: Any = "stop",
        ttls_s: dict[str, float] | None = None,
        strategy: str = "none",
        *,
        one_host: bool = False,
    ) -> None:
        self.store = SimStore(self, 1)
        self.refs: dict[str, ActorRef[Any]] = {}
        self.done: list[Done] = []
        self.tills: list[str] = []  # the nodes that run an instance
        self.stops: list[tuple[float, str]] = []
        self.on_lease_lost = on_lease_lost
        self.ttls_s = ttls_s or {}
        settings = Settings(
            downing=strategy,
            lease_ttl_s=TTL_S,
            acquire_retry_interval_s=RETRY_S,
            hand_over_timeout_s=5.0,
        )
        super().__init__(1, nodes, setup=self.open_shop, settings=settings, one_host=one_host)

    def open_shop(self, system: ActorSystem) -> None:
        name = self.here().name
        lease = system.lease("till", ttl_s=self.ttls_s.get(name), store=self.store.door(name))
        self.refs[name] = system.cluster.singleton.start(
            type_name=NAME,
            actor=Till,
            args=(self,),
            lease=lease,
            on_lease_lost=self.on_lease_lost,
        )

    def ready(self) -> str:
        """Run until all members are up and one till runs. Return its node."""
        self.until_all_up()
        return self.until_one()

    def until_one(self, *, but: str = "", within_s: float = 60.0) -> str:
        """Run until exactly one till runs, not on `but`, and return its node."""
        self.run_until(lambda: len(self.tills) == 1 and self.tills != [but], within_s=within_s)
        return self.tills[0]

    def sell(self, name: str, *numbers: int) -> None:
        """Send sales from node `name`."""
        for number in numbers:
            self[name].call(self.refs[name].tell, Sale(number))

    def other(self, host: str) -> str:
        """Return a running node other than `host`."""
        return next(node.name for node in self.running if node.name != host)

    def row(self, name: str) -> dict[str, Any]:
        """Return the node's `/singletons` entry."""
        (row,) = self[name].system.cluster.singletons_state()
        return dict(row)

    def until_at_risk(self, host: str) -> None:
        """Take the store down and run until the lease is at risk."""
        self.store.down = True
        expected = "accepts no new messages"
        self.run_until(lambda: expected in self.row(host)["explain"], within_s=TTL_S)


def numbers(done: list[Done]) -> list[int]:
    return [each.number for each in done]


def test_instance_at_risk_drains_its_mailbox_and_accepts_no_new_messages() -> None:
    """New messages wait in the proxies until the lease is renewed."""
    with Shop() as shop:
        host = shop.ready()
        shop.run_for(s=1.0)
        shop.store.down = True
        shop.run_for(s=VALID_S - DRAIN_S - 2.0)
        shop.sell(host, 1, 2)
        shop.until_at_risk(host)
        shop.sell(host, 3)
        shop.sell(shop.other(host), 4)
        shop.run_for(s=0.1)
        assert shop.row(host)["host"] == shop[host].address
        shop.store.down = False
        shop.run_until(lambda: len(shop.done) == 4, within_s=4.0)
        assert numbers(shop.done)[:3] == [1, 2, 3]
        assert [each.node for each in shop.done] == [host] * 4
        assert all(each.held for each in shop.done)
        assert shop.stops == []
        assert shop.dead_letters == []


def test_messages_left_by_a_lost_lease_go_to_the_next_instance() -> None:
    """They keep their order. Only the interrupted message becomes a dead letter."""
    with Shop() as shop:
        host = shop.ready()
        shop.run_for(s=1.0)
        shop.store.down = True
        shop.run_for(s=VALID_S - DRAIN_S - 2.0)
        shop.sell(host, *range(30))
        shop.until_at_risk(host)
        shop.sell(host, 30)
        shop.run_until(lambda: not shop.tills, within_s=DRAIN_S + RETRY_S)
        assert all(each.held for each in shop.done)
        begun = len(shop.done)
        (letter,) = shop.dead_letters
        assert letter.message == Sale(begun), "only the interrupted sale is lost"
        shop.store.down = False
        shop.until_one()
        shop.run_for(s=20.0)
        assert numbers(shop.done) == [each for each in range(31) if each != begun]
        assert all(each.held for each in shop.done)


@pytest.mark.slow
@pytest.mark.parametrize("lost_to", ["the same", "another"])
def test_order_per_sender_survives_a_lost_lease(lost_to: str) -> None:
    with Shop(4, strategy="keep-majority") as shop:
        host = shop.ready()
        shop.run_for(s=1.0)
        senders = [node.name for node in shop.running]
        for step in range(60):
            for at, name in enumerate(senders):
                shop.sell(name, 1000 * at + step)
            if step == 5:
                if lost_to == "another":
                    shop.store.cut_off.add(host)
                else:
                    shop.store.down = True
            if step == 40:
                shop.store.down = False
            shop.run_for(s=0.5)
        shop.run_for(s=400.0)
        assert (shop.tills == [host]) is (lost_to == "the same")
        for at in range(len(senders)):
            theirs = [each for each in numbers(shop.done) if each // 1000 == at]
            assert theirs == sorted(theirs)
        lost = 60 * len(senders) - len(shop.done)
        assert lost == len(shop.dead_letters) <= 1, "only the interrupted sale is lost"


def test_remote_ask_is_answered_by_the_next_instance_on_another_node() -> None:
    with Shop(strategy="keep-majority") as shop:
        host = shop.ready()
        asker = shop.other(host)
        shop.run_for(s=1.0)
        shop.store.cut_off.add(host)
        shop.run_for(s=1.0)
        shop.sell(host, *range(20))

        async def ask() -> int:
            return await shop.refs[asker].ask(Sale(99), timeout_s=60.0)

        assert shop.run(ask(), node=asker, within_s=60.0) == 99
        (last,) = [each for each in shop.done if each.number == 99]
        assert last.node != host
        assert shop.tills == [last.node]


@pytest.mark.parametrize("strategy", ["none", "keep-majority"])
def test_drain_handles_the_mailbox_without_authority(strategy: str) -> None:
    """With on_lease_lost="drain", the rest of the mailbox runs after the lease has expired."""
    with Shop(on_lease_lost="drain", strategy=strategy) as shop:
        host = shop.ready()
        shop.run_for(s=1.0)
        shop.store.down = True
        shop.run_for(s=VALID_S - DRAIN_S - 2.0)
        shop.sell(host, *range(20))
        shop.until_at_risk(host)
        shop.sell(host, 20)
        shop.run_until(lambda: not shop.tills, within_s=20.0)
        assert numbers(shop.done) == list(range(20))
        held = [each.held for each in shop.done]
        assert held == sorted(held, reverse=True)
        assert held.count(False) > 5
        assert shop.dead_letters == []
        shop.store.down = False
        shop.until_one()
        shop.run_for(s=2.0)
        assert numbers(shop.done) == list(range(21)), "sale 20 goes to the next instance"


def test_drain_is_refused_after_a_deadline_that_passed_unnoticed() -> None:
    """A successor has been running for a while, so the mailbox goes to it."""
    with Shop(on_lease_lost="drain") as shop:
        host = shop.ready()
        shop.run_for(s=1.0)
        shop.sell(host, *range(20))
        shop.run_for(s=1.0)
        asleep_at = shop.now
        shop.pause(host, s=5 * TTL_S)
        shop.run_for(s=5 * TTL_S)
        awake_at = shop.now
        assert shop.tills[-1] != host
        shop.run_for(s=30.0)
        theirs = [each for each in shop.done if each.node == host and each.at_s > asleep_at]
        assert theirs == []
        assert awake_at < max(each.at_s for each in shop.done)
        assert all(each.held for each in shop.done)
        (begun,) = [
            each.message.number for each in shop.dead_letters if isinstance(each.message, Sale)
        ]
        assert sorted(numbers(shop.done)) == [each for each in range(20) if each != begun]


@pytest.mark.slow
def test_drain_stops_when_contact_is_lost() -> None:
    """The other side of the partition starts its own instance."""
    with Shop(5, on_lease_lost="drain", strategy="keep-majority") as shop:
        host = shop.ready()
        shop.run_for(s=1.0)
        shop.sell(host, *range(100))
        shop.run_for(s=1.0)
        shop.cut(host)
        cut_at = shop.now
        shop.run_for(s=40.0)
        theirs = [each for each in shop.done if each.node == host]
        assert all(each.held for each in theirs)
        assert max(each.at_s for each in theirs) <= cut_at + 2.5 + 0.1


@pytest.mark.slow
def test_host_that_alone_cannot_reach_the_store_yields_to_another() -> None:
    """The former host becomes eligible again once it reaches the store."""
    with Shop(4, strategy="keep-majority") as shop:
        host = shop.ready()
        shop.run_for(s=3.0)
        shop.store.cut_off.add(host)
        cut_at = shop.now
        other = shop.until_one(but=host)
        assert shop.now - cut_at <= max(TTL_S, RETRY_S + 2.0 + 1.0 + TTL_S / 3 + 1.5) + 2.0
        assert "not hosted here for now" in shop.row(host)["explain"]
        shop.run_for(s=20.0)
        assert shop.tills == [other]
        shop.store.cut_off.clear()
        shop.run_for(s=10.0)
        assert "not hosted here" not in shop.row(host)["explain"]
        assert shop.tills == [other], "the singleton does not move back"
        for name in [node.name for node in shop.running if node.name != host]:
            shop.leave(name)
            shop.run_for(s=8.0)
        assert shop.until_one() == host


@pytest.mark.slow
def test_no_member_is_unfit_when_the_store_fails_for_all() -> None:
    with Shop(4) as shop:
        host = shop.ready()
        shop.run_for(s=3.0)
        shop.store.down = True
        shop.run_for(s=10 * TTL_S)
        assert shop.tills == []
        for node in shop.running:
            assert "for now" not in shop.row(node.name)["explain"]
        shop.store.down = False
        back_at = shop.now
        assert shop.until_one() == host
        assert shop.now - back_at <= RETRY_S + 0.5


def test_member_with_a_different_ttl_does_not_host_and_reports_why() -> None:
    """The other members would misjudge when its lease expires."""
    with Shop("a b c", ttls_s={"b": 2 * TTL_S}) as shop:
        host = shop.ready()
        odd = "b"
        shop.run_for(s=2.0)
        if host == odd:
            wrong = "a"
            expected = "lease ttl (6 here, 12 there)"
        else:
            wrong = odd
            expected = "lease ttl (12 here, 6 there)"
        assert expected in shop.row(wrong)["explain"]
        shop.leave(host)
        shop.run_for(s=5.0)
        assert len(shop.tills) == 1


def test_crash_before_the_first_renewal_costs_only_the_remaining_ttl() -> None:
    """If the store reports no record age, the next host must have seen the record being written."""
    with Shop(4, one_host=True) as shop:
        shop.run_until(lambda: bool(shop.tills))
        host = shop.tills[0]
        acquired_at = shop.now
        shop.run_for(s=1.5)
        shop.crash(host)
        shop.run_until(lambda: any(name != host for name in shop.tills))
        assert TTL_S - 0.1 <= shop.now - acquired_at <= TTL_S + 0.7
