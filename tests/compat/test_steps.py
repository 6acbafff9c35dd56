"""Stored work through a rollback to release 0.4, which has no steps, and the next upgrade."""

import json
import os
import subprocess
import sys

import pytest

from tests.compat import release
from tests.compat.steps_app import RESULT


@pytest.mark.slow
@pytest.mark.core
def test_release_0_4_parks_a_job_with_steps_and_finishes_all_other_work(tmp_path):
    def run(source, stage):
        command = [sys.executable, "-m", "tests.compat.steps_app", journal, stage]
        environment = os.environ | release.environment(source)
        return json.loads(subprocess.check_output(command, env=environment, timeout=200))

    journal = f"sqlite:///{tmp_path}/journal.db"
    notes = {"steps": ["step"], "plain": ["commit", "call"], "result": [], "reminder": []}
    assert run(release.ROOT, "before") == notes

    notes["steps"].append("answered")
    notes["plain"].append("rollback: attempt 2")
    notes["result"].append(f"rollback: {RESULT}")
    notes["reminder"].append("rollback: rang")
    assert run(release.extract(tmp_path, "0.4"), "rollback") == notes

    notes["steps"].append("upgrade: read before")
    assert run(release.ROOT, "upgrade") == notes
