"""The chat's web workers. Each has one client, configured by `TENURE_*` variables."""

import asyncio
import contextlib
import pathlib
from collections.abc import AsyncIterator
from typing import Annotated

from fastapi import FastAPI, Query, WebSocket, WebSocketDisconnect
from fastapi.responses import FileResponse

from node import Client, FeedGapError, Reset

from .rooms import Line, Room

TEXT_MAX = 2000
START_OVER = 4000  # the close code that makes the page load the history again
Name = Annotated[str, Query(min_length=1, max_length=64)]

client = Client.from_environment()
rooms = client.entities(Room)


@contextlib.asynccontextmanager
async def lifespan(_app: FastAPI) -> AsyncIterator[None]:
    """Start even if the cluster is down."""
    await client.open(wait=False)
    yield
    await client.close()


app = FastAPI(title="Chat", lifespan=lifespan)


@app.get("/")
async def page() -> FileResponse:
    """The only page."""
    return FileResponse(pathlib.Path(__file__).with_name("page.html"))


@app.get("/who")
async def who(room: Name) -> list[str]:
    """List the users in a room."""
    return await rooms[room].who()


@app.websocket("/lines")
async def lines(socket: WebSocket, room: Name, user: Name, after: str | None = None) -> None:
    """Send the room's lines after a cursor, and its notes from now on. Take the user's lines."""
    position: dict[str, int | str] = {}  # of the last line, from which the page continues
    sending = asyncio.Lock()

    async def send(line: Line, **following: int | str) -> None:
        async with sending:
            position.update(following)
            await socket.send_json({**position, "user": line.user, "text": line.text})

    async def push_notes(notes: AsyncIterator[tuple[int, Line | Reset]]) -> None:
        async for _, note in notes:
            if isinstance(note, Line):
                await send(note)

    async def push() -> None:
        async with (
            rooms[room].subscribe(Room.notes, after="end") as notes,
            rooms[room].subscribe(Room.lines, after=after, name=user) as feed,
        ):
            position.update(offset=feed.offset, cursor=feed.cursor)
            tasks.create_task(push_notes(notes))
            async for offset, line in feed:
                await send(line, offset=offset, cursor=feed.cursor)

    await socket.accept()
    try:
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(push())
            while True:
                text = (await socket.receive_text())[:TEXT_MAX]
                await rooms[room].say(user, text)
    except* WebSocketDisconnect:
        pass
    except* (FeedGapError, ValueError):  # the second if `after` is not a cursor
        await socket.close(START_OVER)
