"""Real members form one cluster, host a singleton, survive kill -9 and leave gracefully."""

from __future__ import annotations

import json
import signal
from collections.abc import Sequence
from itertools import pairwise
from pathlib import Path

import pytest

from bench.harness.ports import free_port, free_ports
from bench.harness.processes import Member, Members
from tests.conftest import HowMany, loop_name

COUNTER = "counter"


def instances(members: Sequence[Member], ends: dict[str, float]) -> list[tuple[float, float]]:
    """Return each instance's lifetime from the histories. `ends` gives the times of kills."""
    spans = []
    for member in members:
        starts = [line.at_s for line in member.seen("started", singleton=COUNTER)]
        stops = [line.at_s for line in member.seen("stopped", singleton=COUNTER)]
        if len(stops) < len(starts):
            stops.append(ends[member.name])
        spans += list(zip(starts, stops, strict=True))
    return sorted(spans)


@pytest.mark.linux("the kernel must prove a crash")
def test_singleton_fails_over_after_sigkill_and_after_a_leave(members: Members) -> None:
    """I-152: two instances never overlap, and neither failover waits for a timeout."""
    endless = [f"--{name}-timeout-s=600" for name in ("hand-over", "leave", "shutdown")]
    three = members.start_three(arguments=endless)
    members.wait_all_up(three)
    first = members.host_of(COUNTER)
    ends = {first.name: members.end(first, signal.SIGKILL)}
    second = members.host_of(COUNTER, but=[first])
    members.end(second, signal.SIGTERM)
    assert members.wait_end(second) == 0
    third = members.host_of(COUNTER, but=[first, second])
    members.end(third, signal.SIGTERM)
    assert members.wait_end(third) == 0
    assert {first, second, third} == set(three)

    spans = instances(three, ends)
    assert len(spans) == 3
    for (_, stopped_at_s), (started_at_s, _) in pairwise(spans):
        assert stopped_at_s <= started_at_s


@pytest.mark.linux("the kernel must prove a crash")
@pytest.mark.slow
@pytest.mark.alone
@pytest.mark.parametrize("level", ["none", "downing"])
def test_a_crash_that_the_kernel_proves_fails_over_within_a_second(tmp_path: Path, level) -> None:
    """The best of three counts, because a stall can delay any one."""
    took_s = []
    for attempt in "123":
        (tmp_path / attempt).mkdir()
        with Members(tmp_path / attempt, loop=loop_name()) as members:
            took_s.append(failover_s(members, level))
        if took_s[-1] < 1.0:
            break
    assert min(took_s) < 1.0


def failover_s(members: Members, level: str) -> float:
    """Return the time from SIGKILL until the next instance has started."""
    three = members.start_three(arguments=["--protection", level])
    members.wait_all_up(three)
    members.wait(
        "all know an agreed view",
        lambda: all("3" in [line.detail for line in one.seen("agreed")] for one in three),
    )
    host = members.host_of(COUNTER)
    killed_at_s = members.end(host, signal.SIGKILL)
    successor = members.host_of(COUNTER, but=[host])
    return successor.seen("started", singleton=COUNTER)[-1].at_s - killed_at_s


@pytest.mark.slow
def test_the_oldest_member_hosts(members: Members) -> None:
    first = members.start("a", port=free_port())
    members.wait_all_up([first])
    second = members.start("b", port=free_port(), seeds=[first.port])
    members.wait("b sees two up", lambda: len(second.up_members()) == 2)
    assert members.host_of(COUNTER) is first
    assert second.seen("started", singleton=COUNTER) == []


@pytest.mark.slow
def test_simultaneous_starts_form_one_cluster(tmp_path: Path, how_many: HowMany) -> None:
    """I-82: five processes share one seed list."""
    for attempt in range(how_many(short=3, long=20)):
        directory = tmp_path / str(attempt)
        directory.mkdir()
        with Members(directory, loop=loop_name()) as members:
            ports = free_ports(5)
            five = [
                members.start(name, port=port, seeds=ports)
                for name, port in zip("abcde", ports, strict=True)
            ]
            members.wait_all_up(five)
            assert all(member.running for member in five)
            for member in five:
                assert member.up_members() == {other.address for other in five}
            host = members.host_of(COUNTER)
            assert [m for m in five if m.seen("started", singleton=COUNTER)] == [host]


@pytest.mark.slow
def test_single_member_exits_gracefully_on_sigterm_and_sigint(members: Members) -> None:
    for number in (signal.SIGTERM, signal.SIGINT):
        member = members.start(number.name, port=free_port())
        assert members.host_of(COUNTER) is member
        members.end(member, number)
        assert members.wait_end(member) == 0
        assert len(member.seen("stopped", singleton=COUNTER)) == 1


@pytest.mark.slow
def test_member_waiting_for_its_seeds_exits_gracefully_on_sigterm(members: Members) -> None:
    mute, port = free_ports(2)
    member = members.start("a", port=port, seeds=[mute])
    members.wait("a listens", lambda: member.seen("bound"))
    members.end(member, signal.SIGTERM)
    assert members.wait_end(member) == 0
    assert member.seen("member_up") == []


@pytest.mark.slow
def test_second_signal_exits_without_waiting_for_actors(members: Members) -> None:
    member = members.start("a", port=free_port(), app="tests.processes.apps:stubborn")
    members.wait_all_up([member])
    members.end(member, signal.SIGTERM)
    stopping = members.directory / "a.stopping"
    members.wait("the actor begins to stop", stopping.exists)
    members.end(member, signal.SIGTERM)
    assert members.wait_end(member) == 128 + signal.SIGTERM


@pytest.mark.slow
def test_member_without_http_imports_no_heavy_packages(members: Members) -> None:
    member = members.start("a", port=free_port(), app="tests.processes.apps:report_modules")
    members.wait_all_up([member])
    report = members.directory / "a.modules"
    members.wait("its modules", report.exists)
    loaded = {name.split(".")[0] for name in json.loads(report.read_text())}
    assert "zmq" in loaded
    assert not loaded & {"aiohttp", "prometheus_client", "kubernetes_asyncio", "rich"}
    assert "node.testkit" not in json.loads(report.read_text())
