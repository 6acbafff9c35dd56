"""The programs in `snippets.py` and the examples of the latest release run as written."""

from __future__ import annotations

import asyncio
import sys
import types
from pathlib import Path
from typing import Any

import pytest

import downing
import gossip
import lease
import node
import sharding
import singleton
from bench.harness.ports import free_port
from node import (
    Actor,
    ActorFailed,
    ActorSystem,
    AskTimeoutError,
    DeadActorError,
    MessageError,
    Settings,
    SettingsError,
    UnhandledMessageError,
)
from node.serialization import definitions
from node.testkit import World
from tests.api import promised
from tests.api.snippets import (
    Add,
    Counter,
    Greet,
    Greeted,
    Hello,
    JobScheduler,
    Pending,
    Reminded,
    Reminder,
    RemindIn,
    Schedule,
)
from tests.support.patience import patient_members
from tests.support.waiting import PATIENCE_S

pytestmark = pytest.mark.core

__all__ = ["patient_members"]


class Unstartable(Actor):
    """Its constructor always raises."""

    def __init__(self) -> None:
        raise RuntimeError("no database")


async def test_local_actor_needs_no_port() -> None:
    async with ActorSystem() as system:
        hello = system.spawn(Hello, "world", name="hello")  # Hello("world"), built where it runs
        hello.tell(Greet())
        assert await hello.ask(Greeted()) == "hello world"
        assert hello.path == "/user/hello"


async def test_three_ways_to_start_are_the_same() -> None:
    async with ActorSystem(Settings(name="one")) as one:
        assert one.settings.name == "one"
    two = await ActorSystem.start(name="two")
    assert await two.spawn(Counter).ask(Add(1)) == 1
    await two.leave()
    assert (await two.terminated).exit_code == 0


async def test_ask_typed() -> None:
    """mypy infers the reply type."""
    async with ActorSystem() as system:
        counter = system.spawn(Counter, 40)
        n: int = await counter.ask(Add(2))
        assert n == 42


async def test_errors_of_an_ask() -> None:
    async with ActorSystem() as system:
        counter = system.spawn(Counter)
        with pytest.raises(UnhandledMessageError, match="Schedule"):
            await counter.ask(Schedule("42"))
        with pytest.raises(MessageError, match=r"Add\.amount"):
            await counter.ask(Add("two"))  # type: ignore[arg-type]  # deliberately wrong
        system.stop(counter)
        await system.runtime.stopped(counter)
        with pytest.raises(DeadActorError):
            await counter.ask(Add(1))
        silent = system.resolve("/user/nobody")
        with pytest.raises(DeadActorError):
            await silent.ask(Add(1))
        assert issubclass(AskTimeoutError, TimeoutError)


async def test_singleton_is_reachable_from_every_node() -> None:
    """Messages are buffered while there is no host."""
    async with ActorSystem(port=0, found=True) as first:
        scheduler = first.cluster.singleton.start(type_name="job-scheduler", actor=JobScheduler)
        assert await scheduler.ask(Schedule("42"), PATIENCE_S) == "queued 42"
        seed = first.cluster.self_id.address
        async with ActorSystem(port=0, seeds=[seed]) as second:
            from_there = second.cluster.singleton.start(
                type_name="job-scheduler", actor=JobScheduler
            )
            assert await from_there.ask(Schedule("43"), PATIENCE_S) == "queued 43"
            await second.cluster.up(2)
            await first.leave()
            assert await from_there.ask(Schedule("44"), PATIENCE_S) == "queued 44"
            rows = second.cluster.singletons_state()
            assert [row["state"] for row in rows] == ["running"]


async def test_a_proxy_reaches_a_singleton_that_its_node_never_hosts() -> None:
    """I-41, I-59: the proxy may start before there is a host."""
    async with ActorSystem(port=0, found=True) as first:
        seed = first.cluster.self_id.address
        async with ActorSystem(port=0, seeds=[seed]) as second:
            counter = second.cluster.singleton.start_proxy(type_name="counter")
            await second.cluster.up(2)
            waiting = asyncio.ensure_future(counter.ask(Add(2), PATIENCE_S))
            await asyncio.sleep(0)
            first.cluster.singleton.start(type_name="counter", actor=Counter)
            assert await waiting == 2
            assert await counter.ask(Add(3)) == 5
            (row,) = second.cluster.singletons_state()
            assert (row["state"], row["host"]) == ("standby", seed)


def test_reminder_comes_after_an_hour() -> None:
    """In virtual time, without a plugin."""
    with World(seed=1) as world:  # one node; World(seed=1, nodes="a b c") for a cluster
        probe = world.probe()
        reminder = world.spawn(Reminder, probe.ref)
        reminder.tell(RemindIn(3600.0))
        world.run_for(s=3599)
        assert probe.messages == []
        world.run_for(s=2)
        assert probe.messages == [Reminded()]
        assert world.run(reminder.ask(Pending())) == 0  # a coroutine, run in virtual time


