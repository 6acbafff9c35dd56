"""A step's *label* is its name, behind those of the steps around it."""

from collections.abc import Iterator

WITHIN = "\N{RIGHTWARDS ARROW}"  # between two names; part of the journal's format


def steps_around(label: str) -> Iterator[str]:
    """Yield the labels of the steps around a step."""
    while label := label.rpartition(f" {WITHIN} ")[0]:
        yield label
