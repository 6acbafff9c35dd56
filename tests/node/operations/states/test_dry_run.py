"""`tenure migrate --dry-run` names the stored work and the feed items that new code cannot read."""

import logging

import pytest

from node import Settings
from node.management.checklist.stored_data import Code, StoredType, check_stored_data
from node.testkit import World
from tests.node.operations.states.editor import StateEditor
from tests.support.marks import slow_after_first

OLD = """
@dataclass
class Line:
    price: float = 0.0

@dataclass
class Basket:
    lines: list[Line] = field(default_factory=list)

UPGRADES = []
"""

NEW = """
@dataclass
class LineV1:
    price: float = 0.0

@dataclass
class BasketV1:
    lines: list[LineV1] = field(default_factory=list)

@dataclass
class Line:
    cents: int = 0

@dataclass
class Basket:
    lines: list[Line] = field(default_factory=list)

def from_v1(old: BasketV1) -> Basket:
    return Basket([Line(round(100 / each.price)) for each in old.lines])

UPGRADES = [from_v1]
"""

APP = """
import asyncio

class T(Entity[Basket], name="migrated", upgrades=UPGRADES):
    sold = Feed[Line]()

    @command
    def run(self, code: str) -> None:
        exec(code)

    @command
    def take(self, line: Line | None, basket: Basket | None = None) -> None:
        raise ConnectionRefusedError

    @command
    def gone(self) -> None:
        raise ConnectionRefusedError

    def line(self) -> dict[str, list[Line]]:
        return {"a": [Line(1.0)]}

    def empty(self) -> list[Line]:
        return []

    def basket(self) -> Basket:
        return Basket([Line(1.0)])

    def free(self) -> Basket:
        return Basket([Line(0.0)])

    @command
    async def begin(self, line: Line) -> None:
        await self.context.entities(T)["slow"].wait()

    @command
    async def wait(self) -> None:
        await asyncio.sleep(3600)

    @job(drain_s=0)
    async def ship(self, run: Run, line: Line | None = None, step: str = "") -> None:
        if step:
            await run.step("read", eval(step, globals() | {"self": self}))
        await asyncio.sleep(3600)
"""

POST = "other = self.context.entities(T)['closed']; self.outbox.send(other, other.%s)"
UNREADABLE = {
    "reminder": "self.reminders.once('r', 3600, self.take.message(Line(1.0)))",
    "failing": "self.reminders.once('r', 3600, self.take.message(None, self.free()))",
    "outbox": POST % "take.message(Line(1.0))",
    "job": "self.ship.start('j', Line(1.0))",
    "queued": "self.ship.enqueue('q'); self.ship.enqueue('q', Line(1.0))",
    "step": "self.ship.start('j', None, 'self.line')",
    "lambda": "self.ship.start('j', None, 'lambda: Line(1.0)')",
    "failing-step": "self.ship.start('j', None, 'self.free')",
    "feed": "self.sold.publish(Line(1.0))",
}
READABLE = {
    "whole": "self.reminders.once('r', 3600, self.take.message(None, self.basket()))",
    "whole-step": "self.ship.start('j', None, 'self.basket')",
    "empty-step": "self.ship.start('j', None, 'self.empty')",
}


@pytest.fixture
def site(tmp_path, monkeypatch, capsys, caplog):
    caplog.set_level(logging.CRITICAL)
    monkeypatch.setattr("node.cli.migrate.PAUSE_MAX_S", 0)
    with World(seed=1, nodes="a", settings=Settings(allow_unreadable_events=True)) as world:
        made = StateEditor(world, tmp_path, monkeypatch, capsys)
        made.deploy(OLD + APP)
        yield made


@pytest.mark.parametrize("page_s", slow_after_first([2.0, -1.0]))
def test_it_lists_each_entity_with_unreadable_work_or_items(site, monkeypatch, page_s):
    """Covers I-984."""
    monkeypatch.setattr("node.storage.state.stored_states.PAGE_S", page_s)
    monkeypatch.setattr("node.storage.state.stored_states.TRIALS_TOGETHER", 5)
    for name, code in (UNREADABLE | READABLE).items():
        site.call(name, "run", code)
    site.world.run_for(s=0.1)
    site.deploy(NEW + APP)
    *lines, total = site.run("migrate", "migrated", "--dry-run", code=1).splitlines()
    failed = dict(line.removeprefix("migrated/").split(": ", 1) for line in lines)
    assert sorted(failed) == sorted(UNREADABLE)
    assert total.endswith(f", {len(UNREADABLE)} failed")
    assert "reminder 'r': Line was stored in version 1" in failed["reminder"]
    assert "from_v1 raised ZeroDivisionError" in failed["failing-step"]
    assert "item 1 of the feed sold" in failed["feed"]


def test_it_lists_an_outbox_message_whose_method_was_removed(site):
    site.call("sender", "run", POST % "gone.message()")
    site.deploy(NEW + APP.replace("def gone", "def other"))
    assert "migrated/sender: its stored outbox" in site.run(
        "migrate", "migrated", "--dry-run", code=1
    )


@pytest.mark.parametrize("name", ["reminder", "step"])
def test_tenure_check_reads_them_too(site, name):
    site.call(name, "run", UNREADABLE[name])
    site.world.run_for(s=0.1)
    site.deploy(NEW + APP)
    code = Code({StoredType("migrated", True): site.app.T}, False, ())
    finding, _ = site.world.run(check_stored_data(site.world.journal, "tenure", code, 60))
    assert finding.status == "failed"
    assert f"migrated/{name}: " in finding.explain


def test_a_step_passes_once_a_function_returns_the_old_class(site):
    site.call("step", "run", UNREADABLE["step"])
    site.world.run_for(s=0.1)
    site.deploy(NEW + APP.replace("dict[str, list[Line]]", "dict[str, list[LineV1]]"))
    assert "0 failed" in site.run("migrate", "migrated", "--dry-run")


def test_it_lists_a_begun_command(site):
    call = site.world.system().entities(site.app.T)["begun"].begin
    site.world["a"].loop.create_task(call(site.app.Line(1.0)))
    site.world.run_for(s=0.1)
    site.world.crash("a")
    site.world.restart("a")
    site.deploy(NEW + APP)
    assert "migrated/begun: its stored command" in site.run(
        "migrate", "migrated", "--dry-run", code=1
    )
