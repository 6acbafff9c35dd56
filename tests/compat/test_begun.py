"""A begun command through a rollback and the next upgrade."""

import json
import os
import subprocess
import sys

import pytest

from tests.compat import release


@pytest.mark.slow
@pytest.mark.core
def test_a_begun_command_counts_once(tmp_path):
    def run(source, stage):
        command = [sys.executable, "-m", "tests.compat.begun_app", journal, stage]
        environment = os.environ | release.environment(source)
        return json.loads(subprocess.check_output(command, env=environment, timeout=200))

    journal = f"sqlite:///{tmp_path}/journal.db"
    found = {"ledger": ["invoice 0"], "shop": [], "abandoned": 0}
    assert run(release.ROOT, "before") == found

    found["shop"] += ["invoiced", "rollback"]
    assert run(release.extract(tmp_path / "latest"), "rollback") == found

    found["shop"].append("upgrade")
    assert run(release.ROOT, "upgrade") == found
