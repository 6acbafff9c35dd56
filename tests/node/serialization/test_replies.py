"""A reply is judged in the same way whether its asker is local or remote."""

import dataclasses
import functools
from typing import Any, NamedTuple

import numpy as np
import pydantic
import pytest

from node import Actor, ActorFailedError, Ask, PersistentActor, message
from node.client.payloads import encode_reply
from node.network.remote.codec import Codec
from node.serialization.schema import ANSWERS
from node.testkit import World


@dataclasses.dataclass(frozen=True, slots=True)
class Score:
    value: float


class Span(NamedTuple):
    low: int
    high: int


class Report(pydantic.BaseModel, extra="allow"):
    scores: list[Score]


@message("replies.tally")
class Tally:
    count: int


def asking(annotation, **options):
    class Question(Ask[annotation]):
        key: str = "k"

    return message("replies.question", **options)(Question)


class Plain(Actor):
    def __init__(self, reply):
        self.reply = reply

    def receive(self, _msg):
        return self.reply


class Stored(PersistentActor):
    receive = Plain.receive

    def __init__(self, reply):
        self.reply = reply

    def apply(self, event):
        pass


@pytest.fixture(scope="module")
def world():
    with World(seed=1, nodes="a b") as made:
        made.until_all_up()
        yield made


def refs(world, cls, reply):
    """Spawn an actor on member a, and return its refs by member."""
    options = {"persistence_id": f"stored/{world.now}"} if cls is Stored else {}
    local = world.spawn(cls, reply, node="a", **options)
    return {"a": local, "b": world["b"].system.resolve(world["a"].address + local.path)}


@pytest.mark.parametrize(
    ("annotation", "reply", "expected"),
    [
        (float, np.float32(0.5), 0.5),
        (int | None, np.int64(3), 3),
        (bool, np.True_, True),
        (list[float], list(np.ones(2, np.float32)), [1.0, 1.0]),
        (dict[str, Any], {"mean": np.ones(3).mean(), "n": [np.uint8(3)]}, {"mean": 1.0, "n": [3]}),
        (dict[int, set[int]], {np.int8(1): {np.int8(2)}}, {1: {2}}),
        (Span, Span(np.int32(1), 2), Span(1, 2)),
        (
            Report,
            Report(scores=[Score(np.float16(1))], n=np.int8(1)),
            Report(scores=[Score(1.0)], n=1),
        ),
        (Any, Tally(np.int64(1)), Tally(1)),
    ],
)
def test_a_numpy_scalar_arrives_as_its_value(world, annotation, reply, expected):
    before = repr(reply)
    for cls, key in ((Plain, None), (Stored, None), (Stored, "key")):
        question = asking(annotation, idempotency_key=key)
        for name, ref in refs(world, cls, reply).items():
            assert repr(world.run(ref.ask(question()), node=name)) == repr(expected)
    to_client = functools.partial(encode_reply, Codec(None), 1, ANSWERS[question])
    assert to_client(reply) == to_client(expected)
    assert repr(reply) == before


@pytest.mark.parametrize(
    ("annotation", "reply"),
    [
        (list[int], ["1"]),
        (Any, object()),
        (Any, 2**64),
        (list[int], [np.datetime64(1, "ns")]),
        (Score, None),
    ],
)
def test_a_reply_that_only_a_local_asker_can_get_is_reported_once(world, annotation, reply, caplog):
    question, found = asking(annotation), refs(world, Plain, reply)
    for _ in range(2):
        assert world.run(found["a"].ask(question()), node="a") is reply
    (warning,) = [each for each in caplog.records if "would be refused" in each.getMessage()]
    with pytest.raises(ActorFailedError) as refused:
        world.run(found["b"].ask(question()), node="b")
    assert warning.error in str(refused.value)


def test_any_reply_to_a_class_without_a_wire_name_is_accepted_silently(world, caplog):
    reply = np.float32(1)
    assert world.run(refs(world, Plain, reply)["a"].ask("question"), node="a") is reply
    assert not caplog.records
