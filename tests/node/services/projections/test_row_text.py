"""The shortcuts in the conversion of a table's rows change no row, and hide no damage."""

import json

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from node.errors import MessageError
from node.serialization import json_form
from node.serialization.schema import value_schema
from node.serialization.shapes import Shape, describe
from node.services.projections import tables
from node.services.projections.table_rows import ESCAPE, escaped
from tests.node.serialization.orders import ORDERS, Order, through_wire

pytestmark = [pytest.mark.slow, pytest.mark.core]

SCHEMA = value_schema(Order, "value", module=__name__)
SHAPE = Shape(describe(SCHEMA))
STRAYS = (None, True, 1, 1.5, "a", b"a", [])
TEXTS = st.lists(st.sampled_from(["\0", "\\", "u0000", "0", '"', "é", ESCAPE])).map("".join)

seeded = settings(deadline=None, derandomize=True, suppress_health_check=[HealthCheck.too_slow])


def row_of(packed):
    try:
        return tables._json(json_form.json_form(SHAPE, packed))
    except MessageError as error:
        return error.args


@settings(seeded, max_examples=25)
@given(ORDERS)
def test_plain_fields_give_the_same_row_or_error_as_the_general_conversion(order):
    packed = through_wire(SCHEMA.pack(order))
    damaged = [[*packed[:n], each, *packed[n + 1 :]] for n in range(len(packed)) for each in STRAYS]
    rows = [row_of(each) for each in (packed, *damaged)]

    assert json.loads(rows[0])["size"] == order.size
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(json_form, "_PLAIN_FORMS", {})
        assert rows == [row_of(each) for each in (packed, *damaged)]


@settings(seeded, max_examples=200)
@given(TEXTS, TEXTS)
def test_a_row_is_the_json_of_its_escaped_strings(key, text):
    expected = json.dumps({escaped(key): escaped(text)}, ensure_ascii=False, separators=(",", ":"))
    assert tables._json({key: text}) == expected
