"""`World.deploy` runs the code of a whole checkout, and each node keeps that of its own."""

import importlib
import sys

import pytest

from node import MessageError
from node.serialization.messages import message_class
from node.testkit import World, WorldError

ORDERS = """
from __future__ import annotations
from dataclasses import dataclass
from node import DomainError, Entity, Run, command, job, query
from {package}prices import STEP
lazy from {package}lazy import STEP as DEFERRED

@dataclass
class Total:
    cents: int = 0

class Refused(DomainError):
    pass

class Order(Entity[Total], name="checkouts.order"):
    @command
    def add(self) -> Total:
        self.state.cents += STEP
        return self.state

    @query
    def versions(self) -> list[int]:
        import {package}lazy
        return [STEP, DEFERRED, {package}lazy.STEP]

    @query
    def refuse(self) -> None:
        raise Refused
"""
APP = """
from {package}orders import Order, Refused, Total

def setup(system):
    system.host(Order)
"""
# The folder of the modules, their package, the deployed path, and the empty files.
LAYOUTS = {
    "package": ("shop", "shop.", "shop/app.py", "shop/__init__.py"),
    "folder": ("shop", "shop.", "shop/__init__.py", ""),
    "src": ("src/shop", "shop.", "src/shop/app.py", "src/shop/__init__.py"),
    "script": ("src/shop", "shop.", "bin/serve.py", "src/shop/__init__.py pyproject.toml"),
    "flat": ("", "", "app.py", ""),
    "no init": ("shop", "shop.", "shop/app.py", ""),
    "namespace": (
        "src/acme/shop",
        "acme.shop.",
        "src/acme/shop/app.py",
        "src/acme/shop/__init__.py",
    ),
}
NAMES = ("acme", "app", "fakes", "lazy", "orders", "prices", "rates", "shop")


def write(checkout, step, layout="package", **changed):
    """Write a release, and return what to deploy."""
    folder, package, entry, empty = LAYOUTS[layout]
    sources = {"orders": ORDERS, "prices": f"STEP = {step}", "lazy": f"STEP = {step}"} | changed
    files = {f"{folder}/{name}.py".lstrip("/"): text for name, text in sources.items()}
    for name, text in ({entry: APP} | files | dict.fromkeys(empty.split(), "")).items():
        (checkout / name).parent.mkdir(parents=True, exist_ok=True)
        (checkout / name).write_text(text.replace("{package}", package))
    return checkout / entry.removesuffix("/__init__.py")


def imported():
    return {name: sys.modules[name] for name in sys.modules if name.partition(".")[0] in NAMES}


@pytest.fixture(autouse=True)
def own_imports(monkeypatch):
    """Undo what a test imports by itself."""
    from node.serialization import domain_errors, messages

    for name in imported():
        monkeypatch.delitem(sys.modules, name)
    yield
    for name in imported():
        del sys.modules[name]
    for table in (messages._by_name, domain_errors._by_name):
        for name, cls in list(table.items()):
            if cls.__module__.partition(".")[0] in NAMES:
                del table[name]


def order(world, app, entity_id="1", node=0):
    return world.system(node).entities(app.Order)[entity_id]


def add(world, app):
    total = world.run(order(world, app).add())
    assert type(total) is app.Total
    return total.cents


@pytest.mark.parametrize("is_imported", [False, True])
@pytest.mark.parametrize("layout", LAYOUTS)
def test_a_deploy_and_a_rollback_run_their_own_checkouts(
    layout, is_imported, tmp_path, monkeypatch
):
    old, new = write(tmp_path / "v1", 1, layout), write(tmp_path / "v2", 10, layout)
    folder, package, *_ = LAYOUTS[layout]
    if is_imported:  # as a test imports the checkout that it is part of
        monkeypatch.syspath_prepend(tmp_path / "v2" / ("src" if "src" in folder else ""))
        for name in ("orders", "lazy"):
            importlib.import_module(package + name)
    before = imported(), list(sys.path), list(sys.meta_path), message_class("checkouts.order.add")
    with World(seed=1, nodes="a") as world:
        for source, step, total in [(old, 1, 1), (new, 10, 11), (old, 1, 12)]:
            app = world.deploy(source)
            assert add(world, app) == total
            assert world.run(order(world, app).versions()) == [step] * 3
            with pytest.raises(app.Refused):
                world.run(order(world, app).refuse())
    after = imported(), sys.path, sys.meta_path, message_class("checkouts.order.add")
    assert (before[3] is not None) == is_imported
    assert {name: after[0][name] for name in before[0]} == before[0]
    assert after[1:] == before[1:]
    assert is_imported or after[0] == {}
    if is_imported:
        assert eval(f"{package}lazy.STEP", dict(sys.modules)) == 10


