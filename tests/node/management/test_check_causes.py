"""Which reasons `tenure check` takes for one cause."""

import re

import pytest

from node.management.checklist.causes import Causes

RAISED = "the migration from_v1 raised"


def described(reasons):
    causes = Causes()
    for number, why in enumerate(reasons):
        causes.add("shop", f"shop/{number}", why)
    return causes.describe()


@pytest.mark.parametrize(
    ("reasons", "counts"),
    [
        (["unknown tag 'a'"] * 400 + ["unknown tag 'b'"], [400, 1]),
        (["CartV1 is unknown", "CartV2 is unknown", "has version 3", "has version 4"], [1] * 4),
        ([f"'quote/{each}': its class app.Quote is unknown" for each in "abc"], [3]),
        ([f"Cart.lines[{each!r}]: expected an int" for each in "abc"], [3]),
        ([f"{RAISED} KeyError: {each!r}" for each in "abc"], [3]),
        ([f"{RAISED} ValueError: {each}" for each in ("owes 1", "owes -20", "no name")], [2, 1]),
        ([f"{RAISED} ValueError: {each}" for each in "abcdefgh"] + [f"{RAISED} KeyError"], [8, 1]),
    ],
)
def test_reasons_that_differ_only_in_data_are_one_cause(reasons, counts):
    assert list(map(int, re.findall(r"\((\d+) times?\)", described(reasons)))) == counts


def test_causes_beyond_the_list_are_still_counted():
    assert described(f"no Class{n}" for n in range(1100)).endswith("1080 with other causes")
