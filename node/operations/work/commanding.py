"""Carry out an operator's command on the member that hosts the item's actor."""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Callable
from typing import TYPE_CHECKING

from node.journal.errors import JournalError
from node.journal.store import Name
from node.operations.reports.texts import PATH_MAX, short
from node.operations.work.troubles import SLICE, leading_items, loaded_work
from node.operations.work.work_inquiries import CommandReply
from node.persistence.work.commands import DONE, GONE, GONE_TEXT, UNKNOWN, Command, has_id
from node.persistence.work.rows import kind_of
from node.persistence.work.stored_rows import read_rows

if TYPE_CHECKING:
    from node.persistence.service import Persistence
    from node.placement.entities.region import Region
    from node.storage.work.pending import WorkItem

logger = logging.getLogger(__name__)

# Most entities start within this time, and a bulk command waits for each of them.
FIRST_POLL_S = 0.005
POLL_S = 0.1
MOVED = "moved"
NOT_APPLIED = "not applied"


class Order:
    """One command for the actor of `stream`. `region` is None unless that is an entity."""

    def __init__(self, persistence: Persistence, region: Region | None, stream: Name) -> None:
        self._persistence = persistence
        self._region = region
        self._stream = stream
        self._command: Command | None = None
        self._reply: asyncio.Future[CommandReply] = persistence.client.runtime.loop.create_future()

    async def run(
        self, action: str, item: str, by: str, is_forced: bool, timeout_s: float
    ) -> CommandReply:
        """Return the `outcome` and its explanation. A command that times out is withdrawn."""
        try:
            async with asyncio.timeout(timeout_s):
                if (found := await self._find(item)) is None:
                    return {"outcome": GONE, "explain": GONE_TEXT}
                finished = self._reporter(action, item, found, by)
                self._command = Command(action, found.key, item, found.status, is_forced, finished)
                if not await self._deliver(self._command):
                    return {"outcome": MOVED, "explain": "its actor is moving to another member"}
                return await asyncio.shield(self._reply)
        except JournalError as error:
            return {"outcome": NOT_APPLIED, "explain": f"the journal was not read: {error}"}
        except TimeoutError:
            if self._command is not None and self._command.is_applied:
                return {"outcome": UNKNOWN, "explain": "the journal has not confirmed the commit"}
            why = self._persistence.problem or "its actor has not recovered, or is busy with it"
            return {"outcome": NOT_APPLIED, "explain": f"after {timeout_s:g} s, {why}"}

    async def _find(self, wanted: str) -> WorkItem | None:
        """Return the item with its stored status. A wrong name thus starts no entity."""
        if work := loaded_work(self._persistence, self._stream):
            item = await _with_id(leading_items(work), wanted)
            if item is None or item.is_known:
                return item
        await self._persistence.journal_choice.check_shared()
        journal = self._persistence.client.journal
        head = await journal.head(self._stream)
        items = [] if head is None else (await read_rows(journal, head, 0.0)).items
        return await _with_id(items, wanted)

    def _reporter(
        self, action: str, name: str, item: WorkItem, by: str
    ) -> Callable[[str, str], None]:
        """Return a callback that logs the outcome, even if the operator has stopped waiting."""
        kind = kind_of(item.key)
        key = short(item.label, PATH_MAX)
        extra = {
            "action": action,
            "stream": str(self._stream),
            "item": name,
            "by": by,
            "kind": kind,
            "key": key,
            "type": item.kind.name,
        }

        def finished(outcome: str, explain: str) -> None:
            if outcome in (DONE, UNKNOWN):
                text = "an operator has changed stored work"
                logger.warning(text, extra=extra | {"outcome": outcome})
            self._reply.set_result(
                {"outcome": outcome, "explain": explain, "kind": kind, "key": key}
            )

        return finished

    async def _deliver(self, command: Command) -> bool:
        """Have the current or the next instance apply a command. False if it is not local."""
        persistence = self._persistence
        stream = self._stream
        waiting = persistence.commands.setdefault(stream, [])
        waiting.append(command)
        pause_s = FIRST_POLL_S
        try:
            while not command.is_applied:
                if work := loaded_work(persistence, stream):
                    command.apply(work, persistence.executors[stream].transaction)
                elif stream not in persistence.executors and not self._wake(command):
                    return False
                if not command.is_applied:
                    await asyncio.sleep(pause_s)
                    pause_s = min(2 * pause_s, POLL_S)
            return True
        finally:
            waiting.remove(command)
            if not waiting:
                del persistence.commands[stream]

    def _wake(self, command: Command) -> bool:
        region = self._region
        entity_id = self._stream.entity_id.decode()
        shard = None if region is None else region.here[region.shard_of(entity_id)]
        if region is None or shard is None:
            return False
        if entity_id not in shard.entities:
            # Daemons and remembered entities must go on running.
            command.passivates = entity_id not in shard.remembered and not region.settings.daemons
            region.waking.start(entity_id)
        return True


async def _with_id(items: list[WorkItem], wanted: str) -> WorkItem | None:
    for count, item in enumerate(items, 1):
        if has_id(item, wanted):
            return item
        if not count % SLICE:
            await asyncio.sleep(0)
    return None
