"""Releases before the latest: their clients are served, and their members need a full stop."""

from __future__ import annotations

import os
from collections import Counter
from unittest import mock

import pytest

from bench.harness.ports import free_port
from bench.harness.processes import Members
from gossip import skew
from lease.version import VERSION
from tests.compat import app, durable_app, methods_app, persistent_app, release
from tests.support.rolling_upgrade import (
    ANSWERS,
    ANSWERS_PER_STEP,
    TIMEOUT_S,
    Deployment,
    check_deposits,
    check_stored_work,
    old_source,
    overlaps,
)

__all__ = ["old_source"]

# Each application has the actors of the one before it.
APPLICATIONS = {
    "0.1": app,
    "0.2": persistent_app,
    "0.3": durable_app,
    "0.4": methods_app,
    "0.5": methods_app,
    "0.6": methods_app,
    "0.7": methods_app,
    "0.8": methods_app,
    "0.9": methods_app,
    "0.10": methods_app,
    "0.11": methods_app,
    "0.12": methods_app,
}
REFUSED = [version for version in APPLICATIONS if version not in skew.ADMITTED_RELEASES]
ADVICE = f"go through {' and then '.join(list(release.COMMITS)[7:])} on all members"


def start_pair(members, old_source, is_joiner_old):
    def start(name, is_old, **options):
        with mock.patch.dict(os.environ, release.environment(old_source) if is_old else {}):
            return members.start(name, port=free_port(), arguments=[release.UNPROTECTED], **options)

    seed = start("seed", not is_joiner_old)
    members.wait("the seed is up", seed.up_members, TIMEOUT_S)
    return seed, start("joiner", is_joiner_old, seeds=[seed.port])


def test_the_advice_names_this_release_and_the_latest():
    assert VERSION.startswith(f"{skew.RELEASE}.")
    assert [*REFUSED, *skew.ADMITTED_RELEASES] == list(release.COMMITS)
    assert [*APPLICATIONS, release.LATEST] == list(release.COMMITS)


def test_releases_are_listed_in_numeric_order():
    """Tests select releases by their position, because as text 0.10 comes before 0.2."""
    numbers = [tuple(map(int, each.split("."))) for each in (*release.COMMITS, skew.RELEASE)]
    assert numbers == sorted(set(numbers))


@pytest.mark.slow
@pytest.mark.parametrize("old_source", skew.ADMITTED_RELEASES, indirect=True)
@pytest.mark.parametrize("is_joiner_old", [False, True])
def test_a_release_with_a_common_protocol_is_admitted(old_source, is_joiner_old, tmp_path):
    with Members(tmp_path) as members:
        members.wait_all_up(start_pair(members, old_source, is_joiner_old))


@pytest.mark.slow
@pytest.mark.parametrize("old_source", REFUSED, indirect=True)
@pytest.mark.parametrize("is_joiner_old", [False, True])
def test_a_joiner_exits_with_the_release_to_go_through(old_source, is_joiner_old, tmp_path):
    with Members(tmp_path) as members:
        seed, joiner = start_pair(members, old_source, is_joiner_old)
        assert members.wait_end(joiner, TIMEOUT_S) == 3
        old = joiner if is_joiner_old else seed
        assert f"{old.address} runs a release before {skew.ADMITTED_RELEASES[0]}," in joiner.log()
        assert ADVICE in joiner.log()
        if is_joiner_old:
            members.wait("the member logs it", lambda: ADVICE in seed.log(), TIMEOUT_S)
        assert not seed.seen("member_joining")


@pytest.mark.slow
@pytest.mark.parametrize("version", APPLICATIONS)
def test_a_cluster_is_upgraded_with_a_full_stop(version, tmp_path):
    application, journal = APPLICATIONS[version], f"sqlite://{tmp_path}/journal.db"
    flags = ["--protection=downing+lease", f"--lease=sqlite://{tmp_path}/leases.db"]
    flags += [] if application is app else [f"--journal={journal}"]
    source = release.extract(tmp_path / "release", version)
    with Members(tmp_path) as members:
        cluster = Deployment(members, source, flags, application=application)
        for code in ("old", "new"):
            cluster.start_together(code)
            cluster.wait_for_answers()
            if hasattr(application, "WORK"):
                cluster.wait_for_work(code)
            for member in cluster.running.values():
                cluster.drain(member)
            if code == "new" and application is not app:
                check_deposits(cluster, journal)
            if code == "new" and hasattr(application, "WORK"):
                check_stored_work(cluster, journal)
            for slot in "abc":
                cluster.stop(slot)
    assert overlaps(cluster.read_events()) == []
    starts = [each for each in cluster.named("started") if each["subject"] == "singleton"]
    tokens = [each["token"] for each in starts]
    assert tokens == sorted(set(tokens))


@pytest.mark.slow
@pytest.mark.core
def test_clients_of_each_release_are_served_through_a_hand_over(tmp_path):
    clients = {version: each for version, each in APPLICATIONS.items() if each is not app}
    journal = f"sqlite://{tmp_path}/journal.db"
    with Members(tmp_path) as members:
        flags = ["--protection=downing", f"--journal={journal}"]
        cluster = Deployment(members, None, flags, application=methods_app)

        def wait_for_clients():
            since = len(cluster.read_events())

            def have_answers():
                answers = [one for event in ANSWERS for one in cluster.named(event, since)]
                counts = Counter((each["member"], each["subject"]) for each in answers)
                return all(
                    counts[f"client-{version}", subject] >= ANSWERS_PER_STEP
                    for version, application in clients.items()
                    for subject in app.CLIENT_SUBJECTS + application.SUBJECTS
                )

            cluster.wait("every client gets answers from every actor", have_answers)

        cluster.start_together("new")
        seeds = [each.address for each in cluster.running.values()]
        for version, application in clients.items():
            cluster.sources[version] = release.extract(tmp_path / version, version)
            cluster.start_client(version, {"seeds": seeds}, application)
        wait_for_clients()
        cluster.stop("a")
        wait_for_clients()
        cluster.stop_clients()
        for member in cluster.running.values():
            cluster.drain(member)
        check_deposits(cluster, journal)
    handled = Counter(each["request"] for each in cluster.named("handled"))
    assert handled == Counter(each["request"] for each in cluster.named("answered"))
    sources = {each["member"]: each["sources"] for each in cluster.named("exited")}
    for version in clients:
        assert sources[f"client-{version}"] == [str(tmp_path / version)]
