"""Real callers and members go through the deploy of a migration, in the manual's order and not."""

import contextlib
import json
import os
import re
import subprocess
import sys

import pytest

from bench.harness.ports import free_port
from tests.compat import release
from tests.compat.journals import journal

__all__ = ["journal"]

REFUSED = "NewerReplyError"


class Process:
    def __init__(self, popen):
        self.popen = popen

    def read(self):
        return json.loads(self.popen.stdout.readline())

    def stop(self):
        """Let it end gracefully, and return its unread reports."""
        self.popen.stdin.close()
        lines = self.popen.stdout.readlines()
        assert self.popen.wait(120) == 0
        return [json.loads(line) for line in lines]


@pytest.fixture
def start():
    with contextlib.ExitStack() as stack:

        def run(version, *arguments, source=release.ROOT):
            popen = subprocess.Popen(
                [sys.executable, "-m", "tests.compat.purses_app", *arguments],
                env=os.environ | release.environment(source) | {"APP_VERSION": version},
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                text=True,
            )
            stack.enter_context(popen)
            stack.callback(popen.kill)
            return Process(popen)

        yield run


def test_callers_that_are_deployed_first_go_on_and_late_ones_are_refused(start, journal, tmp_path):
    latest = release.extract(tmp_path, release.LATEST)
    members = [start("old", "member", journal, source=latest)]
    seed = members[0].read()
    members.append(start("old", "member", journal, seed))
    assert start("old", "calls", seed, "early").stop() == [[1] * 5]
    members[1].read()

    # The old members may both be gone before either has told the client about the new one.
    port = str(free_port())
    load = start("new", "load", seed, f"127.0.0.1:{port}")
    load.read()
    seed = start("new", "member", journal, seed, port).read()
    for member in members:
        member.stop()
    # It repeats the key of a reply that was stored in euros.
    assert start("new", "calls", seed, "early").stop() == [[100] * 5]
    assert load.stop()[-1] == [0] * 4

    assert start("old", "calls", seed, "early", "late").stop() == [[REFUSED] * 4 + [100]] * 2
    assert start("interface", "calls", seed, "late").stop() == [[100] * 5]
    assert start("old", "calls", seed, "late", source=latest).stop() == [[REFUSED] * 4 + [100]]
    error, (status, detail) = start("old", "web", seed).stop()
    assert re.search(f"{REFUSED}.*has taken effect.*version 3.*version 1.*upgrades=", error)
    assert (status, "has taken effect" in detail) == (500, True)

    assert start("old", "rolled_back", journal, seed).stop() == [REFUSED]
    # The step's command takes effect once, and the member with the new code gets its reply.
    assert start("old", "till", journal, seed).stop() == [[REFUSED, 100]]
    assert start("new", "till", journal, seed).stop() == [[100, 100]]
