"""Several releases of one application in one process, each with its own message classes."""

import asyncio
import contextlib
import sys
import textwrap
import types
from unittest import mock

from node.serialization import messages

PRELUDE = """
import datetime as dt, enum
from dataclasses import dataclass, field
from decimal import Decimal
from typing import Any, Literal, NamedTuple
from node import ActorRef, Ask, message
"""


class Releases(dict):
    """A registry of wire names that resolves each name in the release that the caller runs."""

    def __init__(self, shared):
        super().__init__(shared)
        self.by_loop = {}
        self._loading = None

    def load(self, source):
        """Import a release and return its module."""
        module = types.ModuleType("application")
        self._loading = module.registry = {}
        with mock.patch.dict(sys.modules, application=module):
            exec(PRELUDE + textwrap.dedent(source), module.__dict__)
        self._loading = None
        return module

    def get(self, name):
        if self._loading is not None:
            return self._loading.get(name)
        module = self.by_loop.get(asyncio._get_running_loop())
        return (module and module.registry.get(name)) or super().get(name)

    def __setitem__(self, name, entry):
        assert self._loading is not None
        self._loading[name] = entry


@contextlib.contextmanager
def releases():
    with mock.patch.object(messages, "_by_name", Releases(messages._by_name)) as registry:
        yield registry
