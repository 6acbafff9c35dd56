"""Reminders of a spawned actor: they run until one run commits, and never flood."""

import asyncio

import pytest

from node import ActorFailedError, Resume, on
from node.journal.store import Name
from tests.node.persistence.accounts import (
    Account,
    Balance,
    GetState,
    Remind,
    Ring,
    Run,
    account,
    ask,
    restart,
)
from tests.node.persistence.workers import assert_backoff

NAME = Name("tenure", "account", b"1")


def rings(log):
    return [key for what, key in log if what == "ring"]


def test_a_reminder_fires_once_on_time_across_restarts(world):
    log = []
    ref = account(world, log)
    ask(world, ref, Remind("a", 10.0)), ask(world, ref, Remind("years", 1e9))
    world.run_for(s=5.0)
    ref = restart(world, ref, log)
    world.run_for(s=4.9)
    assert rings(log) == []
    world.run_for(s=0.2)
    assert rings(log) == ["a"]
    ref = restart(world, ref, log)
    world.run_for(s=30.0)
    assert rings(log) == ["a"]
    active = Run(lambda actor: [actor.reminders.is_active(key) for key in ("a", "years")])
    assert ask(world, ref, active) == [False, True]


def test_replacing_or_cancelling_also_stops_a_reminder_that_is_already_due(world):
    log = []
    ref = account(world, log)

    def change(actor):
        actor.reminders.cancel("a")
        actor.reminders.once("b", 5.0, Ring("replaced"))

    for command in (Remind("a", 0.0), Remind("b", 0.0), Run(change)):
        world[0].call(ref.tell, command)
    world.run_for(s=10.0)
    assert rings(log) == ["replaced"]


def test_a_repeating_reminder_runs_once_for_all_missed_runs(world):
    class Ticking(Account):
        def pre_start(self):
            self.reminders.every("tick", 10.0, Ring("tick"))

    log = []
    ref = account(world, log, cls=Ticking)
    for _ in range(7):  # setting it again at each start must not postpone it
        world.run_for(s=3.0)
        ref = restart(world, ref, log, cls=Ticking)
    assert len(rings(log)) == 2
    world.stop(ref)
    world.run_for(s=1000.0)
    account(world, log, cls=Ticking)
    world.run_for(s=9.0)
    assert len(rings(log)) == 3
    world.run_for(s=2.0)
    assert len(rings(log)) == 4


@pytest.mark.parametrize("supervision", [None, Resume()])
@pytest.mark.parametrize("how", ["raises", "stashes"])
def test_a_reminder_that_is_not_handled_stays_and_backs_off(world, supervision, how):
    times = []

    class Flaky(Account):
        @on(Ring)
        async def ring(self, reminder):
            times.append(world.now)
            if len(times) > 3:
                return super().ring(reminder)
            return self.context.stash() if how == "stashes" else 1 / 0

    ref = account(world, cls=Flaky, supervision=supervision)
    ask(world, ref, Remind("a", 0.0))
    world.run_for(s=60.0)
    assert_backoff(times, [1, 2, 4])
    assert ask(world, ref, GetState()).rings == 1


def test_a_reminder_without_delay_follows_its_commit(world):
    log = []
    ref = account(world, log)
    ask(world, ref, Balance())
    world.journal_faults().unavailable = True
    world[0].call(ref.tell, Remind("a", 0.0))
    world.run_for(s=5.0)
    assert rings(log) == []
    world.journal_faults().unavailable = False
    world.run_for(s=2.0)
    assert rings(log) == ["a"]


def test_a_fenced_actor_claims_again_for_its_reminder(world):
    log = []
    ask(world, account(world, log), Remind("a", 3.0))
    world.run(world.journal.claim([NAME]))
    world.run_for(s=4.0)
    assert log == [("start", 0), ("start", 0), ("ring", "a")]


@pytest.mark.parametrize(
    ("work", "text"),
    [
        (lambda r: r.once("", 1, Ring("")), "invalid reminder key"),
        (lambda r: r.once(1, 1, Ring("")), "invalid reminder key"),
        (lambda r: r.once("a", -1, Ring("")), "invalid delay"),
        (lambda r: r.once("a", float("nan"), Ring("")), "invalid delay"),
        (lambda r: r.every("a", 0, Ring("")), "invalid delay"),
        (lambda r: r.once("a", 1, "text"), "not a registered message"),
    ],
)
def test_an_invalid_reminder_fails_its_message(world, work, text):
    log = []
    with pytest.raises(ActorFailedError, match=text):
        ask(world, account(world, log), Run(lambda actor: work(actor.reminders)))
    world.run_for(s=5.0)
    assert rings(log) == []


class Hanging(Account):
    @on(Ring)
    async def ring(self, reminder):
        self.log.append(("ring", reminder.key))
        if reminder.key == "fails":
            raise ValueError("failed")
        await asyncio.sleep(1e6 if reminder.key == "hangs" else 0)


def crash(world, log):
    world.crash(0)
    world.restart(0)
    world.run_for(s=0.5)
    account(world, log, cls=Hanging)
    world.run_for(s=0.2)


def test_each_further_lost_process_doubles_a_wait_that_survives_restarts(world):
    log = []
    ask(world, account(world, log, cls=Hanging), Remind("hangs", 0.0))
    world.run_for(s=0.1)
    crash(world, log)
    for count, (wait_s, jitter_s) in enumerate([(120, 0), (240, 60)], 2):
        crash(world, log)
        world.run_for(s=wait_s - jitter_s - 10)
        crash(world, log)
        assert len(rings(log)) == count
        world.run_for(s=jitter_s + 10)
        assert len(rings(log)) == count + 1


@pytest.mark.parametrize("key", ["fails", "returns"])
def test_a_crash_between_deliveries_postpones_nothing(world, key):
    log = []
    ask(world, account(world, log, cls=Hanging), Remind(key, 0.4, repeats=True))
    world.run_for(s=0.5)
    for _ in range(4):
        log.clear()
        crash(world, log)
        assert rings(log)
