"""Names of modules in strings, which a move would leave wrong without any error."""

import ast
import pkgutil
import re

from node.actors.flow import deadlocks
from node.client import permissions
from node.operations.work import work
from node.testkit import skipping
from tests.style.sources import ROOT, WHEEL_PACKAGES, files, tree

PREFIXES = (
    *skipping._HOUSEKEEPING,
    *skipping._LIBRARIES,
    *deadlocks._WAITING_MODULES,
    *permissions._WORKLOADS,
    *work._RUNTIME,
)


def current_name(name):
    found = pkgutil.resolve_name(name)
    if hasattr(found, "__qualname__"):
        return f"{found.__module__}.{found.__qualname__}"
    return found.__name__


def test_each_name_is_the_current_one_of_a_module_or_function():
    names = [each.removesuffix(".") for each in PREFIXES]
    assert [current_name(each) for each in names] == names


def test_each_package_names_only_files_that_exist():
    missing = []
    for path in files(*WHEEL_PACKAGES):
        if path.name == "__init__.py":
            named = re.findall(r"`([\w/]+(?:\.py|/))`", ast.get_docstring(tree(path)))
            if not all((ROOT / path.parent / each).exists() for each in named):
                missing.append(str(path))
    assert missing == []
