"""End the subscriptions of an actor whose state was erased or replaced, and void its cursors.

Such a commit stores a *cut*: a stamp above those of all earlier items. Subscribers are shown the
cut in place of any lower stamp. One that holds an earlier stamp therefore finds another history and
gets a gap. The stored items keep their own stamps, so a new subscriber can still read them.
"""

from node.services.feeds.items import STAMPS
from node.services.feeds.protocol import Position
from node.storage.formats.cuts import CUT_KEY

RANGE = CUT_KEY, CUT_KEY + b"\0", 1


def cut_in(rows: list[tuple[bytes, bytes]]) -> int:
    """Return the cut among the rows of `RANGE`, or 0."""
    return int.from_bytes(rows[0][1], "big") if rows else 0


def shown_position(position: Position, cut: int) -> Position:
    """Return a position as subscribers see it."""
    return position if position.stamp >= cut else position._replace(stamp=cut)


def shown_records(records: list[bytes], cut: int) -> list[bytes]:
    """Return records as subscribers see them."""
    return [_shown(record, cut) for record in records] if cut else records


def _shown(record: bytes, cut: int) -> bytes:
    stamp, previous = STAMPS.unpack_from(record)
    if min(stamp, previous) >= cut:
        return record
    return STAMPS.pack(max(stamp, cut), max(previous, cut)) + record[STAMPS.size :]
