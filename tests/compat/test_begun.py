"""A begun command through a rollback and the next upgrade."""

import json
import os
import subprocess
import sys

import pytest

from tests.compat import release


@pytest.mark.slow
@pytest.mark.core
@pytest.mark.parametrize(
    ("first", "second", "abandoned"), [("this", release.LATEST, 0), ("0.6", "0.5", 1)]
)
def test_a_begun_command_counts_once(first, second, abandoned, tmp_path):
    """Release 0.5 finishes the command but leaves its row, which must not run again."""

    def run(version, stage):
        source = release.ROOT if version == "this" else release.extract(tmp_path / version, version)
        command = [sys.executable, "-m", "tests.compat.begun_app", journal, stage]
        environment = os.environ | release.environment(source)
        return json.loads(subprocess.check_output(command, env=environment, timeout=200))

    journal = f"sqlite:///{tmp_path}/journal.db"
    found = {"ledger": ["invoice 0"], "shop": [], "abandoned": 0}
    assert run(first, "before") == found

    found["shop"] += ["invoiced", "rollback"]
    assert run(second, "rollback") == found

    found["shop"].append("upgrade")
    assert run("this", "upgrade") == found | {"abandoned": abandoned}
