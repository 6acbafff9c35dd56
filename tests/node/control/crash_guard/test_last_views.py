"""The rule for a stopped cluster, the reports that it needs, and the default directory."""

import asyncio
import json
import logging
import os
from dataclasses import replace
from pathlib import Path

import pytest

from gossip.membership import Member, MembershipView, NodeId
from node import ActorSystem, Workers
from node.control.crash_guard import directory, proof
from node.control.crash_guard.exit_report import (
    OUTDATED_LINE,
    exit_report,
    parse_exit_report,
)
from node.control.crash_guard.last_views import LastViews
from node.control.crash_guard.pipe import Report
from tests.node.control.crash_guard.reports import report

pytestmark = pytest.mark.linux("the lock gives the proof")


@pytest.mark.parametrize(
    ("views", "stopped"),
    [
        ({"a": "a"}, "a"),
        ({"a": "ab"}, ""),
        ({"a": "ab", "b": "ab"}, "ab"),
        ({"a": "abc", "b": "ab"}, ""),  # only a has seen the joiner
        ({"a": "ab", "b": "bc", "c": "cd", "e": "ea"}, ""),
        ({"a": "ax", "b": "bc", "c": "bc"}, "bc"),  # a and x were removed earlier
        ({"b": "bc", "c": "bc", "a": "ax"}, ""),
        ({"a": None, "b": "ab"}, ""),
    ],
)
def test_cluster_has_stopped_once_the_last_views_name_only_exited_members(views, stopped):
    """Covers I-2000."""
    last_views = LastViews()
    reports = [report(name, view) for name, view in views.items()]
    for each in reports:
        last_views.add(each)
    assert {chr(member.uid) for member in last_views.stopped_with(reports[-1])} == set(stopped)


def test_exit_in_another_cluster_does_not_count():
    last_views = LastViews()
    last_views.add(report("a", "ab", cluster_id=2))
    last_views.add(last := report("b", "ab"))
    assert not last_views.stopped_with(last)


@pytest.mark.parametrize("has_peer", [False, True])
def test_report_without_a_list_counts_only_for_a_sole_member(has_peer):
    peers = ((NodeId("127.0.0.1", 1, 1), b""),) * has_peer
    fields = json.loads(replace(report("a", "a"), peers=peers).line())
    del fields["known"]
    assert parse_exit_report(json.dumps(fields).encode()).known == (None if has_peer else ())


@pytest.mark.parametrize(("count", "known"), [(32, tuple(range(32))), (33, None)])
def test_report_names_all_members_or_none(count, known):
    """Covers I-2000."""
    members = tuple(Member(NodeId("127.0.0.1", 1 + uid, uid)) for uid in range(count))
    view = MembershipView(members[0].id, 1, members)
    assert parse_exit_report(exit_report(view).line()).known == known


def test_member_voids_its_report_before_the_pipe_is_full():
    """Covers I-2000."""
    reads, writes = os.pipe()
    with open(reads, "rb", buffering=0) as pipe, open(writes, "wb"):
        member = Report(writes)
        line = report("a", "ab").line()
        written = [member.offer(line) for _ in range(2000)]
        assert not written[-1]
        assert pipe.read(1 << 20).endswith(line + OUTDATED_LINE)
        assert member.offer(line)
        assert pipe.read(1 << 20) == line


@pytest.mark.slow
async def test_guards_that_start_together_leave_the_first_poll_to_one(machine):
    machine.kill(await machine.holder())
    guard, exits = machine.guard()
    with proof.locked_directory(machine.guard_dir):
        guard.poll_first()
    assert exits.count == 0
    guard.poll_first()
    assert exits.count == 1


def is_mapped(file):
    return file.name in Path("/proc/self/maps").read_text()


async def test_graceful_leave_frees_the_default_file_and_its_mapping(machine):
    async with ActorSystem(lease=machine.url, port=0, found=True) as system:
        system.lease("job")
        (file,) = machine.directory.glob("leases.db-*.guard")
        assert json.loads(file.read_text())["leases"] == []
        assert is_mapped(file)
    assert not file.exists()
    assert not is_mapped(file)


async def test_joined_member_leaves_the_default_files_to_the_next_start(machine, monkeypatch):
    """Covers I-2001. Proofs that it took would end with it."""
    monkeypatch.setattr(directory, "POLL_S", 0)
    async with ActorSystem(lease=machine.url, port=0, found=True) as system:
        await system.cluster.up()
        (own,) = machine.directory.glob("leases.db-*.guard")
        unlocked = own.with_stem(f"{own.stem}0")
        unlocked.touch(0o600)
        for _ in range(10):
            await asyncio.sleep(0)
        assert unlocked.exists()
    async with ActorSystem(lease=machine.url, port=0, found=True):
        assert not unlocked.exists()


@pytest.mark.parametrize("is_usable", [True, False])
async def test_default_directory_causes_no_warning(machine, is_usable, caplog, monkeypatch):
    (machine.directory / "of-another-cluster.guard").touch()
    if not is_usable:
        monkeypatch.setattr(proof, "FILE_SYSTEMS", {})
    async with ActorSystem(lease=machine.url, port=0, found=True) as system:
        await system.cluster.up()
        assert len(list(machine.directory.glob("leases.db-*.guard"))) == is_usable
    assert [r for r in caplog.records if r.levelno > logging.INFO and "guard" in r.message] == []


@pytest.mark.slow
async def test_workers_start_although_the_member_can_no_longer_open_its_file(machine, monkeypatch):
    """That happens when a service drops its privileges. A test that runs as root opens any file."""

    def open_file(path, _access):
        raise PermissionError(path)

    async with ActorSystem(lease=machine.url, port=0, found=True) as system:
        await system.cluster.up()
        (file,) = machine.directory.glob("leases.db-*.guard")
        file.chmod(0)
        if os.geteuid() == 0:
            monkeypatch.setattr(proof, "open_file", open_file)
        assert await Workers(1).run(abs, -2) == 2
        assert not file.exists()
