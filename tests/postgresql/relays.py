"""A TCP relay to the server that loses requests and delays replies."""

import asyncio

import pytest

from tests.postgresql.requests import PATIENCE_S


class Relay:
    """Forwards connections to `port`. While `is_silent`, it drops all data and closes nothing."""

    def __init__(self, port):
        self.to, self.is_silent, self.writers = port, False, []
        self.refusals = 0  # so many of the next connections are closed at once
        self.gate = asyncio.Event()  # data waits while it is clear
        self.gate.set()

    async def __aenter__(self):
        self.server = await asyncio.start_server(self.relay, "127.0.0.1", 0)
        self.port = self.server.sockets[0].getsockname()[1]
        return self

    async def __aexit__(self, *_):
        self.gate.set()
        self.server.close()
        for writer in self.writers:
            writer.close()

    async def relay(self, reader, writer):
        if self.refusals:
            self.refusals -= 1
            writer.close()
            return
        far_reader, far_writer = await asyncio.open_connection("127.0.0.1", self.to)
        self.writers += [writer, far_writer]
        copies = self.copy(reader, far_writer), self.copy(far_reader, writer)
        await asyncio.gather(*copies, return_exceptions=True)

    async def copy(self, reader, writer):
        while data := await reader.read(65536):
            await self.gate.wait()
            if not self.is_silent:
                writer.write(data)
        if not self.is_silent:
            writer.close()


async def lose_a_request(relay, journal):
    """Cancel a request that gets no reply, as its timeout would."""
    relay.is_silent = True
    with pytest.raises(TimeoutError):
        await asyncio.wait_for(journal.identity(), 0.2)
    relay.is_silent = False


async def pass_the_late_reply(relay):
    """Open the gate, and wait for the request whose caller has left."""
    (request,) = (it for it in asyncio.all_tasks() if "Client._request" in repr(it.get_coro()))
    relay.gate.set()
    await asyncio.wait_for(request, PATIENCE_S)
