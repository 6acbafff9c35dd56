"""The journals of `rare/`, which old releases have left, continue on this version."""

import contextlib
import json
import shutil
import sqlite3
import subprocess
import sys
import time
from pathlib import Path

import pytest

from tests.compat.rewrites import MODELS, PROGRAM

pytestmark = [pytest.mark.slow, pytest.mark.core]

RECORDED_AT = 1799171359
# Receipts and begun commands expire, so each program runs at the time of the recording.
CLOCK = """
import time
real_ns = time.time_ns
time.time_ns = lambda: real_ns() - {}
time.time = lambda: time.time_ns() / 1e9
"""
MODULE = "import runpy; runpy.run_module('tests.compat.{}', run_name='__main__')"


@pytest.fixture
def recorded(tmp_path):
    """Copy a journal, and return a function that runs a program on the copy."""

    def copy(name, program, after_s=0):
        path = shutil.copy(Path(__file__).with_name("rare") / f"{name}.sqlite", tmp_path / "j.db")
        clock = CLOCK.format(time.time_ns() - (RECORDED_AT + after_s) * 10**9)
        command = [sys.executable, "-c", clock + program, f"sqlite://{path}"]
        return lambda *words: subprocess.check_output([*command, *words], text=True, timeout=200)

    return copy


def test_receipts_of_0_2_answer_repeats_also_after_a_field_is_renamed(recorded):
    pay, reused = recorded("receipts", MODULE.format("shared_journal_app")), "IdempotencyKeyError"
    replies = pay("first", "a:1", "a:2", "c:200", "e:8").split()
    assert replies == ["1", reused, "FlaggedError", "215"]
    assert pay("renamed", "a:1", "b:2", "d:4", "d:5").split() == ["1", "3", "207", reused]


def test_what_a_projection_of_0_5_has_handled_is_not_repeated_after_a_rewrite(recorded):
    run = recorded("projection", PROGRAM)
    assert run("1", "", "a").strip() == "[] ['2 red']"
    assert run("2", "", "ab").strip() == "[] ['4 red', '4 red']"


def test_a_model_of_0_5_is_rewritten_only_if_its_class_changed(recorded):
    run = recorded("models", MODELS)
    assert run("same").strip() == "[]"
    assert run("wider").startswith("['cash', 'cash-map'")


def test_a_begun_command_that_0_5_has_finished_does_not_run_again(recorded):
    found = json.loads(recorded("begun", MODULE.format("begun_app"))("upgrade"))
    shop = ["invoiced", "rollback", "upgrade"]
    assert found == {"ledger": ["invoice 0"], "shop": shop, "abandoned": 1}


def test_jobs_that_0_5_has_parked_finish_at_their_daily_replay(recorded, tmp_path):
    found = json.loads(recorded("waits", MODULE.format("waits_app"), after_s=86400)("upgrade"))
    assert found["done"] == ["past: last", "waiting: last"]
    assert found["notes"] == {
        "waiting": ["approved", "done: approved"],
        "past": ["early", "approved", "done: saw early"],
        "parent": ["approved", "done: watched in rollback, unwatched in rollback"],
        "watched": ["done: watched in rollback"],
        "unwatched": ["done: unwatched in rollback"],
    }
    with contextlib.closing(sqlite3.connect(tmp_path / "j.db")) as database:
        assert database.execute("SELECT key FROM tenure_journal_reminders").fetchall() == []
