"""Find the addresses that a client dials first, and the key to expect at each address."""

import asyncio

from gossip.membership import NodeId
from lease.connections.redaction import redact_text
from node.base.addresses import resolve
from node.client.channels import SeedsFound, Target
from node.client.settings import ClientSettings
from node.control.environment.interface import ClientEnvironment
from node.network.transport.client_key import ClientKey, ClientSecret
from node.network.transport.cluster_key import ClusterKey
from node.network.transport.key_book import KeyBook
from node.network.transport.keys import KeyDirectory
from node.network.transport.shared_keys import DialKeys
from node.settings.model import split_seed

LOOKUP_TIMEOUT_S = 5.0


class Locator:
    """Reads DNS, the store and the key files. Raises `SettingsError` for unusable keys."""

    def __init__(self, settings: ClientSettings, environment: ClientEnvironment) -> None:
        self._settings = settings
        self._rng = environment.rng
        self._open_store = environment.open_store
        self._keys = None if settings.keys is None else KeyDirectory(settings.keys)
        self._shared: ClientKey | ClusterKey | None = None
        if settings.client_key is not None:
            self._shared = ClientKey(settings.client_key)
        elif settings.cluster_key is not None:
            self._shared = ClusterKey(settings.cluster_key)
        self._book = KeyBook(self._keys.trusted if self._keys else (), nodes_max=0)
        self.fingerprint = ""  # of the store, when it last listed members
        self._recorded: tuple[str, ...] = ()
        self._numbers: dict[str, list[str]] = {}

    async def look_up(self) -> SeedsFound:
        """Return the current addresses. A name or a store that fails keeps its last ones."""
        errors = [await self._read_store()]
        seeds = [split_seed(seed) for seed in (*self._settings.seeds, *self._recorded)]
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
        from node.control.discovery.lookup import (
            recorded_members,  # lazy: most clients have no store
        )

        try:
            async with asyncio.timeout(LOOKUP_TIMEOUT_S):
                opened = self._open_store(store)
                opened._use_for_lookup()
                try:
                    recorded = await recorded_members(opened, name)
                    fingerprint = await opened._fingerprint()
                finally:
                    await opened.close()
            for address in recorded:
                split_seed(address)
        except Exception as error:  # noqa: BLE001 - each store has its own errors
            return f"the store cannot be read ({redact_text(str(error)) or type(error).__name__})"
        self._recorded = recorded
        if recorded:
            self.fingerprint = fingerprint
            return ""
        return f"the store lists no member of {name!r}: check cluster_name and the members' --store"

    def reload_keys(self) -> bool:
        """Poll the key files, and return whether this client prefers another key now."""
        if self._keys is not None and self._keys.reread():
            self._book.replace(self._keys.trusted)
        if self._shared is None:
            return False
        preferred = self._shared.keys[0]
        return self._shared.reread() and self._shared.keys[0] != preferred

    def dial_keys(self, target: Target, attempt: int) -> DialKeys | None:
        """Return the keys for a dial, or None without any. Raises `LookupError` if the target's key
        is not trusted.

        Several keys may fit a seed: any trusted member can be behind a load balancer, and members
        differ during a rotation. The first two attempts take the likeliest, because a
        connection that was replaced for a new key counts as a failure. Later ones take any.
        """
        candidates = []
        for shared in () if self._shared is None else self._shared.keys:
            listener = shared.listener if isinstance(shared, ClientSecret) else shared.pair.public
            # A member that has proven the cluster key vouches for the keys in its directory.
            candidates.append(DialKeys(shared.pair, target.public_key or listener))
        if self._keys is not None:
            trusted = [line.key for line in self._keys.trusted]
            pinned = self._book.keys_to_dial(NodeId(target.host, target.port, 0))
            keys = [key for key in trusted if key == target.public_key] if target.uid else trusted
            candidates += [DialKeys(self._keys.pair, key) for key in pinned or keys]
            if not candidates:
                key = target.public_key.hex()
                raise LookupError(f"its key {key} is not in this client's trusted file")
        if not candidates:
            return None
        return self._rng.choice(candidates) if attempt > 1 else candidates[0]


async def _resolve(host: str) -> list[str]:
    try:
        async with asyncio.timeout(LOOKUP_TIMEOUT_S):
            return await resolve(host)
    except TimeoutError, RuntimeError:  # an exiting interpreter starts no resolver thread
        return []
