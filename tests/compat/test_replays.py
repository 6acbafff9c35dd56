"""Waiting jobs go from release 0.6 through an upgrade, a rollback and another upgrade."""

import json
import os
import subprocess
import sys

import pytest

from tests.compat import release
from tests.compat.replays_app import CLAIMS, LAST_STAGE


def effects_of(stage):
    for claim in CLAIMS:
        if stage < LAST_STAGE:
            yield from (f"{claim} {stage}.{number}" for number in range(20))
        if stage:
            yield from (f"{by} pays {claim} {stage - 1}" for by in ("shared", f"bank of {claim}"))


@pytest.mark.slow
@pytest.mark.core
@pytest.mark.parametrize(
    "store", ["sqlite", pytest.param("postgresql", marks=pytest.mark.postgresql)]
)
def test_each_release_continues_the_waiting_jobs_of_the_other(store, tmp_path, request):
    journal = f"sqlite:///{tmp_path}/journal.db"
    if store == "postgresql":
        journal = request.getfixturevalue("server").url("schema=compat_replays")
    for stage, source in enumerate([release.extract(tmp_path, "0.6"), release.ROOT] * 2):
        command = [sys.executable, "-m", "tests.compat.replays_app", journal, str(stage)]
        environment = os.environ | release.environment(source)
        found = json.loads(subprocess.check_output(command, env=environment, timeout=200))
        assert found["effects"] == sorted(effects_of(stage)), stage
    receipts = {claim: [f"{claim} {stage}" for stage in range(LAST_STAGE)] for claim in CLAIMS}
    assert found["results"] == receipts | {"saga": 1}