def test_a_name_is_looked_up_on_the_current_path(tmp_path, monkeypatch):
    with World(seed=1, nodes="a") as world:
        for release, step, total in [("v1", 1, 1), ("v2", 10, 11)]:
            write(tmp_path / release, step)
            monkeypatch.syspath_prepend(tmp_path / release)
            assert add(world, world.deploy("shop.app")) == total


@pytest.mark.parametrize("is_on_the_path", [False, True])
def test_files_that_are_rewritten_in_place_are_loaded_again(is_on_the_path, tmp_path, monkeypatch):
    monkeypatch.setattr(sys, "dont_write_bytecode", False)
    if is_on_the_path:
        monkeypatch.syspath_prepend(tmp_path)
    with World(seed=1, nodes="a") as world:
        assert [add(world, world.deploy(write(tmp_path, step))) for step in (1, 2, 4)] == [1, 3, 7]
    with World(seed=1, nodes="a") as world:
        assert add(world, world.deploy(write(tmp_path, 8))) == 8


def test_a_change_of_a_module_that_was_imported_late_is_noticed(tmp_path, monkeypatch):
    source = write(tmp_path, 1)
    monkeypatch.syspath_prepend(tmp_path)
    with World(seed=1, nodes="a") as world:
        assert world.run(order(world, world.deploy(source)).versions()) == [1, 1, 1]
        (source.parent / "lazy.py").write_text("STEP = 2")
        assert world.run(order(world, world.deploy(source)).versions()) == [1, 2, 2]


def test_the_tests_own_checkout_keeps_its_patches(tmp_path, monkeypatch):
    source = write(tmp_path, 1)
    monkeypatch.syspath_prepend(tmp_path)
    with World(seed=1, nodes="a") as world:
        monkeypatch.setattr("shop.orders.STEP", 5)
        assert [add(world, world.deploy(each)) for each in (source, "shop.app")] == [5, 10]


@pytest.mark.parametrize(
    ("step", "new", "added"),
    [(1, {}, 5), (10, {}, 10), (1, {"rates": ""}, 1)],
    ids=["same", "changed", "new module"],
)
def test_an_installed_copy_of_a_checkout_keeps_its_patches(step, new, added, tmp_path, monkeypatch):
    write(tmp_path / "site-packages", 1)
    write(tmp_path / "repository/src", step, **new)
    (tmp_path / "repository/.git").mkdir()
    (tmp_path / "repository/tests").mkdir()
    (source := tmp_path / "repository/tests/v1.py").write_text(APP.format(package="shop."))
    monkeypatch.syspath_prepend(tmp_path / "site-packages")
    monkeypatch.setattr("shop.orders.STEP", 5)
    with World(seed=1, nodes="a") as world:
        assert add(world, world.deploy(source)) == added


def test_modules_outside_the_checkout_are_shared_and_its_siblings_are_not(tmp_path, monkeypatch):
    (tmp_path / "fakes.py").write_text("loaded = []")
    monkeypatch.syspath_prepend(tmp_path)
    prices = "import fakes\nfrom rates import STEP\nfakes.loaded.append(STEP)"
    with World(seed=1, nodes="a") as world:
        for step in (1, 10):
            source = write(tmp_path / f"v{step}", 0, prices=prices)
            (tmp_path / f"v{step}/rates.py").write_text(f"STEP = {step}")
            world.deploy(source)
    assert (sys.modules["fakes"].loaded, "rates" in sys.modules) == ([1, 10], False)


def test_a_repository_has_its_libraries_where_the_tests_has_them(tmp_path, monkeypatch):
    for step in (1, 10):
        write(tmp_path / f"v{step}/services", 0, prices="from rates import STEP")
        for folder in (".git", "libraries"):
            (tmp_path / f"v{step}" / folder).mkdir()
        (tmp_path / f"v{step}/libraries/rates.py").write_text(f"STEP = {step}")
    for folder in ("services", "libraries"):
        monkeypatch.syspath_prepend(tmp_path / "v10" / folder)
    with World(seed=1, nodes="a") as world:
        assert add(world, world.deploy(tmp_path / "v1/services/shop/app.py")) == 1
        assert add(world, world.deploy("shop.app")) == 11
        (tmp_path / "v10/libraries/rates.py").write_text("STEP = 100")
        assert add(world, world.deploy("shop.app")) == 111


