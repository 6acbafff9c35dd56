"""Send concurrent requests to one PostgreSQL procedure as a batch, with one commit.

One batch is in flight at a time, and requests that arrive meanwhile form the next one. A lone
request is sent immediately.
"""

import asyncio
import json
from collections import deque
from typing import Any

from lease.connections.postgresql_client import PostgresqlClient
from lease.errors import LeaseUnavailableError

BATCH_MAX = 128
"""Each write takes an entry in the server's lock table, which has room for a few thousand."""
REQUEST_TIMEOUT_S = 5.0
ABANDONED_CHECK_S = 0.25

_Request = tuple[object, "asyncio.Future[Any]"]


class Batcher:
    """`procedure` takes a JSON array of requests and replies with one element for each."""

    def __init__(self, client: PostgresqlClient, procedure: str) -> None:
        self._client = client
        self._procedure = procedure
        self._queue: deque[_Request] = deque()
        self._worker: asyncio.Task[None] | None = None

    async def submit(self, request: object) -> Any:
        """Return the reply to `request`. If cancelled while it is queued, it is never sent."""
        reply = asyncio.get_running_loop().create_future()
        self._queue.append((request, reply))
        if self._worker is None or self._worker.done():
            self._worker = asyncio.create_task(self._work())
        return await reply

    async def wait_closed(self) -> None:
        """Wait until every request has failed. Close the client first."""
        if self._worker is not None and not self._worker.done():
            await asyncio.wait([self._worker])

    async def _work(self) -> None:
        while True:
            await self._client.wait_for_earlier_calls()  # requests can join the batch meanwhile
            try:
                await self._client.connect()
            except LeaseUnavailableError as error:
                _fail(list(self._queue), error)
                self._queue.clear()
                return
            batch: list[_Request] = []
            while self._queue and len(batch) < BATCH_MAX:
                if not (request := self._queue.popleft())[1].done():
                    batch.append(request)
            if batch:
                await self._send(batch)
            if not self._queue:
                return

    async def _send(self, batch: list[_Request]) -> None:
        payload = json.dumps([request for request, _ in batch])
        timeout_s = REQUEST_TIMEOUT_S + self._client.reply_s
        call = asyncio.create_task(self._client.call(self._procedure, payload, timeout_s=timeout_s))
        while not (await asyncio.wait([call], timeout=ABANDONED_CHECK_S))[0]:
            # Every caller timed out. Their retries need a new connection if this one stays silent.
            if all(reply.done() for _, reply in batch):
                call.cancel()
        if call.cancelled():
            return
        try:
            for (_, reply), result in zip(batch, call.result(), strict=True):
                if not reply.done():
                    reply.set_result(result)
        except Exception as error:  # noqa: BLE001 - passed on to the callers
            _fail(batch, error)


def _fail(batch: list[_Request], error: Exception) -> None:
    for _, reply in batch:
        if not reply.done():
            reply.set_exception(LeaseUnavailableError(str(error)))
