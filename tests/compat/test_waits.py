"""Jobs with waits finish after a rollback, and repeat no step."""

import contextlib
import json
import os
import sqlite3
import subprocess
import sys

import pytest

from tests.compat import release

pytestmark = [pytest.mark.slow, pytest.mark.core]

ROWS = "tenure_journal_reminders"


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


def test_jobs_that_a_rollback_to_release_0_5_has_parked_finish(tmp_path):
    def run(source, stage):
        found = play(source, journal, stage)
        assert found["notes"] == notes
        return found["done"]

    def execute(statement):
        with contextlib.closing(sqlite3.connect(tmp_path / "journal.db")) as database, database:
            return database.execute(statement).fetchall()

    journal = f"sqlite:///{tmp_path}/journal.db"
    notes = {"waiting": [], "past": ["early"], "parent": [], "watched": [], "unwatched": []}
    assert run(release.extract(tmp_path / "0.6", "0.6"), "before") == [
        *("past: blocked", "past: first", "past: second"),
        *("unwatched: blocked", "unwatched: first"),
        "waiting: first",
        *("watched: blocked", "watched: first"),
    ]

    for name in ("waiting", "past", "parent"):
        notes[name].append("approved")
    for name in ("watched", "unwatched"):
        notes[name].append(f"done: {name} in rollback")
    assert run(release.extract(tmp_path, "0.5"), "rollback") == ["unwatched: last", "watched: last"]

    # Release 0.5 wakes no job, so those that rest go on at their daily replay.
    execute(f"UPDATE {ROWS} SET due_us = due_us - 86400 * 1000000")
    notes["waiting"].append("done: approved")
    notes["past"].append("done: saw early")
    notes["parent"].append("done: watched in rollback, unwatched in rollback")
    assert run(release.ROOT, "upgrade") == ["past: last", "waiting: last"]
    assert execute(f"SELECT key FROM {ROWS}") == []  # not even the watcher
