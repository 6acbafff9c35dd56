"""The crash guard, and the flags that a supervisor passes to its members."""

from __future__ import annotations

import asyncio
import dataclasses
import json
import os
from collections.abc import Callable
from pathlib import Path

import pytest
import uvloop

from lease import Lease, LeaseSettings, SqliteStore
from node.cli.parser import without_own_flags
from node.cli.supervisor import flags_of
from node.control.crash_guard.pipe import Report, parse
from node.control.crash_guard.releases import Guard, Reported
from node.errors import SettingsError
from node.settings.model import Settings
from tests.support.waiting import PATIENCE_S, until

TTL_S = 60.0


def lease_of(store: SqliteStore, owner: str = "dead") -> Lease:
    return Lease(store, LeaseSettings(name="x", owner=owner, ttl_s=TTL_S))


async def until_looked(guard: Guard, times: int) -> None:
    await until(lambda: guard.looks >= times)


async def test_dead_holders_record_is_freed_and_the_next_token_is_greater(
    tmp_path: Path,
) -> None:
    store = SqliteStore(tmp_path / "leases.db", request_timeout_s=PATIENCE_S)
    dead = Lease(store, LeaseSettings(name="x", owner="dead", ttl_s=60.0))
    assert await dead.acquire()
    token, told = dead.token, Reported(f"sqlite://{tmp_path}/leases.db", "x", dead.holder, 60.0)
    await dead.close()
    guard = Guard()
    giving_back = asyncio.ensure_future(guard.give_back(told))
    async with asyncio.timeout(TTL_S / 2):
        heir = Lease(store, LeaseSettings(name="x", owner="heir", ttl_s=60.0))
        while not await heir.acquire():
            await asyncio.sleep(0.01)
    assert heir.token is not None
    assert token is not None
    assert heir.token > token
    await until_looked(guard, guard.looks + 1)
    assert await heir.acquire(), "it looks again, and leaves others alone"
    giving_back.cancel()
    await heir.release()
    await guard.close()
    await store.close()


@pytest.mark.slow
async def test_late_write_of_a_dead_holder_is_freed_too(tmp_path: Path) -> None:
    store = SqliteStore(tmp_path / "leases.db", request_timeout_s=PATIENCE_S)
    dead = lease_of(store)
    told = Reported(f"sqlite://{tmp_path}/leases.db", "x", dead.holder, TTL_S)
    guard = Guard()
    giving_back = asyncio.ensure_future(guard.give_back(told))
    await until_looked(guard, 1)
    assert await dead.acquire()
    await dead.close()
    await until_looked(guard, guard.looks + 2)
    giving_back.cancel()
    record = await store.read("x")
    assert record is not None
    assert record.free
    await guard.close()
    await store.close()


async def test_records_of_others_are_never_touched(tmp_path: Path) -> None:
    """A restarted member with the same owner is another holder."""
    store = SqliteStore(tmp_path / "leases.db", request_timeout_s=PATIENCE_S)
    dead, again = lease_of(store), lease_of(store)
    assert await again.acquire()
    before = await store.read("x")
    guard = Guard()
    await guard.give_back(Reported(f"sqlite://{tmp_path}/leases.db", "x", dead.holder, 0.1))
    after = await store.read("x")
    assert before is not None
    assert after is not None
    assert after.holder == before.holder == again.holder
    assert again.check_alive()
    await again.release()
    await guard.close()
    await store.close()


async def test_guard_survives_an_unavailable_store(
    tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    guard = Guard()
    await guard.give_back(Reported(f"sqlite://{tmp_path}/no/such/leases.db", "x", "dead#1", 0.1))
    assert "cannot release the lease" in caplog.text
    await guard.close()


def test_reports_are_parsed_line_by_line(tmp_path: Path) -> None:
    reads, writes = os.pipe()
    store = SqliteStore(tmp_path / "leases.db", request_timeout_s=PATIENCE_S)
    lease = lease_of(store)
    Report(writes).add("sqlite:x", lease)
    os.close(writes)
    line = os.read(reads, 1000)
    assert parse(line) == Reported("sqlite:x", "x", lease.holder, TTL_S)
    os.close(reads)
    told = dataclasses.asdict(Reported("u", "n", "h", 1.0))
    for wrong in (b"", b"{}", b"[]", b"\xff", json.dumps(told | {"more": 1}).encode()):
        assert parse(wrong) is None


@pytest.mark.parametrize("loop", [asyncio.SelectorEventLoop, uvloop.new_event_loop])
def test_member_is_asked_once_to_leave_when_its_supervisor_has_exited(
    loop: Callable[[], asyncio.AbstractEventLoop], caplog: pytest.LogCaptureFixture
) -> None:
    reads, writes = os.pipe()
    leaves: list[bool] = []

    async def live() -> None:
        report = Report(writes)
        report.watch(asyncio.get_running_loop(), lambda: leaves.append(report.has_lost_supervisor))
        for _ in range(20):
            await asyncio.sleep(0)
        assert not caplog.records
        os.close(reads)
        await until(lambda: caplog.records)
        for _ in range(20):
            await asyncio.sleep(0)

    with asyncio.Runner(loop_factory=loop) as runner:
        runner.run(live())
    os.close(writes)
    (record,) = caplog.records
    assert record.levelname == "ERROR"
    assert "the supervisor has exited" in record.message
    assert leaves == [True]


def test_descriptor_must_be_a_writable_pipe(tmp_path: Path) -> None:
    reads, writes = os.pipe()
    with (tmp_path / "file").open("wb") as file:
        for wrong in (reads, file.fileno()):
            with pytest.raises(SettingsError, match=f"--guard-fd={wrong} is not a pipe"):
                Report(wrong)
    os.close(reads)
    os.close(writes)


def test_members_differ_by_ports_name_and_files() -> None:
    settings = Settings(
        port=100, data_port=200, http="127.0.0.1:300", name="m", history="/h", state_dir="/s",
        seeds=("127.0.0.1:100",),
    )  # fmt: skip
    assert flags_of(2, 5, settings, has_seeds=True) == [
        *("--port", "102", "--data-port", "202", "--http", "127.0.0.1:302", "--name", "m-2"),
        *("--history", "/h.2", "--state-dir", "/s/2"),
    ]
    alone = flags_of(0, 1, dataclasses.replace(settings, data_port=0), has_seeds=True)
    assert alone == ["--port", "100", "--http", "127.0.0.1:300"]


def test_members_without_seeds_join_the_first_member() -> None:
    settings = Settings(port=100, host="::1", seeds=("x:1",), keys=None, insecure=True)
    flags = flags_of(4, 5, settings, has_seeds=False)
    assert flags == ["--port", "104"] + [
        word for port in (100, 101, 102) for word in ("--seed", f"[::1]:{port}")
    ]


def test_supervisor_flags_are_not_passed_to_members() -> None:
    given = ["--port", "1", "--processes", "3", "--no-restart", "--name", "x", "--processes=4"]
    assert without_own_flags(given) == ["--port", "1", "--name", "x"]
