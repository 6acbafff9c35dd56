"""`@frozen` classes behave as those of `@dataclass(frozen=True, slots=True)` do."""

import copy
import dataclasses
import inspect
import pickle

import pytest

from gossip.frozen import frozen
from gossip.messages import Head
from node.serialization.building import has_generated_init


def declared(count, **members):
    return type("Point", (), {"__annotations__": dict.fromkeys("abc"[:count], int), **members})


@pytest.mark.parametrize("count", range(4))
def test_instances_match_those_of_a_dataclass(count):
    ours = frozen(declared(count, c=9))
    theirs = dataclasses.dataclass(frozen=True, slots=True)(declared(count, c=9))
    values = range(min(count, 2))
    point, model = ours(*values), theirs(*values)

    assert inspect.signature(ours) == inspect.signature(theirs)
    assert (repr(point), hash(point)) == (repr(model), hash(model))
    assert point == ours(**dataclasses.asdict(model)) == copy.deepcopy(point)
    assert point != model
    assert ours.__match_args__ == theirs.__match_args__
    assert has_generated_init(ours)
    for name in ours.__match_args__:
        assert dataclasses.replace(point, **{name: -1}) != point
        with pytest.raises(dataclasses.FrozenInstanceError):
            setattr(point, name, 5)
        with pytest.raises(dataclasses.FrozenInstanceError):
            delattr(point, name)


def test_class_can_be_pickled_and_extended():
    @dataclasses.dataclass(frozen=True)
    class Longer(Head):
        extra: int = 0

    assert pickle.loads(pickle.dumps(Head(1, 2, 3, 4))) == Head(1, 2, 3, 4)
    assert dataclasses.astuple(copy.copy(Longer(1, 2, 3, 4, 5))) == (1, 2, 3, 4, 5)


@pytest.mark.parametrize(
    "members", [{"a": 1}, {"b": dataclasses.field(default=1)}, {"__post_init__": print}]
)
def test_what_it_would_ignore_is_refused(members):
    with pytest.raises(TypeError, match="Point"):
        frozen(declared(2, **members))
