"""One worker process of a tool on a new database, and a connection that commits calls for it."""

from __future__ import annotations

import asyncio
import itertools
import sys
from collections.abc import AsyncIterator, Awaitable, Callable, Iterable
from contextlib import AsyncExitStack, asynccontextmanager
from pathlib import Path
from typing import Any

import asyncpg  # type: ignore[import-untyped]

from bench.harness.child import NotMeasuredError
from bench.harness.databases import Store
from bench.harness.environments import CACHE, interpreter_of
from bench.harness.facts import boottime_s
from bench.harness.ports import free_port
from bench.harness.processes import Process, ProcessGroup, Tail
from bench.persistence.database.sides import DBOS
from bench.persistence.database.tasks.deployment import PROCRASTINATE, QUEUES
from bench.persistence.sql_calls.handler import DATABASE, HANDLED
from bench.persistence.sql_calls.tenure_app import Order
from node import Client
from node.client.sql_calls import insertion

PACKAGE = "bench.persistence.sql_calls"
PEERS = {DBOS.name: DBOS, PROCRASTINATE: QUEUES[PROCRASTINATE]}
TENURE = "tenure"
CLUSTER = "bench"
SILENCE_MAX_S = 120.0
POLL_S = 0.05

_INSERTS = {
    DBOS.name: "SELECT dbos.enqueue_workflow('pay', 'calls', ARRAY[to_json($1::integer)])",
    PROCRASTINATE: "INSERT INTO procrastinate_jobs (queue_name, task_name, args) "
    "VALUES ('default', 'pay', jsonb_build_object('number', $1::integer))",
}
_IS_READY = {
    TENURE: f"SELECT true FROM tenure_{CLUSTER}.tenure_outbox_reader",
    DBOS.name: "SELECT true FROM dbos.queues",
    PROCRASTINATE: "SELECT true FROM procrastinate_workers",
}


class Side:
    """Numbers the calls, and checks that each is handled once."""

    def __init__(self, name: str, worker: Process, sql: Any, client: Client, handled: Path) -> None:
        self.name = name
        self.worker = worker
        self.sql = sql
        self._client = client
        self._orders = client.entities(Order)
        self._tail = Tail(handled)
        self._numbers = itertools.count()
        self._committed_at_s: dict[int, float] = {}  # of the calls that are not handled yet

    async def commit(self, order_ids: Iterable[object]) -> None:
        """Commit one transaction with a call for each id. Only tenure's calls have a recipient."""
        calls = {next(self._numbers): str(order_id) for order_id in order_ids}
        async with self.sql.transaction():
            if self.name == TENURE:
                await self._send([self._orders[to].pay.message(n) for n, to in calls.items()])
            else:
                await self.sql.executemany(_INSERTS[self.name], zip(calls))
            if self.name == PROCRASTINATE and len(calls) > 1:
                await self.sql.execute("ANALYZE procrastinate_jobs")  # or its plans are far slower
        self._committed_at_s |= dict.fromkeys(calls, boottime_s())

    async def commit_failing(self, order_ids: Iterable[str]) -> None:
        """Commit calls of tenure whose handlers always fail."""
        async with self.sql.transaction():
            await self._send([self._orders[to].fail.message() for to in order_ids])

    async def _send(self, messages: list[Any]) -> None:
        """Inserts are not timed, so all but the first take the statement of `send_in` in bulk."""
        await self._client.send_in(self.sql, messages[0])
        statement = insertion(CLUSTER, messages[0])[0]("postgresql") % ("$1", "$2", "$3", "$4")
        await self.sql.executemany(statement, (insertion(CLUSTER, it)[1:] for it in messages[1:]))

    async def delays_s(self) -> list[float]:
        """Wait for all committed calls, and return the time from commit to handler of each."""
        delays_s: list[float] = []

        async def has_more() -> bool:
            lines = self._tail.read()
            for number, at_s in map(str.split, lines):
                if int(number) not in self._committed_at_s:
                    raise NotMeasuredError(f"{self.name} has handled call {number} twice")
                delays_s.append(float(at_s) - self._committed_at_s.pop(int(number)))
            return bool(lines)

        while self._committed_at_s:
            await self.until(f"{len(self._committed_at_s)} more calls", has_more)
        return delays_s

    async def until(self, what: str, condition: Callable[[], Awaitable[object]]) -> None:
        """Raises `NotMeasuredError` if the worker ends, or the condition stays false."""
        deadline_s = boottime_s() + SILENCE_MAX_S
        while not await condition():
            if boottime_s() > deadline_s or not self.worker.running:
                log = self.worker.log()[-1000:]
                raise NotMeasuredError(f"waited in vain for {what} of {self.name}; log: {log}")
            await asyncio.sleep(POLL_S)

    async def has(self, query: str) -> bool:
        """Return the query's value, or False while its table is missing."""
        try:
            return bool(await self.sql.fetchval(query))
        except asyncpg.UndefinedTableError:
            return False


@asynccontextmanager
async def started(name: str, store: Store, *, has_reader: bool = True) -> AsyncIterator[Side]:
    """Yield a side that is ready for calls. Raises `NotAvailableError` for a peer."""
    url = store.new_url()
    port = free_port()
    if name == TENURE:
        app = f"{PACKAGE}.tenure_app:{'setup' if has_reader else 'without_reader'}"
        command = [sys.executable, "-m", "node", "--app", app, "--port", str(port)]
        command += ["--store", url, "--cluster-name", CLUSTER]
    else:
        command = PEERS[name].command(interpreter_of(PEERS[name], CACHE), f"{PACKAGE}.{name}_app")
    handled = store.directory / f"{store.latest}.handled"
    with ProcessGroup(store.directory) as group:
        worker = group.spawn(store.latest, command, **{DATABASE: url, HANDLED: str(handled)})
        async with AsyncExitStack() as stack:
            sql = await asyncpg.connect(url)
            stack.push_async_callback(sql.close)
            client = Client(
                seeds=[f"127.0.0.1:{port}"], cluster_name=CLUSTER, connect_timeout_s=SILENCE_MAX_S
            )
            side = Side(name, worker, sql, client, handled)
            if has_reader:
                await side.until("the tables", lambda: side.has(_IS_READY[name]))
            if name == TENURE:
                await stack.enter_async_context(client)
            yield side
