"""Find and parse the project's Python files for the style tests."""

from __future__ import annotations

import ast
from collections.abc import Iterator
from functools import cache
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent.parent

WHEEL_PACKAGES = ("downing", "gossip", "lease", "node", "sharding", "singleton")
TOP_LEVEL_PACKAGES = (*WHEEL_PACKAGES, "bench", "tests")
FOLDERS = (*TOP_LEVEL_PACKAGES, "examples")

# The pure state machines and their supporting modules.
PURE = (
    "downing",
    "gossip",
    *(
        f"lease/{name}.py"
        for name in ("backoff", "effects", "errors", "events", "machine", "record", "settings")
    ),
    "sharding",
    "singleton",
    "node/client/channels.py",
    "node/client/watch.py",
    "node/control/core.py",
    "node/control/discovery/machine.py",
    "node/control/discovery/record.py",
    "node/storage/work/life_cycle.py",
)


@cache
def files(*folders: str) -> tuple[Path, ...]:
    """Python files of these folders (or single files), relative to the root, sorted."""
    found: list[Path] = []
    for folder in folders or FOLDERS:
        path = ROOT / folder
        if not path.exists():
            raise FileNotFoundError(f"{folder} does not exist: update the list that names it")
        found += [path] if path.suffix == ".py" else path.rglob("*.py")
    return tuple(sorted(path.relative_to(ROOT) for path in found))


@cache
def tree(path: Path) -> ast.Module:
    """The file's syntax tree."""
    return ast.parse((ROOT / path).read_text(), str(path))


def imported(module: ast.AST) -> Iterator[tuple[str, int]]:
    """Yield (dotted module, line) for each import below `module`."""
    for node in ast.walk(module):
        if isinstance(node, ast.Import):
            for alias in node.names:
                yield alias.name, node.lineno
        elif isinstance(node, ast.ImportFrom) and node.module is not None:
            yield node.module, node.lineno


def imported_at_start(module: ast.Module) -> Iterator[tuple[str, int]]:
    """Like `imported`, but skip imports inside functions and under `if TYPE_CHECKING`."""
    for node in runtime_imports(module, skipping=(ast.FunctionDef, ast.AsyncFunctionDef)):
        yield from imported(node)


def runtime_imports(module: ast.Module, skipping: tuple[type, ...] = ()) -> Iterator[ast.stmt]:
    """Yield the import statements outside `if TYPE_CHECKING` and the nodes of `skipping`."""
    waiting: list[ast.AST] = [module]
    while waiting:
        node = waiting.pop()
        if isinstance(node, (ast.Import, ast.ImportFrom)):
            yield node
        elif isinstance(node, ast.If) and _is_type_checking(node.test):
            waiting.extend(node.orelse)
        elif not isinstance(node, (ast.expr, *skipping)):
            waiting.extend(ast.iter_child_nodes(node))


def _is_type_checking(test: ast.expr) -> bool:
    return (isinstance(test, ast.Name) and test.id == "TYPE_CHECKING") or (
        isinstance(test, ast.Attribute) and test.attr == "TYPE_CHECKING"
    )


@cache
def functions(path: Path) -> set[str]:
    return {
        node.name
        for node in ast.walk(tree(path))
        if isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef)
    }
