"""Jobs with waits finish after a rollback, and repeat no step."""

import json
import os
import subprocess
import sys

import pytest

from tests.compat import release

pytestmark = [pytest.mark.slow, pytest.mark.core]


def play(source, journal, stage):
    command = [sys.executable, "-m", "tests.compat.waits_app", journal, stage]
    environment = os.environ | release.environment(source)
    return json.loads(subprocess.check_output(command, env=environment, timeout=200))


def test_the_latest_release_finishes_jobs_with_waits(tmp_path):
    journal = f"sqlite:///{tmp_path}/journal.db"
    play(release.ROOT, journal, "before")
    found = play(release.extract(tmp_path, release.LATEST), journal, "finish")
    assert found["done"] == ["past: last", "unwatched: last", "waiting: last", "watched: last"]
    assert found["notes"] == {
        "waiting": ["approved", "done: approved"],
        "past": ["early", "done: saw early"],
        "parent": ["done: watched in finish, unwatched in finish"],
        "watched": ["done: watched in finish"],
        "unwatched": ["done: unwatched in finish"],
    }
