"""A job keeps its used attempts between releases."""

import json
import os
import subprocess
import sys

import pytest

from tests.api.intended import NEW_JOB_DEFAULTS
from tests.compat import release
from tests.compat.journals import journal

__all__ = ["journal"]

PRINT_DEFAULTS = (
    "import json; from tests.compat.internals import internal; "
    "print(json.dumps(internal('node.jobs.api').job.__kwdefaults__))"
)


def output(source, *arguments):
    environment = os.environ | release.environment(source)
    command = [sys.executable, *arguments]
    return json.loads(subprocess.check_output(command, env=environment, timeout=200))


def test_used_attempts_count_after_an_upgrade_and_a_rollback(journal, tmp_path):
    def run(source, last):
        return output(source, "-m", "tests.compat.attempts_app", journal, str(last))

    old = release.extract(tmp_path)
    assert run(old, 3) == [[1, 2, 3], None]
    assert run(release.ROOT, 6) == [[3, 4, 5, 6], None]
    attempts, error = run(old, 11)
    assert (attempts, "ConnectionRefusedError" in error) == ([6, 7, 8, 9, 10], True)
    assert run(release.ROOT, 0) == [[1], "sent"]


@pytest.mark.slow
@pytest.mark.core
def test_jobs_keep_their_other_defaults(tmp_path):
    old = output(release.extract(tmp_path, release.LATEST), "-c", PRINT_DEFAULTS)
    new = output(release.ROOT, "-c", PRINT_DEFAULTS)
    assert {name: new[name] for name in old if new[name] != old[name]} == NEW_JOB_DEFAULTS
