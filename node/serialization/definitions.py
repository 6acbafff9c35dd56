"""Classes that one process defines more than once.

A notebook or `importlib.reload` defines a class again in the same module. Existing code then sees
the new class under the old name, so the two stand for each other.

A script that is also imported, as by `uvicorn.run("app:app")`, exists as two modules. The code of
each knows only its own classes, so received values must have those of the copy whose actors run.
"""

from __future__ import annotations

import contextlib
import os
import sys
from collections.abc import Collection, Iterator
from typing import Any

from node.errors import MessageError

_SCRIPTS = ("__main__", "__mp_main__")

# These modules define an actor class that has been started.
_running: set[str] = set()
# The classes of each module that exists twice, each with its registry and its name there.
_copies: dict[str, list[tuple[dict[str, Any], str, type]]] = {}
# The registry entries that each module has replaced, so that they can be restored.
_replaced: dict[str, list[tuple[dict[str, Any], str, type | None]]] = {}
# These modules are in `_replaced`, or once were.
_releases: set[str] = set()


def qualified(cls: type) -> str:
    """Return the module and name of a class."""
    return f"{cls.__module__}.{cls.__qualname__}"


def register(table: dict[str, Any], name: str, cls: type) -> None:
    """Enter a class under its wire name. Raises `MessageError` if another definition has it."""
    taken = table.get(name)
    if cls.__module__ in _replaced:
        _replaced[cls.__module__].append((table, name, taken))
    elif taken is not None and qualified(taken) != qualified(cls):
        if taken.__qualname__ != cls.__qualname__ or not _have_one_file(taken, cls):
            raise MessageError(
                f"the wire name {name!r} is used by {qualified(taken)} and by {qualified(cls)}: "
                f"change one of the names"
            )
        for each in (taken, cls):
            _copies.setdefault(each.__module__, []).append((table, name, each))
        if taken.__module__ in _running or cls.__module__ in _SCRIPTS:
            return
    table[name] = cls


@contextlib.contextmanager
def replacing(module: str) -> Iterator[None]:
    """Let the classes that a module defines take any wire name, and give those back at the end."""
    _replaced[module] = []
    _releases.add(module)
    try:
        yield
    finally:
        for table, name, taken in reversed(_replaced.pop(module)):
            if taken is None:
                del table[name]
            else:
                table[name] = taken


def current_module(module: str, reader: str) -> str:
    """Return the release that stands for a stored module name, for code in the module `reader`."""
    release = reader if reader in _releases else next(reversed(_replaced), module)
    files = [getattr(sys.modules.get(each), "__file__", None) for each in (module, release)]
    is_reloaded = files[0] is not None and files[0] == files[1]
    return release if module in _releases or is_reloaded else module


def _have_one_file(*classes: type) -> bool:
    files = [getattr(sys.modules.get(each.__module__), "__file__", None) for each in classes]
    return all(files) and len({os.path.realpath(str(each)) for each in files}) == 1


def note_started(actor: type) -> None:
    """Give received values the classes of this actor's copy of its module."""
    _running.add(actor.__module__)
    for table, name, cls in _copies.get(actor.__module__, ()):
        if table[name].__module__ != cls.__module__:
            table[name] = cls


def nearest_base(cls: type, known: Collection[type]) -> type | None:
    """Return the class in `known` that is, or was defined as, `cls` or its nearest base."""
    for base in cls.__mro__:
        if base in known:
            return base
        name = base.__qualname__
        if "<locals>" not in name:  # a factory function makes different classes of one name
            for other in list(known):  # a system on another thread may add to it
                if other.__qualname__ == name and other.__module__ == base.__module__:
                    return other
    return None
