"""Calls in real worker processes, outside any actor."""

import asyncio
import gc
import os
import select
import signal
import sys
import threading
import traceback
from functools import partial

import pytest

from node import ActorSystem, WorkerError, Workers, WrongThreadError
from node.management.metrics import exposition
from node.services.workers import process
from tests.node.services.workers import functions
from tests.node.services.workers.functions import AwkwardError, fail, obedient, stubborn
from tests.node.services.workers.watching import begun, block_until_dead, living
from tests.support.waiting import until

pytestmark = [pytest.mark.linux("workers need Linux"), pytest.mark.asyncio_versions]


async def cancel(task):
    task.cancel()
    with pytest.raises(asyncio.CancelledError):
        await task


async def test_values_of_any_size_go_both_ways_in_one_reused_worker():
    workers = Workers(3, setup=functions.set_up)
    pid = await workers.run(os.getpid)
    assert pid != os.getpid()
    assert await workers.run(dict, function=1, workers=2) == {"function": 1, "workers": 2}
    assert await workers.run(bytes.upper, b"a" * 5_000_000) == b"A" * 5_000_000
    assert await workers.run(functions.setups) == [pid]


async def test_an_exception_returns_with_the_workers_traceback():
    with pytest.raises(KeyError, match="missing") as raised:
        await Workers(1).run(fail, KeyError, "missing")
    assert "raise kind(*args)" in "".join(traceback.format_exception(raised.value))


async def test_an_exception_with_its_own_constructor_keeps_its_class_and_text():
    workers = Workers(1)
    with pytest.raises(AwkwardError, match=r"^7 seven$") as raised:
        await workers.run(fail, AwkwardError, 7, "seven")
    assert raised.value.code == 7
    with pytest.raises(functions.MissingError, match=r"^order 1 is missing$"):
        await workers.run(fail, functions.MissingError, 1)
    with pytest.raises(FileNotFoundError) as raised:
        await workers.run(open, "/missing")
    assert raised.value.filename == "/missing"


async def test_bad_calls_get_clear_errors_and_keep_their_worker():
    def in_script():
        pass

    in_script.__module__ = "__main__"
    workers = Workers(1)
    pid = await workers.run(os.getpid)
    for call, kind, text in [
        ([lambda: 0], TypeError, "<lambda>.*top level"),
        ([in_script], TypeError, "main script"),
        ([asyncio.sleep, 0], TypeError, "sleep is async"),
        ([7], TypeError, "without calling"),
        ([repr, threading.Lock()], TypeError, "cannot pickle the call of repr"),
        ([repr, AwkwardError(7, "seven")], TypeError, "cannot load.*AwkwardError"),
        ([threading.RLock], WorkerError, "cannot pickle the result of RLock"),
        ([AwkwardError, 7, "seven"], WorkerError, "cannot unpickle the result"),
        ([functions.fail_with_a_module], WorkerError, "ValueError: <module"),
        ([sys.exit, 2], WorkerError, "SystemExit: 2"),
        ([fail, asyncio.CancelledError], WorkerError, "CancelledError"),
    ]:
        with pytest.raises(kind, match=text):
            await workers.run(*call)
        assert await workers.run(os.getpid) == pid


@pytest.mark.parametrize("option", [{"size": 0}, {"size": "4"}, {"calls_max": 0}, {"setup": "a.b"}])
def test_an_invalid_option_is_named(option):
    with pytest.raises((TypeError, ValueError), match=f"invalid {next(iter(option))}"):
        Workers(**{"size": 1} | option)


async def test_another_platform_is_refused_only_at_a_call(monkeypatch):
    monkeypatch.setattr(sys, "platform", "darwin")
    workers = Workers(1)
    with pytest.raises(WorkerError, match=r"need Linux.*darwin"):
        await workers.run(os.getpid)


