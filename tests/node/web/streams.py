"""Read a router's stream of events."""

from __future__ import annotations

import asyncio
import json


class Stream:
    """An open request, whose response httpx would read to its end."""

    is_stalled = False

    def __init__(self, site, path, query="", last_id=None):
        headers = [] if last_id is None else [(b"last-event-id", last_id.encode())]
        scope = {"type": "http", "method": "GET", "path": path, "headers": headers}
        self.status, self.text, self._world = None, "", site.world

        async def start():
            self._inbox = asyncio.Queue()
            self._inbox.put_nowait({"type": "http.request"})
            request = site.app(
                scope | {"query_string": query.encode()}, self._inbox.get, self._send
            )
            self.task = asyncio.create_task(request)

        site.world.run(start(), node="web")
        site.world.run_until(lambda: self.text)

    async def _send(self, message):
        self.status = message.get("status", self.status)
        self.text += message.get("body", b"").decode()
        if self.is_stalled:
            await asyncio.Event().wait()

    def values(self, field):
        lines = (line.partition(": ") for line in self.text.splitlines())
        return [value for name, _, value in lines if name == field]

    def events(self):
        """Return the names of the events after `start`, which opens each stream."""
        return [each for each in self.values("event") if each != "start"]

    def data(self):
        """Return the data of all messages and events except `start`."""
        return self.values("data")[self.values("event").count("start") :]

    def amounts(self):
        return [int(json.loads(each)["amount"]) for each in self.data()]

    def close(self):
        async def leave():
            self._inbox.put_nowait({"type": "http.disconnect"})
            await self.task

        self._world.run(leave(), node="web")
