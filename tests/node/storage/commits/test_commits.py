"""One message is one atomic commit, and no output leaves before that commit is durable."""

import asyncio
import functools

import pytest

from node import (
    Actor,
    ActorFailedError,
    ActorSystem,
    AskTimeoutError,
    AuthorityLostError,
    PersistentActor,
    Restart,
    Resume,
    message,
    on,
)
from node.journal.errors import JournalUnavailableError
from node.journal.memory import MemoryJournal
from node.journal.store import Name
from node.storage.commits import queue as commits
from tests.node.persistence.accounts import (
    Account,
    Balance,
    Deposit,
    Deposited,
    GetState,
    Ledger,
    Pay,
    Rang,
    Run,
    RunAsync,
    account,
    ask,
    restart,
    start,
    stored,
)
from tests.support.runtimes import Collector
from tests.support.waiting import PATIENCE_S

NAME = Name("tenure", "account", b"1")


@message("bank.blob")
class Blob:
    data: object


class Anything(Account):
    def apply(self, event):
        pass


def ready(world, *args, **options):
    ref = account(world, *args, **options)
    assert ask(world, ref, Balance()) == 0
    return ref


def test_state_is_recovered_before_pre_start(world):
    log = []
    ref = account(world, log)
    assert [ask(world, ref, Deposit(n)) for n in (5, 7)] == [5, 12]
    ref = restart(world, ref, log)
    assert ask(world, ref, Run(lambda actor: actor.sequence_number)) == 2
    assert log == [("start", 0), ("start", 12)]


def test_reply_tell_forward_and_pipe_wait_for_the_commit(world):
    got, ref = [], ready(world)
    sink = world.spawn(Collector, got)

    async def piped():
        got.append("piped")

    def work(actor):
        sink.tell("before")
        actor.persist(Deposited(1))
        actor.context.pipe_to_self(piped())
        actor.context.forward(sink, "forwarded")

    world.journal_faults().delay_s = 1.0
    asks = [start(world, ref, Run(work)), start(world, ref, Deposit(2, sink))]
    world.run_for(s=0.9)
    assert (got, [each.done() for each in asks]) == ([], [False, False])
    world.run_for(s=0.2)
    assert got == ["before", "forwarded", Deposited(2), "piped"]
    assert [each.result() for each in asks] == [None, 3]


def test_held_output_shows_the_state_of_its_own_message(world):
    got, ref = [], ready(world)
    sink = world.spawn(Collector, got)
    first = start(world, ref, GetState())
    start(world, ref, Run(lambda actor: sink.tell({"amounts": (actor.state.amounts,)})))
    start(world, ref, Deposit(4))
    world.run_for(s=0.1)
    assert (first.result().amounts, got) == ([], [{"amounts": ([],)}])


def test_commits_of_many_actors_share_one_batch(world):
    refs = [ready(world, name=f"account/{n}") for n in range(20)]
    before = world.system().counters()["journal: batches"]
    asks = [start(world, ref, Deposit(1)) for ref in refs for _ in range(2)]
    world.run_for(s=0.1)
    assert [each.result() for each in asks] == [1, 2] * 20
    assert world.system().counters()["journal: batches"] == before + 1


@pytest.mark.parametrize("supervision", [None, Resume()])
@pytest.mark.parametrize("how", ["handler", "apply", "caught in apply", "await", "ask", "reply"])
def test_a_failed_message_writes_and_sends_nothing(world, how, supervision):
    got, ref = [], ready(world, supervision=supervision)
    sink = world.spawn(Collector, got)

    async def work(actor):
        sink.tell("held")
        actor.persist(Deposited(100))
        actor.reminders.once("soon", 0, Rang())
        actor.context.reply("early")
        if how == "handler":
            raise ValueError("failed")
        if how == "apply":
            actor.persist(Deposited(13))
        try:
            if how == "caught in apply":
                actor.persist(Deposited(13))
            await (sink.ask(Balance()) if how == "ask" else asyncio.sleep(1))
        except Exception:  # noqa: BLE001
            return

    earlier = start(world, ref, Deposit(1))
    failing = start(world, ref, RunAsync(work) if how != "reply" else Deposit(2**63 - 1))
    if how == "reply":
        failing = start(world, ref, Deposit(2**63 + 5))
    later = start(world, ref, Balance())
    world.run_for(s=3.0)
    assert isinstance(failing.exception(), ActorFailedError)
    assert ("awaited after persist" in str(failing.exception())) == (how in ("await", "ask"))
    expected = 2**63 if how == "reply" else 1
    assert (earlier.result(), later.result(), got) == (1, expected, [])
    assert len(stored(world)) == 1 + (how == "reply")


