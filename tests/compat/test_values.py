"""An unfit result and a cron schedule that has run cross an upgrade and a rollback."""

import json
import os
import subprocess
import sys

import pytest

from tests.compat import release


@pytest.mark.slow
@pytest.mark.core
def test_each_release_continues_the_work_of_the_other(tmp_path):
    old = release.extract(tmp_path / "release")

    def run(source, stage):
        journal = f"sqlite:///{tmp_path}/journal.db"
        command = [sys.executable, "-m", "tests.compat.values_app", journal, str(stage)]
        environment = os.environ | release.environment(source)
        return json.loads(subprocess.check_output(command, env=environment, timeout=200))

    assert run(old, 1) == [None, [1]]
    assert run(release.ROOT, 2) == ["refusal 1", [2]]
    assert run(old, 3) == ["refusal 2", [3]]
