"""Read from the member records which types have stand-ins, and where their singletons run.

A *kind* is the path of a singleton or of a sharded type. A member that starts one with stand-ins
shows a label for it. A singleton's host marks that label while it has the instance, so a proxy
knows the host even if it starts after the loss, when that host can no longer be asked.
"""

from gossip.inquiry import ranked
from gossip.membership import Cause, Member, MembershipView, NodeId, Status
from node.control.core import STAND_IN_LABEL
from node.persistence.hosting.fitness import is_failing
from sharding.settings import COORDINATOR_PREFIX
from singleton.election import hosted

SINGLETON = "/singleton/"
DEPUTIES_MAX = 8
LEAVES_LABEL = "stand-ins:ended"  # of a leaving member, which stays up while it forwards messages
_HOSTS = " hosts"


def key_of(kind: str) -> str:
    """Return the name of the singleton that all hosts of a kind offer."""
    name = kind.rpartition("/")[2]
    return name if kind.startswith(SINGLETON) else COORDINATOR_PREFIX + name


def label_of(kind: str, *, is_host: bool) -> str:
    """Return a kind's label for the member record."""
    return STAND_IN_LABEL + kind + (_HOSTS if is_host else "")


def _has_opted_in(member: Member, kind: str) -> bool:
    return any(label_of(kind, is_host=each) in member.types for each in (False, True))


def _can_stand_in(member: Member) -> bool:
    return member.status is Status.UP and LEAVES_LABEL not in member.types


def _labelled_kinds(view: MembershipView) -> list[str]:
    labels = {each for m in view.members for each in m.types if each.startswith(STAND_IN_LABEL)}
    return sorted({each.removeprefix(STAND_IN_LABEL).removesuffix(_HOSTS) for each in labels})


def offered_by(view: MembershipView) -> dict[str, set[NodeId]]:
    """Return the members that can stand in, for each kind whose hosts have all opted in.

    Any other host could become the successor, and would lose its tells if a stand-in fenced it.
    """
    found: dict[str, set[NodeId]] = {}
    for kind in _labelled_kinds(view):
        live = (member for member in view.members if member.status < Status.DOWN)
        hosts = [member for member in live if hosted(member, key_of(kind)) is not None]
        if hosts and all(_has_opted_in(member, kind) for member in hosts):
            found[kind] = {member.id for member in hosts if _can_stand_in(member)}
    return found


class Offers:
    """What the latest view says about stand-ins."""

    def __init__(self) -> None:
        self.kinds: list[str] = []  # those for which any member has opted in
        self.able: dict[str, set[NodeId]] = {}  # see `offered_by`
        self.live: frozenset[NodeId] = frozenset()  # empty while `kinds` is
        self.reachable: frozenset[NodeId] = frozenset()
        self._failing: set[NodeId] = set()  # those that cannot commit
        self._view: MembershipView | None = None
        self._hosts: dict[str, NodeId | None] = {}  # by singleton
        self._by_uid: dict[str, NodeId] = {}
        self._deputies: dict[tuple[str, NodeId], list[NodeId]] = {}

    def view_changed(self, view: MembershipView) -> None:
        """Apply a new view."""
        self._view = view
        self.kinds = _labelled_kinds(view)
        self.able = offered_by(view) if self.kinds else {}
        live = [m for m in view.members if m.status < Status.DOWN] if self.kinds else []
        self.live = frozenset(member.id for member in live)
        self.reachable = self.live - view.unreachable
        self._failing = {member.id for member in live if is_failing(member)}
        singletons = (kind for kind in self.kinds if kind.startswith(SINGLETON))
        self._hosts = {kind: self._find_host(kind, live) for kind in singletons}
        self._by_uid = {}
        self._deputies = {}

    def _find_host(self, kind: str, live: list[Member]) -> NodeId | None:
        label, last = label_of(kind, is_host=True), self._hosts.get(kind)
        hosts = [member for member in live if label in member.types]
        if reachable := [member for member in hosts if member.id in self.reachable]:
            return min(reachable, key=lambda member: member.age_key).id  # the others stand down
        if last is not None and last not in self.reachable:
            return last
        return hosts[0].id if hosts else None

    def singleton_host(self, path: str) -> NodeId | None:
        """Return a singleton's host. A lost one counts until its successor starts the instance."""
        return self._hosts.get(path)

    def learn_host(self, path: str, host: NodeId) -> None:
        """Note a singleton's last host, if that was lost before this member saw its record."""
        if self.is_lost(host):
            self._hosts[path] = host

    def node_of(self, uid: str) -> NodeId | None:
        """Return the present or former member with this uid."""
        if not self._by_uid and self._view is not None:
            self._by_uid = {str(node.uid): node for node in (*self._view.by_id, *self._view.gone)}
        return self._by_uid.get(uid)

    def is_lost(self, node: NodeId) -> bool:
        """Return whether a member is down or removed, without having left gracefully."""
        if self._view is None:
            return False
        if member := self._view.by_id.get(node):
            return member.status >= Status.DOWN and member.cause is not Cause.LEFT
        return self._view.gone.get(node, Cause.LEFT) is not Cause.LEFT

    def is_leaving(self, node: NodeId) -> bool:
        """Return whether a member has stopped its singletons and shards in order to leave."""
        member = None if self._view is None else self._view.by_id.get(node)
        return member is not None and LEAVES_LABEL in member.types

    def has_left(self, node: NodeId) -> bool:
        """Return whether a member has left gracefully. It may still count as unreachable."""
        member = None if self._view is None else self._view.by_id.get(node)
        return (member is None or member.status >= Status.DOWN) and not self.is_lost(node)

    def is_unreachable(self, node: NodeId) -> bool:
        """Return whether the failure detector has given up on a member."""
        return self._view is not None and node in self._view.unreachable

    def has_opted_in(self, kind: str, node: NodeId) -> bool:
        """Return whether a member's record has the kind's label."""
        member = None if self._view is None else self._view.by_id.get(node)
        return member is not None and _has_opted_in(member, kind)

    def hosts(self, kind: str) -> list[NodeId]:
        """Return the members that have opted in, including those that are joining or leaving."""
        members = () if self._view is None else self._view.members
        return [member.id for member in members if _has_opted_in(member, kind)]

    def allows(self, kind: str, host: NodeId) -> bool:
        """Return whether a stand-in may fence the instances of `host`."""
        return kind in self.able and (self.is_lost(host) or self.has_opted_in(kind, host))

    def deputies(self, kind: str, host: NodeId) -> list[NodeId]:
        """Return the members that share the stand-ins for `host`. They are few, so that an inquiry
        can also find out which of them were lost with it."""
        found = self._deputies.get((kind, host))
        if found is None:
            able = self.able[kind] & self.reachable if self.allows(kind, host) else set()
            able = able - {host} - self._failing or able - {host}  # all fail in an outage
            found = self._deputies[kind, host] = ranked(able, host.uid, DEPUTIES_MAX)
        return found
