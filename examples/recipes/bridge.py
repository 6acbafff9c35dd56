"""Let a browser read a feed and call commands over one WebSocket.

Call `bridge` from a WebSocket route, after checking the user and the Origin header. The browser
follows three rules:

1. Give each request a random `id`, which becomes part of the command's key. Keep the request in
   `localStorage` until its reply arrives, as examples/chat/page.html does, or a reload loses it.
2. When the socket closes, reconnect with the last cursor, and repeat the requests without a reply.
3. After the close code 4000, which reports a gap in the feed, reconnect without a cursor.

An invalid request gets an error. If it closed the socket, the browser would repeat it forever.
"""

import asyncio
import json
from dataclasses import dataclass

from fastapi import WebSocket, WebSocketDisconnect

from node import (
    ActorFailedError,
    DomainError,
    Entity,
    Feed,
    FeedGapError,
    IdempotencyKeyError,
    TenureError,
    command,
)

INVALID = ActorFailedError, IdempotencyKeyError, KeyError, RecursionError, TypeError, ValueError


@dataclass
class Line:
    user: str
    text: str


class Room(Entity[None], name="recipes.room"):
    lines = Feed[Line](keep=200)

    @command
    def say(self, user: str, text: str) -> None:
        self.lines.publish(Line(user, text))


async def bridge(socket: WebSocket, room: Room, user: str, cursor: str | None) -> None:
    async def push() -> None:
        async with room.subscribe(Room.lines, after=cursor) as lines:
            async for _offset, line in lines:
                await socket.send_json({"cursor": lines.cursor, **vars(line)})

    async def reply_to(frame: str) -> dict[str, object]:
        reply: dict[str, object] = {"id": None}
        try:
            request = json.loads(frame)
            reply["id"] = request["id"]
            await room.say.options(key=repr((user, request["id"])))(user, request["text"])
        except DomainError as error:
            reply["error"] = str(error)
        except INVALID:
            reply["error"] = "this request cannot be handled"  # a repeat would fail too
        return reply

    await socket.accept()
    try:
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(push())
            while True:
                reply = await reply_to(await socket.receive_text())
                await socket.send_text(json.dumps(reply))  # escapes an id that is not valid Unicode
    except* FeedGapError:
        await socket.close(4000)
    except* TenureError:  # an outage: a request without a reply may or may not have taken effect
        await socket.close(1013)
    except* WebSocketDisconnect:
        pass
