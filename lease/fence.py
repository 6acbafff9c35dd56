"""Check fencing tokens at an in-process resource, such as a file, a device or a service.

For a database, compare the token in the writing transaction instead: see `examples/` and
docs/leases.md. After M. Kleppmann, "How to do distributed locking" (2016).
"""

import threading

from lease.errors import LeaseError


class StaleTokenError(LeaseError):
    """`token` is older than `highest`, so its holder has been replaced."""

    def __init__(self, name: str, token: int, highest: int) -> None:
        self.name = name
        self.token = token
        self.highest = highest
        super().__init__(
            f"token {token} of {name!r} is refused: token {highest} was already seen, so this "
            "holder has lost its lease and must stop"
        )


class Fence:
    """The highest fencing token seen for each name. Thread-safe.

    The state is in memory: pass the tokens that the resource has stored, if any, as `highest`.
    """

    def __init__(self, highest: dict[str, int] | None = None) -> None:
        self._highest = dict(highest or {})
        self._lock = threading.Lock()

    def check(self, name: str, token: int | None) -> None:
        """Accept `token` and reject older ones from now on.

        Raises `StaleTokenError` for an older token, ValueError for None (no lease is held), and
        TypeError for a non-integer, because strings would compare alphabetically.
        """
        if token is None:
            raise ValueError(
                f"there is no token for {name!r}: it is not held, or there is no lease at all"
            )
        if isinstance(token, bool) or not isinstance(token, int):
            raise TypeError(f"token={token!r} of {name!r} is not an integer: convert it with int()")
        with self._lock:
            highest = self._highest.get(name, token)
            if token < highest:
                raise StaleTokenError(name, token, highest)
            self._highest[name] = token

    def highest(self, name: str) -> int | None:
        """Return the highest token seen, if any."""
        return self._highest.get(name)
