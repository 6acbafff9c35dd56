"""Format a lease record for `python -m lease`."""

import datetime
import time

from lease.membership import describe_membership
from lease.record import LeaseRecord, trusted_ttl_s
from lease.store import LeaseStore


def as_text(name: str, record: LeaseRecord | None, left_s: float | None) -> list[str]:
    """Return the lines that `show` prints."""
    if record is None:
        return [f"{name}: no record (never held, or deleted)"]
    if record.free:
        return [f"{name}: free, last token {record.token}"]
    if membership := describe_membership(record):
        return [f"{name}: {membership[0]}", *membership[1:]]
    lines = [
        f"{name}: held by {record.owner}",
        f"  holder   {record.holder}",
        f"  token    {record.token}",
    ]
    if record.acquired_at_wall_s is not None:
        age_s = max(0.0, time.time() - record.acquired_at_wall_s)
        lines.append(f"  since    {format_time(record.acquired_at_wall_s)} ({_span(age_s)})")
    lines.append(f"  ttl      {trusted_ttl_s(record):g} s")
    if left_s is None:
        lines.append(
            "  expires  one ttl after its last renewal, whose time this store does not report: "
            "see `watch`"
        )
    elif left_s > 0:
        lines.append(f"  expires  in {left_s:.1f} s unless it is renewed")
    else:
        lines.append(f"  expired  {_span(-left_s)} ago and can be acquired")
    return lines


def as_json(
    name: str, store: LeaseStore, record: LeaseRecord | None, left_s: float | None
) -> dict[str, object]:
    """Return the object that `--json` prints."""
    if describe_membership(record):
        left_s = None  # it never expires
    held = record is not None and not record.free
    since = record.acquired_at_wall_s if record is not None and held else None
    return {
        "name": name,
        "store": store.identity,
        "held": held,
        "owner": record.owner if record is not None and held else None,
        "holder": record.holder if record is not None and held else None,
        # A string, like uids, because JavaScript numbers lose precision above 2**53.
        "token": None if record is None or record.token is None else str(record.token),
        "since": None if since is None else format_time(since),
        "ttl_s": None if record is None else trusted_ttl_s(record),
        "expires_in_s": round(left_s, 3) if held and left_s is not None else None,
    }


def format_time(wall_s: float) -> str:
    """Format Unix time as ISO 8601 in UTC."""
    try:
        instant = datetime.datetime.fromtimestamp(wall_s, datetime.UTC)
    except ValueError, OverflowError, OSError:
        return "invalid time"  # another writer may have stored anything
    return instant.strftime("%Y-%m-%dT%H:%M:%SZ")


def _span(seconds: float) -> str:
    if seconds < 120:
        return f"{seconds:.1f} s"
    minutes, left_s = divmod(round(seconds), 60)
    hours, minutes = divmod(minutes, 60)
    return f"{hours} h {minutes} min" if hours else f"{minutes} min {left_s} s"
