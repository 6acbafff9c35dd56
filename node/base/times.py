"""Read the times that people type. `fromisoformat` alone takes `09.30` for 09:00:00.3."""

import contextlib
import re
from datetime import UTC, datetime

EXPECTED = "a time with colons, and Z or an offset, such as 2026-03-01T09:30:00Z"
_DATE = r"\d{4}-?(\d\d-?\d\d|W\d\d(-?\d)?)"
_CLOCK = r"\d\d(?!-\d\d$)(:?[0-5]\d(:?[0-5]\d([.,]\d+)?)?)?"  # 09-15 would have an offset
_TIME = rf"{_CLOCK}( ?(Z|[+-]{_CLOCK}))?"


def unambiguous(text: str) -> str:
    """Return a date, a time of day or both. Raises `ValueError` if Python might misread it."""
    if not re.fullmatch(rf"{_DATE}([Tt _]{_TIME})?|T?{_TIME}", text):
        raise ValueError(f"{text!r:.40} is not written like 2026-03-01T09:30:00Z or 09:30")
    return text


def parse_time(text: str) -> datetime:
    """Return a time that has a zone, in UTC. Raises `ValueError`."""
    with contextlib.suppress(ValueError, OverflowError):
        if (time := datetime.fromisoformat(unambiguous(text))).tzinfo is not None:
            return time.astimezone(UTC)
    raise ValueError(f"invalid time {text!r:.40}: expected {EXPECTED}")
