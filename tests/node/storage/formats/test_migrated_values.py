"""An instance of a state class that is stored outside the state is migrated, or is not read."""

import logging
from dataclasses import dataclass

import pytest

from node import AskTimeoutError, MessageError
from node.serialization.schema import value_schema
from node.serialization.shapes import SHAPES
from node.storage.formats import class_versions, migrating_reader
from node.testkit import World
from tests.node.persistence.tenants import Releases
from tests.support.marks import slow_after_first

EUROS = """
@dataclass
class Line:
    price: int = 0

@dataclass
class Account:
    price: int = 0
    line: Line = field(default_factory=Line)

UPGRADES = []
"""

CENTS = """
@dataclass
class LineV1:
    price: int = 0

@dataclass
class AccountV1:
    price: int = 0
    line: LineV1 = field(default_factory=LineV1)

@dataclass
class Line:
    price: int = 0

@dataclass
class Account:
    price: int = 0
    line: Line = field(default_factory=Line)

def from_v1(old: AccountV1) -> Account:
    return Account(100 * old.price, Line(100 * old.line.price))

UPGRADES = [from_v1]
"""

TWICE = """
def double(old: Account) -> Account:
    return Account(2 * old.price, old.line)

UPGRADES.append(double)
"""

APP = """
import asyncio

seen = []

@dataclass
class Fee:
    price: int = 0

@dataclass
class Report:
    accounts: dict[str, Account | None]

def old_line() -> "LineV1":
    raise AssertionError("the step is stored")

class T(Entity[Account], name="migrated-values", upgrades=UPGRADES):
    fees = DurableMap[str, Fee]()

    @command
    def open(self) -> Account:
        self.state = Account(20, Line(3))
        self.bill.start("bill")
        return self.state

    @command
    def plan(self) -> None:
        self.reminders.once("note", 100, self.note.message("reminder", self.state))
        self.later.start("later", self.state)
        self.copy.start("copy")
        self.outbox.send(self.context.entities(T)["other"], self.note.message("post", self.state))

    @command
    def note(self, by: str, account: Account) -> None:
        assert UPGRADES
        seen.append((by, account.price))

    @job(drain_s=0)
    async def later(self, run: Run, account: Account) -> None:
        await asyncio.sleep(20)
        seen.append(("job", account.price))

    @job
    async def copy(self, run: Run) -> list[Account]:
        return [self.state]

    @query
    def account(self) -> Account:
        return self.state

    def report(self) -> Report:
        return Report({"a": self.state, "b": None})

    @job(attempts=None, drain_s=0)
    async def bill(self, run: Run) -> int:
        value = await run.step("read", FUNCTION)
        await asyncio.sleep(20)
        return PRICE
"""

QUERY = "self.context.entities(T)['ann'].account"


@pytest.fixture
def releases(tmp_path, caplog):
    caplog.set_level(logging.CRITICAL)
    with World(seed=1, nodes="a") as world:
        yield Releases(world, tmp_path)


def deploy(releases, classes, function=QUERY, price="value.price"):
    releases.deploy(classes + APP.replace("FUNCTION", function).replace("PRICE", price))


def begin(releases, classes, *step):
    deploy(releases, classes, *step)
    releases.call("ann", "open", key="open")
    releases.world.run_for(s=1)


def result(releases, job="bill"):
    proxy = releases.world.system().entities(releases.app.T)["ann"]
    return releases.world.run(getattr(proxy, job).result(job, timeout_s=30))


@pytest.mark.parametrize(
    "step",
    slow_after_first(
        [
            (QUERY, "value.price"),
            ("self.report", "value.accounts['a'].price"),
            ("lambda: self.state", "value.price * (type(value) is Account)"),
            ("lambda: [self.report()]", "value[0].accounts['a'].price"),
        ]
    ),
)
def test_a_stored_step_is_migrated(releases, step):
    begin(releases, EUROS, *step)
    deploy(releases, CENTS, *step)
    assert result(releases) == 2000


@pytest.mark.slow
@pytest.mark.parametrize(("first", "price"), [(EUROS, 4000), (CENTS, 40), (CENTS + TWICE, 20)])
def test_a_step_passes_only_through_the_later_migrations(releases, first, price):
    begin(releases, first)
    deploy(releases, CENTS + TWICE)
    assert result(releases) == price


@pytest.mark.slow
def test_a_value_of_the_map_is_migrated(releases):
    begin(releases, EUROS, "lambda: Fee(5)")
    upgrade = "def cents(old: 'Fee') -> 'Fee': return Fee(100 * old.price)\n"
    deploy(releases, f"{EUROS}{upgrade}UPGRADES = [DurableMap.upgrade(cents)]", "lambda: Fee(5)")
    assert result(releases) == 500


@pytest.mark.slow
def test_arguments_messages_replies_and_results_are_migrated(releases):
    begin(releases, EUROS)
    releases.call("ann", "plan")
    releases.world.run_for(s=1)
    deploy(releases, CENTS)
    releases.world.skip(s=200)
    assert sorted(releases.app.seen) == [("job", 2000), ("post", 2000), ("reminder", 2000)]
    assert result(releases, "copy")[0].price == 2000
    assert releases.call("ann", "open", key="open").price == 2000


