"""Real members of the latest release are upgraded and rolled back one at a time, under ask load.

The scenarios with PostgreSQL run on every submission, and some variations are marked `long`.
"""

from __future__ import annotations

import asyncio
import json
import os
import signal
import sys
from bisect import bisect_left
from collections import Counter, defaultdict
from unittest import mock

import pytest

from bench.harness.ports import free_ports
from bench.harness.processes import Members
from node import ActorSystem
from node.transport.cluster_key import generate_file
from tests.compat import (
    app,
    durable_app,
    killed_app,
    loans_app,
    methods_app,
    persistent_app,
    release,
)
from tests.postgresql.conftest import schema, server, url

__all__ = ["schema", "server", "url"]

ANSWERS = ("answered", "deposited", "relayed")
ANSWERS_PER_STEP = 3
TIMEOUT_S = 120.0
LONG, POSTGRESQL = pytest.mark.long, pytest.mark.postgresql
# A stall on a busy machine must not cancel a handler, down a member or cut its shutdown short.
TIMINGS = [
    "--probe-interval-s=4", "--ack-timeout-s=2", "--contact-s=30", "--down-after-s=45",
    "--lease-ttl-s=60", "--hand-over-timeout-s=60", "--stop-timeout-s=30", "--leave-timeout-s=30",
    "--shutdown-timeout-s=100",
]  # fmt: skip

# Each step restarts one member. The oldest member hosts the singleton and the coordinators, so the
# steps hand them over from old to old, old to new, new to old and old to new code, in that order.
# The third step rolls back the only seed, which needs its state directory to find the cluster.
STEPS = [("a", "new"), ("b", "new"), ("a", "old"), ("c", "new"), ("b", "new"), ("a", "new")]


@pytest.fixture(scope="module")
def old_source(request, tmp_path_factory):
    """The source of the latest release, or of the one that a test passes indirectly."""
    version = getattr(request, "param", release.LATEST)
    try:
        return release.extract(tmp_path_factory.mktemp("release"), version)
    except release.ReleaseMissingError as error:
        if os.environ.get("CI") == "true":
            raise
        pytest.skip(str(error))


