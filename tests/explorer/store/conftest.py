"""A search keeps all that it allocates, so garbage is collected only after it."""

import gc

import pytest


@pytest.fixture(autouse=True)
def _without_garbage_collection():
    gc.disable()
    yield
    gc.enable()