@pytest.mark.parametrize(
    ("event", "text"),
    [
        (Blob(b"x" * (1 << 20)), "limit is 1048576"),
        ("text", "not a registered message"),
        ([Rang()], "got a class or a list"),
        (Rang, "got a class or a list"),
        (Deposited("1"), "Deposited.amount"),
    ],
)
def test_an_event_that_cannot_be_stored_is_refused(world, event, text):
    ref = ready(world, cls=Anything)
    with pytest.raises(ActorFailedError, match=text):
        ask(world, ref, Run(lambda actor: actor.persist(Rang(), event)))
    assert stored(world) == []


def test_refs_and_events_that_apply_does_not_declare_are_refused(world):
    with pytest.raises(ActorFailedError, match="apply does not accept Blob"):
        ask(world, ready(world), Run(lambda actor: actor.persist(Blob(1))))
    ref = ready(world, cls=Anything, name="other")
    with pytest.raises(ActorFailedError, match=r"cannot be stored.*entity id"):
        ask(world, ref, Run(lambda actor: actor.persist(Deposit(1, ref))))


def test_persist_and_output_are_refused_where_replay_would_repeat_them(world):
    class Chatty(Account):
        def apply(self, event):
            self.context.self.tell(event)

    with pytest.raises(ActorFailedError, match=r"apply\(\) must not send"):
        ask(world, account(world, cls=Chatty), Deposit(1))

    async def in_another_task(actor):
        async def write():
            actor.persist(Rang())

        await asyncio.create_task(write())

    with pytest.raises(ActorFailedError, match="cannot persist events here"):
        ask(world, account(world, name="other"), RunAsync(in_another_task))


def plain_wrapper(handler):
    return functools.wraps(handler)(lambda actor, command: handler(actor, command))


class Decorated(Account):
    run_async = plain_wrapper(Account.run_async)


@pytest.mark.parametrize("cls", [Account, Decorated])
@pytest.mark.parametrize("is_fenced", [False, True])
def test_an_async_handler_sees_only_durable_state(world, cls, is_fenced):
    seen, ref = [], ready(world, cls=cls)

    async def work(actor):
        seen.append((actor.state.balance, world.now))

    if is_fenced:
        world.run(world.journal.claim([NAME]))
    world.journal_faults().delay_s, began = 1.0, world.now
    start(world, ref, Deposit(5))
    start(world, ref, RunAsync(work))
    world.run_for(s=4.5)
    assert all(at >= began + 1.0 and balance == 5 * (not is_fenced) for balance, at in seen)
    assert seen or (is_fenced and cls is Decorated)  # there the ask fails as possibly done


@pytest.mark.parametrize("fault", ["lost_requests", "lost_replies", "unavailable", "full", "busy"])
def test_a_commit_is_repeated_and_stored_once(world, fault):
    ref, faults = ready(world), world.journal_faults()
    faults.only = "append"
    setattr(faults, fault, {"busy": {NAME}, "unavailable": True, "full": True}.get(fault, 3))
    asks = [start(world, ref, Deposit(1), timeout_s=20)]
    world.run_for(s=0.01)
    asks.append(start(world, ref, Deposit(2), timeout_s=20))
    world.run_for(s=3.0)
    faults.unavailable, faults.full, faults.busy = False, False, set()
    world.run_for(s=3.0)
    assert [each.result() for each in asks] == [1, 3]
    assert len(stored(world)) == 2
    assert world.system().ready() == (True, "a local system")


