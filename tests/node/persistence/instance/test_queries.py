"""Queries: they overtake a suspended handler, survive a failover, and can be withdrawn."""

import asyncio

import pytest

from node import (
    Actor,
    ActorFailedError,
    DurableActor,
    Feed,
    MessageError,
    message,
    on,
)
from node.journal.store import Name
from node.testkit import World
from tests.node.persistence.accounts import (
    Account,
    Deposit,
    Deposited,
    Ring,
    RunAsync,
    account,
    ask,
    start,
)
from tests.node.persistence.instance.queries import Look, Looking, Slow, cluster, refer
from tests.node.persistence.wallets import Wallet


class Sourced(Account, Looking):
    pass


class Stored(Wallet, Looking):
    news = Feed[Ring](keep=10)


class Plain(Actor):
    def __init__(self, _name, log):
        self.log = log

    @on(Look, Deposit)
    def look(self, message):
        self.log.append((message.misdeed or "look") if type(message) is Look else message.amount)
        return 0

    @on(Slow)
    async def slow(self, command):
        await asyncio.sleep(command.for_s)


both = pytest.mark.parametrize("cls", [Sourced, Stored])


@both
def test_queries_are_answered_while_a_handler_waits_and_commands_keep_their_order(world, cls):
    ref = account(world, cls=cls)
    first, slow = start(world, ref, Deposit(1)), start(world, ref, Slow(3))
    queued = [start(world, ref, each) for each in [Look(), Deposit(2)] * 100]
    world.run_for(s=1)
    assert [each.result() for each in (first, *queued[::2])] == [1] * 101
    assert ask(world, ref, Look()) == 1
    assert not any(each.done() for each in (slow, *queued[1::2]))
    world.run_for(s=3)
    assert [each.result() for each in queued[1::2]] == list(range(13, 213, 2))


@both
def test_an_overtaking_query_gets_no_reply_from_a_fenced_instance(world, cls):
    ref = account(world, cls=cls)
    start(world, ref, Slow(3))
    world.run_for(s=1)
    world.run(world.journal.claim([Name("tenure", "account", b"1")]))
    query = start(world, ref, Look())
    world.run_for(s=1)
    assert not query.done()
    world.run_for(s=2)
    assert query.result() == 0


@pytest.mark.parametrize("is_overtaking", [False, True])
@pytest.mark.parametrize(
    ("cls", "misdeed", "text"),
    [
        (Sourced, "persist", "a query cannot persist"),
        (Sourced, "change", "outside apply"),
        (Sourced, "raise", "division"),
        (Stored, "remind", "a query cannot set a reminder"),
        (Stored, "publish", "a query cannot"),
        (Stored, "start", "a query cannot"),
        (Stored, "send", "a query cannot"),
        (Stored, "change", "a query cannot change"),
        (Stored, "raise", "division"),
    ],
)
def test_a_query_changes_nothing(world, cls, misdeed, text, is_overtaking):
    ref = account(world, cls=cls)
    slow = start(world, ref, Slow(1 if is_overtaking else 0))
    world.run_for(s=0.5)
    with pytest.raises(ActorFailedError, match=text):
        ask(world, ref, Look(misdeed))
    world.run_for(s=1)
    is_spoilt = is_overtaking and misdeed == "change"
    assert (slow.exception() is not None) == is_spoilt
    assert ask(world, ref, Look()) == (0 if is_spoilt else 10)


def test_no_query_sees_the_events_of_a_handler_that_waits_after_persist(world):
    async def work(actor):
        actor.persist(Deposited(5))
        try:
            await asyncio.sleep(1)
        finally:
            await asyncio.sleep(0.5)

    ref = account(world, cls=Sourced)
    start(world, ref, RunAsync(work))
    assert ask(world, ref, Look()) == 0


