"""Waiting jobs and schedules through a mixed cluster, a rollback and a rename."""

import pytest

from tests.compat.moved_schedules import check_schedules


@pytest.mark.slow
@pytest.mark.real_loop
def test_work_is_found_beside_the_latest_release_and_after_a_rollback(tmp_path, capsys):
    check_schedules(f"sqlite://{tmp_path}/journal.db", tmp_path, capsys)
