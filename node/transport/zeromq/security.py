"""Apply a node's keys: CURVE options, authentication, reloading and logging of refusals.

`key_book` decides which node may use which key. This module is imported only if there are keys.
"""

from __future__ import annotations

import asyncio
import logging
import time
from collections import OrderedDict
from collections.abc import Callable
from functools import partial

import zmq

from gossip.membership import NodeId
from node.addresses import resolve
from node.errors import SettingsError
from node.transport.handshake import HelloRefusal
from node.transport.interface import Inbox, Lane
from node.transport.key_book import REVOKED_KEY, KeyBook
from node.transport.keys import KeyDirectory
from node.transport.zeromq.auth import Authenticator

log = logging.getLogger(__name__)

REREAD_S = 0.5  # a change needs two polls, so it takes effect after 0.5 to 1 s
RESOLVE_S = 5.0
LOGGED_MAX = 256  # refusals remembered in order to log each only once


class Security:
    """The key handling of one transport. Use it only on the loop's thread.

    `changed()` reports a change of the trusted keys. `nodes_max` is passed to the `KeyBook`.
    """

    def __init__(
        self,
        keys: KeyDirectory,
        loop: asyncio.AbstractEventLoop,
        changed: Callable[[], None],
        *,
        nodes_max: int,
    ) -> None:
        self._keys = keys
        self._book = KeyBook(keys.trusted, nodes_max=nodes_max)
        self._loop = loop
        self._authenticators: dict[Lane, Authenticator] = {}
        self._inbox: Inbox | None = None
        self._changed = changed
        self._logged: OrderedDict[object, None] = OrderedDict()
        self._timer: asyncio.TimerHandle | None = None
        self._resolving: asyncio.Task[None] | None = None
        self._resolve_at = 0.0
        self._closed = False

    # Lifecycle

    async def resolve_names(self) -> bool:
        """Resolve the host names in `trusted`, and return whether an address has changed."""
        names = self._book.host_names()
        numbers = dict(zip(names, await asyncio.gather(*map(resolve, names)), strict=True))
        self._resolve_at = time.monotonic() + RESOLVE_S
        return self._book.resolved(numbers)

    def check_own_address(self, host: str, port: int) -> None:
        """Raise `SettingsError` if peers with the same `trusted` file would refuse this node."""
        refusal = self._book.own_fault(NodeId(host, port, 0), self._keys.pair.public)
        if refusal is not None:
            raise SettingsError(f"{self._keys.trusted_path}: {refusal}")

    def guard(self, lane: Lane, context: zmq.Context[zmq.Socket[bytes]]) -> None:
        """Start authenticating the clients of a lane. Call it before the listener binds."""
        is_trusted = partial(self._is_trusted, lane)
        self._authenticators[lane] = Authenticator(context, self._loop, is_trusted)

    def open(self, inbox: Inbox) -> None:
        """Start polling `trusted`."""
        self._inbox = inbox
        self._timer = self._loop.call_later(REREAD_S, self._poll)

    def close(self, lane: Lane) -> None:
        """Stop polling and authenticating. Idempotent. Close the lane's listener first."""
        self._closed = True
        if self._timer is not None:
            self._timer.cancel()
        if self._resolving is not None:
            self._resolving.cancel()
        if lane in self._authenticators:
            self._authenticators.pop(lane).close()

    def _poll(self) -> None:
        self._timer = self._loop.call_later(REREAD_S, self._poll)
        reread = self._keys.reread()
        if reread:
            self._book.replace(self._keys.trusted)
            self._logged.clear()
            self._changed()
        due = reread or time.monotonic() >= self._resolve_at
        if due and self._resolving is None and self._book.host_names():
            self._resolving = self._loop.create_task(self._resolve_again())

    async def _resolve_again(self) -> None:
        try:
            changed = await self.resolve_names()
        finally:
            self._resolving = None
        if changed and not self._closed:
            self._changed()

    # Socket options

    def listener_options(self) -> dict[int, int | bytes]:
        """Return the options that make a listener accept only CURVE connections."""
        pair = self._keys.pair
        return {
            zmq.CURVE_SERVER: 1,
            zmq.CURVE_PUBLICKEY: pair.public,
            zmq.CURVE_SECRETKEY: pair.secret,
        }

    def link_options(self) -> dict[int, int | bytes]:
        """Return the options with which an outgoing socket proves this node's key."""
        pair = self._keys.pair
        return {zmq.CURVE_PUBLICKEY: pair.public, zmq.CURVE_SECRETKEY: pair.secret}

    # Identities

    def _is_trusted(self, lane: Lane, key: bytes, host: str) -> bool:
        if self._book.trusts(key):
            return True
        if self._inbox is not None:
            self._inbox.frame_refused(
                lane, "unknown-key", f"key {key.hex()} from {host} is not in trusted"
            )
        if self._is_new(key):
            log.warning(
                "refused a connection with an untrusted key; if the node is yours, add the key to "
                "the trusted file",
                extra={"key": key.hex(), "host": host, "path": str(self._keys.trusted_path)},
            )
        return False

    def _is_new(self, subject: object) -> bool:
        """Return True only once per subject until `trusted` is reloaded."""
        if subject in self._logged:
            return False
        self._logged[subject] = None
        if len(self._logged) > LOGGED_MAX:
            self._logged.popitem(last=False)
        return True

    def introduced(self, sender: NodeId, key: bytes) -> HelloRefusal | None:
        """Call `KeyBook.introduced`, and log a refusal once per key and address."""
        refusal = self._book.introduced(sender, key)
        if refusal is not None and self._is_new((key, sender.address)):
            log.warning(
                "refused a connection whose key was removed from the trusted file"
                if refusal.reason == REVOKED_KEY
                else "refused a connection whose key does not match the node it claims to be",
                extra={"reason": refusal.reason, "detail": refusal.detail},
            )
        return refusal

    def learn(self, peer: NodeId, key: bytes) -> bool:
        """Store the key from a member record. Return False if it is refused."""
        refusal = self._book.recorded(peer, key)
        if refusal is not None and self._inbox is not None:
            self._inbox.frame_refused(Lane.CONTROL, refusal.reason, refusal.detail)
        return refusal is None

    def forget(self, peer: NodeId) -> None:
        """See `KeyBook.forget`."""
        self._book.forget(peer)

    def key_of(self, peer: NodeId) -> bytes:
        """See `KeyBook.key_of`."""
        return self._book.key_of(peer)

    def server_keys(self, peer: NodeId) -> tuple[bytes, ...]:
        """See `KeyBook.keys_to_dial`."""
        return self._book.keys_to_dial(peer)

    def why_no_key(self, peer: NodeId) -> str:
        """See `KeyBook.why_no_key`."""
        return self._book.why_no_key(peer)
