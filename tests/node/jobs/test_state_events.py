"""The stored form of a result does not depend on where tenure defines its own classes."""

import os
import subprocess
import sys

import pytest

from node import Changed
from node.jobs.forms import results
from tests.compat import release

# What release 0.5 stores for a step that returns `Changed(3)` from a lambda.
STORED_BY_0_5 = (
    b"\x93\x04\x91\x93\xbcnode.persistence.state_forms\xa7Changed\xc4!\x93\x01\x00\x91\x95"
    b"\xa5class\xa7Changed\xc0\x91\x92\xa5state\xa3any\x80\x92\x00\x91\x03"
)


def test_a_state_event_that_release_0_5_stored_is_read():
    assert results.replay(STORED_BY_0_5, None) == Changed(3)


@pytest.mark.slow
@pytest.mark.core
def test_a_state_event_is_stored_as_the_latest_release_reads_it(tmp_path):
    program = (
        "import sys; from node import Changed; from node.persistence.work.job import results; "
        "assert results.replay(sys.stdin.buffer.read(), None) == Changed(3)"
    )
    environment = os.environ | release.environment(release.extract(tmp_path, release.LATEST))
    data = results.encode(Changed(3), None)
    command = [sys.executable, "-c", program]
    subprocess.run(command, input=data, env=environment, cwd=tmp_path, timeout=200, check=True)
