"""A small request costs little."""

import json
import subprocess
import sys
from unittest.mock import Mock
from uuid import UUID

import pytest

from node.serialization import model_input
from node.testkit import World
from tests.node.web.bodies import BUILT, Sink, nested
from tests.node.web.sites import WebApp, refusal, serve


@pytest.fixture(scope="module")
def site():
    with World(seed=1, nodes="a", setup=[Sink]) as world:
        yield WebApp(world)


@pytest.fixture
def options():
    return {}


@pytest.fixture
def post(site, options):
    serve(site, Sink, Sink.plain, Sink.folder, Sink.sheet, public=True, **options)
    return lambda method, **value: site.post(f"/web-sink/{method}", {"value": value})


def test_a_decimal_is_bounded_however_it_is_written(post):
    huge = "1e999990", "1e-999990", " 1E+9_999", "١e٩٩٩", "1." + "0" * 2000, 10**400, [0, [1], 9999]
    for method in ("plain", "folder"):
        assert post(method, prices=["1e300"], cents="1.50").status_code == 200
        for number in huge:
            refusal(post(method, named={"a": {"prices": [number]}}))
            refusal(post(method, cents=number))
        assert post(method, cents="1e300").status_code == 422
        refusal(post(method, by_price={"1e999990": 1}))


def test_an_overflow_inside_pydantic_is_bad_input(post):
    assert "out of range" in refusal(post("folder", pattern="a{99999999999999}"))


@pytest.mark.parametrize(("step", "status"), [(0, 200), (1, 200), (sys.hash_info.modulus, 422)])
def test_keys_with_one_hash_are_refused(post, step, status):
    numbers = [step * each for each in range(100)]
    assert post("plain", by_price=dict.fromkeys(numbers, 1)).status_code == status
    for method in ("plain", "folder"):
        assert post(method, ids=[str(UUID(int=e)) for e in numbers]).status_code == status


@pytest.mark.parametrize(
    ("method", "fields_of"),
    [
        ("plain", lambda ids: {"by_id": dict.fromkeys(ids, 1)}),
        ("folder", lambda ids: {"by_id": dict.fromkeys(ids, 1)}),
        ("folder", lambda ids: {"named": {"a": {"ids": [f"urn:uuid:{each}" for each in ids]}}}),
        ("folder", lambda ids: {"pairs": [["a", each] for each in ids]}),
        ("folder", lambda ids: {"labels": [{"id": each} for each in ids]}),
        ("folder", lambda ids: {"labels": [{"id": ids[0], "parts": ids}, *[{"id": ids[0]}] * 40]}),
    ],
)
def test_colliding_keys_are_refused_before_a_set_or_dict_has_them(
    post, method, fields_of, monkeypatch
):
    def equal(one, other):
        BUILT["comparisons"] += 1
        return one.int == other.int

    usual = [str(UUID(int=each)) for each in range(300)]
    assert post(method, **fields_of(usual)).status_code == 200
    colliding = [str(UUID(int=each * sys.hash_info.modulus)) for each in range(300)]
    monkeypatch.setattr(UUID, "__eq__", equal)
    for ids in (colliding, ["invalid", *colliding]):
        BUILT.clear()
        assert "same hash" in refusal(post(method, **fields_of(ids)))
        assert BUILT["comparisons"] < 3000


def test_a_model_is_not_validated_again_for_each_unknown_key(post):
    BUILT.clear()
    refusal(post("sheet", **{f"k{n}": 0 for n in range(100)}))
    assert BUILT["sheet"] == 2


def test_a_model_is_not_inspected_again_for_each_absent_field(post, monkeypatch):
    infos_of = Mock(wraps=model_input.infos_of)
    monkeypatch.setattr(model_input, "infos_of", infos_of)
    assert post("sheet", sparse=[{}] * 100).status_code == 200
    assert infos_of.call_count < 5 * 100  # each object lacks 60 fields


def test_nested_unions_are_read_in_linear_time(post):
    BUILT.clear()
    assert post("plain", filters=[nested(14)]).status_code == 200
    assert 14 <= BUILT["both"] <= 5 * 14
    refusal(post("plain", filters=[nested(28, 1)]))


def test_many_wrong_items_give_few_errors(post):
    wrong = dict.fromkeys(map(str, range(300)), "")
    for value in ({"numbers": [""] * 300}, {"by_price": wrong}, {"named": {"a": wrong}}, wrong):
        assert len(post("plain", **value).json()["errors"]) == 1
    assert len(post("folder", items=[{}] * 300).json()["errors"]) == 1


@pytest.mark.parametrize(
    ("options", "values", "status"),
    [
        ({}, 10_000, 200),
        ({}, 10_001, 422),
        ({"body_values_max": 20_000}, 20_000, 200),
        ({"body_values_max": 10}, 11, 422),
    ],
)
def test_the_values_of_a_body_are_limited(post, values, status):
    assert post("plain", numbers=[1] * (values - 3)).status_code == status


def test_long_paths_and_absent_fields_count_towards_the_limit(post):
    assert "10000 values" in refusal(post("folder", named={"k" * 50_000: {"items": [{}] * 100}}))
    assert "10000 values" in refusal(post("sheet", items=[{}] * 5000))
    assert post("sheet", items=[{f"f{n}": n for n in range(60)}] * 160).status_code == 200


def fuzzed(rounds, *options):
    command = [sys.executable, "-m", "tests.node.web.bodies", str(rounds), *options]
    found = json.loads(subprocess.check_output(command, timeout=500))
    assert {"200", "422"} <= found["statuses"].keys() <= {"200", "413", "422"}
    return found


@pytest.mark.slow
@pytest.mark.core
@pytest.mark.linux("it reads /proc")
def test_generated_bodies_take_little_memory():
    assert fuzzed(100)["mb"] < 100


@pytest.mark.alone
@pytest.mark.linux("it reads /proc")
def test_no_generated_body_costs_much_more_than_parsing_the_largest_one(how_many):
    """The costliest is a megabyte of empty arrays, nearly all of whose time is the parser's."""
    found = fuzzed(how_many(short=400, long=3000), "--cpu")
    assert found["costliest"][0] < 270, found
    assert found["mb"] < 100
