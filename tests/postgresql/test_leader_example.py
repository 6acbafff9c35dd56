"""The fenced leader of docs/leader.md keeps its process while its database is silent."""

import asyncio
import contextlib
import sys

import pytest

from bench.harness.ports import free_port
from bench.harness.relays import RelayThread
from tests.docs.pages import block, page
from tests.processes.conftest import members

__all__ = ["members"]

pytestmark = [
    pytest.mark.core,
    pytest.mark.postgresql,
    pytest.mark.linux("self-fencing needs its timers"),
]


class Link:
    """A relay to a local port. While it is silent, it holds back all data and closes nothing."""

    def __init__(self, thread, port):
        self._thread = thread
        self._is_open = asyncio.Event()
        self._is_open.set()
        here, there = ("127.0.0.1", 0), ("127.0.0.1", port)
        self.port = thread.call(thread.relays.listen(here, there, lambda: (self._gate,) * 2))

    def silence(self):
        self._call(self._is_open.clear)

    def heal(self):
        self._call(self._is_open.set)

    def _call(self, function):
        async def call():
            function()

        self._thread.call(call())

    async def _gate(self, _data):
        await self._is_open.wait()


@pytest.fixture
def link():
    with contextlib.closing(RelayThread()) as thread:
        yield lambda port: Link(thread, port)


def test_the_leader_stops_in_time_and_resumes(link, members, server, schema, sql, monkeypatch):
    """The member has the default TTL, and so the default time to stop."""

    def wait(what, condition):
        members.wait(what, lambda: condition() or not member.running)
        assert member.running, members.logs()

    def count():
        return int(sql("SELECT count(*) FROM trades")[-1])

    def copies_trades():
        wait("the table", lambda: sql("SELECT to_regclass('trades') IS NULL")[-1] == "f")
        before = count()
        wait("more trades", lambda: count() > before + 3)

    def resumes_after_stop(number):
        wait("the stop", lambda: len(member.seen("stopped", singleton="ingest")) >= number)
        for each in (store, database, exchange):
            each.heal()
        copies_trades()

    assert block("docs/leader.md", "leader") in page("examples/leader.py")
    sql(f"CREATE SCHEMA {schema} AUTHORIZATION app")
    exchange_port = free_port()
    store, database, exchange = link(server.port), link(server.port), link(exchange_port)
    monkeypatch.setenv("DATABASE_URL", server.url(f"search_path={schema}", port=database.port))
    monkeypatch.setenv("EXCHANGE_PORT", str(exchange.port))
    members.poll_s = 0.2  # a condition can start psql
    members.spawn(
        "exchange", [sys.executable, "examples/leader.py"], EXCHANGE_PORT=str(exchange_port)
    )
    url = server.url(f"schema={schema}", port=store.port)
    flags = ["--store", url, "--cluster-name", "ingest", "--seed-stable-s", "0.1"]
    member = members.start(
        "a", port=free_port(), seeds=None, app="examples.leader:setup", arguments=flags
    )
    copies_trades()

    # The lease is lost while the connection is idle, so that closing it would wait for the server.
    store.silence()
    wait("a failed renewal", lambda: "a lease store is unavailable" in member.log())
    exchange.silence()
    counts = [count()]
    wait("the last trade", lambda: counts.append(count()) or counts[-1] == counts[-2])
    database.silence()
    resumes_after_stop(1)

    # A statement times out first, so the lease is lost while the restarted leader connects.
    store.silence()
    database.silence()
    resumes_after_stop(2)
    assert sql("SELECT count(*) = max(seq), count(DISTINCT token) FROM trades")[-1] == "t|3"
