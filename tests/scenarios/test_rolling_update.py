"""Planned changes under load log no warning, and the same conditions do if they last."""

from __future__ import annotations

import dataclasses
import logging

import pytest

from downing.events import ContactChanged
from node import ActorSystem
from node.logs import TextFormatter
from node.settings.model import Settings
from node.testkit import World
from tests.deployment.ledger import Account, Add, Echo

LEASED = {"protection": "downing+lease", "lease": "sqlite:leases.db"}
LEVELS = {
    "none": Settings(),
    "keep-majority": Settings(protection="downing"),
    "keep-majority+lease": Settings(**LEASED),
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


@pytest.mark.parametrize("seed", [1, 2])
@pytest.mark.slow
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


def test_a_lasting_even_size_is_a_warning(caplog) -> None:
    with Deployment(1, "keep-majority") as world:
        world.until_all_up()
        world.add("d")
        caplog.clear()
        world.run_for(s=65)
        assert [text.count("equal halves") for text in warnings(caplog)] == [1] * 4


def test_expired_contact_is_a_warning(caplog) -> None:
    with Deployment(1, "keep-majority") as world:
        world.until_all_up()
        world.run_for(s=3)
        world.partition("a | b c")
        world.run_for(s=3)
        assert any("authority lost" in text for text in warnings(caplog))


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
