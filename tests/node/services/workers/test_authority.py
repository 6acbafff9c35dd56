"""Real workers of a real member, whose gate the tests open and close."""

import asyncio
import math
import os
import signal
from pathlib import Path

import pytest

from node import (
    ActorFailedError,
    ActorSystem,
    AuthorityLostError,
    Entity,
    Run,
    Workers,
    command,
    job,
)
from node.services.workers import process
from tests.node.services.workers.functions import obedient, stubborn, swallowing, wait_for
from tests.node.services.workers.watching import begun, block_until_dead, living
from tests.support.waiting import block_until, until

pytestmark = [
    pytest.mark.linux("workers need Linux"),
    pytest.mark.asyncio_versions,
    pytest.mark.slow,
    pytest.mark.core,
]

WORKERS = Workers(1)
TASKS = []
LIVING_AT_START = []


class SharedClient:
    def start(self, call):
        return asyncio.create_task(self.serve(call))

    async def serve(self, call):
        return await call


class Mill(Entity[None], name="workers.mill", shard_count=1):
    def pre_start(self):
        self.loop = asyncio.get_running_loop()
        LIVING_AT_START.append(set(living(map(int, filter(str.isdigit, os.listdir("/proc"))))))

    @command
    def fail(self) -> None:
        self.context.create_task(asyncio.sleep("a bug"), supervised=True)

    @command
    async def begin(self, how: str, function: str, folder: str) -> None:
        if how in ("step", "timed", "threaded", "handed"):
            getattr(self, how).start("job", function, folder)
            return
        call = WORKERS.run(FUNCTIONS[function], folder)
        if how == "handler":
            await call
        elif how == "detached":
            with self.context.detached():
                TASKS.append(asyncio.create_task(call))
        elif how == "shared":
            TASKS.append(SharedClient().start(call))
        elif how == "thread":
            handed = await asyncio.to_thread(asyncio.run_coroutine_threadsafe, call, self.loop)
            TASKS.append(asyncio.wrap_future(handed))
        else:
            TASKS.append((asyncio if how == "plain task" else self.context).create_task(call))

    @job(drain_s=0.1)
    async def step(self, run: Run, function: str, folder: str) -> None:
        await run.step("work", WORKERS.run, FUNCTIONS[function], folder)

    @job(attempts=2, timeout_s=0.5, backoff_s=[0.1])
    async def timed(self, run: Run, function: str, folder: str) -> None:
        await WORKERS.run(FUNCTIONS[function], folder)

    @job(attempts=1)
    def threaded(self, run: Run, function: str, folder: str) -> None:
        asyncio.run(WORKERS.run(os.getpid))

    @job(attempts=1, drain_s=0.1)
    def handed(self, run: Run, function: str, folder: str) -> str:
        call = WORKERS.run(FUNCTIONS[function], folder)
        return asyncio.run_coroutine_threadsafe(call, self.loop).result()


FUNCTIONS = {each.__name__: each for each in (obedient, stubborn, swallowing, wait_for)}


@pytest.fixture
async def system():
    LIVING_AT_START.clear()
    async with ActorSystem(port=0, found=True, journal="memory:") as started:
        yield started
    await asyncio.gather(*TASKS, return_exceptions=True)
    TASKS.clear()


async def begin(system, how, function, folder):
    mill = system.host(Mill)["a"]
    call = mill.begin.options(timeout_s=90)(how, function.__name__, str(folder))
    TASKS.append(asyncio.ensure_future(call))
    return await begun(folder)


async def end_authority(system, after_s=0.0):
    """Return once the keeper has been told. Timers run in order, so a stall changes nothing."""
    system.runtime.gate.extend(system.runtime.clock() + after_s)
    await asyncio.sleep(0.06)


@pytest.mark.parametrize("how", ["handler", "step", "own task", "plain task", "handed", "shared"])
async def test_a_call_dies_while_the_loop_is_blocked(system, tmp_path, how):
    """I-1190. The loop gets no turn after the gate has moved."""
    pids = await begin(system, how, stubborn, tmp_path)
    system.runtime.gate.extend(system.runtime.clock() + 0.2)
    block_until_dead(pids)


async def test_the_kernel_kills_when_the_keeper_is_stopped_too(system, tmp_path):
    pids = await begin(system, "own task", obedient, tmp_path)
    await end_authority(system, 1.0)
    stat = Path(f"/proc/{pids[0]}/stat")
    block_until(lambda: ") S " in stat.read_text(), "the keeper has read its deadlines")
    for pid in pids:
        os.kill(pid, signal.SIGSTOP)
    block_until_dead(pids)


async def test_a_keeper_that_lags_obeys_the_newest_deadlines(system, tmp_path):
    pids = await begin(system, "own task", stubborn, tmp_path)
    os.kill(pids[0], signal.SIGSTOP)
    await end_authority(system, 600)
    await end_authority(system, 1.0)
    os.kill(pids[0], signal.SIGCONT)
    block_until_dead(pids)


async def test_a_cancellation_does_not_postpone_the_kill(system, tmp_path, monkeypatch):
    monkeypatch.setattr(process, "CLEANUP_S", 600.0)
    pids = await begin(system, "own task", stubborn, tmp_path)
    await end_authority(system, 1.0)
    TASKS[-1].cancel()
    await asyncio.sleep(0.06)
    block_until_dead(pids)


