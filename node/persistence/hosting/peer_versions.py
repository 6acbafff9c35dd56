"""Let one version of a type be hosted at a time, so that no entity moves back to older code.

A member shows each type's version in its record. No label means version 1. If the hosts of two
versions meet, the newer one yields.

A migration cannot be undone, so an outage of the journal must not start one. A member that cannot
commit leaves a type to no newer version, and newer ones also wait while it has *paused* the type.
"""

from collections.abc import Collection

from gossip.membership import Member, MembershipView, NodeId, Status
from node.persistence.hosting.fitness import is_failing
from singleton.election import hosted

_PREFIX, _PAUSED = "version:", "paused:"


def label_of(key: str, version: int) -> str:
    """`key` is the name of a singleton, or of a sharded type's coordinator."""
    return f"{_PREFIX}{key}={version}"


def paused_label(key: str) -> str:
    """Return the label of a type that a member would host if it could commit."""
    return _PAUSED + key


def labelled_versions(member: Member) -> dict[str, int]:
    """Return the versions that a member's record shows, by key."""
    labels = (each.removeprefix(_PREFIX) for each in member.types if each.startswith(_PREFIX))
    parts = (label.rpartition("=") for label in labels)
    return {key: int(number) for key, _, number in parts if number.isdecimal() and len(number) < 10}


class PeerVersions:
    """The other members of a view. Without downing, an unreachable one has lost its actors."""

    def __init__(self, view: MembershipView | None, *, has_downing: bool) -> None:
        self._peers: list[Member] = []
        self._versions: dict[str, dict[NodeId, int]] = {}
        if view is not None:
            gone = {view.self_id, *(() if has_downing else view.unreachable)}
            self._peers = [m for m in view.members if m.status <= Status.UP and m.id not in gone]
        for peer in self._peers:
            for key, version in labelled_versions(peer).items():
                self._versions.setdefault(key, {})[peer.id] = version

    def has_newer(self, key: str, version: int) -> bool:
        """Return whether a peer could store what this member cannot read."""
        return any(each > version for each in self._versions.get(key, {}).values())

    def successors(self, key: str, version: int) -> list[Member]:
        """Return the peers without a newer version that host a type, or that may be waiting for
        this member to stop."""
        versions = self._versions.get(key, {})
        peers = [(peer, versions.get(peer.id, 1)) for peer in self._peers]
        return [m for m, its in peers if its < version or (its == version and hosted(m, key))]

    def paused(self, key: str, before: Collection[NodeId]) -> set[NodeId]:
        """Return the peers that have paused a type or may be about to, given the last result.

        A host that also loses the lease store withdraws without that label, so it counts from its
        failure until it hosts again.
        """
        return {
            peer.id
            for peer in self._peers
            if paused_label(key) in peer.types
            or (is_failing(peer) if hosted(peer, key) else peer.id in before)
        }

    def why_wait(
        self, key: str, version: int, paused: Collection[NodeId], *, is_hosting: bool
    ) -> str:
        """Name a peer that keeps this member from hosting a type; empty if there is none."""
        versions = self._versions.get(key, {})
        for peer in self._peers if versions or version > 1 else ():
            its = versions.get(peer.id, 1)
            if hosted(peer, key) and (its < version or (its > version and not is_hosting)):
                return f"{peer.id.address} hosts version {its}, and this member has {version}"
            if peer.id in paused and its < version and not is_hosting:
                return f"{peer.id.address} hosts version {its} again once it can commit"
        return ""
