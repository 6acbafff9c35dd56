"""Restart the members of `shop_app.py`, and check that they have lost nothing."""

import asyncio
import re
import signal

from node import Client
from tests.compat.shop_app import EFFECTS, IDS, TABLE, Ledger, Shop, order_of
from tests.support.rolling_upgrade import version_of
from tests.support.tables import fetch

# Only the rows of failed jobs may remain, which are due in seven days.
UNFINISHED_WORK = """SELECT key FROM tenure_journal_reminders
    WHERE due_us / 1e6 - extract(epoch FROM now()) NOT BETWEEN 6 * 86400 AND 7 * 86400"""
EXPECTED_ERRORS = (
    "a job has failed, because it has no attempts left",  # a kill has used the last one
    "the event loop is blocked",  # by a pause, or a busy machine
)


def wait_for_orders(cluster):
    since = len(cluster.read_events())

    def have_advanced():
        return all(
            len({(e["member"], e["subject"]) for e in cluster.named(event, since)}) == 2 * len(IDS)
            for event in ("placed", "shipped", "seen")
        )

    cluster.wait("both clients get replies, results and items from every shop", have_advanced)


def restart(cluster, slot, version, *, kill=False):
    if kill:
        cluster.members.end(cluster.running.pop(slot), signal.SIGKILL)
    else:
        cluster.terminate(slot)
    cluster.seeds = [cluster.ports[each] for each in cluster.running]
    cluster.start(slot, version)
    wait_for_orders(cluster)


def check_orders(cluster, settings, url):
    """Stop the load, and check everything that it has stored."""
    for client in cluster.clients:
        cluster.drain(client)
    keys = check_replies(cluster)
    check_feeds(cluster, keys)
    asyncio.run(check_entities(settings, keys))
    asyncio.run(check_projections(settings, url, keys))
    asyncio.run(eventually(lambda: fetch(url, UNFINISHED_WORK), []))


def check_replies(cluster):
    """Every order counted once in its shop and in the till. Return each shop's keys, in order."""
    placed = sorted(cluster.named("placed"), key=lambda each: each["count"])
    assert sorted(each["total"] for each in placed) == list(range(1, len(placed) + 1))
    keys = {name: [] for name in IDS}
    for each in placed:
        keys[each["subject"]].append(each["key"])
        assert each["count"] == len(keys[each["subject"]])
    return keys


def check_feeds(cluster, keys):
    total = len(cluster.clients) * sum(map(len, keys.values()))
    cluster.wait("the subscribers catch up", lambda: len(cluster.named("seen")) >= total)
    for client in cluster.clients:
        seen = {name: [] for name in IDS}
        for each in cluster.named("seen"):
            if each["member"] == client.name:
                seen[each["subject"]].append(each["key"])
        assert seen == keys


async def eventually(read, expected):
    for _ in range(240):
        if (found := await read()) == expected:
            return
        await asyncio.sleep(0.5)
    assert found == expected


def connect(settings):
    return Client(**settings, connect_timeout_s=60, ask_timeout_s=120)


async def check_entities(settings, keys):
    """Each value is stored as it was sent, and each effect and `JobEnded` has counted once."""
    async with connect(settings) as client:
        for name, placed in keys.items():
            orders = {key: order_of(key) for key in placed}
            books, stored = await client.entities(Shop)[name].read()
            assert (books.count, books.last, stored) == (len(placed), orders[placed[-1]], orders)
            effects = {
                (key, effect): 1
                for key, order in orders.items()
                for effect in (*EFFECTS, "done" if order.fate == "done" else "failed")
            }
            await eventually(client.entities(Ledger)[name].read, effects)


async def check_projections(settings, url, keys):
    """The tables are complete and in the new JSON form, and no state was reported twice."""

    async def read(columns, table=TABLE):
        return set(await fetch(url, f"SELECT {columns} FROM {table}"))

    states = {(name, str(len(placed)), None) for name, placed in keys.items()}
    await eventually(lambda: read("id, state ->> 'count', error"), states)
    sizes = {(key, order_of(key).parts[0].size.name) for each in keys.values() for key in each}
    await eventually(lambda: read("key, value #>> '{parts,0,size}'", f"{TABLE}_map"), sizes)
    async with connect(settings) as client:
        reports, latest = client.entities(Ledger)["projection"], await read("id, seq::text")

        async def missing():
            return latest - (await reports.read()).keys()

        await eventually(missing, set())
        assert set((await reports.read()).values()) == {1}


def check_logs(cluster):
    """Each member ran its own release, and logged no other errors than the expected ones."""
    for each in cluster.named("exited"):
        assert each["sources"] == [str(cluster.sources[version_of(each["member"])])]
    for member in cluster.members.members:
        errors = re.findall(r"(?m)^\S+ (?:ERROR|CRITICAL) +\S+ (.*)", member.log())
        assert [each for each in errors if not each.startswith(EXPECTED_ERRORS)] == [], member.name
