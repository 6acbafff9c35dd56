"""Maps in real journals: at their promised size, and through the `journal` commands."""

import pytest

from tests.support.map_contract import (  # noqa: F401 - pytest collects them
    test_a_map_holds_100_000_entries_and_64_mib,
    test_the_commands_copy_print_and_erase_a_map,
)


@pytest.fixture
def url(tmp_path):
    return f"sqlite://{tmp_path}/journal.db"
