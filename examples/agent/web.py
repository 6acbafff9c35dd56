"""The agent's web server. Each worker has one client, configured by `TENURE_*` variables."""

import contextlib
import json
import pathlib
from collections.abc import AsyncIterator
from typing import Annotated

from fastapi import Body, FastAPI, Header, HTTPException, Path, Query
from fastapi.responses import FileResponse, StreamingResponse

from node import Client, FeedGapError

from .sessions import BusyError, Session, Transcript

Id = Annotated[str, Path(max_length=64)]

client = Client.from_environment()
sessions = client.entities(Session)


@contextlib.asynccontextmanager
async def lifespan(_app: FastAPI) -> AsyncIterator[None]:
    """Start even if the cluster is down."""
    await client.open(wait=False)
    yield
    await client.close()


app = FastAPI(title="Agent", lifespan=lifespan)


@app.get("/")
async def page() -> FileResponse:
    """The only page."""
    return FileResponse(pathlib.Path(__file__).with_name("page.html"))


@app.get("/sessions/{session}")
async def status(
    session: Id, before: Annotated[int | None, Query(ge=1, le=2**31)] = None
) -> Transcript:
    """Return the last turns before a number, and the cursor from which the steps continue."""
    return await sessions[session].status(before)


@app.post("/sessions/{session}/prompt", status_code=202)
async def prompt(
    session: Id, text: Annotated[str, Body(embed=True, min_length=1, max_length=10_000)]
) -> None:
    """Start an answer, which goes on if the browser disconnects."""
    try:
        await sessions[session].prompt(text)
    except BusyError:
        raise HTTPException(409, "wait for the answer, or cancel it") from None


@app.post("/sessions/{session}/approve")
async def approve(session: Id) -> None:
    """Approve a costly question. A real application would check who may do that."""
    await sessions[session].approve()


@app.post("/sessions/{session}/cancel")
async def cancel(session: Id) -> bool:
    """Stop the answer."""
    return await sessions[session].cancel()


@app.get("/sessions/{session}/steps")
async def steps(
    session: Id,
    after: str = "0",
    last_event_id: Annotated[str | None, Header()] = None,
) -> StreamingResponse:
    """Stream server-sent events. A browser that reconnects sends the last cursor by itself."""
    try:
        subscription = sessions[session].subscribe(Session.steps, after=last_event_id or after)
    except ValueError as error:
        raise HTTPException(422, str(error)) from None

    async def events() -> AsyncIterator[str]:
        try:
            async with subscription as feed:
                async for _, step in feed:
                    data = json.dumps({"kind": step.kind, "text": step.text})
                    yield f"id: {feed.cursor}\ndata: {data}\n\n"
        except FeedGapError:
            yield "event: gap\ndata: load the conversation again\n\n"

    return StreamingResponse(events(), media_type="text/event-stream")