def test_a_query_waits_for_authority_and_then_overtakes():
    refs = {}
    with cluster(Stored, [], refs) as world:
        world.until_all_up()
        slow = start(world, refs["a"], Slow(60), node="a", timeout_s=90)
        world.run_for(s=1)
        world.partition("a | b c")
        cell = next(iter(world.system("a").runtime.persistence().executors.values())).cell
        world.run_until(lambda: not cell.authority.is_open)
        query = start(world, refs["a"], Look(), node="a")
        world.run_for(s=0.1)
        assert not query.done()
        world.heal("a")
        world.run_until(query.done)
        assert (query.result(), slow.done()) == (0, False)


def test_a_stream_of_queries_does_not_starve_a_handler_that_has_not_begun(world):
    class Wrapped(Stored):
        @on(Slow)
        def wrapped(self, command):
            return self.slow(command)

    ref = account(world, cls=Wrapped)
    ask(world, ref, Look())
    world.journal_faults().delay_s = 0.05
    start(world, ref, Deposit(1))
    slow = start(world, ref, Slow(0))
    for _ in range(30):
        start(world, ref, Look())
        world.run_for(s=0.02)
    assert slow.done()


def test_invalid_declarations_are_refused():
    with pytest.raises(MessageError, match="read_only=True"):
        message("query.keyed", read_only=True, idempotency_key="key")
    with pytest.raises(TypeError, match="plain def"):

        class Waiting(DurableActor[int]):
            @on(Look)
            async def look(self, _query):
                return 0


@pytest.mark.parametrize("caller", ["a", "b", "client"])
def test_a_cancelled_query_is_dropped_and_a_cancelled_command_runs(caller):
    log, refs = [], {}
    with cluster(Plain, log, refs) as world:
        world.until_all_up()
        ref = refer(world, refs, caller)
        start(world, ref, Slow(3), node=caller)
        asks = [start(world, ref, each, node=caller) for each in [Look(), Deposit(1)] * 3]
        kept = start(world, ref, Look("kept"), node=caller)
        world.run_for(s=1.5)
        for each in asks:
            world[caller].call(each.cancel)
        world.run_for(s=0.4)
        hosts = [each for each in "abc" if world.system(each).counters().get("copies withdrawn")]
        assert hosts == ["a"]
        world.run_for(s=3)
        assert [each for each in log if each != "kept"] == [1, 1, 1]
        assert kept.result() == 0
        assert not world.dead_letters


def test_a_withdrawal_follows_a_forwarded_query():
    class Relay(Actor):
        def __init__(self, target):
            self.target = target

        def receive(self, _message):
            self.context.forward(self.target)

    def remote(world, here, there, path):
        return world.system(here).runtime.ref_at(world.system(there).runtime.here, path)

    log = []
    with World(seed=1, nodes="a b c") as world:
        world.until_all_up()
        world.spawn(Plain, "", log, name="plain", node="c")
        world.spawn(Relay, remote(world, "b", "c", "/user/plain"), name="relay", node="b")
        ref = remote(world, "a", "b", "/user/relay")
        start(world, ref, Slow(1), node="a")
        world.run_for(s=0.1)
        query = start(world, ref, Look(), node="a")
        world.run_for(s=0.5)
        world["a"].call(query.cancel)
        world.run_for(s=1)
        assert log == []


@pytest.mark.parametrize("caller", ["b", "client"])
def test_a_query_is_repeated_after_a_failover_and_stores_nothing(caller):
    refs = {}
    with cluster(Stored, [], refs) as world:
        world.until_all_up()
        ref = refer(world, refs, caller)
        assert ask(world, ref, Deposit(7), node=caller) == 7
        world.journal_faults("a").delay_s = 5.0
        query = start(world, ref, Look(), node=caller, timeout_s=60)
        world.run_for(s=0.5)
        world.crash("a")
        world.run_until(query.done, within_s=60)
        assert query.result() == 7
        assert world.run(world.journal.head(Name("tenure", "s", b"")), node="b").version == 1
