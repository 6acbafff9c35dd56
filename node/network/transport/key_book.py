"""Decide which key belongs to which node. This module performs no I/O.

A line of `trusted` with an address *pins* its key to that address. A connection may act as a node
only if its key is trusted and:

- equals the key that this process (host, port, uid) is bound to, by its member record or by its
  first connection;
- is one of the keys pinned to the node's address, if there are any;
- is pinned to this address, if it is pinned at all;
- equals the key of the known member at this address, if no key is pinned there.

Member records are second-hand, so a key that a connection has proven takes precedence.
"""

from __future__ import annotations

from collections import OrderedDict, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from typing import TYPE_CHECKING

from gossip.membership import NodeId
from node.base.addresses import packed_number, without_brackets
from node.network.transport.handshake import HelloRefusal
from node.network.transport.keys import TrustedKey

if TYPE_CHECKING:
    from gossip.events import Address

KEY_BYTES = 32
WRONG_KEY = "wrong-key"
REVOKED_KEY = "revoked-key"


class KeyBook:
    """The trusted keys (32 bytes each) and the nodes that they are bound to.

    At most `nodes_max` recorded and `nodes_max` proven bindings are kept. The least recently
    confirmed is evicted, and the node's next connection binds it again.
    """

    def __init__(self, trusted: Iterable[TrustedKey], *, nodes_max: int) -> None:
        self._nodes_max = nodes_max
        self._lines: tuple[TrustedKey, ...] = ()
        self._numbers: dict[str, tuple[str, ...]] = {}
        self._addresses_of: dict[bytes, set[Address]] = {}  # trusted key -> its pinned addresses
        self._pinned: frozenset[bytes] = frozenset()
        self._keys_at: dict[Address, list[bytes]] = {}
        self._recorded: OrderedDict[NodeId, bytes] = OrderedDict()
        self._proven: OrderedDict[NodeId, bytes] = OrderedDict()
        self.replace(trusted)

    # Trusted keys

    def replace(self, trusted: Iterable[TrustedKey]) -> None:
        """Replace the set of trusted keys."""
        self._lines = tuple(trusted)
        self._index()

    def host_names(self) -> list[str]:
        """Return the host names in `trusted`, sorted. Pass their addresses to `resolved`."""
        return sorted(
            {line.host for line in self._lines if line.host and packed_number(line.host) is None}
        )

    def resolved(self, numbers: Mapping[str, Sequence[str]]) -> bool:
        """Store the numeric addresses of host names, and return whether any has changed.

        A name without addresses keeps its previous ones, so that a DNS failure revokes nothing.
        """
        before = dict(self._numbers)
        self._numbers.update({name: tuple(found) for name, found in numbers.items() if found})
        if self._numbers == before:
            return False
        self._index()
        return True

    def _index(self) -> None:
        self._addresses_of = {line.key: set() for line in self._lines}
        self._pinned = frozenset(line.key for line in self._lines if line.host)
        keys_at: defaultdict[Address, list[bytes]] = defaultdict(list)
        for line in self._lines:
            if not line.host:
                continue
            number = packed_number(line.host) is not None
            for host in (line.host,) if number else self._numbers.get(line.host, ()):
                address = _canonical(host, line.port)
                self._addresses_of[line.key].add(address)
                if line.key not in keys_at[address]:
                    keys_at[address].append(line.key)
        self._keys_at = dict(keys_at)

    def trusts(self, key: bytes) -> bool:
        """Return whether `trusted` lists this key."""
        return key in self._addresses_of

    # Incoming connections

    def introduced(self, sender: NodeId, key: bytes) -> HelloRefusal | None:
        """Bind `sender` to the key of its connection, or return why the key is refused."""
        refusal = self._fault(sender, key)
        if refusal is None:
            _remember(self._proven, sender, key, self._nodes_max)
        return refusal

    def _fault(self, sender: NodeId, key: bytes) -> HelloRefusal | None:
        if not self.trusts(key):
            return HelloRefusal(REVOKED_KEY, f"key {key.hex()} of {sender} is no longer trusted")
        for bound in (self._proven.get(sender), self._recorded.get(sender)):
            if bound is not None and bound != key:
                return _wrong(sender, key, f"that node has the key {bound.hex()}")
        address = _canonical(sender.host, sender.port)
        expected = self._keys_at.get(address)
        if expected is not None:
            if key not in expected:
                return _wrong(sender, key, f"trusted pins {expected[0].hex()} to its address")
            return None
        if key in self._pinned:
            return _wrong(sender, key, f"trusted pins this key to {self._where(key)}")
        for member, recorded in self._recorded.items():
            if (
                recorded != key
                and member.port == sender.port
                and _canonical(member.host, member.port) == address
            ):
                return _wrong(
                    sender,
                    key,
                    f"the member {member} at its address has {recorded.hex()}; to replace that "
                    "key, add the new one to trusted with this address",
                )
        return None

    def own_fault(self, self_id: NodeId, key: bytes) -> str | None:
        """Return why peers with the same `trusted` file would refuse this node, or None.

        Host names are not checked, because they may resolve differently on other nodes.
        """
        own = _canonical(self_id.host, self_id.port)
        numeric = [line for line in self._lines if packed_number(line.host) is not None]
        keys_here = [line.key for line in numeric if _canonical(line.host, line.port) == own]
        if key in keys_here:
            return None
        if keys_here:
            return (
                f"it pins {keys_here[0].hex()} to {self_id.address}, but this node's key is "
                f"{key.hex()}: fix that line, or start with the matching key directory"
            )
        own_lines = [line for line in self._lines if line.key == key and line.host]
        if own_lines and all(line in numeric for line in own_lines):
            return (
                f"it pins this node's own key to {self._where(key)}, but the node is bound to "
                f"{self_id.address}: fix that line on all nodes, or change the address"
            )
        return None

    def _where(self, key: bytes) -> str:
        named = [
            f"{line.host}:{line.port}" for line in self._lines if line.key == key and line.host
        ]
        return ", ".join(named)

    def key_of(self, node: NodeId) -> bytes:
        """Return the key that the connections of this process have proven, or `b""`."""
        return self._proven.get(node, b"")

    # Member records

    def recorded(self, node: NodeId, key: bytes) -> HelloRefusal | None:
        """Store the key from a member record, or return why it is refused."""
        if len(key) != KEY_BYTES:
            return HelloRefusal(WRONG_KEY, f"the member record of {node} has no key")
        known = self._proven.get(node) or self._recorded.get(node)
        if known is not None and known != key:
            return HelloRefusal(
                WRONG_KEY,
                f"the member record of {node} has the key {key.hex()}, expected {known.hex()}",
            )
        _remember(self._recorded, node, key, self._nodes_max)
        return None

    def forget(self, node: NodeId) -> None:
        """Forget a former member, so that a process with another key can use its address."""
        self._recorded.pop(node, None)

    # Outgoing connections

    def keys_to_dial(self, peer: NodeId) -> tuple[bytes, ...]:
        """Return the acceptable keys of a peer, likeliest first. With none, do not connect."""
        if peer.uid:
            bound = self._proven.get(peer) or self._recorded.get(peer)
            if bound is not None:
                return (bound,) if self._may_be_at(bound, peer) else ()
        address = _canonical(peer.host, peer.port)
        expected = self._keys_at.get(address)
        if expected is not None:
            return tuple(expected)
        for nodes in (self._recorded, self._proven):
            for node in reversed(nodes):
                is_there = node.port == peer.port and _canonical(*node[:2]) == address
                if is_there and self._may_be_at(nodes[node], peer):
                    return (nodes[node],)
        return ()

    def _may_be_at(self, key: bytes, node: NodeId) -> bool:
        """Return whether the key is trusted and allowed at the node's address."""
        expected = self._keys_at.get(_canonical(node.host, node.port))
        if expected is not None:
            return key in expected
        return self.trusts(key) and key not in self._pinned

    def why_no_key(self, peer: NodeId) -> str:
        """Explain why `keys_to_dial` is empty for `peer`, and how to fix it."""
        bound = self._proven.get(peer) or self._recorded.get(peer)
        if peer.uid and bound is not None:
            if self.trusts(bound):
                return (
                    f"trusted does not allow its key {bound.hex()} at {peer.address}: fix the "
                    "line with that key or the line with that address"
                )
            return f"its key {bound.hex()} is not in trusted: add it if the node is yours"
        return (
            f"no line of trusted names {peer.address}: add the address after its key, "
            f"`KEY {peer.address}`"
        )


def _wrong(sender: NodeId, key: bytes, why: str) -> HelloRefusal:
    return HelloRefusal(WRONG_KEY, f"a peer with key {key.hex()} claims to be {sender}: {why}")


def _canonical(host: str, port: int) -> Address:
    """Normalize an address for comparison."""
    bare = without_brackets(host)
    packed = packed_number(bare)
    return (packed.hex() if packed is not None else bare.lower(), port)


def _remember(nodes: OrderedDict[NodeId, bytes], node: NodeId, key: bytes, nodes_max: int) -> None:
    nodes[node] = key
    nodes.move_to_end(node)
    if len(nodes) > nodes_max:
        nodes.popitem(last=False)
