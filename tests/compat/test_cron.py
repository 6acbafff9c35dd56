"""A cron run moves between the checkout and the latest release while its schedule is changed."""

import json
import os
import subprocess
import sys

import pytest

from tests.compat import release

OLD, NEW = "0/3 * * * * *", "1/3 * * * * *"


def check_cron(journal, directory):
    old = release.extract(directory / "release")

    def runs(source, now, cron, position="-"):
        arguments = journal, f"2030-01-01 {now}Z", cron, position
        command = [sys.executable, "-m", "tests.compat.cron_app", *arguments]
        environment = os.environ | release.environment(source)
        return json.loads(subprocess.check_output(command, env=environment, timeout=200))

    assert list(runs(old, "01:59:59.9", OLD)) == ["00"]
    assert list(runs(release.ROOT, "02:00:00.5", NEW)) == ["00"]
    assert list(runs(old, "02:00:00.5", NEW)) == ["00"]
    # The stored run uses up 01. The run of 04 waits for a late clock, is refused, and is skipped.
    assert runs(release.ROOT, "02:00:00.5", NEW, "last") == {"00": True, "04": True, "07": True}


@pytest.mark.slow
def test_the_release_reads_and_keeps_the_time_that_a_run_uses_up(tmp_path):
    check_cron(f"sqlite:///{tmp_path}/journal.db", tmp_path)
