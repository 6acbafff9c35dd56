"""Look up the display names of the members that a text mentions by address."""

import re
from collections.abc import Iterable

NAMES_MAX = 8192
NAME_LENGTH_MAX = 255
MENTIONS_MAX = 32

# `host:port`, and the uid that may follow it after `#` or a space.
_MENTION = re.compile(
    r"(?<![\w.-])(?P<address>(?:\[[\w:.%-]{2,64}\]|[\w.-]{1,253}):\d{1,5})(?!\d)"
    r"(?:[# ](?P<uid>[0-9a-f]{16})\b)?"
)


class MemberNames:
    """The names of the last `NAMES_MAX` members. Lookups are safe from any thread.

    A name outlives its member, because the log still mentions a member after its removal.
    """

    def __init__(self) -> None:
        self._names: dict[tuple[str, str | None], str] = {}

    def learn(self, address: str, uid: str, name: str) -> None:
        """Record the process that now has an address. `uid` is 16 hex digits."""
        # The name comes from a peer, and control characters could forge output.
        name = name[:NAME_LENGTH_MAX] if name.isprintable() else ""
        for key in ((address, uid), (address, None)):
            self._names.pop(key, None)
            self._names[key] = name
        while len(self._names) > 2 * NAMES_MAX:
            del self._names[next(iter(self._names))]

    def beside(self, text: str) -> str:
        """Return `text` with ` (name)` after each member's address."""

        def with_name(mention: re.Match[str]) -> str:
            name = self._name_of(mention)
            return f"{mention[0]} ({name})" if name else mention[0]

        return _MENTION.sub(with_name, text)

    def mentioned(self, texts: Iterable[str]) -> str:
        """Return `name@address` for each named member in `texts`, separated by commas."""
        found: dict[str, None] = {}
        for text in texts if self._names else ():
            for mention in _MENTION.finditer(text) if ":" in text else ():
                name = self._name_of(mention)
                if name and len(found) < MENTIONS_MAX:
                    found[f"{name}@{mention['address']}"] = None
        return ",".join(found)

    def _name_of(self, mention: re.Match[str]) -> str:
        address, uid = mention.group("address", "uid")
        name = self._names.get((address, uid))
        if name is None and f"#{uid}" not in mention[0]:  # the number may be a cluster's id
            name = self._names.get((address, None))
        return name or ""


LOGGED = MemberNames()
"""The members that any system of this process has seen. The log formats read it."""
