"""The JSON form of pydantic models, as `tenure ask`, `tenure state` and SQL tables use it."""

import itertools
import json

import msgpack
import pytest

from node import message
from node.errors import MessageError
from node.serialization.json_edits import packed_from_json
from node.serialization.json_messages import message_from_json
from node.serialization.shapes import strict_shape
from tests.node.serialization.model_cases import CASES, Case, content, load, restored, stored

CAMEL = "model_config = ConfigDict(alias_generator=to_camel)"
_names = itertools.count()


def asked(module, data):
    if not hasattr(module, "name"):
        module.name = f"model-json.{next(_names)}"
        message(module.name)(module.State)
    return message_from_json(module.name, json.dumps(data))


def edited(module, data):
    shape, old = stored(module)
    (old,) = msgpack.unpackb(old, strict_map_key=False)
    packed = packed_from_json(data, strict_shape(shape).root().parts[0], "state", old)
    return restored(module, (shape, msgpack.packb([packed])))


def model(body):
    return load(f"{Case().source()}\nclass State(BaseModel):\n    {body}")


@pytest.mark.parametrize("name", CASES)
def test_the_json_of_a_value_gives_it_back_and_an_unknown_key_is_refused(name):
    """Covers I-971."""
    module = load(CASES[name].source())
    text = json.dumps(module.form.json(module.value), allow_nan=False)
    assert content(asked(module, json.loads(text))) == content(module.value)

    wanted = content(load(CASES[name].source().replace("=500", "=7")).value)
    for read in (asked, edited):
        assert content(read(module, json.loads(text.replace(": 500", ": 7")))) == wanted
        if name not in ("has extras", "beside a dict"):
            with pytest.raises(MessageError, match="typo"):
                read(module, json.loads(text.replace(": 500", ': 500, "typo": 1')))


@pytest.mark.parametrize("config", ["", CAMEL])
def test_a_model_in_a_union_has_the_forms_of_any_other_value(config):
    body = f"color: Color; salt: bytes; wait: timedelta; {config}"
    module = load(
        Case(body=body, value="card(color=Color.RED, salt=b'abc', wait=timedelta(1))").source()
    )
    fields = {"credit_left": 500, "color": "RED", "salt": "YWJj", "wait": 86400}
    assert module.form.json(module.value) == {"payment": {"$type": "Card", **fields}}
    other = {"payment": {"$type": "Invoice", "due_days": 3}}
    assert edited(module, other).payment == module.Invoice(due_days=3)


def test_an_export_in_the_form_of_pydantic_can_be_set():
    module = load(Case(body="color: Color = Color.RED").source())
    state = edited(module, {"payment": {"credit_left": 1, "color": "b"}})
    assert state.payment == module.Card(credit_left=1, color="b")


@pytest.mark.parametrize(
    ("body", "data"),
    [
        (f"daily_cents: int = 0; {CAMEL}", {"dailyCents": 500}),
        ("a: int = Field(0, alias='b'); b: int = Field(0, alias='c')", {"b": 1}),
        ("a: int = Field(0, validation_alias=AliasChoices('x', 'y'))", {"y": 1}),
        ("a: int = Field(0, validation_alias=AliasPath('x', 0))", {"x": [1]}),
        ("a: int; b: bool; c: Decimal; d: Color", {"a": "5", "b": "yes", "c": 1.5, "d": "r"}),
        ("a: timedelta; b: dict[int, str]; c: bytes", {"a": "PT1H", "b": {"1": "x"}, "c": "a b"}),
        ("a: datetime; b: Base64Bytes", {"a": 1800000000, "b": "YWJjZA=="}),
        ("a: Invoice | Card; b: list[Card | Invoice]", {"a": {"due_days": 1}, "b": [{}]}),
        ("a: Annotated[list[str], BeforeValidator(lambda a: a.split())]", {"a": "x y"}),
        ("a: Annotated[bytes, BeforeValidator(bytes.fromhex)]", {"a": "abcd"}),
        ("a: list[Base64Bytes] | None", {"a": ["YWJjZA=="]}),
        ("a: Sequence[Annotated[int, AfterValidator(lambda n: n + 1)]]", {"a": [1]}),
        ("a: date; b: timedelta; model_config = {'strict': True}", {"a": "2027-01-02", "b": "P1D"}),
        ("a: int; model_config = {'extra': 'allow'}", {"a": 1, "b": [2]}),
        ("a: RootModel[list[int]]", {"a": [1]}),
        (
            "a: int = 0\n    @model_validator(mode='before')\n"
            "    def legacy(cls, data): return {'a': data.get('old', 0)}",
            {"old": 5},
        ),
    ],
)
def test_input_in_the_forms_of_the_model_stays_valid(body, data):
    module = model(body)
    expected = module.State.model_validate_json(json.dumps(data))
    read = asked(module, data)
    assert (read, read.model_fields_set) == (expected, expected.model_fields_set)


@pytest.mark.parametrize(
    ("body", "data", "text"),
    [
        (f"daily_cents: int = 0; {CAMEL}", {"dailyCents": 1, "daily_cents": 2}, "daily"),
        ("a: Card", {"a": {"credit_left": "1", "typo": 1}}, "typo"),
        ("a: Card | Invoice", {"a": {"$type": "Invoice", "credit_left": 1}}, "credit_left"),
        ("a: Card | Invoice", {"a": {"$type": "Gift"}}, "Gift|type"),
        ("a: TypedDict('Row', {'n': int})", {"a": {"n": 1, "typo": 1}}, "typo"),
        ("a: PositiveInt", {"a": 0}, "greater than 0"),
        (
            "a: int = 0\n    @model_validator(mode='before')\n    def keep(cls, data): return data",
            {"typo": 5},
            "typo",
        ),
    ],
)
def test_input_that_the_model_would_misread_is_refused(body, data, text):
    with pytest.raises(MessageError, match=text):
        asked(model(body), data)
