"""What an entity pays for the jobs that it already has: to start another, and for any command."""

from __future__ import annotations

import asyncio
import contextlib
import functools
import time
from collections.abc import AsyncIterator
from typing import Any

from bench.paths.measuring import Ratio, cpu_time
from node import ActorSystem, DomainError, Entity, Run, command, job

FEW, MANY = 50, 950
EXTRA = 40  # jobs per sample; with `MANY`, they stay below the limit of 1,000
COMMANDS = 150  # per sample
DAY_S = 86_400.0
GUARD = 1.5
SHAPES = {
    "start": "starts",
    "enqueue": "enqueues under new keys",
    "queue": "enqueues twice under each of half as many keys",
    "check": "starts after `is_active` and `pending`",
    "mixed": "starts, each with a reminder and an outbox message",
}


class TrialError(DomainError):
    """Refuses a command whose jobs must not run."""


class Campaign(Entity[int], name="campaign"):
    trial_s = 0.0  # the CPU time per job of the last trial
    begun = asyncio.Semaphore(0)  # each job releases it before its wait

    @command
    def trial(self, shape: str, count: int) -> None:
        began = time.thread_time()
        for number in range(count):
            self._add(shape, number)
        Campaign.trial_s = (time.thread_time() - began) / count
        raise TrialError

    def _add(self, shape: str, number: int) -> None:
        key = f"job/{number // 2 if shape == 'queue' else number}"
        if shape in ("enqueue", "queue"):
            self.sleep.enqueue(key)
            return
        if shape == "check":
            assert not self.jobs.is_active(key)
            assert not self.jobs.pending(key)
        if shape == "mixed":
            other = self.context.entities(Campaign)["other"]
            self.reminders.once(key, DAY_S, self.touch.message())
            self.outbox.send(other, other.touch.message())
        if shape == "replace":
            assert self.jobs.cancel(key)
        self.sleep.start(key)

    @command
    def begin(self, keys: list[str], has_condition: bool) -> None:
        for key in keys:
            (self.wait if has_condition else self.sleep).start(key)

    @command
    def cancel(self, key: str) -> None:
        assert self.jobs.cancel(key)

    @command
    def touch(self) -> None:
        self.state += 1

    @job
    async def sleep(self, run: Run) -> None:
        Campaign.begun.release()
        await run.sleep("day", DAY_S)

    @job
    async def wait(self, run: Run) -> None:
        Campaign.begun.release()
        await run.wait("never", lambda: self.state < 0)


async def ratios(system: ActorSystem) -> AsyncIterator[Ratio]:
    campaigns = system.host(Campaign)
    for shape, text in SHAPES.items():
        many, few = (functools.partial(_trial, campaigns["new"], shape, n) for n in (MANY, FEW))
        note = f"one command {text}, per job among {MANY} and {FEW}"
        yield Ratio(f"jobs_{shape}", note, many, few, guard=GUARD)

    busy, calm = campaigns["busy"], campaigns["calm"]
    await _fill(busy, MANY)
    await _fill(calm, FEW)
    beside = f"beside {MANY} sleeping jobs and {FEW}"
    many, few = (functools.partial(_trial, e, "replace", n) for e, n in ((busy, MANY), (calm, FEW)))
    note = f"one command cancels and starts each job, among {MANY} and {FEW}"
    yield Ratio("jobs_replace", note, many, few, guard=GUARD)
    for name, text, work, units in (
        ("jobs_one_by_one", "a job's start, sleep and cancellation", _start_and_cancel, EXTRA),
        ("command_beside_sleeps", "a command", _touch, COMMANDS),
    ):
        costs = (cpu_time(functools.partial(work, each), units) for each in (busy, calm))
        yield Ratio(name, f"{text}, {beside}", *costs, guard=GUARD)

    waiting = campaigns["waiting"]
    await _fill(waiting, MANY, has_condition=True)
    costs = (cpu_time(functools.partial(_touch, each), COMMANDS) for each in (waiting, calm))
    note = f"a command that checks {MANY} conditions, and one that checks none"
    yield Ratio("command_beside_waits", note, *costs, guard=25.0)


async def _trial(campaign: Any, shape: str, count: int) -> float:
    with contextlib.suppress(TrialError):
        await campaign.trial(shape, count)
    return Campaign.trial_s


async def _fill(campaign: Any, count: int, *, has_condition: bool = False) -> None:
    await _begin(campaign, [f"job/{number}" for number in range(count)], has_condition)
    await asyncio.sleep(1.0)  # the jobs store their rests


async def _begin(campaign: Any, keys: list[str], has_condition: bool) -> None:
    await campaign.begin(keys, has_condition)
    for _ in keys:
        await Campaign.begun.acquire()


async def _start_and_cancel(campaign: Any) -> None:
    for number in range(EXTRA):
        await _begin(campaign, [f"extra/{number}"], has_condition=False)
    for number in range(EXTRA):
        await campaign.cancel(f"extra/{number}")


async def _touch(campaign: Any) -> None:
    for _ in range(COMMANDS):
        await campaign.touch()
