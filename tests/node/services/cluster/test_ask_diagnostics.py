"""The timeout of an ask to a singleton or entity reports where the message waited, and why."""

from __future__ import annotations

import asyncio
from typing import Any

import pytest

from node import (
    Actor,
    ActorRef,
    ActorSystem,
    Ask,
    Entity,
    Restart,
    Settings,
    Singleton,
    command,
    message,
    on,
)
from node.errors import AskTimeoutError, SendTimeoutError
from node.testkit import World
from sharding.settings import shard_of

TIMEOUT_S = 3.0
COUNT = 8
BUFFERED = "; the message is buffered here"


@message("silence.hello")
class Hello(Ask[str]):
    """Answered immediately."""


@message("silence.hang")
class Hang(Ask[str]):
    """Never answered."""


class Till(Actor):
    """A singleton."""

    def __init__(self, fails: bool = False) -> None:
        if fails:
            raise ValueError("no till here")

    @on(Hello)
    def hello(self, msg: Hello) -> str:
        return "hello"

    @on(Hang)
    async def hang(self, msg: Hang) -> str:
        await asyncio.get_running_loop().create_future()
        return ""


class Account(Till):
    """An entity whose constructor raises if its id starts with "broken"."""

    def __init__(self, account_id: str) -> None:
        super().__init__(fails=account_id.startswith("broken"))


def timeout_text(world: World, name: str, ref: ActorRef[Any], ask: Ask[Any] | None = None) -> str:
    """Ask from node `name` and return the text of the timeout error."""
    with pytest.raises(AskTimeoutError) as caught:
        world.run(ref.ask(ask or Hello(), timeout_s=TIMEOUT_S), node=name, within_s=60.0)
    return str(caught.value)


def own_address(world: World, name: str) -> str:
    return world.system(name).cluster.self_id.address


def singleton(world: World, name: str, *, fails: bool = False) -> ActorRef[Any]:
    start = world.system(name).cluster.singleton.start
    found: list[ActorRef[Any]] = []
    world[name].call(lambda: found.append(start(type_name="one", actor=Till, args=(fails,))))
    return found[0]


def proxy(world: World, name: str, role: str | None = None) -> ActorRef[Any]:
    start = world.system(name).cluster.singleton.start_proxy
    found: list[ActorRef[Any]] = []
    world[name].call(lambda: found.append(start(type_name="one", role=role)))
    return found[0]


def accounts(world: World, name: str, **how: Any) -> Any:
    sharding = world.system(name).cluster.sharding
    start = sharding.start if how.pop("hosts", True) else sharding.start_proxy
    found: list[Any] = []
    world[name].call(
        lambda: found.append(start(type_name="acc", shard_count=COUNT, **how)),
    )
    return found[0]


def test_singleton_without_a_host_reports_the_missing_role() -> None:
    with World(5, "a b", seeds="a") as world:
        world.until_all_up()
        text = timeout_text(world, "a", proxy(world, "a", role="zz"))
        assert text == (
            "no answer from singleton one within 3 s: no reachable member with role 'zz' hosts "
            "this type; the message is buffered here"
        )


def test_remote_singleton_reports_its_host() -> None:
    with World(5, "a b", seeds="a") as world:
        world.until_all_up()
        singleton(world, "b")
        ref = proxy(world, "a")
        assert world.run(ref.ask(Hello(), timeout_s=30.0), node="a") == "hello"
        text = timeout_text(world, "a", ref, Hang())
        there = own_address(world, "b")
        assert text == (
            f"no answer from singleton one within 3 s: sent to {there}, which did not reply"
        )


def test_local_singleton_that_cannot_start_reports_its_last_failure() -> None:
    with World(5, "a", seeds="a") as world:
        world.until_all_up()
        text = timeout_text(world, "a", singleton(world, "a", fails=True))
        assert text.startswith("no answer from singleton one within 3 s: ")
        assert text.endswith(f"it failed 5 times, last: ValueError: no till here{BUFFERED}")
        assert own_address(world, "a") not in text


def test_busy_local_singleton_is_reported_as_running() -> None:
    with World(5, "a", seeds="a") as world:
        world.until_all_up()
        text = timeout_text(world, "a", singleton(world, "a"), Hang())
        assert text == (
            "no answer from singleton one within 3 s: the actor is running here and has not replied"
        )


def test_singleton_on_a_crashed_host_reports_that_host() -> None:
    with World(5, "a b c", seeds="a") as world:
        world.until_all_up()
        singleton(world, "b")
        ref = proxy(world, "a")
        assert world.run(ref.ask(Hello(), timeout_s=30.0), node="a") == "hello"
        there = own_address(world, "b")
        world.crash("b", silent=True)
        text = timeout_text(world, "a", ref)
        assert text.startswith("no answer from singleton one within 3 s: ")
        assert there in text
        assert own_address(world, "a") not in text


def test_entity_without_a_coordinator_reports_the_missing_role() -> None:
    with World(5, "a b", seeds="a") as world:
        world.until_all_up()
        text = timeout_text(world, "a", accounts(world, "a", hosts=False, role="zz")["e/1"])
        assert text.startswith("no answer from entity acc/e%2F1 within 3 s: no reachable member ")
        assert "with role 'zz' hosts this type; no coordinator" in text
        assert text.endswith(BUFFERED)


def test_entity_that_cannot_start_reports_its_last_failure() -> None:
    with World(5, "a", seeds="a") as world:
        world.until_all_up()
        text = timeout_text(world, "a", accounts(world, "a", actor=Account)["broken"])
        assert text == (
            "no answer from entity acc/broken within 3 s: the actor is waiting to "
            f"restart; it failed 5 times, last: ValueError: no till here{BUFFERED}"
        )


