"""A tagged union is read by its tag, so its other classes cost nothing."""

import cProfile
import functools
import operator
import pstats
from typing import Annotated, Literal

import pytest
from pydantic import AfterValidator, Field, create_model

from node.storage.formats.state_forms import StateForm


def calls_per_part(classes, text):
    kinds = [
        create_model(f"Part{n}", text=(text, ""), kind=(Literal[f"k{n}"], f"k{n}"))
        for n in range(classes)
    ]
    part = Annotated[functools.reduce(operator.or_, kinds), Field(discriminator="kind")]
    model = create_model("Reply", parts=(list[part], []))
    form, profile = StateForm(model, __name__), cProfile.Profile()
    reply = model(parts=[kinds[n % classes](text="words") for n in range(60)])
    stored = form.kind, form.dump(reply)
    assert form.load(stored) == profile.runcall(form.load, stored) == reply
    stats = pstats.Stats(profile).stats.items()
    return sum(count for (file, *_), (_, count, *_) in stats if "serialization" in file) / 60


def test_pydantic_reads_a_union_without_validators():
    assert calls_per_part(30, str) < 5


def test_a_union_with_validators_is_not_read_by_trial():
    text = Annotated[str, AfterValidator(lambda value: value.strip())]
    assert calls_per_part(30, text) == pytest.approx(calls_per_part(2, text), rel=0.1)
