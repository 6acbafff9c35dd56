"""After the journal has lost confirmed commits, no reply rests on them."""

import asyncio

import pytest

from node import Ask, AuthorityLostError, JobEnded, job, message, on
from tests.node.persistence.accounts import (
    Account,
    Balance,
    Deposit,
    Pay,
    Remind,
    account,
    ask,
    stored,
)


def losses(world):
    return world.system().counters()["journal: went back"]


@pytest.mark.parametrize("command", [Balance(), Deposit(1)])
@pytest.mark.parametrize("loses_claim", [False, True])
def test_an_ask_fails_and_the_actor_recovers(world, caplog, command, loses_claim):
    ask(world, account(world, name="account/other"), Balance())
    backup, ref = world.journal.backup(), account(world)
    assert ask(world, ref, Deposit(5)) == 5
    backup = backup if loses_claim else world.journal.backup()
    assert ask(world, ref, Deposit(2)) == 7
    assert losses(world) == 0
    world.journal.restore(backup)
    with pytest.raises(AuthorityLostError, match="the journal went back"):
        ask(world, ref, command)
    assert ask(world, ref, Balance()) == (0 if loses_claim else 5)
    assert (losses(world), world.system().counters()["journal: fenced"]) == (1, 0)
    assert "the journal went back" in caplog.text
    assert "another writer" not in caplog.text


def test_a_lost_receipt_is_not_replayed(world):
    ref = account(world)
    assert ask(world, ref, Pay("kept", 1)) == 1
    backup = world.journal.backup()
    assert [ask(world, ref, Pay(key, 10)) for key in ("first", "second", "second")] == [11, 21, 21]
    world.journal.restore(backup)
    replies = [ask(world, ref, Pay(key, n)) for key, n in [("second", 10), ("kept", 1)] * 2]
    assert (replies, len(stored(world))) == ([11, 1, 11, 1], 2)


def test_one_loss_makes_all_actors_of_the_member_recover(world):
    log = []
    busy, idle, intact = (account(world, log, f"account/{name}") for name in "abc")
    for ref in (busy, idle, intact):
        ask(world, ref, Deposit(1))
    backup = world.journal.backup()
    for ref in (busy, idle):
        ask(world, ref, Deposit(1))
    world.journal.restore(backup)
    log.clear()
    assert ask(world, busy, Pay("key", 5)) == 6
    world.run_for(s=1)
    assert (losses(world), log.count(("start", 1))) == (1, 3)
    assert [ask(world, ref, Balance()) for ref in (idle, intact)] == [1, 1]


def test_a_reminder_whose_delivery_was_lost_is_delivered_again(world):
    ref = account(world)
    ask(world, ref, Remind("once", 1.0))
    backup = world.journal.backup()
    world.run_for(s=3)
    world.journal.restore(backup)
    assert stored(world) == []
    world.run_for(s=3)
    assert stored(world) == ["bank.rang"]


@pytest.mark.parametrize("loads_separately", [True, False])
def test_a_loss_during_a_recovery_does_not_stop_the_actor(world, loads_separately):
    first = account(world)
    ask(world, first, Deposit(5))
    backup = world.journal.backup()
    ask(world, first, Deposit(2))
    world.stop(first)
    world.run(world.system().runtime.stopped(first))
    world.journal_faults().reply_delay_s = 0.5
    world.journal_faults().only = "load" if loads_separately else None
    second = account(world)
    world.run_for(s=0.25)
    world.journal.restore(backup)
    if not loads_separately:
        with pytest.raises(AuthorityLostError, match="went back"):
            ask(world, second, Balance())
    assert ask(world, second, Balance()) == 5


@pytest.mark.parametrize("is_running", [True, False])
@pytest.mark.parametrize("is_lost", [True, False])
def test_a_loss_in_an_outage_is_reported_without_a_message(world, is_running, is_lost):
    ref = account(world)
    ask(world, ref, Deposit(5))
    backup = world.journal.backup()
    ask(world, ref, Deposit(2))
    if not is_running:
        world.stop(ref)
    for restores in (is_lost, False):  # a second outage must not report it again
        world.journal_faults().unavailable = True
        world.run_for(s=3)
        if restores:
            world.journal.restore(backup)
        world.journal_faults().unavailable = False
        world.run_for(s=3)
        assert losses(world) == is_lost


@message("test.going-back.transfer")
class Transfer(Ask[None]):
    amount: int


class Saga(Account):
    def __init__(self, _name, accounts):
        super().__init__()
        self.source, self.target = accounts

    @on(Transfer)
    def transfer(self, transfer):
        self.jobs.start("move", transfer)

    @job(Transfer, attempts=None)
    async def move(self, transfer, run):
        await asyncio.sleep(1)
        await self.source.ask(Pay(f"{run.key}/debit", -transfer.amount))
        await asyncio.sleep(10)
        await self.target.ask(Pay(f"{run.key}/credit", transfer.amount))

    @on(JobEnded)
    def ended(self, _ended):
        pass


def test_a_job_with_an_intact_stream_repeats_a_step_that_another_stream_has_lost(world):
    accounts = [account(world, name=f"account/{name}") for name in "ab"]
    assert [ask(world, ref, Deposit(100)) for ref in accounts] == [100, 100]
    ask(world, account(world, accounts, "saga/1", Saga), Transfer(30))
    world.run_for(s=0.5)
    backup = world.journal.backup()
    world.run_for(s=1)
    assert ask(world, accounts[0], Balance()) == 70
    world.journal_faults().unavailable = True
    world.run_for(s=2)
    world.journal.restore(backup)
    world.journal_faults().unavailable = False
    world.run_for(s=30)
    assert [ask(world, ref, Balance()) for ref in accounts] == [70, 130]
