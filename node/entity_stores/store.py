"""The `EntityStore` interface and its in-memory implementation.

An entity store keeps the ids of a shard's entities, so that they restart wherever the shard moves.
It keeps sets, not history, and does not know which host of a shard wrote last. An update with an
unknown outcome may be applied late, even after a newer one. At worst, an entity is then started
needlessly, or only at its next message.
"""

import secrets
from abc import ABC, abstractmethod
from collections.abc import Iterable

from node.errors import EntityStoreFullError, EntityStoreUnavailableError

ID_CHARACTERS_MAX = 256
"""The maximum length of an entity id or a type name."""
IDS_MAX = 100_000
"""The maximum number of remembered entities per shard."""
SHARD_MAX = 2**31 - 1


class EntityStore(ABC):
    """A set of entity ids for each type and shard.

    Every method may raise `EntityStoreUnavailableError`, within a bounded time. The outcome is then
    unknown, and the call is safe to repeat. Cancellation and other exceptions (which are logged)
    also count as unknown. Methods run on the event loop and must not block it. Invalid arguments
    raise ValueError.
    """

    @property
    @abstractmethod
    def identity(self) -> str:
        """A URL without credentials that is equal on all members that use the same store."""

    @abstractmethod
    async def load(self, type_name: str, shard: int) -> frozenset[str]:
        """Return a consistent snapshot of the shard's ids, taken during the call."""

    @abstractmethod
    async def update(
        self, type_name: str, shard: int, *, add: Iterable[str] = (), remove: Iterable[str] = ()
    ) -> None:
        """Add and remove ids in one atomic step that is durable when this returns.

        Adding a present id or removing an absent one has no effect. Raises `EntityStoreFullError`
        and changes nothing if the shard would exceed `IDS_MAX` ids.
        """

    async def losses(self) -> int:
        """Return how often this object has detected that all stored data was lost.

        Regions poll this every few seconds and store their live entities again when it grows. A
        store that cannot lose data silently returns 0.
        """
        return 0

    @abstractmethod
    async def close(self) -> None:
        """Release the store's resources. It is not used afterwards."""


class MemoryEntityStore(EntityStore):
    """An in-process store for tests. Pass the same object to all members that share it.

    It stays usable after `close`. While `is_down` is set, every request fails without effect.
    """

    def __init__(self, identity: str | None = None) -> None:
        self._identity = identity or f"memory:{secrets.token_hex(8)}"
        self._shards: dict[tuple[str, int], set[str]] = {}
        self.is_down = False

    @property
    def identity(self) -> str:
        """Unique to this object, unless it stands in for a store whose identity was passed."""
        return self._identity

    async def load(self, type_name: str, shard: int) -> frozenset[str]:
        check_shard(type_name, shard)
        self._check_up()
        return frozenset(self._shards.get((type_name, shard), ()))

    async def update(
        self, type_name: str, shard: int, *, add: Iterable[str] = (), remove: Iterable[str] = ()
    ) -> None:
        added, removed = checked_update(type_name, shard, add, remove)
        self._check_up()
        ids = self._shards.get((type_name, shard), set())
        if added and len(ids) + len(added - ids) - len(removed & ids) > IDS_MAX:
            raise full(type_name, shard, self.identity)
        ids |= added
        ids -= removed
        if ids:
            self._shards[type_name, shard] = ids
        else:
            self._shards.pop((type_name, shard), None)

    async def close(self) -> None:
        """Do nothing: other members may still use the store."""

    def _check_up(self) -> None:
        if self.is_down:
            raise EntityStoreUnavailableError(f"the entity store {self._identity} is down")


def check_shard(type_name: str, shard: int) -> None:
    """Raise ValueError if the type name or the shard number is invalid."""
    if not 1 <= len(type_name) <= ID_CHARACTERS_MAX:
        raise ValueError(
            f"the type name {type_name[:80]!r} has {len(type_name)} characters: expected 1 to "
            f"{ID_CHARACTERS_MAX}"
        )
    if not 0 <= shard <= SHARD_MAX:
        raise ValueError(f"shard {shard} must be between 0 and {SHARD_MAX}")


def checked_update(
    type_name: str, shard: int, add: Iterable[str], remove: Iterable[str]
) -> tuple[frozenset[str], frozenset[str]]:
    """Return the ids to add and to remove. Raises ValueError for an invalid update."""
    check_shard(type_name, shard)
    if isinstance(add, str) or isinstance(remove, str):
        raise ValueError("add and remove take collections of ids, not one: write add=[entity_id]")
    added, removed = frozenset(add), frozenset(remove)
    for entity_id in added | removed:
        if not 1 <= len(entity_id) <= ID_CHARACTERS_MAX:
            raise ValueError(
                f"the entity id {entity_id[:80]!r} has {len(entity_id)} characters: expected 1 to "
                f"{ID_CHARACTERS_MAX}"
            )
    both = added & removed
    if both:
        raise ValueError(f"{min(both)!r} is both added and removed")
    return added, removed


def full(type_name: str, shard: int, identity: str) -> EntityStoreFullError:
    """Return the error for an update that would exceed `IDS_MAX`."""
    return EntityStoreFullError(
        f"shard {shard} of {type_name!r} would have more than {IDS_MAX} remembered entities in "
        f"{identity}: spread them over more shards, or remember fewer"
    )


def raw_of(text: str) -> bytes:
    """Encode an id as UTF-8, allowing lone surrogates."""
    return text.encode("utf-8", "surrogatepass")


def text_of(raw: bytes) -> str:
    """Reverse `raw_of`. Raises ValueError for invalid bytes."""
    return raw.decode("utf-8", "surrogatepass")
