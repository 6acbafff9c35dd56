"""The tests of stored maps, with the `url` of a PostgreSQL journal."""

import pytest

from tests.support.map_contract import (  # noqa: F401 - pytest collects them
    test_a_map_holds_100_000_entries_and_64_mib,
    test_the_commands_copy_print_and_erase_a_map,
)

pytestmark = [pytest.mark.postgresql, pytest.mark.core]
