"""Code that would give stored values another meaning is refused, by members and by `tenure check`.

Every deploy here runs the check first, which must agree with the members and write nothing.
"""

import json
import logging
import random
import subprocess
import sys
from unittest.mock import patch

import pytest

from bench.harness.processes import ROOT
from node import Settings
from node.management.checklist.stored_data import Code, StoredType, check_stored_data
from node.persistence.hosting.catalog import Catalog
from node.testkit import World, WorldError
from node.testkit.releases import loaded
from tests.support.checklist import check, shows
from tests.support.waiting import PATIENCE_S

pytestmark = [pytest.mark.slow, pytest.mark.core]

HEAD = """
from collections.abc import Sequence
from dataclasses import dataclass
import pydantic
from node import *
"""
DATACLASS = "@dataclass\nclass Price:\n    cents: int = 0\n    FIELDS\n"
MODEL = "class Price(pydantic.BaseModel):\n    cents: int = 0\n    FIELDS\n"
MESSAGE = '@message("meanings.priced")\nclass Price:\n    cents: int = 0\n    FIELDS\n'
SHOP = """
class Shop({base}, name="meanings.shop"):
    {declaration}
    @command
    def put(self, cents: int = 5) -> None: {put}
    @command
    def close(self) -> None: self.erase()
    @query
    def get(self) -> str: return repr({get})
"""


def shop(base, put, get="self.state", declaration="pass"):
    return SHOP.format(base=base, put=put, get=get, declaration=declaration)


def in_cart(annotation, value):
    cart = f"class Cart(pydantic.BaseModel):\n    lines: {annotation} = None\n"
    return cart + shop("Entity[Cart]", f"self.state.lines = {value}")


FEED = "sold = Feed[Price](keep=5)"
APPLY = """snapshot_every = None
    def __init__(self, entity_id): self.state = ""
    def apply(self, event: Price): self.state = repr(event)"""
RETAIN = """retain_events = 1; snapshot_every = 2
    def __init__(self, entity_id): self.state = Price()
    def apply(self, event: Paid): self.state.cents += 1"""
PAID = '@message("meanings.paid")\nclass Paid: pass\n'
PRICE = "Price(cents=cents)"
PLACES = {
    "state": DATACLASS + shop("Entity[Price]", "self.state.cents += cents"),
    "list": DATACLASS + shop("Entity[list[Price]]", f"self.state = [{PRICE}] * (cents > 0) or []"),
    "model": MODEL + in_cart("dict[str, list[Price | None]] | None", f"{{'a': [{PRICE}]}}"),
    "pydantic-json": MODEL + in_cart("Sequence[Price] | None", f"[{PRICE}]"),
    "map": DATACLASS
    + shop(
        "Entity[int]", f"self.all[1] = {PRICE}", "self.all[1]", "all = DurableMap[int, Price]()"
    ),
    "event": MESSAGE + shop("PersistentEntity[str]", f"self.persist({PRICE})", declaration=APPLY),
    "snapshot": DATACLASS
    + PAID
    + shop("PersistentEntity[Price]", "self.persist(*[Paid()] * 4)", declaration=RETAIN),
    "feed": DATACLASS + shop("Entity[int]", f"self.sold.publish({PRICE})", "Price()", FEED),
    "message-feed": MESSAGE + shop("Entity[int]", f"self.sold.publish({PRICE})", "Price()", FEED),
}
EUR, USD = "unit: str = 'EUR'", "unit: str = 'USD'"
KEEPS_EUR = f"{USD}; __former_defaults__ = {{'unit': 'EUR'}}"
TURNS_USD = f"{USD}; __former_defaults__ = {{'unit': 'USD'}}"
FUNCTIONS = """
def cents(euros: int) -> int: return euros * 100
def to_cents(euros: int) -> int: return euros * 100
def clamp(amount: int) -> int: return max(amount, 0)
def fee(amount: int) -> int: return amount + 7
def times(factor):
    def multiply(amount: int) -> int: return amount * factor
    return multiply
"""


