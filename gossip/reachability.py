"""Reachability records, one per observer and subject, and how two versions merge."""

from operator import attrgetter

from gossip.frozen import frozen
from gossip.membership import NodeId

HOLDERS_MIN = 2
"""The observers needed for a quarantine. A single one may have the bad network itself."""


@frozen
class Record:
    """Whether `observer` considers `subject` unreachable at this incarnation.

    Only the observer writes a new `version`. The subject voids the record with a higher
    incarnation, unless two observers have quarantined it (`held`) for flapping or packet loss.
    """

    observer: NodeId
    subject: NodeId
    unreachable: bool
    version: int
    subject_incarnation: int
    held: bool = False

    @property
    def key(self) -> tuple[NodeId, NodeId]:
        """The observer and the subject."""
        return (self.observer, self.subject)


def merge_records(ours: Record, theirs: Record) -> Record:
    """Return the newer of two records with one key. Content breaks a tie between forgeries."""
    order = attrgetter("version", "unreachable", "subject_incarnation", "held")
    return max(ours, theirs, key=order)
