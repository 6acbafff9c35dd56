"""The `machine` fixture: a guard directory, a lease store, and real processes that use them."""

import asyncio
import contextlib
import fcntl
import os
import signal
import sys

import pytest

from bench.harness.processes import ProcessGroup
from lease import from_url
from node import Settings
from node.control.crash_guard.directory import DirectoryGuard
from node.control.crash_guard.exits import Exits
from tests.support.waiting import PATIENCE_S, until

TTL_S = 600  # no lease expires during a test


class Machine(ProcessGroup):
    def __init__(self, directory):
        super().__init__(directory)
        self.guard_dir = directory / "guard"
        self.url = f"sqlite://{directory}/leases.db"
        self.stack = contextlib.AsyncExitStack()

    def values(self, **values):
        return {
            "lease": self.url,
            "lease_ttl_s": TTL_S,
            "crash_guard_dir": self.guard_dir,
            **values,
        }

    def run(self, *arguments, prefix=(), **values):
        """Start Python with the machine's settings, and those in `values`."""
        given = self.values(**values).items()
        variables = {f"TENURE_{key.upper()}": str(each) for key, each in given if each is not None}
        name = f"process-{len(self.processes)}"
        return self.spawn(name, [*prefix, sys.executable, *arguments], **variables)

    async def holder(self, then="hold", **values):
        """Start holder.py and wait for it. Its `other` is the pid that it has printed."""
        process = self.run("-m", "tests.node.control.crash_guard.holder", then, **values)

        def printed():
            assert process.running, process.log()
            return [line for line in process.log().splitlines() if line.isdecimal()]

        await until(printed, "the holder")
        process.other = int(printed()[0])
        if process.other != process.process.pid:
            self.end_later(process.other)
        return process

    def end_later(self, pid):
        """Kill a process at the end of the test, unless it has exited."""
        # Some builds of Python lack `os.pidfd_open`. This folder also stays bound to one process.
        descriptor = os.open(f"/proc/{pid}", os.O_RDONLY | os.O_DIRECTORY)

        def end():
            with contextlib.suppress(FileNotFoundError, ProcessLookupError):
                os.stat("stat", dir_fd=descriptor)  # raises once the pid can be reused
                os.kill(pid, signal.SIGKILL)
            os.close(descriptor)

        self.stack.callback(end)

    def kill(self, process):
        """Kill the only holder and wait for its lock, which a reader of /proc can prolong."""
        process.signal(signal.SIGKILL)
        process.reap()
        for file in self.guard_dir.glob("*.guard"):
            with contextlib.suppress(FileNotFoundError), file.open() as opened:
                fcntl.flock(opened, fcntl.LOCK_EX)

    def guard(self, **values):
        """Return a guard in this process, which polls only on request, and its `Exits`."""
        settings = Settings(**self.values(**values))
        exits = Exits(settings)
        self.stack.push_async_callback(exits.close)
        return DirectoryGuard(self.guard_dir, settings, exits), exits

    def finds_exit(self, **values):
        """Let a new guard poll once, and return whether it has acted."""
        guard, exits = self.guard(**values)
        guard.poll()
        return exits.count > 0

    def files(self):
        return sorted(self.guard_dir.iterdir())

    async def is_held(self, name="job", url=None):
        store = from_url(url or self.url)
        try:
            return not (await store.read(name)).free
        finally:
            await store.close()

    async def until_released(self, name="job"):
        async with asyncio.timeout(PATIENCE_S):
            while await self.is_held(name):
                await asyncio.sleep(0.05)


@pytest.fixture
async def machine(local_tmp_path):
    with Machine(local_tmp_path) as made:
        async with made.stack:
            yield made