class CheckedDeploys:
    def __init__(self, world, folder):
        self.world = world
        self._path = folder / "shop.py"
        self._shop = None

    def deploy(self, source, **options):
        """Return why the first member refuses the code; empty if all are ready."""
        self._path.write_text(HEAD + source)
        with loaded(self._path) as module:
            finding = self._check(module.Shop) if self._shop else None
        try:
            self._shop = self.world.deploy(self._path, **options).Shop
        except WorldError:
            why = self.world["a"].call(self.world.system("a").ready)[1].partition("because ")[2]
            assert finding.status == "failed"
            assert why.startswith("its code cannot read") or why in finding.explain
            return why
        is_lenient = self.world.settings.allow_unreadable_events
        assert finding is None or finding.status != "failed" or is_lenient, finding
        return ""

    def _check(self, actor):
        journal = self.world.journal
        before = self.world.run(journal.streams("tenure", ""))
        code = Code({StoredType("meanings.shop", True): actor}, False, ())
        with patch.object(self.world["a"].loop, "in_release", None):  # it checks another release
            finding = self.world.run(check_stored_data(journal, "tenure", code, 60)).stored_data
        assert self.world.run(journal.streams("tenure", "")) == before
        return finding

    def call(self, method, *arguments, shop="a"):
        ref = self.world.system().entities(self._shop)[shop]
        reply = self.world.run(getattr(ref, method)(*arguments))
        self.world.run_for(s=1)  # the member stores its sample
        return reply

    def release(self, fields, place="state", **options):
        return self.deploy(PLACES[place].replace("FIELDS", fields), **options)

    def upgrade(self, functions):
        base = f"Entity[int], upgrades=[{functions}]"
        return self.deploy(FUNCTIONS + shop(base, "self.state = cents"))

    def record(self):
        catalog = Catalog(self.world.journal, "tenure", random.Random(1))
        return self.world.run(catalog.read("meanings/entities/meanings.shop"))


@pytest.fixture
def site(request, tmp_path, caplog):
    caplog.set_level(logging.CRITICAL)
    with World(seed=1, **{"nodes": "a"} | getattr(request, "param", {})) as world:
        yield CheckedDeploys(world, tmp_path)


@pytest.fixture(autouse=True)
def _give_up_soon(monkeypatch):
    monkeypatch.setattr("node.testkit.world.OPEN_WITHIN_S", 3)


def stored(site, place="state", *later):
    """Store a price without further fields, and deploy releases that must start."""
    assert not site.release("", place)
    site.call("put")
    assert [site.release(fields, place) for fields in later] == [""] * len(later)


@pytest.mark.parametrize("place", PLACES)
def test_a_changed_default_is_refused_until_the_former_one_is_declared(site, place):
    stored(site, place, EUR)
    why = site.release(USD, place)
    assert "Price.unit has changed from 'EUR' to 'USD'" in why
    assert "__former_defaults__ = {'unit': 'EUR'}" in why
    assert "meanings.shop/a" in why
    assert not site.release(KEEPS_EUR, place)
    assert "unit='EUR'" in site.call("get") or "feed" in place


@pytest.mark.parametrize(
    "releases",
    [
        [EUR, "", EUR],  # a rollback removes the field
        [EUR, "", TURNS_USD],
        [
            EUR,
            "code: str = 'EUR'; __former_fields__ = {'unit': 'code'}",
            "code: str = 'USD'; __former_fields__ = {'unit': 'code'}; "
            "__former_defaults__ = {'code': 'USD'}",
            "code: str = 'USD'; __former_fields__ = {'unit': 'code'}",
            USD + "; __former_fields__ = {'code': 'unit'}",  # the name's old record is gone
        ],
        [EUR, TURNS_USD, EUR],
        [EUR, TURNS_USD, USD],
        [EUR, KEEPS_EUR, EUR],
        [EUR, KEEPS_EUR, TURNS_USD],
        [EUR, "code: str = 'EUR'; __former_fields__ = {'unit': 'code'}", EUR],
    ],
)
def test_declarations_and_rollbacks_start(site, releases):
    stored(site, "state", *releases)


