"""A world with one local system."""

import pytest

from node.testkit import World


@pytest.fixture
def world():
    with World(seed=1) as made:
        yield made
