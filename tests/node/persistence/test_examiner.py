"""What an `Examiner` remembers never differs from a fresh look at the state."""

import random
from collections import Counter
from dataclasses import dataclass, field

import pytest

from node.persistence.state import examiner
from node.persistence.state_forms import StateForm
from node.serialization.restorable import survey


@dataclass
class Line:
    count: int = 0
    tags: list[str] = field(default_factory=list)


@dataclass
class Twin(Line):
    pass


@dataclass
class Basket:
    lines: list[Line] = field(default_factory=lambda: [Line(1, ["a"]), Line(2, ["b", "c"])])
    prices: dict[str, int] = field(default_factory=lambda: {"x": 1})
    seen: set[int] = field(default_factory=lambda: {1})
    pair: tuple[int, list[int]] = field(default_factory=lambda: (1, []))
    data: bytes = b""


CHANGES = [
    lambda it: None,
    lambda it: setattr(it.lines[0], "count", len(it.lines) + 7),
    lambda it: setattr(it.lines[0], "count", True),
    lambda it: setattr(it.lines[0], "count", 1 << 70),
    lambda it: setattr(it.lines[0], "cuont", 1),
    lambda it: vars(it.lines[0]).update(tgas=vars(it.lines[0]).pop("tags")),
    lambda it: setattr(it.lines[0], "__class__", Twin),
    lambda it: setattr(it.lines[0], "__dict__", {"count": 9, "tags": []}),
    lambda it: setattr(it.lines[0], "tags", it.lines[1].tags),
    lambda it: it.lines[0].tags.append(it.lines[1].tags.pop(0)),
    lambda it: it.lines[0].tags.append(it.lines),
    lambda it: it.lines.append(Line()),
    lambda it: it.lines.reverse(),
    lambda it: it.prices.update(y=it.prices.pop("x")),
    lambda it: setattr(it, "prices", Counter(it.prices)),
    lambda it: it.seen.add(it.seen.pop() + 1),
    lambda it: it.pair[1].append(1),
    lambda it: setattr(it, "data", bytearray(b"a")),
    lambda it: it.data.append(1),
]


@pytest.fixture(scope="module")
def form():
    return StateForm(Basket, __name__)


def test_it_agrees_with_a_fresh_examination_after_any_changes(form):
    for seed in range(200):
        state, remembering = Basket(), examiner.Examiner(form)
        remembering.examine(state)
        for change in random.Random(seed).choices(CHANGES, k=4):
            try:
                change(state)
            except (AttributeError, LookupError):
                continue
            assert remembering.examine(state)[:2] == (form.dump(state), survey(state)[0]), seed


def test_a_changed_number_needs_no_survey(form, monkeypatch):
    state, remembering = Basket(), examiner.Examiner(form)
    remembering.examine(state)
    monkeypatch.delattr(examiner, "survey")
    state.lines[1].count += 1
    assert form.load((form.kind, remembering.examine(state)[0])) == state
