"""Models in every kind of annotation, in several versions. Release 0.5 runs this module too.

`python -m tests.node.serialization.model_cases FILE` reads the states in FILE, and replaces them
with its own.
"""

import collections
import dataclasses
import itertools
import pickle
import sys
import types
from pathlib import Path

from pydantic import BaseModel

from node.errors import MessageError

try:
    from node.storage.formats.state_forms import StateForm
except ImportError:
    try:  # release 0.14
        from node.persistence.formats.state_forms import StateForm
    except ImportError:  # release 0.5
        from node.persistence.state_forms import StateForm

HEAD = """
import enum
from collections import OrderedDict, defaultdict, deque
from collections.abc import Mapping, Sequence
from datetime import UTC, date, datetime, time, timedelta
from decimal import Decimal
from pathlib import Path
from typing import Annotated, Any, Generic, Literal, NamedTuple, TypeVar, Union
from uuid import UUID
from pydantic import *
from dataclasses import dataclass
from pydantic.alias_generators import to_camel
from typing_extensions import TypeAliasType, TypedDict
T = TypeVar("T")
class Color(enum.Enum):
    RED = "r"
    BLUE = "b"
"""
_CLASSES = """
{decorator}
class Card({base}):
    {name}: int = 0
    {added}
    {former}
    {body}
class Invoice(BaseModel):
    {invoice}
{more}
class State(BaseModel):
    payment: {annotation}
def card(**fields):
    built = getattr(Card, "model_construct", Card)({name}=500, **fields)
    return built
value = State.model_construct(payment={value})
"""
VERSIONS = {
    "first": {},
    "renamed": {"name": "cents", "former": "__former_fields__ = {'credit_left': 'cents'}"},
    "undeclared": {"name": "cents"},
    "added": {"added": "note: str = 'n'"},
}
_modules = itertools.count()


@dataclasses.dataclass
class Case:
    """`limit` is why only the first version, and an addition, can be read."""

    annotation: str = "Card | Invoice"
    value: str = "card()"
    body: str = ""
    more: str = ""
    invoice: str = "due_days: int = 0"
    base: str = "BaseModel"
    decorator: str = ""
    limit: str = ""

    def source(self, version="first"):
        usual = {"name": "credit_left", "added": "", "former": ""}
        return _CLASSES.format(**vars(self), **usual | VERSIONS[version])


def field(annotation, value):
    return Case(body=f"x: {annotation} = None", value=f"card(x={value})", invoice="due_days: int")


_SCALARS = """a: Color; b: bytes; c: timedelta; d: datetime; e: date; f: UUID; g: Decimal; h: time
    i: Path; j: float; k: dict[int, bool]; l: dict[Color, date]; m: set[int]; n: tuple[int, str]
    o: Literal[1, 'a'] | None; p: Any; q: HttpUrl; r: date | str"""
_THEIR_VALUES = """card(a=Color.BLUE, b=b'abcd', c=timedelta(-400, 3, 50), e=date(2027, 1, 2),
    d=datetime(2027, 1, 2, 3, tzinfo=UTC), f=UUID(int=7), g=Decimal('19.90'), h=time(1, 2),
    i=Path('/a'), j=3.0, k={1: True}, l={Color.RED: date.min}, m={8, 16, 1}, n=(1, 'a'), o=1,
    p={'a': [1]}, q=TypeAdapter(HttpUrl).validate_python('https://a.example/'), r='2027-01-02')"""
_HUNDREDFOLD = """fee: int = 3
    @field_serializer('fee')
    def write(self, fee): return fee * 100
    @field_validator('fee')
    def read(cls, fee): return fee // 100"""
