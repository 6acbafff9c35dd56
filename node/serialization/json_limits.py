"""Limit the work of converting JSON from outside, which a member does on its event loop.

The text is counted before it is parsed. That cannot show what its type adds, such as defaults and
the members of a union, so the conversion also pays from a budget of the same size.
"""

import contextlib
import re
from collections.abc import Iterator
from contextvars import ContextVar

from node.errors import MessageError
from node.serialization.fields import DEPTH_MAX

ASK_VALUES_MAX = 50_000
STATE_VALUES_MAX = 200_000
STATE_REMEDY = "change so large a state with `tenure state repair`"
_LEVELS_PER_VALUE = 8  # each level checks all that it contains again
_STRING = r'"(?:[^"\\]++|\\.)*+"?+'
# A value with its key, or the end of a collection. Any text matches, so the search is linear.
_TOKEN = re.compile(
    rf'[\s,]*+(?:{_STRING}\s*+:\s*+)?+(?:([\[{{])|([\]}}])|{_STRING}|[^\s,\[\]{{}}"]++|(,|\Z))',
    re.DOTALL,
)
_LEFT: ContextVar[list[int] | None] = ContextVar("tenure_json_budget", default=None)


class _SpentError(Exception):
    """It is no `MessageError`, which would make a union try its next member."""


def too_many_values(limit: int, remedy: str) -> MessageError:
    """Return the refusal of JSON that exceeds `limit`."""
    return MessageError(
        f"the JSON may have at most {limit} values, or fewer if they are deep or costly to "
        f"convert; {remedy}"
    )


def has_more_values(text: str, limit: int) -> bool:
    """Count the values of a JSON text, and stop at `limit`. An invalid text gets any result."""
    depth = 0
    for token in _TOKEN.finditer(text):
        opens, closes, is_absent = token[1], token[2], token[3] is not None
        if closes:
            depth -= 1
        elif not is_absent:
            limit -= 1 + min(depth, DEPTH_MAX) // _LEVELS_PER_VALUE
            depth += bool(opens)
        if limit < 0 or depth <= 0 or is_absent:  # a parser stops here too
            break
    return limit < 0


@contextlib.contextmanager
def budget(limit: int, remedy: str) -> Iterator[None]:
    """Raise `MessageError` as soon as the block has spent more than `limit`."""
    token = _LEFT.set([limit])
    try:
        yield
    except _SpentError:
        raise too_many_values(limit, remedy) from None
    finally:
        _LEFT.reset(token)


def spend(count: int) -> None:
    """Pay for converting `count` values. Outside a `budget`, as for stored data, that is free."""
    if (left := _LEFT.get()) is not None:
        left[0] -= count
        if left[0] < 0:
            raise _SpentError
