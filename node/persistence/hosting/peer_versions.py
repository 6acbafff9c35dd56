"""Let one version of a type be hosted at a time, so that no entity moves back to older code.

A member shows each type's version in its record. No label means version 1, as in release 0.4. That
release waits for no other member, so if two versions meet, the newer one yields.
"""

from __future__ import annotations

from gossip.membership import Member, MembershipView, NodeId, Status
from singleton.election import hosted

_PREFIX = "version:"


def label_of(key: str, version: int) -> str:
    """`key` is the name of a singleton, or of a sharded type's coordinator."""
    return f"{_PREFIX}{key}={version}"


class PeerVersions:
    """The other members of a view. Without downing, an unreachable one has lost its actors."""

    def __init__(self, view: MembershipView | None, *, has_downing: bool) -> None:
        self._peers: list[Member] = []
        self._versions: dict[str, dict[NodeId, int]] = {}
        if view is not None:
            gone = {view.self_id, *(() if has_downing else view.unreachable)}
            self._peers = [m for m in view.members if m.status <= Status.UP and m.id not in gone]
        for peer in self._peers:
            for label in peer.types:
                if label.startswith(_PREFIX):
                    key, _, number = label.removeprefix(_PREFIX).rpartition("=")
                    if number.isdecimal() and len(number) < 10:
                        self._versions.setdefault(key, {})[peer.id] = int(number)

    def has_newer(self, key: str, version: int) -> bool:
        """Return whether a peer could store what this member cannot read."""
        return any(each > version for each in self._versions.get(key, {}).values())

    def successors(self, key: str, version: int) -> list[Member]:
        """Return the peers that host a type, or that may be waiting for this member to stop."""
        versions = self._versions.get(key, {})
        return [m for m in self._peers if hosted(m, key) or versions.get(m.id, 1) != version]

    def why_wait(self, key: str, version: int, *, is_hosting: bool) -> str:
        """Name a peer that keeps this member from hosting a type; empty if there is none."""
        versions = self._versions.get(key, {})
        for peer in self._peers if versions or version > 1 else ():
            its = versions.get(peer.id, 1)
            if hosted(peer, key) and (its < version or (its > version and not is_hosting)):
                return f"{peer.id.address} hosts version {its}, and this member has {version}"
        return ""
