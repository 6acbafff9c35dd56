"""A claim answers the queries that had arrived when it was sent, and no others."""

import asyncio
import contextlib

import pytest

from node import (
    ActorSystem,
    Ask,
    AuthorityLostError,
    DurableMap,
    Entity,
    PersistentEntity,
    UnhandledMessageError,
    command,
    message,
    query,
    ref_of,
)
from node.journal.memory import MemoryJournal
from node.journal.store import PAGE_EVENTS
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


@message("cold.weigh", read_only=True)
class Weigh(Ask[int]):
    """No actor handles this query."""


class Rack(Entity[int], name="cold-rack"):
    """Has as many reminders as entries, behind some others. Its state stays the same."""

    others = 0
    entries = DurableMap[int, int]()

    @command
    def add(self) -> None:
        self.entries[len(self.entries)] = 0
        self.reminders.once(str(len(self.entries)), 86_400, self.add.message())
        for number in range(self.others):
            self.reminders.once(f"0{number}", 86_400, self.add.message())

    @query
    def count(self) -> tuple[int, int]:
        return len(self.entries), sum(map(self.reminders.is_active, "12"))


class FullRack(Rack, name="cold-full-rack"):
    others = PAGE_EVENTS


class LateJournal(MemoryJournal):
    """Holds the reply to a claim of the shelf. It loads no page with it unless `has_reads`."""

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
        for each in () if self.has_reads else filter(None, found):
            each.page = None
        return found


@contextlib.asynccontextmanager
async def overtaken_start(cls=Shelf, *, has_reads, first_query=None):
    """Yield a member whose first query waits for a claim that another writer has superseded."""
    late = LateJournal()
    late.has_reads = has_reads

    async def add():
        async with ActorSystem(port=0, found=True, journal=late.connect()) as other:
            await other.host(cls)["shelf"].add.options(timeout_s=PATIENCE_S)()

    await add()
    async with ActorSystem(port=0, found=True, journal=late) as system:
        shelf = system.host(cls)["shelf"]
        count = shelf.count.options(timeout_s=PATIENCE_S)
        call = ref_of(shelf).ask(first_query, timeout_s=PATIENCE_S) if first_query else count()
        first = asyncio.ensure_future(call)
        await asyncio.wait_for(late.has_claimed.wait(), PATIENCE_S)
        await add()
        yield system, late, count, first


async def outcome(call):
    try:
        return await call
    except AuthorityLostError:
        return "fenced"


async def second_query(system, count):
    """Return the task of a query that has entered the mailbox behind the first."""
    [executor] = (
        each
        for name, each in system.runtime.persistence().executors.items()
        if name.entity_id == b"shelf"
    )
    second = asyncio.ensure_future(count())
    await until(lambda: len(executor.cell.mailbox) == 2)
    return second


async def test_a_query_that_arrives_after_the_claim_was_sent_is_checked():
    """Covers I-2021. Only the first query overlaps the other writer's command."""
    async with overtaken_start(has_reads=True) as (system, late, count, first):
        second = await second_query(system, count)
        late.may_reply.set()

        assert await first == (1, 1)
        assert await outcome(second) in ("fenced", (2, 2))
        assert await count() == (2, 2)


async def test_a_later_query_cannot_take_the_place_of_one_that_ran_no_handler():
    async with overtaken_start(has_reads=True, first_query=Weigh()) as (system, late, count, first):
        second = await second_query(system, count)
        late.may_reply.set()

        with pytest.raises(UnhandledMessageError):
            await first
        assert await outcome(second) in ("fenced", (2, 2))


@pytest.mark.parametrize(("cls", "has_reads"), [(Shelf, False), (Rack, False), (FullRack, True)])
async def test_a_query_is_checked_if_its_state_was_read_after_the_claim(cls, has_reads):
    """Covers I-2021. Such a read can show the reminders of the other writer."""
    async with overtaken_start(cls, has_reads=has_reads) as (_, late, count, first):
        late.may_reply.set()

        assert await outcome(first) in ("fenced", (2, 2))
        assert await count() == (2, 2)
