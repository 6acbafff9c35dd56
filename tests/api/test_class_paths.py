"""A public class or exception keeps the path under which its release has stored it.

Journals store that path for a step's exception, and for a result without an annotation. If the
path is gone, an exception comes back as its base class, and a result parks its job. An import that
is left in the old place is not enough, because the previous release does not know the new path.
"""

from __future__ import annotations

import ast
import functools
import inspect
import sys
import zlib
from dataclasses import make_dataclass

import pytest

import node
from node.jobs.forms import exceptions, result_trees, results
from tests.api import observed, promised, surface
from tests.api.intended import is_removed

pytestmark = pytest.mark.core

REMEDY = "journals store these paths: keep each name, and add the module to first_modules.py"


@pytest.fixture(scope="module")
def released():
    """Pairs of a class and the path that it had in the latest release."""
    reachable = observed.reachable_classes()
    # The record has the module of `Changed`, but journals have always had its first one.
    paths = promised.released()["class_paths"] | {
        "node.Changed": "node.persistence.state_forms:Changed"
    }
    assert paths["node.WorkerError"] == "node.workers.errors:WorkerError"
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


def test_each_class_is_found_under_its_stored_path(released):
    for cls, path in released:
        assert result_trees.class_named(*path.split(":"), "app") is cls


def test_a_step_stores_a_moved_class_under_its_first_module():
    data = exceptions.encode(node.JobCancelledError("text"))
    assert b"node.persistence.errors" in data
    assert type(exceptions.rebuild(data, "app").error) is node.JobCancelledError

    change = node.MapChange("a", True, {}, [])
    data = results.encode(change, None)
    assert b"node.projections.messages" in data
    assert results.replay(data, None, "app") == change


def test_an_annotation_with_a_moved_class_keeps_its_stored_checksum():
    record = make_dataclass("Record", [("errors", list[node.WorkerError])])
    assert result_trees._checksums(record) == [zlib.crc32(b"list[node.workers.errors.WorkerError]")]
