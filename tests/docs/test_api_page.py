"""docs/api.md lists exactly the exported names and the public members of the main classes."""

from __future__ import annotations

import dataclasses
import importlib
import inspect
import re

import pytest

from docs.site import reference
from node import Actor, ActorRef, ActorSystem, Context, Entities
from node.methods.calls import BoundMethod
from node.placement.entities.api import Sharding
from node.placement.singletons.api import Singletons
from node.services.cluster.api import Cluster
from tests.docs.pages import page, section

# The members that have no leading underscore only because other packages of tenure use them.
INTERNAL = {
    Actor: set(),
    ActorRef: {
        "destination",
        "post",
        "relay",
        "window_group",
        "dispatch",
        "link",
        "names",
        "route",
        "silence",
        "target",
    },
    ActorSystem: {"daemon", "monitor", "reporter", "runtime"},
    BoundMethod: set(),
    Cluster: {"ended", "singleton_kind", "view_changed"},
    Context: set(),
    Entities: set(),
    Sharding: {"close"},
    Singletons: {"coordinator", "follow", "store_names"},
}


def listed(heading: str) -> list[str]:
    """The names in the first cell of each table row under `heading`."""
    cells = re.findall(r"(?m)^\| (`[^|]+`) \|", section("docs/api.md", heading))
    return sorted(re.findall(r"`(?:await )?(\w+)[^`]*`", "".join(cells)))


@pytest.mark.parametrize("module", ["node", "node.web", "node.testkit", "lease", "gossip"])
def test_the_exported_names_are_listed(module: str) -> None:
    _, tables = reference.read(page("docs/api.md"))
    paths = [path.rpartition(".") for table in tables for path in table.paths]
    names = [name for home, _, name in paths if home == module]
    assert sorted(names) == sorted(importlib.import_module(module).__all__)


@pytest.mark.parametrize("cls", INTERNAL, ids=lambda cls: cls.__name__)
def test_the_public_members_are_listed(cls: type) -> None:
    code = re.sub(r'(?s)""".*?"""', "", inspect.getsource(cls))  # without the examples
    attributes = re.findall(r"self\.(\w+)(?:: [^=\n]+)? = ", code)
    attributes += inspect.get_annotations(cls) if dataclasses.is_dataclass(cls) else ()
    public = {name for name in (*vars(cls), *attributes) if not name.startswith("_")}
    assert listed(cls.__name__) == sorted(public - INTERNAL[cls])