def test_an_outage_shows_in_the_timeout_and_in_readiness(world):
    ref = ready(world)
    world.journal_faults().full = True
    with pytest.raises(AskTimeoutError, match=r"waiting for the journal memory:.*no space"):
        ask(world, ref, Deposit(1))
    is_ready, why = world.system().ready()
    assert (is_ready, "the journal is failing" in why) == (True, True)


@pytest.mark.parametrize("command", [Deposit(1), Balance(), Run(lambda actor: 1 / 0)])
def test_a_fenced_instance_answers_nothing_and_is_replaced(world, command):
    log = []
    ref = ready(world, log)
    world.run(world.journal.claim([NAME]))
    with pytest.raises(AuthorityLostError, match="may or may not have taken effect"):
        ask(world, ref, command)
    assert ask(world, ref, Deposit(2)) == 2
    assert log == [("start", 0)] * 2
    assert len(world.failures) == isinstance(command, Run)


@pytest.mark.parametrize(
    ("limit", "value"), [("STREAM_CHANGES_MAX", 10), ("PENDING_BYTES_MAX", 20)]
)
def test_unconfirmed_messages_are_bounded(world, monkeypatch, limit, value):
    monkeypatch.setattr(commits, limit, value)
    handled, ref = [], ready(world)
    world.journal_faults().unavailable = True
    work = Run(lambda actor: handled.append(actor.persist(Deposited(1))))
    asks = [start(world, ref, work, timeout_s=20) for _ in range(50)]
    world.run_for(s=2.0)
    assert len(handled) == 10
    world.journal_faults().unavailable = False
    world.run_for(s=2.0)
    assert all(each.result() is None for each in asks)
    assert len(stored(world)) == 50


def test_a_stop_waits_for_commits_but_not_for_ever(world):
    ref = ready(world)
    world.journal_faults().delay_s = 2.0
    slow = start(world, ref, Deposit(1))
    world.run_for(s=0.01)
    ref = restart(world, ref)
    assert slow.result() == 1
    world.journal_faults().delay_s = 0.0
    assert ask(world, ref, Balance(), timeout_s=10) == 1

    async def nothing(_actor):
        pass

    world.journal_faults().unavailable, began = True, world.now
    stuck = [start(world, ref, each, timeout_s=60) for each in (Deposit(1), RunAsync(nothing))]
    world.run_for(s=0.01)
    world.stop(ref)
    world.run(world.system().runtime.stopped(ref))
    world.run_for(s=0.01)
    assert world.now - began < 5.2
    assert "stopped before the journal confirmed" in str(stuck[0].exception())
    assert stuck[1].exception() is not None


def test_pre_start_is_a_transaction_too(world):
    class Opening(Account):
        async def pre_start(self):
            await asyncio.sleep(0.1)
            if not self.sequence_number:
                self.persist(Deposited(50))

    ref = restart(world, account(world, cls=Opening), cls=Opening)
    assert ask(world, restart(world, ref, cls=Opening), Balance()) == 50


def test_a_stashed_message_is_answered_when_it_is_handled(world):
    class Later(Account):
        @on(Balance)
        def balance(self, query):
            return self.state.balance if self.state.balance else self.context.stash()

        @on(Deposit)
        def deposit(self, command):
            self.context.unstash_all()
            return super().deposit(command)

    ref = account(world, cls=Later)
    waiting = start(world, ref, Balance())
    world.run_for(s=0.1)
    assert ask(world, ref, Deposit(3)) == 3
    world.run_for(s=0.1)
    assert waiting.result() == 3


@pytest.mark.parametrize("name", ["", "/1", "a/", "a\0", "x" * 256, "a/" + "x" * 257, "a/\ud800"])
def test_an_invalid_persistence_id_is_refused(world, name):
    with pytest.raises(ValueError, match="invalid persistence_id"):
        account(world, name=name)


