"""Sends, asks, children and hooks: in order, and never ahead of the durable state."""

import asyncio

import pytest

from node import Actor, ActorFailedError, UnhandledMessageError, on
from node.journal.store import Name
from tests.node.persistence.accounts import (
    Account,
    Balance,
    Deposit,
    Deposited,
    GetState,
    Remind,
    Ring,
    Run,
    RunAsync,
    account,
    ask,
    start,
)
from tests.support.runtimes import Collector

NAME = Name("tenure", "account", b"1")


def ready(world, **options):
    ref = account(world, **options)
    ask(world, ref, Balance())
    return ref


def test_send_keeps_its_backpressure(world):
    got = []
    sink = world.spawn(Collector, got, mailbox_max=5, when_full="wait")

    async def work(_actor):
        for number in range(100):
            await sink.send(number)

    ask(world, ready(world), RunAsync(work))
    assert got == list(range(100))


def test_an_ask_never_overtakes_tells_to_its_recipient(world):
    got, other, ref = [], [], ready(world)
    sink, bystander = world.spawn(Collector, got), world.spawn(Collector, other)

    async def work(_actor):
        bystander.tell("held")
        sink.tell("same message")
        await sink.ask("ask")
        return list(other)

    world.journal_faults().delay_s = 0.1
    start(world, ref, Run(lambda _actor: sink.tell("earlier message")))
    assert ask(world, ref, RunAsync(work)) == []
    assert (got, other) == (["earlier message", "same message", "ask"], ["held"])


def test_an_ask_in_another_task_does_not_leave_after_persist(world):
    got = []
    sink = world.spawn(Collector, got)

    async def work(actor):
        actor.persist(Deposited(1))
        await asyncio.gather(sink.ask("leaked"))

    with pytest.raises(ActorFailedError, match="awaited after persist"):
        ask(world, ready(world), RunAsync(work))
    assert got == []


class Reporter(Actor):
    def __init__(self, into, value):
        into.append(value)

    def receive(self, _message):
        return "alive"


@pytest.mark.parametrize("is_fenced", [False, True])
def test_a_child_starts_only_after_its_commit(world, is_fenced):
    got, ref = [], ready(world)

    def work(actor):
        actor.persist(Deposited(5))
        actor.context.spawn(Reporter, got, actor.state.balance)

    if is_fenced:
        world.run(world.journal.claim([NAME]))
    world.journal_faults().delay_s = 1.0
    start(world, ref, Run(work))
    world.run_for(s=0.9)
    assert got == []
    world.run_for(s=5.0)
    assert (got, world.system().runtime.actor_count) == (([], 1) if is_fenced else ([5], 2))


def test_a_handler_can_await_the_child_that_it_spawned(world):
    async def work(actor):
        return await asyncio.gather(actor.context.spawn(Reporter, [], 0).ask("hello"))

    assert ask(world, ready(world), RunAsync(work)) == ["alive"]


def test_a_handler_can_await_the_child_that_its_task_spawned(world):
    async def spawn_and_ask(actor):
        return await actor.context.spawn(Reporter, [], 0).ask("hello")

    async def work(actor):
        return await asyncio.gather(spawn_and_ask(actor))

    assert ask(world, ready(world), RunAsync(work)) == ["alive"]


def test_an_ask_of_post_stop_releases_no_tell_with_state_that_is_not_durable(world):
    got = []
    sink = world.spawn(Collector, got)

    class Asking(Account):
        async def post_stop(self, _reason):
            sink.tell(self.state.balance)
            await sink.ask("bye")

    ref = ready(world, cls=Asking)
    world.run(world.journal.claim([NAME]))
    start(world, ref, Deposit(500))
    world.run_for(s=1.0)
    world.stop(ref)
    world.run_for(s=1.0)
    assert got == ["bye"]


@pytest.mark.parametrize("is_dirty", [False, True])
def test_hooks_tell_only_durable_state(world, is_dirty):
    got = []
    sink = world.spawn(Collector, got)

    class Telling(Account):
        def pre_restart(self, _error, _message):
            sink.tell(("pre_restart", self.state.balance, world.now))

        async def post_stop(self, _reason):
            sink.tell(("post_stop", self.state.balance, world.now))

    def fail(actor):
        actor.persist(*[Deposited(500)] * is_dirty)
        raise ValueError("failed")

    ref = ready(world, cls=Telling)
    world.journal_faults().delay_s = 1.0
    start(world, ref, Deposit(1)), start(world, ref, Run(fail))
    world.run_for(s=0.9)
    assert got == []
    world.run_for(s=5.0)
    assert [each[:2] for each in got] == [("pre_restart", 1), ("post_stop", 1)] * (not is_dirty)


def test_a_rejected_message_waits_for_the_commit_and_a_rejected_reminder_stays(world):
    def close(actor):
        actor.persist(Deposited(1))
        actor.context.timers.once("reopen", 5.0, "reopen")
        actor.context.become(
            lambda m: actor.context.unbecome() if m == "reopen" else actor.context.unhandled()
        )

    ref = ready(world)
    ask(world, ref, Remind("a", 2.0))
    world.journal_faults().delay_s = 0.5
    start(world, ref, Run(close))
    rejected = start(world, ref, Balance())
    world.run_for(s=0.4)
    assert not rejected.done()
    world.run_for(s=20.0)
    assert isinstance(rejected.exception(), UnhandledMessageError)
    assert ask(world, ref, GetState()).rings == 1


def test_an_actor_that_drives_itself_continues_after_it_was_fenced(world):
    class Loop(Account):
        def pre_start(self):
            self.context.self.tell(Ring("next"))

        @on(Ring)
        def ring(self, message):
            if self.state.rings < 20:
                super().ring(message)
                self.context.self.tell(message)

    log = []
    world.journal_faults().delay_s = 0.1
    account(world, log, cls=Loop)
    world.run_for(s=1.0)
    world.run(world.journal.claim([NAME]))
    world.run_for(s=10.0)
    assert len(log) > 20
