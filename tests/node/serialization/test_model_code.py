"""The code that is generated for models agrees with `Builder` and `copy.copy`, and stays short."""

import copy
import random
import types
import warnings

import msgpack
import pydantic
import pytest
from pydantic import BaseModel, PrivateAttr, RootModel

from node.errors import MessageError
from node.serialization.copies import as_received
from node.serialization.fields import DEPTH_MAX
from node.serialization.freezing import frozen
from node.serialization.instances import attributes
from node.serialization.model_input import check_keys
from node.serialization.schema import schema_of, value_schema
from tests.support.python_calls import python_calls

FIELDS = [(int, 3), (str, "a"), (float, 0.5), (int | None, None), (list[int], [1, 2])]
FIELDS += [(dict[str, list[int]], {"k": [1]})]
ODD_NAMES = [None, [], ["former"], ["unknown"], ["a", "a"], [1], [["a"]], [b"a"], "a", {"a": 1}]


class Item(BaseModel):
    sku: str
    count: int = 0


def doubling(self, _context):
    self.__dict__["a"] = [self.a, self.a]


def own_copy(self):
    result = BaseModel.__copy__(self)
    result.__dict__["copied"] = True
    return result


def drawn_model(rng):
    """Return an instance of a new class, with some of its fields set."""
    fields = {name: rng.choice(FIELDS) for name in ["a", *rng.sample("zbyc", rng.randint(0, 4))]}
    if rng.random() < 0.1:
        return RootModel[fields["a"][0]](fields["a"][1])
    body = {"__annotations__": {name: of for name, (of, _) in fields.items()}}
    body |= {name: value for name, (_, value) in fields.items()}
    options = {
        "_seen": PrivateAttr(default_factory=list),
        "_unset": PrivateAttr(),
        "_failing": PrivateAttr(default_factory=iter([1]).__next__),
        "model_post_init": doubling,
        "__copy__": own_copy,
        "__former_fields__": rng.choice([{"former": "a"}, {"z": "a"}]),
    }
    body |= {name: value for name, value in options.items() if rng.random() < 0.15}
    config = {"extra": rng.choice(["allow", "ignore"]), "frozen": rng.random() < 0.3}
    cls = types.new_class("Drawn", (BaseModel,), config, lambda into: into.update(body))
    if rng.random() < 0.3:
        cls = types.new_class("Child", (cls,))
    given = {name: value for name, (_, value) in fields.items() if rng.random() < 0.7}
    model = cls(**given, **rng.choice([{}, {"other": [1]}]))
    model.__dict__["a"] = copy.deepcopy(fields["a"][1])
    return model


def outcome(function, *arguments):
    try:
        model = function(*arguments)
    except MessageError as error:
        return str(error)
    return type(model), attributes(model), [*vars(model)]


def by_builder(schema, packed, depth):
    pairs = zip(schema.fields, packed, strict=True)
    return schema.build([kind.unpack(value, depth) for (_, kind), value in pairs], packed)


@pytest.mark.parametrize("seed", range(4))
def test_generated_code_agrees_with_the_general_path(seed):
    rng = random.Random(seed)
    for _ in range(30):
        model = drawn_model(rng)
        schema, count = schema_of(type(model)), len(type(model).model_fields)
        packed = schema.check_and_pack(model)
        fields = [getattr(model, name) for name in type(model).model_fields]
        assert packed[: count + 1] == [*fields, sorted(model.model_fields_set)]
        assert packed == schema.pack(model) == schema.pack_with_large(model)
        for names in [packed[count], *ODD_NAMES]:
            data = msgpack.packb([*packed[:count], names, *packed[count + 1 :]])
            for depth in (0, DEPTH_MAX):
                expected = outcome(by_builder, schema, msgpack.unpackb(data), depth)
                assert outcome(schema.unpack, msgpack.unpackb(data), depth) == expected


@pytest.mark.parametrize("seed", range(4))
def test_a_frozen_model_equals_its_copy_and_shares_no_container(seed):
    rng = random.Random(seed)
    for _ in range(30):
        model = drawn_model(rng)
        assert outcome(frozen, model) == outcome(copy.copy, model)
        old, new = (
            [vars(each), *attributes(each).values(), *(each.model_extra or {}).values()]
            for each in (model, frozen(model))
        )
        containers = {id(each) for each in old if isinstance(each, list | dict | set)}
        assert containers.isdisjoint(map(id, new))


def test_models_share_no_list_or_set_of_names():
    schema = schema_of(Item)
    packed = schema.pack(Item(sku="a", count=1))
    schema.unpack(packed).model_fields_set.clear()
    packed[-1].clear()
    packed = schema.pack(Item(sku="a", count=1))
    assert schema.unpack(packed).model_fields_set == {"sku", "count"} == {*packed[-1]}


def test_a_field_is_read_as_an_attribute_is():
    class Masked(BaseModel):
        code: str

        def __getattribute__(self, name):
            return "***" if name == "code" else super().__getattribute__(name)

    class Dated(BaseModel):
        code: str = pydantic.Field(deprecated=True)

    assert schema_of(Masked).pack(Masked(code="a"))[0] == "***"
    with warnings.catch_warnings(action="error"), pytest.raises(DeprecationWarning):
        schema_of(Dated).check(Dated(code="a"))
    with pytest.raises(AttributeError, match="sku"):
        schema_of(Item).check(Item.model_construct())


def test_the_names_of_the_set_fields_are_checked():
    with pytest.raises(MessageError, match="model_fields_set"):
        schema_of(Item).check(Item.model_construct({1}, sku="a"))
    with pytest.raises(MessageError, match="nested deeper"):
        schema_of(Item).check(Item(sku="a"), DEPTH_MAX)


def test_the_keys_of_a_rebuilt_model_are_its_new_ones():
    class Renamed(BaseModel):
        code: int = 0

    check_keys({"code": 1}, Renamed())
    Renamed.model_fields["code"].validation_alias = "number"
    Renamed.model_rebuild(force=True)
    check_keys({"number": 1}, Renamed())
    with pytest.raises(MessageError, match="would ignore 'code'"):
        check_keys({"code": 1}, Renamed())


@pytest.mark.parametrize("given", [{"sku": "a"}, {"sku": "a", "count": 1}])
def test_copying_a_model_takes_few_calls(given):
    items, kind = [Item(**given)] * 100, value_schema(list[Item], "items").kind
    assert python_calls(frozen, items).total() < 3 * 100
    assert python_calls(as_received, items, kind).total() < 6 * 100


def test_private_defaults_need_no_protection_of_the_sent_values():
    class Counted(Item):
        _uses: int = 0

    class Child(Counted):
        _seen: list = PrivateAttr(default_factory=list)

    for cls in (Counted, Child):
        schema = schema_of(cls)
        assert "settle" not in python_calls(schema.unpack, schema.pack(cls(sku="a")))
