"""`tenure work` against real members."""

import pytest

from tests.processes.work_commands import check_commands


@pytest.mark.slow
@pytest.mark.real_loop
def test_work_is_listed_retried_cancelled_and_discarded(tmp_path, capsys):
    check_commands(f"sqlite://{tmp_path}/journal.db", tmp_path, capsys)
