"""Release the leases of a process that has certainly exited.

After a crash, contenders normally wait for the rest of the ttl, because they cannot know that the
holder has stopped. Its guard does know. A member reports each lease before acquiring it. The guard
frees only records held by that very process, with a compare-and-swap, and keeps checking for one
ttl because a write of the dead process may land late.

Requests that the process had already sent to other services are not undone: use fencing tokens.
"""

from __future__ import annotations

import asyncio
import logging
import math
import os
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from lease.connections.redaction import redact_text
from lease.record import freed

if TYPE_CHECKING:
    from lease import LeaseStore

logger = logging.getLogger(__name__)

LOOK_S = 0.5


@dataclass(frozen=True, slots=True)
class Reported:
    """A lease that a member may acquire, and the `holder` that it would write."""

    url: str = field(repr=False)  # may contain a password
    name: str
    holder: str
    ttl_s: float


class Guard:
    """Releases leases. `looks` counts checks of a record.

    `open_store` returns the store at a URL, which its owner closes. Without it the guard opens
    stores of its own, which stay open until `close`.
    """

    def __init__(self, open_store: Callable[[str], LeaseStore] | None = None) -> None:
        self.looks = 0
        self._open_store = open_store
        self._quiet_until: dict[str, float] = {}  # by store
        self._stores: dict[str, LeaseStore] = {}
        self._prepared: set[str] = set()
        self._tries = 0

    async def prepare(self, lease: Reported, *, warns: bool = False) -> None:
        """Read the record once, so that a release does not wait for the store's imports.

        A supervisor need not warn of a failure, because its member uses the same URL and does.
        """
        from lease import from_url

        if lease.url in self._prepared:
            return
        self._prepared.add(lease.url)
        try:
            store = from_url(lease.url)
            try:
                async with asyncio.timeout(lease.ttl_s):
                    await store.read(lease.name)
            finally:
                await store.close()
        except Exception as error:  # noqa: BLE001  # any store error; a release tries again
            if warns:
                text = "the crash guard cannot read the lease store; check its URL and credentials"
                logger.warning(text, extra={"error": _describe(error)})

    async def give_back(self, lease: Reported) -> None:
        """Free the record whenever the dead process holds it during the next ttl."""
        loop = asyncio.get_running_loop()
        until = loop.time() + lease.ttl_s
        while True:
            try:
                await self._free(lease)
            except Exception as error:  # noqa: BLE001  # any store error; the lease will expire
                self._warn(lease, error, loop.time())
            self.looks += 1
            if loop.time() >= until:
                return
            await asyncio.sleep(min(LOOK_S, max(0.0, until - loop.time())))

    def _warn(self, lease: Reported, error: Exception, now: float) -> None:
        """Log a store's failure once per ttl, however many leases and tries it affects."""
        if now > self._quiet_until.get(lease.url, -math.inf):
            self._quiet_until[lease.url] = now + lease.ttl_s + LOOK_S
            extra = {"lease": lease.name, "error": _describe(error)}
            logger.warning("cannot release the lease of an exited process", extra=extra)

    async def _free(self, lease: Reported) -> None:
        from lease import WriteConflict

        store = self.store(lease.url)
        record = await store.read(lease.name)
        if record is None or record.holder != lease.holder:
            return
        self._tries += 1
        free = freed(record, f"guard.{os.getpid()}.{self._tries}")
        try:
            await store.write(free, if_version=record.version)
        except WriteConflict:
            return  # the next check shows the holder
        logger.info(
            "released the lease of an exited process",
            extra={"lease": lease.name, "holder": lease.holder, "token": record.token},
        )

    def store(self, url: str) -> LeaseStore:
        """Return the store at `url`."""
        from lease import from_url

        if self._open_store is not None:
            return self._open_store(url)
        if url not in self._stores:
            self._stores[url] = from_url(url)
        return self._stores[url]

    async def close(self) -> None:
        """Close the stores that the guard has opened."""
        for store in self._stores.values():
            await store.close()
        self._stores.clear()


def _describe(error: Exception) -> str:
    return redact_text(f"{type(error).__name__}: {error}")
