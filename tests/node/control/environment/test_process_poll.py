"""Process exit is observed without pidfds, and other optional OS functions may be missing."""

import asyncio
import errno
import io
import logging
import os
import subprocess
import sys

import pytest

from bench.harness.ports import free_ports
from examples.counter import Add, Counter
from gossip.membership import NodeId
from node import ActorSystem
from node.control.environment import process_poll
from node.control.environment.process_poll import POLL_S, PollingWatch
from node.control.environment.real import host_facts, real_environment
from singleton.events import SingletonStateChanged
from tests.node.control.environment.children import PEER, Ends, child, state_of, ticks
from tests.node.network.zeromq.stage import open_descriptors
from tests.style.sources import ROOT
from tests.support.waiting import PATIENCE_S


@pytest.fixture(params=[None, errno.ENOSYS, errno.EPERM], ids=["missing", "ENOSYS", "EPERM"])
def no_pidfd(request, monkeypatch):
    def refuse(_pid, _flags=0):
        raise OSError(request.param, os.strerror(request.param))

    if request.param is None:
        monkeypatch.delattr(os, "pidfd_open", raising=False)
    else:
        monkeypatch.setattr(os, "pidfd_open", refuse, raising=False)


@pytest.mark.linux("reads /proc")
@pytest.mark.parametrize("reaped", [False, True])
async def test_exit_is_reported_once_without_pidfd(no_pidfd, reaped):
    watch, ended = real_environment(loop=asyncio.get_running_loop()).processes, Ends()
    before = open_descriptors()
    with child() as process:
        assert watch.watch(PEER, process.pid, ticks(process), ended)
        await asyncio.sleep(2 * POLL_S)
        assert ended.count == 0
        process.kill()
        if reaped:
            process.wait()
        await ended.wait()
        await asyncio.sleep(2 * POLL_S)
    assert ended.count == 1
    assert open_descriptors() == before


@pytest.mark.linux("reads /proc")
async def test_an_emulated_process_announces_its_true_start_and_sees_itself_alive(
    monkeypatch, tmp_path
):
    """QEMU's user emulation answers a process that opens its own `stat` with an invented file."""

    def emulated(real_open):
        return lambda path, *more, **options: real_open(
            invented if str(path) in (own, "/proc/self/stat") else path, *more, **options
        )

    own, invented = f"/proc/{os.getpid()}/stat", tmp_path / "stat"
    stat = await asyncio.to_thread(subprocess.check_output, ["cat", own])
    seen_by_peers = int(stat.rpartition(b")")[2].split()[19])
    invented.write_text(f"{os.getpid()} (python) {'0 ' * 19}{seen_by_peers + 7} 0")
    monkeypatch.setattr(os, "open", emulated(os.open))
    monkeypatch.setattr(io, "open", emulated(io.open))
    assert host_facts().start_ticks == seen_by_peers

    watch, alive, replaced = PollingWatch(asyncio.get_running_loop()), Ends(), Ends()
    assert watch.watch(PEER, os.getpid(), seen_by_peers, alive)
    assert watch.watch(NodeId("127.0.0.1", 9, 9), os.getpid(), seen_by_peers - 1, replaced)
    await replaced.wait()  # The same poll has read both.
    watch.close()
    assert alive.count == 0


@pytest.mark.linux("reads /proc")
async def test_missing_process_and_reused_pid_count_as_exits():
    watch = PollingWatch(asyncio.get_running_loop())
    with child() as gone:
        gone_ticks = ticks(gone)
    with child() as other:
        for pid, start_ticks in ((gone.pid, gone_ticks), (other.pid, ticks(other) - 1)):
            ended = Ends()
            assert watch.watch(PEER, pid, start_ticks, ended)
            assert ended.count == 0
            await ended.wait()


@pytest.mark.linux("reads /proc")
async def test_process_whose_main_thread_exited_is_still_alive():
    code = (
        "import ctypes, sys, threading; threading.Thread(target=sys.stdin.read).start();"
        "ctypes.CDLL(None).pthread_exit(None)"
    )
    watch, ended = PollingWatch(asyncio.get_running_loop()), Ends()
    with child(code) as process:
        assert watch.watch(PEER, process.pid, ticks(process), ended)
        async with asyncio.timeout(PATIENCE_S):
            while state_of(process) != b"Z":
                await asyncio.sleep(0.01)
        await asyncio.sleep(3 * POLL_S)
        assert ended.count == 0
        process.kill()
        await ended.wait()


@pytest.mark.linux("reads /proc")
async def test_process_hidden_from_proc_is_not_taken_for_dead(monkeypatch):
    def hidden(path, _flags):
        raise FileNotFoundError(path)

    with child() as process, monkeypatch.context() as patch:
        start_ticks = ticks(process)
        patch.setattr(process_poll.os, "open", hidden)
        watch = PollingWatch(asyncio.get_running_loop())
        assert not watch.watch(PEER, process.pid, start_ticks, Ends())


@pytest.mark.linux("reads /proc")
async def test_unwatch_and_close_release_the_fallback(no_pidfd):
    watch, ended = real_environment(loop=asyncio.get_running_loop()).processes, Ends()
    before = open_descriptors()
    with child() as process:
        watch.watch(PEER, process.pid, ticks(process), ended)
        watch.unwatch(PEER)
        watch.watch(PEER._replace(uid=8), process.pid, ticks(process), ended)
        watch.close()
    await asyncio.sleep(2 * POLL_S)
    assert ended.count == 0
    assert open_descriptors() == before


@pytest.mark.linux("reads /proc")
@pytest.mark.slow
async def test_singleton_fails_over_without_pidfd(monkeypatch, caplog):
    """The hand-over timeout outlasts the test, so only an observed exit can end the wait."""
    monkeypatch.delattr(os, "pidfd_open", raising=False)
    seed = f"127.0.0.1:{free_ports(1)[0]}"
    flags = f"--port {seed.partition(':')[2]} --seed {seed} --hand-over-timeout-s 300"
    command = [sys.executable, "-m", "node", *flags.split(), "--app", "examples.counter:setup"]
    peer = await asyncio.create_subprocess_exec(*command, cwd=ROOT, stderr=subprocess.DEVNULL)
    try:
        async with ActorSystem(port=0, seeds=[seed], hand_over_timeout_s=300) as system:
            hosts_here = asyncio.Event()
            system.events.subscribe(
                SingletonStateChanged,
                lambda event: event.host == system.cluster.self_id and hosts_here.set(),
            )
            counter = system.cluster.singleton.start(type_name="counter", actor=Counter)
            await system.cluster.up(2, timeout_s=PATIENCE_S)
            assert await counter.ask(Add(5), 30) == 5
            peer.kill()
            await asyncio.wait_for(hosts_here.wait(), 30)
            assert await counter.ask(Add(1), 30) == 1
    finally:
        if peer.returncode is None:
            peer.kill()
        await peer.wait()
    assert [record.message for record in caplog.records if record.levelno >= logging.ERROR] == []
