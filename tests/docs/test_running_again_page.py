"""The examples of docs/running-again.md run."""

from node.testkit import World
from tests.docs.pages import load


def test_the_examples_run():
    page = load("docs/running-again.md")
    page.test_a_question_costs_one_credit()
    with World(1, "a", setup=page, interrupt=True) as world:
        system = world.until_all_up().system("a")
        world.run(system.entities(page.Plan)["ann"].renew())
        assert world.run(system.entities(page.Credits)["ann"].spent()) == 100
