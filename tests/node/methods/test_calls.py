"""Calls through proxies, in virtual time."""

import asyncio
import copy

import pytest

from node import ActorFailedError, AskTimeoutError, Client, Settings, SettingsError, ref_of
from node.testkit import World
from tests.node.methods import app
from tests.node.methods.app import Length, Log, OverdrawnError, Purse, Statement


@pytest.mark.parametrize("where", ["a", "web"])
def test_members_clients_and_actors_call_entities_and_singletons(world, where):
    source = world.client("web") if where == "web" else world.system("a")

    async def calls():
        purses, log = source.entities(Purse), source.singleton(Log)
        assert await purses["x"].add(5) == 5
        assert await purses["x"].add(cents=5, times=2) == 15
        with pytest.raises(OverdrawnError):
            await purses["x"].add(-16)
        assert await purses["x"].report("y") == ["y has 0"]
        assert await log.note("end") == ["y has 0", "end"]
        assert await ref_of(log).ask(Length()) == 2
        assert [each async for each in purses.ids()] == ["x"]
        async with purses["x"].subscribe(Purse.changes, after="end") as changes:
            await purses["x"].add(7)
            assert await anext(changes) == (3, 7)

    world.run(calls(), node=where)


def test_a_callers_key_makes_a_second_call_a_repeat(world):
    purse = world.system("a").entities(Purse)["x"]
    keyed = purse.add.options(key="k").options(timeout_s=9)
    assert [world.run(keyed(2)) for _ in range(2)] == [2, 2]
    assert world.run(ref_of(purse).ask(keyed.message(2))) == 2
    assert [world.run(purse.redeem(each)) for each in "vvw"] == [12, 12, 22]
    with pytest.raises(ActorFailedError, match="different message"):
        world.run(keyed(3))


@pytest.mark.slow
@pytest.mark.parametrize("protection", ["downing", "downing+lease"])
def test_each_call_counts_once_when_a_host_is_lost_between_commit_and_reply(protection):
    settings = Settings(protection=protection, lease="sqlite:leases.db")
    with World(1, "a b c", settings=settings, setup=app) as world:
        client = world.until_all_up().client("web")
        purses, log = client.entities(Purse), client.singleton(Log)

        async def fill(name):
            for count in range(1, 21):
                assert await purses[name].add(1) == count
                if (name, count) == ("0", 10):
                    world.cut("a", to="web")  # it commits the next calls, and cannot reply
                    world.after(1, lambda: world.crash("a", silent=True))
            await log.note(name)
            return await purses[name].total()

        async def fill_all():
            return await asyncio.gather(*(fill(str(number)) for number in range(20)))

        began = world.now
        assert world.run(fill_all(), node="web") == [20] * 20
        assert len(world.run(log.note("end"), node="web")) == 21
        assert world.now - began > 5, "the default timeout of an ask would have sufficed"
        assert any(world.system(name).counters().get("journal: repeated keys") for name in "bc")


@pytest.mark.slow
def test_a_repeating_reminder_takes_effect_each_time(world):
    purse = world.system("a").entities(Purse)["x"]
    world.run(purse.save(2, every_s=10))
    world.run_for(s=35)
    assert world.run(purse.total()) == 6


def test_the_outbox_delivers_calls_and_returns_refused_ones(world):
    purses, log = world.system("a").entities(Purse), world.system("a").singleton(Log)
    assert world.run(purses["x"].give("y", 3)) == 1
    for cents in (-9, 3):
        world.run(purses["x"].give("y", cents))
    world.run_for(s=2)
    assert world.run(purses["y"].total()) == 6
    assert world.run(log.note("end")) == ["refused -9", "end"]


def test_only_a_query_from_memory_replies_while_the_journal_does_not(world):
    purse = world.system("a").entities(Purse)["x"]
    world.run(purse.add(4))
    for name in "abc":
        world.journal_faults(name).delay_s = 30
    assert world.run(purse.glance.options(timeout_s=1)()) == Statement("x", 4)
    with pytest.raises(AskTimeoutError):
        world.run(purse.total.options(timeout_s=1)())


@pytest.mark.slow
def test_a_clients_timeout_applies_to_each_ask_without_its_own(world):
    purse = world.client("web", ask_timeout_s=2).entities(Purse)["x"]
    plain = world.client("web").entities("purse")["x"]
    sleep = Purse.sleep.message(100)
    for limit_s, call in [
        (2, lambda: purse.sleep(100)),
        (2, lambda: ref_of(purse).ask(sleep)),
        (3, lambda: purse.sleep.options(timeout_s=3)(100)),
        (5, lambda: ref_of(purse).ask(sleep, 5.0)),
        (5, lambda: plain.ask(sleep)),
    ]:
        with pytest.raises(AskTimeoutError, match=f"within {limit_s} s"):
            world.run(call(), node="web")


@pytest.mark.parametrize("value", [0, -1, "5", float("nan"), float("inf")])
def test_an_invalid_timeout_is_refused(value):
    with pytest.raises(SettingsError, match="ask_timeout_s"):
        Client(seeds=["127.0.0.1:1"], ask_timeout_s=value)


def test_mistakes_with_a_proxy_are_explained(world):
    system = world.system("a")
    purse = system.entities(Purse)["x"]
    for error, text, mistake in [
        (AttributeError, "Purse.state cannot be reached.*total", lambda: purse.state),
        (AttributeError, "Purse.state cannot be set", lambda: setattr(purse, "state", 1)),
        (AttributeError, "Purse.refused", lambda: purse.refused),
        (TypeError, "Purse.add.*cents", lambda: purse.add()),
        (TypeError, "Purse.add.cents.*int", lambda: world.run(purse.add("1"))),
        (TypeError, "it is a query", lambda: purse.total.options(key="k")),
        (TypeError, "parameter voucher", lambda: purse.redeem.options(key="k")),
        (ValueError, "voucher is its key", lambda: purse.redeem(None)),
        (TypeError, "only through a proxy", lambda: Purse.add(1)),
        (TypeError, "on self or super", lambda: purse.add.inline(1)),
        (ActorFailedError, r"\.inline", lambda: world.run(purse.call_self())),
        (TypeError, "another kind", lambda: system.singleton(Purse)),
        (TypeError, "does not declare a type", lambda: system.entities(Statement)),
    ]:
        with pytest.raises(error, match=text):
            mistake()
    assert {purse, copy.copy(purse)} == {system.entities(Purse)["x"]}
