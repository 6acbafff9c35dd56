"""Open and import what a member needs only once, before it joins.

The application's setup may have left no free file descriptor for a while. The member then waits,
but only for what the join cannot do without. Nothing here fails a start, because the member may
never need the module. If it does, it meets the fault again.
"""

from __future__ import annotations

import asyncio
import contextlib
import itertools
import logging

from lease.connections.shortages import check_descriptors, is_shortage
from node.errors import SettingsError
from node.late_imports import import_arbiter, import_discovery, import_persistence_if_declared
from node.leases.registry import Leases
from node.settings.model import Settings

logger = logging.getLogger(__name__)

RETRY_S = 0.1
STATE_DESCRIPTORS = 2  # the join locks this member's file in the state directory, and reads one
_FAULTS = (OSError, ImportError, SettingsError)


async def prepare_join(settings: Settings, leases: Leases, *, has_journal: bool) -> None:
    """Return once no shortage of descriptors prevents the join."""
    for attempt in itertools.count():
        try:
            _open_for_join(settings, leases)
            break
        except _FAULTS as error:
            if not is_shortage(error):
                break
            if not attempt:
                logger.warning(
                    "waiting for file descriptors before the join; close files, or raise the limit",
                    extra={"error": str(error)},
                )
        await asyncio.sleep(RETRY_S)
    with contextlib.suppress(*_FAULTS):
        _import_for_later(settings, has_journal=has_journal)


def _open_for_join(settings: Settings, leases: Leases) -> None:
    if settings.state_dir is not None:
        check_descriptors(STATE_DESCRIPTORS)
    if settings.discovery == "lease":
        import_discovery()
        leases.store()  # it reads its credential files


def _import_for_later(settings: Settings, *, has_journal: bool) -> None:
    if has_journal:
        import_persistence_if_declared()
    if settings.lease is not None and settings.strategy() is not None:
        import_arbiter()  # but not the store, whose relative path resolves at its first use
