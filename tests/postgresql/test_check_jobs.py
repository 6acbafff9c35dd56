"""`tenure check` replays the jobs that a crashed member has left in PostgreSQL."""

import pytest

from tests.support import stored_jobs

pytestmark = [pytest.mark.postgresql, pytest.mark.core]


def test_unchanged_code_passes_and_a_new_first_step_fails(url, tmp_path, monkeypatch, capsys):
    stored_jobs.fill(tmp_path, url)
    run = stored_jobs.checker(tmp_path, url, monkeypatch, capsys)
    stored_jobs.check_each_kind_of_job_fails_for_a_new_first_step(run)
    stored_jobs.check_unchanged_code_passes(run)
