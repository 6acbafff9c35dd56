"""The membership record, its changes, and the requests for it. It names members by their uids."""

from collections.abc import Collection
from dataclasses import replace

from gossip.frozen import frozen

EVICTED_KEPT = 128  # besides those of the latest eviction

Mark = tuple[int, int]
"""A member, and the revision that marked it. A mark that is set a second time thus differs."""


@frozen
class MembershipRecord:
    """The stored value. The default stands for a missing record, and each write raises `revision`.

    The `marker` has set the `marks`, and reached `side_size` listed members at that time. It is 0
    once that member has stopped. `wait_s` is how long a mark must stand, and is stored because
    another cluster may have shorter timings.
    """

    revision: int = 0
    cluster_id: int = 0
    wait_s: float = 0.0
    members: tuple[int, ...] = ()
    marks: tuple[Mark, ...] = ()
    marker: int = 0
    side_size: int = 0
    evicted: tuple[int, ...] = ()

    @property
    def marked(self) -> set[int]:
        """The members that have a mark."""
        return {uid for uid, _ in self.marks}

    def permits(self, uid: int) -> bool:
        """Return whether a read of this record gives that member contact."""
        return uid in self.members and uid not in self.marked

    def marking(self, uids: Collection[int], marker: int, side_size: int) -> MembershipRecord:
        """Return the record with marks on exactly these members. Earlier ones keep their age."""
        if not uids:
            return replace(self, marks=(), marker=0, side_size=0)
        earlier = dict(self.marks)
        marks = tuple((uid, earlier.get(uid, self.revision + 1)) for uid in sorted(uids))
        return replace(self, marks=marks, marker=marker, side_size=side_size)

    def without(self, uids: Collection[int]) -> MembershipRecord:
        """Return the record without these members and their marks."""
        record = self.marking(self.marked.difference(uids), self.marker, self.side_size)
        return replace(record, members=tuple(uid for uid in self.members if uid not in uids))

    def evicting(self, uids: Collection[int]) -> MembershipRecord:
        """Return the record with these members evicted."""
        return replace(self.without(uids), evicted=(*self.evicted[-EVICTED_KEPT:], *sorted(uids)))


@frozen
class RequestRecord:
    """Effect: read the record or, with `write`, replace its version `if_version`."""

    sent_at: float
    write: MembershipRecord | None = None
    if_version: str | None = None


@frozen
class RecordReturned:
    """Event: the store held `record` at some time after `request` was sent.

    A request that fails has no reply.
    """

    request: RequestRecord
    record: MembershipRecord
    version: str | None


@frozen
class Listed:
    """Effect: the record lists this member, so the leader may promote it."""
