"""No module imports a test file: what tests share lives in a module named for its subject."""

import ast
import re
from pathlib import Path

import pytest

from tests.style.sources import files, tree

TEST_MODULE = re.compile(r"tests(?:\.\w+)*?\.test_\w+")


def named_modules(path, module):
    """Yield each dotted name that is imported, and each one that a string passes to a program."""
    for node in ast.walk(module):
        if isinstance(node, ast.Import):
            yield from (alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            package = path.parts[: -node.level] if node.level else ()
            source = ".".join(filter(None, (*package, node.module)))
            yield from (f"{source}.{alias.name}" for alias in node.names)
        elif isinstance(node, ast.Constant) and isinstance(node.value, str):
            yield from TEST_MODULE.findall(node.value)


def used_test_files(path, module, test_files):
    found = filter(None, map(TEST_MODULE.match, named_modules(path, module)))
    used = {Path(*each[0].split(".")).with_suffix(".py") for each in found}
    return (used & test_files) - {path}


def test_no_module_imports_a_test_file():
    test_files = {path for path in files("tests") if path.match("test_*.py")}
    breaches = [
        f"{path} uses {used}"
        for path in files("tests")
        for used in sorted(used_test_files(path, tree(path), test_files))
    ]
    assert not breaches, "\n".join(["Move the shared code to a helper module:", *breaches])


@pytest.mark.parametrize(
    ("code", "is_found"),
    [
        ("import tests.shop.test_carts", True),
        ("from tests.shop.test_carts import Cart", True),
        ("from tests.shop import test_carts as carts", True),
        ("from . import test_carts", True),
        ("from ..shop.test_carts import Cart", True),
        ("def setup():\n    from tests.shop.test_carts import Cart", True),
        ("flags = ['--app', 'tests.shop.test_carts:setup']", True),
        ("from tests.shop.contract import test_carts", False),
        ("program = 'from tests.shop.test_orders import Order'", False),
    ],
)
def test_each_form_of_import_is_found(code, is_found):
    carts = Path("tests/shop/test_carts.py")
    orders = Path("tests/shop/test_orders.py")
    used = used_test_files(orders, ast.parse(code), {carts, orders})
    assert used == ({carts} if is_found else set())
