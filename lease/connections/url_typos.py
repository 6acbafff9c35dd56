"""Refuse store URLs in which a parameter follows the wrong separator.

In `postgresql://host/app&password=x` the parameter would become part of the database name. That
name is part of the store's identity, which appears in logs, errors and HTTP responses.
"""

import re

from lease.connections.postgresql_parameters import refuse_keywords

_SECRET = r"[\w.-]{0,32}(?:pass|password|passwd|pasword|pwd|secret|token)\s*="
_SECRET_NAME = re.compile(_SECRET, re.IGNORECASE)
_STRAY_SECRET = re.compile(rf"(?:[&;,?#\s]|%20){_SECRET}", re.IGNORECASE)
_STRAY_PARAMETER = re.compile(r"[&;\s][\w.-]{1,64}\s*=")
_LOGIN = re.compile(r"postgres[\w+]*://[^/?@]*:[^/@]*@")
_ADDRESS = r"(?:\[[^\]]*\]|[^:,/?@\[]*)(?::[0-9]+)?"
_ADDRESSES_AND_PARAMETER = re.compile(rf"[\w+]+://{_ADDRESS}(?:,{_ADDRESS})*\?\w+=")


def encode_question_marks(url: str) -> str:
    """Percent-encode each `?` in the password of a PostgreSQL URL, which libpq does not demand.

    In `postgresql://db:5432?user=me@example`, the `?` starts the parameters, so it stays.
    """
    login = _LOGIN.match(url)
    if login is None or _ADDRESSES_AND_PARAMETER.match(url):
        return url
    return login[0].replace("?", "%3F") + url[login.end() :]


def check_separators(url: str) -> None:
    """Raise ValueError if a parameter has become part of another value. Quotes no secret."""
    refuse_keywords(url)
    location, _, query = encode_question_marks(url).partition("?")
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
