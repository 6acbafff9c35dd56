"""Members that start on an empty or wrong PostgreSQL journal."""

import pytest

from tests.node.journal.starts import StartContract

pytestmark = pytest.mark.postgresql


class TestPostgresql(StartContract):
    @pytest.fixture
    def first(self, server, schema):
        return server.url(f"schema={schema}_first")

    @pytest.fixture
    def second(self, url):
        return url
