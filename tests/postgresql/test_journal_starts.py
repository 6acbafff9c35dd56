"""Members that start on an empty or wrong PostgreSQL journal."""

import pytest

from tests.node.journal.starts import StartContract

pytestmark = pytest.mark.postgresql


class TestPostgresql(StartContract):
    @pytest.fixture
    def first(self, new_database):
        return new_database("_first")

    @pytest.fixture
    def second(self, new_database):
        return new_database("_second")
