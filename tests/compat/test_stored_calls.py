"""Method calls, maps, job queues, cursors and the status of stored work outlast their release.

`record_work.py` wrote the files. Each test starts a member on a copy of them.
"""

from __future__ import annotations

import asyncio

import aiohttp
import pytest
import pytest_asyncio

from bench.harness.ports import free_port
from node import ActorFailedError, FeedGapError, Settings, embed
from tests.compat import calls_app as app
from tests.compat.calls_app import ENTRIES, OTHER_KEY, Clerk, Diary, Ledger, Log, Shelf
from tests.compat.journal_app import SAMPLE, Noted
from tests.compat.record import FOLDERS
from tests.compat.record_work import look_until
from tests.compat.stored_work import due_us, nothing_is_due, schedules_are_due, stored, wall_clock
from tests.compat.work_app import CLUSTER
from tests.support.waiting import PATIENCE_S

pytestmark = pytest.mark.core

__all__ = ["due_us", "stored", "wall_clock"]

TOKEN = "not-a-real-token-only-for-the-tests"


@pytest.fixture(params=list(FOLDERS)[3:])
def folder(request):
    return FOLDERS[request.param]


@pytest_asyncio.fixture
async def system(stored, wall_clock, tmp_path):
    def setup(system):
        system.runtime.wall_clock = wall_clock
        app.setup(system)

    token = tmp_path / "token"
    token.touch(0o600)
    token.write_text(TOKEN)
    http = {"http": f"127.0.0.1:{free_port()}", "http_token_file": str(token)}
    settings = Settings(port=0, found=True, journal=stored.journal, cluster_name=CLUSTER, **http)
    async with embed(settings, setup=setup) as started:
        yield started


async def get(system, route):
    """A stall makes a response incomplete, so ask again."""
    headers = {"Authorization": f"Bearer {TOKEN}"}
    async with aiohttp.ClientSession(headers=headers) as session, asyncio.timeout(PATIENCE_S):
        while True:
            async with session.get(f"http://{system.settings.http}{route}") as response:
                found = await response.json()
            assert response.status == 200, found
            if not found["incomplete"]:
                return found
            await asyncio.sleep(0.02)


@nothing_is_due
async def test_maps_keep_their_entries_and_order_and_can_be_changed(system):
    shelves = system.entities(Shelf)
    assert [each async for each in shelves.ids(timeout_s=PATIENCE_S)] == ["cleared", "full"]
    assert await shelves["cleared"].read() == ENTRIES[1:2]
    full = shelves["full"]
    assert await full.read() == ENTRIES
    assert [(key, await full.get(key)) for key, _ in ENTRIES] == ENTRIES
    await full.put(ENTRIES[1][0], None)
    await full.put(OTHER_KEY, Noted("new"))
    assert await full.read("a") == [ENTRIES[2], (OTHER_KEY, Noted("new")), ENTRIES[3]]
    lines, _ = await system.entities(Diary)["d"].read()
    assert lines == dict(enumerate("abcde", 1))


@nothing_is_due
async def test_cursors_continue_after_their_items(system):
    async def item_after(cursor):
        async with asyncio.timeout(PATIENCE_S), diary.subscribe(Diary.news, after=cursor) as news:
            return await anext(news)

    diary = system.entities(Diary)["d"]
    _, (a, b, c, d, e) = await diary.read()
    assert [await item_after(each) for each in (b, c, d)] == [(3, "c"), (4, "d"), (5, "e")]
    await diary.write("f")
    assert await item_after(e) == (6, "f")
    offset, stamp = d.split("-")
    for lost in (a, f"{offset}-{int(stamp, 16) ^ 1:x}"):  # trimmed, and from before a restore
        with pytest.raises(FeedGapError):
            await item_after(lost)


@nothing_is_due
async def test_repeated_calls_are_answered_from_their_receipts(system):
    clerk = system.entities(Clerk)["receipts"]
    assert await clerk.note.options(key="own")("keyed", SAMPLE) == (1, SAMPLE)
    assert await clerk.order(7) == 2
    with pytest.raises(ActorFailedError, match="IdempotencyKeyError"):
        await clerk.note.options(key="own")("another call")
    assert await clerk.look() == Log([("keyed", SAMPLE), ("order 7", None)])


@schedules_are_due
async def test_reminders_outboxes_and_jobs_make_their_calls_once(system):
    clerks = system.entities(Clerk)
    log = await look_until(clerks["reminders"], lambda log: len(log.notes) >= 3)
    assert sorted(log.notes) == [("at", None), ("every", None), ("once", SAMPLE)]

    assert await look_until(clerks["outbox"], lambda log: log.notes) == Log([("-9 lacks 9", None)])
    assert await look_until(system.singleton(Ledger), lambda got: len(got) >= 3) == [1, 2, 3]

    assert (await look_until(clerks["job"], lambda log: log.ended)).ended == [("job", "done", 2)]
    assert await clerks["witness of job"].look() == Log([("job", SAMPLE)])


async def test_a_job_queue_continues_in_order(system):
    clerk = system.entities(Clerk)["queue"]
    await clerk.add_job("new")
    log = await look_until(clerk, lambda log: len(log.ended) >= 5)
    attempts = {"first": 1, "running": 2, "third": 1, "fourth": 1, "new": 1}
    assert log.ended == [(text, "done", attempt) for text, attempt in attempts.items()]
    assert await clerk.add_job("alone") == 1


@nothing_is_due
async def test_stored_work_keeps_its_status_failures_and_error(system):
    items = {each["name"]: each for each in (await get(system, "/work"))["items"]}
    for name, *expected in [
        ("failing", "job", "failing", 2, "StuckError: attempt 2"),
        ("postponed-job", "job", "postponed", 3, "postponed: it lost 3 members"),
        ("postponed-reminder", "reminder", "postponed", 2, "postponed: it lost 2 members"),
    ]:
        item = items[f"calls-clerk/{name}"]
        assert [item[key] for key in ("kind", "status", "failures", "error")] == expected
        # The member that `tests/api` observes has no item with these keys.
        assert item.keys() >= {"path", "member", "item", "key", "message", "is_outcome", "for_s"}
        assert item.keys() >= {"next_in_s", "pending", "awaits"}
    parked = await get(system, "/entities/inspect?name=calls-clerk/parked")
    for kind, method in (("reminders", "new_command"), ("jobs", "new_job")):
        (row,) = parked[kind]["rows"]
        assert (row["status"], row["message"]) == ("parked", f"calls-clerk.{method}")
        assert method in row["error"]


async def test_failing_postponed_and_parked_work_ends_with_the_attempts_that_it_had_left(system):
    clerks = system.entities(Clerk)
    for name, expected in {
        "failing": Log(ended=[("failing", "done", 3)]),
        "spent": Log(ended=[("spent", "failed", None)]),
        "postponed-job": Log(ended=[("postponed-job", "done", 4)]),
        "witness of postponed-job": Log([("postponed-job", SAMPLE)]),
        "postponed-reminder": Log([("rang", None)]),
        "parked": Log([("reminder", None)], [("job", "done", 2)]),
    }.items():
        await look_until(clerks[name], lambda log, expected=expected: log == expected)
