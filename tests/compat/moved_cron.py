"""Check a cron run that moves between the checkout and the latest release."""

import functools
import json
import os
import subprocess
import sys

from tests.compat import release

OLD, NEW = "0/3 * * * * *", "1/3 * * * * *"


def runs_in(journal, source, now, cron, position="-"):
    arguments = journal, f"2030-01-01 {now}Z", cron, position
    command = [sys.executable, "-m", "tests.compat.cron_app", *arguments]
    environment = os.environ | release.environment(source)
    return json.loads(subprocess.check_output(command, env=environment, timeout=200))


def check_cron(journal, directory):
    old = release.extract(directory / "release")
    runs = functools.partial(runs_in, journal)
    assert list(runs(old, "01:59:59.9", OLD)) == ["00"]
    assert list(runs(release.ROOT, "02:00:00.5", NEW)) == ["00"]
    assert list(runs(old, "02:00:00.5", NEW)) == ["00"]
    # The stored run uses up 01. The run of 04 waits for a late clock, is refused, and is skipped.
    assert runs(release.ROOT, "02:00:00.5", NEW, "last") == {"00": True, "04": True, "07": True}
