"""A repair whose function takes each stored `call`, in a simulated cluster."""

import random
from collections import Counter

import pytest

from node.cli.state_repair import Repair
from node.testkit import World
from tests.docs.pages import block
from tests.node.operations.parcels import Depot
from tests.node.operations.states.periods import undo

WALLETS = """
from datetime import timedelta
from decimal import Decimal

bad_members = set()

class T(Entity[int], name="migrated", shard_count=6, history=timedelta(days=7)):
    def __init__(self, entity_id, factor):
        self.state = 0
        self.factor = factor

    @command
    def sale(self, cents: int, memo: str = "") -> None:
        self.state += cents * self.factor

    @command
    def refund(self, cents: int) -> None:
        self.state -= cents * self.factor

    @command
    def basket(self, euros: list[Decimal]) -> None:
        while euros:
            self.state += int(100 * euros.pop()) * self.factor

    @command
    def price(self, cents: int) -> None:
        self.state = cents * self.factor

    @query
    def show(self) -> int:
        return self.state

def setup(system):
    system.host(T, 10 if system.settings.name in bad_members else 1)
"""
BAD = WALLETS.replace("bad_members = set()", "bad_members = {'a'}")
FUNCTIONS = """
def sale(state: int, before: int | None, after: int, call) -> int:
    return state - (after - (before or 0)) + call.cents

def both(state: int, call, method, before: int | None, after: int, *, entity_id: str) -> int:
    return state - (after - (before or 0)) + {"sale": 1, "refund": -1}[method] * call.cents

def basket(state: int, before: int | None, after: int, call) -> int:
    return state - (after - (before or 0)) + int(100 * sum(call.euros))

def released(state: int, method: int | None, call: int) -> int:
    return state - (call - (method or 0)) * 9 // 10
"""
ALL_WRONG = "treats every call"


@pytest.fixture
def depot(request, tmp_path, monkeypatch, capsys):
    with World(seed=1, nodes=getattr(request, "param", "a")) as world:
        made = Depot(world, tmp_path, monkeypatch, capsys)
        (tmp_path / "undo.py").write_text(FUNCTIONS)
        made.deploy(BAD)
        yield made


@pytest.mark.parametrize("depot", ["a b c"], indirect=True)
def test_right_and_wrong_calls_of_a_rolling_deploy_are_recomputed_once(depot):
    world, rng, right = depot.world, random.Random(1), Counter()
    since = depot.now()
    for member in "bcab":
        depot.app.bad_members ^= {member}
        world.leave(member)
        world.restart(member)
        world.until_all_up().run_for(s=8)
        for name in 2 * "pqrstuvw":
            cents = rng.randrange(-200, 500)
            depot.call(name, "sale" if cents > 0 else "refund", abs(cents))
            right[name] += cents
    depot.deploy(WALLETS)
    assert {name: depot.call(name, "show") for name in right} != right
    depot.call("spared", "sale", 5)
    right["spared"] = 5
    for _ in range(2):
        text = undo(depot, since, depot.now(), "*", "undo:both")
        assert ALL_WRONG not in text
        assert {name: depot.call(name, "show") for name in right} == right
    assert len(depot.changes("spared")) == 1


def test_only_the_last_call_that_overwrites_a_value_counts(depot, tmp_path):
    (tmp_path / "undo.py").write_text(block("docs/stored-data.md", "overwrite"))
    since = depot.now()
    for name, cents in (("ann", 5), ("ann", 50), ("bob", 5), ("cy", 5)):
        depot.call(name, "price", cents)
    depot.deploy(WALLETS)
    for cents in (7, 50):
        depot.call("bob", "price", cents)
    undo(depot, since, depot.now(), "price", "undo:reprice")
    assert [depot.call(name, "show") for name in ("ann", "bob", "cy")] == [50, 50, 5]


def test_the_other_forms_say_that_they_treat_every_call_as_wrong(depot):
    depot.call("ann", "sale", 1)
    since = depot.now()
    depot.call("ann", "sale", 5)
    assert ALL_WRONG in undo(depot, since, depot.now(), "sale", "--dry-run")
    assert ALL_WRONG in undo(depot, since, depot.now(), "sale", "undo:released")
    assert depot.call("ann", "show") == 15
    assert "--since" in depot.repair("sale", code=2)


def test_a_second_attempt_gets_the_typed_arguments_as_they_were_sent(depot, monkeypatch):
    def overtaken(repair, *arguments):
        monkeypatch.setattr(Repair, "_apply", apply)
        depot.call("ann", "sale", 1)
        return apply(repair, *arguments)

    since, apply = depot.now(), Repair._apply
    depot.call("ann", "basket", [depot.app.Decimal("1.25"), depot.app.Decimal(2)])
    until = depot.now()
    depot.call("ann", "sale", 1)
    monkeypatch.setattr(Repair, "_apply", overtaken)
    undo(depot, since, until, "basket", "undo:basket")
    assert depot.call("ann", "show") == 345


def test_an_argument_that_only_the_bad_release_had_does_not_stop_the_repair(depot):
    since = depot.now()
    depot.call("ann", "sale", 5, "new")
    depot.deploy(WALLETS.replace(', memo: str = ""', ""))
    depot.call("ann", "sale", 2)
    undo(depot, since, depot.now(), "sale", "undo:sale")
    assert depot.call("ann", "show") == 7


def test_only_plain_arguments_can_be_read_without_the_class(depot, monkeypatch):
    monkeypatch.setattr("node.cli.repair_function.message_class", lambda name: None)
    since = depot.now()
    depot.call("ann", "sale", 5)
    depot.call("bob", "basket", [depot.app.Decimal(1)])
    undo(depot, since, depot.now(), "sale", "undo:sale")
    assert "import" in undo(depot, since, depot.now(), "basket", "undo:basket", code=1)
    assert [depot.call(name, "show") for name in ("ann", "bob")] == [5, 1000]


def test_an_entity_stays_unchanged_if_the_arguments_of_one_call_were_not_kept(depot):
    since = depot.now()
    depot.call("ann", "sale", 5, 70_000 * "x")
    for name in ("ann", "bob"):
        depot.call(name, "sale", 2)
    assert "were not kept" in undo(depot, since, depot.now(), "sale", "undo:sale", code=1)
    assert [depot.call(name, "show") for name in ("ann", "bob")] == [70, 2]
    undo(depot, since, depot.now(), "sale", "undo:released")
    assert [depot.call(name, "show") for name in ("ann", "bob")] == [7, 2]
