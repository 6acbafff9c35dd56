"""A depot with a bad period in its history, and the command that undoes it."""

import pytest

from node.testkit import World
from tests.node.operations.parcels import PARCELS, UNDO, Depot

MORE = """
    @command
    def add(self, grams: int) -> None:
        self.state.grams += grams

    @command
    def drop(self, key: str) -> None:
        self.notes.pop(key, None)

    @command
    def wipe(self) -> None:
        self.notes.clear()

    @command(name="tare")
    def zero(self) -> None:
        self.state.grams = 0

    @command
    def await_weight(self, grams: int) -> None:
        self.lines.publish("waiting")
        self.weighed.start("weighed", grams)

    @job
    async def weighed(self, run: Run, grams: int) -> None:
        await run.wait("weight", lambda: self.state.grams == grams, None)
        await run.step("scan", run.commit, self.scan.message())

    lines = Feed[str]()

    @query
    def noted(self) -> tuple[int, dict[str, str]]:
        return len(self.notes), {key: each.user for key, each in self.notes.items()}

starts = []
"""
SOURCE = PARCELS.replace("\nstarts = []\n", MORE)

FUNCTIONS = """
def hundredth(state: Details, before: Details, after: Details) -> Details:
    state.grams -= (after.grams - before.grams) * 99 // 100
    return state

def lighten(state: Details) -> Details:
    state.grams %= 495
    return state

def with_new(state: Details, before: Details | None, after: Details) -> Details:
    return hundredth(state, before or Details(), after)
"""


@pytest.fixture
def depot(request, tmp_path, monkeypatch, capsys):
    with World(seed=1, nodes=getattr(request, "param", "a")) as world:
        made = Depot(world, tmp_path, monkeypatch, capsys)
        (tmp_path / "undo.py").write_text(UNDO + FUNCTIONS)
        made.deploy(SOURCE)
        for name in ("ann", "bob", "cy"):
            made.call(name, "reweigh", 7)
        yield made


def undo(depot, since, until, methods, *more, code=0):
    flags = [word for each in methods.split() for word in ("--method", each)]
    period = "--since", since, "--until", until, *flags
    return depot.run("state", "repair", depot.name("").type_name, *more, *period, code=code)
