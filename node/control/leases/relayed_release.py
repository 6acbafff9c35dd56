"""Release a singleton's lease through the peers, if its holder cannot reach the store.

The holder names the ended holding in its member record. That follows `DropLease`, so its instance
has terminated, and it will never act under that token again. A peer frees only a record with that
holder and token, by compare-and-swap, as the crash guard does. If that fails, the lease expires.
"""

from __future__ import annotations

import asyncio
import contextlib
from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING

from gossip.membership import MembershipView
from lease.machine import REQUEST_TIMEOUT_MAX_S, State
from lease.record import freed
from node.actors.runtime import Runtime

if TYPE_CHECKING:
    from lease import Lease

CHECK_S = 0.5  # the holder's own time for a release

_PREFIX = "released:"


def _label(type_name: str, holder: str, token: int | None) -> str:
    return f"{_PREFIX}{type_name} {token} {holder}"


class RelayedReleases:
    """`leases` are this member's, by singleton. `advertise(label, key)` changes its record."""

    def __init__(
        self, runtime: Runtime, leases: Mapping[str, Lease], advertise: Callable[[str, str], None]
    ) -> None:
        self._runtime = runtime
        self._leases = leases
        self._advertise = advertise
        self._timers: dict[str, asyncio.TimerHandle] = {}
        self._shown: set[str] = set()  # the singletons in this member's record
        self._seen: set[str] = set()  # the labels of the peers
        self._tasks: set[asyncio.Task[None]] = set()
        self._is_closed = False

    def releasing(self, type_name: str) -> None:
        """Call this just before a release, while the lease still has its token."""
        lease = self._leases[type_name]
        if lease.token is not None and not self._is_closed:
            self._check_later(type_name, _label(type_name, lease.holder, lease.token))

    def _check_later(self, type_name: str, label: str) -> None:
        if timer := self._timers.get(type_name):
            timer.cancel()
        loop = self._runtime.loop
        self._timers[type_name] = loop.call_later(CHECK_S, self._check, type_name, label)

    def _check(self, type_name: str, label: str) -> None:
        key = f"the release of {type_name}"
        if self._leases[type_name].state is State.RELEASING:
            self._shown.add(type_name)
            self._advertise(label, key)
            self._check_later(type_name, label)
        elif type_name in self._shown:
            self._shown.remove(type_name)
            self._advertise("", key)

    def view_changed(self, view: MembershipView) -> None:
        """Try once to free each holding that a peer has ended."""
        if self._is_closed or not self._leases:
            return
        peers = (member for member in view.members if member.id != view.self_id)
        labels = {label for peer in peers for label in peer.types if label.startswith(_PREFIX)}
        for label in sorted(labels - self._seen):
            type_name = label.removeprefix(_PREFIX).partition(" ")[0]
            if type_name in self._leases:
                task = self._runtime.loop.create_task(self._free(type_name, label))
                self._tasks.add(task)
                task.add_done_callback(self._tasks.discard)
        self._seen = labels

    async def _free(self, type_name: str, label: str) -> None:
        lease = self._leases[type_name]
        with contextlib.suppress(Exception):  # another peer was first, or the store fails here too
            async with asyncio.timeout(REQUEST_TIMEOUT_MAX_S):
                record = await lease.store.read(lease.settings.name)
                if record is not None and _label(type_name, record.holder, record.token) == label:
                    free = freed(record, f"relay.{self._runtime.here.uid:x}.{record.token}")
                    await lease.store.write(free, if_version=record.version)

    def close(self) -> None:
        """Cancel the timers and requests."""
        self._is_closed = True
        for timer in self._timers.values():
            timer.cancel()
        for task in self._tasks:
            task.cancel()
