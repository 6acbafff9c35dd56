"""Log the requests of a FastAPI router, so that `resend.py` can repeat them after a restore.

Each POST needs an `Idempotency-Key`, and is logged in `requests.jsonl` with its user and its
outcome. So is each wait for a job's result. docs/fastapi.md#a-log-of-requests shows the setup.
"""

import json
from collections.abc import Awaitable, Callable
from datetime import UTC, datetime
from typing import Annotated

from fastapi import Depends, HTTPException, Request
from starlette.types import ASGIApp, Message, Receive, Scope, Send


def noting(signed_in: Callable[..., object]) -> Callable[..., Awaitable[None]]:
    """Return a dependency that selects the requests to log. `signed_in` supplies their user."""

    async def note(request: Request, user: Annotated[str | None, Depends(signed_in)]) -> None:
        wait = request.method == "GET" and "key" in request.query_params
        if not user or not (wait or request.method == "POST"):
            return
        key = request.headers.get("Idempotency-Key", "")
        if not (key or wait):
            raise HTTPException(400, "send an Idempotency-Key")
        url = request.scope["raw_path"] + b"?" + request.scope["query_string"]
        body = (await request.body()).decode("latin-1")  # This encoding keeps every byte.
        request.scope["entry"].update(user=user, key=key, url=url.decode(), body=body, wait=wait)

    return note


def with_log(app: ASGIApp) -> ASGIApp:
    """Middleware that writes each selected request before its caller can see the reply."""

    async def handle(scope: Scope, receive: Receive, send: Send) -> None:
        async def log_and_send(message: Message) -> None:
            if entry and message["type"] == "http.response.start":
                entry["status"] = message["status"]
            elif entry:
                entry["reply"] = message["body"].decode()
                append(entry)
            await send(message)

        entry: dict[str, object] = {}
        scope["entry"] = entry
        await app(scope, receive, log_and_send)

    return handle


def append(entry: dict[str, object]) -> None:
    # The time comes first, so that sorting the lines merges the logs of several servers.
    line = json.dumps({"at": datetime.now(UTC).isoformat(), **entry})
    with open("requests.jsonl", "a") as log:
        log.write(line + "\n")
