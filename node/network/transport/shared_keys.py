"""Decide which cluster key a connection uses, and whether it outlives a rotation. No I/O.

A CURVE listener has one key, and a connection keeps the keys of its handshake. A rotation must not
close a data connection, because the messages in flight would be lost. Therefore:

- The control listener has the first key of the file, and is restarted when that changes.
- The data listener has a key of its own process, which peers learn on the control lane.
- The dialling side proves any cluster key in the handshake.
- The Hello's *credentials* name both listener keys, and prove every key that the sender has. They
  are sent again after each reload. A connection is valid while the key of its handshake, or one
  that its credentials prove, is in the receiver's file.

Credentials are `control key | data key | proof…`. A proof is an HMAC over the two processes and the
connection's number, so it is useless on any other connection.
"""

from __future__ import annotations

import hmac
from collections import OrderedDict
from collections.abc import Sequence
from typing import TYPE_CHECKING, NamedTuple

from gossip.membership import NodeId
from node.network.transport.cluster_key import SharedKey
from node.network.transport.handshake import Hello, HelloRefusal
from node.network.transport.key_book import KEY_BYTES, REVOKED_KEY, WRONG_KEY
from node.network.transport.keys import KeyPair
from node.network.transport.lanes import Lane

if TYPE_CHECKING:
    from gossip.events import Address

PROOF_BYTES = 16


class DialKeys(NamedTuple):
    """The keys of one connection attempt: ours, and the one that the listener must prove."""

    own: KeyPair
    server: bytes


class SharedKeys:
    """The cluster `keys` in effect, and the listener keys of up to `nodes_max` peers.

    `data_key` is the public key of this process's data listener.
    """

    def __init__(self, keys: Sequence[SharedKey], data_key: bytes, *, nodes_max: int) -> None:
        self.keys = tuple(keys)
        self._data_key = data_key
        self._nodes_max = nodes_max
        self._control_keys: OrderedDict[Address, bytes] = OrderedDict()
        self._announced: OrderedDict[NodeId, bytes] = OrderedDict()  # data keys, from Hellos
        self._recorded: OrderedDict[NodeId, bytes] = OrderedDict()  # and from member records

    def trusts(self, public: bytes) -> bool:
        """Return whether this is the public key of a cluster key."""
        return any(key.pair.public == public for key in self.keys)

    def is_client(self, public: bytes) -> bool:
        """Return whether this is the public key of a client key."""
        return any(key.client_pair.public == public for key in self.keys)

    # Credentials

    def credentials(self, hello: Hello, receiver: NodeId, control_key: bytes) -> bytes:
        """Return the credentials for `hello`. `control_key` is that of our control listener."""
        listeners = control_key + self._data_key
        return listeners + b"".join(_proof(key, hello, receiver, listeners) for key in self.keys)

    def introduced(self, hello: Hello, public: bytes, self_id: NodeId) -> HelloRefusal | None:
        """Return why a connection that proved `public` in its handshake is refused, or None."""
        sender = hello.sender
        if not self.trusts(public) and not self._proves_a_key(hello, self_id):
            self._control_keys.pop(sender[:2], None)
            return HelloRefusal(
                REVOKED_KEY, f"{sender} has only keys that were removed from the cluster key file"
            )
        return None

    def _proves_a_key(self, hello: Hello, self_id: NodeId) -> bool:
        listeners, proofs = hello.credentials[: 2 * KEY_BYTES], hello.credentials[2 * KEY_BYTES :]
        receiver = self_id._replace(uid=hello.meant_uid)
        expected = [_proof(key, hello, receiver, listeners) for key in self.keys]
        return any(
            hmac.compare_digest(proofs[at : at + PROOF_BYTES], proof)
            for at in range(0, len(proofs), PROOF_BYTES)
            for proof in expected
        )

    # The keys of peers

    def heard(self, hello: Hello) -> None:
        """Store the listener keys from an accepted Hello."""
        if len(hello.credentials) >= 2 * KEY_BYTES:
            self.reached(hello.sender, hello.credentials[:KEY_BYTES])
            data_key = hello.credentials[KEY_BYTES : 2 * KEY_BYTES]
            self._remember(self._announced, hello.sender, data_key)

    def reached(self, peer: NodeId, control_key: bytes) -> None:
        """Store the current key of a peer's control listener."""
        self._remember(self._control_keys, peer[:2], control_key)

    def recorded(self, peer: NodeId, data_key: bytes) -> HelloRefusal | None:
        """Store the key from a member record, or return why it is refused."""
        if len(data_key) != KEY_BYTES or self._announced.get(peer, data_key) != data_key:
            return HelloRefusal(WRONG_KEY, f"the member record of {peer} does not have its key")
        self._remember(self._recorded, peer, data_key)
        return None

    def forget(self, peer: NodeId) -> None:
        """Forget the record of a former member."""
        self._recorded.pop(peer, None)

    def key_of(self, peer: NodeId) -> bytes:
        """Return the data key that this process has announced, or `b""`."""
        return self._announced.get(peer, b"")

    def has_met(self, peer: NodeId) -> bool:
        """Return whether the peer, or the last process at its address, uses a cluster key."""
        return peer in self._recorded or peer[:2] in self._control_keys

    def dial_keys(self, lane: Lane, peer: NodeId) -> list[DialKeys]:
        """Return the keys to try in turn, likeliest first. With none, do not connect."""
        control_key = self._control_keys.get(peer[:2], b"")
        # A peer certainly accepts the key of its own control listener.
        pairs = sorted((key.pair for key in self.keys), key=lambda p: p.public != control_key)
        if lane is Lane.DATA:
            data_key = self._recorded.get(peer) or self._announced.get(peer)
            return [DialKeys(pair, data_key) for pair in pairs] if data_key else []
        found = [DialKeys(pair, pair.public) for pair in pairs]
        if control_key and not self.trusts(control_key):
            # The peer's file is ahead of ours or behind it.
            return [DialKeys(pair, control_key) for pair in pairs] + found
        return found

    def _remember[K](self, known: OrderedDict[K, bytes], name: K, key: bytes) -> None:
        known[name] = key
        known.move_to_end(name)
        if len(known) > self._nodes_max:
            known.popitem(last=False)


def _proof(key: SharedKey, hello: Hello, receiver: NodeId, listeners: bytes) -> bytes:
    connection = f"{hello.sender} {receiver} {hello.lane.value} {hello.link_number} "
    return hmac.digest(key.proof_key, connection.encode() + listeners, "sha256")[:PROOF_BYTES]
