"""Running actors keep working when their module is run again, as in a notebook."""

import sys
import types

from node import Settings
from node.testkit import World

CELL = """
import enum
from node import *

class Colour(enum.Enum):
    RED = "red"

@message("cell.paint")
class Paint(Ask[int]):
    colour: Colour

@message("cell.painted")
class Painted:
    colour: Colour

@message("cell.dry")
class Dry:
    pass

class Local(Ask[int]):
    pass

class Wall(PersistentActor[int]):
    def __init__(self):
        self.state = 0

    def apply(self, event: Painted):
        self.state += event.colour is Colour.RED

    @on(Paint)
    def paint(self, msg):
        self.persist(Painted(msg.colour))
        self.jobs.start("dry", Dry())
        return self.state

    @job(Dry)
    async def dry(self, request, run):
        dried.append(self.state)

    @on(Local)
    def local(self, msg):
        return self.state
"""


def test_handlers_events_and_jobs_accept_classes_that_were_defined_again(monkeypatch):
    notebook = types.ModuleType("notebook")
    monkeypatch.setitem(sys.modules, "notebook", notebook)
    notebook.dried = []
    exec(CELL, vars(notebook))
    wall_class, old_message = notebook.Wall, notebook.Paint(notebook.Colour.RED)

    def setup(system):
        system.cluster.singleton.start(type_name="wall", actor=wall_class)

    with World(1, "a b", settings=Settings(protection="none"), setup=setup) as world:
        wall = world.until_all_up().client("web").singleton("wall")

        def ask(message):
            reply = world.run(wall.ask(message, 60), node="web")
            world.run_for(s=1)
            return reply

        assert ask(old_message) == 1
        exec(CELL, vars(notebook))
        assert ask(notebook.Paint(notebook.Colour.RED)) == 2
        assert ask(old_message) == 3
        world.leave("a")
        world.run_for(s=10)
        assert ask(notebook.Paint(notebook.Colour.RED)) == 4
        local = world.spawn(wall_class, persistence_id="local", node="b")
        assert world.run(local.ask(notebook.Local()), node="b") == 0
    assert notebook.dried == [1, 2, 3, 4]
