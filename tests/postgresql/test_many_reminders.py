"""Pages of reminders, and their erasure as a range, on PostgreSQL."""

import pytest

from tests.support.many_reminders import check_erasure, check_pages

pytestmark = [pytest.mark.postgresql, pytest.mark.core]


@pytest.mark.parametrize("check", [check_pages, check_erasure])
async def test_many_reminders(connect, check):
    await check(connect())
