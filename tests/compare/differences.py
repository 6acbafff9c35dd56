"""Compare two observations of one program and event."""

from typing import NamedTuple

ASPECTS = {
    "replies": (),
    "calls": ("fewer", "more"),
    "effects": ("fewer", "more"),
    "at_once": ("fewer", "more"),
    "attempts": ("fewer", "more"),
    "end_s": ("earlier", "later"),
    "delay_s": ("shorter", "longer"),
    "warnings": ("gone", "new"),
    "exits": ("fewer", "more"),
}
"""The directions of each aspect. `intended.toml` says what the aspects mean."""
ITEMIZED = ("calls", "effects", "at_once", "delay_s", "warnings")
"""These have a number for each service, request or text."""
TOLERANCE_S = {"undisturbed": 1.5, "crash": 5.0, "deploy": 3.0, "outage": 5.0}
"""An end time depends on the phase of polls, and after a fault also on that of lease renewals."""


class Difference(NamedTuple):
    program: str
    event: str
    aspect: str
    of: str
    old: object
    new: object

    @property
    def direction(self):
        directions = ASPECTS[self.aspect]
        return directions[self.new > self.old] if directions else ""

    def __str__(self):
        where = f"{self.program}, {self.event}"
        if self.aspect == "warnings":
            return f"{where}: a warning is {self.direction}: {self.of}"
        what = f"{self.aspect} of {self.of}" if self.of else self.aspect
        return f"{where}: {what}: {self.old} -> {self.new}"


def differences_between(program, event, old, new):
    found = []
    for aspect in ASPECTS:
        before, after = old[aspect], new[aspect]
        if aspect in ITEMIZED:
            values = [(of, before.get(of, 0), after.get(of, 0)) for of in sorted(before | after)]
        else:
            values = [("", before, after)]
        found += [Difference(program, event, aspect, *each) for each in values]
    return [each for each in found if _is_noticeable(each, TOLERANCE_S[event] + old["jitter_s"])]


def _is_noticeable(difference, tolerance_s):
    if difference.aspect in ("end_s", "delay_s"):
        return abs(difference.new - difference.old) > tolerance_s
    return difference.old != difference.new
