"""A public class or exception stays in the module in which its release defined it.

Journals store that path for a step's exception, and for a result without an annotation. If the
path is gone, an exception comes back as its base class, and a result parks its job. An import that
is left in the old place is not enough, because the previous release does not know the new path.
"""

from __future__ import annotations

import ast
import functools
import inspect
import sys

import pytest

from tests.api import observed, promised, surface
from tests.api.intended import is_removed

pytestmark = pytest.mark.core

REMEDY = "journals store these paths: define each class in its old module, under its old name"


@pytest.fixture(scope="module")
def released():
    """Pairs of a class and the path that it had in the latest release."""
    reachable = observed.reachable_classes()
    paths = promised.released()["class_paths"]
    assert paths["node.WorkerError"] == "node.services.workers.errors:WorkerError"
    return [
        (reachable.get(name) or surface.resolve(name), path)
        for name, path in paths.items()
        if not is_removed(name)
    ]


@functools.cache
def classes_defined_in(module):
    tree = ast.parse(inspect.getsource(sys.modules[module]))
    return {each.name for each in tree.body if isinstance(each, ast.ClassDef)}


def test_each_class_keeps_its_module_and_name(released):
    moved = {path: now for cls, path in released if (now := surface.class_path(cls)) != path}
    assert moved == {}, REMEDY


def test_no_class_only_claims_its_module(released):
    """Setting `__module__` keeps the stored path, but does not load the module that it names."""
    assert [
        path
        for cls, path in released
        if cls.__module__ not in sys.modules
        or cls.__qualname__ not in classes_defined_in(cls.__module__)
    ] == [], REMEDY
