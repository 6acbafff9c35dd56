"""End the server process of a connection that a client has abandoned, before it uses another.

A process that waits for a synchronous standby does not notice that its socket was closed, and
neither does one behind a network partition. Each request that times out would leave one behind,
until the server has no connection left for anyone.

Behind a pooler, the client does not know its process id. So each statement carries a comment that
identifies the client, which `pg_stat_activity` shows.

pgpool-II can take a terminated process for a failed server, and then detaches the primary from all
its clients. Behind it, only the wait for a standby is cancelled, and pgpool-II cleans up the rest.
"""

import asyncio
import secrets
from collections.abc import Awaitable, Callable
from typing import Any

CHECKS_MAX, CHECK_PAUSE_S = 5, 0.02

# An idle process is this client's only if the client has seen its id: otherwise a pooler owns it.
_LEFT = """FROM pg_stat_activity WHERE pid <> pg_backend_pid() AND strpos(query, $1) > 0
    AND (state = 'active' OR pid = $2)"""
_FIND = f"SELECT min(format('process %s, %s', pid, coalesce(wait_event, 'running'))) {_LEFT}"
# One that still works is left to finish. Ending the wait for a standby confirms nothing, because
# no client is listening, and a repeat of the request waits again.
_END = f"""SELECT count(pg_terminate_backend(pid)) {_LEFT}
    AND wait_event IN ('SyncRep', 'ClientRead', 'ClientWrite')"""
_FIND_BEHIND_PGPOOL = f"{_FIND} AND wait_event_type IS DISTINCT FROM 'Client'"
_END_BEHIND_PGPOOL = f"SELECT count(pg_cancel_backend(pid)) {_LEFT} AND wait_event = 'SyncRep'"


class Leftovers:
    """The abandoned connections of one client: at most one for each host."""

    def __init__(self) -> None:
        self.comment = f"/* tenure {secrets.token_hex(8)} */"
        self._pids: dict[int, int] = {}  # by host

    def add(self, host: int, pid: int) -> None:
        """Record a connection that had sent requests and was closed without a reply."""
        self._pids[host] = pid

    def has(self, host: int) -> bool:
        """Return whether a process on `host` may be left."""
        return host in self._pids

    async def end(
        self,
        host: int,
        execute: Callable[..., Awaitable[Any]],
        is_pgpool: Callable[[], Awaitable[bool]],
    ) -> str | None:
        """End the process that was recorded for `host`. Returns its description if it still runs.

        `execute` takes a query and its arguments, and returns None if the role may not run it.
        """
        arguments = (self.comment, self._pids[host])
        find, end = _FIND, _END
        left: str | None = await execute(find, *arguments)
        if left is not None and await is_pgpool():
            find, end = _FIND_BEHIND_PGPOOL, _END_BEHIND_PGPOOL
        for _ in range(CHECKS_MAX):
            if left is None:
                break
            await execute(end, *arguments)
            await asyncio.sleep(CHECK_PAUSE_S)
            left = await execute(find, *arguments)
        if left is None:
            del self._pids[host]
        return left
