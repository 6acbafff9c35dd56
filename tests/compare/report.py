"""Judge the observations of two sides, and describe the result."""

from tests.compare.differences import differences_between
from tests.compare.intended import Entry


class Report:
    """`old` and `new` have an observation for each pair of a program's name and an event."""

    def __init__(self, old, new, changes=()):
        self._changes = changes
        self._run_count = len(old)
        self.errors = [
            f"{program}, {event}, on the {name} side:\n{observation['error']}"
            for name, side in (("old", old), ("new", new))
            for (program, event), observation in side.items()
            if "error" in observation
        ]
        runs = [run for run in old if "error" not in old[run] | new[run]]
        self.found = [
            each for run in runs for each in differences_between(*run, old[run], new[run])
        ]
        entries = [entry for change in changes for entry in change.differences]
        intended = self._matched_by(entries)
        self.unintended = [each for each in self.found if each not in intended]
        self.stale = [
            entry
            for entry in entries
            if (entry.program, entry.event) in runs and not self._matched_by([entry])
        ]

    @property
    def has_passed(self):
        return not (self.errors or self.unintended or self.stale)

    def _matched_by(self, entries):
        return [each for each in self.found if any(entry.matches(each) for entry in entries)]

    def lines(self):
        for change in self._changes:
            yield from _section(f"Intended: {change.what}", self._matched_by(change.differences))
        yield from _section("RUNS THAT FAILED", self.errors)
        yield from _section("UNINTENDED DIFFERENCES", self.unintended)
        yield from _section(
            "If they are intended, add these entries to tests/compare/intended.toml",
            [Entry.describing(each) for each in self.unintended],
        )
        yield from _section("ENTRIES THAT MATCH NO DIFFERENCE", self.stale)
        more = [each for each in self.found if (each.aspect, each.direction) == ("calls", "more")]
        yield from _section("MORE OUTSIDE CALLS THAN BEFORE, intended or not", more)
        if not more and not self.errors:
            yield "No program makes more outside calls than before."
        yield (
            f"{'Passed' if self.has_passed else 'FAILED'}. Runs on each side: {self._run_count}, "
            f"differences: {len(self.found)}, unintended: {len(self.unintended)}, "
            f"stale entries: {len(self.stale)}, failed runs: {len(self.errors)}."
        )


def _section(title, items):
    if items:
        yield title
        yield from (f"  {each}" for each in items)
        yield ""