def test_a_local_system_has_no_cluster() -> None:
    system = ActorSystem()
    with pytest.raises(SettingsError, match="port="):
        _ = system.cluster


@pytest.mark.parametrize(
    ("kwargs", "expected"),
    [
        ({"port": 70_000}, "port=70000"),
        ({"seeds": ["a:1"]}, "needs a port"),
        ({"port": 0}, "found=True"),
        ({"colour": "red"}, "colour"),
        ({"prot": 1}, "port"),
        ({"name": "evil\nline"}, "printable"),
        ({"port": "25520"}, "port='25520'"),
        ({"port": 0, "seeds": "127.0.0.1:1"}, "seeds="),
        ({"port": 0, "found": True, "preset": "moon"}, "preset='moon'"),
        ({"hand_over_timeout_s": -1.0}, "hand_over_timeout_s=-1.0"),
        ({"ack_timeout_s": 9.0}, "ack_timeout_s=9.0"),
    ],
)
def test_invalid_setting_raises_in_the_constructor(kwargs: dict[str, Any], expected: str) -> None:
    """I-148, I-149: the error names the setting and its value."""
    with pytest.raises(SettingsError) as caught:
        ActorSystem(**kwargs)
    assert expected in str(caught.value)


@pytest.mark.parametrize("host", ["localhost", "127.0.0.1", "[::1]", "::1"])
async def test_hosts_and_seeds_may_be_names_or_numbers_of_either_family(host: str) -> None:
    """A name is resolved once, so two names for one address are one identity."""
    async with ActorSystem(host=host, port=0, found=True) as first:
        me = first.cluster.self_id
        plain = host.strip("[]")
        seed = f"[{plain}]:{me.port}" if ":" in plain else f"{plain}:{me.port}"
        async with ActorSystem(host=host, port=0, seeds=[seed]) as second:
            view = await second.cluster.up(2, timeout_s=PATIENCE_S)
            assert not view.unreachable
            assert (
                await first.cluster.up(2, timeout_s=PATIENCE_S)
            ).by_id.keys() == view.by_id.keys()


async def test_seed_that_is_another_name_of_this_node_is_recognized() -> None:
    port = free_port()
    async with ActorSystem(host="127.0.0.1", port=port, seeds=[f"localhost:{port}"]) as system:
        await system.cluster.up(timeout_s=PATIENCE_S)


@pytest.mark.parametrize("actor", [int, JobScheduler])
async def test_a_singleton_that_cannot_be_built_is_refused_where_it_is_started(
    actor: type[Any],
) -> None:
    async with ActorSystem(port=0, found=True) as system:
        with pytest.raises(TypeError, match="actor="):
            system.cluster.singleton.start(type_name="x", actor=actor, args=(1, 2, 3))


@pytest.mark.parametrize(
    "kwargs",
    [
        {"type_name": 5},
        {"role": 5},
        {"role": ""},
        {"buffer_size": "a"},
        {"buffer_size": 1.5},
        {"buffer_size": 0},
        {"hand_over_timeout_s": "1"},
        {"hand_over_timeout_s": 0},
        {"restart_on_termination": "no"},
    ],
)
async def test_invalid_singleton_argument_is_named_in_the_error(kwargs: dict[str, Any]) -> None:
    async with ActorSystem(port=0, found=True) as system:
        start: Any = system.cluster.singleton.start
        with pytest.raises(SettingsError, match=next(iter(kwargs))):
            start(**{"type_name": "x", "actor": Counter, **kwargs})


@pytest.mark.parametrize("timeout_s", [0, -1.0, float("nan"), float("inf")])
async def test_an_ask_needs_a_timeout_in_seconds(timeout_s: float) -> None:
    async with ActorSystem() as system:
        with pytest.raises(ValueError, match="timeout_s"):
            await system.spawn(Counter).ask(Add(1), timeout_s=timeout_s)


def test_every_package_tells_type_checkers_that_it_is_typed() -> None:
    for package in (node, gossip, singleton, downing, lease, sharding):
        assert package.__file__ is not None
        assert Path(package.__file__).with_name("py.typed").exists()


async def test_singleton_state_reports_a_failed_start() -> None:
    async with ActorSystem(port=0, found=True) as system:
        await system.cluster.up()
        system.cluster.singleton.start(type_name="x", actor=Unstartable)
        failed = asyncio.Event()
        system.events.subscribe(ActorFailed, lambda event: failed.set())
        await asyncio.wait_for(failed.wait(), PATIENCE_S)
        (row,) = system.cluster.singletons_state()
        assert row["state"] == "starting"
        assert "it failed" in row["explain"]
        assert "no database" in row["explain"]


