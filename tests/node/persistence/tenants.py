"""Releases of one application as source code, and a world that deploys them."""

import textwrap

from node.journal.store import Name, Span
from node.storage.formats.state_forms import version_of

HEAD = """
from dataclasses import dataclass, field
from uuid import UUID, uuid4
from node import *
"""

EUROS = """
@dataclass
class Account:
    contact: str = ""
    price: float = 0.0
    drafts: dict[str, float] = field(default_factory=dict)

class T(Entity[Account], name="migrated", shard_count=6):
    invoices = DurableMap[str, float]()

    @command
    def open(self, contact: str = "Ann ann@example.com", drafts: int = 1) -> None:
        self.state = Account(contact, 19.99, {f"d{n}": 0.5 for n in range(drafts)})
        self.invoices["jan"] = 2.5
        self.reminders.once("bill", 3600, self.bill.message())

    @command
    def bill(self) -> None:
        self.invoices["feb"] = self.state.price

    @query
    def show(self) -> list:
        return [self.state.contact, self.state.price, dict(self.invoices)]
"""

CENTS = """
starts = []

@dataclass
class AccountV1:
    contact: str = ""
    price: float = 0.0
    drafts: dict[str, float] = field(default_factory=dict)

@dataclass
class Account:
    name: str = ""
    email: str = ""
    price: int = 0

def from_v1(old: AccountV1) -> tuple[Account, dict[str, float]]:
    name, email = old.contact.split()
    return Account(name, email, to_cents(old.price)), old.drafts

def to_cents(euros: float) -> int:
    return round(euros * 100)

UPGRADES = [from_v1, DurableMap.upgrade(to_cents)]

class T(Entity[Account], name="migrated", shard_count=6, upgrades=UPGRADES):
    invoices = DurableMap[str, int]()

    def pre_start(self) -> None:
        starts.append(self.context.entity_id)

    @command
    def bill(self) -> None:
        self.invoices["feb"] = self.state.price

    @query
    def show(self) -> list:
        return [self.state.name, self.state.price, dict(self.invoices)]
"""
IN_CENTS = ["Ann", 1999, {"d0": 50, "jan": 250}]


class Releases:
    """Each source defines the entity `T`."""

    def __init__(self, world, directory):
        self.world = world
        self.path = directory / "released.py"

    def write(self, source):
        self.path.write_text(HEAD + textwrap.dedent(source))
        return self.path

    def deploy(self, source):
        self.app = self.world.deploy(self.write(source))

    def call(self, entity_id, method, *args, **options):
        found = getattr(self.world.system().entities(self.app.T)[entity_id], method)
        return self.world.run(found.options(**options)(*args))

    def name(self, entity_id):
        return Name("tenure", self.app.T._tenure_type.name, entity_id.encode())

    def stored(self, entity_id):
        """Return the sequence number and the version of a state, if there is one."""
        world = self.world
        head = world.run(world.journal.head(self.name(entity_id)))
        if head is None or head.seq == head.erased:
            return None
        (page,) = world.run(world.journal.load([Span(head, head.seq - 1)]))
        return head.seq, version_of(page.events[0][0])
