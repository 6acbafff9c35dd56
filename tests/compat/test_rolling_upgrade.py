"""Real members of the latest release are upgraded and rolled back one at a time, under ask load.

The scenarios with PostgreSQL run on every submission, and some variations are marked `long`.
"""

from __future__ import annotations

import asyncio
import signal
from collections import Counter, defaultdict

import pytest

from bench.harness.processes import Members
from node.network.transport.cluster_key import generate_file
from tests.compat import (
    killed_app,
    loans_app,
    methods_app,
    release,
)
from tests.compat.answers import check_answers
from tests.postgresql.conftest import schema, server, url
from tests.support.rolling_upgrade import (
    Deployment,
    check_deposits,
    check_stored_work,
    old_source,
    overlaps,
    version_of,
)

__all__ = ["old_source", "schema", "server", "url"]
LONG, POSTGRESQL = pytest.mark.long, pytest.mark.postgresql


@pytest.mark.slow
@pytest.mark.parametrize(
    "level", [*(pytest.param(each, marks=LONG) for each in ("none", "downing")), "downing+lease"]
)
def test_rolling_upgrade_and_rollback_under_load(level, old_source, tmp_path):
    flags = ["--protection", level]
    if level == "downing+lease":
        flags += ["--lease", f"sqlite://{tmp_path}/leases.db", "--downing=keep-majority"]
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
        flags += ["--downing=witness-majority", "--cluster-name=tenure"]
    elif store == "sqlite":
        flags.append("--downing=keep-majority")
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
        flags.append("--cluster-name=tenure")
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
    monkeypatch.setitem(release.COMMITS, release.LATEST, "1" * 40)
    with pytest.raises(release.ReleaseMissingError, match="git fetch --unshallow"):
        release.extract(tmp_path)
