"""What callers and hosts exchange about admission.

A copy of a call has a *ticket* until a host admits it, and only such a copy can be refused. So a
refusal proves that no handler has seen that copy.

A ticket names the calling process, and a *series* of its copies to one recipient. After one
refusal the host refuses the rest of the series, so that none overtakes the refused call.
"""

from node.errors import AuthorityLostError

SERIES_BITS = 16
SERIES_MASK = (1 << SERIES_BITS) - 1
UNORDERED, FIRST_SERIES = 1, 2

Recipient = tuple[str, bool]
"""A path, and whether the calls are queries, which may overtake commands."""


class NotAdmittedError(AuthorityLostError):
    """The refusal of one copy, which no caller gets to see.

    `scope` names the limit that was reached. Without `is_overload`, the cause is a burst or an
    outage, which even a caller that fails fast waits for.
    """

    def __init__(self, text: str, scope: str, is_overload: bool) -> None:
        super().__init__(text)
        self.scope = scope
        self.is_overload = is_overload

    @property
    def is_shared(self) -> bool:
        """Whether the limit is one of the whole member. That of a recipient is named by a path."""
        return not self.scope.startswith("/")


def ticket_from(value: object) -> int:
    """Return a ticket that came from another process, or 0 if it is not one."""
    return value if type(value) is int else 0


def next_series(series: int) -> int:
    """Return the series that follows a refused one."""
    return series + 1 if series < SERIES_MASK else FIRST_SERIES + 1
