"""An earlier release and this one take turns on a journal, as in an upgrade and its rollback."""

import os
import random
import subprocess
import sys
import time

import pytest

from node.actors.calls.dated_keys import new_key
from tests.compat import release


@pytest.fixture
def pay(tmp_path):
    def run(source, version, orders):
        journal = f"sqlite:///{tmp_path}/journal.db"
        command = [sys.executable, "-m", "tests.compat.shared_journal_app", journal, version]
        return subprocess.check_output(
            command + orders.split(),
            env=os.environ | release.environment(source),
            text=True,
            timeout=200,
        ).split()

    return run


@pytest.mark.slow
def test_release_0_4_and_this_one_answer_the_repeats_of_each_others_dated_keys(pay, tmp_path):
    (tmp_path / "old").mkdir()
    old = release.extract(tmp_path / "old", "0.4")
    a, b, late = (new_key(random.Random(age), time.time() - age) for age in (0, 1, 3600))
    assert pay(release.ROOT, "renamed", f"{a}:1") == ["1"]
    assert pay(old, "renamed", f"{a}:1 {b}:2 {late}:4") == ["1", "3", "7"]
    assert pay(release.ROOT, "renamed", f"{a}:1 {b}:2 {late}:4") == ["1", "3", "7"]


@pytest.mark.slow
def test_each_release_reads_the_events_and_matches_the_receipts_of_the_other(pay, tmp_path):
    (tmp_path / "old").mkdir()
    old = release.extract(tmp_path / "old", "0.2")

    reused, flagged = "IdempotencyKeyError", "FlaggedError"
    assert pay(old, "first", "a:1") == ["1"]
    assert pay(release.ROOT, "first", "a:1 a:2 b:2 c:200") == ["1", reused, "3", flagged]
    assert pay(old, "first", "b:2 b:3 c:200 d:4") == ["3", reused, flagged, "207"]
    assert pay(release.ROOT, "renamed", "a:1 b:2 d:4 d:5") == ["1", "3", "207", reused]
