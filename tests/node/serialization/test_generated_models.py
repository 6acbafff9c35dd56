"""Generated annotations, values and changes of pydantic models, on every path of a value."""

import copy
import datetime
import decimal
import random
import re
from dataclasses import dataclass

import msgpack
import pytest
from pydantic import BaseModel

from node.errors import MessageError
from node.jobs.forms import results
from node.serialization.schema import schema_of, value_schema
from node.serialization.shapes import Shape, describe
from node.services.feeds import items
from node.storage.maps.form import MapForm
from tests.node.serialization.model_cases import load, restored, stored
from tests.support.marks import slow_after_first

WRAPPERS = [
    ("list[{}]", "[{}]"),
    ("{} | None", "{}"),
    ("Sequence[{}]", "[{}]"),
    ("deque[{}]", "deque([{}])"),
    ("tuple[{}, ...]", "({},)"),
    ("Mapping[str, {}]", "dict(k={})"),
    ("dict[int, {}]", "dict([(1, {})])"),
    ("OrderedDict[str, {}]", "OrderedDict(k={})"),
    ("TypeAliasType('Alias', {})", "{}"),
]
TAGGED = "Annotated[Card | Invoice, Field(discriminator='kind')]"
TYPES = {  # the default, other values, and a conversion
    "int": (0, [1, 500, -7], "v + 1"),
    "float": (0.0, [2.5, 3.0], "v * 2 + 1"),
    "str": ("", ["Tea", "12", "true"], "v + '!'"),
    "bool": (False, [True], "not v"),
    "bytes": (b"", [b"abcd", b"\xff"], "v + b'!'"),
    "Decimal": (decimal.Decimal(0), [decimal.Decimal("19.90")], "v + 1"),
    "date": (datetime.date(2000, 1, 1), [datetime.date(2027, 3, 4)], "v.replace(day=9)"),
    "timedelta": (datetime.timedelta(), [datetime.timedelta(-2, 1, 5)], "v + timedelta(1)"),
    "list[int]": ([], [[3, 1, 3]], "[*v, 0]"),
    "set[int]": (set(), [{8, 16, 1}], "v | {0}"),
}
ALLOWED = ["none", "rename", "remove", "swap", "converting validator", "rejecting validator"]
CHANGES = [*ALLOWED, "undeclared rename", "add", "undeclared remove", "retype"]


def through_map(writer, reader):
    old, new = (MapForm("m", str, each.State, each.__name__) for each in (writer, reader))
    return new.reader(old.format)(old.record(writer.value))


def through_message(writer, reader):
    data = msgpack.packb(schema_of(writer.State).check_and_pack(writer.value))
    packed = msgpack.unpackb(data, strict_map_key=False)
    return Shape(describe(writer.State)).read(packed, reader.State)


def through_step(writer, reader):
    data = results.encode_step(writer.value, value_schema(writer.State, "result"))
    return results.replay(data, value_schema(reader.State, "result"))


def through_feed(writer, reader):
    body = items.encode(value_schema(writer.State, "item"), writer.value)
    return items.decode(value_schema(reader.State, "item"), body)


STRICT = [lambda writer, reader: restored(reader, stored(writer)), through_map]
LENIENT = [through_message, through_step, through_feed]


@dataclass
class Version:
    fields: dict
    annotation: str
    extra: str = ""


