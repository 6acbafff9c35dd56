"""Models in the fields that pydantic serializes, through changes of their classes."""

import msgpack
import pytest

from node.errors import MessageError
from node.serialization.shape_coverage import reads_all
from node.serialization.shapes import Shape, describe
from tests.node.serialization.model_cases import CASES, Case, content, load, restored, stored


def changed(source, old, new):
    """Return what is read after a replacement in the source, and the module that reads it."""
    assert old in source
    reader = load(source.replace(old, new))
    return restored(reader, stored(load(source))).payment, reader


def as_message(writer, reader):
    (packed,) = msgpack.unpackb(stored(writer)[1], strict_map_key=False)
    return Shape(describe(writer.State)).read(packed, reader.State)


@pytest.mark.parametrize("name", CASES)
def test_a_value_is_whole_after_an_upgrade_and_a_rollback_or_is_refused(name):
    """Covers I-970."""
    case = CASES[name]
    first, renamed, added = (load(case.source(each)) for each in ("first", "renamed", "added"))
    pairs = [(first, renamed), (renamed, first), (added, first)]
    for writer, reader in [(first, first), (first, added), *([] if case.limit else pairs)]:
        assert content(restored(reader, stored(writer))) == content(reader.value)
    for writer, reader in [(first, load(case.source("undeclared"))), *pairs * bool(case.limit)]:
        with pytest.raises(MessageError, match=r"credit_left|cents|note"):
            restored(reader, stored(writer))

    used = load(case.source("added").replace("=500, ", "=500, note='used', "))
    with pytest.raises(MessageError, match="note"):
        restored(first, stored(used))
    assert content(as_message(used, first)) == content(first.value)


@pytest.mark.parametrize("name", [name for name, case in CASES.items() if case.limit])
def test_a_message_with_a_renamed_field_is_refused_instead_of_getting_the_default(name):
    writer, reader = (load(CASES[name].source(each)) for each in ("first", "undeclared"))
    with pytest.raises(MessageError, match="credit_left"):
        as_message(writer, reader)


@pytest.mark.parametrize("value", ["card()", "Invoice(credit_left=500)"])
@pytest.mark.parametrize("around", ["{}", "Sequence[{}]"])
def test_members_with_the_same_fields_keep_their_class_when_they_are_swapped(around, value):
    value = value if around == "{}" else f"[{value}]"
    case = Case(around.format("Card | Invoice"), value, invoice="credit_left: int = 0")
    read, reader = changed(case.source(), "Card | Invoice", "Invoice | Card")
    assert read == reader.value.payment


def test_members_that_only_a_constraint_tells_apart_are_never_confused():
    source = Case("Invoice | Card", invoice="credit_left: int = Field(0, lt=9)").source()
    module = load(source)
    assert restored(module, stored(module)) == module.value
    read, reader = changed(source, "Field(0, lt=9)", "0")
    assert read == reader.value.payment

    in_deque = Case(
        "deque[Invoice | Card]", "deque([card()])", invoice="credit_left: int = Field(0, lt=9)"
    )
    with pytest.raises(MessageError, match="fits Invoice and Card"):
        changed(in_deque.source(), "Field(0, lt=9)", "0")


@pytest.mark.parametrize(
    ("case", "old", "new"),
    [
        (Case(), "Card", "DebitCard"),
        (Case(), "Card | Invoice", "Card | None"),
        (Case(), "Card | Invoice", "HttpUrl | Invoice | Card"),
        (Case("Card | None"), "Card | None", "Invoice | Card | None"),
        (Case("list[Card]", "[card()]"), "list[Card]", "Sequence[Card]"),
        (Case("Sequence[Card]", "[card()]"), "Sequence[Card]", "list[Card]"),
        (Case("Sequence[Color]", "[Color.BLUE]"), "Sequence[Color]", "list[Color]"),
    ],
)
def test_a_value_survives_a_change_of_its_annotation(case, old, new):
    read, reader = changed(case.source(), old, new)
    assert read == reader.value.payment


@pytest.mark.parametrize("annotation", ["Sequence[Card]", "Sequence[Card | Invoice] | None"])
def test_a_tuple_in_a_sequence_stays_one(annotation):
    case = Case(annotation, "(card(),)")
    reader = load(case.source("renamed"))
    assert restored(reader, stored(load(case.source()))) == reader.value


