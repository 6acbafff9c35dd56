"""Find and remove the tickets that a type's steps have left in the ledgers of limits.

A ledger frees a used permit only when the holder replies, which an unhosted type never does.
"""

from __future__ import annotations

import asyncio
from collections.abc import Sequence
from typing import TYPE_CHECKING, Any

from node.journal.store import Head, Journal
from node.operations.reports.target import parse_target
from node.services.limits.ledger import Ledger
from node.storage.maps.stored import Scan

if TYPE_CHECKING:
    from node.system.actor_system import ActorSystem

CALLS_MAX = 50


async def find(journal: Journal, ledger: Head, type_name: str) -> list[tuple[str, int]]:
    """Return the slot and token of each ticket.

    The holders come last, so that their permits do not pass to other steps of the type.
    """
    found = []
    scan = Scan(ledger)
    async for page in scan.pages(journal.values):
        for key, record in page:
            stored = scan.format_of(record)
            if stored.key_of(key)[0] == "ticket":
                ticket: Any = stored.json_of(record)
                if parse_target(ticket["path"]).type_name == type_name:
                    found.append((ticket["is_granted"], ticket["slot"], ticket["token"]))
    return [(slot, token) for _, slot, token in sorted(found)]


async def remove(system: ActorSystem, ledger: Head, tickets: Sequence[tuple[str, int]]) -> None:
    """Make the calls that the steps would have made. Raises `TenureError`."""
    leave = system.entities(Ledger)[ledger.name.entity_id.decode()].leave
    for start in range(0, len(tickets), CALLS_MAX):
        await asyncio.gather(*(leave(*each) for each in tickets[start : start + CALLS_MAX]))
