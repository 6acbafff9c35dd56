"""Cron schedules of real members on a PostgreSQL journal."""

import pytest

from tests.compat.moved_cron import check_cron

pytestmark = [pytest.mark.postgresql, pytest.mark.core]


def test_a_run_of_the_release_goes_on_through_a_change_a_late_clock_and_a_refusal(url, tmp_path):
    check_cron(url, tmp_path)