def test_spawn_needs_one_stream_per_persistent_actor(world):
    account(world)
    with pytest.raises(ValueError, match="already uses the stream tenure/account/1"):
        account(world)
    with pytest.raises(ValueError, match="pass persistence_id="):
        world.spawn(Account)
    with pytest.raises(TypeError, match="derive it from PersistentActor"):
        world.spawn(Actor, persistence_id="a")
    with pytest.raises(TypeError, match="would count twice"):
        type("Both", (PersistentActor,), {"restore_from_hand_over": lambda self, state: None})


async def test_the_default_journal_is_a_file_that_only_use_creates(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    async with ActorSystem() as system:
        system.spawn(Actor)
    assert list(tmp_path.iterdir()) == []
    for expected in (4, 8):
        async with ActorSystem() as system:
            assert (
                await system.spawn(Account, persistence_id="a").ask(Deposit(4), PATIENCE_S)
                == expected
            )
    assert (tmp_path / "journal.db").exists()


async def test_a_journal_object_outlives_the_system_and_gets_told_messages():
    journal = MemoryJournal()
    async with ActorSystem(journal=journal) as system:
        system.spawn(Account, persistence_id="a").tell(Deposit(4))
    async with ActorSystem(journal=journal) as system:
        assert await system.spawn(Account, persistence_id="a").ask(Balance()) == 4


def test_state_that_bypasses_apply_is_refused(world):
    class Functional(Account):
        def apply(self, event):
            return Ledger(event.amount)

    class Resetting(Account):
        def pre_start(self):
            self.state = Ledger()

    with pytest.raises(ActorFailedError, match=r"apply\(\) returned a value"):
        ask(world, account(world, cls=Functional, name="functional"), Deposit(1))
    account(world, cls=Resetting, name="resetting")
    ref = ready(world, supervision=Resume())
    assert "assigned outside apply" in world.failures[-1].text
    with pytest.raises(ActorFailedError, match="assigned outside apply"):
        ask(world, ref, Run(lambda actor: setattr(actor, "state", Ledger(7))))
    assert (ask(world, ref, Balance()), stored(world, "functional", "")) == (0, [])
    with pytest.raises(TypeError, match="mutable class attribute"):
        type("Shared", (PersistentActor,), {"state": Ledger()})


def test_failed_reads_are_repeated_with_backoff(world, monkeypatch):
    async def fail_at_first(journal, *args):
        times.append(world.now)
        if len(times) <= 4:
            raise JournalUnavailableError("the database is starting")
        return await claim(journal, *args)

    times = []
    claim = MemoryJournal.claim
    monkeypatch.setattr(MemoryJournal, "claim", fail_at_first)
    assert ask(world, account(world), Deposit(1)) == 1
    assert times[4] - times[3] > 2 * (times[1] - times[0]) > 0


def test_an_empty_stream_is_removed_after_a_stop_but_not_for_a_restart(world):
    def head():
        world.run_for(s=5.0)
        return world.run(world.journal.head(NAME))

    ref = account(world, supervision=Restart(backoff_s=8.0))
    first = head()
    start(world, ref, Deposit(13))
    assert head() == first
    assert head().epoch > first.epoch
    world.stop(ref)
    assert head() is None


def test_a_timer_with_a_plain_keyed_message_waits_for_no_receipt(world):
    log = []
    ref = account(world)
    ask(world, ref, Pay("old", 1))
    ref = restart(world, ref, log)
    ask(world, ref, Run(lambda actor: actor.context.timers.once("pay", 1.0, Pay("new", 1))))
    world.journal_faults().delay_s = 2.0
    world.run_for(s=1.5)
    assert ("pay", "new") in log


def test_a_stop_during_recovery_is_not_a_failure(world):
    world.journal_faults().unavailable = True
    ref = account(world)
    world.run_for(s=1.0)
    world.stop(ref)
    world.run(world.system().runtime.stopped(ref))
    assert world.failures == []
