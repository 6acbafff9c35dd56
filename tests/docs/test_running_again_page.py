"""The example of docs/running-again.md runs."""

from node.testkit import World
from tests.docs.pages import load


def test_an_interrupted_command_charges_one_credit():
    page = load("docs/running-again.md")
    with World(1, "a", setup=page, interrupt=True) as world:
        system = world.until_all_up().system("a")
        world.run(system.entities(page.Chat)["ann"].say("why?"))
        (entry,) = world.run(system.journal.read("credits")).entries
        assert entry.event.state == 1
