"""Planned changes under load log no warning, and the same conditions do if they last."""

from __future__ import annotations

import asyncio
import dataclasses
import logging

import pytest

from downing.events import ContactChanged
from node import Actor, ActorSystem, Ask, DeadActorError, DomainError, on
from node.logs import TextFormatter
from node.network.transport.lanes import Lane
from node.placement.singletons.proxy import DrainMark
from node.settings.model import Settings
from node.testkit import World
from tests.deployment.ledger import Account, Add, Echo
from tests.support.marks import long_after

LEASED = {"protection": "downing+lease", "lease": "sqlite:leases.db"}
LEVELS = {
    "none": Settings(protection="none"),
    "keep-majority": Settings(protection="downing"),
    "keep-majority+lease": Settings(**LEASED, downing="keep-majority"),
    "lease-majority": Settings(**LEASED, downing="lease-majority"),
}


class Deployment(World):
    """Members a, b and c are up. Each ready member keeps asking a singleton and entities."""

    def __init__(self, seed: int, level: str) -> None:
        self.refs, self.asks = {}, []
        super().__init__(
            seed,
            "a b c d e f g h i j",
            absent="d e f g h i j",
            seeds="a b c d e f g h",
            settings=LEVELS[level],
            setup=self.start_types,
        )

    def settings_of(self, where):
        settings = super().settings_of(where)
        is_first = self[where].name in "abc"
        return dataclasses.replace(settings, seeds=settings.seeds[:3]) if is_first else settings

    def start_types(self, system: ActorSystem) -> None:
        cluster = system.cluster
        treasury = cluster.singleton.start(type_name="treasury", actor=Account)
        accounts = cluster.sharding.start(type_name="account", actor=Account, shard_count=8)
        echoes = cluster.sharding.start(type_name="echo", actor=Echo, shard_count=8)
        self.refs[self.here().name] = [treasury, accounts["1"], accounts["2"], echoes["1"]]

    def ask_all(self) -> None:
        for node in self.running:
            if node.opened and node.call(node.system.ready)[0]:
                for ref in self.refs[node.name]:
                    self.asks.append(node.call(node.loop.create_task, ref.ask(Add())))

    def add(self, names: str) -> None:
        self.start(names.split())
        self.until_all_up()

    def remove(self, names: str) -> None:
        nodes = [self[name] for name in names.split()]
        for node in nodes:
            node.call(node.loop.create_task, node.system.leave())
        self.run_until(lambda: not any(node.running for node in nodes))
        assert [node.ended.exit_code for node in nodes] == [0] * len(nodes)


def warnings(caplog) -> list[str]:
    records = [record for record in caplog.records if record.levelno >= logging.WARNING]
    return [TextFormatter().format(record) for record in records]


@pytest.mark.slow
@pytest.mark.parametrize("seed", long_after(1, [1, 2]))
@pytest.mark.parametrize("level", LEVELS)
def test_replacing_and_scaling_log_no_warning(level, seed, caplog) -> None:
    with Deployment(seed, level) as world:
        world.until_all_up()
        caplog.clear()  # these members have seeds but no state directory
        world.every(0.1, world.ask_all)
        for new, old in zip("def", "abc", strict=True):
            world.add(new)
            world.run_for(s=0.5)
            world.remove(old)
        for change, names in ((world.add, "g h"), (world.remove, "d e g h"), (world.add, "i j")):
            world.run_for(s=0.5)
            change(names)
        asks = list(world.asks)
        world.run_for(s=6)
        assert all(isinstance(ask.result(), int) for ask in asks)
        assert warnings(caplog) == []


@pytest.mark.slow
def test_a_lasting_even_size_is_a_warning(caplog) -> None:
    with Deployment(1, "keep-majority") as world:
        world.until_all_up()
        world.add("d")
        caplog.clear()
        world.run_for(s=65)
        assert [text.count("equal halves") for text in warnings(caplog)] == [1] * 4


