"""A guard's side of an exit report: it goes to the peers or, if none is left, to the store."""

from __future__ import annotations

import asyncio
import contextlib
import logging
from collections.abc import Callable, Collection
from typing import TYPE_CHECKING

from gossip.membership import NodeId
from lease.connections.redaction import redact_text
from node.control.crash_guard.exit_report import ExitReport
from node.errors import SettingsError
from node.network.transport.cluster_key import ClusterKey
from node.network.transport.keys import KeyDirectory
from node.network.zeromq.exit_notice import Curve, NoticeSender
from node.settings.model import Settings

if TYPE_CHECKING:
    from lease import LeaseStore

logger = logging.getLogger(__name__)


def send_exit_report(report: ExitReport, settings: Settings, sender: NoticeSender) -> None:
    """Tell the peers that the member's process is gone. Call it only once that is certain."""
    if settings.crash_evidence == "never" or not report.peers:
        return
    fields = {"member": str(report.member), "peers": len(report.peers)}
    try:
        routes = _routes(report, settings)
        sender.send_as(report.member, report.data_port, report.frame(), routes)
    except (SettingsError, OSError) as error:
        text = "cannot report the exit of a member; the others have to detect it"
        logger.warning(text, extra={**fields, "error": str(error)})
        return
    logger.info("reporting the exit of a member", extra=fields)


async def record_stop(
    cluster_id: int,
    members: Collection[NodeId],
    settings: Settings,
    open_store: Callable[[str], LeaseStore],
) -> None:
    """Let the next process bootstrap at once. `members` come from `LastViews.stopped_with`."""
    if not members or settings.discovery != "lease" or settings.lease is None:
        return
    from node.control.discovery.crashed_cluster import record_crash

    try:
        store = open_store(settings.lease)
        async with asyncio.timeout(settings.lease_ttl_s):
            await record_crash(store, settings.cluster_name, cluster_id, members)
    except Exception as error:  # noqa: BLE001 - any store error; the record will expire
        logger.warning(
            "cannot record that the cluster has stopped; its next start has to wait",
            extra={"error": redact_text(f"{type(error).__name__}: {error}")},
        )


def reporting_key(settings: Settings) -> str:
    """Name the key with which these settings report: a peer accepts only the member's own."""
    if settings.cluster_key is not None:
        return "the cluster key"
    if settings.keys is not None:
        with contextlib.suppress(SettingsError):
            return KeyDirectory(settings.keys).pair.public.hex()
    return ""


def _routes(report: ExitReport, settings: Settings) -> list[tuple[NodeId, Curve | None]]:
    """Pair each peer with the keys to try. They are read now, as they may have been rotated."""
    routes: list[tuple[NodeId, Curve | None]] = []
    pairs = []
    if settings.cluster_key is not None:
        pairs = [key.pair for key in ClusterKey(settings.cluster_key).keys]
        routes += [(peer, (pair, pair.public)) for peer, _ in report.peers for pair in pairs]
    if settings.keys is not None:
        own = pairs[0] if pairs else KeyDirectory(settings.keys).pair  # as the member did
        routes += [(peer, (own, key)) for peer, key in report.peers]
    return routes or [(peer, None) for peer, _ in report.peers]
