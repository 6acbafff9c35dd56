"""A busy process that crashes or is discarded leaves coroutines that have not started."""

import gc
import warnings

import pytest


@pytest.fixture(autouse=True)
def unstarted_coroutines():
    with warnings.catch_warnings():
        warnings.filterwarnings("ignore", "coroutine .* was never awaited", RuntimeWarning)
        yield
        gc.collect()
