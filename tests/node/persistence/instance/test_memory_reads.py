"""Reads from memory: they show the last confirmed commit, whatever the journal is doing."""

import asyncio

import pytest

from node import ActorFailedError, Feed, MessageError, message
from node.journal.store import Name
from node.persistence.instance.memory_reads import CHECK_EVERY_S
from node.persistence.reader import erase_stream
from node.storage.commits.queue import STREAM_CHANGES_MAX
from node.storage.formats.state_forms import StateForm
from tests.node.persistence.accounts import (
    Account,
    Deposit,
    Pay,
    Run,
    RunAsync,
    account,
    ask,
    restart,
    start,
)
from tests.node.persistence.instance.glances import Glance, Glancing
from tests.node.persistence.instance.queries import Look, Looking, Slow, cluster, refer
from tests.node.persistence.wallets import Wallet
from tests.support.marks import slow_after_first


class Sourced(Account, Looking, Glancing):
    snapshot_every = 2
    news = Feed[int](keep=10)


class Stored(Wallet, Looking, Glancing):
    news = Feed[int](keep=10)


both = pytest.mark.parametrize("cls", [Sourced, Stored])


def in_an_outage(world, cls):
    """Return an account with a confirmed balance of 1, and an unconfirmed one of 3."""
    ref = account(world, cls=cls)
    ask(world, ref, Deposit(1))
    ref = restart(world, ref, cls=cls)
    ask(world, ref, Look())
    world.journal_faults(0).unavailable = True
    start(world, ref, Deposit(2), timeout_s=60)
    world.run_for(s=0.1)
    return ref


@both
def test_a_read_makes_no_request_and_sees_every_acknowledged_write(world, cls):
    ref = account(world, cls=cls)
    for total in range(1, 4):
        ask(world, ref, Deposit(1))
        before = world.system().counters()["journal: batches"]
        assert ask(world, ref, Glance()) == total
        world.run_for(s=0.1)
        assert world.system().counters()["journal: batches"] == before


@both
@pytest.mark.parametrize(
    "ahead",
    [[], [Pay("key", 4)], [Slow(1)], [Deposit(0)] * STREAM_CHANGES_MAX],
    ids=["nothing", "a receipt's lookup", "an async handler", "a full queue"],
)
def test_an_outage_neither_delays_a_read_nor_shows_it_an_unconfirmed_change(world, cls, ahead):
    ref = in_an_outage(world, cls)
    waiting = [start(world, ref, each, timeout_s=60) for each in (*ahead, Look())]
    reads = [start(world, ref, Glance()) for _ in range(150)]
    world.run_for(s=2 * CHECK_EVERY_S)
    assert [each.result() for each in reads] == [1] * 150
    assert ask(world, ref, Glance("[self.state.amounts, self.sequence_number]")) == [[1], 1]
    assert not any(each.done() for each in waiting)
    world.journal_faults(0).unavailable = False
    world.run_until(lambda: all(each.done() for each in waiting))
    assert not any(each.exception() for each in waiting)
    assert ask(world, ref, Glance()) == ask(world, ref, Look()) >= 3


@both
def test_reads_follow_a_stream_of_commits_together_with_the_feed(world, cls):
    def write(actor):
        actor.news.publish(actor.deposit(Deposit(1)))

    ref, writes = account(world, cls=cls), []
    ask(world, ref, Look())
    world.journal_faults(0).delay_s = 0.25
    for _ in range(20):
        writes.append(start(world, ref, Run(write)))
        world.run_for(s=0.11)
        confirmed = sum(each.done() for each in writes)
        assert ask(world, ref, Glance("[self.state.balance, self.news.offset]")) == [confirmed] * 2
    assert 10 < confirmed < 20


@both
def test_a_read_overtakes_a_suspended_handler_whose_queue_is_full_of_queries(world, cls):
    ref = account(world, cls=cls)
    start(world, ref, RunAsync(lambda _: asyncio.sleep(3)))
    world.run_for(s=0.1)
    world.journal_faults(0).unavailable = True
    looks = [start(world, ref, Look()) for _ in range(STREAM_CHANGES_MAX + 200)]
    assert ask(world, ref, Glance(), timeout_s=0.1) == 0
    world.journal_faults(0).unavailable = False
    world.run_until(lambda: all(each.done() for each in looks), within_s=2)


