"""A job that has caught timeouts around its steps moves between releases."""

import json
import os
import subprocess
import sys

import pytest

from tests.compat import release
from tests.compat.timeouts_app import ORDERS

pytestmark = [pytest.mark.slow, pytest.mark.core]


def calls_by_stage(tmp_path, *versions, **last_variables):
    calls = []
    for number, version in enumerate(versions, 1):
        source = release.ROOT if version == "this" else release.extract(tmp_path / version, version)
        arguments = f"sqlite:///{tmp_path}/journal.db", "last" if number == len(versions) else "-"
        command = [sys.executable, "-m", "tests.compat.timeouts_app", *arguments]
        environment = os.environ | release.environment(source)
        environment |= last_variables if number == len(versions) else {}
        found = json.loads(subprocess.check_output(command, env=environment, timeout=200))
        calls.append(found["calls"])
    assert found["result"] == ["refund"] * ORDERS
    assert [each.get("refund", 0) for each in calls] == [ORDERS] + [0] * (len(versions) - 1)
    return calls


def test_a_job_that_0_13_has_left_after_its_timeouts_ends_if_it_may_repeat_their_steps(tmp_path):
    """That release has not stored the timeouts, so the job is parked without the declaration."""
    calls_by_stage(tmp_path, "0.13", "this", OPTIONAL="reserve *")


def test_the_latest_release_and_the_checkout_keep_to_each_others_timeouts(tmp_path):
    _, old, new = calls_by_stage(tmp_path, "this", release.LATEST, "this")
    assert old == new == {"mail": 1}
