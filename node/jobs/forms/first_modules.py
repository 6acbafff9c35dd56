"""The modules under which a journal has tenure's own classes. They are part of its format.

A class that has moved is stored under its first module, so that every release can read it. Add a
row when you move a public class or an exception, and never change a value.
"""

import re

_FIRST = {
    "node.actors.gating.authority": "node.actors.authority",
    "node.control.crash_guard.guard_file": "node.crash_guard.guard_file",
    "node.jobs.api": "node.persistence.work.job.runs",
    "node.network.transport.chunking": "node.transport.chunking",
    "node.network.transport.wire": "node.transport.wire",
    "node.placement.entities.api": "node.entities.api",
    "node.placement.entities.declaration": "node.entities.declaration",
    "node.placement.entities.handle": "node.entities.handle",
    "node.placement.entities.ref": "node.entities.ref",
    "node.placement.routing.table": "node.routing.table",
    "node.placement.singletons.api": "node.singletons.api",
    "node.placement.singletons.declaration": "node.singletons.declaration",
    "node.services.cluster.api": "node.cluster.api",
    "node.services.feeds.errors": "node.feeds.errors",
    "node.services.feeds.events": "node.feeds.events",
    "node.services.feeds.feed": "node.feeds.feed",
    "node.services.feeds.host.publisher": "node.feeds.host.publisher",
    "node.services.feeds.topics": "node.feeds.topics",
    "node.services.limits.declaration": "node.limits.declaration",
    "node.services.projections.api": "node.projections.api",
    "node.services.projections.errors": "node.projections.errors",
    "node.services.projections.handle": "node.projections.handle",
    "node.services.projections.messages": "node.projections.messages",
    "node.services.workers.errors": "node.workers.errors",
    "node.services.workers.pool": "node.workers.pool",
    "node.storage.errors": "node.persistence.errors",
    "node.storage.formats.migrating_reader": "node.persistence.formats.migrating_reader",
    "node.storage.formats.state_forms": "node.persistence.state_forms",
    "node.storage.maps.declaration": "node.persistence.state.maps.declaration",
    "node.storage.maps.entries": "node.persistence.state.maps.entries",
    "node.storage.state.history": "node.persistence.state.history",
    "node.storage.state.recovery": "node.persistence.state.recovery",
    "node.storage.state.rewriting": "node.persistence.state.rewriting",
    "node.storage.state.stored_states": "node.persistence.state.stored_states",
    "node.storage.work.outbox": "node.persistence.work.outbox",
}
_CURRENT = {first: current for current, first in _FIRST.items()}
_IN_TEXT = re.compile(rf"(?<![\w.])({'|'.join(map(re.escape, _FIRST))})(?=\.[A-Z])")


def stored_name(cls: type) -> list[str]:
    """Return the module and the qualified name under which a journal has a class."""
    return [_FIRST.get(cls.__module__, cls.__module__), cls.__qualname__]


def present_module(stored: str) -> str:
    """Return the module that now has the classes of a stored one."""
    return _CURRENT.get(stored, stored)


def with_first_modules(annotation: str) -> str:
    """Return the text of an annotation as it was before any move, for a stored checksum."""
    return _IN_TEXT.sub(lambda found: _FIRST[found[0]], annotation)
