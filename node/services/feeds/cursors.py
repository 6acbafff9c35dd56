"""A cursor names an item by its offset and its stamp, as `17-5f3a9c`.

A restored journal gives the offsets of its lost items to others, which have another stamp.
"""

import re

OFFSET_MAX = 2**63 - 1
_CURSOR = re.compile(r"([0-9]{1,19})(?:-([0-9a-f]{1,16}))?")


def encode(offset: int, stamp: int | None) -> str:
    """Return a cursor. Without a stamp it is the offset in decimal."""
    return str(offset) if stamp is None else f"{offset}-{stamp:x}"


def decode(after: object) -> tuple[int, int | None]:
    """Return the offset and any stamp of a cursor or an offset. Raises `ValueError`."""
    offset, stamp = after, None
    if isinstance(after, str) and (found := _CURSOR.fullmatch(after)):
        offset, stamp = int(found[1]), int(found[2], 16) if found[2] else None
    if type(offset) is not int or not 0 <= offset <= OFFSET_MAX:
        raise ValueError(
            f"invalid after={after!r:.80}: expected a subscription's cursor, an offset, 'end' or "
            f"None"
        )
    return offset, stamp
