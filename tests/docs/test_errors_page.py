"""docs/api.md explains every public error, and its examples behave as it says."""

import inspect
import re

import pytest

import lease
import node
from node.journal import errors as journal_errors
from node.testkit import World
from node.web import problems
from tests.docs.pages import blocks, load, page, section, type_check

PAGE = "docs/api.md"
BASES = {"TenureError", "JournalError", "LeaseError"}


@pytest.fixture(scope="module")
def app():
    return load(PAGE)


def test_each_public_error_is_explained():
    values = [getattr(package, name) for package in (node, lease) for name in package.__all__]
    classes = filter(inspect.isclass, [*values, *vars(journal_errors).values()])
    public = {cls.__name__ for cls in classes if issubclass(cls, BaseException)}
    errors = page(PAGE).partition("\n## Errors\n")[2]
    subjects = re.findall(r"(?m)^[|-] (`[A-Z].*?)(?: \||:) \w", errors.replace("**", ""))
    explained = set(re.findall(r"`(\w+)`", " ".join(subjects)))
    assert explained - {"BaseException", "CancelledError"} == public - BASES


def test_the_outcome_of_each_call_agrees_with_its_docstring():
    tables = section(PAGE, "When the method fails") + section(PAGE, "Did the command take effect")
    rows = re.findall(r"(?m)^\| ([^|]+) \| \W*(No|Unknown)", tables)
    shown = {name: outcome for cell, outcome in rows for name in re.findall(r"\w+", cell)}
    promised = {}
    for name in node.__all__:
        docstring = " ".join((getattr(node, name).__doc__ or "").split())
        found = re.search(r"[Tt]he command (has not|may have) taken effect", docstring)
        if found and name.endswith("Error"):
            promised[name] = "No" if found[1] == "has not" else "Unknown"
    assert {"OverloadedError", "HostLostError"} <= promised.keys()
    assert {name: shown.get(name) for name in promised} == promised


def test_each_status_of_a_router_has_a_row(monkeypatch):
    monkeypatch.setattr(problems, "http_statuses", dict)  # other tests declare statuses
    cells = re.findall(r"(?m)^\| ([\d, ]+) \|", section(PAGE, "Router statuses"))
    served = {202, *problems.documented(1)} - {"4XX"}
    assert set(map(int, re.findall(r"\d+", " ".join(cells)))) == served


@pytest.mark.parametrize(
    "error_class",
    [node.DomainError, node.OverloadedError, node.AskTimeoutError, node.HostLostError],
)
def test_a_status_has_the_outcome_of_the_error_that_causes_it(error_class):
    def outcome(heading, cell):
        (found,) = re.findall(rf"(?m)^\| {cell} \| \W*(\w+)", section(PAGE, heading))
        return found

    status = problems.response_to(error_class("injected")).status_code
    expected = outcome("Did the command take effect", f"`{error_class.__name__}`")
    assert outcome("Router statuses", status) == expected


def test_an_order_with_an_unknown_outcome_can_be_sent_again(app):
    with World(1, "a", setup=app) as world:
        client = world.until_all_up().client("web")

        def reserve(order_id, seats):
            return world.run(app.reserve(client, order_id, seats), node="web", within_s=90)

        assert reserve("first", 60) == "reserved"
        world.partition("a | web")
        assert reserve("second", 30).startswith("unknown")
        world.heal_all()
        assert [reserve("second", 30), reserve("second", 30)] == ["reserved", "reserved"]
        assert reserve("third", 30) == "only 10 left"


def test_a_reused_key_arrives_as_a_failure(app, expect_warning):
    expect_warning("idempotency key")
    with World(1, "a", setup=app) as world:
        concert = world.until_all_up().client().entities(app.Concert)["friday"]
        reserve = concert.reserve.options(key="order-7")
        world.run(reserve(2), node="client")
        with pytest.raises(node.ActorFailedError) as raised:
            world.run(reserve(3), node="client")
    assert raised.value.type_name == "IdempotencyKeyError"


@pytest.mark.slow
def test_the_examples_are_well_typed(tmp_path):
    type_check(tmp_path, *blocks(PAGE, "python"))