async def test_the_pool_recovers_from_failed_starts(tmp_path, monkeypatch):
    workers = Workers(1, setup=partial(os.stat, tmp_path / "settings"))
    with monkeypatch.context() as patched:
        patched.setattr(sys, "executable", str(tmp_path / "python"))
        with pytest.raises(WorkerError, match=r"could not start.*No such file"):
            await workers.run(abs, -1)
    with pytest.raises(WorkerError, match=r"setup.*FileNotFoundError") as raised:
        await workers.run(abs, -1)
    assert "Traceback" in str(raised.value.__cause__)
    (tmp_path / "settings").touch()
    assert await workers.run(abs, -1) == 1


async def test_a_setup_that_hangs_is_ended(monkeypatch):
    monkeypatch.setattr(process, "START_S", 0.2)
    with pytest.raises(WorkerError, match="took more than"):
        await Workers(1, setup=signal.pause).run(abs, -1)


async def test_a_starting_worker_survives_a_cancellation(tmp_path):
    workers = Workers(1, setup=partial(functions.set_up, tmp_path))
    call = asyncio.create_task(workers.run(os.mkdir, tmp_path / "called"))
    _, worker = await begun(tmp_path)
    await cancel(call)
    (tmp_path / "go").touch()
    assert await workers.run(functions.setups) == [worker]
    assert not (tmp_path / "called").exists()


@pytest.mark.parametrize(
    ("setup", "stays"), [(functions.set_up, True), (functions.fail_to_set_up_once, False)]
)
async def test_only_a_ready_worker_outlasts_the_limit_of_its_start(
    tmp_path, monkeypatch, setup, stays
):
    monkeypatch.setattr(process, "READY_CHECK_S", 0.01)
    workers = Workers(1, setup=partial(setup, tmp_path))
    call = asyncio.create_task(workers.run(os.getpid))
    _, worker = await begun(tmp_path)
    await cancel(call)
    (tmp_path / "go").touch()
    (starting,) = workers._pool._idle
    replies = select.poll()
    replies.register(starting._socket, select.POLLIN)
    await until(lambda: replies.poll(0), "the worker has replied")
    await asyncio.sleep(2 * process.READY_CHECK_S)  # timers run in order
    monkeypatch.setattr(process, "now", lambda now=process.now: now() + process.START_S)
    assert (await workers.run(os.getpid) == worker) is stays


async def test_a_crash_fails_only_its_own_call_and_is_counted(tmp_path):
    workers = Workers(2)
    async with ActorSystem() as system:
        assert b"tenure_workers" not in exposition(system)
        healthy = asyncio.create_task(workers.run(obedient, tmp_path))
        await begun(tmp_path)
        with pytest.raises(WorkerError, match="segfault has died of SIGSEGV"):
            await workers.run(functions.segfault)
        with pytest.raises(WorkerError, match="exited with code 5"):
            await workers.run(os._exit, 5)
        assert not healthy.done()
        await cancel(healthy)
        for line in ("calls_total 3.0", "crashes_total 2.0", "kills_total 1.0"):
            assert f"tenure_workers_{line}" in exposition(system).decode()


async def test_a_worker_that_died_while_idle_is_replaced():
    workers = Workers(1)
    keeper = await workers.run(os.getppid)
    os.kill(await workers.run(os.getpid), signal.SIGKILL)
    block_until_dead([keeper])
    assert await workers.run(abs, -1) == 1


async def test_a_worker_is_replaced_after_its_calls_and_leaves_nothing():
    workers = Workers(1, calls_max=2)
    gc.collect()
    before = set(os.listdir("/proc/self/fd"))
    keepers = [await workers.run(os.getppid) for _ in range(4)]
    assert keepers[0] == keepers[1] != keepers[2] == keepers[3]
    await until(lambda: not any(os.path.exists(f"/proc/{pid}") for pid in keepers), "no zombie")
    assert len(os.listdir("/proc/self/fd")) <= len(before)


