"""`python -m node --processes N`: run and supervise N member processes on one host.

A member that crashed, was removed or was downed by a strategy is restarted with exponential
backoff. Once a failed member's whole process group is gone, the crash guard releases its leases.
The supervisor itself is not part of the cluster.
"""

from __future__ import annotations

import asyncio
import contextlib
import logging
import os
import signal
import sys
from collections.abc import Sequence
from dataclasses import dataclass, field

from node.cli.parser import without_own_flags
from node.errors import SettingsError
from node.exit_codes import BUG, DOWNED_BY_STRATEGY, REMOVED
from node.leases.crash_guard import Guard, Reported, parse
from node.libc import linux_function
from node.settings.loader import flag_name
from node.settings.model import Settings

logger = logging.getLogger(__name__)

BACKOFF_S, BACKOFF_MAX_S = 0.5, 30.0
BACKOFF_RESET_S = 60.0
"""The backoff resets after a member has run this long."""
EMPTY_TIMEOUT_S = 5.0
"""If a killed process group outlives this timeout, its leases are left to expire."""
PR_SET_CHILD_SUBREAPER = 36
RESTART_CODES = frozenset({DOWNED_BY_STRATEGY, REMOVED, BUG})
PROCESSES_MAX = 1000
SEEDS_MAX = 3
PORT_MAX = 65_535
UNNAMED_SEEDS = ("127.0.0.1:1",)
"""Placeholder for missing `--seed` flags; the supervisor then uses its first members as seeds."""
MEMBER_COMMAND = (sys.executable, "-m", "node")


@dataclass
class Member:
    """A supervised member, its current process and the leases that the process reported."""

    number: int
    flags: list[str]
    process: asyncio.subprocess.Process | None = None
    leases: list[Reported] = field(default_factory=list)
    started_at: float = 0.0
    failures: int = 0


def check_processes(count: int, settings: Settings) -> None:
    """Raise `SettingsError` unless `count` members can start and find each other."""
    if not 1 <= count <= PROCESSES_MAX:
        raise SettingsError(f"--processes {count} must be from 1 to {PROCESSES_MAX}")
    if not settings.port and settings.seeds == UNNAMED_SEEDS:
        raise SettingsError(
            f"--processes {count} needs --port or --seed so that the members can find each other"
        )
    # Member n adds n to each configured port.
    owners: dict[tuple[str, int], tuple[str, int]] = {}
    for key, (host, first) in settings.given_ports().items():
        flag = flag_name(key)
        if first + count - 1 > PORT_MAX:
            raise SettingsError(
                f"--processes {count} with {flag} {getattr(settings, key)} needs ports above "
                f"{PORT_MAX}: choose a lower port"
            )
        for number in range(count):
            other, member = owners.setdefault((host, first + number), (flag, number))
            if other != flag:
                raise SettingsError(
                    f"--processes {count}: port {first + number} would be {other} of member "
                    f"{member} and {flag} of member {number}: set {other} and {flag} at least "
                    f"{count} apart"
                )


def supervise_members(
    arguments: Sequence[str], settings: Settings, processes: int, *, restarts: bool
) -> int:
    """Run the supervisor and return its exit code."""

    async def supervise() -> int:
        given = without_own_flags(arguments)
        has_seeds = settings.seeds != UNNAMED_SEEDS
        supervisor = Supervisor(given, settings, processes, has_seeds=has_seeds, restarts=restarts)
        return await supervisor.run()

    return asyncio.run(supervise())


def flags_of(number: int, count: int, settings: Settings, *, has_seeds: bool) -> list[str]:
    """Return the flags specific to member `number` of `count`.

    The default seeds are the first `SEEDS_MAX` members, so a restarted one finds the others.
    """
    flags = []
    if settings.port:
        flags += ["--port", str(settings.port + number)]
    if settings.data_port:
        flags += ["--data-port", str(settings.data_port + number)]
    if settings.http is not None:
        host, _, port = settings.http.rpartition(":")
        flags += ["--http", f"{host}:{int(port) + number if int(port) else 0}"]
    if settings.name and count > 1:
        flags += ["--name", f"{settings.name}-{number}"]
    if settings.history is not None and count > 1:
        flags += ["--history", f"{settings.history}.{number}"]
    if settings.state_dir is not None and count > 1:
        flags += ["--state-dir", os.path.join(settings.state_dir, str(number))]
    if not has_seeds and settings.port:
        host = f"[{settings.host}]" if ":" in settings.host else settings.host
        for seed in range(min(SEEDS_MAX, count)):
            flags += ["--seed", f"{host}:{settings.port + seed}"]
    return flags


