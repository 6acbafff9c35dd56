"""The steps of `@job(optional=[...])`, which the rule of `stored_path.py` does not bind."""

import re
from fnmatch import translate
from glob import escape
from typing import NamedTuple

from node.jobs.steps.labels import WITHIN, steps_around


class OptionalSteps(NamedTuple):
    """The entries of `optional`, each with its pattern. Only `*` has a special meaning."""

    patterns: tuple[tuple[str, re.Pattern[str]], ...] = ()

    @classmethod
    def of(cls, entries: object) -> OptionalSteps:
        """Validate the argument of `@job`. Raises `ValueError`."""
        if not isinstance(entries, list | tuple | set | frozenset) or not all(
            isinstance(each, str) and each for each in entries
        ):
            raise ValueError(
                f"invalid optional={entries!r:.80}: expected a list of the names of steps, as in "
                f'optional=["screen", "read/*"]'
            )
        return cls(tuple((each, _pattern(each)) for each in sorted(entries)))

    @property
    def entries(self) -> list[str]:
        """The entries as the job has declared them."""
        return [entry for entry, _ in self.patterns]

    def entry_for(self, label: str) -> str:
        """Return the entry that names a step or one around it, or "" if there is none."""
        if not self.patterns:
            return ""
        names = label, *steps_around(label), *label.split(f" {WITHIN} ")
        found = (entry for entry, pattern in self.patterns if any(map(pattern.match, names)))
        return next(found, "")


def _pattern(entry: str) -> re.Pattern[str]:
    return re.compile(translate("*".join(map(escape, entry.split("*")))))
