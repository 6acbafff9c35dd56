"""Real members of release 0.1 are upgraded and rolled back one at a time, under ask load."""

from __future__ import annotations

import json
import os
import signal
from collections import Counter
from unittest import mock

import pytest

from bench.harness.ports import free_ports
from bench.harness.processes import Members
from tests.compat import app, release

ANSWERS_PER_STEP = 3
TIMEOUT_S = 60.0

# Each step restarts one member. The oldest member hosts the singleton and the coordinators, so the
# steps hand them over from old to old, old to new, new to old and old to new code, in that order.
# The third step rolls back the only seed, which needs its state directory to find the cluster.
STEPS = [("a", "new"), ("b", "new"), ("a", "old"), ("c", "new"), ("b", "new"), ("a", "new")]


@pytest.fixture(scope="module")
def old_source(tmp_path_factory):
    try:
        return release.extract(tmp_path_factory.mktemp("release"))
    except release.ReleaseMissingError as error:
        if os.environ.get("CI") == "true":
            raise
        pytest.skip(str(error))


class Deployment:
    """Three members at fixed addresses. Each process is named `SLOT-VERSION-NUMBER`."""

    def __init__(self, members, old_source, flags):
        self.members = members
        self.sources = {"old": old_source, "new": release.ROOT}
        self.flags = flags
        self.ports = dict(zip("abc", free_ports(3), strict=True))
        self.running = {}
        self.events = []
        self._path = members.directory / "events.jsonl"
        self._path.touch()
        self._read_bytes = 0

    def read_events(self):
        with self._path.open("rb") as file:
            file.seek(self._read_bytes)
            data = file.read()
        complete = data[: data.rfind(b"\n") + 1]
        self._read_bytes += len(complete)
        self.events += map(json.loads, complete.splitlines())
        return self.events

    def named(self, event, since=0):
        return [each for each in self.read_events()[since:] if each["event"] == event]

    def wait(self, what, condition):
        def check():
            assert self.named("failed") == [], self.members.logs()
            assert all(each.running for each in self.running.values()), self.members.logs()
            return condition()

        self.members.wait(what, check, TIMEOUT_S)

    def start(self, slot, version):
        with mock.patch.dict(os.environ, release.environment(self.sources[version])):
            self.running[slot] = member = self.members.start(
                f"{slot}-{version}-{len(self.members.members)}",
                port=self.ports[slot],
                seeds=[self.ports["a"]],
                app=f"{app.__name__}:setup",
                arguments=[*self.flags, "--state-dir", str(self.members.directory / slot)],
            )
        addresses = {each.address for each in self.running.values()}
        self.wait(f"{member.name} sees every member up", lambda: addresses <= member.up_members())

    def stop(self, slot):
        """Drain the member's own callers, as a load balancer would, and then terminate it."""
        member = self.running[slot]
        self.members.end(member, signal.SIGUSR1)
        self.wait(
            f"{member.name} drains",
            lambda: any(each["member"] == member.name for each in self.named("drained")),
        )
        del self.running[slot]
        self.members.end(member, signal.SIGTERM)
        self.wait(f"{member.name} exits", lambda: not member.running)
        assert member.process.returncode == 0, self.members.logs()

    def wait_for_answers(self):
        """Wait until every running member has new answers from the singleton and every entity."""
        since = len(self.read_events())
        pairs = [(each.name, subject) for each in self.running.values() for subject in app.SUBJECTS]

        def answered():
            counts = Counter((e["member"], e["subject"]) for e in self.named("answered", since))
            return all(counts[pair] >= ANSWERS_PER_STEP for pair in pairs)

        self.wait("every member gets answers from every actor", answered)


def version_of(name):
    return name.split("-")[1]


def overlaps(events):
    """The events of instances that were not the only live instance of their subject."""
    live, found = {}, []
    for each in events:
        if "instance" not in each:
            continue
        expected = None if each["event"] == "started" else each["instance"]
        if live.get(each["subject"]) != expected:
            found.append(each)
        live[each["subject"]] = None if each["event"] == "stopped" else each["instance"]
    return found


@pytest.mark.slow
@pytest.mark.parametrize("level", ["none", "downing", "downing+lease"])
def test_rolling_upgrade_and_rollback_under_load(level, old_source, tmp_path):
    flags = ["--protection", level]
    if level == "downing+lease":
        flags += ["--lease", f"sqlite://{tmp_path}/leases.db"]
    with Members(tmp_path) as members:
        cluster = Deployment(members, old_source, flags)
        for slot in "abc":
            cluster.start(slot, "old")
        cluster.wait_for_answers()
        for slot, version in STEPS:
            cluster.stop(slot)
            cluster.wait_for_answers()
            cluster.start(slot, version)
            cluster.wait_for_answers()
        for slot in "abc":
            cluster.stop(slot)

    assert {each["member"]: each["sources"] for each in cluster.named("exited")} == {
        each.name: [str(cluster.sources[version_of(each.name)])] for each in members.members
    }
    assert cluster.named("failed") == []
    answered = cluster.named("answered")
    handled = Counter(each["request"] for each in cluster.named("handled"))
    assert handled == Counter(each["request"] for each in answered)
    assert overlaps(cluster.events) == []

    (founded,) = (line for each in members.members for line in each.seen("founded"))
    for each in members.members[1:]:
        assert [line.detail.split()[0] for line in each.seen("joined")] == [founded.detail]

    starts = [each for each in cluster.named("started") if each["subject"] == "singleton"]
    hosts = [version_of(each["member"]) for each in starts]
    assert hosts[:6] == ["old", "old", "old", "new", "old", "new"]
    if level == "downing+lease":
        tokens = [each["token"] for each in starts]
        assert tokens == sorted(set(tokens))
    routes = {
        (each["subject"].partition("/")[0], version_of(each["member"]), version_of(each["host"]))
        for each in answered
    }
    for kind in ("singleton", "cart", "device"):
        assert {(kind, "old", "new"), (kind, "new", "old")} <= routes


def test_overlap_check_finds_a_second_instance():
    def events(*steps):
        return [{"subject": "s", "event": event, "instance": each} for event, each in steps]

    assert not overlaps(events(("started", 1), ("stopped", 1), ("started", 2), ("handled", 2)))
    assert overlaps(events(("started", 1), ("started", 2)))
    assert overlaps(events(("started", 1), ("stopped", 1), ("started", 2), ("handled", 1)))


def test_missing_history_is_reported_with_its_fix(tmp_path, monkeypatch):
    monkeypatch.setattr(release, "COMMIT", "1" * 40)
    with pytest.raises(release.ReleaseMissingError, match="git fetch --unshallow"):
        release.extract(tmp_path)