def test_a_short_loss_of_contact_in_a_join_says_that_it_is_normal(caplog) -> None:
    with caplog.at_level(logging.INFO), Deployment(1, "lease-majority") as world:
        world.until_all_up()
        world.run_for(s=3)
        world.shape("d", delay_s=(0.1, 0.1))  # so that it is up before its first grant arrives
        world.start("d")
        world.run_for(s=5)
    notes = [each.note for each in caplog.records if each.message == "authority lost"]
    assert notes
    assert all("normal" in note for note in notes)


def test_expired_contact_is_a_warning(caplog) -> None:
    with Deployment(1, "keep-majority") as world:
        world.until_all_up()
        world.run_for(s=3)
        world.partition("a | b c")
        world.run_for(s=3)
        assert any("authority lost" in text for text in warnings(caplog))


@pytest.mark.slow
def test_a_new_member_that_never_grants_contact_is_a_warning(caplog) -> None:
    with Deployment(1, "lease-majority") as world:
        world.until_all_up()
        world.run_for(s=3)
        world.shape("d", delay_s=(0.1, 0.1))  # so that it is up before its first grant arrives
        for name in "abc":
            world.system(name).events.subscribe(
                ContactChanged, lambda _: world.cut("d", severed=True)
            )
        world.start("d")
        world.run_for(s=5)
        assert any("still suspended" in text for text in warnings(caplog))


class Slow(Actor):
    """Takes `delay_s` to start, as an actor that recovers a long stream does."""

    def __init__(self, delay_s: float) -> None:
        self.delay_s = delay_s

    async def pre_start(self) -> None:
        await asyncio.sleep(self.delay_s)

    @on(Add)
    def add(self, command: Add) -> int:
        return 1

    @on(DrainMark)
    def mark(self, marker: DrainMark) -> bool:
        if self.delay_s > 8:
            raise DomainError("too late")
        return True


def ask_and_leave(world: World, delay_s: float, message: Ask) -> asyncio.Task:
    """Member b asks an actor on a from outside any actor, and leaves at once."""
    world.until_all_up()
    world.spawn(Slow, delay_s, name="slow", node="a")
    ref = world["b"].call(world.system("b").resolve, f"{world['a'].address}/user/slow")
    ask = world["b"].call(world["b"].loop.create_task, ref.ask(message, timeout_s=600))
    assert world.leave("b").exit_code == 0
    return ask


def test_a_leaving_member_gets_the_replies_to_its_asks() -> None:
    with World(seed=1, nodes="a b") as world:
        assert ask_and_leave(world, delay_s=3, message=Add()).result() == 1


def test_an_unanswered_ask_delays_a_leave_by_one_stop_timeout() -> None:
    with World(seed=1, nodes="a b") as world:
        assert isinstance(
            ask_and_leave(world, delay_s=500, message=Add()).exception(), DeadActorError
        )
        assert world.now < world.settings.stop_timeout_s + 2


@pytest.mark.parametrize(
    ("ask", "delay_s", "lost"), [(Add(), 8, [1]), (DrainMark(), 8, []), (DrainMark(), 9, [])]
)
def test_a_late_reply_is_a_dead_letter_unless_its_ask_was_internal(ask, delay_s, lost) -> None:
    with World(seed=1, nodes="a b") as world:
        ask_and_leave(world, delay_s, ask)
        world.run_for(s=8)
        assert [letter.message for letter in world.dead_letters] == lost
        assert world.system("a").counters()["own messages lost: not_sent"] == 1 - len(lost)


def test_a_frame_that_a_reconnection_overtook_is_no_warning(caplog) -> None:
    with World(seed=1, nodes="a b") as world:
        world.until_all_up()
        caplog.clear()
        inbox = world["a"].transport._inbox
        for reason in ("superseded", "malformed"):
            world["a"].call(inbox.frame_refused, Lane.CONTROL, reason, "")
        assert ["reason=malformed" in text for text in warnings(caplog)] == [True]