async def test_state_machine_failure_exits_with_70() -> None:
    system = await ActorSystem.start(port=0, found=True)
    await system.cluster.up()
    system.daemon.feed(object())  # no state machine handles this event
    ended = await asyncio.wait_for(asyncio.ensure_future(system.terminated), PATIENCE_S)
    assert ended.exit_code == 70


async def test_concurrent_leave_calls_all_complete() -> None:
    system = await ActorSystem.start(port=0, found=True)
    await asyncio.gather(system.leave(), system.leave())
    ended = await system.terminated
    assert ended.exit_code == 0


@pytest.fixture
def manual(monkeypatch):
    """The recorded examples as one module. It has their wire names only for this test."""
    module = types.ModuleType("released_manual")
    monkeypatch.setitem(sys.modules, module.__name__, module)
    with pytest.MonkeyPatch.context() as patch:
        register = definitions.register

        def borrow(table, name, cls):
            is_example = cls.__module__ == module.__name__
            (monkeypatch.setitem if is_example else register)(table, name, cls)

        patch.setattr(definitions, "register", borrow)
        for page, lines in promised.released()["examples"]:
            exec(compile("\n".join(lines), page, "exec", dont_inherit=True), vars(module))
    return module


def test_released_examples_of_method_calls_run(manual) -> None:
    with World(1, "a", setup=[manual.Account, manual.Wallet]) as world:
        client, entities = world.until_all_up().client("web"), world.system("a").entities
        assert world.run(manual.pay_in(client), node="web") == 10
        assert world.run(entities(manual.Wallet)["w"].pay_in(amount=3)) == 3


def test_released_examples_of_refusals_and_reminders_run(manual) -> None:
    with World(1, "a", setup=[manual.Auction, manual.Show]) as world:
        client, entities = world.until_all_up().client("web"), world.system("a").entities
        assert world.run(entities(manual.Show)["s"].book(3)) == 7
        offers = [world.run(manual.offer(client, "ann", 5), node="web") for _ in range(2)]
        assert offers == ["accepted", "too low"]
        world.skip(601)
        assert world.run(manual.offer(client, "bob", 9), node="web") == "sold"


def test_released_example_of_a_map_runs(manual) -> None:
    with World(1, "a", setup=manual.Board) as world:
        board = world.until_all_up().system("a").entities(manual.Board)["x"]
        for text in "ab":
            world.run(board.say(text))
        world.run(board.like(2))
        assert world.run(board.latest(1)) == [(2, manual.Line("b", 1))]


def test_released_examples_of_steps_results_and_inner_calls_run(manual) -> None:
    def setup(system):
        system.host(manual.Order, manual.charge_card)
        for each in (manual.Card, manual.Exchange, manual.Credits, manual.Chat):
            system.host(each)

    with World(1, "a", setup=setup) as world:
        entities = world.until_all_up().system("a").entities
        order, cards = entities(manual.Order)["o"], entities(manual.Card)
        world.run(order.pay(500))
        world.run(order.collect.result("payment"))
        assert world.run(order.status()) == "paid"
        world.run(cards["a"].add(30))
        world.run(cards["b"].add(990))
        for points in (10, 20):  # the second is undone
            exchange = entities(manual.Exchange)[f"x{points}"]
            world.run(exchange.begin("a", "b", points))
            world.run(exchange.move.result("moves"))
        assert [world.run(cards[each].add(0)) for each in "ab"] == [20, 1000]
        world.run(entities(manual.Chat)["c"].say("hi"))


def test_released_example_of_a_wait_runs(manual) -> None:
    async def send_mail(to, text, key):
        mails.append(to)

    mails, manual.send_mail = [], send_mail
    with World(1, "a", setup=manual.Customer) as world:
        customers = world.until_all_up().system("a").entities(manual.Customer)
        for name in ("ann", "bob"):
            world.run(customers[name].thank(name))
        world.skip(25 * 3600)
        world.run(customers["ann"].approve("manager"))
        world.run(customers["ann"].reward.result("voucher"))
        world.skip(48 * 3600)
        world.run(customers["bob"].reward.result("voucher"))
    assert mails == ["ann"]


def test_released_example_of_a_limit_runs(manual) -> None:
    async def charge_card(cents, key):
        started_at.append(world.now)

    class Invoice(node.Entity[None], name="released-invoice"):
        @node.command
        def pay(self) -> None:
            self.collect.start("payment")

        @node.job
        async def collect(self, run: node.Run) -> None:
            await manual.charge(run, "shop", self.context.entity_id, 5)

    started_at, manual.charge_card = [], charge_card
    with World(1, "a", setup=Invoice) as world:
        invoices = world.until_all_up().system("a").entities(Invoice)
        for name in "abcdef":
            world.run(invoices[name].pay())
        world.run_until(lambda: len(started_at) == 6, within_s=5)
    assert started_at[-1] - started_at[0] >= 0.4  # ten per second, to within 0.1 s
