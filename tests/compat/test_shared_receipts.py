"""Release 0.2 and this one take turns on a journal, as in an upgrade and its rollback."""

import os
import subprocess
import sys

import pytest

from tests.compat import release


@pytest.mark.slow
def test_each_release_reads_the_events_and_matches_the_receipts_of_the_other(tmp_path):
    (tmp_path / "old").mkdir()
    old = release.extract(tmp_path / "old", "0.2")

    def pay(source, version, orders):
        journal = f"sqlite:///{tmp_path}/journal.db"
        command = [sys.executable, "-m", "tests.compat.shared_journal_app", journal, version]
        return subprocess.check_output(
            command + orders.split(),
            env=os.environ | release.environment(source),
            text=True,
            timeout=200,
        ).split()

    reused, flagged = "IdempotencyKeyError", "FlaggedError"
    assert pay(old, "first", "a:1") == ["1"]
    assert pay(release.ROOT, "first", "a:1 a:2 b:2 c:200") == ["1", reused, "3", flagged]
    assert pay(old, "first", "b:2 b:3 c:200 d:4") == ["3", reused, flagged, "207"]
    assert pay(release.ROOT, "renamed", "a:1 b:2 d:4 d:5") == ["1", "3", "207", reused]
