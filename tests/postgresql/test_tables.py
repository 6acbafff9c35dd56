"""The tests of tables and erasing commands, with the `url` of a PostgreSQL journal."""

import pytest

from tests.node.projections.test_tables import (  # noqa: F401 - pytest collects them
    test_a_copy_has_erasures_with_their_receipts_and_outbox_and_fills_its_table,
    test_a_row_that_an_index_refuses_stops_no_other,
    test_a_table_of_the_application_is_left_alone,
    test_any_text_is_stored_and_stays_distinct,
    test_each_type_has_its_json_form,
)

pytestmark = [pytest.mark.postgresql, pytest.mark.core]


async def test_a_table_works_through_a_pooler(pooled_url):
    await test_a_row_that_an_index_refuses_stops_no_other(pooled_url)