class Deployment:
    """Members at fixed addresses. Each process is named `SLOT-VERSION-NUMBER`."""

    def __init__(self, members, old_source, flags, *, application=app, has_seeds=True, slots="abc"):
        self.members = members
        members.poll_s = 0.05
        self.sources = {"old": old_source, "new": release.ROOT}
        self.flags = flags
        self.ports = dict(zip(slots, free_ports(len(slots)), strict=True))
        self.application = application
        self.seeds = [self.ports["a"]] if has_seeds else None
        self.running = {}
        self.clients = []
        self.events = []
        self._positions = defaultdict(list)  # in `events`, by name
        self._path = members.directory / "events.jsonl"
        self._path.touch()
        self._read_bytes = 0

    def read_events(self):
        with self._path.open("rb") as file:
            file.seek(self._read_bytes)
            data = file.read()
        complete = data[: data.rfind(b"\n") + 1]
        self._read_bytes += len(complete)
        for each in map(json.loads, complete.splitlines()):
            self._positions[each["event"]].append(len(self.events))
            self.events.append(each)
        return self.events

    def named(self, event, since=0):
        events, positions = self.read_events(), self._positions[event]
        return [events[at] for at in positions[bisect_left(positions, since) :]]

    def wait(self, what, condition):
        def check():
            assert self.named("failed") == [], self.members.logs()
            processes = [*self.running.values(), *self.clients]
            assert all(each.running for each in processes), self.members.logs()
            return condition()

        self.members.wait(what, check, TIMEOUT_S)

    def start(self, slot, version):
        self._wait_until_up(self._spawn(slot, version))

    def start_together(self, version):
        """After a full stop, each member waits for those that it remembers."""
        for member in [self._spawn(slot, version) for slot in self.ports]:
            self._wait_until_up(member)

    def _spawn(self, slot, version):
        with mock.patch.dict(os.environ, release.environment(self.sources[version])):
            self.running[slot] = self.members.start(
                f"{slot}-{version}-{len(self.members.members)}",
                port=self.ports[slot],
                seeds=self.seeds,
                app=f"{self.application.__name__}:setup",
                arguments=[
                    *TIMINGS,
                    *self.flags,
                    "--state-dir",
                    str(self.members.directory / slot),
                ],
            )
        return self.running[slot]

    def _wait_until_up(self, member):
        addresses = {each.address for each in self.running.values()}
        self.wait(f"{member.name} sees every member up", lambda: addresses <= member.up_members())

    def start_client(self, version, settings, application=None):
        name, application = f"client-{version}", application or self.application
        command = [sys.executable, "-m", application.__name__, json.dumps(settings)]
        variables = {"MEMBER": name, "DIRECTORY": str(self.members.directory)}
        variables |= release.environment(self.sources[version])
        self.clients.append(self.members.spawn(name, command, **variables))

    def stop_clients(self):
        for _ in range(len(self.clients)):
            client = self.clients.pop()
            client.signal(signal.SIGUSR1)
            assert self.members.wait_end(client, TIMEOUT_S) == 0, self.members.logs()

    def drain(self, member):
        """Stop the member's own callers, as a load balancer would."""
        self.members.end(member, signal.SIGUSR1)
        self.wait(
            f"{member.name} drains",
            lambda: any(each["member"] == member.name for each in self.named("drained")),
        )

    def stop(self, slot):
        self.drain(self.running[slot])
        self.terminate(slot)

    def terminate(self, *slots):
        leavers = [self.running.pop(slot) for slot in slots]
        for member in leavers:
            self.members.end(member, signal.SIGTERM)
        for member in leavers:
            self.wait(f"{member.name} exits", lambda member=member: not member.running)
            assert member.process.returncode == 0, self.members.logs()

    def wait_for_answers(self):
        """Wait until every member and client has new answers from each actor that it calls."""
        since = len(self.read_events())
        more = [] if self.application is app else self.application.SUBJECTS
        subjects = dict.fromkeys(self.running.values(), app.SUBJECTS)
        subjects |= dict.fromkeys(self.clients, app.CLIENT_SUBJECTS)
        pairs = [(each.name, one) for each, called in subjects.items() for one in called + more]

        def answered():
            answers = [one for event in ANSWERS for one in self.named(event, since)]
            counts = Counter((each["member"], each["subject"]) for each in answers)
            return all(counts[pair] >= ANSWERS_PER_STEP for pair in pairs)

        self.wait("every caller gets answers from every actor", answered)

    def wait_for_work(self, version):
        def has_run():
            ran = {(each["work"], version_of(each["member"])) for each in self.named("worked")}
            return all((work, version) in ran for work in self.application.WORK)

        self.wait(f"{version} members run each kind of stored work", has_run)

    def roll(self):
        self.wait_for_answers()
        for slot, version in STEPS:
            self.stop(slot)
            self.wait_for_answers()
            self.start(slot, version)
            self.wait_for_answers()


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
@pytest.mark.parametrize(
    "level", [*(pytest.param(each, marks=LONG) for each in ("none", "downing")), "downing+lease"]
)
def test_rolling_upgrade_and_rollback_under_load(level, old_source, tmp_path):
    flags = ["--protection", level]
    if level == "downing+lease":
        flags += ["--lease", f"sqlite://{tmp_path}/leases.db"]
    with Members(tmp_path) as members:
        cluster = Deployment(members, old_source, flags)
        for slot in "abc":
            cluster.start(slot, "old")
        cluster.roll()
        for slot in "abc":
            cluster.stop(slot)
    check_roll(cluster, level)


