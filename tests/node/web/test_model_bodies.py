"""The checks of a body with many models take few calls, and still see every value."""

import math
import random
from decimal import Decimal

import pytest
from pydantic import AliasChoices, AliasPath, BaseModel, Field, TypeAdapter, ValidationError

from node.serialization.collisions import check_hashes
from node.web.costs import check_decimal, has_more_values
from node.web.json_types import json_type
from tests.support.python_calls import python_calls


class Part(BaseModel):
    size: int = 0


class Item(BaseModel):
    sku: str = ""
    note: str = ""
    count: int = 0
    part: Part | None = Field(None, validation_alias=AliasChoices("main", "spare"))
    first: int = Field(0, validation_alias=AliasPath("numbers", 0))


read = TypeAdapter(json_type(list[Item], "body")).validate_python


def test_reading_a_model_takes_few_calls():
    body = [{"sku": "a", "note": "b", "count": n} for n in range(100)]
    assert python_calls(read, body).total() < 11 * 100
    assert python_calls(has_more_values, body, 10_000, 5).total() < 5


@pytest.mark.parametrize(
    ("given", "error"),
    [
        ({"spare": {"size": 1}, "numbers": [1]}, None),
        ({"main": {"size": 1}, "$type": "Item"}, None),
        ({"main": {"colour": 1}}, "Part has no field 'colour'"),
        ({"spare": {"colour": 1}}, "Part has no field 'colour'"),
        ({"main": {}, "spare": {}}, "Item has no field 'spare'"),
        ({"part": {}}, "Item would ignore 'part'"),
        ({"$type": "Part"}, "not a valid 'Part'"),
    ],
)
def test_each_key_of_a_model_is_used_or_refused(given, error):
    if error is None:
        assert read([given])[0].part == Part(size=1)
    else:
        with pytest.raises(ValidationError, match=error):
            read([given])


class OpenItem(Item, extra="allow"):
    __pydantic_extra__: dict[str, Decimal | dict[str, int]]


def test_extra_values_are_checked_but_not_as_fields():
    read = TypeAdapter(json_type(OpenItem, "body")).validate_python
    assert read({"main": {}, "spare": {"colour": 1}}).model_extra == {"spare": {"colour": 1}}
    with pytest.raises(ValidationError, match="range of a float"):
        read({"price": "1e400"})


def drawn_json(rng, depth):
    shape = rng.choice([dict, list, dict, list, int]) if depth else int
    if shape is int:
        return rng.choice([1, "text", None])
    items = [drawn_json(rng, rng.randrange(depth)) for _ in range(rng.randrange(5))]
    keys = (f"{n}{rng.choice('kä') * rng.choice([0, 0, 60, 300])}" for n in range(len(items)))
    return items if shape is list else dict(zip(keys, items, strict=True))


def weight(value, width, path_bytes=0):
    count, inner = 1, []
    if isinstance(value, dict):
        count = max(1 if value else 2, math.ceil(width / 8) - len(value))
        inner = [(each, len(key.encode())) for key, each in value.items()]
    elif isinstance(value, list):
        inner = [(each, 0) for each in value]
    below = sum(weight(each, width, path_bytes + 32 + key_bytes) for each, key_bytes in inner)
    return count * (1 + path_bytes // 256) + below


def test_the_limit_of_values_is_exact():
    rng = random.Random(1)
    for _ in range(300):
        body, width = drawn_json(rng, 12), rng.choice([0, 3, 20, 60])
        limit = weight(body, width)
        assert not has_more_values(body, limit, width)
        assert has_more_values(body, limit - 1, width)


def test_sixteen_keys_may_have_one_hash():
    others, colliding = range(1, 50), [n * (2**61 - 1) for n in range(17)]
    check_hashes([*others, *colliding[:16], *colliding[:16]])
    with pytest.raises(ValueError, match="same hash"):
        check_hashes([*others, *colliding])


def test_a_decimal_may_be_as_large_as_a_float():
    for text in ("1.7e308", "0e400", "Infinity", "NaN"):
        check_decimal(Decimal(text))
    with pytest.raises(ValueError, match="range of a float"):
        check_decimal(Decimal("-1.8e308"))
