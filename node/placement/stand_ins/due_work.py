"""Start stand-ins for the due work of a silent host's actors, through the member's poller."""

from __future__ import annotations

import contextlib
import functools
from collections.abc import Sequence
from typing import TYPE_CHECKING, cast

from node.actors.runtime import Runtime
from node.jobs.declarations import is_exclusive_row
from node.journal.errors import JournalDamagedError
from node.journal.reminder_pages import OutdatedHeadError, reminder_pages, reminders_from
from node.journal.store import Head, Loaded, Name, Reminder
from node.placement.stand_ins.context import shards_of
from node.placement.stand_ins.instances import Instances
from node.placement.stand_ins.lookout import HostAbsence, Lookout
from node.placement.stand_ins.offers import Offers
from node.storage.due.due_queue import DueRow
from node.storage.due.poller import PolledType
from node.storage.work.withholding import may_stand_in

if TYPE_CHECKING:
    from node.persistence.service import Persistence


class DueWork:
    """The `Starter` of the stand-ins of one kind."""

    remembers = False

    def __init__(
        self, runtime: Runtime, offers: Offers, lookout: Lookout, instances: Instances, kind: str
    ) -> None:
        self._runtime = runtime
        self._offers = offers
        self._lookout = lookout
        self._instances = instances
        self._kind = kind
        self._shards = shards_of(runtime, kind)
        self._persistence = cast("Persistence", runtime.persistence())

    def poll(self) -> None:
        """Scan for due work now, and go on while any of the kind waits for a silent member."""
        shards = self._shards
        # Rows are filed under a hash of their id, which is not the shard of a daemon.
        count = 1 if shards is None or shards.settings.daemons else shards.count
        waiting = functools.partial(self._waiting_shards, count)
        source = PolledType(waiting, count, self, screen=self._screen)
        self._persistence.poller.poll_for_others(self._kind.rpartition("/")[2], source)

    def _waiting_shards(self, count: int) -> list[int]:
        offers, shards, lasting = self._offers, self._shards, self._lookout.silences.lasting
        if not any(self._runtime.here in offers.deputies(self._kind, each) for each in lasting):
            return []
        if shards is None or count == 1:
            return [0]
        staying = offers.able[self._kind] - lasting
        hosts = enumerate(shards.last_hosts)
        return [at for at, host in hosts if host not in staying or shards.is_between_hosts(at)]

    def _path(self, entity_id: str) -> str:
        router = self._runtime.router(self._kind, 0)
        return self._kind if router is None else router.path_of(self._kind, entity_id)

    async def _screen(self, rows: Sequence[DueRow]) -> list[Name]:
        """Keep the actors with a row that a stand-in here would attempt. The rows are read without
        a claim, which would interrupt the other jobs of a host that is only paused."""
        client, duty = self._persistence.client, self._instances.duty
        if (recipe := self._instances.recipes.get(self._kind)) is None:
            return []
        actor = recipe.actor
        names = (row.name for row in rows if not is_exclusive_row(actor, row.kind.prefix, row.kind))
        hosts = {name: duty(self._path(name.entity_id.decode(errors="replace"))) for name in names}
        absences = {name: HostAbsence(self._lookout, h, True) for name, h in hosts.items() if h}
        if not absences:
            return []
        found = await client.attempt("poll", lambda: client.journal.heads(list(absences)))
        spans = [reminders_from(head) for head in found or () if head is not None]
        now = self._runtime.loop.time()
        pages = await client.loads.submit_all(spans) if spans else []

        def may_attempt(absence: HostAbsence, key: bytes, row: Reminder) -> bool:
            is_exclusive = is_exclusive_row(actor, key, row.kind)
            return may_stand_in(absence, now + row.delay_s, is_exclusive=is_exclusive)

        async def has_work(head: Head, first: Loaded) -> bool:
            with contextlib.suppress(JournalDamagedError, OutdatedHeadError):
                async for page in reminder_pages(client.loads.submit_all, head, first.reminders):
                    due = ((key, row) for key, row in page.items() if row.delay_s <= 0)
                    if any(may_attempt(absences[head.name], key, row) for key, row in due):
                        return True
            return False

        return [
            span.head.name
            for span, page in zip(spans, pages, strict=True)
            if isinstance(page, Loaded) and await has_work(span.head, page)
        ]

    def make_room(self, wanted: int) -> int:
        return wanted

    def start(self, entity_id: str) -> None:
        self._instances.start_for_work(self._path(entity_id))