@pytest.mark.parametrize("is_imported", [False, True])
def test_each_node_runs_its_own_release_during_a_rolling_deploy(is_imported, tmp_path, monkeypatch):
    watcher = """
import asyncio, fakes
from shop.orders import Order, Refused, Total
from shop.prices import STEP

async def watch(system):
    for number in range(10_000):
        await asyncio.sleep(0.05)
        if fakes.is_rolling:
            from shop import lazy
            total = await system.entities(Order)[f"{system.settings.name}{STEP}-{number}"].add()
            fakes.seen.add((STEP, lazy.STEP, type(total) is Total, total.cents))

async def setup(system):
    system.host(Order)
    task = asyncio.create_task(watch(system))
    task.add_done_callback(lambda _: task.cancelled() or fakes.seen.add(repr(task.exception())))
    yield
    task.cancel()
"""
    (tmp_path / "fakes.py").write_text("is_rolling = False\nseen = set()")
    monkeypatch.syspath_prepend(tmp_path)
    fakes = importlib.import_module("fakes")
    old, new = (write(tmp_path / f"v{step}", step, app=watcher) for step in (1, 10))
    if is_imported:
        monkeypatch.syspath_prepend(tmp_path / "v1")
        old = importlib.import_module("shop.app")
    with World(seed=1, nodes="a b c d", setup=old if is_imported else None) as world:
        if not is_imported:
            world.deploy(old)
        world.until_all_up()
        fakes.is_rolling = True
        world.deploy(new, rolling=True)
        world.run_for(s=1)
        assert world.failures == []
    # Callers of both releases have reached hosts of both.
    assert fakes.seen == {(own, own, True, host) for own in (1, 10) for host in (1, 10)}


def test_a_rolling_deploy_migrates_the_state(tmp_path):
    upgrade = "def double(old: Old) -> Total:\n    return Total(old.cents * 2)\n\nclass Refused"
    migrated = ORDERS.replace(
        "class Refused", f"@dataclass\nclass Old:\n    cents: int = 0\n{upgrade}"
    )
    migrated = migrated.replace('.order"', '.order", upgrades=[double]')
    old, new = write(tmp_path / "v1", 1), write(tmp_path / "v2", 10, orders=migrated)
    for _ in range(2):  # the first world leaves no version behind
        with World(seed=1, nodes="a b") as world:
            assert add(world, world.deploy(old)) == 1
            assert add(world, world.deploy(new, rolling=True)) == 12


def test_a_class_can_move_and_the_old_module_is_gone(tmp_path, monkeypatch):
    old = write(tmp_path / "v1", 1)
    new = write(tmp_path / "v2", 10, sales=ORDERS, app=APP.replace("orders", "sales"))
    (new.parent / "orders.py").unlink()
    monkeypatch.syspath_prepend(tmp_path / "v1")
    with World(seed=1, nodes="a b") as world:
        assert add(world, world.deploy(old)) == 1
        assert add(world, world.deploy(new, rolling=True)) == 11
        with pytest.raises(ModuleNotFoundError):
            importlib.import_module("shop.orders")


def test_the_tests_own_setup_can_follow_another_checkout(tmp_path, monkeypatch):
    old = write(tmp_path / "v1", 1)
    write(tmp_path / "v2", 10)
    monkeypatch.syspath_prepend(tmp_path / "v2")
    own = importlib.import_module("shop.app")
    with World(seed=1, nodes="a") as world:
        assert add(world, world.deploy(old)) == 1
        world.deploy(own.setup)
        assert add(world, own) == 11


def test_a_returned_module_can_be_deployed_again(tmp_path):
    with World(seed=1, nodes="a") as world:
        old = world.deploy(write(tmp_path / "v1", 1))
        for again in (old, old.setup, [old.Order]):
            world.deploy(write(tmp_path / "v2", 10))
            world.deploy(again)
            assert world.run(order(world, old).versions()) == [1, 1, 1]


def test_an_error_of_the_deployed_module_keeps_its_wire_name(tmp_path):
    source = write(tmp_path, 1, "flat", app=ORDERS)
    with World(seed=1, nodes="a") as world:
        assert [world.deploy(source).Refused._wire_name for _ in range(2)] == ["app.Refused"] * 2


@pytest.mark.parametrize(
    ("changed", "error"),
    [
        ({"prices": "STEP ="}, SyntaxError),
        ({"again": ORDERS, "app": APP + "import shop.again"}, MessageError),
    ],
)
def test_a_release_that_cannot_be_loaded_leaves_the_nodes_running(changed, error, tmp_path):
    with World(seed=1, nodes="a") as world:
        old = world.deploy(write(tmp_path / "v1", 1))
        with pytest.raises(error):
            world.deploy(write(tmp_path / "v2", 10, **changed))
        assert world.run(order(world, old).versions()) == [1, 1, 1]


def test_a_revision_or_a_checkouts_folder_is_refused_with_the_remedy(tmp_path):
    write(tmp_path, 1)
    with World(seed=1, nodes="a") as world:
        for source in ("HEAD~1", "v1.2", "origin/main", "absent.app", "", tmp_path):
            with pytest.raises(WorldError, match="git worktree add"):
                world.deploy(source)
