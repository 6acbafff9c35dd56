"""Failed jobs and kept failures through a rollback, a copy and the next upgrade."""

import asyncio
import json
import os
import subprocess
import sys

import pytest

from node.cli import main
from node.persistence.work.wait_markers import TYPE_PREFIX
from tests.compat import release
from tests.node.journal.copies import opened
from tests.support.checklist import check

WITHOUT_THE_JOB = """
from node import Entity

class Order(Entity[None], name="compat-order", shard_count=1):
    pass
"""


def run(source, journal, stage):
    command = [sys.executable, "-m", "tests.compat.failed_jobs_app", journal, stage]
    environment = os.environ | release.environment(source)
    return json.loads(subprocess.check_output(command, env=environment, timeout=200))


async def marked_entities(url):
    """Return those in which `tenure work list` looks for failed jobs."""
    async with opened(url) as journal:
        markers = await journal.streams("tenure", f"{TYPE_PREFIX}compat-order")
    return [each.name.entity_id for each in markers]


@pytest.mark.slow
@pytest.mark.core
def test_the_latest_release_resumes_a_failed_job_and_repeats_no_failed_step(tmp_path):
    journal, copy = f"sqlite:///{tmp_path}/journal.db", f"sqlite:///{tmp_path}/copy.db"
    assert sum("second" in each for each in run(release.ROOT, journal, "before")) == 3
    old = release.extract(tmp_path, release.LATEST)
    assert run(old, journal, "rollback") == ["waits in rollback"]
    assert main(["journal", "copy", journal, copy]) == 0
    assert asyncio.run(marked_entities(copy)) == [b"failed", b"failed and resumed"]
    assert run(release.ROOT, copy, "upgrade") == []


@pytest.mark.slow
def test_tenure_check_needs_code_only_for_the_job_that_has_not_ended(tmp_path, monkeypatch, capsys):
    journal = f"sqlite:///{tmp_path}/journal.db"
    run(release.ROOT, journal, "before")
    (tmp_path / "without_the_job.py").write_text(WITHOUT_THE_JOB)
    monkeypatch.chdir(tmp_path)
    text = json.dumps(check(capsys, "--found", "--app=without_the_job", f"--journal={journal}"))
    assert ("compat-order/waiting" in text, "compat-order/failed" in text) == (True, False)
