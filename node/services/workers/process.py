"""The member's end of one worker and its keeper."""

import asyncio
import contextlib
import contextvars
import errno
import io
import os
import signal
import socket
import subprocess
import sys
from collections.abc import Callable

from node.base import forks
from node.control.crash_guard import proof
from node.errors import AuthorityLostError
from node.services.workers import counters, keeper, worker
from node.services.workers.calls import HEADER, outcome_of, reply_with, summary_of
from node.services.workers.deadlines import NEVER, Caller, Deadlines
from node.services.workers.errors import WorkerError
from node.services.workers.keeper import DEADLINES, NO_RESOURCE, SIGNALLED, now

CLEANUP_S = 0.8  # a cancelled job is cancelled again after 1.25 s, by default
RENEW_S = 0.05
START_S = 120.0
READY_CHECK_S = 1.0
_READY = reply_with(None)  # the reply to a `prepare` that has succeeded


class WorkerProcess:
    """Starts a worker, whose first call is `prepare`. It has no task that the gate could suspend.

    `is_starting` is true until the worker has replied to that call.
    """

    def __init__(self, loop: asyncio.AbstractEventLoop, prepare: bytes) -> None:
        self.is_starting = True
        self.call_count = 0
        self._loop = loop
        self._unsent = _framed(prepare)
        self._deadlines = NEVER
        self._is_doomed = False  # its deadlines are final
        self._renewal: asyncio.TimerHandle | None = None
        self._guard_files = proof.own_paths.copy()
        with contextlib.ExitStack() as theirs, contextlib.ExitStack() as ours:
            self._socket, calls = socket.socketpair()
            _own(ours, self._socket).setblocking(False)
            _own(theirs, calls).setblocking(True)
            deadlines, self._deadline_pipe = _pipe(theirs, ours)
            lifeline, self._lifeline = _pipe(theirs, ours)
            # No guard gets the proof of this member's exit while the keeper or the worker lives.
            locks = theirs.enter_context(proof.shared_locks(self._guard_files))
            command = [sys.executable, "-SP", keeper.__file__, str(deadlines), str(lifeline)]
            self.keeper = subprocess.Popen(
                [*command, *worker.command(calls.fileno())],
                stdin=subprocess.DEVNULL,
                pass_fds=(calls.fileno(), deadlines, lifeline, *locks),
                start_new_session=True,  # signals to the member's group must not reach it
            )
            self._files = ours.pop_all()
        self._set(Deadlines(now() + START_S, now() + START_S + CLEANUP_S))
        self._spare_if_ready()

    @property
    def is_usable(self) -> bool:
        """Whether the worker can take a call. One that predates its member's guard file cannot."""
        if not proof.own_paths <= self._guard_files:
            return False
        return not (self._is_doomed or self._is_late) and self.keeper.poll() is None

    @property
    def _is_late(self) -> bool:
        return now() >= self._deadlines.interrupt_at

    def close(self) -> None:
        """Kill the worker's process group at once. The keeper then exits, and must be reaped."""
        self._kill()
        self._files.close()

    async def started(self) -> None:
        """Wait until the worker is ready. After a cancellation, another task may go on waiting.

        Raises OSError if its keeper has met a shortage, and otherwise `WorkerError`.
        """
        await self._send_and_wait()
        self.is_starting = False
        reply = await self._reply()
        if self._is_late:
            raise WorkerError(
                f"a worker's setup and imports took more than {START_S:g} s: move slow work into "
                "the function"
            )
        if reply is None:
            if self.keeper.wait() == NO_RESOURCE:
                raise OSError(errno.EAGAIN, "a worker's keeper got no process, timer or descriptor")
            raise self._crash("a starting worker")
        try:
            outcome_of(reply, "setup")
        except Exception as error:  # noqa: BLE001 - the cause is the worker's traceback
            raise WorkerError(
                f"a worker could not start, because its setup or an import has failed "
                f"({summary_of(error)}); if imports need preparation, as by django.setup, pass "
                "that as Workers(setup=…), from a module that needs none"
            ) from error.__cause__

    async def call(self, request: bytes, name: str, caller: Caller) -> bytearray:
        """Return the reply to a request. After any exception, the caller must call `close`."""
        if caller.deadlines(now()).interrupt_at <= now():
            raise AuthorityLostError(f"{name} was not called, because its actor has no authority")
        self.call_count += 1
        counters.count(self._loop, counters.CALLS)
        self._renew(caller)
        try:
            self._unsent = _framed(request)
            with caller.watched(lambda: self._set(caller.deadlines(now()))):
                await self._send_and_wait()
                reply = await self._reply()
        except BaseException as error:
            counters.count(self._loop, counters.KILLS)
            if isinstance(error, asyncio.CancelledError):
                self._set(Deadlines(now(), min(now() + CLEANUP_S, self._deadlines.kill_at)))
                await self._ended()
            raise
        finally:
            assert self._renewal is not None
            self._renewal.cancel()
        if reply is not None:
            return reply
        if not self._is_late:
            raise self._crash(f"the worker of {name}")
        counters.count(self._loop, counters.KILLS)
        raise AuthorityLostError(
            f"the worker of {name} was killed, because its actor was without authority for too "
            "long: the member was paused, blocked or isolated. The call may have taken effect"
        )

    def _crash(self, subject: str) -> WorkerError:
        counters.count(self._loop, counters.CRASHES)
        code = self.keeper.wait()  # the socket has ended, so the keeper is exiting
        try:
            number = signal.Signals(-code if code < 0 else code - SIGNALLED)
        except ValueError:
            return WorkerError(f"{subject} has exited with code {code}")
        hint = ", perhaps for lack of memory" if number is signal.SIGKILL else ""
        return WorkerError(f"{subject} has died of {number.name}{hint}")

    # Deadlines

    def _spare_if_ready(self) -> None:
        """Lift the deadlines of the start even if the task that waited for it was cancelled.

        A failed start keeps them, so that a much later call does not get its stale error.
        """
        if not self.is_starting or self._is_doomed or self._is_late:
            return
        with contextlib.suppress(OSError):
            if self._socket.recv(4096, socket.MSG_PEEK)[HEADER.size :] == _READY:
                self._set(NEVER)
                return
        self._loop.call_later(READY_CHECK_S, self._spare_if_ready, context=contextvars.Context())

    def _renew(self, caller: Caller) -> None:
        """Poll for the changes that do not move the gate, such as a new grace period."""
        self._set(caller.deadlines(now()))
        context = contextvars.Context()  # otherwise a job would take the timer for its own
        self._renewal = self._loop.call_later(RENEW_S, self._renew, caller, context=context)

    def _set(self, deadlines: Deadlines) -> None:
        """Move the deadlines, unless the keeper may have acted on the old ones."""
        if self._is_doomed or self._is_late or deadlines == self._deadlines:
            return
        is_sent = _write(self._deadline_pipe, DEADLINES.pack(*deadlines))
        if is_sent and now() < self._deadlines.interrupt_at:
            self._deadlines = deadlines
        else:  # either pair may be in force
            self._kill()

    def _kill(self) -> None:
        self._is_doomed = True
        # Unlike a close, a write also works while a fork holds a copy of the lifeline.
        _write(self._lifeline, b"!")

    # The socket

    async def _send_and_wait(self) -> None:
        """Send the rest of the request, and wait until the reply begins or the socket ends."""
        while self._unsent:
            try:
                self._unsent = self._unsent[self._socket.send(self._unsent) :]
            except BlockingIOError:
                await self._ready(self._loop.add_writer, self._loop.remove_writer)
            except ConnectionError:
                break
        self._unsent = memoryview(b"")  # an empty slice would keep the request in memory
        await self._ready(self._loop.add_reader, self._loop.remove_reader)

    async def _reply(self) -> bytearray | None:
        """Return the reply and lift the deadlines, or return None once the worker is dead."""
        with contextlib.suppress(EOFError, ConnectionError):
            size, made_at = HEADER.unpack(await self._receive(HEADER.size))
            if made_at < self._deadlines.interrupt_at:  # a later result may be partial
                reply = await self._receive(size)
                self._set(NEVER)
                return reply
            await self._ended()
        return None

    async def _ended(self) -> None:
        """Wait until a worker whose deadline has passed is dead, with all its descendants."""
        with contextlib.suppress(EOFError, OSError):
            self._socket.shutdown(socket.SHUT_WR)  # a worker between two calls exits at once
            while True:
                await self._receive(65536)

    async def _receive(self, size: int) -> bytearray:
        data = bytearray(size)
        left = memoryview(data)
        while left:
            try:
                if not (count := self._socket.recv_into(left)):
                    raise EOFError
                left = left[count:]
            except BlockingIOError:
                await self._ready(self._loop.add_reader, self._loop.remove_reader)
        return data

    async def _ready(self, add: Callable[..., object], remove: Callable[[int], object]) -> None:
        """Unlike `loop.sock_recv`, leave nothing registered if the gate closes the coroutine."""
        ready = self._loop.create_future()
        descriptor = self._socket.fileno()

        def wake() -> None:
            remove(descriptor)  # the gate may keep the task waiting
            if not ready.done():
                ready.set_result(None)

        add(descriptor, wake)
        try:
            await ready
        finally:
            remove(descriptor)


def _framed(request: bytes) -> memoryview:
    return memoryview(HEADER.pack(len(request), now()) + request)


def _write(pipe: io.FileIO, data: bytes) -> bool:
    """Write all of `data`, or return False because the keeper has ended or stopped reading."""
    try:
        return bool(pipe.write(data))
    except BrokenPipeError:
        return False


def _pipe(reader: contextlib.ExitStack, writer: contextlib.ExitStack) -> tuple[int, io.FileIO]:
    reads, writes = os.pipe2(os.O_NONBLOCK | os.O_CLOEXEC)
    _own(reader, io.FileIO(reads))
    return reads, _own(writer, io.FileIO(writes, "w"))


def _own[File: (socket.socket, io.FileIO)](stack: contextlib.ExitStack, file: File) -> File:
    """Close a file with `stack`, and withhold it from forks, whose copies would hide its end."""
    forks.keep_file(file, file.fileno())
    stack.callback(file.close)
    stack.callback(forks.stop_keeping, file)
    return file
