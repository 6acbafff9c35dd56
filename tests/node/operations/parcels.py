"""An application with history, and an operator who runs `tenure state` against it."""

import json
import sys

from node.journal.store import Range
from node.storage.state.history import now_us, time_text
from tests.node.operations.states.editor import StateEditor

PARCELS = """
import asyncio
from datetime import timedelta

@dataclass
class Login:
    user: str = ""
    password: str = field(default="", repr=False)

@dataclass
class Details:
    grams: int = 0
    scans: list[str] = field(default_factory=list)
    login: Login = field(default_factory=Login)

class T(Entity[Details], name="migrated", shard_count=6, history=timedelta(days=7)):
    notes = DurableMap[str, Login]()

    def pre_start(self) -> None:
        starts.append(self.context.path)

    @command
    def reweigh(self, grams: int) -> None:
        self.state.grams = grams

    @command
    def scan(self, *, place: str = "depot") -> None:
        self.state.scans.append(place)

    @command
    def sign_in(self, user: str, login: Login) -> None:
        self.state.login = self.notes[user] = login

    @command
    def note(self, key: str, user: str) -> None:
        self.notes[key] = Login(user)

    @command
    def plan(self) -> None:
        self.reminders.once("weigh", 1, self.reweigh.message(1))
        self.weigh.start("weigh")

    @job
    async def weigh(self, run: Run) -> None:
        await asyncio.sleep(2)
        await run.commit(self.reweigh.message(2))
        await asyncio.sleep(1)
        await run.step("other", self.context.entities(T)["ann"].reweigh, 3)

    @command
    def pass_on(self, to: str) -> None:
        other = self.context.entities(T)[to]
        self.outbox.send(other, other.reweigh.message(4))

    @command
    async def hand_over(self, to: str, wait_s: float) -> None:
        await self.context.entities(T)[to].scan()
        await asyncio.sleep(wait_s)
        self.state.scans.append("handed over")

    @command
    def forget(self) -> None:
        self.state.grams = -1
        self.erase()

    @query
    def show(self) -> tuple[int, int]:
        return self.state.grams, len(self.state.scans)

starts = []
"""
WITHOUT = PARCELS.replace(", history=timedelta(days=7)", "")
IN_KILOS = PARCELS.replace(
    "class T(Entity[Details],",
    "def tenfold(old: Details) -> Details:\n    return Details(10 * old.grams)\n\n"
    "class T(Entity[Details], upgrades=[tenfold],",
)
UNDO = """
from dataclasses import dataclass, field

@dataclass
class Login:
    user: str = ""
    password: str = field(default="", repr=False)

@dataclass
class Details:
    grams: int = 0
    scans: list[str] = field(default_factory=list)
    login: Login = field(default_factory=Login)

def undo(state: Details, earlier: Details) -> Details:
    state.grams = earlier.grams
    return state

def add(state: Details) -> Details:
    before_each()
    state.grams += 1
    return state

def mark_new(state: Details, earlier: Details | None, entity_id: str) -> Details:
    return Details(len(entity_id)) if earlier is None else state

def forgets_to_return(state: Details) -> Details:
    state.grams = 0

def wrong_type(state: Details) -> Details:
    return Details("heavy")

def raises(state: Details) -> Details:
    return Details(1 // (state.grams - 7))

def exits(state: Details) -> Details:
    raise SystemExit(0)

def another_class(state: Login) -> Login:
    return Login("x")

def untyped(state):
    return state

def before_each():
    pass
"""


class Depot(StateEditor):
    def __init__(self, world, tmp_path, monkeypatch, capsys):
        super().__init__(world, tmp_path, monkeypatch, capsys)
        monkeypatch.setattr("node.cli.migrate.PAUSE_MAX_S", 0)
        monkeypatch.syspath_prepend(tmp_path)
        monkeypatch.delitem(sys.modules, "undo", raising=False)
        (tmp_path / "undo.py").write_text(UNDO)

    def now(self):
        """Return a time that no change has."""
        self.world.run_for(s=1)
        text = time_text(now_us(self.world.system("a")._runtime.persistence().client))
        self.world.run_for(s=1)
        return text

    def changes(self, name, *arguments):
        text = self.run("state", "history", f"migrated/{name}", "--json", *arguments)
        return [json.loads(line) for line in text.splitlines() if line.startswith("{")]

    def at(self, name, time, **options):
        text = self.run("state", "get", f"migrated/{name}", "--at", time, **options)
        return text if options else json.loads(text)

    def repair(self, function, *arguments, **options):
        return self.run("state", "repair", "migrated", f"undo:{function}", *arguments, **options)

    def values(self, name):
        """Return the stored values of a history."""
        journal = self.world.journal
        head = self.world.run(journal.head(self.name(name)))
        return [data for _, data in self.world.run(journal.values([Range(head, b"U", b"V")]))[0]]
