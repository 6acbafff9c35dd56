"""Write a journal with unfinished work, and a read model, on both databases, for `record.py`.

They are copied while the member runs, so they are what a crash leaves behind. Before that, the
members of `billing_app`, `claims_app`, `letters_app`, `auctions_app`, `rentals_app`, `scans_app`,
`trips_app` and `calls_app` crash. The last run this module as a program.
"""

from __future__ import annotations

import asyncio
import os
import shutil
import subprocess
import sys
import tempfile
from unittest import mock

from node import ActorSystem, ref_of
from node.journal.urls import journal_from_url
from tests.compat import calls_app, record_billing, release
from tests.compat import work_app as app
from tests.compat.journal_app import SAMPLE, Noted
from tests.compat.record_journal import copy_sqlite, dump
from tests.compat.work_app import Add, Begin, Count, Look, Pay, Publish
from tests.support.waiting import until

SCHEMA = "stored_work"
# For each member that crashes: the clerks that begin their work on it, and those that hang on it.
# A job is postponed after three crashes, and a reminder after two. The last member is rolled back.
CRASHES = [
    ("postponed-job", "postponed-job"),
    ("postponed-reminder", "postponed-job postponed-reminder"),
    ("parked", "postponed-job postponed-reminder parked"),
    ("reminders outbox job failing spent", "job queue"),
]


async def ask_until(ref, query, condition):
    """Return the first reply to `query` that meets `condition`."""
    reply = None
    try:
        async with asyncio.timeout(60):
            while not condition(reply := await ref.ask(query, 60)):
                await asyncio.sleep(0.02)
    except TimeoutError:
        raise AssertionError(f"{ref.path} still replies {reply}") from None
    return reply


async def look_until(proxy, condition):
    """The same for the query `look` of a proxy."""
    return await ask_until(ref_of(proxy), proxy.look.message(), condition)


def start_projections(system, store, handler, *, reset=app.create_table):
    """One keeps its position in the read model, and the other in the journal."""
    start = system.cluster.projections.start
    return [
        start(name="stored", source=app.METER, handler=app.insert_rows, reset=reset, store=store),
        start(name="plain", source=app.METER, handler=handler),
    ]


async def write_projections(system, meters, journal_url, store):
    """Both have read three events of "m" and one of "gone". They miss two more and an erasure."""
    projections = start_projections(system, store, len)
    for projection in projections:
        await projection.caught_up(60)
    for meter, amount in (("m", 1), ("m", 2), ("m", 3), ("gone", 1)):
        await meters[meter].ask(Add(amount), 60)
    for projection in projections:
        await projection.caught_up(60)
    await asyncio.sleep(15)  # until both have registered their positions for retention
    for name in ("stored", "plain"):
        system.cluster.projections.stop(name=name)
    await asyncio.sleep(2)
    for amount in (4, 5):
        await meters["m"].ask(Add(amount), 60)
    await system.journal.erase("meter", "gone")
    journal = journal_from_url(journal_url)
    await journal.compact(1000)
    await journal.close()


async def write_work(offices, tills):
    await offices["state"].ask(Begin("sample"), 60)
    await offices["schedules"].ask(Begin("schedules"), 60)
    for what in app.JOBS:
        await offices[what].ask(Begin(what), 60)
    await ask_until(offices["saga"], Look(), lambda view: view.desk.steps)

    for till in ("payee", None):
        for add in (Add(1), Add(2, can_stick=True), Add(3)):
            await offices["outbox"].ask(Pay(till, add), 60)
    await ask_until(offices["outbox"], Look(), lambda view: view.pending == 4)
    await offices["refused"].ask(Pay("empty", Add(-9)), 60)
    await asyncio.sleep(2)  # for the refusal, the ends of the jobs, and the deletion of rows

    # The sender's row outlives the delivery, as in a crash between the two commits.
    with mock.patch("node.storage.work.pending.DELETE_AFTER_S", 3600):
        await offices["repeat"].ask(Pay("once", Add(8)), 60)
        await ask_until(tills["once"], Count(), bool)
        await asyncio.sleep(1)


