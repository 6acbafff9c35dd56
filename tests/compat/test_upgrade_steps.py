"""A cluster of the latest release is upgraded without a change of its settings."""

from __future__ import annotations

import itertools
import json
import os
import subprocess
import sys

import pytest

from bench.harness.processes import Members
from tests.compat import persistent_app, release
from tests.compat.answers import check_answers
from tests.postgresql.conftest import schema, url
from tests.support.rolling_upgrade import (
    TIMEOUT_S,
    Deployment,
    check_deposits,
    old_source,
    version_of,
)

__all__ = ["old_source", "schema", "url"]
pytestmark = [pytest.mark.slow, pytest.mark.core]

SERVER = "postgresql://db.invalid/app"  # never connected to
CHOICES = [
    [{}, *({"protection": each} for each in ("none", "downing", "downing+lease"))],
    [{}, *({"downing": each} for each in ("none", "keep-oldest", "witness-majority", "store"))],
    [{}, {"preset": "fast"}],
    [{}, {"cluster_name": "shop", "state_dir": "state", "min_contacts": 2}],
    [{"store": SERVER}, {"store": "sqlite:leases.db"}, {"discovery": "lease", "lease": SERVER}]
    + [
        {"host": host, "seeds": [f"{seed}:25520"], "insecure": True} | lease
        for host, seed in [("127.0.0.1",) * 2, ("10.0.0.1",) * 2, ("10.0.0.1", "seeds.invalid")]
        for lease in ({}, {"lease": SERVER})
    ],
]
AGREEMENTS = """
import json, sys
from node import Settings, SettingsError
from node.settings.one_cluster import check_one_cluster

def agreement(values):
    try:
        settings = Settings(port=25520, **values)
        check_one_cluster(settings)
    except SettingsError:
        return None
    return dict(settings.agreement())

print(json.dumps([agreement(values) for values in json.load(sys.stdin)]))
"""


def agreements_in(source, configurations):
    output = subprocess.check_output(
        [sys.executable, "-c", AGREEMENTS],
        input=json.dumps(configurations).encode(),
        env=os.environ | release.environment(source),
        timeout=TIMEOUT_S,
    )
    return json.loads(output)


def test_each_configuration_of_the_release_agrees_with_the_checkout(old_source):
    candidates = [
        {name: value for choice in choices for name, value in choice.items()}
        for choices in itertools.product(*CHOICES)
    ]
    found = zip(candidates, agreements_in(old_source, candidates), strict=True)
    valid, expected = zip(*(each for each in found if each[1]), strict=True)
    assert len(valid) > len(candidates) / 4
    # The checklist names the clusters that have a lease server, and their peers must still agree.
    named = [{"cluster_name": "tenure"} | each if "lease" in each else each for each in valid]
    assert agreements_in(release.ROOT, named) == list(expected)


def flags_of(values):
    flags = {f"--{name.replace('_', '-')}": value for name, value in values.items()}
    return [flag if value is True else f"{flag}={value}" for flag, value in flags.items()]


def upgrade(cluster):
    """Replace each member of the release with one of the checkout, under the members' own load."""
    for slot in "abc":
        cluster.stop(slot)
        cluster.start(slot, "new")
        cluster.wait_for_answers()
    routes = {(version_of(e["member"]), version_of(e["host"])) for e in cluster.named("answered")}
    assert {("new", "old"), ("new", "new")} <= routes


def start(members, old_source, values):
    cluster = Deployment(
        members,
        old_source,
        flags_of(values),
        application=persistent_app,
        has_seeds="store" not in values,
    )
    for slot in "abc":
        cluster.start(slot, "old")
    cluster.wait_for_answers()
    return cluster


def stop(cluster, journal):
    for member in cluster.running.values():
        cluster.drain(member)
    check_deposits(cluster, journal)
    for slot in "abc":
        cluster.terminate(slot)


def leader_tokens(cluster):
    return [each["token"] for each in cluster.named("started") if each["subject"] == "singleton"]


@pytest.mark.parametrize(
    "discovery", ["seeds", pytest.param("store", marks=pytest.mark.postgresql)]
)
@pytest.mark.linux("self-fencing needs its timers")
def test_an_upgrade_with_the_default_protection(discovery, old_source, tmp_path, request):
    if discovery == "store":
        journal = request.getfixturevalue("url")
        values = {"store": journal, "cluster_name": "tenure"}
    else:
        journal = f"sqlite://{tmp_path}/journal.db"
        values = {"journal": journal}
    with Members(tmp_path) as members:
        cluster = start(members, old_source, values)
        upgrade(cluster)
        stop(cluster, journal)
    check_answers(cluster)
    if discovery == "store":
        tokens = leader_tokens(cluster)
        assert tokens == sorted(set(tokens))
        assert len(tokens) > 1
