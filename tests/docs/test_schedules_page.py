"""The examples of docs/state.md run. `test_procedures.py` deploys the renamed schedule."""

from datetime import UTC, datetime

import pytest

from node import query
from node.testkit import World
from tests.docs.pages import blocks, load, markers, type_check

PAGE = "docs/state.md"


@pytest.fixture(scope="module")
def page():
    return load(PAGE, "cron", "monthly")


def test_every_example_is_covered():
    assert markers(PAGE, "python") == ["cron", "monthly", "rename-schedule"]


def test_each_day_closes_at_two_in_berlin(page):
    class Readable(page.Closing):
        @query
        def days(self) -> list[datetime]:
            return self.state

    with World(1, "a", setup=Readable) as world:
        world.until_all_up().skip(2 * 86_400)
        days = world.run(world.system().singleton(Readable).days())
    assert [f"{day:%H:%M%z}" for day in days] == ["02:00+0200"] * 2


def test_a_membership_of_the_31st_renews_in_every_month(page, capsys):
    start = datetime(2027, 1, 31, tzinfo=UTC)
    with World(1, "a", setup=page.Membership, wall_time=start) as world:
        membership = world.until_all_up().system().entities(page.Membership)["ann"]
        world.run(membership.join("Europe/Berlin"))
        for due in ("2027-02-28T08:59+01:00", "2027-03-31T08:59+02:00"):
            world.skip(datetime.fromisoformat(due) - world.wall_time)
            assert capsys.readouterr().out == ""
            world.skip(120)
            assert capsys.readouterr().out == f"charging ann/{due[:7]}\n"


@pytest.mark.slow
def test_the_examples_are_typed(tmp_path):
    type_check(tmp_path, "\n\n".join(blocks(PAGE, "python")))