class Generated:
    def __init__(self, rng):
        self.change, self.is_rollback = rng.choice(CHANGES), rng.random() < 0.5
        annotation = rng.choice(["Card", "Card | Invoice", "Invoice | Card", TAGGED])
        self.wrap = "{}"
        has_invoice = "Invoice" in annotation
        self.is_tagged = annotation == TAGGED or rng.random() < 0.2
        for outer, value in rng.sample(WRAPPERS, rng.randint(0, 2)):
            annotation, self.wrap = outer.format(annotation), value.format(self.wrap)
        self.config = rng.choice(["", "", "extra='forbid'", "alias_generator=to_camel"])
        old = Version({name: rng.choice([*TYPES]) for name in ("credit_left", "memo")}, annotation)
        self.invoice = rng.choice([{"days": "int"}, {"memo": old.fields["memo"]}, old.fields])
        versions = [old, self._changed(old, rng)]
        self.writer, self.reader = versions[::-1] if self.is_rollback else versions
        self.cls = "Invoice" if has_invoice and rng.random() < 0.25 else "Card"
        self.fields = self.invoice if self.cls == "Invoice" else self.writer.fields
        self.values = {
            name: copy.copy(rng.choice([TYPES[of][0], *TYPES[of][1] * 2]))
            for name, of in self.fields.items()
        }

    def _changed(self, old, rng):
        new = Version(dict(old.fields), old.annotation)
        change, of = self.change, old.fields["credit_left"]
        if "rename" in change or "remove" in change:
            del new.fields["credit_left"]
            name = "cents" if "rename" in change else None
            new.fields |= {name: of} if name else {}
            new.extra = f"__former_fields__ = dict(credit_left={name!r})" * (change in ALLOWED)
        elif change == "add":
            new.fields["rate"] = rng.choice([*TYPES])
        elif change == "retype":
            new.fields["credit_left"] = rng.choice([each for each in TYPES if each != of])
        elif change == "swap":
            new.annotation = old.annotation.replace("Card | Invoice", "Invoice | Card")
        elif "validator" in change:
            result = TYPES[of][2] if "converting" in change else "int('x')"
            new.extra = f"@field_validator('credit_left')\n    def check(cls, v): return {result}"
        return new

    def module(self, version):
        def body(fields, kind):
            lines = [f"{name}: {of} = defaults[{of!r}][0]" for name, of in fields.items()]
            lines += [f"kind: Literal['{kind}'] = '{kind}'"] * self.is_tagged
            return "\n    ".join([f"model_config = ConfigDict({self.config})", *lines])

        return load(
            f"from {__name__} import TYPES as defaults\n"
            f"class Card(BaseModel):\n    {body(version.fields, 'card')}\n    {version.extra}\n"
            f"class Invoice(BaseModel):\n    {body(self.invoice, 'invoice')}\n"
            f"class State(BaseModel):\n    payment: {version.annotation}\n"
        )

    def is_whole(self, model, *, is_strict):
        """A field that the reader lacks is ignored in a message, and if it was declared removed."""
        names = {"credit_left": "cents", "cents": "credit_left"} if self.change == "rename" else {}
        may_drop = self.change == "remove" or not (is_strict or "rename" in self.change)
        for name, value in self.values.items():
            here = name if name in type(model).model_fields else names.get(name)
            if here is None:
                if not (may_drop or value == TYPES[self.fields[name]][0]):
                    return False
            elif not is_same(value, getattr(model, here)):
                return False
        return type(model).__name__ == self.cls

    def may_be_refused(self, *, is_strict):
        has_only_json = re.search("deque|OrderedDict|Alias", self.writer.annotation)
        are_alike = self.invoice.keys() == self.writer.fields.keys() and not self.is_tagged
        if are_alike and has_only_json and ("validator" in self.change or self.change == "retype"):
            return True  # JSON does not tell the two classes apart
        if self.change == "add" or self.change == "undeclared remove":
            return is_strict and self.is_rollback == (self.change == "add") and self.cls == "Card"
        return self.change not in ALLOWED and self.cls == "Card"


def is_same(old, new):
    """A retyped field may hold the same items in another collection, or the same number."""
    if isinstance(old, list | set) and isinstance(new, list | set):
        return sorted(old) == sorted(new) and (type(old) is not type(new) or old == new)
    return old == new and isinstance(old, bool) == isinstance(new, bool)


def innermost(value):
    for _ in range(3):
        if not isinstance(value, BaseModel):
            (value,) = value.values() if isinstance(value, dict) else value
    return value


@pytest.mark.parametrize("seed", slow_after_first(range(1, 9)))
def test_a_generated_value_arrives_whole_or_is_refused_with_the_name_of_its_field(seed, how_many):
    """Covers I-970."""
    rng, count, whole = random.Random(seed), how_many(short=60, long=1000), 0
    for _ in range(count):
        case = Generated(rng)
        writer, reader = case.module(case.writer), case.module(case.reader)
        model = getattr(writer, case.cls).model_construct(**case.values)
        payment = eval(case.wrap.format("model"), vars(writer), {"model": model})
        writer.value = writer.State.model_construct(payment=payment)
        try:
            stored(writer)
        except MessageError as error:
            assert "State.payment" in str(error)  # noqa: PT017 - it is only one of the outcomes
            continue
        for path in STRICT + LENIENT:
            try:
                outcome = path(writer, reader)
            except MessageError as error:
                outcome = error
            context = f"{path.__name__}: {outcome!r} for {vars(case)}"
            if isinstance(outcome, MessageError):
                assert case.may_be_refused(is_strict=path in STRICT), context
                assert re.search("credit_left|cents|rate|payment.* fits", str(outcome)), context
            else:
                assert case.is_whole(innermost(outcome.payment), is_strict=path in STRICT), context
                whole += 1
    assert whole > 2.5 * count  # of five paths
