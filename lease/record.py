"""The record that a store keeps for a lease, and the limits on trusting another holder's."""

import math
from dataclasses import dataclass

MAX_TTL_S = 3600.0
"""The maximum ttl, for holders and contenders alike."""


@dataclass(frozen=True, slots=True, kw_only=True)
class LeaseRecord:
    """The stored state of a lease. Records from other writers may be damaged or hostile.

    The writer sets the first five fields, and the store sets the rest.
    """

    name: str
    holder: str  # `holder_id`; empty: free
    token: int | None  # None in a write: the store assigns the next one
    ttl_s: float
    write_id: str  # unique per write, so that a writer recognizes its own
    version: str = ""  # changes with each write; compared only for equality
    clock: str = ""  # identifies the clock of `written_at`; empty if not comparable
    written_at: float = 0.0
    acquired_at_wall_s: float | None = None  # Unix time, for display only

    @property
    def free(self) -> bool:
        """True when it was released."""
        return not self.holder

    @property
    def owner(self) -> str:
        """The holder without its nonce."""
        return self.holder.rpartition("#")[0] or self.holder


def holder_id(owner: str, nonce: str) -> str:
    """Return the holder field. The nonce makes a restarted process a different holder."""
    return f"{owner}#{nonce}"


def freed(record: LeaseRecord, write_id: str) -> LeaseRecord:
    """Return the write that releases `record` on behalf of its holder."""
    return LeaseRecord(
        name=record.name, holder="", token=record.token, ttl_s=record.ttl_s, write_id=write_id
    )


def trusted_ttl_s(record: LeaseRecord) -> float:
    """Return how long an unchanged record must be respected.

    An invalid or excessive ttl counts as `MAX_TTL_S`: damage must neither free a lease nor block it
    forever.
    """
    ttl_s: object = record.ttl_s
    if isinstance(ttl_s, bool) or not isinstance(ttl_s, int | float):
        return MAX_TTL_S
    return float(ttl_s) if 0 < ttl_s <= MAX_TTL_S else MAX_TTL_S


def store_remaining_s(record: LeaseRecord, clock: str, now: float) -> float | None:
    """Return the seconds until the record expires on the store's clock; at most 0 if it has.

    Returns None if the record's timestamp is from another clock or in the future.
    """
    if not clock or record.clock != clock:
        return None
    written_at: object = record.written_at
    if isinstance(written_at, bool) or not isinstance(written_at, int | float):
        return None
    age_s = now - written_at
    if not 0 <= age_s < math.inf:
        return None
    return trusted_ttl_s(record) - age_s
