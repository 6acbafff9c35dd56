"""A client checks a call's arguments as a member does, before it sends anything."""

from dataclasses import dataclass

import pytest

from node import Entity, MessageError, command, query
from node.testkit import World


@dataclass
class Line:
    cents: int


class Ledger(Entity[int], name="checked-ledger"):
    @command
    def add(self, cents: int, lines: tuple[Line, ...] = ()) -> int:
        self.state += cents + sum(line.cents for line in lines)
        return self.state

    @query
    def plus(self, cents: int) -> int:
        return self.state + cents


@pytest.fixture(params=["a", "web"])
def call(request):
    with World(1, "a", setup=Ledger) as world:
        where = request.param
        world.until_all_up()
        source = world.client(where) if where == "web" else world.system(where)
        ledger = source.entities(Ledger)["x"]
        yield lambda method, *args: world.run(getattr(ledger, method)(*args), node=where)


def test_a_wrong_argument_is_refused_by_its_caller(call):
    for method, *args in [("add", "1"), ("add", True), ("add", 1, (5,)), ("plus", None)]:
        with pytest.raises(MessageError, match="expected"):
            call(method, *args)

    assert call("plus", 0) == 0


@pytest.mark.dev_extra
def test_a_numpy_scalar_is_an_int(call):
    import numpy as np

    assert call("add", np.int64(2), (Line(np.int32(3)),)) == 5
    assert call("plus", np.int64(1)) == 6
