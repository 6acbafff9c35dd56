"""A claim answers the queries that had arrived when it was sent, and no others."""

import asyncio
import contextlib

import pytest

from node import ActorSystem, AuthorityLostError, PersistentEntity, command, message, query
from node.journal.memory import MemoryJournal
from tests.support.waiting import PATIENCE_S, until

pytestmark = [pytest.mark.core, pytest.mark.slow]


@message("cold.shelved")
class Shelved:
    pass


class Shelf(PersistentEntity[int], name="cold-shelf"):
    """Has as many reminders as events."""

    def __init__(self, _entity_id):
        self.state = 0

    def apply(self, event: Shelved) -> None:
        self.state += 1

    @command
    def add(self) -> None:
        self.persist(Shelved())
        self.reminders.once(str(self.state), 86_400, self.add.message())

    @query
    def count(self) -> tuple[int, int]:
        return self.state, sum(map(self.reminders.is_active, "12"))


class LateJournal(MemoryJournal):
    """Holds the reply to a claim of the shelf. It makes no reads with it unless `has_reads`."""

    has_reads = True

    def __init__(self):
        super().__init__()
        self.has_claimed = asyncio.Event()
        self.may_reply = asyncio.Event()

    async def claim_and_load(self, requests):
        found = await super().claim_and_load(requests)
        if any(each.name.entity_id == b"shelf" for each in requests):
            self.has_claimed.set()
            await self.may_reply.wait()
        return found if self.has_reads else [each and type(each)(each.head) for each in found]


@contextlib.asynccontextmanager
async def overtaken_start(*, has_reads):
    """Yield a member whose first query waits for a claim that another writer has superseded."""
    late = LateJournal()
    late.has_reads = has_reads

    async def add():
        async with ActorSystem(port=0, found=True, journal=late.connect()) as other:
            await other.host(Shelf)["shelf"].add.options(timeout_s=PATIENCE_S)()

    await add()
    async with ActorSystem(port=0, found=True, journal=late) as system:
        count = system.host(Shelf)["shelf"].count.options(timeout_s=PATIENCE_S)
        first = asyncio.ensure_future(count())
        await asyncio.wait_for(late.has_claimed.wait(), PATIENCE_S)
        await add()
        yield system, late, count, first


async def outcome(call):
    try:
        return await call
    except AuthorityLostError:
        return "fenced"


async def test_a_query_that_arrives_after_the_claim_was_sent_is_checked():
    """Covers I-2021. Only the first query overlaps the other writer's command."""
    async with overtaken_start(has_reads=True) as (system, late, count, first):
        [executor] = (
            each
            for name, each in system.runtime.persistence().executors.items()
            if name.entity_id == b"shelf"
        )
        second = asyncio.ensure_future(count())
        await until(lambda: len(executor.cell.mailbox) == 2)
        late.may_reply.set()

        assert await first == (1, 1)
        assert await outcome(second) in ("fenced", (2, 2))
        assert await count() == (2, 2)


async def test_a_query_is_checked_if_its_state_was_read_after_the_claim():
    """Covers I-2021. Such a read can show the reminders of the other writer."""
    async with overtaken_start(has_reads=False) as (_, late, count, first):
        late.may_reply.set()

        assert await outcome(first) in ("fenced", (2, 2))
        assert await count() == (2, 2)
