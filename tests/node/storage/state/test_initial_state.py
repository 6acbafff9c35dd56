"""Actors that start from the same objects do not see each other's changes."""

import threading
from dataclasses import dataclass, field
from types import SimpleNamespace

import pytest
from pydantic import BaseModel

from node import Entity, PersistentEntity, command, message
from node.testkit import World


@message("initial.added")
class Added:
    name: str


@dataclass(frozen=True, slots=True)
class Frozen:
    names: list[str]


class Model(BaseModel):
    names: list[str]


def add_to_two(cls, *args):
    with World(seed=1, nodes="a", setup=lambda system: system.host(cls, *args)) as world:
        users = world.until_all_up().system().entities(cls)
        return [world.run(users[name].add(name)) for name in ("ann", "bob")]


@pytest.mark.parametrize("base", [Entity, PersistentEntity])
@pytest.mark.parametrize("is_nested", [False, True])
@pytest.mark.parametrize(
    ("annotation", "wrap", "names_of"),
    [
        (list[str], lambda names: names, lambda state: state),
        (dict[str, list[str]], lambda names: {"k": names}, lambda state: state["k"]),
        (tuple[int, list[str]], lambda names: (1, names), lambda state: state[1]),
        (Frozen, Frozen, lambda state: state.names),
        (Model, lambda names: Model.model_construct(names=names), lambda state: state.names),
    ],
)
def test_shared_defaults_are_copied(base, is_nested, annotation, wrap, names_of):
    class User(base[annotation], name="initial"):
        def __init__(self, entity_id, defaults):
            self.state = wrap(names_of(defaults)) if is_nested else defaults

        def apply(self, event):
            names_of(self.state).append(event.name)

        @command
        def add(self, name: str) -> list[str]:
            (self.apply if base is Entity else self.persist)(Added(name))
            return names_of(self.state)

    defaults = wrap(["all"])
    assert add_to_two(User, defaults) == [["all", "ann"], ["all", "bob"]]
    assert names_of(defaults) == ["all"]


def test_what_a_default_factory_or_pre_start_shares_is_copied():
    first, second = [], ["all"]

    @dataclass
    class Lists:
        one: list[str] = field(default_factory=lambda: first)
        other: list[str] | None = None

    class User(Entity[Lists], name="initial-factory"):
        def pre_start(self):
            self.state.other = second

        @command
        def add(self, name: str) -> list[str]:
            self.state.one.append(name)
            self.state.other.append(name)
            return self.state.one + self.state.other

    assert add_to_two(User)[1] == ["bob", "all", "bob"]


def test_views_aliases_and_services_of_a_constructor_stay_attached():
    class User(PersistentEntity, name="initial-views"):
        snapshot_every = None

        def __init__(self, entity_id, defaults, lock):
            self.state = SimpleNamespace(own=[], shared=defaults, lock=lock)
            self.view = SimpleNamespace(append=self.state.own.append)
            self.alias = self.state.shared

        def apply(self, event):
            self.view.append(event.name)
            self.alias.append(event.name)

        @command
        def add(self, name: str) -> list[str]:
            assert self.state.lock is lock
            self.persist(Added(name))
            return self.state.own + self.state.shared

    lock = threading.Lock()
    assert add_to_two(User, [], lock) == [["ann", "ann"], ["bob", "bob"]]