@pytest.mark.parametrize(
    "releases",
    [
        [KEEPS_EUR, USD],
        [EUR, "", USD],
        [EUR, "", "", USD],
        [EUR, KEEPS_EUR, USD],
        [EUR, TURNS_USD, USD, EUR],
        [EUR, "code: str = 'USD'; __former_fields__ = {'unit': 'code'}"],
    ],
)
def test_a_change_is_also_refused_after_a_declaration_a_rollback_or_a_rename(site, releases):
    stored(site, "state", *releases[:-1])
    assert "has changed from" in site.release(releases[-1])


def test_the_default_of_a_field_that_was_always_stored_may_change(site):
    site.release(EUR)
    site.call("put")
    assert not site.release(USD)
    assert "unit='EUR'" in site.call("get")
    assert site.record() == {}


@pytest.mark.parametrize(
    ("place", "method"), [("state", "put"), ("map", "put"), ("event", "close")]
)
def test_a_default_may_change_once_all_values_are_rewritten_or_erased(site, place, method):
    stored(site, place)
    site.call("put", shop="b")
    site.release(EUR, place)
    site.call(method)
    assert "meanings.shop/b" in site.release(USD, place)
    site.release(EUR, place)
    site.call(method, shop="b")
    assert not site.release(USD, place)


def test_a_default_may_change_if_no_value_holds_its_class(site, monkeypatch):
    stored(site, "list")
    site.call("put", 0)
    assert not site.release(EUR, "list")
    assert not site.release(USD, "list")
    monkeypatch.setattr("node.persistence.hosting.meanings.DOUBT_VALUES_MAX", 1)
    assert "too much data" in site.release(EUR, "list")


def test_a_value_that_lacks_the_field_is_found_beyond_the_first_page(site, monkeypatch):
    monkeypatch.setattr("node.persistence.hosting.meanings.STREAMS_PER_PAGE", 1)
    stored(site)
    site.call("put", shop="b")
    site.release(EUR)
    site.call("put")
    assert "meanings.shop/b" in site.release(USD)


def test_the_old_class_of_a_migration_must_keep_its_default(site):
    def migrated(fields):
        old = DATACLASS.replace("Price", "PriceV1").replace("FIELDS", fields)
        step = "def convert(old: PriceV1) -> str: return old.unit\n"
        return site.deploy(old + step + shop("Entity[str], upgrades=[convert]", "pass"))

    stored(site, "state", EUR)
    assert "PriceV1.unit" in migrated(USD)
    assert not migrated(EUR)
    assert site.call("get") == "'EUR'"


@pytest.mark.parametrize("site", [{"nodes": "a b c"}], indirect=True)
def test_a_rolling_deploy_stops_at_its_first_member_and_can_be_rolled_back(site):
    stored(site)
    assert not site.release(EUR, rolling=True)
    assert "Price.unit" in site.release(USD, rolling=True)
    assert [site.world[name].call(site.world.system(name).ready)[0] for name in "bc"] == [True] * 2
    assert not site.release(EUR, rolling=True)
    assert "unit='EUR'" in site.call("get")


PROJECTION = """
def note(page):
    with open(__file__ + ".units", "a") as file:
        file.writelines(entry.event.state.unit for entry in page)
def setup(system):
    system.host(Shop)
    system.cluster.projections.start(name="units", source=Shop, handler=note)
"""


def test_a_refused_member_passes_no_value_to_a_projection(site, tmp_path):
    stored(site, "state", EUR)
    source = PLACES["state"] + PROJECTION
    assert site.deploy(source.replace("FIELDS", USD))
    site.world.run_for(s=30)
    [status] = site.world["a"].call(site.world.system("a").cluster.projections.state)
    assert not site.deploy(source.replace("FIELDS", KEEPS_EUR))
    site.world.run_for(s=30)
    assert (tmp_path / "shop.py.units").read_text() == "EUR"
    assert "Price.unit has changed" in status["error"]


def test_a_long_default_takes_little_space(site):
    long = "text: str = 'a' * 9999 + %r; many: tuple[int, ...] = tuple(range(9999))"
    stored(site, "state", long % "b")
    assert len(json.dumps(site.record())) < 1000
    assert "Price.text" in site.release(long % "c")


