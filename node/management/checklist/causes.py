"""Count unreadable values by cause, so that a frequent cause hides no other.

Two reasons have one cause if they differ only in data. The text of an application's exception may
contain any data, so an exception with more than `TEXTS_MAX` texts is a single cause.
"""

import re
from dataclasses import dataclass
from functools import lru_cache

from node.operations.reports.texts import unquoted

REASONS_MAX = 1_000
TEXTS_MAX = 5
LISTED_MAX = 20
PROBLEM_MAX = 400

_STRING = r"""(?<!\w)(?:'[^']*'|"[^"]*")"""
# These are a step's label, a key and a number. Other quoted strings name classes and fields.
_DATA = re.compile(rf"^{_STRING}: |\[{_STRING}\]|(?<!version )(?<![\w.-])-?\d+(?:\.\d+)?\b")
_DATA_IN_EXCEPTION = re.compile(rf"{_STRING}|-?\d+")


@dataclass(slots=True)
class _Cause:
    example: str
    count: int = 0


class Causes:
    """Keeps the first example of each cause. `count` is the number of all failures."""

    def __init__(self) -> None:
        self.count = 0
        self._reasons: dict[tuple[str, str], dict[str, _Cause]] = {}

    def add(self, type_name: str, what: str, why: str) -> None:
        """Count that the value `what` is unreadable."""
        self.count += 1
        reason, text = _without_data(why)
        if (type_name, reason) not in self._reasons and len(self._reasons) >= REASONS_MAX:
            return
        texts = self._reasons.setdefault((type_name, reason), {})
        if len(texts) > TEXTS_MAX:
            text = next(iter(texts))
        cause = texts.setdefault(text, _Cause(f"{what}: {why:.{PROBLEM_MAX}}"))
        cause.count += 1

    def describe(self) -> str:
        """List the most frequent causes first."""
        causes: list[_Cause] = []
        for texts in self._reasons.values():
            found = list(texts.values())
            merged = _Cause(found[0].example, sum(each.count for each in found))
            causes += [merged] if len(found) > TEXTS_MAX else found
        listed = sorted(causes, key=lambda each: -each.count)[:LISTED_MAX]
        parts = [
            f"({each.count} time{'s' if each.count > 1 else ''}) {each.example}" for each in listed
        ]
        if rest := self.count - sum(each.count for each in listed):
            parts.append(f"and {rest} with other causes")
        return "; ".join(parts)


@lru_cache(maxsize=256)
def _without_data(why: str) -> tuple[str, str]:
    """Return the reason up to the class of a quoted exception, and that exception's text."""
    reason = unquoted(why)
    return _DATA.sub("", reason), _DATA_IN_EXCEPTION.sub("", why[len(reason) :])