@pytest.mark.slow
@pytest.mark.parametrize("strategy", ["witness-majority", pytest.param("store", marks=LONG)])
@pytest.mark.parametrize(("blue", "green"), [("old", "new"), ("new", "old")])
def test_blue_green_deploy_under_load(blue, green, strategy, old_source, tmp_path):
    store = f"sqlite://{tmp_path}/store.db"
    flags = ["--protection=downing+lease", f"--downing={strategy}", f"--store={store}"]
    with Members(tmp_path) as members:
        cluster = Deployment(members, old_source, flags, has_seeds=False, slots="abcdef")
        for slot in "abcdef":
            cluster.start(slot, blue if slot in "abc" else green)
        cluster.wait_for_answers()
        for slot in "abc":
            cluster.drain(cluster.running[slot])
        if (blue, release.LATEST) == ("old", "0.9"):
            # Members of 0.9 that leave together stay elected, and can exit with an ask.
            for slot in "cba":
                cluster.terminate(slot)
        else:
            cluster.terminate(*"cba")
        cluster.wait_for_answers()
        for member in cluster.running.values():
            cluster.drain(member)
        cluster.terminate(*"def")
    check_answers(cluster)


@pytest.mark.slow
@pytest.mark.long
def test_rolling_upgrade_of_a_cluster_that_is_large_enough_for_hubs(old_source, tmp_path):
    slots = "abcdefghijkl"
    with Members(tmp_path) as members:
        cluster = Deployment(members, old_source, ["--protection", "downing"], slots=slots)
        for slot in slots:
            cluster.start(slot, "old")
        for slot in slots:
            cluster.stop(slot)
            cluster.start(slot, "new")
            cluster.wait_for_answers()
        assert overlaps(cluster.read_events()) == []


@pytest.mark.slow
@pytest.mark.parametrize(
    ("level", "store"),
    [
        pytest.param("none", None, marks=LONG),
        pytest.param("downing", "sqlite"),
        pytest.param("downing+lease", "postgresql", marks=[POSTGRESQL, pytest.mark.core]),
    ],
)
def test_rolling_upgrade_with_persistence_and_clients(
    level, store, old_source, tmp_path, request, monkeypatch
):
    """A client of each version stays connected, so both meet members of both versions."""
    journal = f"sqlite://{tmp_path}/journal.db"
    shared = {}
    if store == "sqlite":
        generate_file(tmp_path / "key")
        shared = {"store": f"sqlite://{tmp_path}/store.db", "cluster_key": str(tmp_path / "key")}
    elif store == "postgresql":
        shared["store"] = journal = request.getfixturevalue("url")
        monkeypatch.setenv("ENTITY_STORE", journal)
    settings = shared | {"protection": level, "journal": journal}
    flags = [f"--{name.replace('_', '-')}={value}" for name, value in settings.items()]
    if store == "postgresql":
        flags.append("--downing=witness-majority")  # the chart's default
    with Members(tmp_path) as members:
        cluster = Deployment(
            members, old_source, flags, application=methods_app, has_seeds=not store
        )
        for slot in "abc":
            cluster.start(slot, "old")
        seeds = [each.address for each in cluster.running.values()]
        cluster.wait_for_answers()
        for version in ("old", "new"):
            cluster.start_client(version, shared or {"seeds": seeds})
        cluster.wait_for_work("old")
        cluster.roll()
        cluster.wait_for_work("new")
        cluster.stop_clients()
        for member in cluster.running.values():
            cluster.drain(member)
        check_deposits(cluster, journal)
        check_stored_work(cluster, journal)
        for slot in "abc":
            cluster.stop(slot)
    check_roll(cluster, level)
    served = {(each["member"], version_of(each["host"])) for each in cluster.named("answered")}
    assert {("client-old", "new"), ("client-new", "old")} <= served


