"""Class statements, and the modules that stand for a setup."""

from __future__ import annotations

import dataclasses
import functools
import sys
import types
from dataclasses import dataclass

import pytest

import node
from node import Entity, SettingsError, Singleton, command, query
from node.cli.application import ApplicationError, load_application
from node.methods.hosting import setup_of
from node.serialization.registry import wire_name
from node.testkit import World
from tests.node.methods.app import Purse

NAMES = {
    name: getattr(node, name) for name in ("command", "query", "job", "Entity", "DurableActor")
}
NAMED = "Entity[int], name='mistaken'"
LAZY = """
__all__ = ["Lazy"]
def __getattr__(name):
    if name != "Lazy":
        raise AttributeError(name)
    {}
"""


def logged(method):
    return functools.wraps(method)(lambda *args, **kwargs: method(*args, **kwargs))


@pytest.fixture
def module_of(monkeypatch):
    def build(source):
        module = types.ModuleType("declared")
        monkeypatch.setitem(sys.modules, "declared", module)
        vars(module).update(NAMES, Purse=Purse, logged=logged)
        exec(source, vars(module))
        return module

    return build


@pytest.mark.parametrize(
    ("bases", "body", "text"),
    [
        (NAMED, "@command|def f(self, x) -> int: ...", "x has no annotation"),
        (NAMED, "@command|def f(self): ...", "no type for its reply"),
        (NAMED, "@command|def f(self, *x: int) -> int: ...", "x cannot be sent by name"),
        (NAMED, "@command|def f(self, x: list = []) -> int: ...", "mutable default"),
        (NAMED, "@command|def f(self, idempotency_key: str) -> int: ...", "reserved name"),
        (NAMED, "@command(key='y')|def f(self, x: str) -> int: ...", "key= names 'y'"),
        (NAMED, "@query(former={'x': 'y'})|def f(self, x: str) -> int: ...", "former= names 'y'"),
        (NAMED, "@command('g')|def f(self) -> int: ...", "keyword options"),
        (NAMED, "@command|def f(self) -> int: yield", "generator"),
        (NAMED, "@query|async def f(self) -> int: ...", "A.f .*plain def"),
        (NAMED, "@query|def state(self) -> int: ...", "A.state hides"),
        (NAMED, "@query|def jobs(self) -> int: ...", "A.jobs hides"),
        (NAMED, "@job|def f(self, x: int, run): ...", r"f\(self, run"),
        (NAMED, "@logged|@query|def f(self) -> int: ...", "move @query above"),
        (NAMED, "@job|def f(self, run): ...|@job(name='f')|def g(self, run): ...", "mistaken.f"),
        ("Entity[int], shard_count=3", "pass", "pass name="),
        ("DurableActor[int]", "@query|def f(self) -> int: ...", "derive its class from Entity"),
        ("Purse", "def total(self) -> int: ...", "decorate it with @query"),
        ("Purse", "@command|def total(self) -> int: ...", "differs from Purse.total"),
        ("Purse", "@command|def add(self, cents: int) -> int: ...", "differs from Purse.add"),
    ],
)
def test_a_mistake_fails_the_class_statement(module_of, bases, body, text):
    with pytest.raises(TypeError, match=text):
        module_of(f"class A({bases}):|{body}".replace("|", "\n    "))


def test_types_share_the_methods_of_a_base_and_use_local_classes():
    @dataclass
    class Step:
        size: int

    class Counting:
        @command
        @logged
        async def step(self, step: Step) -> Step:
            self.state += step.size
            return Step(self.state)

    class Many(Counting, Entity[int], name="many", shard_count=2):
        @query(name="legacy.many-name")
        def subscribe(self, name: str) -> str:
            return name

    class One(Counting, Singleton[int], name="just-one"):
        pass

    calls = Many.step.message(Step(1)), One.step.message(Step(1)), Many.subscribe.message("")
    names = [wire_name(type(each)) for each in calls]
    assert names == ["many.step", "just-one.step", "legacy.many-name"]
    with World(1, "a", setup=[Many, One]) as world:
        client = world.until_all_up().client("web")
        assert world.run(client.entities(Many)["x"].step(Step(2)), node="web") == Step(2)
        assert world.run(client.singleton(One).step(Step(3)), node="web") == Step(3)
        assert world.run(client.entities(Many)["x"].subscribe("own"), node="web") == "own"


@pytest.mark.parametrize(
    ("source", "hosted"),
    [
        ("class A(Entity[int], name='a'): pass", ["A"]),
        ("class A(Entity[int]): pass\nclass B(A, name='b'): pass", ["B"]),
        ("class A(Entity[int], name='a'): pass\nclass B(A, name='b'): pass", ["A", "B"]),
        ("class A(Entity[int], name='a'): pass\nclass B(A): pass", ["B"]),
        ("__all__ = ['Purse']", ["Purse"]),
        ("__all__ = ['Purse', 'submodule']", ["Purse"]),
        (LAZY.format("from tests.node.methods.app import Purse; return Purse"), ["Purse"]),
        pytest.param(
            "lazy from tests.node.methods.app import Purse\n__all__ = ['Purse']",
            ["Purse"],
            marks=pytest.mark.asyncio_versions,
        ),
        ("class A(Purse): pass\ndef setup(system): system.host(Purse)", ["Purse"]),
    ],
)
def test_a_module_hosts_what_it_defines_or_exports(module_of, source, hosted):
    found = []
    setup_of(module_of(source))(types.SimpleNamespace(host=found.append))
    assert [cls.__name__ for cls in found] == hosted


@pytest.mark.parametrize(
    ("source", "text"),
    [
        ("", "nothing to run"),
        (LAZY.format("import no_such_module"), "'Lazy' in __all__.*no_such_module"),
        (LAZY.format("return logged.misspelled"), "'Lazy' in __all__.*misspelled"),
        ("class A(Entity[int]): pass", "A does not declare a type"),
        ("class A(Purse):\n def __init__(self, id, pool): ...", r"pool.*system.host\(A"),
    ],
)
def test_a_module_that_cannot_be_hosted_is_refused_before_the_start(module_of, source, text):
    module_of(source)
    with pytest.raises(ApplicationError, match=text):
        load_application("declared")
    with pytest.raises(SettingsError, match="MODULE"):
        load_application("declared.py")


def test_a_member_without_the_role_calls_the_type():
    class Remote(Entity[int], name="remote-one", role="back", shard_count=2):
        @query
        def host(self) -> str:
            return self.context.self.node.address

    class Roles(World):
        def settings_of(self, where):
            roles = ("back",) if self[where].name == "b" else ()
            return dataclasses.replace(super().settings_of(where), roles=roles)

    with Roles(1, "a b", setup=lambda it: it.settings.roles and it.host(Remote)) as world:
        remotes = world["a"].call(world.until_all_up().system("a").entities, Remote)
        assert world.run(remotes["x"].host()) == world["b"].address


def test_a_mixin_behind_the_base_class_may_have_methods_named_erase_and_exists():
    class Deletable:
        @command
        def erase(self) -> bool:
            self.state = -1
            return self.exists.inline()

        @query
        def exists(self) -> bool:
            return self.state >= 0

    class User(Entity[int], Deletable, name="deletable-user"):
        pass

    with World(1, "a", setup=[User]) as world:
        user = world.until_all_up().system("a").entities(User)["ann"]
        assert [world.run(call()) for call in (user.exists, user.erase, user.exists)] == [
            True,
            False,
            False,
        ]
