"""Jobs that release 0.13 has stored finish, although it allowed steps in any task."""

import json
import os
import subprocess
import sys

import pytest

from tests.compat import release
from tests.compat.gathering_app import KINDS


@pytest.mark.slow
@pytest.mark.core
def test_the_jobs_of_0_13_finish_and_repeat_no_stored_step(tmp_path):
    def run(source, stage):
        command = [sys.executable, "-m", "tests.compat.gathering_app", journal, stage]
        environment = os.environ | release.environment(source)
        return json.loads(subprocess.check_output(command, env=environment, timeout=200))

    journal = f"sqlite:///{tmp_path}/journal.db"
    firsts = [f"{kind} first" for kind in KINDS if kind != "timeout"]
    before = [*firsts, "failure fallback", "timeout fallback", "short last"]
    assert run(release.extract(tmp_path, "0.13"), "before") == sorted(before)
    assert run(release.ROOT, "upgrade") == sorted(f"{kind} last" for kind in KINDS[1:])
