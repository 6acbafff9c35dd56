"""A cron run moves between the checkout and the latest release while its schedule is changed."""

import pytest

from tests.compat.moved_cron import check_cron


@pytest.mark.slow
def test_the_release_reads_and_keeps_the_time_that_a_run_uses_up(tmp_path):
    check_cron(f"sqlite:///{tmp_path}/journal.db", tmp_path)
