"""Warnings about the application's code, in the dashboard's document."""

from node.operations.reports.texts import unquoted_document
from node.testkit import World
from tests.node.operations.reports.viewers import Viewer


def test_equal_warnings_of_members_are_listed_once_and_in_full():
    text = "may raise DomainError: pass key="
    with World(seed=1, nodes="a b") as world:
        viewer = Viewer(world.until_all_up(), "a")
        for name in "abb":
            world.system(name).runtime.diagnostics.warn("Till.add", text)
        document = unquoted_document(viewer.read())
        members = sorted(world[name].address for name in "ab")
        assert document["warnings"] == [{"subject": "Till.add", "advice": text, "members": members}]
        assert not document["has_more_warnings"]


def test_warnings_beyond_the_limit_are_announced():
    with World(seed=1, nodes="a b") as world:
        viewer = Viewer(world.until_all_up(), "a")
        for number in range(126):
            world.system("b").runtime.diagnostics.warn(f"Till.add{number}", "pass key=")
        document = viewer.read()
        assert len(document["warnings"]) == 125
        assert document["has_more_warnings"]