@both
@pytest.mark.parametrize("is_overtaking", [False, True])
@pytest.mark.parametrize(
    ("code", "text"),
    [
        ("self.state.amounts.append(9)", "a query cannot change|outside apply"),
        ("self.news.publish(9)", "a query cannot"),
        ("self.reminders.is_active('r')", "from_memory=True cannot use reminders"),
        ("self.jobs.pending('j')", "from_memory=True cannot use reminders"),
        ("1 / 0", "division"),
    ],
)
def test_a_faulty_read_fails_alone(world, cls, code, text, is_overtaking):
    ref = in_an_outage(world, cls)
    last = start(world, ref, Pay("key", 4) if is_overtaking else Deposit(4))
    with pytest.raises(ActorFailedError, match=text):
        ask(world, ref, Glance(code))
    if cls is Stored:
        assert ask(world, ref, Glance("self.state.amounts")) == [1]
    world.journal_faults(0).unavailable = False
    world.run_until(last.done)
    assert ask(world, ref, Glance("self.state.amounts")) == [1, 2, 4]
    assert ask(world, restart(world, ref, cls=cls), Glance("self.state.amounts")) == [1, 2, 4]


def test_the_copy_is_decoded_once_for_all_reads(world, monkeypatch):
    ref, loads, load = in_an_outage(world, Stored), [], StateForm.load
    monkeypatch.setattr(StateForm, "load", lambda *args: loads.append(1) or load(*args))
    assert [ask(world, ref, Glance()) for _ in range(5)] == [1] * 5
    assert len(loads) == 1


@both
def test_no_read_sees_the_state_from_before_pre_start(world, cls):
    class Starting(cls):
        def pre_start(self):
            self.deposit(Deposit(5))

    world.journal_faults(0).delay_s = 0.2
    assert ask(world, account(world, cls=Starting), Glance()) == 5


@both
def test_an_actor_that_is_only_read_notices_an_erasure_by_another_process(world, cls):
    ref = account(world, cls=cls)
    ask(world, ref, Deposit(1))
    world.run(erase_stream(world.journal, Name("tenure", "account", b"1")))
    world.run_for(s=CHECK_EVERY_S)
    assert ask(world, ref, Glance()) == 1
    world.run_for(s=0.1)
    assert ask(world, ref, Glance()) == 0


def test_an_apply_that_changes_another_attribute_does_so_once_and_its_reads_wait(world, caplog):
    class Indexing(Sourced):
        def apply(self, event):
            super().apply(event)
            self.log.append(event.amount)

    log = []
    ref = account(world, log, cls=Indexing)
    ask(world, ref, Deposit(1))
    world.journal_faults(0).delay_s = 1.0
    write = start(world, ref, Deposit(2))
    assert (ask(world, ref, Glance()), write.done()) == (3, True)
    assert log[1:] == [1, 2]
    assert "its reads from memory wait for the journal" in caplog.text


@pytest.mark.parametrize("caller", slow_after_first(["b", "client"]))
def test_a_read_works_through_an_outage_and_a_failover(caller):
    refs = {}
    with cluster(Stored, [], refs) as world:
        world.until_all_up()
        ref = refer(world, refs, caller)
        ask(world, ref, Deposit(7), node=caller)
        world.journal_faults("a").unavailable = True
        for each in (Deposit(1), Slow(1)):
            start(world, ref, each, node=caller)
        assert ask(world, ref, Glance(), node=caller, timeout_s=0.5) == 7
        world.crash("a")
        assert ask(world, ref, Glance(), node=caller, timeout_s=60) == 7


def test_a_host_without_authority_answers_no_read():
    refs = {}
    with cluster(Stored, [], refs) as world:
        world.until_all_up()
        ask(world, refs["a"], Deposit(1), node="a")
        world.partition("a | b c")
        cell = next(iter(world.system("a").runtime.persistence().executors.values())).cell
        world.run_until(lambda: not cell.authority.is_open)
        read = start(world, refs["a"], Glance(), node="a")
        world.run_for(s=0.1)
        assert not read.done()


def test_only_a_query_can_be_read_from_memory():
    with pytest.raises(MessageError, match=r"from_memory=True.*read_only=True"):
        message("memory.command", from_memory=True)
