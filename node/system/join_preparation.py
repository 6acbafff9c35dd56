"""Open and import what a member needs only once, before it joins.

The application's setup may have left no free file descriptor for a while. A failure here can be
repeated, whereas a later one would leave the member without a cluster or a downing decision.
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


async def prepare_join(settings: Settings, leases: Leases, *, has_journal: bool) -> None:
    """Return once no shortage of descriptors prevents the preparation."""
    for attempt in itertools.count():
        try:
            _prepare(settings, leases, has_journal=has_journal)
        except OSError as error:
            if not is_shortage(error):
                raise
            if not attempt:
                logger.warning(
                    "waiting for file descriptors before the join; close files, or raise the limit",
                    extra={"error": str(error)},
                )
        else:
            return
        await asyncio.sleep(RETRY_S)


def _prepare(settings: Settings, leases: Leases, *, has_journal: bool) -> None:
    check_descriptors(1 if settings.state_dir is None else STATE_DESCRIPTORS)
    if has_journal:
        import_persistence_if_declared()
    has_arbiter = settings.lease is not None and settings.strategy() is not None
    if has_arbiter:
        import_arbiter()
    if settings.discovery == "lease":
        import_discovery()
    if has_arbiter or settings.discovery == "lease":
        # The store reads its credential files. Its first user reports any other fault in them.
        with contextlib.suppress(SettingsError):
            leases.store()
