"""A kept failure of a worker process outlasts its release, as a `WorkerError`.

`record_scans.py` wrote the data. The test starts a member on a copy of it.
"""

from __future__ import annotations

import pytest

from tests.compat import scans_app as app
from tests.compat.claims_app import member
from tests.compat.record import FOLDERS
from tests.compat.stored_work import clock_after_sleep, due_us, stored

pytestmark = pytest.mark.core

__all__ = ["due_us", "stored"]


@pytest.fixture(params=list(FOLDERS)[10:])
def folder(request):
    return FOLDERS[request.param]


async def test_a_replay_raises_the_kept_failure_with_its_class(stored, folder, tmp_path):
    clock = clock_after_sleep(folder)
    async with member(stored.journal, tmp_path, host=app.host, wall_clock=clock) as system:
        name, *texts = await system.entities(app.Scan)["crashed"].read.result("job")
    assert name == "WorkerError"
    replayed, first = texts
    assert replayed == first
    assert "SIGKILL" in first
