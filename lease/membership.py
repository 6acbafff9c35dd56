"""Recognize the membership record of `downing="store"`, which is stored like a lease.

It has no holder and never expires, so `python -m lease` must not treat it as one.
"""

import contextlib
import json

from lease.record import LeaseRecord

NAME_SUFFIX = "/membership"
FORMAT = 1


def describe_membership(record: LeaseRecord | None) -> list[str]:
    """Return a title and a line for each member, or nothing for a lease or a damaged record."""
    if record is None or not record.name.endswith(NAME_SUFFIX):
        return []
    with contextlib.suppress(ValueError, TypeError, KeyError):
        found = json.loads(record.holder)
        if found["format"] == FORMAT:
            members, marked = found["members"], dict(found["marks"])
            counts = f"{len(members)} listed, {len(marked)} marked for eviction"
            return [
                f"membership record, revision {found['revision']}: {counts}",
                *(
                    f"  member   {uid:016x}{' (marked)' if uid in marked else ''}"
                    for uid in members
                ),
            ]
    return []
