"""The steps of `CHANGELOG.md` lose nothing, with real processes on PostgreSQL under load."""

import asyncio
import re
import signal

import pytest

from bench.harness.facts import boottime_s
from bench.harness.processes import Members
from node import Client
from tests.compat import shop_app
from tests.compat.shop_app import EFFECTS, IDS, TABLE, Ledger, Shop, order_of
from tests.postgresql.conftest import schema, url
from tests.support.checklist import check
from tests.support.rolling_upgrade import Deployment, old_source, version_of
from tests.support.tables import fetch

__all__ = ["old_source", "schema", "url"]

# Only the rows of failed jobs may remain, which are due in seven days.
UNFINISHED_WORK = """SELECT key FROM tenure_journal_reminders
    WHERE due_us / 1e6 - extract(epoch FROM now()) NOT BETWEEN 6 * 86400 AND 7 * 86400"""
STAND_IN_S = 3.0  # enough for a promotion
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


def start_under_load(cluster):
    """Start the old members and a client of each version. Return the clients' settings."""
    for slot in "abc":
        cluster.start(slot, "old")
    settings = {"seeds": [each.address for each in cluster.running.values()]}
    for version in ("old", "new"):
        cluster.start_client(version, settings)
    wait_for_orders(cluster)
    return settings


def restart(cluster, slot, version, *, kill=False):
    if kill:
        cluster.members.end(cluster.running.pop(slot), signal.SIGKILL)
    else:
        cluster.terminate(slot)
    cluster.seeds = [cluster.ports[each] for each in cluster.running]
    cluster.start(slot, version)
    wait_for_orders(cluster)


def pause(cluster, slot):
    """Let the other members stand in for one that then returns."""
    paused = cluster.running[slot]
    others = {each: len(each.log()) for each in cluster.running.values() if each is not paused}
    alarm = f"go to stand-ins path={paused.address}"
    paused.signal(signal.SIGSTOP)
    cluster.wait("stand-ins start", lambda: any(alarm in e.log()[at:] for e, at in others.items()))
    cluster.members.wait_until(boottime_s() + STAND_IN_S)
    paused.signal(signal.SIGCONT)
    wait_for_orders(cluster)


@pytest.mark.postgresql
@pytest.mark.linux("the kernel reports the exit of a killed member")
@pytest.mark.parametrize(
    "level", ["downing", pytest.param("downing+lease", marks=pytest.mark.long)]
)
def test_an_upgrade_a_rollback_and_another_upgrade(level, old_source, url, tmp_path, capsys):
    flags = [f"--protection={level}", f"--journal={url}"]
    if level == "downing+lease":
        flags += [f"--lease={url}", "--downing=keep-majority", "--cluster-name=tenure"]

    def check_stored_data():
        rows = check(capsys, *flags, "--found", f"--app={shop_app.__name__}:setup")
        assert rows["stored-data"]["status"] == "ok", rows

    with Members(tmp_path) as members:
        cluster = Deployment(members, old_source, flags, application=shop_app)
        settings = start_under_load(cluster)

        check_stored_data()
        restart(cluster, "a", "new")
        restart(cluster, "b", "new")
        restart(cluster, "a", "new", kill=True)
        restart(cluster, "c", "old", kill=True)
        pause(cluster, "b")
        pause(cluster, "c")
        restart(cluster, "c", "new")
        for slot in "abc":
            restart(cluster, slot, "old")
        check_stored_data()
        for slot in "abc":
            restart(cluster, slot, "new")

        check_orders(cluster, settings, url)
        check_stored_data()
        for slot in "abc":
            cluster.terminate(slot)
    check_logs(cluster)


@pytest.mark.postgresql
def test_an_upgrade_with_a_full_stop(old_source, url, tmp_path):
    with Members(tmp_path) as members:
        flags = ["--protection=downing", f"--journal={url}"]
        cluster = Deployment(members, old_source, flags, application=shop_app)
        settings = start_under_load(cluster)
        for slot in "abc":
            cluster.terminate(slot)
        cluster.start_together("new")
        wait_for_orders(cluster)
        check_orders(cluster, settings, url)
        for slot in "abc":
            cluster.terminate(slot)
    check_logs(cluster)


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