def test_repeatedly_failing_daemon_reports_its_last_failure() -> None:
    class Broken(Account):
        def __init__(self, number: str) -> None:
            super().__init__(f"broken{number}")

    with World(5, "a", seeds="a") as world:
        world.until_all_up()
        found: list[Any] = []
        start = world.system("a").cluster.sharding.start_daemons
        world["a"].call(
            lambda: found.append(
                start(type_name="acc", actor=Broken, count=2, supervision=Restart(retries=0))
            )
        )
        world.run_for(s=10.0)
        text = timeout_text(world, "a", found[0]["1"])
        assert text.startswith("no answer from entity acc/1 within 3 s: the entity is waiting")
        assert text.endswith(f"ValueError: no till here{BUFFERED}")


def test_busy_entity_is_reported_as_remote_or_local() -> None:
    with World(5, "a b", seeds="a") as world:
        world.until_all_up()
        refs = accounts(world, "b", actor=Account)
        away = accounts(world, "a", hosts=False)["e1"]
        assert world.run(away.ask(Hello(), timeout_s=30.0), node="a") == "hello"
        there = own_address(world, "b")
        assert timeout_text(world, "a", away, Hang()) == (
            f"no answer from entity acc/e1 within 3 s: sent to {there}, which did not reply"
        )
        assert timeout_text(world, "b", refs["e2"], Hang()) == (
            "no answer from entity acc/e2 within 3 s: the actor is running here and has not replied"
        )


def test_entity_without_contact_is_reported_as_suspended() -> None:
    settings = Settings(port=0, seeds=("a",), downing="keep-majority")
    with World(5, "a b c", settings=settings, seeds="a") as world:
        world.until_all_up()
        refs = {name: accounts(world, name, actor=Account) for name in "abc"}
        ids = [f"e{n}" for n in range(100)]
        by_shard = {shard_of(an_id, COUNT): an_id for an_id in ids}
        for an_id in by_shard.values():
            world.run(refs["a"][an_id].ask(Hello(), timeout_s=30.0), node="a")
        here = world.system("a").cluster.sharding.state()[0]["here"]
        world.crash("b")
        world.crash("c")
        world.run_for(s=2.5)
        text = timeout_text(world, "a", refs["a"][by_shard[here[0]]])
        assert "3 s: entities are suspended on this member: " in text
        assert text.endswith(BUFFERED)


def test_ask_still_times_out_if_the_diagnostic_raises() -> None:
    with World(5, "a", seeds="a") as world:
        world.until_all_up()
        ref = proxy(world, "a")

        def broken(*_: object) -> None:
            raise RuntimeError("diagnostic failed")

        world.system("a").runtime.router(ref.path, 0).explain = broken
        assert "no answer from " in timeout_text(world, "a", ref)


@pytest.mark.slow
async def test_plain_actor_is_reported_by_its_path() -> None:
    async with ActorSystem() as system:
        ref = system.spawn(Till, name="till")
        with pytest.raises(AskTimeoutError, match=r"^no answer from \S+/user/till within 0.05 s$"):
            await ref.ask(Hang(), timeout_s=0.05)


class Locks(Entity[list[asyncio.Lock]], name="silence.locks"):
    @command
    def touch(self) -> None: ...


class Events(Singleton[list[asyncio.Event]], name="silence.events"):
    @command
    def touch(self) -> None: ...


@pytest.mark.parametrize("caller", ["a", "web"])
def test_each_unstorable_state_is_named_first(caller: str) -> None:
    with World(5, "a", setup=[Locks, Events]) as world:
        world.until_all_up()
        system = world.system("a") if caller == "a" else world.client("web")
        actors = {"Locks": system.entities(Locks)["x"], "Events": system.singleton(Events)}
        for name, actor in actors.items():
            first = rf"3 s: (\S+ reports: )?this member does not host \S+ because {name}\.state"
            with pytest.raises(AskTimeoutError, match=first):
                world.run(actor.touch.options(timeout_s=TIMEOUT_S)(), node=caller)


def test_the_flaw_of_another_type_is_not_named_first() -> None:
    with World(5, "a", setup=[Locks]) as world:
        text = timeout_text(world.until_all_up(), "a", proxy(world, "a", role="zz"))
        assert "3 s: no reachable member with role 'zz'" in text


def test_send_names_an_unstorable_state() -> None:
    async def flood(ref: ActorRef[Any]) -> None:
        for _ in range(2_000):
            await ref.send(Hello(), timeout_s=TIMEOUT_S)

    with World(5, "a", setup=[Events]) as world:
        ref = world.until_all_up().system("a").singleton(Events)._tenure_ref
        with pytest.raises(SendTimeoutError, match="no host is known: this member does not host"):
            world.run(flood(ref), node="a")


class Clerk(Singleton[int], name="silence.clerk"):
    @command
    async def hang(self) -> None:
        await asyncio.Event().wait()


def test_a_call_that_was_sent_on_names_its_host_before_the_callers_journal() -> None:
    with World(5, "a b", seeds="a", setup=[Clerk]) as world:
        caller = world.until_all_up().system("b")
        world.run_for(s=2)
        world.journal_faults("b").unavailable = True
        world.run_until(lambda: bool(caller.runtime.journal_problem()))
        hang = caller.singleton(Clerk).hang.options(timeout_s=TIMEOUT_S)
        expected = f"3 s: sent to {own_address(world, 'a')}.*journal"
        with pytest.raises(AskTimeoutError, match=expected):
            world.run(hang(), node="b")
