"""Blocking jobs with real threads, which the simulator does not have."""

import asyncio
import contextlib
import logging
import os
import random
import sqlite3
import threading

import pytest

from lease.connections import shortages
from node import (
    BlockingClient,
    DeadActorError,
    Entity,
    JobEnded,
    Run,
    Settings,
    command,
    embed,
    job,
    on,
    query,
)
from node.jobs import threads
from node.testkit import World
from tests.support.task_limits import task_shortage
from tests.support.waiting import PATIENCE_S, block_until, until

pytestmark = [pytest.mark.slow, pytest.mark.core]
KEPT_SLOT, ABANDONED = "keeps its slot", "abandons a job's running thread"


class Work:
    """What the jobs do, and what has become of them."""

    def __init__(self):
        self.began = []
        self.ended = {}
        self.stopped = []
        self.go = threading.Event()
        self.body = self.hold

    def hold(self, _run):
        self.go.wait(2 * PATIENCE_S)

    def __call__(self, run, key):
        self.began.append(key)
        return self.body(run)


class Desk(Entity[None], name="threads-desk"):
    async def pre_start(self) -> None:
        if self.context.entity_id == "slow":
            self.plain.start("slow", "slow")
        await asyncio.sleep(0)

    def post_stop(self, reason) -> None:
        Desk.work.stopped.append(self.context.entity_id)

    @command
    def begin(self, method: str, keys: list[str]) -> None:
        for key in keys:
            getattr(self, method).enqueue(key, key)

    @command
    def disturb(self, how: str, key: str) -> None:
        if how == "cancel":
            self.jobs.cancel(key)
        elif how == "erase":
            self.erase()
        else:
            self.plain.enqueue(key, key)
            if how == "raise":
                raise RuntimeError
            self.context.passivate()

    @query
    def is_busy(self) -> bool:
        return any(self.jobs.pending(key) for key in "abc")

    @job(attempts=1, drain_s=PATIENCE_S)
    def plain(self, run: Run, key: str) -> None:
        return Desk.work(run, key)

    @job(attempts=1, drain_s=0)
    def undrained(self, run: Run, key: str) -> None:
        return Desk.work(run, key)

    @job(attempts=1, timeout_s=0.02, running_max=1)
    def timed(self, run: Run, key: str) -> None:
        return Desk.work(run, key)

    @job(attempts=2, timeout_s=0.02, backoff_s=0.01)
    def retried(self, run: Run, key: str) -> None:
        return Desk.work(run, key)

    @job(attempts=2, backoff_s=0.01)
    def twice(self, run: Run, key: str) -> None:
        return Desk.work(run, key)

    @job(attempts=1)
    async def stepped(self, run: Run, key: str) -> None:
        await run.step("work", asyncio.to_thread, Desk.work, run, key)

    @on(JobEnded)
    def ended(self, ended: JobEnded) -> None:
        Desk.work.ended[ended.key] = ended.outcome


@pytest.fixture
def work(monkeypatch):
    monkeypatch.setattr(threads, "THREADS_MAX", 1)
    monkeypatch.setattr(threads, "REPORT_S", 0.01)
    monkeypatch.setattr(Desk, "work", Work(), raising=False)
    yield Desk.work
    Desk.work.go.set()


@contextlib.asynccontextmanager
async def member(journal="memory:", **options):
    settings = Settings(port=0, found=True, journal=journal, shutdown_timeout_s=3 * PATIENCE_S)
    async with embed(settings, setup=lambda system: system.host(Desk, **options)) as system:
        yield system, system.entities(Desk)


def keys_logged(caplog, text):
    return [each.key for each in caplog.records if text in each.getMessage()]


async def test_jobs_get_their_threads_in_order(work):
    async with member() as (_, desks):
        await desks["many"].begin("plain", [*"abcde"])
        for key in "fgh":
            await desks[key].begin("plain", [key])
        work.go.set()
        await until(lambda: len(work.ended) == 8)
    assert work.began == [*"abcdefgh"]


