"""What an `Examiner` remembers never differs from a fresh look at the state."""

import random
from collections import Counter
from dataclasses import dataclass, field
from datetime import UTC, datetime
from decimal import Decimal
from enum import IntEnum
from typing import Literal

import pytest

from node.errors import MessageError
from node.serialization.restorable import survey
from node.storage.formats.state_forms import StateForm
from node.storage.state import examiner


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
            except AttributeError, LookupError:
                continue
            assert remembering.examine(state)[:2] == (form.dump(state), survey(state)[0]), seed


def test_a_changed_number_needs_no_survey(form, monkeypatch):
    state, remembering = Basket(), examiner.Examiner(form)
    remembering.examine(state)
    monkeypatch.delattr(examiner, "survey")
    state.lines[1].count += 1
    assert form.load((form.kind, remembering.examine(state)[0])) == state


@dataclass
class Tally:
    counts: dict[int | bool, int] = field(default_factory=lambda: {1: 5})


@pytest.mark.parametrize(
    "change",
    [lambda it: it.update({True: it.pop(1)}), lambda it: it.update({2: 5}), dict.clear],
    ids=["an equal key", "a further key", "no key"],
)
def test_other_keys_are_a_change(change):
    form, state = StateForm(Tally, __name__), Tally()
    remembering = examiner.Examiner(form)
    before = remembering.examine(state)[0]
    change(state.counts)
    assert before != remembering.examine(state)[0] == form.dump(state)


class Size(IntEnum):
    SMALL = 1


@dataclass
class Order:
    weight: float | Size = 1  # this union packs an int as a float
    count: int = 0
    name: str | None = "a"
    total: Decimal = Decimal(1)
    at: datetime = datetime(2026, 1, 1, tzinfo=UTC)


@dataclass
class StagedOrder(Order):
    stages: list[Literal["open", "paid"]] = field(default_factory=lambda: ["open"])


VALUES = {
    "weight": [2, 2.5, (1 << 70) + 1],
    "count": [1, 2, -(1 << 63), 1 << 64, True, "1"],
    "name": ["b", "\ud800", None, 1],
    "total": [Decimal(2), Decimal("sNaN")],
    "at": [datetime(2027, 1, 1, tzinfo=UTC), datetime.min],
    "stages": ["open", "paid", "lost"],
}


def refusal(check, *arguments):
    try:
        check(*arguments)
    except MessageError as error:
        return str(error)
    return None


@pytest.mark.parametrize("cls", [Order, StagedOrder])
def test_it_refuses_what_a_fresh_check_refuses(cls):
    form, outcomes = StateForm(cls, __name__), set()
    for seed in range(200):
        dice, state, remembering = random.Random(seed), cls(), examiner.Examiner(form)
        for name in dice.choices(list(vars(state)), k=5):
            value = dice.choice(VALUES[name])
            if name == "stages":
                state.stages[0] = value
            else:
                setattr(state, name, value)
            data, _, flaws = remembering.examine(state)
            outcome = refusal(remembering.check, state, data, flaws)
            assert outcome == refusal(form.check, state, form.dump(state)), seed
            outcomes.add(outcome is None)
    assert outcomes == {True, False}


def test_a_changed_number_needs_no_second_check(monkeypatch):
    form, state = StateForm(Order, __name__), Order()
    remembering = examiner.Examiner(form)
    data, _, flaws = remembering.examine(state)
    remembering.check(state, data, flaws)
    monkeypatch.delattr(StateForm, "check")
    state.count += 1
    data, _, flaws = remembering.examine(state)
    remembering.check(state, data, flaws)
    assert form.load((form.kind, data)) == state


@pytest.mark.parametrize("cls", [int, float, str, bool])
@pytest.mark.parametrize("state", [1, 1 << 64, -(1 << 63) - 1, 0.5, "a", "\ud800", True, None])
def test_it_judges_a_scalar_state_as_a_fresh_check_does(cls, state):
    form = StateForm(cls, __name__)
    remembering = examiner.Examiner(form)
    data, _, flaws = remembering.examine(state)
    assert refusal(remembering.check, state, data, flaws) == refusal(form.check, state, data)
