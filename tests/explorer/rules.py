"""Load the downing machine and the leader's steps of a checkout, beside those of this one."""

import dataclasses
import enum
import importlib
import re
import sys
from pathlib import Path
from types import ModuleType
from typing import NamedTuple

from gossip.effects import PeerMessage, Send
from tests.compat import release

# The copies of this checkout exchange these with each other, and with the explorer.
_OWN_IMPORT = re.compile(r"(?m)^from downing\.(?!events|messages|settings)")
_ANY_IMPORT = re.compile(r"(?m)^from downing(?=\.| import)")


class Rules(NamedTuple):
    """The modules of one release."""

    machine: ModuleType
    strategies: ModuleType
    hubs: ModuleType
    leader_steps: ModuleType
    package: str  # that has its events, messages and settings


def converted(value, package):
    """Return an event, effect or settings in a release's classes, as the wire would carry it."""
    if isinstance(value, PeerMessage | Send):
        return dataclasses.replace(value, message=converted(value.message, package))
    origin, _, module = type(value).__module__.rpartition(".")
    if origin == package or not origin.startswith(("downing", "explored_")):
        return value
    cls = getattr(importlib.import_module(f"{package}.{module}"), type(value).__name__)
    if isinstance(value, enum.Enum):
        return cls(value.value)
    pairs = zip(dataclasses.fields(cls), dataclasses.fields(value), strict=False)
    return cls(**{to.name: converted(getattr(value, of.name), package) for to, of in pairs})


def current(directory, edits=()):
    """This checkout's rules. Each edit is a file, a text in it, and the replacement."""
    return _load(release.ROOT, Path(directory), edits)


def previous(directory):
    """The rules of the release whose members can share a cluster with ours."""
    source = release.extract(Path(directory), release.LATEST)
    return _load(source, Path(directory), ())


def _load(source, directory, edits):
    files = [*(source / "downing").glob("[a-z]*.py"), source / "gossip/leader_steps.py"]
    texts = {file.name: file.read_text() for file in files}
    for name, old, new in edits:
        assert texts[name].count(old) == 1, f"{name} no longer contains {old!r} exactly once"
        texts[name] = texts[name].replace(old, new)
    package = f"explored_{len(sys.modules)}"
    (directory / package).mkdir()
    is_ours = source == release.ROOT
    own, prefix = (_OWN_IMPORT, f"from {package}.") if is_ours else (_ANY_IMPORT, f"from {package}")
    for name, text in texts.items():
        (directory / package / name).write_text(own.sub(prefix, text))
    sys.modules[package] = ModuleType(package)
    sys.modules[package].__path__ = [str(directory / package)]
    modules = (importlib.import_module(f"{package}.{name}") for name in Rules._fields[:-1])
    return Rules(*modules, "downing" if is_ours else package)