def test_the_record_is_pinned(site):
    stored(site, "state", EUR)
    assert not site.deploy(
        DATACLASS.replace("FIELDS", EUR)
        + "def cents(old: Price) -> int: return old.cents\ncents.__module__ = 'app'\n"
        + shop("Entity[int], upgrades=[cents]", "pass")
    )
    default = ["'EUR'", {"6f49cdbd80e1": ["", "3650eae5b47d"]}, False]
    assert site.record() == {
        "defaults": {"state 1 Changed[Price].state Price.unit": [default]},
        "upgrades": {"1": ["cents", "eed8e03a0887", "8b71318424f9"]},
    }


@pytest.mark.parametrize(
    ("first", "second"),
    [
        ("cents", "clamp, cents"),
        ("cents, clamp", "clamp, cents"),
        ("times(100)", "times(1), times(100)"),
    ],
)
def test_a_moved_migration_is_refused(site, first, second):
    site.upgrade("")
    site.call("put")
    site.upgrade(first)
    assert site.call("get") == "500"
    assert "has moved from position" in site.upgrade(second)
    assert not site.world.system().runtime.persistence().types.may_write("sharding.meanings.shop")
    assert not site.upgrade(f"{first}, clamp")
    assert site.call("get") == "500"


def test_a_migration_may_not_take_the_place_of_a_deleted_one(site):
    site.upgrade("cents")
    site.call("put")
    site.upgrade("cents, fee")
    assert "fee has moved from position 2 to 1" in site.upgrade("fee")


def test_migrations_may_be_renamed_repeated_and_retired(site):
    site.upgrade("")
    site.call("put")
    for functions, amount in [
        ("cents", 500),
        ("to_cents", 500),
        ("to_cents, fee", 507),
        ("to_cents, fee, fee", 514),
        ("None, None, fee", 514),
        ("None, None, None, fee", 521),
    ]:
        assert not site.upgrade(functions)
        assert site.call("get") == str(amount)


def test_the_order_is_free_after_a_rollback_or_without_data(site):
    assert not site.upgrade("cents, fee")
    assert not site.upgrade("fee")
    site.call("put")
    assert not site.upgrade("fee, cents")
    assert not site.upgrade("fee")
    assert not site.upgrade("fee, clamp, cents")
    assert site.call("get") == "500"


@pytest.mark.parametrize("is_lenient", [False, True])
def test_code_that_cannot_read_the_data_leaves_the_recorded_order(tmp_path, caplog, is_lenient):
    caplog.set_level(logging.CRITICAL)
    with World(1, "a", settings=Settings(allow_unreadable_events=is_lenient)) as world:
        site = CheckedDeploys(world, tmp_path)
        site.upgrade("cents, fee")
        site.call("put")
        assert bool(site.upgrade("cents")) != is_lenient
        assert "fee has moved" in site.upgrade("cents, clamp, fee")
        assert not site.upgrade("cents, fee")


MEMBER = """
import asyncio, sys
from app import *

async def main():
    async with ActorSystem(port=0, found=True, journal=sys.argv[1], protection="none") as system:
        await system.host(Shop)[sys.argv[2]].put()

asyncio.run(main())
"""


def test_the_command_finds_a_changed_default_in_a_real_journal(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PYTHONPATH", str(ROOT))
    monkeypatch.setenv("PYTHONDONTWRITEBYTECODE", "1")
    url, app = f"sqlite://{tmp_path}/j.db", tmp_path / "app.py"
    for fields, entity_id in (("", "a"), (EUR, "b")):
        app.write_text(HEAD + PLACES["state"].replace("FIELDS", fields))
        command = [sys.executable, "-c", MEMBER, url, entity_id]
        subprocess.run(command, check=True, timeout=PATIENCE_S)
    app.write_text(HEAD + PLACES["state"].replace("FIELDS", USD))
    before = (tmp_path / "j.db").read_bytes()
    row = check(capsys, "--found", "--app=app", f"--journal={url}")["stored-data"]
    assert shows(row, "failed", "__former_defaults__ = {'unit': 'EUR'}"), row
    assert (tmp_path / "j.db").read_bytes() == before
