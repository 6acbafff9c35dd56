"""`tenure check` warns of what prevents a rollback, and of options in the wrong place."""

import re
import subprocess
import sys

import pytest

from bench.harness.processes import ROOT
from node.cli import main
from tests.support.checklist import check, shows
from tests.support.waiting import PATIENCE_S

pytestmark = pytest.mark.slow

# Only the second release has what is between « and ».
APP = """
import asyncio, enum
from dataclasses import dataclass
from datetime import date
from typing import Generic, Literal, TypeVar
from pydantic import BaseModel
from node import *

Status = enum.Enum("Status", "OPEN «ON_HOLD»")
class Card(BaseModel): number: str = ""
class Voucher(BaseModel): code: str = ""
class Receipt(BaseModel): total: int = 0«; vat: int = 0»
class Notice(BaseModel): level: Literal["info"«, "alarm"»] = "info"«; dropped: int = 0»
class Basket(BaseModel):
    status: Status = Status.OPEN
    payment: Card «| Voucher» | None = None
    «is_frozen: bool = False»

Carrier = enum.Enum("Carrier", "POST «DRONE»")
class Route(BaseModel): by: Literal["road"«, "air"»] = "road"«; dropped: int = 0»
@message("order.label")
class Label: size: Literal["A4"«, "A6"»]
class Response(BaseModel): card: Card
async def quote() -> list[Carrier] | None: return [Carrier.POST]
async def response(): return Response.model_construct(card="not validated")
T = TypeVar("T")
@dataclass
class Page(Generic[T]): item: T
async def pages() -> dict[str, tuple[Page[int], Card | Voucher, Literal[1]]]:
    return {"first": (Page(1), Card(), 1)}
shipping = asyncio.Event()

class Order(Entity[Basket], name="order"):
    receipts = DurableMap[str, Receipt]()
    notices = Feed[Notice](keep=5)

    @command
    def use(self) -> None:
        self.state.payment = Card()
        self.receipts["first"] = Receipt()
        self.notices.publish(Notice())
        self.reminders.once("later", 3600, self.expire.message())
        self.ship.enqueue("parcel")

    @command
    def expire(self«, reason: str = ""») -> None: ...

    @job
    async def ship(self, run«, is_urgent: bool = False») -> None:
        await run.step("quote", quote)
        await run.step("route", lambda: Route())
        await run.step("label", lambda: Label("A4"))
        await run.step("response", response)
        await run.step("pages", pages)
        await run.step("day", lambda: (date.min, Page(1)))
        shipping.set()
        await run.sleep("transit", 3600)

@message("ledger.paid")
class Paid: cents: int«; currency: str = "EUR"»
«@message("ledger.refunded")»
class Refunded: cents: int

class Ledger(PersistentSingleton[int], name="ledger"):
    state = 0

    def apply(self, event: Paid «| Refunded») -> None: ...

    @command
    def use(self) -> None:
        self.persist(Paid(1))
"""
OLD = re.sub("«.*?»", "", APP)
NEW = re.sub("[«»]", "", APP)
ORDER = 'class Order(Entity[Basket], name="order"):'
SAME = "def same(old: Basket) -> Basket: return old\n"
RUN = """
import sys
from app import *

async def main():
    async with ActorSystem(port=0, found=True, journal=sys.argv[1]) as system:
        await system.host(Order)[sys.argv[2]].use()
        await system.host(Ledger).use()
        await shipping.wait()

asyncio.run(main())
"""


def deploy(folder, code, entity_id):
    (folder / "app.py").write_text(code)
    command = [sys.executable, "-B", "-c", RUN, f"sqlite://{folder}/j.db", entity_id]
    subprocess.run(command, cwd=folder, env={"PYTHONPATH": ROOT}, check=True, timeout=PATIENCE_S)


@pytest.fixture(scope="module")
def stored(tmp_path_factory):
    folder = tmp_path_factory.mktemp("deployed")
    deploy(folder, OLD, "first")
    return (folder / "j.db").read_bytes()


