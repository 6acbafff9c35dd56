"""Apply a node's keys: CURVE options, authentication, reloading and logging of refusals.

`key_book` decides for a key directory, and `shared_keys` for a cluster key. A node with both is
migrating: it proves the cluster key, and also accepts the directory's trusted keys. This module is
imported only if there are keys.
"""

import asyncio
import logging
import time
from collections import OrderedDict
from collections.abc import Callable
from functools import partial

import zmq

from gossip.membership import NOBODY, NodeId
from node.base.addresses import resolve
from node.errors import SettingsError
from node.network.transport.cluster_key import ClusterKey, fingerprints
from node.network.transport.handshake import Hello, HelloRefusal
from node.network.transport.interface import Inbox
from node.network.transport.key_book import REVOKED_KEY, WRONG_KEY, KeyBook
from node.network.transport.keys import KeyDirectory, KeyPair, new_pair
from node.network.transport.lanes import Lane
from node.network.transport.shared_keys import DialKeys, SharedKeys
from node.network.zeromq.auth import Authenticator

log = logging.getLogger(__name__)

REREAD_S = 0.5  # a change needs two polls, so it takes effect after 0.5 to 1 s
RESOLVE_S = 5.0
LOGGED_MAX = 256  # refusals remembered in order to log each only once


class Security:
    """The key handling of one transport. Use it only on the loop's thread.

    It needs `keys`, `cluster_key` or both. `changed()` reports a change of either. `nodes_max`
    limits the peers whose keys are remembered. `public_key` is the key for the member record.
    """

    def __init__(
        self,
        keys: KeyDirectory | None,
        loop: asyncio.AbstractEventLoop,
        changed: Callable[[], None],
        *,
        nodes_max: int,
        cluster_key: ClusterKey | None = None,
    ) -> None:
        self._keys = keys
        self._book = KeyBook(() if keys is None else keys.trusted, nodes_max=nodes_max)
        self._cluster_key = cluster_key
        listed = () if cluster_key is None else cluster_key.keys
        # Peers with only a key directory expect one key on both lanes.
        self._data_pair = new_pair() if keys is None else listed[0].pair if listed else keys.pair
        self.public_key = self._data_pair.public
        self._shared = SharedKeys(listed, self.public_key, nodes_max=nodes_max)
        self.self_id = NOBODY
        self._loop = loop
        self.authenticators: dict[Lane, Authenticator] = {}
        self._inbox: Inbox | None = None
        self._changed = changed
        self._logged: OrderedDict[object, None] = OrderedDict()
        self._timer: asyncio.TimerHandle | None = None
        self._resolving: asyncio.Task[None] | None = None
        self._resolve_at = 0.0
        self._closed = False

    @property
    def fingerprints(self) -> str:
        """The fingerprints of the cluster keys; empty without any."""
        return fingerprints(self._shared.keys)

    def has_had_other_keys(self, lane: Lane) -> bool:
        """Return whether a healthy peer may expect another key of this lane's listener.

        That is the case during a rotation or a migration, and if each process has its own data key.
        """
        if lane is Lane.DATA:
            return bool(self._shared.keys)
        return len(self._shared.keys) + (self._keys is not None) > 1

    # Lifecycle

    async def resolve_names(self) -> bool:
        """Resolve the host names in `trusted`, and return whether an address has changed."""
        names = self._book.host_names()
        numbers = dict(zip(names, await asyncio.gather(*map(resolve, names)), strict=True))
        self._resolve_at = time.monotonic() + RESOLVE_S
        return self._book.resolved(numbers)

    def check_own_address(self, host: str, port: int) -> None:
        """Raise `SettingsError` if peers with the same `trusted` file would refuse this node."""
        refusal = self._book.own_fault(NodeId(host, port, 0), self.public_key)
        if refusal is not None and self._keys is not None:
            raise SettingsError(f"{self._keys.trusted_path}: {refusal}")

    def guard(self, lane: Lane, context: zmq.Context[zmq.Socket[bytes]]) -> None:
        """Start authenticating the clients of a lane. Call it before the listener binds."""
        is_trusted = partial(self._is_trusted, lane)
        self.authenticators[lane] = Authenticator(context, self._loop, is_trusted)

    def open(self, inbox: Inbox) -> None:
        """Start polling the files."""
        self._inbox = inbox
        self._timer = self._loop.call_later(REREAD_S, self._poll)

    def close(self, lane: Lane) -> None:
        """Stop polling and authenticating. Idempotent. Close the lane's listener first."""
        self._closed = True
        if self._timer is not None:
            self._timer.cancel()
        if self._resolving is not None:
            self._resolving.cancel()
        if lane in self.authenticators:
            self.authenticators.pop(lane).close()

    def _poll(self) -> None:
        self._timer = self._loop.call_later(REREAD_S, self._poll)
        reread = False
        if self._keys is not None and self._keys.reread():
            self._book.replace(self._keys.trusted)
            reread = True
        if self._cluster_key is not None and self._cluster_key.reread():
            self._shared.keys = self._cluster_key.keys
            reread = True
        if reread:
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

    def listener_options(self, lane: Lane) -> dict[int, int | bytes]:
        """Return the options that make a listener accept only CURVE connections."""
        pair = self._control_pair if lane is Lane.CONTROL else self._data_pair
        return {
            zmq.CURVE_SERVER: 1,
            zmq.CURVE_PUBLICKEY: pair.public,
            zmq.CURVE_SECRETKEY: pair.secret,
        }

    @property
    def _control_pair(self) -> KeyPair:
        return self._shared.keys[0].pair if self._shared.keys else self._data_pair

    # Identities

    def _is_per_node(self, key: bytes) -> bool:
        """Return whether the `KeyBook` decides about this key."""
        return not self._shared.keys or (self._book.trusts(key) and not self._shared.trusts(key))

    def trusts(self, key: bytes) -> bool:
        """Return whether a connection may be opened with this key, at least by a client.

        Any thread may ask.
        """
        return self._is_members(key) or self._is_clients(key)

    def _is_members(self, key: bytes) -> bool:
        return self._shared.trusts(key) or self._book.trusts(key)

    def _is_clients(self, key: bytes) -> bool:
        return self._shared.is_client(key) or (self._keys is not None and key in self._keys.clients)

    def _is_trusted(self, lane: Lane, key: bytes, host: str) -> bool:
        if self.trusts(key):
            return True
        if self._keys is None:
            assert self._cluster_key is not None
            path, where = self._cluster_key.path, "the cluster key file"
            fix = "give it the same cluster key, or a current client key"
        else:
            path, where = self._keys.trusted_path, "trusted"
            fix = "add the key to the trusted file"
        if self._inbox is not None:
            self._inbox.frame_refused(
                lane, "unknown-key", f"key {key.hex()} from {host} is not in {where}"
            )
        if self._is_new(key):
            log.warning(
                f"refused a connection with an untrusted key; if the node is yours, {fix}",
                extra={"key": key.hex(), "host": host, "path": str(path)},
            )
        return False

    def _is_new(self, subject: object) -> bool:
        """Return True only once per subject until the keys are reloaded."""
        if subject in self._logged:
            return False
        self._logged[subject] = None
        if len(self._logged) > LOGGED_MAX:
            self._logged.popitem(last=False)
        return True

    def introduced(self, hello: Hello, key: bytes) -> HelloRefusal | None:
        """Return why a connection with this key is refused. Log that once per key and address."""
        refusal: HelloRefusal | None
        if self._is_clients(key) and not self._is_members(key):
            refusal = HelloRefusal(WRONG_KEY, f"{hello.sender} has only a client key")
        elif self._is_per_node(key):
            refusal = self._book.introduced(hello.sender, key)
        else:
            refusal = self._shared.introduced(hello, key, self.self_id)
        if refusal is not None and self._is_new((key, hello.sender.address)):
            if refusal.reason != REVOKED_KEY:
                text = "refused a connection whose key does not match the node it claims to be"
            elif self._keys is None:
                text = "refused a connection whose key was removed from the cluster key file"
            else:
                text = "refused a connection whose key was removed from the trusted file"
            log.warning(text, extra={"reason": refusal.reason, "detail": refusal.detail})
        return refusal

    def heard(self, hello: Hello) -> None:
        """Store the listener keys that an accepted Hello announces."""
        if self._shared.keys:
            self._shared.heard(hello)

    def reached(self, lane: Lane, peer: NodeId, server_key: bytes) -> None:
        """Record a completed outgoing handshake."""
        if lane is Lane.CONTROL and not self._is_per_node(server_key):
            self._shared.reached(peer, server_key)

    def with_credentials(self, hello: Hello, peer: NodeId, server_key: bytes) -> Hello:
        """Add the current credentials, unless the connection uses per-node keys."""
        if self._is_per_node(server_key):
            return hello
        control_key = self._control_pair.public
        return hello._replace(credentials=self._shared.credentials(hello, peer, control_key))

    def learn(self, peer: NodeId, key: bytes) -> bool:
        """Store the key from a member record. Return False if it is refused."""
        refusal = (self._book if self._is_per_node(key) else self._shared).recorded(peer, key)
        if refusal is not None and self._inbox is not None:
            self._inbox.frame_refused(Lane.CONTROL, refusal.reason, refusal.detail)
        return refusal is None

    def forget(self, peer: NodeId) -> None:
        """Forget the record of a former member."""
        self._book.forget(peer)
        self._shared.forget(peer)

    def key_of(self, peer: NodeId) -> bytes:
        """Return the key that the record of `peer` must have, or `b""`."""
        return self._book.key_of(peer) or self._shared.key_of(peer)

    def dial_keys(self, lane: Lane, peer: NodeId) -> list[DialKeys]:
        """Return the keys to try in turn, likeliest first. With none, do not connect."""
        pinned = filter(self._is_per_node, self._book.keys_to_dial(peer))
        per_node = [DialKeys(self._control_pair, key) for key in pinned]
        shared = self._shared.dial_keys(lane, peer)
        return shared + per_node if self._shared.has_met(peer) else per_node + shared

    def why_no_key(self, peer: NodeId) -> str:
        """Explain why `dial_keys` is empty for `peer`."""
        if self._keys is None:
            return f"the key of the data lane of {peer.address} is not known yet"
        return self._book.why_no_key(peer)
