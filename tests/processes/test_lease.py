"""A leased singleton with real members and a real store: crash, outage, pause and leave."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
from collections.abc import Sequence
from contextlib import closing
from pathlib import Path

import pytest

from bench.harness.processes import Member, Members
from bench.harness.stores import SqliteFile
from lease.connections.file_locks import FileLocks
from node.system.history import boottime_s
from tests.conftest import loop_name
from tests.processes.outputs import ask
from tests.support.waiting import PATIENCE_S

pytestmark = pytest.mark.slow

TTL_S = 8.0  # outlasts a stall of the holder on a busy machine
RETRY_S = 0.5
LATE_MAX_S = RETRY_S + 1.0
SINGLETON = "counter"


def start(members: Members, tmp_path: Path, ttl_s: float = TTL_S, flags=()) -> list[Member]:
    """Start three members that share one store."""
    arguments = (
        *("--lease", f"sqlite://{tmp_path}/leases.db", *flags),
        *("--lease-ttl-s", str(ttl_s), "--acquire-retry-interval-s", str(RETRY_S)),
        *("--hand-over-timeout-s", "2"),
    )
    three = members.start_three(http=True, arguments=arguments)
    members.wait_all_up(three)
    # A member without an agreed view cannot decide, so an earlier fault would down all.
    members.wait(
        "all know an agreed view",
        lambda: all(ask(one, "/cluster")["downing"]["agreed_members"] == 3 for one in three),
    )
    return three


def events(members: Sequence[Member], since_s: float) -> list[tuple[float, str, str]]:
    found = [
        (line.at_s, member.name, line.event)
        for member in members
        for line in member.history()
        if line.singleton == SINGLETON and line.at_s >= since_s
    ]
    return sorted(found)


def explanation(member: Member) -> str:
    """Return the member's explanation of its singletons' state."""
    return " ".join(row["explain"] for row in ask(member, "/singletons"))


def pause_outside_a_write(member: Member, store: Path) -> None:
    """A member that was paused in a write would keep the store locked for all."""
    locks = FileLocks(str(store))
    with closing(locks), locks.exclusive(PATIENCE_S), SqliteFile(store).outage():
        member.signal(signal.SIGSTOP)
        os.waitid(os.P_PID, member.process.pid, os.WSTOPPED)


@pytest.mark.linux("the kernel must prove a crash")
def test_successor_waits_for_the_ttl_of_a_killed_host_and_no_longer(tmp_path: Path) -> None:
    """The best of three counts, because a stall can delay any one."""
    late_s = []
    for attempt in "123":
        (tmp_path / attempt).mkdir()
        with Members(tmp_path / attempt, loop=loop_name()) as members:
            late_s.append(take_over(members, tmp_path / attempt))
        if late_s[-1] < LATE_MAX_S:
            break
    assert min(late_s) < LATE_MAX_S


def take_over(members: Members, tmp_path: Path) -> float:
    """Kill the host, and return how long after its lease expired the successor started."""
    three = start(members, tmp_path)
    host = members.host_of(SINGLETON)
    (lease,) = ask(host, "/leases")
    assert (lease["held_by_us"], lease["name"]) == (True, "tenure/singleton/counter")
    at_s = members.end(host, signal.SIGKILL)
    members.wait_end(host)
    expiry_s = SqliteFile(tmp_path / "leases.db").expiry_s()
    assert expiry_s <= boottime_s() + TTL_S
    other = members.host_of(SINGLETON, but=[host])
    started_at, _, _ = next(each for each in events(three, at_s) if each[2] == "started")
    assert started_at >= expiry_s
    (later,) = [row for row in ask(other, "/leases") if row["held_by_us"]]
    assert int(later["token"]) > int(lease["token"])
    recorded = {line.token for line in other.seen("started", singleton=SINGLETON)}
    assert recorded == {later["token"]}
    shown = subprocess.run(
        [sys.executable, "-m", "node", "status", "--http", str(other.http)],
        capture_output=True, text=True, timeout=PATIENCE_S, check=True,
    ).stdout  # fmt: skip
    assert "leases" in shown
    assert later["token"] in shown
    return started_at - expiry_s


def test_graceful_leave_releases_the_lease_before_its_ttl(members: Members, tmp_path: Path) -> None:
    three = start(members, tmp_path, ttl_s=10 * PATIENCE_S)
    host = members.host_of(SINGLETON)
    at_s = boottime_s()
    host.process.send_signal(signal.SIGTERM)
    members.host_of(SINGLETON, but=[host])
    assert members.wait_end(host) == 0
    stopped = next(each for each in events(three, at_s) if each[2] == "stopped")
    started = next(each for each in events(three, at_s) if each[2] == "started")
    assert stopped[0] <= started[0]


def test_store_outage_stops_the_singleton_until_the_store_returns(
    members: Members, tmp_path: Path
) -> None:
    three = start(members, tmp_path)
    members.host_of(SINGLETON)
    with SqliteFile(tmp_path / "leases.db").outage():
        down_s = boottime_s()
        members.wait(
            "it stops",
            lambda: [each for each in events(three, down_s) if each[2] == "stopped"],
        )
        members.wait(
            "all wait for the store",
            lambda: any("holder is unknown" in explanation(one) for one in three),
        )
        assert not [each for each in events(three, down_s) if each[2] == "started"]
        back_s = boottime_s()
    members.wait("it starts again", lambda: [e for e in events(three, back_s) if e[2] == "started"])
    assert all(member.running for member in three)


@pytest.mark.linux("calls waitid")
def test_host_paused_beyond_its_ttl_is_replaced_and_stops(members: Members, tmp_path: Path) -> None:
    three = start(members, tmp_path, flags=["--no-self-fencing"])
    host = members.host_of(SINGLETON)
    at_s = boottime_s()
    pause_outside_a_write(host, tmp_path / "leases.db")
    other = members.host_of(SINGLETON, but=[host])
    assert other is not host
    woken_s = boottime_s()
    host.process.send_signal(signal.SIGCONT)
    members.wait(
        "the old one stops",
        lambda: [e for e in events([host], woken_s) if e[2] == "stopped"],
    )
    assert next(e for e in events(three, at_s) if e[2] == "started")[1] == other.name
