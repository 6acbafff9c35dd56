"""The two ends of the connection to the process that replays jobs.

That process is confined, so it reads the journal through its parent. A job can also hang it or end
it, which costs only the verdicts on the jobs of that method.
"""

import asyncio
import contextlib
import subprocess
from collections.abc import Callable, Mapping, Sequence
from multiprocessing.connection import Connection, Pipe
from typing import Any, NamedTuple

from node.cli.job_check.verdicts import Job, Verdict, unchecked
from node.journal.errors import JournalDamagedError
from node.journal.scratch import Copies, FoundReceipt, StreamCopy, copy_streams
from node.journal.store import Head, Journal, Loaded, Name, Span
from node.management.checklist.stored_data import is_of_runtime

IMPORT_S = 60.0
SILENCE_S = 30.0  # in real time, while one job is replayed


class _Read(NamedTuple):
    method: str
    argument: Any


class Parent:
    """Implements `node.journal.scratch.Source` in the confined process."""

    def __init__(self, connection: Connection) -> None:
        self._connection = connection

    def copies(self, names: Sequence[Name]) -> Copies:
        """The records of the real cluster would keep a simulated member from hosting."""
        wanted = [name for name in names if not is_of_runtime(name.type_name)]
        return self._ask("copies", wanted) if wanted else {}

    def load(self, spans: Sequence[Span]) -> list[Loaded | JournalDamagedError | None]:
        """See `Source.load`."""
        return list(self._ask("load", spans))

    def receipts(self, keys: Sequence[tuple[Head, bytes]]) -> list[FoundReceipt]:
        """See `Source.receipts`."""
        return list(self._ask("receipts", keys))

    def _ask(self, method: str, argument: object) -> Any:
        self._connection.send(_Read(method, argument))
        return self._connection.recv()


def serve(connection: Connection, verdict: Callable[[Job, StreamCopy], Verdict]) -> None:
    """Report that the application is imported, and then replay jobs until the parent has gone."""
    connection.send(True)
    last: Any = None  # the parent sends each stream once
    with contextlib.suppress(EOFError):
        while True:
            job, copy = connection.recv()
            last = copy or last
            connection.send(verdict(job, last))


class _LostError(Exception):
    """The process has ended or hangs. The text continues a sentence."""


class ReplayProcess:
    """Starts `command` when it is needed, passes it a descriptor, and sends it `greeting`."""

    def __init__(
        self, command: Sequence[str], greeting: Mapping[str, object], journal: Journal
    ) -> None:
        self._command = command
        self._greeting = greeting
        self._journal = journal
        self._running: tuple[subprocess.Popen[bytes], Connection] | None = None
        self._sent: StreamCopy | None = None  # the process keeps the last one
        self._import_problem = ""
        self._lost_by: dict[str, str] = {}  # by the wire name of a job that has cost a process

    async def verdict(self, job: Job, copy: StreamCopy) -> Verdict:
        """Have a job replayed. Raises what the journal raises."""
        if self._running is None and not self._import_problem:
            await self._start()
        if why := self._import_problem or self._lost_by.get(job.kind.name):
            return unchecked(why)
        is_sent = self._sent is copy
        self._sent = copy
        try:
            verdict: Verdict = await self._exchange((job, None if is_sent else copy), SILENCE_S)
        except _LostError as error:
            self._lost_by[job.kind.name] = f"the replay of {job} {error}"
            return unchecked(self._lost_by[job.kind.name])
        return verdict

    async def _start(self) -> None:
        own, theirs = Pipe()
        with theirs:
            process = subprocess.Popen(  # noqa: ASYNC220 - nothing else runs on this loop
                [*self._command, str(theirs.fileno())],
                stdin=subprocess.DEVNULL,
                stdout=subprocess.DEVNULL,  # each job would repeat what it prints
                stderr=subprocess.DEVNULL,
                pass_fds=[theirs.fileno()],
            )
        self._running = process, own
        self._sent = None
        try:
            await self._exchange(self._greeting, IMPORT_S)
        except _LostError as error:
            self._import_problem = f"the second import of the application {error}"

    async def _exchange(self, request: object, within_s: float) -> Any:
        """Send a request, and serve the process's reads until it replies."""
        assert self._running is not None
        _, connection = self._running
        left_s, now = within_s, asyncio.get_running_loop().time
        while True:
            began_at = now()
            try:
                connection.send(request)
                reply = connection.recv() if connection.poll(max(left_s, 0)) else None
            except EOFError, ConnectionError:
                self.close()
                raise _LostError("has ended its process") from None
            left_s -= now() - began_at
            if reply is None:
                self.close()
                raise _LostError(f"has taken more than {within_s:g} s")
            if not isinstance(reply, _Read):
                return reply
            request = await self._read(*reply)

    async def _read(self, method: str, argument: Any) -> object:
        if method == "copies":
            return await copy_streams(self._journal, argument)
        return await (self._journal.load if method == "load" else self._journal.receipts)(argument)

    def close(self) -> None:
        """End the process, which has nothing to save."""
        if self._running is not None:
            process, connection = self._running
            self._running = None
            process.kill()
            process.wait()
            connection.close()