async def test_calls_beyond_the_size_wait_in_order():
    workers = Workers(1)
    ended = []

    async def call(number):
        ended.append((number, await workers.run(os.getpid)))

    tasks = [asyncio.create_task(call(number)) for number in range(5)]
    await asyncio.sleep(0)
    await cancel(tasks.pop(2))
    await asyncio.gather(*tasks)
    assert ended == [(number, ended[0][1]) for number in (0, 1, 3, 4)]


async def test_coroutines_that_the_gate_closes_give_their_place_back():
    workers = Workers(1)
    calls = [workers.run(signal.pause) for _ in range(3)]
    for call in calls:
        call.send(None)
    for call in calls:
        call.close()
    assert await asyncio.wait_for(workers.run(abs, -1), 60) == 1


async def test_a_cancellation_runs_finally(tmp_path, long_cleanup):
    workers = Workers(1)
    await workers.run(signal.signal, signal.SIGINT, signal.SIG_IGN)
    call = asyncio.create_task(workers.run(obedient, tmp_path))
    await begun(tmp_path)
    await cancel(call)
    assert (tmp_path / "cleaned").exists()
    assert await workers.run(abs, -1) == 1


@pytest.mark.parametrize("function", [stubborn, functions.nested])
async def test_a_cancelled_call_returns_once_its_processes_are_dead(tmp_path, function):
    call = asyncio.create_task(Workers(1).run(function, tmp_path))
    _, *pids = await begun(tmp_path)
    await asyncio.wait_for(cancel(call), 60)
    assert living(pids) == []


async def test_a_second_cancellation_kills_without_the_keeper(tmp_path, long_cleanup):
    call = asyncio.create_task(Workers(1).run(stubborn, tmp_path, [False]))
    keeper, *pids = await begun(tmp_path)
    os.kill(keeper, signal.SIGSTOP)
    try:
        call.cancel()
        await asyncio.sleep(0)
        await cancel(call)
        block_until_dead(pids)
    finally:
        os.kill(keeper, signal.SIGCONT)


async def test_a_worker_dies_with_its_keeper(tmp_path):
    call = asyncio.create_task(Workers(1).run(stubborn, tmp_path, [False]))
    keeper, *pids = await begun(tmp_path)
    os.kill(keeper, signal.SIGKILL)
    block_until_dead(pids)
    with pytest.raises(WorkerError, match="SIGKILL"):
        await call


async def test_sigterm_spares_a_call_but_not_its_children(tmp_path):
    workers = Workers(1)
    call = asyncio.create_task(workers.run(obedient, tmp_path))
    for pid in await begun(tmp_path):
        os.kill(pid, signal.SIGTERM)
    (tmp_path / "go").touch()
    assert await call == "whole"
    assert await workers.run(functions.terminate_children) == (-signal.SIGTERM, -signal.SIGTERM)


async def test_a_function_that_forks_replies_once():
    workers = Workers(1)
    assert await workers.run(os.fork) > 0
    assert [await workers.run(abs, -number) for number in range(50)] == list(range(50))


async def test_a_second_running_loop_is_refused():
    workers = Workers(1)
    await workers.run(abs, -1)
    with pytest.raises(WrongThreadError, match="one event loop"):
        await asyncio.to_thread(asyncio.run, workers.run(abs, -1))


def test_processes_end_with_a_change_of_loop_and_with_their_pool():
    workers = Workers(1)
    first, second = [asyncio.run(workers.run(os.getpid)) for _ in range(2)]
    block_until_dead([first])
    assert living([second])
    del workers
    block_until_dead([second])


@pytest.mark.dev_extra
@pytest.mark.core
async def test_djangos_connections_close_after_each_call(tmp_path):
    from django.db import OperationalError

    workers = Workers(1, setup=partial(functions.set_up_django, tmp_path / "db"))
    assert [await workers.run(functions.query, "SELECT 1") for _ in range(2)] == [False, False]
    with pytest.raises(OperationalError):
        await workers.run(functions.query, "SELECT missing")
    assert not await workers.run(functions.query, "SELECT 1")
