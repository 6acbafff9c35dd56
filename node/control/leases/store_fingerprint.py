"""Keep this member's fingerprint of its lease store up to date, for joiners and clients."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from typing import TYPE_CHECKING

from gossip.fingerprint import NO_FINGERPRINT, READ_EVERY_S, Fingerprint

if TYPE_CHECKING:
    from lease import LeaseStore

READ_TIMEOUT_S = 2.0


class StoreFingerprint:
    """Calls `changed` with each new `latest`."""

    def __init__(
        self, store: Callable[[], LeaseStore], changed: Callable[[Fingerprint], None]
    ) -> None:
        self.latest = NO_FINGERPRINT
        self._store = store
        self._changed = changed

    async def read(self) -> None:
        """Read it once. This never raises."""
        try:
            async with asyncio.timeout(READ_TIMEOUT_S):
                value = await self._store()._fingerprint()
        except Exception:  # noqa: BLE001 - the store's other users report its outages
            value = None
        if (found := self.latest.after_read(value)) != self.latest:
            self.latest = found
            self._changed(found)

    async def follow(self) -> None:
        """Read it until cancelled."""
        while True:
            await asyncio.sleep(READ_EVERY_S)
            await self.read()
