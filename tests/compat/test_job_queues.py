"""A job queue through a rollback to release 0.3, which has none, and through a journal copy."""

import asyncio
import os
import subprocess
import sys

import pytest

from node.cli.journal_copy import copy
from tests.compat import release


@pytest.mark.slow
def test_release_0_3_leaves_a_queue_alone_and_hosts_its_actor_once_it_is_empty(tmp_path):
    (tmp_path / "old").mkdir()
    old = release.extract(tmp_path / "old", "0.3")
    first, second = (f"sqlite:///{tmp_path}/{name}.db" for name in ("first", "second"))

    def run(source, journal, step):
        return subprocess.check_output(
            [sys.executable, "-m", "tests.compat.queue_app", journal, step],
            env=os.environ | release.environment(source),
            text=True,
            timeout=200,
        ).split()

    assert run(release.ROOT, first, "fill") == []
    assert run(old, first, "look") == ["RecoveryError"]
    asyncio.run(copy(first, second))
    assert run(release.ROOT, second, "drain") == [*"01234"]
    assert run(old, second, "look") == [*"01234"]
