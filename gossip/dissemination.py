"""The bounded queue of rumours, and the choice of those that go into the next packet.

The least sent rumours go first, and among those the newest (SWIM, DSN 2002, section 4.1). Unlike in
SWIM, there are two classes: *verdicts* (suspicions, reachability records, departures) and *growth*
(all other member records). Each is guaranteed half of a packet and may use what the other leaves
free, so a thousand joins do not delay the report of one crash, or the reverse.
"""

import math
from collections.abc import Iterable

from gossip.membership import Member, NodeId, Status, Tombstone
from gossip.messages import Gossip, Suspicion
from gossip.reachability import Record

Rumour = Member | Tombstone | Record | Suspicion
RumourKey = tuple[str, NodeId, NodeId | None]

ID_BYTES = 28
"""The approximate encoded size of a NodeId."""


def sends_max(mult: float, member_count: int) -> int:
    """Return how often each member sends a rumour: mult x log10(N + 1), rounded up."""
    return max(1, math.ceil(mult * math.log10(member_count + 1)))


def rumour_bytes(rumour: Rumour) -> int:
    """Estimate the encoded size of a rumour."""
    if isinstance(rumour, Member):
        texts = (rumour.id.host, rumour.name, rumour.boot_id, *rumour.roles, *rumour.types)
        return 70 + len(rumour.public_key) + sum(map(len, texts)) + len(texts)
    if isinstance(rumour, Tombstone):
        return ID_BYTES + 6
    return 2 * ID_BYTES + 8


def is_verdict(rumour: Rumour) -> bool:
    """Return True if the rumour is about a failure, a recovery or a departure."""
    return not isinstance(rumour, Member) or rumour.status >= Status.LEAVING


def packets(rumours: Iterable[Rumour], floor: int, bytes_max: int) -> list[Gossip]:
    """Pack the rumours, in order, into packets of at most `bytes_max`."""
    found: list[Gossip] = []
    part: list[Rumour] = []
    size = 0
    for rumour in rumours:
        size += rumour_bytes(rumour)
        if part and size > bytes_max:
            found.append(_packet(part, floor))
            part, size = [], rumour_bytes(rumour)
        part.append(rumour)
    if part:
        found.append(_packet(part, floor))
    return found


def _packet(rumours: list[Rumour], floor: int) -> Gossip:
    return Gossip(
        tuple(rumour for rumour in rumours if isinstance(rumour, Member)),
        tuple(rumour for rumour in rumours if isinstance(rumour, Tombstone)),
        tuple(rumour for rumour in rumours if isinstance(rumour, Record)),
        tuple(rumour for rumour in rumours if isinstance(rumour, Suspicion)),
        floor,
    )


def _key_of(rumour: Rumour) -> RumourKey:
    if isinstance(rumour, Member | Tombstone):
        return ("member", rumour.id, None)
    if isinstance(rumour, Record):
        return ("record", rumour.observer, rumour.subject)
    return ("suspicion", rumour.subject, rumour.accuser)


class _RumourClass:
    """The rumours of one class, grouped by send count. The newest of each group is last."""

    def __init__(self) -> None:
        self.levels: list[dict[RumourKey, Rumour]] = []

    def put(self, key: RumourKey, rumour: Rumour, level: int) -> None:
        while len(self.levels) <= level:
            self.levels.append({})
        self.levels[level][key] = rumour

    def pick(self, bytes_max: int) -> tuple[list[tuple[int, RumourKey, Rumour]], int]:
        """Return the next rumours that fit (at least one, if there are any) and their size."""
        picked: list[tuple[int, RumourKey, Rumour]] = []
        size = 0
        for level, entries in enumerate(self.levels):
            for key in reversed(entries):
                size += rumour_bytes(entries[key])
                if picked and size > bytes_max:
                    return picked, size - rumour_bytes(entries[key])
                picked.append((level, key, entries[key]))
        return picked, size


class RumourQueue:
    """The rumours that are being spread, with one entry per subject."""

    def __init__(self, rumours_max: int = 32_768) -> None:
        self._verdicts = _RumourClass()
        self._growth = _RumourClass()
        self._where: dict[RumourKey, tuple[_RumourClass, int]] = {}
        self._accusations: dict[NodeId, set[RumourKey]] = {}
        self._rumours_max = rumours_max

    def __len__(self) -> int:
        return len(self._where)

    def add(self, rumour: Rumour) -> None:
        """Add a rumour. A full queue drops the most sent one, which anti-entropy makes up for."""
        key = _key_of(rumour)
        if key in self._where:
            self._drop(key)
        elif len(self._where) >= self._rumours_max:
            self._drop(self._most_sent())
        self._put(key, rumour, self._verdicts if is_verdict(rumour) else self._growth, 0)
        if key[0] == "suspicion":
            self._accusations.setdefault(key[1], set()).add(key)

    def drop_suspicions_of(self, subject: NodeId) -> None:
        """Stop spreading the suspicions that a member has refuted."""
        for key in list(self._accusations.get(subject, ())):
            self._drop(key)

    def take(self, limit: int, floor: int, bytes_max: int) -> Gossip | None:
        """Return the next packet, or None. A rumour leaves the queue after `limit` sends."""
        if not self._where:
            return None
        half = bytes_max // 2
        verdicts, used = self._verdicts.pick(half)
        growth, used_by_growth = self._growth.pick(bytes_max - min(used, half))
        if used_by_growth < half:
            verdicts, _ = self._verdicts.pick(bytes_max - used_by_growth)
        rumours: list[Rumour] = []
        for of_class, picked in ((self._verdicts, verdicts), (self._growth, growth)):
            # Oldest first, so that the newest is also last in its next group.
            for level, key, rumour in reversed(picked):
                rumours.append(rumour)
                del of_class.levels[level][key]
                if level + 1 < limit:
                    self._put(key, rumour, of_class, level + 1)
                else:
                    self._forget(key)
        return _packet(rumours, floor)

    def _put(self, key: RumourKey, rumour: Rumour, of_class: _RumourClass, level: int) -> None:
        of_class.put(key, rumour, level)
        self._where[key] = (of_class, level)

    def _drop(self, key: RumourKey) -> None:
        of_class, level = self._where[key]
        del of_class.levels[level][key]
        self._forget(key)

    def _forget(self, key: RumourKey) -> None:
        del self._where[key]
        if key[0] == "suspicion":
            keys = self._accusations[key[1]]
            keys.discard(key)
            if not keys:
                del self._accusations[key[1]]

    def _most_sent(self) -> RumourKey:
        levels = max(len(self._verdicts.levels), len(self._growth.levels))
        for level in range(levels - 1, -1, -1):
            for of_class in (self._growth, self._verdicts):
                if level < len(of_class.levels) and of_class.levels[level]:
                    return next(iter(of_class.levels[level]))
        raise AssertionError("a full queue cannot be empty")