async def test_a_stop_finishes_the_jobs_that_wait_for_a_thread(work, caplog):
    async with member() as (system, desks):
        drains = system._persistence.opened.job_tables.drains
        work.body = lambda _: block_until(lambda: drains.leave is not None)
        await desks["x"].begin("plain", [*"abcde"])
    assert work.began == [*"abcde"]
    assert not keys_logged(caplog, ABANDONED)


async def test_a_job_that_waits_for_a_thread_keeps_its_entity(work):
    async with member(idle_s=0.05) as (_, desks):
        for key in "abcdefgh":
            await desks[key].begin("plain", [key])
        await desks["idle"].begin("plain", [])
        await until(lambda: "idle" in work.stopped)
        stopped = list(work.stopped)
        work.go.set()
    assert stopped == ["idle"]


async def test_a_retry_that_waits_for_a_thread_keeps_its_count_through_a_crash(work, tmp_path):
    attempts = []

    def body(run):
        if work.began[-1] == "holds":
            return work.hold(run)
        attempts.append(run.attempt)
        raise OSError

    work.body = body
    async with member(f"sqlite:{tmp_path}/live.db") as (system, desks):
        await desks["x"].begin("twice", ["fails", "holds"])
        places = system._persistence.opened.job_tables.threads._places
        await until(lambda: "holds" in work.began and places.waiting)
        with contextlib.closing(sqlite3.connect(tmp_path / "live.db")) as live:
            live.execute("VACUUM INTO ?", [f"{tmp_path}/crashed.db"])
        work.go.set()
    attempts.clear()
    work.ended.clear()
    async with member(f"sqlite:{tmp_path}/crashed.db") as (_, desks):
        await desks["x"].is_busy()
        await until(lambda: "fails" in work.ended)
    assert attempts == [2]


@pytest.mark.linux("limits tasks")
async def test_jobs_wait_out_a_shortage_of_threads(work, caplog, monkeypatch):
    monkeypatch.setattr(threads, "THREADS_MAX", 3)
    work.go.set()
    async with member() as (system, desks):
        await desks["x"].is_busy()
        with task_shortage(os.getpid()):
            await desks["x"].begin("plain", [*"abcd"])
            await until(lambda: "no thread can start" in caplog.text or work.ended)
            await asyncio.sleep(1.5 * shortages.RETRY_S)
            await desks["x"].disturb("cancel", "b")
            assert not work.began
        await until(lambda: all(key in work.ended for key in "acd"))
        pool = system._persistence.opened.job_tables.threads
        assert [pool.reserve() for _ in range(4)] == [True] * 3 + [False]
    assert [work.ended[key] for key in "acd"] == ["done"] * 3
    assert sorted(work.began) == [*"acd"]
    assert caplog.text.count("no thread can start") == 1


@pytest.mark.linux("limits tasks")
async def test_a_crash_during_a_shortage_of_threads_uses_no_attempt(work, tmp_path, caplog):
    work.go.set()
    async with member(f"sqlite:{tmp_path}/live.db") as (_, desks):
        await desks["x"].begin("plain", [])
        with task_shortage(os.getpid()):
            await desks["x"].begin("plain", ["a"])
            await until(lambda: "no thread can start" in caplog.text)
            await desks["x"].begin("plain", ["b"])  # whose commit follows that of the wait
            with contextlib.closing(sqlite3.connect(tmp_path / "live.db")) as live:
                live.execute("VACUUM INTO ?", [f"{tmp_path}/crashed.db"])
    work.ended.clear()
    async with member(f"sqlite:{tmp_path}/crashed.db") as (_, desks):
        await desks["x"].is_busy()
        await until(lambda: "a" in work.ended)
    assert work.ended["a"] == "done"


async def test_a_job_of_pre_start_gets_a_thread(work):
    work.go.set()
    async with member() as (_, desks):
        await desks["slow"].begin("plain", ["a"])
        await until(lambda: work.ended == {"slow": "done", "a": "done"})


async def test_a_job_that_returns_a_coroutine_keeps_no_thread(work):
    work.body = lambda _: asyncio.Event().wait()
    async with member() as (_, desks):
        await desks["x"].begin("undrained", [str(number) for number in range(40)])
        await until(lambda: len(work.began) == 40)


