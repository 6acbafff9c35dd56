"""Import the large parts that a plain member does not load, without a long block of its loop.

Without cached bytecode, on a busy machine, a hundred modules take seconds. The watchdog would
report that, and a member that has joined could be downed.
"""

from __future__ import annotations

import asyncio
import importlib
import sys

# Each name loads at most about 30 modules after those before it. The tests check that.
_INSPECTION = (
    "node.monitoring.inspection.stored",
    "node.persistence.work.job.ended",
    "node.persistence.work.job.steps",
    "node.persistence.work.job.entry",
    "node.monitoring.inspection.troubles",
    "node.persistence.state.recovery",
    "node.persistence.instance.executor",
    "node.monitoring.inspection.responder",
)
_CHECKLIST = (
    *_INSPECTION,
    "node.persistence.service",
    "node.projections.runner",
    "node.client.api",
    "node.management.checklist.stores",
)


def import_persistence_if_declared() -> None:
    """Import what hosts persistent actors, if the application has defined one.

    A system calls this before it starts anything, because `host` cannot yield to the loop.
    """
    module = sys.modules.get("node.persistence.actor")
    classes: list[type] = [module.StoredActor] if module and hasattr(module, "StoredActor") else []
    for cls in classes:  # grows while it is read
        classes += cls.__subclasses__()
    if any(not cls.__module__.startswith("node.") for cls in classes):
        importlib.import_module("node.persistence.service")


async def import_inspection() -> None:
    """Import most of `node.monitoring.inspection`, and let the loop run in between."""
    await _import_in_turns(_INSPECTION)


async def import_checklist() -> None:
    """Import most of `node.management.checklist`, and let the loop run in between."""
    await _import_in_turns(_CHECKLIST)


async def _import_in_turns(names: tuple[str, ...]) -> None:
    # A loaded module yields too, so that a simulation does not depend on earlier ones.
    for name in names:
        importlib.import_module(name)
        await asyncio.sleep(0)
