"""`tenure work` against members that share a PostgreSQL journal."""

import pytest

from tests.processes.test_work_commands import check_commands

pytestmark = [pytest.mark.postgresql, pytest.mark.real_loop]


def test_work_is_listed_retried_cancelled_and_discarded(url, tmp_path, capsys):
    check_commands(url, tmp_path, capsys)