CASES = {
    "union": Case(),
    "second member": Case("Invoice | Card | None"),
    "discriminated": Case(
        "Annotated[Card | Invoice, Field(discriminator='kind')] | None",
        body="kind: Literal['card'] = 'card'",
        invoice="kind: Literal['invoice'] = 'invoice'",
    ),
    "Sequence": Case("Sequence[Card]", "[card()]"),
    "Mapping": Case("Mapping[str, Card | Invoice]", "{'a': card(), 'b': Invoice()}"),
    "deque": Case("deque[Card]", "deque([card()])"),
    "OrderedDict": Case("OrderedDict[UUID, Card]", "OrderedDict({UUID(int=1): card()})"),
    "type alias": Case("TypeAliasType('Payment', Card | Invoice) | None"),
    "generic alias": Case("TypeAliasType('Many', list[T], type_params=(T,))[Card]", "[card()]"),
    "field aliases": Case(body="model_config = ConfigDict(alias_generator=to_camel)"),
    "dumped aliases": Case(
        body="model_config = ConfigDict(alias_generator=to_camel, serialize_by_alias=True)"
    ),
    "forbids extras": Case(body="model_config = ConfigDict(extra='forbid')"),
    "has extras": Case(body="model_config = ConfigDict(extra='allow')", value="card(tip=[1])"),
    "twins": Case(invoice="credit_left: int = 0"),
    "lookalikes": Case("Invoice | Card", invoice="credit_left: int = Field(0, lt=9)"),
    "scalars": Case(body=_SCALARS, value=_THEIR_VALUES),
    "naive datetime": field("datetime | None", "datetime(2027, 1, 2)"),
    "date before text": field(
        "Annotated[date | str | None, Field(union_mode='left_to_right')]", "date(2027, 1, 2)"
    ),
    "enum of floats": field(
        "enum.Enum('Size', {'S': 1.5, 'M': 2.5}) | None",
        "Card.model_fields['x'].annotation.__args__[0].M",
    ),
    "enum values": Case(
        body="model_config = ConfigDict(use_enum_values=True); x: Color = 'r'", value="card(x='b')"
    ),
    "text or blocks": Case("str | list[Card | Invoice]", "[card()]"),
    "lists of each": Case("list[Invoice] | list[Card]", "[card()]", invoice="due_days: int"),
    "beside a URL": Case("HttpUrl | Card"),
    "beside a dict": Case("Card | Invoice | dict[str, int]"),
    "TypedDict": Case("Sequence[Row]", "[{'c': card()}]", more="class Row(TypedDict): c: Card"),
    "named tuple": Case("Sequence[Row]", "[Row(card())]", more="class Row(NamedTuple): c: Card"),
    "dataclass": Case(base="", decorator="@dataclass"),
    "generic model": Case(
        "Box[Card] | Invoice",
        "Box[Card](item=card())",
        more="class Box(BaseModel, Generic[T]): item: T",
    ),
    "root model": Case(
        "Sequence[Cards]", "[Cards([card()])]", more="class Cards(RootModel[list[Card]]): ..."
    ),
    "nested unions": Case(
        "Box | Invoice", "Box(item=card())", more="class Box(BaseModel): item: Card | Invoice"
    ),
    "recursive model": field("'Card | Invoice | None'", "Invoice(due_days=3)"),
    "recursive alias": Case(
        "Tree",
        "[[card()]]",
        more="Tree = TypeAliasType('Tree', Union[Card, list['Tree']])",
    ),
    "serializer": Case(body=_HUNDREDFOLD),
    "Base64 field": field("Base64Str | None", "'text'"),
    "excluded field": Case(body="secret: str = Field('', exclude=True)"),
    "dataclass with a URL": Case(
        body="url: HttpUrl | None = None",
        base="",
        decorator="@dataclass",
        limit="only pydantic can serialize the class",
    ),
    "defaultdict": Case(
        "defaultdict[str, list[Card]]",
        "defaultdict(list, a=[card()])",
        limit="only pydantic knows the container",
    ),
}


def load(source):
    """Return a new module with this source."""
    module = types.ModuleType(f"model_case_{next(_modules)}")
    sys.modules[module.__name__] = module
    exec(HEAD + source, vars(module))
    module.form = StateForm(module.State, module.__name__)
    return module


def stored(module):
    """Return the shape and data of a module's `value`."""
    module.form.check(module.value, data := module.form.dump(module.value))
    return module.form.kind.shape, data


def restored(module, row):
    return module.form.load((module.form.kind._replace(shape=row[0]), row[1]))


def content(value):
    """Return something that is equal for the same value in two modules."""
    if isinstance(value, BaseModel) or dataclasses.is_dataclass(value):
        parts = [vars(value), getattr(value, "model_extra", None)]
    elif isinstance(value, dict):
        parts = [*value, *value.values()]
    elif isinstance(value, list | tuple | collections.deque):
        parts = value
    elif isinstance(value, set):
        parts = sorted(value)
    else:
        return repr(value) if not hasattr(value, "tzinfo") else value.isoformat()
    if parts and isinstance(value, BaseModel):
        parts[0] = dict(sorted(parts[0].items()))
    return type(value).__name__, [content(each) for each in parts]


def exchange(path):
    rows, found = pickle.loads(path.read_bytes()), {}
    for name, row in rows.items():
        module = load(CASES[name].source())
        try:
            outcome = content(restored(module, row)) == content(module.value)
        except MessageError as error:
            outcome = str(error)
        found[name] = outcome, stored(module)
    path.write_bytes(pickle.dumps(found))


if __name__ == "__main__":
    exchange(Path(sys.argv[1]))