def test_an_enum_member_is_found_by_its_name():
    more = "class Size(enum.Enum):\n    S = 1\n    M = 2"
    source = Case("Sequence[Size]", "[Size.S]", more=more).source()
    read, reader = changed(source, "S = 1\n    M = 2", "S = 2\n    M = 1")
    assert read == [reader.Size.S]


@pytest.mark.parametrize("body", ["", "secret: str = Field('', exclude=True)"])
def test_text_does_not_become_a_number(body):
    source = Case(body=f"x: str = '12'; {body}").source()
    with pytest.raises(MessageError, match=r"Card\.x"):
        changed(source, "x: str = '12'", "x: Decimal = 0")


@pytest.mark.parametrize("around", ["list", "deque"])
def test_a_member_that_no_longer_holds_its_value_does_not_hand_it_to_another(around):
    invoice = "credit_left: int; x: Decimal"
    case = Case(
        f"{around}[Invoice | Card]", f"{around}([card(x='12')])", "x: str = ''", "", invoice
    )
    with pytest.raises(MessageError, match=r"Card\.x|payment.* fits"):
        changed(case.source(), "x: str = ''", "x: Decimal = 0")


def test_a_removed_member_is_not_taken_for_another():
    more = "class Gift(BaseModel):\n    note: str = ''"
    case = Case("Card | Invoice | Gift", invoice="credit_left: int = 0; days: int = 0", more=more)
    with pytest.raises(MessageError, match="got Card"):
        changed(case.source(), "Card | Invoice | Gift", "Invoice | Gift")


def test_an_added_model_with_its_default_can_be_rolled_back():
    source = "class Limit(BaseModel): n: int = 1" + Case(body="#").source()
    first, added = load(source), load(source.replace("#", "limit: Limit = Limit()"))
    assert restored(first, stored(added)) == first.value


def test_reading_runs_no_validator():
    body = "@field_validator('credit_left')\n    def note(cls, v): return seen.append(v) or v"
    module = load(Case(body=body, more="seen = []").source())
    row = stored(module)
    module.seen.clear()
    assert (restored(module, row), module.seen) == (module.value, [])


def test_a_message_keeps_what_the_validator_of_a_union_member_derives():
    body = """_euros: int = 0
    @model_validator(mode='after')
    def derive(self):
        self._euros = self.credit_left // 100
        return self"""
    module = load(Case(value="Card(credit_left=500)", body=body).source())
    kind = module.form.field_kind
    assert kind.unpack(kind.pack(module.value, 0), 0).payment._euros == 5


def test_a_serializer_that_never_repeats_itself_is_read():
    body = """key: str = 'k'
    @field_serializer('key')
    def seal(self, key): return f'{next(nonces)}:{key}'
    @field_validator('key')
    def unseal(cls, text): return text.partition(':')[2]"""
    module = load(Case(body=body, more="nonces = iter(range(99))").source())
    assert restored(module, stored(module)) == module.value


def test_a_sample_stands_for_all_events_only_if_their_nested_classes_fit():
    first, added = (load(Case().source(each)).State for each in ("first", "added"))
    assert reads_all(Shape(describe(first), strict=True), added)
    assert not reads_all(Shape(describe(added), strict=True), first)


@pytest.mark.parametrize(
    "body",
    ["x: set[int] | list[int] = [2, 1]", "x: dict[Mixed, int] = {Mixed.A: 1}"],
    ids=["list", "enum key"],
)
def test_a_changed_class_keeps_a_value_that_has_two_readings(body):
    source = "class Mixed(enum.Enum): A = 'B'; B = 2" + Case(body=f"{body}; pass").source()
    read, reader = changed(source, "; pass", "; added: int = 0")
    assert content(read) == content(reader.value.payment)


def test_a_value_that_pydantic_would_convert_is_refused_where_only_it_can_read():
    case = Case("defaultdict[str, list[Card]]", "defaultdict(list, a=[card()])", "x: str = '007'")
    with pytest.raises(MessageError, match="change x"):
        changed(case.source(), "x: str = '007'", "x: int = 0")
