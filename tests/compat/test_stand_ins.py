"""Stand-ins work in a cluster with members of the latest release."""

import contextlib
import os
import signal
import subprocess
import sys

import pytest

from bench.harness.stores import SqliteFile
from tests.compat import release


@pytest.fixture
def path(tmp_path):
    return tmp_path / "journal.db"


@pytest.fixture
def start(path):
    with contextlib.ExitStack() as stack:

        def start(source, *arguments):
            process = subprocess.Popen(
                [
                    sys.executable,
                    "-m",
                    "tests.compat.stand_in_app",
                    f"sqlite:///{path}",
                    *arguments,
                ],
                env=os.environ | release.environment(source),
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                text=True,
            )
            stack.enter_context(process)
            stack.callback(process.kill)
            return process, process.stdout.readline().strip()

        yield start


def send(process, line):
    print(line, file=process.stdin, flush=True)


def reply(process):
    return tuple(map(int, process.stdout.readline().split()))


@pytest.mark.parametrize("is_host_old", [False, True])
@pytest.mark.slow
def test_members_of_both_releases_stand_in_for_each_other(tmp_path, path, start, is_host_old):
    old = release.extract(tmp_path, release.LATEST)
    first, second = (old, release.ROOT) if is_host_old else (release.ROOT, old)
    host, seed = start(first, "mixed")
    deputy, _ = start(second, "mixed", seed)
    caller, _ = start(first, "other", seed)
    send(caller, "mixed before")
    assert reply(caller) == (2, host.pid)
    SqliteFile(path).freeze(host.pid)
    for count, member in enumerate([caller, deputy], 3):
        send(member, f"mixed during-{count}")
        assert reply(member) == (count, deputy.pid)
    host.send_signal(signal.SIGCONT)
    send(host, "mixed after")
    assert reply(host) == (5, host.pid)
