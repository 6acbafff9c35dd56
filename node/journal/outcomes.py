"""List the receipts that hold the outcomes of jobs, newest first. Only the runtime uses this.

Two partial indexes cover these receipts and no others. A journal is complete without them, so a
store may create them for its first list. `node.jobs.awaiting.outcomes` writes the receipts.
"""

from collections.abc import Iterable, Sequence
from typing import Any, NamedTuple

OUTCOME_PREFIX = b"\xffD"
DIGEST_BYTES = 16
"""The digest of an outcome names its job. Other receipts under the prefix have other lengths."""
ANSWER_BYTES = 600
"""A list has only this much of each answer, and therefore verifies no checksum."""


class Place(NamedTuple):
    """The position of a receipt in a list. `at_us` is when it was stored, on the store's clock."""

    at_us: int
    stream: int
    key: bytes


NEWEST = Place(2**63 - 1, 0, b"")


class OutcomeScan(NamedTuple):
    """A request for the `limit` newest receipts before a place that have one of `digests`.

    It covers one entity, or with None all. A held receipt has no time, and is left out.
    """

    cluster: str
    type_name: str
    entity_id: bytes | None
    digests: Sequence[bytes]
    limit: int
    before: Place = NEWEST


class StoredOutcome(NamedTuple):
    """A receipt, with the `entity_id` and `Head.erased` of its stream."""

    place: Place
    age_us: int
    digest: bytes
    answer: bytes
    entity_id: bytes
    erased: int
    is_wanted: bool
    """False if it belongs to another type, or to a stream that is being erased. Such receipts
    count towards the limit, which bounds the work of a request."""


def newest_outcomes(found: Iterable[Sequence[Any]], limit: int) -> list[StoredOutcome]:
    """Decode and sort rows that have the fields of `Place`, and then those that follow it."""
    rows = (StoredOutcome._make([Place(*row[:3]), *row[3:-1], bool(row[-1])]) for row in found)
    return sorted(rows, reverse=True)[:limit]
