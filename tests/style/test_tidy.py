"""Code rules that ruff does not check: purity, import cycles, lazy imports and docstrings."""

from __future__ import annotations

import ast
import graphlib
from collections.abc import Iterator
from pathlib import Path

from tests.style.sources import (
    PURE,
    ROOT,
    TOP_LEVEL_PACKAGES,
    WHEEL_PACKAGES,
    files,
    imported,
    imported_at_start,
    runtime_imports,
    tree,
)

# State machines receive the time and their random generator as arguments, and perform no I/O.
BANNED_IN_PURE = frozenset(
    [
        "aiohttp",
        "asyncio",
        "concurrent",
        "ctypes",
        "datetime",
        "http",
        "kubernetes_asyncio",
        "logging",
        "msgpack",
        "multiprocessing",
        "os",
        "prometheus_client",
        "rich",
        "secrets",
        "select",
        "selectors",
        "signal",
        "socket",
        "ssl",
        "subprocess",
        "threading",
        "time",
        "urllib",
        "uuid",
        "uvloop",
        "zmq",
    ]
)
HEAVY = frozenset({"aiohttp", "kubernetes_asyncio", "prometheus_client", "rich"})
HEAVY_MODULES = {
    "lease.etcd": Path("lease/etcd.py"),
    "lease.etcd_client": Path("lease/etcd_client.py"),
    "lease.connections.http_pool": Path("lease/connections/http_pool.py"),
    "lease.kubernetes": Path("lease/kubernetes.py"),
    "node.cli.status": Path("node/cli/status.py"),
    "node.entity_stores.etcd": Path("node/entity_stores/etcd.py"),
    "node.management.app": Path("node/management/app.py"),
    "node.management.server": Path("node/management/server.py"),
}
"""Modules that import a heavy package at load time, and so must be imported lazily themselves."""
BANNED_CALLS = ("hash", "Random", "random.Random")


def test_state_machines_import_no_io_modules() -> None:
    """State machines import no event loop, socket, clock, log or process module."""
    breaches = [
        f"{path}:{line} imports {name}"
        for path in files(*PURE)
        for name, line in imported(tree(path))
        if name.split(".")[0] in BANNED_IN_PURE
    ]
    assert_none(breaches)


def test_state_machines_use_only_injected_randomness() -> None:
    """State machines use only the `random.Random` they are given, and never `hash`."""
    breaches = [
        f"{path}:{line} {what}" for path in files(*PURE) for what, line in _unseeded(tree(path))
    ]
    assert_none(breaches)


def test_heavy_packages_are_imported_lazily() -> None:
    breaches = [
        f"{path}:{line} imports {name}"
        for path in files(*WHEEL_PACKAGES)
        for name, line in imported_at_start(tree(path))
        if path not in HEAVY_MODULES.values()
        and (
            name.split(".")[0] in HEAVY
            or any(name == heavy or name.startswith(f"{heavy}.") for heavy in HEAVY_MODULES)
        )
    ]
    assert_none(breaches)


def test_tests_sleep_only_in_polling_loops() -> None:
    breaches = [
        f"{path}:{line}"
        for path in files("tests")
        for line in sorted(_sleeps_outside_loops(tree(path)))
    ]
    assert_none(breaches)


def test_public_definitions_have_docstrings() -> None:
    """A method is exempt if another class documents its name: it may implement that class, which
    a protocol does not show, or do the work behind it."""
    documented = {
        method.name
        for path in files(*WHEEL_PACKAGES)
        for owner in tree(path).body
        if isinstance(owner, ast.ClassDef)
        for method in _public_definitions(owner)
        if ast.get_docstring(method)
    }
    missing = [
        f"{path}:{line} {name}"
        for path in files(*WHEEL_PACKAGES)
        for name, line in _undocumented(tree(path), documented)
    ]
    assert_none(missing)


def test_modules_import_no_cycle_except_for_types() -> None:
    """The layers in `pyproject.toml` keep a cycle for types within its package."""
    modules = {
        ".".join(path.with_suffix("").parts).removesuffix(".__init__"): path
        for path in files(*WHEEL_PACKAGES)
    }
    graph = {}
    for name, path in modules.items():
        graph[name] = set()
        for node in runtime_imports(tree(path)):
            if isinstance(node, ast.Import):
                graph[name].update(alias.name for alias in node.names)
            elif isinstance(node, ast.ImportFrom):  # it may name modules of a package
                named = (f"{node.module}.{alias.name}" for alias in node.names)
                graph[name].update(each if each in modules else node.module for each in named)
    assert "node.actors.cell" in graph["node.actors.runtime"]
    graphlib.TopologicalSorter(graph).prepare()  # its error lists the cycle


def test_no_class_derives_from_cell() -> None:
    derived = [
        f"{path}:{node.lineno} {node.name}"
        for path in files("node")
        for node in ast.walk(tree(path))
        if isinstance(node, ast.ClassDef)
        and any(ast.unparse(base).split(".")[-1] == "Cell" for base in node.bases)
    ]
    assert_none(derived)


def test_top_level_packages_are_the_expected_ones() -> None:
    found = {path.parent.name for path in ROOT.glob("*/__init__.py")}
    assert found == set(TOP_LEVEL_PACKAGES)


def assert_none(found: list[str]) -> None:
    """Fail with the whole list, one finding per line."""
    assert not found, "\n".join(["", *found])


def _sleeps(module: ast.AST) -> set[int]:
    return {
        node.lineno
        for node in ast.walk(module)
        if isinstance(node, ast.Attribute) and ast.unparse(node) == "time.sleep"
    }


def _sleeps_outside_loops(module: ast.Module) -> set[int]:
    polls = [_sleeps(node) for node in ast.walk(module) if isinstance(node, ast.While)]
    return _sleeps(module).difference(*polls)


def _unseeded(module: ast.Module) -> Iterator[tuple[str, int]]:
    for node in ast.walk(module):
        if isinstance(node, ast.ImportFrom) and node.module == "random":
            for alias in node.names:
                if alias.name != "Random":
                    yield f"random.{alias.name}", node.lineno
        if (
            isinstance(node, ast.Attribute)
            and isinstance(node.value, ast.Name)
            and node.value.id == "random"
            and node.attr != "Random"
        ):
            yield f"random.{node.attr}", node.lineno
        if isinstance(node, ast.Call) and ast.unparse(node.func) in BANNED_CALLS:
            yield f"calls {ast.unparse(node.func)}", node.lineno


def _undocumented(module: ast.Module, methods: set[str]) -> Iterator[tuple[str, int]]:
    if not (ast.get_docstring(module) or "").strip(". "):
        yield "the module", 1
    for node in _public_definitions(module):
        if ast.get_docstring(node) is None and (node in module.body or node.name not in methods):
            yield node.name, node.lineno


Definition = ast.ClassDef | ast.FunctionDef | ast.AsyncFunctionDef


def _public_definitions(owner: ast.Module | ast.ClassDef) -> Iterator[Definition]:
    """Yield the public classes, functions and methods that need a docstring. Overloads, overrides
    and protocol methods without a body are documented where they are implemented."""
    for node in owner.body:
        if not isinstance(node, Definition) or node.name.startswith("_"):
            continue
        if any(
            ast.unparse(decorator) in ("overload", "override") for decorator in node.decorator_list
        ):
            continue
        if ast.unparse(node.body[0]) != "...":
            yield node
        if isinstance(node, ast.ClassDef):
            yield from _public_definitions(node)