@pytest.mark.slow
def test_a_part_of_a_migrated_state_waits_for_an_annotation_with_its_old_class(releases):
    begin(releases, EUROS, "lambda: self.state.line")
    deploy(releases, CENTS, "lambda: self.state.line")
    with pytest.raises(AskTimeoutError, match=r"'bill' is parked: .*Line was stored in version 1"):
        result(releases)
    deploy(releases, CENTS, "old_line")
    assert result(releases) == 3


@pytest.mark.slow
def test_a_step_waits_for_a_migration_that_was_removed_too_early(releases):
    begin(releases, EUROS)
    deploy(releases, CENTS)
    releases.call("ann", "account")
    deploy(releases, CENTS + "UPGRADES = [None]")
    with pytest.raises(AskTimeoutError, match="whose migration was removed"):
        result(releases)
    deploy(releases, CENTS)
    assert result(releases) == 2000


@pytest.mark.slow
def test_a_step_whose_version_was_not_known_is_not_misread(releases):
    other = "class Other(Entity[Rate], name='migrated-rates', upgrades=[up]): pass\n"
    other = "def up(old: Rate) -> Rate: return Rate(100 * old.price)\n" + other
    rate = "@dataclass\nclass Rate:\n    price: int = 0\n"
    begin(releases, EUROS + rate, "lambda: Rate(7)")
    deploy(releases, EUROS + rate + other, "lambda: Rate(7)")
    with pytest.raises(AskTimeoutError, match="Rate was stored without its version"):
        result(releases)


@pytest.mark.slow
def test_a_step_has_the_class_of_the_running_release(releases):
    plain = "@dataclass\nclass Receipt:\n    price: int\n"
    step = "lambda: Receipt(1)", "value.price * (type(value) is Receipt)"
    begin(releases, EUROS + plain, *step)
    deploy(releases, EUROS + plain + "    note: str = ''\n", *step)
    assert result(releases) == 1


BOXES = """
from typing import Generic, TypeVar

V = TypeVar("V")

@dataclass
class Line:
    price: int = 0

@dataclass
class Box(Generic[V]):
    price: int = 0
    content: V | None = None

@dataclass
class OldBox(Generic[V]):
    price: int = 0
    content: V | None = None

def cents(old: OldBox[CONTENT]) -> Box[CONTENT]:
    return Box(100 * old.price, old.content)

def as_stored() -> OldBox[CONTENT]: ...
def as_state() -> Box[CONTENT]: ...
def as_other() -> Box[str]: ...

Account = Box[CONTENT]
UPGRADES = []
"""
IN_CENTS = "UPGRADES = [cents]\n"
WIDER_BOX = """
@dataclass
class Box(Generic[V]):
    price: int = 0
    content: V | None = None
    note: str = ""

Account = Box[int]
"""


def begin_with_box(releases, content, function, upgrades=""):
    """Return a function that deploys the migration, with another function for the step."""
    classes = BOXES.replace("CONTENT", content)

    def deploy_boxes(more, function):
        app = APP.replace("Account(20, Line(3))", f"Box(20, {content}(3))")
        app = app.replace("FUNCTION", function)
        releases.deploy(classes + more + app.replace("PRICE", "value.price"))

    deploy_boxes(upgrades, function)
    releases.call("ann", "open")
    releases.world.run_for(s=1)
    return lambda function, more=IN_CENTS: deploy_boxes(more, function)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("content", "annotated", "price"),
    [("int", "as_state", 2000), ("int", "as_stored", 20), ("Line", "as_stored", 20)],
)
def test_a_generic_state_from_a_lambda_waits_for_an_annotation(releases, content, annotated, price):
    migrate = begin_with_box(releases, content, "lambda: self.state")
    migrate("lambda: self.state")
    with pytest.raises(AskTimeoutError, match=r"'bill' is parked: .*Box"):
        result(releases)
    migrate(annotated)
    assert result(releases) == price


@pytest.mark.slow
@pytest.mark.parametrize("content", ["int", "Line"])
def test_a_generic_state_that_is_stored_after_the_migration_is_read(releases, content):
    begin_with_box(releases, content, "lambda: self.state", IN_CENTS)("lambda: self.state")
    assert result(releases) == 20


@pytest.mark.slow
def test_a_migration_between_type_arguments_is_not_repeated(releases):
    upgrades = "def up(old: Box[bool]) -> Box[int]: return Box(100 * old.price)\nUPGRADES = [up]\n"
    deploy_next = begin_with_box(releases, "int", "lambda: self.state", upgrades)
    deploy_next("lambda: self.state", WIDER_BOX + upgrades)
    assert result(releases) == 20


@pytest.mark.slow
def test_an_annotation_tells_another_use_of_a_generic_class_from_the_state(releases):
    begin_with_box(releases, "int", "lambda: Box(7, 'text')")("as_other")
    assert result(releases) == 7


@dataclass
class Foreign:
    price: int


def test_only_a_reply_or_a_post_is_read_by_a_member_that_lacks_the_migrations():
    schema = value_schema(Foreign, "result")
    stamp = class_versions.Stamp("Foreign", "the state of elsewhere", 2, is_whole=True)
    shape = class_versions._with_stamps(SHAPES[schema], [stamp])
    with pytest.raises(MessageError, match="import the class that declares its upgrades="):
        migrating_reader.read_value(shape, [5], schema)
    assert migrating_reader.read_value(shape, [5], schema, lenient=True) == Foreign(5)
