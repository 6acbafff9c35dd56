"""The HTTP API limits what a request makes a member convert, but not what is stored."""

import json
from dataclasses import dataclass, field
from datetime import date

import pytest

from node import Entity, command, query
from node.testkit import World
from tests.support.work_commands import Operator


@dataclass
class Readings:
    numbers: list[int] = field(default_factory=list)
    days: list[date] = field(default_factory=list)


class Meter(Entity[Readings], name="limited-meter"):
    @command
    def fill(self, count: int) -> None:
        self.state.numbers = [1] * count

    @query
    def count(self) -> int:
        return len(self.state.numbers)


@pytest.fixture
def operator(tmp_path, monkeypatch, capsys):
    with World(seed=1, nodes="a", setup=[Meter]) as world:
        yield Operator(world.until_all_up(), "a", tmp_path, monkeypatch, capsys)


def post(operator, path, body):
    answer = operator.world.run(operator.post(path, body), node="a")
    return answer.status, answer.body.decode()


def filled(operator, count):
    """Return the meter, and the export of its state."""
    meter = operator.world.client("web").entities(Meter)["1"]
    operator.world.run(meter.fill(count), node="web")
    return meter, json.JSONDecoder().raw_decode(operator.run("state", "get", "limited-meter/1"))[0]


@pytest.mark.slow
@pytest.mark.core
def test_a_state_beyond_the_limit_can_be_read_and_replaced_but_not_sent(operator):
    """Covers I-1812."""
    meter, export = filled(operator, 200_000)
    assert export["state"]["numbers"] == [1] * 200_000
    status, text = post(operator, "/state/set", export)
    assert status == 413
    assert "at most 200000 values" in text
    assert "tenure state repair" in text
    assert post(operator, "/state/set", export | {"state": {"numbers": [2], "days": []}})[0] == 200
    assert operator.world.run(meter.count(), node="web") == 1


def test_a_value_that_is_parsed_counts_several_times(operator, monkeypatch):
    monkeypatch.setattr("node.serialization.json_limits.STATE_VALUES_MAX", 1_000)
    _, export = filled(operator, 1)
    days = export | {"state": {"numbers": [], "days": ["2027-01-01"] * 300}}
    status, text = post(operator, "/state/set", days)
    assert (status, "at most 1000 values" in text) == (400, True)
    numbers = export | {"state": {"numbers": [2] * 990, "days": []}}
    assert post(operator, "/state/set", numbers)[0] == 200


@pytest.mark.parametrize(
    "fields",
    [
        {"step": "read", "ids": ["a"] * 1_001},
        {"step": "store", "changes": {id_: {"seq": 1, "state": "A" * 1_100_000} for id_ in "ab"}},
    ],
)
def test_a_step_of_a_repair_is_limited(operator, fields):
    common = {"type": "limited-meter", "repair": "r", "version": 1, "shape": "", "dry_run": True}
    status, text = post(operator, "/state/repair", common | fields)
    assert (status, "several requests" in text) == (413, True)