@pytest.fixture
def flags_for(stored, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PYTHONPATH", str(ROOT))
    (tmp_path / "j.db").write_bytes(stored)

    def install(code):
        (tmp_path / "app.py").write_text(code)
        return "--found", "--app=app", f"--journal=sqlite://{tmp_path}/j.db"

    return install


@pytest.mark.core
def test_an_unchanged_release_gets_no_warning(flags_for, capsys):
    rows = check(capsys, *flags_for(OLD))
    assert rows["rollback"]["status"] == rows["declarations"]["status"] == "ok", rows


@pytest.mark.core
def test_one_line_names_each_addition_and_the_exit_code_stays_0(flags_for, capsys):
    assert main(["check", *flags_for(NEW)]) == 0
    lines = capsys.readouterr().out.splitlines()
    (line,) = (each for each in lines if each.startswith("warning  rollback"))
    assert line.partition("used: ")[2] == (
        "in ledger, event ledger.refunded, event ledger.paid.currency; in order, "
        "state.status = ON_HOLD, state.payment as Voucher, state.is_frozen, receipts[*].vat, "
        "message order.expire.reason, message order.ship.is_urgent, feed notices[*].level = 'alarm'"
        ", step result Carrier = DRONE, step result Label.size = 'A6', step result Route.by = 'air'"
        ". Deploy the declarations first, in a release that does not use them, or keep them when "
        "you roll back"
    )
    assert lines[-1].endswith(", 1 warning")


def test_declarations_alone_can_be_rolled_back_and_end_the_warning(flags_for, tmp_path, capsys):
    deploy(tmp_path, NEW, "second")
    rollback = check(capsys, *flags_for(NEW))["rollback"]
    assert shows(rollback, "warning", ": in ledger, event ledger.refunded. "), rollback
    deploy(tmp_path, OLD, "second")


def test_a_trial_that_runs_out_of_time_still_compares_each_type(flags_for, capsys):
    rollback = check(capsys, *flags_for(NEW), "--trial-s=0.000001")["rollback"]
    assert shows(rollback, "warning", "state.is_frozen")
    assert "ledger.paid.currency" in rollback["explain"]


def test_a_migration_is_named(flags_for, capsys):
    code = OLD.replace(ORDER, SAME + ORDER.replace("):", ", upgrades=[same]):"))
    assert shows(
        check(capsys, *flags_for(code))["rollback"], "warning", "version 2 of order's state"
    )


def test_events_that_apply_does_not_name_do_not_pass(flags_for, capsys):
    rows = check(capsys, *flags_for(OLD.replace("event: Paid", "event")))
    assert shows(rows["rollback"], "skipped", "annotate its apply()")


@pytest.mark.core
def test_an_option_in_the_body_is_a_warning_unless_the_setup_passes_it(flags_for, capsys):
    code = OLD.replace(ORDER, f"{ORDER}\n    history = 60\n    idle_s = 5")
    code += "def setup(system): system.host(Order, idle_s=Order.idle_s)"
    row = check(capsys, *flags_for(code))["declarations"]
    assert shows(row, "warning", "class Order(…, history=…)")
    assert "idle_s" not in row["explain"]


@pytest.mark.core
def test_a_migration_in_the_body_fails(flags_for, capsys):
    code = OLD.replace(ORDER, f"{SAME}{ORDER}\n    upgrades = [same]")
    row = check(capsys, *flags_for(code))["declarations"]
    assert shows(row, "failed", "class Order(…, upgrades=…)")


@pytest.mark.core
@pytest.mark.parametrize(
    ("code", "row"),
    [
        (OLD + "def setup(system): system.host(Order, stand_in=True)", "declarations"),
        (OLD.replace('name="order"', 'name="order", stand_in=True'), "application"),
    ],
    ids=["host", "statement"],
)
def test_a_keyword_that_would_stop_a_member_fails(code, row, flags_for, capsys):
    assert shows(check(capsys, *flags_for(code))[row], "failed", "in the body of Order")


@pytest.mark.core
def test_a_method_with_a_declared_schedule_can_be_deleted(flags_for, tmp_path, capsys):
    declared = '\n    @command(cron="0 2 * * *")\n    def sweep(self) -> None: ...\n'
    deploy(tmp_path, OLD + declared, "second")
    assert b"ledger.sweep" in b"".join(each.read_bytes() for each in tmp_path.glob("j.db*"))
    rows = check(capsys, *flags_for(OLD))
    assert "schedule" not in str(rows).lower(), rows
