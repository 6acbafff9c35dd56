"""An entity that is not in memory is claimed and loaded, with its first key, in one request."""

import asyncio
import contextlib
from dataclasses import replace

import pytest

from node import ActorSystem, DurableMap, Entity, Feed, PersistentEntity, command, message, query
from node.journal.memory import MemoryJournal
from node.journal.postgresql_calls import Calls
from node.journal.sqlite import SqliteJournal
from node.journal.store import PAGE_BYTES
from tests.node.persistence.accounts import Pay, account, ask, restart, start
from tests.postgresql.conftest import _environment, pooled_url, pooler, schema, server, url

__all__ = ["_environment", "pooled_url", "pooler", "schema", "server", "url"]

OF_ACTORS = ("claim", "load", "receipts", "values", "append", "check")


class Tally(Entity[int], name="cold-tally"):
    @command
    def add(self) -> int:
        self.state += 1
        return self.state

    @query
    def count(self) -> int:
        return self.state


class Board(Entity[int], name="cold-board"):
    lines = Feed[str](keep=10)
    notes = DurableMap[int, str]()

    @command
    def add(self) -> int:
        self.notes[len(self.notes)] = "note"
        self.lines.publish("line")
        return len(self.notes)

    @query
    def count(self) -> int:
        return len(self.notes)


@message("cold.added")
class Added:
    pass


class Log(PersistentEntity[int], name="cold-log"):
    def __init__(self, _entity_id):
        self.state = 0

    def apply(self, event: Added) -> None:
        self.state += 1

    @command
    def add(self) -> int:
        self.persist(Added())
        return self.state

    @query
    def count(self) -> int:
        return self.state


class Document(Entity[str], name="cold-document"):
    @command
    def extend(self, text: str) -> str:
        self.state += text
        return self.state

    @query
    def size(self) -> int:
        return len(self.state)


@pytest.fixture(
    params=[
        pytest.param("sqlite", marks=pytest.mark.slow),
        pytest.param("url", marks=[pytest.mark.postgresql, pytest.mark.core]),
        pytest.param("pooled_url", marks=pytest.mark.postgresql),
    ]
)
def journal(request, tmp_path):
    if request.param == "sqlite":
        return f"sqlite://{tmp_path}/journal.db"
    return request.getfixturevalue(request.param)


@pytest.fixture
def requests(monkeypatch):
    """The transactions on SQLite and the procedure calls on PostgreSQL."""
    made, run, send = [], SqliteJournal._run, Calls._send
    monkeypatch.setattr(SqliteJournal, "_run", lambda *a, **k: made.append(a[1]) or run(*a, **k))
    monkeypatch.setattr(Calls, "_send", lambda *a: made.append(a[2]) or send(*a))
    return made


@contextlib.asynccontextmanager
async def hosted(journal, cls):
    async with ActorSystem(port=0, found=True, journal=journal) as system:
        system.host(cls)
        yield system.entities(cls)


@pytest.mark.parametrize("cls", [Tally, Board, Log])
async def test_a_cold_write_takes_two_requests(journal, requests, cls):
    async def fewest_requests(prefix, key, reply):
        """The member's own records cause a few further ones."""
        counts = []
        for number in range(8):
            requests.clear()
            assert await entities[f"{prefix}{number}"].add.options(key=key)() == reply
            counts.append(sum(each.startswith(OF_ACTORS) for each in requests))
        return min(counts)

    async with hosted(journal, cls) as entities:
        assert [await fewest_requests(prefix, "first", 1) for prefix in "ab"] == [2, 2]
    async with hosted(journal, cls) as entities:
        assert await fewest_requests("a", None, 2) == 2
        assert await fewest_requests("b", "first", 1) == 2


@pytest.mark.parametrize("cls", [Tally, Board, Log])
async def test_a_cold_query_takes_one_request(journal, requests, cls):
    """Covers I-2021. A query to an entity in memory still checks the claim."""

    async def fewest_requests(prefix, reply, callers=1):
        counts = []
        for number in range(8):
            requests.clear()
            calls = [entities[f"{prefix}{number}"].count() for _ in range(callers)]
            assert await asyncio.gather(*calls) == [reply] * callers
            counts.append(sum(each.startswith(OF_ACTORS) for each in requests))
        return min(counts)

    async with hosted(journal, cls) as entities:
        await asyncio.gather(*(entities[f"{p}{n}"].add() for p in "ab" for n in range(8)))
    async with hosted(journal, cls) as entities:
        assert await fewest_requests("a", 1) == 1
        assert await fewest_requests("a", 1) == 1
        assert await fewest_requests("b", 1, callers=5) == 1
        assert await fewest_requests("new", 0) == 1


async def test_what_does_not_fit_into_the_reply_is_read_separately(journal):
    texts = [letter * (PAGE_BYTES // 5) for letter in "abcdefghijkl"]
    for _ in range(2):
        async with hosted(journal, Document) as entities:
            calls = [entities[text[0]].extend.options(key="once")(text) for text in texts]
            assert await asyncio.gather(*calls) == texts
            assert {await entities[text[0]].size() for text in texts} == {len(texts[0])}


def test_copies_that_wait_for_a_start_count_once(world):
    ref = account(world)
    ask(world, ref, Pay("0", 1))
    ref = restart(world, ref)
    keys = [0, 1, 1, *range(40), 1, 39]
    asks = [start(world, ref, Pay(str(key), 1)) for key in keys]
    world.run_until(lambda: all(each.done() for each in asks), within_s=10)
    assert [each.result() for each in asks] == [key + 1 for key in keys]


def mirrored(events):
    return [(kind, data[::-1]) for kind, data in events]


class Mirroring(MemoryJournal):
    """Changes what is stored, as a subclass that encrypts does."""

    async def append(self, commits):
        return await super().append([replace(c, events=mirrored(c.events)) for c in commits])

    async def load(self, spans):
        return [page._replace(events=mirrored(page.events)) for page in await super().load(spans)]

    async def close(self):
        pass


@pytest.mark.slow
async def test_a_subclass_that_overrides_a_read_is_not_bypassed():
    journal = Mirroring()
    for expected in ("abc", "abcabc"):
        async with hosted(journal, Document) as entities:
            assert await entities["1"].extend("abc") == expected
