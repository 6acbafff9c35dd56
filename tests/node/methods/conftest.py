import pytest

from node import Settings
from node.testkit import World
from tests.node.methods import app


@pytest.fixture
def world():
    with World(1, "a b c", settings=Settings(protection="downing"), setup=app) as started:
        yield started.until_all_up()
