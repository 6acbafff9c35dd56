"""An older member confirms silence, and the types that it hosts have no stand-ins."""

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


@pytest.mark.parametrize("version", ["0.2", "0.3"])
@pytest.mark.slow
def test_an_older_member_is_a_witness_and_reads_what_a_stand_in_wrote(
    tmp_path, path, start, version
):
    source = release.extract(tmp_path, version)
    host, seed = start(release.ROOT, "new,mixed")
    new, _ = start(release.ROOT, "new,mixed", seed)
    old, _ = start(source, "mixed", seed)
    send(old, "new before")
    assert reply(old) == (2, host.pid)
    SqliteFile(path).freeze(host.pid)
    send(new, "mixed during")
    send(new, "new during")
    assert reply(new) == (3, new.pid)
    host.send_signal(signal.SIGCONT)
    assert reply(new) == (2, host.pid)
    send(old, "new after")
    assert reply(old) == (4, host.pid)

    for process in (host, new, old):
        process.kill()
        process.wait()
    rolled_back, _ = start(source, "new")
    send(rolled_back, "new during")
    assert reply(rolled_back) == (3, new.pid)
    send(rolled_back, "new last")
    assert reply(rolled_back) == (5, rolled_back.pid)


@pytest.mark.parametrize("is_host_old", [False, True])
@pytest.mark.slow
def test_members_of_0_4_and_of_this_release_stand_in_for_each_other(
    tmp_path, path, start, is_host_old
):
    old = release.extract(tmp_path, "0.4")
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
