"""An older member confirms silence, and the types that it hosts have no stand-ins."""

import contextlib
import os
import signal
import subprocess
import sys

import pytest

from bench.harness.stores import SqliteFile
from tests.compat import release


@pytest.mark.parametrize("version", ["0.2", "0.3"])
@pytest.mark.slow
def test_an_older_member_is_a_witness_and_reads_what_a_stand_in_wrote(tmp_path, version):
    path = tmp_path / "journal.db"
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

        def send(process, line):
            print(line, file=process.stdin, flush=True)

        def reply(process):
            return tuple(map(int, process.stdout.readline().split()))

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