def test_a_simulated_job_that_returns_a_coroutine_needs_no_thread(work):
    work.body = lambda _: asyncio.Event().wait()
    with World(seed=1, nodes="a", setup=[Desk]) as world:
        desk = world.until_all_up().client("web").entities(Desk)["x"]
        world.run(desk.begin("undrained", [str(number) for number in range(40)]), node="web")
        world.run_for(s=1)
        assert len(work.began) == 40


@pytest.mark.parametrize("seed", range(2))
async def test_no_thread_is_lost_or_gained(work, monkeypatch, seed):
    monkeypatch.setattr(threads, "THREADS_MAX", 4)
    dice, counts = random.Random(seed), []

    def body(_run):
        counts.append(pool.running)
        threading.Event().wait(0.015 * (len(counts) % 3))  # Some of these jobs time out.

    def act():
        desk, key = desks[str(dice.randrange(8))], dice.choice("abc")
        yield desk.begin(dice.choice(["plain", "timed", "retried"]), [key])
        if dice.random() < 0.6:
            (how,) = dice.choices(["cancel", "erase", "passivate", "raise"], [8, 1, 2, 1])
            yield desk.disturb(how, key)

    work.body = body
    async with member() as (system, desks), asyncio.timeout(2 * PATIENCE_S):
        pool = system._persistence.opened.job_tables.threads
        for _ in range(20):
            calls = [call for _ in range(dice.choice([2, 15])) for call in act()]
            await asyncio.gather(*calls, return_exceptions=True)
        while any([await desks[str(number)].is_busy() for number in range(8)]) or pool.running:
            await asyncio.sleep(0.02)
        assert [pool.reserve() for _ in range(5)] == [True] * 4 + [False]
    assert max(counts) <= 4


@pytest.mark.parametrize("is_granted", [False, True])
async def test_a_cancelled_wait_passes_its_thread_on(work, is_granted):
    async with member() as (system, _):
        pool = threads.JobThreads(system.runtime)
        assert pool.reserve()
        first, second = (asyncio.create_task(pool.acquire()) for _ in range(2))
        await asyncio.sleep(0)
        for act in (pool.release, first.cancel) if is_granted else (first.cancel, pool.release):
            act()
        await until(second.done)
        assert not pool.reserve()


async def test_a_timed_out_thread_is_reported_once_a_job_waits_for_its_slot(work, caplog):
    async with member() as (_, desks):
        await desks["x"].begin("timed", ["hung"])
        await until(lambda: work.ended)
        await asyncio.sleep(3 * threads.REPORT_S)  # The loop runs the report's timer first.
        assert not keys_logged(caplog, KEPT_SLOT)
        await desks["y"].begin("timed", ["waiting"])
        await until(lambda: keys_logged(caplog, KEPT_SLOT))
        assert work.began == keys_logged(caplog, KEPT_SLOT)[:1] == ["hung"]
        work.go.set()
        await until(lambda: "waiting" in work.began)


async def test_a_stop_names_the_thread_that_it_abandons_and_survives_the_log_handler(work):
    named = []

    class Raising(logging.Handler):
        def emit(self, record):
            if ABANDONED in record.getMessage():
                named.append((record.levelname, record.key))
                raise OSError

    logging.root.addHandler(handler := Raising())
    try:
        async with member() as (system, desks):
            journal = system._persistence.opened.client.journal
            for key in ("running", "waiting"):
                await desks[key].begin("undrained", [key])
            await until(lambda: work.began)
    finally:
        logging.root.removeHandler(handler)
    assert named == [("WARNING", "running")]
    assert journal._closed


async def test_an_ended_attempt_can_catch_the_error_of_its_blocking_call(work):
    errors = []

    def body(run):
        if run.attempt == 1:
            block_until(lambda: run.is_cancelled)
            try:
                client.entities(Desk)["y"].begin.options(key=run.key)("plain", [])
            except DeadActorError as error:
                errors.append(str(error))

    work.body = body
    async with member() as (system, desks):
        client = BlockingClient(seeds=[f"127.0.0.1:{system.cluster.self_id.port}"])
        try:
            await desks["x"].begin("retried", ["a"])
            await until(lambda: work.ended)
        finally:
            await asyncio.to_thread(client.close)
    (text,) = errors
    assert "run.is_cancelled" in text
