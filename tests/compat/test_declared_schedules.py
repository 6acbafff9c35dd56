"""A declared schedule crosses an upgrade, and rollbacks to code with and without `pre_start`."""

import json
import os
import subprocess
import sys

import pytest

from tests.compat import release


@pytest.mark.slow
@pytest.mark.core
def test_the_release_runs_a_declared_schedule_only_if_its_code_sets_it(tmp_path):
    """Covers I-1924."""
    old = release.extract(tmp_path / "release")

    def run(version, form, entity_id, wanted=1):
        journal = f"sqlite:///{tmp_path}/journal.db"
        module = "tests.compat.declared_stage"
        command = [sys.executable, "-m", module, journal, entity_id, str(wanted)]
        environment = os.environ | release.environment(old if version == "old" else release.ROOT)
        environment |= {"MEMBER": f"a-{version}-{form}-charge-0-0", "PERIOD_S": "1"}
        return json.loads(subprocess.check_output(command, env=environment, timeout=200))

    run("old", "pre_start", "taken over")
    declared = run("new", "declared", "created")
    assert run("old", "none", "created", wanted=0).keys() == declared.keys()
    run("old", "pre_start", "created")
    for name, runs in run("new", "declared", "created").items():
        assert runs[: len(declared[name])] == declared[name]
        assert not [member for *_, member in runs if "none" in member]
        assert len({due_at for due_at, *_ in runs}) == len(runs)
