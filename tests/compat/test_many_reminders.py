"""An entity with more reminders than 0.14 allows crosses a rollback."""

import json
import os
import subprocess
import sys

import pytest

from tests.compat import release


@pytest.mark.slow
@pytest.mark.core
def test_the_earlier_release_runs_and_keeps_them_but_adds_none(tmp_path):
    """Covers I-1905."""
    old = release.extract(tmp_path / "release")

    def run(source, stage):
        arguments = [f"sqlite:///{tmp_path}/journal.db", "2500", str(stage)]
        command = [sys.executable, "-m", "tests.compat.many_reminders_app", *arguments]
        environment = os.environ | release.environment(source)
        return json.loads(subprocess.check_output(command, env=environment, timeout=200))

    assert run(release.ROOT, 0) == [2500, [1], None]
    assert run(old, 1) == [2498, [3], "PersistError"]
    assert run(release.ROOT, 2) == [2496, [5], None]
