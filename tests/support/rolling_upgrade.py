"""Real members of a release and of the checkout in one cluster, and the checks of what they did."""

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
from node import ActorSystem
from tests.compat import (
    app,
    durable_app,
    methods_app,
    persistent_app,
    release,
)

ANSWERS = ("answered", "deposited", "relayed")
ANSWERS_PER_STEP = 3
TIMEOUT_S = 120.0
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
def old_source(tmp_path_factory):
    """The source of the latest release."""
    try:
        return release.extract(tmp_path_factory.mktemp("release"))
    except release.ReleaseMissingError as error:
        if os.environ.get("CI") == "true":
            raise
        pytest.skip(str(error))


class Deployment:
    """Members at fixed addresses. Each process is named `SLOT-VERSION-NUMBER`."""

    http = False  # whether the members serve the HTTP API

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
                http=self.http,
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

    def start_client(self, version, settings):
        name = f"client-{version}"
        command = [sys.executable, "-m", self.application.__name__, json.dumps(settings)]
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

    async def read_all(system, type_name):
        entries, position = [], 0
        while (page := await system.journal.read(type_name, position)).entries:
            entries += page.entries
            position = page.position
        return entries

    async def is_finished():
        async with ActorSystem(journal=journal) as system:
            relays, sinks = [await read_all(system, each) for each in (relay_type, sink_type)]
        states = {each.entity_id: each.event.state for each in relays}
        assert {relay: state.started for relay, state in states.items()} == counts
        is_idle = not any(state.jobs or state.reminders for state in states.values())
        return is_idle and sinks[-1].event.state == counts

    cluster.wait("all stored work finishes", lambda: asyncio.run(is_finished()))
