"""The production environment: clock, host facts, process watching and the state store."""

from __future__ import annotations

import asyncio
import logging
import os
import random
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import pytest

from gossip.lineage import Lineage
from gossip.membership import NodeId
from lease.host_clock import boot_time_s, clock_identity
from node.control.discovery.state_dir import FileStateStore, MemoryStateStore, check_state_dir
from node.control.environment import real as zmq_environment
from node.control.environment.interface import StateStore
from node.control.environment.process_poll import PollingWatch
from node.control.environment.real import PidfdWatch, host_facts, real_environment, start_ticks_of
from node.errors import SettingsError
from node.network.zeromq.transport import ZmqTransport
from tests.node.control.environment.children import PEER, Ends, child, state_of, ticks
from tests.node.network.zeromq.stage import on_both_loops, open_descriptors

# Clock and host facts


@pytest.mark.linux("reads /proc")
def test_clock_counts_seconds_since_boot() -> None:
    before_s = boot_time_s()
    uptime_s = float(Path("/proc/uptime").read_text().split()[0])
    assert before_s - 1.0 < uptime_s < boot_time_s() + 1.0


def test_clock_is_monotonic() -> None:
    instants = [boot_time_s() for _ in range(1000)]
    assert instants == sorted(instants)


@pytest.mark.linux("reads /proc")
def test_host_facts_describe_this_process() -> None:
    facts = host_facts()
    assert facts.pid == os.getpid()
    assert facts.start_ticks == start_ticks_of(os.getpid())
    started_s = facts.start_ticks / os.sysconf("SC_CLK_TCK")
    assert 0 < started_s < boot_time_s()
    boot_id = facts.boot_id.partition("/")[0]
    assert boot_id == Path("/proc/sys/kernel/random/boot_id").read_text().strip()
    assert facts.boot_id == clock_identity()
    assert facts.net_ns == Path("/proc/self/ns/net").stat().st_ino
    assert facts.pid_ns == Path("/proc/self/ns/pid").stat().st_ino
    assert facts == host_facts()


def test_one_unreadable_fact_empties_all_facts(monkeypatch: pytest.MonkeyPatch) -> None:
    """Incomplete facts must never match those of another process."""
    monkeypatch.setattr(zmq_environment, "start_ticks_of", lambda _: None)
    facts = host_facts()
    assert (facts.boot_id, facts.net_ns, facts.pid_ns, facts.start_ticks) == ("", 0, 0, 0)
    assert facts.pid == os.getpid()


@pytest.mark.linux("reads /proc")
def test_start_time_is_parsed_despite_parentheses_in_the_process_name() -> None:
    name = "a) R (1 2 3"
    code = (
        f"import sys; open('/proc/self/comm', 'w').write({name!r})\n"
        "print(flush=True); sys.stdin.read()"
    )
    with child(code) as process:
        before = start_ticks_of(process.pid)
        assert process.stdout is not None
        process.stdout.readline()
        assert Path(f"/proc/{process.pid}/comm").read_text().strip() == name
        assert before is not None
        assert start_ticks_of(process.pid) == before


def test_missing_process_has_no_start_time() -> None:
    with child() as process:
        pid = process.pid
    assert start_ticks_of(pid) is None


# Process exit


def process_watch() -> PidfdWatch:
    """Poll only if this Python has no pidfds, so that the fallback hides no fault of theirs."""
    loop = asyncio.get_running_loop()
    return PidfdWatch(loop, None if hasattr(os, "pidfd_open") else PollingWatch(loop))


@pytest.mark.linux("reads /proc")
@on_both_loops
async def test_killed_process_is_reported_once_even_as_a_zombie() -> None:
    watch, ended = process_watch(), Ends()
    before = open_descriptors()
    with child() as process:
        assert watch.watch(PEER, process.pid, ticks(process), ended)
        await asyncio.sleep(0)
        assert ended.count == 0
        process.kill()
        await ended.wait()
        assert state_of(process) == b"Z"
        again = Ends()
        assert watch.watch(PEER, process.pid, ticks(process), again)
        assert again.count == 0  # never from within the call
        await again.wait()
    assert (ended.count, again.count) == (1, 1)
    assert open_descriptors() == before


@pytest.mark.linux("reads /proc")
@on_both_loops
async def test_missing_process_or_reused_pid_counts_as_exited() -> None:
    watch = process_watch()
    before = open_descriptors()
    with child() as gone:
        gone_ticks = ticks(gone)
    with child() as other:
        for pid, start_ticks in ((gone.pid, gone_ticks), (other.pid, ticks(other) - 1)):
            ended = Ends()
            assert watch.watch(PEER, pid, start_ticks, ended)
            assert ended.count == 0
            await ended.wait()
            assert ended.count == 1
    assert open_descriptors() == before


