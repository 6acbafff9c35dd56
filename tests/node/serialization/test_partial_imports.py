"""A module is in `sys.modules` before it has its names, while another thread imports it."""

import dataclasses
import datetime
import decimal
import sys
import types

import pytest

from node import message
from node.actors.calls.digests import canonical
from node.errors import MessageError
from node.jobs.replay.overdue import despite_anyio_deadline
from node.serialization import sent_values, zones
from node.serialization.numpy_scalars import without_numpy
from node.serialization.schema import value_schema


@pytest.mark.parametrize("name", ["anyio", "numpy", "pathlib", "pydantic.main", "zoneinfo"])
async def test_a_module_that_is_being_imported_counts_as_absent(monkeypatch, name):
    """Covers I-2062. A blocking job or a thread of a web server may import at any time."""

    class Opaque:
        pass

    @dataclasses.dataclass
    class Line:
        cents: decimal.Decimal

    noon = datetime.time(12, tzinfo=datetime.UTC)
    with monkeypatch.context() as patch:
        patch.setitem(sys.modules, name, types.ModuleType(name))

        @message(f"partial.{name}")
        class Order:
            lines: list[Line]

        with pytest.raises(MessageError, match="Opaque"):
            value_schema(Opaque, "reply")
        assert Order([Line(decimal.Decimal(1))]).lines[0].cents == 1
        assert without_numpy([1]) == [1]
        assert canonical(noon) == "12:00:00+00:00"
        assert zones.key_of(noon) == ""
        assert sent_values._content(noon) is None
        with despite_anyio_deadline() as scope:
            assert scope is None
