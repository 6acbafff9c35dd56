"""The chat's web workers. Each has one client, configured by `TENURE_*` variables."""

import asyncio
import contextlib
import logging
import pathlib
from collections.abc import AsyncIterator
from dataclasses import asdict
from typing import Annotated

from fastapi import Body, FastAPI, Query, Request, Response, WebSocket, WebSocketDisconnect
from fastapi.responses import FileResponse

from node import Client, FeedGapError, Reset, TenureError

from .rooms import Line, Room

# The page checks the same limits, so that it can keep what the user has typed.
NAME_MAX = 64
TEXT_MAX = 2000
WAIT_S = 10  # for the cluster; after that, the page tries again
# Close codes. After the first, the page loads the history again. After the second, it gives up.
START_OVER, REFUSED, TRY_AGAIN = 4000, 4001, 1013
RoomName = Annotated[str, Query(pattern=r"\S", max_length=NAME_MAX)]
Name = Annotated[str, Body(pattern=r"\S", max_length=NAME_MAX)]
Text = Annotated[str, Body(pattern=r"\S", max_length=TEXT_MAX)]

log = logging.getLogger(__name__)
client = Client.from_environment(ask_timeout_s=WAIT_S)
rooms = client.entities(Room)


@contextlib.asynccontextmanager
async def lifespan(_app: FastAPI) -> AsyncIterator[None]:
    """Start even if the cluster is down."""
    await client.open(wait=False)
    yield
    await client.close()


app = FastAPI(title="Chat", lifespan=lifespan)


@app.exception_handler(TenureError)
async def unavailable(_request: Request, error: TenureError) -> Response:
    """The call may have taken effect, so the page repeats it with the same id."""
    log.warning("a call failed: %r", error)
    return Response(status_code=503)


@app.get("/")
async def page() -> FileResponse:
    """The only page."""
    return FileResponse(pathlib.Path(__file__).with_name("page.html"))


@app.get("/who")
async def who(room: RoomName) -> list[str]:
    """List the users in a room."""
    return await rooms[room].who()


@app.post("/say")
async def say(room: RoomName, user: Name, text: Text, line_id: Name) -> None:
    """Reply once the line is durable."""
    await rooms[room].say(user, text, line_id)


@app.websocket("/lines")
async def lines(socket: WebSocket, room: str, user: str, after: str | None = None) -> None:
    """Send the room's lines after a cursor, and its notes from now on."""

    async def push_notes(notes: AsyncIterator[tuple[int, Line | Reset]]) -> None:
        async for _, note in notes:
            if isinstance(note, Line):
                await socket.send_json(asdict(note))

    async def push() -> None:
        async with (
            rooms[room].subscribe(Room.notes, after="end", timeout_s=WAIT_S) as notes,
            rooms[room].subscribe(Room.lines, after=after, name=user, timeout_s=WAIT_S) as feed,
        ):
            tasks.create_task(push_notes(notes))
            async for _, line in feed:
                await socket.send_json({"cursor": feed.cursor, **asdict(line)})

    await socket.accept()  # first, because a browser cannot see why a handshake has failed
    for what, name in (("The room's name", room), ("Your name", user)):
        if not name.strip() or len(name) > NAME_MAX:
            await socket.close(REFUSED, f"{what} is blank, or longer than {NAME_MAX} characters.")
            return
    code = TRY_AGAIN
    try:
        async with asyncio.TaskGroup() as tasks:
            tasks.create_task(push())
            while True:
                await socket.receive_text()  # raises when the page closes
    except* WebSocketDisconnect:
        pass
    except* FeedGapError, ValueError:  # the second if `after` is not a cursor
        code = START_OVER
    except* TenureError as errors:
        log.warning("a subscription failed: %r", errors.exceptions[0])
    with contextlib.suppress(WebSocketDisconnect, RuntimeError):  # if it is closed already
        await socket.close(code)
