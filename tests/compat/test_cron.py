"""A cron run moves between the checkout and the latest release while its schedule is changed."""

import pytest

from tests.compat import release
from tests.compat.moved_cron import check_cron, runs_in


@pytest.mark.slow
def test_the_release_reads_and_keeps_the_time_that_a_run_uses_up(tmp_path):
    check_cron(f"sqlite:///{tmp_path}/journal.db", tmp_path)


@pytest.mark.slow
def test_an_upgrade_that_moves_the_time_repeats_no_run_of_the_release(tmp_path):
    journal, old = f"sqlite:///{tmp_path}/journal.db", release.extract(tmp_path / "release")
    assert list(runs_in(journal, old, "01:59:59.9", "0 2 * * *", "works")) == ["00"]
    # The second 01 is nearest to that run, so it is skipped.
    assert list(runs_in(journal, release.ROOT, "02:00:00.5", "1,2 0 2 * * *", "works")) == ["02"]