class Supervisor:
    """Runs `count` members. `given` holds the flags that they share."""

    def __init__(
        self,
        given: Sequence[str],
        settings: Settings,
        count: int,
        *,
        has_seeds: bool = True,
        restarts: bool = True,
    ) -> None:
        self._given = list(given)
        self._restarts = restarts
        self._members = []
        for number in range(count):
            flags = flags_of(number, count, settings, has_seeds=has_seeds)
            self._members.append(Member(number, flags))
            if settings.state_dir is not None and count > 1:
                os.makedirs(os.path.join(settings.state_dir, str(number)), exist_ok=True)
        self._guard = Guard()
        self._stopping = asyncio.Event()

    async def run(self) -> int:
        """Run until no member is left, and return the highest exit code."""
        _become_subreaper()
        loop = asyncio.get_running_loop()
        for number in (signal.SIGTERM, signal.SIGINT):
            loop.add_signal_handler(number, self._on_signal, number)
        releases: list[asyncio.Task[None]] = []
        try:
            codes = await asyncio.gather(
                *(self._supervise(member, releases) for member in self._members)
            )
            if releases:
                # Bounded, so that an external restart is not delayed.
                await asyncio.wait(releases, timeout=2.0)
            return max(codes)
        finally:
            for task in releases:
                task.cancel()
            for member in self._members:
                _kill_group(member)
            await self._guard.close()

    def _on_signal(self, number: signal.Signals) -> None:
        """Forward the signal to every member."""
        self._stopping.set()
        for member in self._members:
            if member.process is not None and member.process.returncode is None:
                with contextlib.suppress(ProcessLookupError):
                    member.process.send_signal(number)

    async def _supervise(self, member: Member, releases: list[asyncio.Task[None]]) -> int:
        """Run a member, restarting it as needed, and return its last exit code."""
        loop = asyncio.get_running_loop()
        while True:
            code = await self._run_once(member, releases)
            again = self._restarts and (code < 0 or code in RESTART_CODES)
            logger.log(
                logging.INFO if code == 0 else logging.WARNING,
                "member exited",
                extra={"member": member.number, "exit_code": code, "starts_again": again},
            )
            if not again or self._stopping.is_set():
                return 128 - code if code < 0 else code
            ran_s = loop.time() - member.started_at
            member.failures = 0 if ran_s >= BACKOFF_RESET_S else member.failures + 1
            backoff_s = min(BACKOFF_S * 2 ** min(member.failures, 16) / 2, BACKOFF_MAX_S)
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(backoff_s):
                    await self._stopping.wait()
            if self._stopping.is_set():
                return 0

    async def _run_once(self, member: Member, releases: list[asyncio.Task[None]]) -> int:
        """Run one process of a member, then release its leases if it failed."""
        reads, writes = os.pipe()
        member.leases = []
        try:
            member.process = await asyncio.create_subprocess_exec(
                *(*MEMBER_COMMAND, *self._given, *member.flags),
                *("--guard-fd", str(writes)),
                pass_fds=(writes,),
                start_new_session=True,
            )
        finally:
            os.close(writes)
        member.started_at = asyncio.get_running_loop().time()
        listening = asyncio.get_running_loop().create_task(_read_reports(reads, member.leases))
        try:
            code = await member.process.wait()
        finally:
            # Drain the pipe, but not until EOF: a surviving child may have inherited it.
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(0.2):
                    await asyncio.shield(listening)
            listening.cancel()
        if code == 0:
            return code  # it released its own leases
        if await _end_group(member.process.pid):
            for lease in member.leases:
                task = asyncio.get_running_loop().create_task(self._guard.give_back(lease))
                releases.append(task)
                task.add_done_callback(releases.remove)
        elif member.leases:
            logger.error(
                "processes of an exited member are still running; its leases are left to expire",
                extra={"member": member.number, "group": member.process.pid},
            )
        return code


async def _read_reports(descriptor: int, leases: list[Reported]) -> None:
    """Collect a member's lease reports until EOF."""
    reader = asyncio.StreamReader()
    loop = asyncio.get_running_loop()
    transport, _ = await loop.connect_read_pipe(
        lambda: asyncio.StreamReaderProtocol(reader), os.fdopen(descriptor, "rb")
    )
    try:
        while True:
            try:
                line = await reader.readline()
            except ValueError:  # keep reading: a closed pipe tells the member it is unguarded
                logger.error("a member's lease report is too long")
                continue
            if not line:
                return
            found = parse(line)
            if found is not None:
                leases.append(found)
    finally:
        transport.close()


async def _end_group(group: int) -> bool:
    """Kill a process group and return whether it is gone."""
    loop = asyncio.get_running_loop()
    until = loop.time() + EMPTY_TIMEOUT_S
    wait_s = 0.001
    while loop.time() < until:
        try:
            os.killpg(group, signal.SIGKILL)
        except ProcessLookupError:
            return True
        except PermissionError:
            return False  # another user's processes or, on macOS, only zombies
        _reap(group)
        await asyncio.sleep(wait_s)
        wait_s = min(2 * wait_s, 0.1)
    return False


def _reap(group: int) -> None:
    """Reap the member's orphans that this process adopted."""
    with contextlib.suppress(ChildProcessError):
        while os.waitpid(-group, os.WNOHANG)[0]:
            pass


def _kill_group(member: Member) -> None:
    if member.process is not None and member.process.returncode is None:
        with contextlib.suppress(ProcessLookupError, PermissionError):
            os.killpg(member.process.pid, signal.SIGKILL)


def _become_subreaper() -> None:
    """Adopt the members' orphans, so that their exit can be observed (Linux only)."""
    prctl = linux_function("prctl")
    if prctl is not None:
        prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0)