async def test_a_renewal_that_a_pause_delays_saves_no_call(system, tmp_path, monkeypatch):
    def write_late(pipe, data, write=process._write):
        block_until((tmp_path / "cleaned").exists)
        return write(pipe, data)

    system.runtime.gate.grace_s = 5.0
    await begin(system, "own task", swallowing, tmp_path)
    await end_authority(system)
    monkeypatch.setattr(process, "_write", write_late)
    system.runtime.gate.extend(math.inf)
    with pytest.raises(AuthorityLostError):
        await TASKS[-1]


async def test_a_short_suspension_kills_nothing(system, tmp_path, monkeypatch):
    """A join closes the gate like this. The loop gets no turn after the gate has opened again."""
    folders = [tmp_path / how for how in ("step", "own task", "plain task", "shared", "detached")]
    monkeypatch.setitem(globals(), "WORKERS", Workers(len(folders)))
    gate = system.runtime.gate
    gate.grace_s = 5.0
    pids = []
    for folder in folders:
        folder.mkdir()
        pids += await begin(system, folder.name, obedient, folder)
    await end_authority(system, -math.inf)
    over_at = gate.clock() + gate.grace_s
    gate.extend(over_at + 600)
    block_until(lambda: gate.clock() > over_at)
    assert living(pids) == pids
    for folder in folders:
        (folder / "go").touch()
    assert (await asyncio.gather(*TASKS)).count("whole") == len(folders) - 1
    await system.entities(Mill)["a"].step.result("job")
    assert system.counters()["workers: kills"] == 0


async def test_a_result_after_the_interruption_is_dropped(system, tmp_path):
    system.runtime.gate.grace_s = 5.0
    await begin(system, "own task", swallowing, tmp_path)
    await end_authority(system)
    block_until((tmp_path / "cleaned").exists)
    system.runtime.gate.extend(math.inf)
    with pytest.raises(AuthorityLostError, match="swallowing was killed"):
        await TASKS[-1]
    assert system.counters()["workers: kills"] == 1
    assert await WORKERS.run(abs, -1) == 1


async def test_an_idle_worker_has_no_deadline(system, tmp_path):
    gate = system.runtime.gate
    _, worker = await begin(system, "own task", obedient, tmp_path)
    await end_authority(system, 3.0)
    (tmp_path / "go").touch()
    await TASKS[-1]
    await until(lambda: gate.clock() > gate.until + gate.grace_s)
    assert await WORKERS.run(os.getpid) == worker


async def test_a_detached_task_keeps_its_call(system, tmp_path):
    gate = system.runtime.gate
    gate.grace_s = 0.2
    await begin(system, "detached", obedient, tmp_path)
    await end_authority(system)
    await until(lambda: gate.clock() > gate.until + 2 * gate.grace_s)
    (tmp_path / "go").touch()
    assert await TASKS[-1] == "whole"


@pytest.mark.parametrize("how", ["step", "own task", "plain task", "handed"])
async def test_a_stop_ends_the_call(system, tmp_path, how):
    pids = await begin(system, how, stubborn, tmp_path)
    await system.leave()
    block_until_dead(pids)


@pytest.mark.parametrize("how", ["step", "own task", "thread"])
async def test_a_call_is_dead_before_a_restarted_instance_starts(system, tmp_path, how):
    _, *pids = await begin(system, how, stubborn, tmp_path)
    mill = system.entities(Mill)["a"]
    await mill.fail()
    await until(lambda: len(LIVING_AT_START) > 1)
    assert LIVING_AT_START[1].isdisjoint(pids[:2])


async def test_a_stop_runs_finally(tmp_path, long_cleanup):
    async with ActorSystem(port=0, found=True, journal="memory:", stop_timeout_s=20) as system:
        _, worker = await begin(system, "step", obedient, tmp_path)
    assert (tmp_path / "cleaned").exists()
    assert not living([worker])
    await TASKS.pop()


async def test_a_hung_job_fails_and_frees_its_worker(system, tmp_path):
    mill = system.host(Mill)["a"]
    await mill.begin("timed", "wait_for", str(tmp_path / "never"))
    with pytest.raises(ActorFailedError, match="TimeoutError"):
        await mill.timed.result("job")
    assert await asyncio.wait_for(WORKERS.run(abs, -1), 60) == 1


async def test_a_jobs_thread_cannot_escape_the_gate_with_its_own_loop(system):
    mill = system.host(Mill)["a"]
    await mill.begin("threaded", "", "")
    with pytest.raises(ActorFailedError, match=r"WrongThreadError.*`async def`"):
        await mill.threaded.result("job")


async def test_a_call_that_a_thread_hands_to_the_loop_returns_its_result(system, tmp_path):
    await begin(system, "handed", obedient, tmp_path)
    (tmp_path / "go").touch()
    assert await system.entities(Mill)["a"].handed.result("job") == "whole"


@pytest.mark.parametrize("how", ["thread", "shared"])
async def test_the_end_of_the_instance_is_an_error_for_a_caller_that_outlives_it(
    system, tmp_path, how
):
    await begin(system, how, obedient, tmp_path)
    await system.entities(Mill)["a"].fail()
    with pytest.raises(AuthorityLostError, match=r"has ended.*context\.detached"):
        await TASKS[-1]
