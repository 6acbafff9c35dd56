"""Code that recognises a frame or timer by a module's name would miss a move without an error."""

import pkgutil

from node.actors.flow import deadlocks
from node.client import permissions
from node.monitoring.inspection import work
from node.testkit import skipping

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
