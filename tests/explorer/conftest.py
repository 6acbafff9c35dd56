"""The rules under test, which are loaded once per worker."""

import pytest

from tests.explorer import rules


@pytest.fixture(scope="session")
def ours(tmp_path_factory):
    return rules.current(tmp_path_factory.mktemp("ours"))


@pytest.fixture(scope="session")
def previous(tmp_path_factory):
    return rules.previous(tmp_path_factory.mktemp("previous"))
