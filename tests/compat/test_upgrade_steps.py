"""A cluster of the latest release is upgraded with exactly the flags that the manual adds."""

from __future__ import annotations

import itertools
import json
import os
import re
import subprocess
import sys
from unittest import mock

import pytest

from bench.harness.ports import free_port
from bench.harness.processes import Members
from node import Settings, SettingsError
from node.settings.one_cluster import check_one_cluster
from tests.compat import persistent_app, release
from tests.compat.test_rolling_upgrade import check_answers
from tests.docs.pages import section
from tests.postgresql.conftest import schema, url
from tests.support.rolling_upgrade import (
    TIMEOUT_S,
    TIMINGS,
    Deployment,
    check_deposits,
    old_source,
    overlaps,
    version_of,
)

__all__ = ["old_source", "schema", "url"]
pytestmark = [pytest.mark.slow, pytest.mark.core]

SERVER = "postgresql://db.invalid/app"  # never connected to
RECOMMENDED = {"protection": "downing+lease", "downing": "witness-majority", "self_fencing": True}
CHOICES = [
    [{}, *({"protection": each} for each in ("none", "downing", "downing+lease"))],
    [{}, *({"downing": each} for each in ("none", "keep-oldest", "witness-majority", "store"))],
    [{}, {"preset": "fast"}],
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

def agreement(values):
    try:
        return dict(Settings(port=25520, **values).agreement())
    except SettingsError:
        return None

print(json.dumps([agreement(values) for values in json.load(sys.stdin)]))
"""


def rows_that_apply(values):
    """Whether each row of the manual's table describes these settings."""
    level, strategy = values.get("protection"), values.get("downing")
    store = values.get("store") or values.get("lease")
    has_level, has_strategy = level not in (None, "none"), strategy not in (None, "none")
    is_remote = (has_level or has_strategy) and values.get("host", "127.0.0.1") != "127.0.0.1"
    return [
        store and store.startswith("postgresql") and "seeds" not in values,
        level is None and strategy is None,
        has_level and store and strategy is None,
        has_level and strategy == "none",
        has_strategy and store and level is None,
        is_remote,
        is_remote and values["seeds"][0][0].isalpha(),
    ]


def steps():
    """The setting that each row of the manual's table adds."""
    table = section("CHANGELOG.md", "4. Add the settings that keep your cluster as it is")
    examples = {"DIR": "state", "N": 2}
    return [
        {flag.replace("-", "_"): examples.get(value, value)}
        for flag, value in re.findall(r"(?m)^\|[^|]+\| `--([\w-]+) ([^`]+)`", table)
    ]


def upgraded(values, rows):
    for applies, step in zip(rows_that_apply(values), rows, strict=True):
        values = values | step if applies else values
    return values


def agreements_in(source, configurations):
    output = subprocess.check_output(
        [sys.executable, "-c", AGREEMENTS],
        input=json.dumps(configurations).encode(),
        env=os.environ | release.environment(source),
        timeout=TIMEOUT_S,
    )
    return json.loads(output)


def agreement_here(values):
    try:
        settings = Settings(port=25520, **values)
        check_one_cluster(settings)
    except SettingsError as error:
        return str(error)
    return dict(settings.agreement())


def test_the_steps_are_sufficient_and_necessary_for_each_configuration(old_source):
    candidates = [
        {name: value for choice in choices for name, value in choice.items()}
        for choices in itertools.product(*CHOICES)
    ]
    found = zip(candidates, agreements_in(old_source, candidates), strict=True)
    valid, expected = zip(*(each for each in found if each[1]), strict=True)
    rows = steps()
    after = [upgraded(values, rows) for values in valid]
    assert agreements_in(old_source, after) == list(expected)
    for values, agreement in zip(after, expected, strict=True):
        assert agreement_here(values) == agreement, values
    for index, row in enumerate(rows):
        others = [*rows[:index], {}, *rows[index + 1 :]]
        affected = [
            (values, agreement)
            for values, agreement in zip(valid, expected, strict=True)
            if rows_that_apply(values)[index]
        ]
        assert affected, row
        for values, agreement in affected:
            assert agreement_here(upgraded(values, others)) != agreement, (row, values)


def flags_of(values):
    flags = {f"--{name.replace('_', '-')}": value for name, value in values.items()}
    return [flag if value is True else f"{flag}={value}" for flag, value in flags.items()]


def refusal_of(cluster, values):
    """Start a member of the checkout with these settings. Return its exit code and last line."""
    members = cluster.members
    with mock.patch.dict(os.environ, release.environment(release.ROOT)):
        command = [sys.executable, "-m", "node", f"--port={free_port()}", *TIMINGS]
        command += [f"--seed=127.0.0.1:{port}" for port in cluster.seeds or ()]
        joiner = members.spawn("refused", command + flags_of(values))
    exit_code = members.wait_end(joiner, TIMEOUT_S)
    members.processes.remove(joiner)
    return exit_code, joiner.log().splitlines()[-1]


def upgrade(cluster, values):
    """Replace each member of the release with one of the checkout, under the members' own load."""
    cluster.flags = flags_of(values)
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
def test_from_the_defaults_to_the_new_defaults(discovery, old_source, tmp_path, request):
    if discovery == "store":
        journal = request.getfixturevalue("url")
        values = {"store": journal}
    else:
        journal = f"sqlite://{tmp_path}/journal.db"
        values = {"journal": journal}
    with_steps = upgraded(values, steps())
    protected = {name: value for name, value in with_steps.items() if name != "protection"}
    with Members(tmp_path) as members:
        cluster = start(members, old_source, values)
        if discovery == "store":
            exit_code, text = refusal_of(cluster, values)
            assert (exit_code, "pass --cluster-name tenure" in text) == (2, True), text
        exit_code, text = refusal_of(cluster, protected)
        assert (exit_code, "pass --protection none" in text) == (3, True), text

        upgrade(cluster, with_steps)
        stop(cluster, journal)
        check_answers(cluster)

        cluster.flags = flags_of(protected)
        cluster.start_together("new")
        cluster.wait_for_answers()
        assert (leader_tokens(cluster)[-1] is not None) is (discovery == "store")
        stop(cluster, journal)
    assert overlaps(cluster.read_events()) == []


@pytest.mark.postgresql
@pytest.mark.linux("self-fencing needs its timers")
def test_from_the_recommended_settings_to_a_name_alone(old_source, url, tmp_path):
    values = {"store": url} | RECOMMENDED
    with_steps = upgraded(values, steps())
    assert with_steps.keys() - values.keys() == {"cluster_name"}
    with Members(tmp_path) as members:
        cluster = start(members, old_source, values)
        upgrade(cluster, {name: with_steps[name] for name in with_steps.keys() - RECOMMENDED})
        stop(cluster, url)
    check_answers(cluster)
    tokens = leader_tokens(cluster)
    assert tokens == sorted(set(tokens))
