"""Report due work that never runs, because its type was renamed or removed."""

import logging
from collections.abc import Callable

from node.journal.store import Name
from node.persistence.hosting.catalog import TYPE_NAME, Catalog
from node.persistence.hosting.event_samples import record_key
from node.storage.commits.client import JournalClient

logger = logging.getLogger(__name__)

TYPES_PER_SWEEP = 100
COUNTED_MAX = 1000
_AFTER_ALL_IDS = b"\xff"  # no text starts with it


class UnhostedWork:
    """`counts` has the number of actors with due work, by type, up to `COUNTED_MAX`."""

    def __init__(
        self, client: JournalClient, catalog: Catalog, is_hosted: Callable[[str], bool]
    ) -> None:
        self.counts: dict[str, int] = {}
        self._client = client
        self._catalog = catalog
        self._is_hosted = is_hosted
        self._last_type = TYPE_NAME

    async def sweep(self) -> None:
        """Check the next types of the journal."""
        await self._client.attempt("find unhosted work", self._sweep)
        self._client.forget_problem("find unhosted work")  # polling reports an outage

    async def _sweep(self) -> None:
        cluster, names = self._catalog.cluster, set(self.counts)
        for _ in range(TYPES_PER_SWEEP):
            after = Name(cluster, self._last_type, _AFTER_ALL_IDS)
            heads = await self._client.journal.streams(cluster, after=after, limit=1)
            self._last_type = heads[0].name.type_name if heads else TYPE_NAME
            if not heads:
                break
            if "/" not in self._last_type:  # markers have no work
                names.add(self._last_type)
        for name in sorted(names):
            self._note(name, 0 if self._is_hosted(name) else await self._count(name))

    async def _count(self, type_name: str) -> int:
        journal = self._client.journal
        due = await journal.due(self._catalog.cluster, type_name, limit=COUNTED_MAX)
        if not due or (head := await journal.head(due[0].name)) is None:
            return 0
        # Only the events of a spawned actor have no samples. It may be running on any member.
        key = record_key(type_name, is_sharded=bool(head.name.entity_id))
        is_spawned = head.seq > head.erased and not await self._catalog.read(key)
        return 0 if is_spawned else len({each.stream for each in due})

    def _note(self, type_name: str, count: int) -> None:
        if not count:
            self.counts.pop(type_name, None)
            return
        if type_name not in self.counts:
            self._client.runtime.count("journal: unhosted types")
            logger.warning(
                "stored work is overdue because no member hosts its type; host the type under this "
                "name again, or erase it with `tenure journal erase-type`",
                extra={"type": type_name, "actors": count},
            )
        self.counts[type_name] = count
