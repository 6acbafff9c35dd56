"""Find the addresses that a client dials first, and the key to expect at each address."""

from __future__ import annotations

import asyncio
import random

from gossip.membership import NodeId
from lease.redaction import redact_text
from node.addresses import resolve
from node.client.contacts import SeedsFound, Target
from node.client.settings import ClientSettings
from node.settings.model import split_seed
from node.transport.key_book import KeyBook
from node.transport.keys import KeyDirectory

LOOKUP_TIMEOUT_S = 5.0


class Locator:
    """Reads DNS, the store and the key files. Raises `SettingsError` for unusable keys."""

    def __init__(self, settings: ClientSettings, rng: random.Random) -> None:
        self._settings = settings
        self._rng = rng
        self._keys = None if settings.keys is None else KeyDirectory(settings.keys)
        self._book = KeyBook(self._keys.trusted if self._keys else (), nodes_max=0)
        self._recorded: tuple[str, ...] = ()
        self._numbers: dict[str, list[str]] = {}

    @property
    def pair(self) -> tuple[bytes, bytes] | None:
        """This client's public and secret key."""
        return None if self._keys is None else self._keys.pair

    async def look_up(self) -> SeedsFound:
        """Return the current addresses. A name or a store that fails keeps its last ones."""
        errors = [await self._read_store()]
        seeds = [split_seed(seed) for seed in (*self._settings.seeds, *self._recorded)]
        self._reload_keys()
        names = sorted({host for host, _ in seeds}.union(self._book.host_names()))
        found = dict(zip(names, await asyncio.gather(*map(_resolve, names)), strict=True))
        self._numbers = {name: found[name] or self._numbers.get(name, []) for name in names}
        self._book.resolved(self._numbers)
        errors += [f"{host} does not resolve" for host, _ in seeds if not found[host]]
        addresses = [(number, port) for host, port in seeds for number in self._numbers[host]]
        return SeedsFound(tuple(dict.fromkeys(addresses)), "; ".join(filter(None, errors)))

    async def _read_store(self) -> str:
        """Read the members' addresses, and return what went wrong, if anything."""
        store, name = self._settings.store, self._settings.cluster_name
        if store is None:
            return ""
        from node.discovery.lookup import recorded_members  # lazy: most clients have no store

        try:
            async with asyncio.timeout(LOOKUP_TIMEOUT_S):
                recorded = await recorded_members(store, name)
            for address in recorded:
                split_seed(address)
        except Exception as error:  # noqa: BLE001 - each store has its own errors
            return f"the store cannot be read ({redact_text(str(error)) or type(error).__name__})"
        self._recorded = recorded
        if recorded:
            return ""
        return f"the store lists no member of {name!r}: check cluster_name and the members' --store"

    def _reload_keys(self) -> None:
        if self._keys is not None and self._keys.reread():
            self._book.replace(self._keys.trusted)

    def server_key(self, target: Target) -> bytes | None:
        """Return the key that a target must prove: empty without keys, None if none is trusted.

        Any trusted member may be behind a seed that `trusted` does not name, such as a load
        balancer. Each dial then tries one of their keys.
        """
        if self._keys is None:
            return b""
        self._reload_keys()
        if target.uid:
            return target.public_key if self._book.trusts(target.public_key) else None
        pinned = self._book.keys_to_dial(NodeId(target.host, target.port, 0))
        return self._rng.choice(pinned or [line.key for line in self._keys.trusted])


async def _resolve(host: str) -> list[str]:
    try:
        async with asyncio.timeout(LOOKUP_TIMEOUT_S):
            return await resolve(host)
    except (TimeoutError, RuntimeError):  # an exiting interpreter starts no resolver thread
        return []
