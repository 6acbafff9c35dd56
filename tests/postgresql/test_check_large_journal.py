"""`tenure check` finds the work of a PostgreSQL journal without its dormant entities."""

import pytest

from tests.node.management.large_journal import check_work_comes_first

pytestmark = [pytest.mark.postgresql, pytest.mark.core]


async def test_all_work_is_read_at_a_cost_that_dormant_entities_do_not_raise(url):
    await check_work_comes_first(url)
