"""Load one release of an application after another in one process, for `World.deploy`."""

from __future__ import annotations

import contextlib
import importlib.util
import itertools
import os
import sys
from collections.abc import Iterator
from importlib.machinery import ModuleSpec, SourceFileLoader
from pathlib import Path
from types import ModuleType

from node.limits.bounds import DECLARED
from node.serialization.definitions import replacing
from node.testkit.timeline import WorldError

_numbers = itertools.count(1)


@contextlib.contextmanager
def loaded(source: str | os.PathLike[str]) -> Iterator[ModuleType]:
    """Run a module's name or file as a new module, which has its wire names inside the block."""
    from unittest.mock import patch

    path, package = _locate(source)
    module = ModuleType(f"{path.stem}_release_{next(_numbers)}")
    module.__file__ = str(path)
    module.__package__ = package
    # Formatting a traceback warns of a module without a loader.
    name = f"{package}.{module.__name__}" if package else module.__name__
    module.__spec__ = ModuleSpec(name, SourceFileLoader(name, str(path)), origin=str(path))
    sys.modules[module.__name__] = module  # annotations are resolved there, also later
    imported = dict(DECLARED)
    with replacing(module.__name__), patch.dict(DECLARED, clear=True):  # it may change a `Limit`
        exec(compile(path.read_bytes(), path, "exec", dont_inherit=True), vars(module))
        DECLARED.update(imported | DECLARED)
        yield module


def _locate(source: str | os.PathLike[str]) -> tuple[Path, str | None]:
    if os.path.isfile(source):
        return Path(source), None
    if isinstance(source, str) and not source.endswith(".py"):
        with contextlib.suppress(ModuleNotFoundError, ValueError):
            if (spec := importlib.util.find_spec(source)) and spec.origin:
                return Path(spec.origin), spec.parent
    raise WorldError(f"cannot deploy {source!r}: expected the name of a module, or a Python file")
