"""Delete what the journal no longer needs: old receipts, and erased or replaced events."""

import asyncio
from collections.abc import Awaitable, Callable

from node.storage.commits.client import JournalClient

CLEAN_EVERY_S = 60.0
ROWS_MAX = 10_000  # per request
FAILURES_MAX = 8  # in a row; enough to shrink a request to one row


async def clean_up(client: JournalClient, *sweeps: Callable[[], Awaitable[None]]) -> None:
    """Expire receipts, compact the journal and call `sweeps` periodically, until cancelled."""
    journal = client.journal
    while True:
        await asyncio.sleep(CLEAN_EVERY_S * client.runtime.rng.uniform(0.5, 1.5))
        # A restored backup may be older than its receipts' lifetime. They must still answer the
        # requests that an operator sends again while timers are held.
        if not client.runtime.held_s():
            await delete_all(client, "expire", lambda limit: journal.expire_receipts(limit=limit))
        await delete_all(client, "compact", journal.compact)
        for sweep in sweeps:
            await sweep()


async def delete_all(
    client: JournalClient, operation: str, delete: Callable[[int], Awaitable[int]]
) -> bool:
    """Call `delete` until it stays below its limit. Returns False if it kept failing."""
    failures = 0
    while failures < FAILURES_MAX:
        count, limit = await client.attempt_up_to(operation, ROWS_MAX, delete)
        client.forget_problem(operation)  # polling reports an outage, and its end, sooner
        if count is None:
            await client.pause(failures)
        elif count < limit:
            return True
        failures = failures + 1 if count is None else 0
    return False
