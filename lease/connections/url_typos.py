"""Refuse store URLs in which a parameter follows the wrong separator.

In `postgresql://host/app&password=x` the parameter would become part of the database name. That
name is part of the store's identity, which appears in logs, errors and HTTP responses.
"""

from __future__ import annotations

import re

_SECRET = r"[\w.-]{0,32}(?:pass|password|passwd|pasword|pwd|secret|token)\s*="
_SECRET_NAME = re.compile(_SECRET, re.IGNORECASE)
_STRAY_SECRET = re.compile(rf"(?:[&;,?#\s]|%20){_SECRET}", re.IGNORECASE)
_STRAY_PARAMETER = re.compile(r"[&;\s][\w.-]{1,64}\s*=")


def check_separators(url: str) -> None:
    """Raise ValueError if a parameter has become part of another value. Never quotes `url`."""
    location, _, query = url.partition("?")
    is_stray = _STRAY_SECRET.search(location) is not None
    if not url.startswith("sqlite:"):  # a file name may contain any character
        place = location.rpartition("@")[2]
        is_stray |= bool(_STRAY_PARAMETER.search(place) or _SECRET_NAME.search(place))
    for pair in query.split("&"):
        is_stray |= bool(_STRAY_SECRET.search(pair) and not _SECRET_NAME.match(pair))
    if is_stray:
        raise ValueError(
            "a NAME=VALUE parameter follows the wrong separator: put ? before the first parameter "
            "and & between parameters, and write = inside a name or password as %3D"
        )