@pytest.mark.linux("reads /proc")
@on_both_loops
async def test_unwatched_process_is_not_reported() -> None:
    watch, ended, reported = process_watch(), Ends(), Ends()
    before = open_descriptors()
    with child() as process:
        start_ticks = ticks(process)
        watch.watch(PEER, process.pid, start_ticks, ended)
        watch.unwatch(PEER)
        watch.watch(PEER, process.pid, start_ticks - 1, ended)
        watch.unwatch(PEER)
        watch.unwatch(PEER)
        watch.watch(PEER, process.pid, start_ticks, ended)
        watch.watch(PEER, process.pid, start_ticks, reported)  # replaces the one before
        process.kill()
        await reported.wait()
        await asyncio.sleep(0)
        watch.watch(PEER, os.getpid(), host_facts().start_ticks, ended)
        watch.watch(PEER._replace(uid=8), process.pid, start_ticks, ended)
        watch.close()
        await asyncio.sleep(0)
    assert (ended.count, reported.count) == (0, 1)
    assert open_descriptors() == before


def no_pidfd(_pid: int) -> int:
    raise OSError(38, "Function not implemented")


def no_start(_pid: int) -> None:
    return None


@pytest.mark.linux("reads /proc")
@on_both_loops
@pytest.mark.parametrize(
    ("module", "name", "replacement"),
    [(os, "pidfd_open", no_pidfd), (zmq_environment, "start_ticks_of", no_start)],
)
async def test_unobservable_process_cannot_be_watched(
    monkeypatch: pytest.MonkeyPatch, module: object, name: str, replacement: Callable[[int], None]
) -> None:
    """An old kernel or a hidden /proc must never look like an exit."""
    watch, ended = PidfdWatch(asyncio.get_running_loop()), Ends()
    before = open_descriptors()
    with child() as process:
        start_ticks = ticks(process)
        monkeypatch.setattr(module, name, replacement, raising=module is not os)
        assert not watch.watch(PEER, process.pid, start_ticks, ended)
        monkeypatch.undo()
        await asyncio.sleep(0)
    assert ended.count == 0
    assert open_descriptors() == before


@on_both_loops
async def test_empty_facts_cannot_be_watched() -> None:
    watch, ended = PidfdWatch(asyncio.get_running_loop()), Ends()
    assert not watch.watch(PEER, 0, 5, ended)
    assert not watch.watch(PEER, os.getpid(), 0, ended)


# State store

ADDRESSES = ("10.0.0.5:25520", "[::1]:25521", "node-1.svc:25520")


@pytest.mark.parametrize("kind", ["memory", "file"])
def test_state_store_round_trips(kind: str, tmp_path: Path) -> None:
    store: StateStore = (
        MemoryStateStore() if kind == "memory" else FileStateStore(tmp_path / "new", "c/25520")
    )
    assert store.load() == ()
    store.save(ADDRESSES)
    assert store.load() == ADDRESSES
    store.save(ADDRESSES[:1])
    assert store.load() == ADDRESSES[:1]
    store.save(())
    assert store.load() == ()


def test_state_file_persists_without_temporary_files(tmp_path: Path) -> None:
    FileStateStore(tmp_path, "c/25520").save(ADDRESSES)
    assert FileStateStore(tmp_path, "c/25520").load() == ADDRESSES
    assert len(list(tmp_path.iterdir())) == 1


def test_every_key_has_its_own_file(tmp_path: Path) -> None:
    """No cluster name collides with another's file or escapes the directory (I-121)."""
    keys = ["a/1", "a_1", "a_2f_1", "../a", "A/1", "ä", "a b", "a\0b", "x" * 60]
    stores = [FileStateStore(tmp_path, key) for key in keys]
    assert len({store.path for store in stores}) == len(keys)
    assert {store.path.parent for store in stores} == {tmp_path}
    for number, store in enumerate(stores):
        store.save((f"h:{number + 1}",))
    assert [store.load() for store in stores] == [(f"h:{n + 1}",) for n in range(len(keys))]


