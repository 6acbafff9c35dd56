"""`tenure work` against members that share a PostgreSQL journal."""

import pytest

from tests.compat.moved_schedules import check_schedules
from tests.processes.work_commands import check_commands

pytestmark = [pytest.mark.postgresql, pytest.mark.real_loop]


def test_work_is_listed_retried_cancelled_and_discarded(url, tmp_path, capsys):
    check_commands(url, tmp_path, capsys)


@pytest.mark.core
def test_work_is_found_beside_the_latest_release_and_after_a_rollback(url, tmp_path, capsys):
    check_schedules(url, tmp_path, capsys)
