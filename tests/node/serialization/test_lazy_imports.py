"""A `lazy` import hides no class of an error or event, and no other lazy import runs early."""

import importlib
import sys
import textwrap
import uuid

import pytest

from node import DomainError
from node.network.remote.replies import failure_body, read_failure
from node.serialization import domain_errors, messages
from node.storage.work import payloads
from node.testkit import World

FILES = {
    "__init__": "",
    "parts/__init__": "",
    "parts/errors": """
        from node import DomainError
        class SoldOutError(DomainError, name="SHOP.sold-out"):
            left: int
        class LastOneError(SoldOutError): ...
    """,
    "parts/events": """
        from node import message
        @message("SHOP.paid")
        class Paid:
            cents: int
    """,
    "api": """
        lazy from SHOP.parts.errors import SoldOutError
        lazy from SHOP.parts.events import Paid
    """,
    "model": "WEIGHTS = 1",
}


class Shop:
    """A package with a name of its own, whose imports can be undone as by a new process."""

    def __init__(self, folder):
        self.name = f"shop_{uuid.uuid5(uuid.NAMESPACE_URL, str(folder)).hex}"
        self._folder = folder / self.name
        (self._folder / "parts").mkdir(parents=True)
        for module, source in FILES.items():
            self._write(module, source)

    def _write(self, module, source):
        text = textwrap.dedent(source).replace("SHOP", self.name)
        (self._folder / f"{module}.py").write_text(text)
        importlib.invalidate_caches()

    def load(self, module, source=None):
        if source is not None:
            self._write(module, source)
        return importlib.import_module(f"{self.name}.{module}")

    def has_loaded(self, module):
        return f"{self.name}.{module}" in sys.modules

    def forget(self):
        for table in sys.modules, domain_errors._by_name, messages._by_name:
            for name in [each for each in table if each.partition(".")[0] == self.name]:
                del table[name]
        sys.lazy_modules -= {each for each in sys.lazy_modules if each.startswith(self.name)}


@pytest.fixture
def shop(tmp_path, monkeypatch):
    monkeypatch.syspath_prepend(tmp_path)
    shop = Shop(tmp_path)
    yield shop
    shop.forget()


ERROR_IMPORTS = [
    ("lazy from SHOP.parts.errors import SoldOutError", "SoldOutError"),
    ("lazy from SHOP.parts import errors", "errors.SoldOutError"),
    ("lazy import SHOP.parts.errors", "SHOP.parts.errors.SoldOutError"),
    ("lazy from SHOP.api import SoldOutError", "SoldOutError"),
    ("from SHOP import api", "api.SoldOutError"),
]


@pytest.mark.parametrize(("line", "name"), ERROR_IMPORTS)
def test_a_caller_catches_the_first_refusal(shop, line, name):
    body = failure_body(shop.load("parts.errors").SoldOutError(3))
    shop.forget()
    client = shop.load("client", f"{line}\nlazy import SHOP.model\ndef caught(): return {name}")
    assert not shop.has_loaded("parts.errors")
    error = read_failure(body)
    assert (type(error), error.left) == (client.caught(), 3)
    assert not shop.has_loaded("model")


def test_a_stored_refusal_gets_a_class_that_only_a_helper_names(shop):
    stored = payloads.encode_error(shop.load("parts.errors").SoldOutError(3))
    shop.forget()
    helpers = shop.load("helpers", ERROR_IMPORTS[0][0])
    assert type(payloads.decode_outcome(stored)[1]) is helpers.SoldOutError


def test_a_refusal_imports_only_what_the_caller_has_imported_lazily(shop):
    body = failure_body(shop.load("parts.errors").LastOneError(3))
    shop.forget()
    assert type(read_failure([*body[:6], [f"{shop.name}.model", 5]])) is DomainError
    assert type(read_failure(body)) is DomainError
    assert not shop.has_loaded("model")
    client = shop.load("client", "lazy from SHOP.parts.errors import SoldOutError")
    assert isinstance(read_failure(body), client.SoldOutError)


ORDER = """
from node import Entity, Run, command, job
{line}
lazy import SHOP.model
lazy import not_installed_anywhere

def in_worker(): return SHOP.model.WEIGHTS

class Stock(Entity[None], name="SHOP.stock"):
    @command
    def take(self) -> None:
        raise {name}(0)

class Order(Entity[None], name="SHOP.order"):
    @command
    def begin(self) -> None:
        self.work.start("work")
    @job
    async def work(self, run: Run) -> str:
        try:
            await run.step("take", self.context.entities(Stock)["tea"].take)
        except {name}:
            await run.sleep("wait", 3600)
            return "back order"
        return not_installed_anywhere.ship()
"""


def entity(world, cls):
    return world.system().entities(cls)["a"]


def test_a_replay_catches_its_stored_refusal(shop):
    line, name = ERROR_IMPORTS[0]
    with World(1, "a") as world:
        app = world.deploy(shop.load("app", ORDER.format(line=line, name=name)))
        world.run(entity(world, app.Order).begin())
        world.run_for(s=1)
        shop.forget()
        app = world.deploy(shop.load("app"))
        world.skip(s=3601)
        assert world.run(entity(world, app.Order).work.result("work")) == "back order"
    assert not shop.has_loaded("model")


ACCOUNT = """
from node import PersistentEntity, command, query
lazy from SHOP.parts.events import Paid

class Account(PersistentEntity[int], name="SHOP.account", role=ROLE):
    def __init__(self, entity_id): self.state = 0
    def apply(self, event): self.state += event.cents
    @command
    def pay(self, cents: int) -> None: self.persist(Paid(cents))
    @query
    def balance(self) -> int: return self.state
"""


@pytest.mark.parametrize(
    ("line", "name"),
    [
        ("lazy from SHOP.parts.events import Paid", "Paid"),
        ("lazy from SHOP.parts import events", "events.Paid"),
        ("lazy import SHOP.parts.events", "SHOP.parts.events.Paid"),
        ("from SHOP import api", "api.Paid"),
    ],
)
def test_stored_events_are_read_before_any_command_names_their_class(shop, line, name):
    source = ACCOUNT.replace("lazy from SHOP.parts.events import Paid", line)
    source = source.replace("Paid(", f"{name}(").replace("ROLE", "None")
    with World(1, "a") as world:
        app = world.deploy(shop.load("app", source))
        world.run(entity(world, app.Account).pay(5))
        shop.forget()
        app = world.deploy(shop.load("app"))
        assert world.run(entity(world, app.Account).balance()) == 5


def test_a_member_without_the_role_imports_nothing_for_a_class(shop):
    with World(1, "a", setup=shop.load("app", ACCOUNT.replace("ROLE", "'bank'"))) as world:
        world.until_all_up()
    assert not shop.has_loaded("parts.events")


TOTALS = """
lazy from SHOP.parts.events import Paid
seen = []
def add(page):
    seen.extend(each.event.cents for each in page if isinstance(each.event, Paid))
def setup(system):
    system.cluster.projections.start(name="totals", source="SHOP.account", handler=add)
"""


def test_a_projection_reads_the_events_that_only_its_handler_names(shop):
    with World(1, "a") as world:
        app = world.deploy(shop.load("app", ACCOUNT.replace("ROLE", "None")))
        world.run(entity(world, app.Account).pay(5))
        shop.forget()
        totals = world.deploy(shop.load("totals", TOTALS))
        world.run_until(lambda: totals.seen == [5], within_s=30)