@pytest.mark.parametrize(
    "damaged",
    [
        b"",
        b"{",
        b"\xff\xfe",
        b"[]",
        b"null",
        b'{"format": 2, "key": "c", "members": []}',
        b'{"format": 1, "key": "another", "members": []}',
        b'{"format": 1, "key": "c"}',
        b'{"format": 1, "key": "c", "members": "h:1"}',
        b'{"format": 1, "key": "c", "members": [1]}',
        b'{"format": 1, "key": "c", "members": [""]}',
        b'{"format": 1, "key": "c", "members": ["' + b"x" * 301 + b'"]}',
        b'{"format": 1, "key": "c", "members": [' + b'"h:1",' * 10_001 + b'"h:1"]}',
        b'{"format": 1, "key": "c", "members": ["no port"]}',
        b'{"format": 1, "key": "c", "members": [], "lineage": []}',
        b'{"format": 1, "key": "c", "members": [], "lineage": {"removals": 1}}',
        b"[" * 100_000,
        b" " * (1024 * 1024 + 1),
    ],
)
def test_damaged_file_is_reported_as_incomplete_and_preserved(
    damaged: bytes, tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    store = FileStateStore(tmp_path, "c")
    store.path.write_bytes(damaged)
    assert store.recall() == ((), Lineage(is_incomplete=True))
    assert [record.levelname for record in caplog.records] == ["WARNING"]
    assert vars(caplog.records[0])["path"] == str(store.path)
    store.save(ADDRESSES)
    assert store.recall() == (ADDRESSES, Lineage())
    assert store.path.with_suffix(".damaged").read_bytes() == damaged


def test_loading_random_bytes_never_raises(
    tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    caplog.set_level(logging.CRITICAL)
    rng = random.Random(3)
    store = FileStateStore(tmp_path, "c")
    store.save(ADDRESSES, Lineage(7, 2, (1, 2, 3), (NodeId("10.0.0.5", 25520, 1),)))
    good = store.path.read_bytes()
    for _ in range(100):
        cut = rng.randrange(len(good))
        store.path.write_bytes(good[:cut] + rng.randbytes(rng.randint(0, 5)) + good[cut + 1 :])
        assert isinstance(store.load(), tuple)


def test_failed_save_is_logged_and_keeps_the_old_file(
    tmp_path: Path, caplog: pytest.LogCaptureFixture, monkeypatch: pytest.MonkeyPatch
) -> None:
    store = FileStateStore(tmp_path, "c")
    store.save(ADDRESSES)

    def full(_descriptor: int) -> None:
        raise OSError(28, "No space left on device")

    monkeypatch.setattr(os, "fsync", full)
    store.save(("other:1",))
    assert "cannot save the member list" in caplog.text
    assert sorted(tmp_path.iterdir()) == [store.path, store.path.with_suffix(".stale")]
    assert store.load() == ADDRESSES
    assert store.recall().lineage.is_incomplete
    monkeypatch.undo()
    store.save(("other:1",))
    assert store.load() == ("other:1",)
    assert not store.recall().lineage.is_incomplete


def test_state_directory_that_is_a_file_only_logs(
    tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    (tmp_path / "taken").write_text("")
    store = FileStateStore(tmp_path / "taken", "c")
    store.save(ADDRESSES)
    assert store.load() == ()
    assert [record.levelname for record in caplog.records] == ["WARNING", "WARNING"]


@pytest.mark.parametrize("below", ["", "deeper"])
def test_unwritable_state_directory_aborts_startup(tmp_path: Path, below: str) -> None:
    """A warning at the first save would be noticed only after the restart that needs it."""
    taken = tmp_path / "taken"
    taken.write_text("")
    with pytest.raises(SettingsError, match=r"state_dir=.* is not writable .*: use a direc"):
        check_state_dir(taken / below)
    check_state_dir(tmp_path / "new" / "deep")
    assert list((tmp_path / "new" / "deep").iterdir()) == []


# Assembly


@on_both_loops
async def test_real_environment_uses_the_real_components(tmp_path: Path) -> None:
    environment = real_environment(
        loop=asyncio.get_running_loop(), port=0, state_dir=tmp_path, cluster_name="c"
    )
    assert isinstance(environment.transport, ZmqTransport)
    assert isinstance(environment.processes, PidfdWatch)
    assert isinstance(environment.state, FileStateStore)
    assert environment.host == host_facts()
    assert boot_time_s() <= environment.clock() <= boot_time_s()
    await environment.transport.bind()
    assert environment.transport.control_port > 0
    await environment.transport.close()


@pytest.mark.linux("reads /proc")
@on_both_loops
async def test_without_a_port_there_are_no_sockets() -> None:
    before = open_descriptors()
    environment = real_environment(loop=asyncio.get_running_loop())
    assert environment.transport is None
    assert isinstance(environment.state, MemoryStateStore)
    assert open_descriptors() == before
    with pytest.raises(SettingsError, match="host="):
        real_environment(loop=asyncio.get_running_loop(), host="*", port=0)


@on_both_loops
async def test_environments_have_independent_random_numbers() -> None:
    """Two nodes with one uid would be one member."""
    loop = asyncio.get_running_loop()
    draws = {real_environment(loop=loop).rng.getrandbits(64) for _ in range(20)}
    assert len(draws) == 20


@pytest.mark.slow
def test_import_loads_no_unneeded_modules() -> None:
    code = (
        "import sys, node.control.environment.real\n"
        "print(*sorted({name.partition('.')[0] for name in sys.modules}))"
    )
    loaded = subprocess.run(
        [sys.executable, "-c", code], capture_output=True, text=True, check=True
    ).stdout.split()
    assert not {"aiohttp", "prometheus_client", "kubernetes_asyncio", "rich"} & set(loaded)