async def write_maps_and_cursors(system):
    shelves, diary = system.entities(calls_app.Shelf), system.entities(calls_app.Diary)["d"]
    for key, value in [*reversed(calls_app.ENTRIES), (calls_app.OTHER_KEY, None)]:
        await shelves["full"].put(key, Noted("replaced"))
        await shelves["full"].put(key, value)
        await shelves["cleared"].put(key, Noted("cleared"))
    await shelves["cleared"].clear()
    await shelves["cleared"].put(*calls_app.ENTRIES[1])

    async with diary.subscribe(calls_app.Diary.news) as news:
        for text in "abcde":
            await diary.write(text)
            await anext(news)
            await diary.keep(None if text == "e" else news.cursor)


async def write_calls(system):
    clerks = system.entities(calls_app.Clerk)
    await clerks["receipts"].note.options(key="own")("keyed", SAMPLE)
    await clerks["receipts"].order(7)
    for text in ("first", "running", "third", "fourth"):
        await clerks["queue"].add_job(text)
    await until(lambda: system.counters().get("journal: reminders postponed") == 2)
    await until(lambda: system.counters().get("journal: work parked", 0) >= 2)


async def run_and_crash(journal_url, number):
    beginning, hanging = map(str.split, CRASHES[number])
    settings = {"port": 0, "found": True, "journal": journal_url, "cluster_name": app.CLUSTER}
    async with ActorSystem(**settings) as system:
        calls_app.setup(system, is_stuck=True)
        for each in beginning:
            await system.entities(calls_app.Clerk)[each].begin()
        if number == len(CRASHES) - 1:
            await write_maps_and_cursors(system)
            await write_calls(system)
        await until(lambda: calls_app.hanging == set(hanging))
        await asyncio.sleep(2)  # for the commits that store each status
        assert str(release.ROOT) not in release.loaded_sources()
        os._exit(0)


async def write(journal_url, store, copy):
    await asyncio.to_thread(record_billing.write, journal_url)
    # All limits share one entity type, so the auctions come after the letters to keep their queue.
    for name in ("claims", "letters", "auctions", "rentals", "scans", "trips"):
        command = [sys.executable, "-m", f"tests.compat.record_{name}", journal_url]
        await asyncio.to_thread(subprocess.run, command, check=True, timeout=300)
    for number in range(len(CRASHES)):
        command = [sys.executable, "-m", __name__, journal_url, str(number)]
        variables = os.environ | ({"ROLLED_BACK": "1"} if number == len(CRASHES) - 1 else {})
        await asyncio.to_thread(subprocess.run, command, env=variables, check=True, timeout=300)
    settings = {"port": 0, "found": True, "journal": journal_url, "cluster_name": app.CLUSTER}
    async with ActorSystem(**settings) as system:
        offices, tills, meters, _ = app.setup(system, is_stuck=True)
        await write_projections(system, meters, journal_url, store)
        await write_work(offices, tills)
        async with offices["feed"].subscribe("notes", name="ann"):
            for text in "abcde":
                await offices["feed"].ask(Publish(text), 60)
            assert (await offices["feed"].ask(Look())).subscribers == ["ann"]
            await asyncio.to_thread(copy)


def record(server, directory):
    with tempfile.TemporaryDirectory() as folder:

        def copy():
            copy_sqlite(f"{folder}/work.db", directory / "work.sqlite")
            copy_sqlite(f"{folder}/view.db", directory / "view.sqlite")
            still = shutil.copy(directory / "work.sqlite", folder)  # the member keeps writing
            backup = ["backup", directory / "backup.sqlite", f"--journal=sqlite://{still}"]
            subprocess.run([sys.executable, "-m", "node", "journal", *backup], check=True)

        asyncio.run(write(f"sqlite://{folder}/work.db", f"sqlite://{folder}/view.db", copy))
    url = server.url(f"schema={SCHEMA}")
    asyncio.run(write(url, url, lambda: dump(server, SCHEMA, directory / "work.sql")))


if __name__ == "__main__":
    asyncio.run(run_and_crash(sys.argv[1], int(sys.argv[2])))