@pytest.mark.slow
@pytest.mark.linux("the kernel reports the exit of a killed member")
def test_each_call_counts_once_in_an_upgrade_that_kills_members(old_source, tmp_path):
    flags = ["--protection=downing", f"--journal=sqlite://{tmp_path}/journal.db"]
    with Members(tmp_path) as members:
        cluster = Deployment(members, old_source, flags, application=killed_app)

        def wait_for_calls():
            since = len(cluster.read_events())

            def have_replies():
                counts = Counter((e["member"], e["caller"]) for e in cluster.named("added", since))
                return sum(count >= 2 for count in counts.values()) == 2 * killed_app.CALLERS

            cluster.wait("every caller of both clients gets replies", have_replies)

        for slot in "abc":
            cluster.start(slot, "old")
        for version in ("old", "new"):
            cluster.start_client(version, {"seeds": [e.address for e in cluster.running.values()]})
        for slot, version in [("a", "new"), ("b", "new"), ("a", "old"), ("c", "new")]:
            wait_for_calls()
            members.end(cluster.running.pop(slot), signal.SIGKILL)
            wait_for_calls()
            cluster.seeds = [cluster.ports[each] for each in cluster.running]
            cluster.start(slot, version)
        wait_for_calls()
        cluster.stop_clients()
    replies = defaultdict(list)
    for each in cluster.named("added"):
        replies[each["subject"]].append(each["own"])
        replies["total"].append(each["total"])
    for subject, numbers in replies.items():
        assert sorted(numbers) == list(range(1, len(numbers) + 1)), subject


@pytest.mark.slow
@pytest.mark.parametrize(
    "strategy",
    [
        "keep-majority",
        pytest.param("witness-majority", marks=[POSTGRESQL, pytest.mark.core]),
        pytest.param("store", marks=[POSTGRESQL, pytest.mark.core]),
    ],
)
def test_waiting_jobs_survive_a_whole_upgrade_and_rollback_under_load(
    strategy, old_source, tmp_path, request
):
    """Beside the clients' load, the loan `I-J` waits from stage I of the restarts until stage J."""
    flags = ["--protection=downing", f"--journal=sqlite://{tmp_path}/journal.db"]
    has_store = strategy != "keep-majority"
    if has_store:
        store = request.getfixturevalue("url")
        flags = ["--protection=downing+lease", f"--downing={strategy}", f"--store={store}"]
    restarts = [(slot, version) for version in ("new", "old") for slot in "abc"]
    hosts = {}
    with Members(tmp_path) as members:
        cluster = Deployment(
            members, old_source, flags, application=loans_app, has_seeds=not has_store
        )
        for slot in "abc":
            cluster.start(slot, "old")
        seeds = [each.address for each in cluster.running.values()]
        for version in ("old", "new"):
            cluster.start_client(version, seeds)

        async def call_each(function, loans):
            async with loans_app.connect(seeds) as client:
                results = await asyncio.gather(*(function(client, each) for each in loans))
            return dict(zip(loans, results, strict=True))

        def play(stage):
            since = len(cluster.read_events())
            starting = [f"{stage}-{last + 1}" for last in range(stage, len(restarts))]
            asyncio.run(call_each(loans_app.begin, starting))
            ending = [f"{first}-{stage}" for first in range(stage)]
            hosts.update(asyncio.run(call_each(loans_app.finish, ending)))

            def have_loans():
                served = {(e["member"], e["caller"]) for e in cluster.named("borrowed", since)}
                return len(served) == 2 * loans_app.CALLERS

            cluster.wait("every caller of both clients gets a loan", have_loans)

        play(0)
        for stage, (slot, version) in enumerate(restarts, 1):
            cluster.terminate(slot)
            cluster.start(slot, version)
            play(stage)
        cluster.stop_clients()
        loans = [*hosts, *(each["loan"] for each in cluster.named("borrowed"))]
        entries = asyncio.run(call_each(loans_app.entries_of, loans))
    assert entries == dict.fromkeys(loans, loans_app.ENTRIES)
    limited_calls = [line.split() for line in (tmp_path / "calls").read_text().splitlines()]
    assert {loan for loan, _ in limited_calls} == set(loans)
    assert {permit for _, permit in limited_calls} == {"0", "1", "2"}  # No call logged "exceeded".
    versions = [[version_of(host) for host in hosts[each]] for each in ("0-3", "3-6", "0-6")]
    assert versions == [["old", "new"], ["new", "old"], ["old", "old"]]
    assert {(version_of(each["member"]), *each["sources"]) for each in cluster.named("exited")} == {
        (version, str(source)) for version, source in cluster.sources.items()
    }


def wait_until_settled(cluster, journal):
    """Wait for all reminders. Return the keys of each subject's deposits and settlements."""

    async def read():
        streams = {subject: ([], []) for subject in persistent_app.SUBJECTS}
        async with ActorSystem(journal=journal) as system:
            for type_name in ("treasury", "account"):
                position = 0
                while (page := await system.journal.read(type_name, position)).entries:
                    position = page.position
                    for entity_id, _, event in page.entries:
                        keys = streams[f"{type_name}/{entity_id}".rstrip("/")]
                        keys[isinstance(event, persistent_app.Settled)].append(event.key)
        return all(set(made) <= set(settled) for made, settled in streams.values()) and streams

    return cluster.members.wait("every reminder fires", lambda: asyncio.run(read()), TIMEOUT_S)


def check_deposits(cluster, journal):
    """Every deposit counted once, and was settled once."""
    streams = wait_until_settled(cluster, journal)
    replies = {(e["subject"], e["key"], e["number"]) for e in cluster.named("deposited")}
    assert replies == {
        (subject, key, number)
        for subject, (deposited, _) in streams.items()
        for number, key in enumerate(deposited, 1)
    }
    for deposited, settled in streams.values():
        assert sorted(deposited) == sorted(settled) == sorted(set(deposited))


def check_stored_work(cluster, journal):
    """All work finishes, and both versions ran each kind of it."""
    check_relays(cluster, journal, "relay", "sink")
    if cluster.application is methods_app:
        check_relays(cluster, journal, "compat-courier", "compat-depot")
    assert {(each["work"], version_of(each["member"])) for each in cluster.named("worked")} == {
        (work, version) for work in cluster.application.WORK for version in ("old", "new")
    }


def check_relays(cluster, journal, relay_type, sink_type):
    """Every command to an entity of this type counted once, and its work finishes."""
    replies = {each: [] for each in durable_app.RELAY_IDS}
    for each in cluster.named("relayed"):
        type_name, entity_id = each["subject"].split("/")
        if type_name == relay_type:
            replies[entity_id].append(each["number"])
    counts = {relay: len(numbers) for relay, numbers in replies.items()}
    assert all(sorted(each) == list(range(1, len(each) + 1)) for each in replies.values())

    async def is_finished():
        async with ActorSystem(journal=journal) as system:
            relays, sinks = [
                (await system.journal.read(each)).entries for each in (relay_type, sink_type)
            ]
        states = {each.entity_id: each.event.state for each in relays}
        assert {relay: state.started for relay, state in states.items()} == counts
        is_idle = not any(state.jobs or state.reminders for state in states.values())
        return is_idle and sinks[-1].event.state == counts

    cluster.wait("all stored work finishes", lambda: asyncio.run(is_finished()))


def check_answers(cluster):
    """One cluster answered every ask once, with one instance of each actor at a time."""
    members = cluster.members
    assert {each["member"]: each["sources"] for each in cluster.named("exited")} == {
        each.name: [str(cluster.sources[version_of(each.name)])] for each in members.processes
    }
    assert cluster.named("failed") == []
    answered = cluster.named("answered")
    handled = Counter(each["request"] for each in cluster.named("handled"))
    assert handled == Counter(each["request"] for each in answered)
    assert overlaps(cluster.events) == []

    (founded,) = (line for each in members.members for line in each.seen("founded"))
    for each in members.members[1:]:
        assert [line.detail.split()[0] for line in each.seen("joined")] == [founded.detail]


def check_roll(cluster, level):
    """The answers are right, and the singleton and the asks passed between both versions."""
    check_answers(cluster)
    starts = [each for each in cluster.named("started") if each["subject"] == "singleton"]
    hosts = [version_of(each["member"]) for each in starts]
    assert hosts[:6] == ["old", "old", "old", "new", "old", "new"]
    if level == "downing+lease":
        tokens = [each["token"] for each in starts]
        assert tokens == sorted(set(tokens))
    routes = {
        (each["subject"].partition("/")[0], version_of(each["member"]), version_of(each["host"]))
        for each in cluster.named("answered")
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
    monkeypatch.setitem(release.COMMITS, "0.1", "1" * 40)
    with pytest.raises(release.ReleaseMissingError, match="git fetch --unshallow"):
        release.extract(tmp_path)
