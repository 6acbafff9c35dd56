"""Repeat the requests that `request_log.py` has logged: `python resend.py SINCE < lost.jsonl`.

Put this file beside your `web.py`, from which it takes `app`, `client`, `signed_in` and
`note_request`. It runs the router in its own process, as each logged user, and can be repeated
while the timers are held. It leaves out refused requests, and waits for a job wherever a caller
got its result. If `fill=` reads a header or the clock, log that value, and override it in `send`.

It prints nothing if every outcome matches the log. Otherwise:

status 409, status 202
    A job has not ended yet. Wait: the script tries for a minute, or for about 20 minutes if it
    awaits the job. Interrupt it if the job needs a held timer or a later request.
stopped at
    The request may depend on a held timer, or on a concurrent request that was logged after it.
    Move its line down, or set the entity's remaining lines aside, and run the script again.
    If the line has `'wait': True` and its job has ended, delete the line, and audit the entity.
different reply
    The request took effect with another result, such as a new random id. Check the entity, and
    later requests that use the result.
unknown outcome
    The caller got no confirmation. If no later line has its key, look in the replaced database.
    To send the request, change its status to 200.

If an entity reuses a job's key, a wait gets the result of the latest job with that key. The script
can then report a request that the database already has, although nothing is wrong.
"""

import asyncio
import importlib
import json
import sys
from collections.abc import Iterable
from datetime import datetime
from types import ModuleType
from typing import Any

import httpx

TRIES = 60


def is_confirmed(entry: dict[str, Any]) -> bool:
    if entry.get("wait") and '"fields":' in entry["reply"]:  # A job can end with a refusal.
        return "tenure.job-not-found" not in entry["reply"]
    return bool(entry["status"] == 200)


async def send(web: ModuleType, http: httpx.AsyncClient, entry: dict[str, Any]) -> str:
    overrides = {web.signed_in: lambda: entry["user"], web.note_request: lambda: None}
    web.app.dependency_overrides = overrides
    key, body = entry["key"].encode("latin-1"), entry["body"].encode("latin-1")
    headers = {b"Idempotency-Key": key, b"Content-Type": b"application/json"}
    method = "GET" if entry.get("wait") else "POST"
    for _ in range(TRIES):
        reply = await http.request(method, entry["url"], content=body, headers=headers)
        if reply.status_code == entry["status"]:
            return reply.text
        print(f"status {reply.status_code} for {entry['url']}: {reply.text}", file=sys.stderr)
        await asyncio.sleep(1)  # A job that preceded this request may not have ended yet.
    raise RuntimeError(f"stopped at {entry}")


async def resend(web: ModuleType, lines: Iterable[str], since: datetime) -> None:
    http = httpx.AsyncClient(transport=httpx.ASGITransport(web.app), base_url="http://app")
    async with web.client, http:
        for entry in map(json.loads, lines):
            if datetime.fromisoformat(entry["at"]) < since:
                continue
            if entry["status"] in (500, 504) and not entry.get("wait"):
                print(f"unknown outcome, not sent: {entry}")
            elif is_confirmed(entry) and (reply := await send(web, http, entry)) != entry["reply"]:
                print(f"different reply {reply}: {entry}")


if __name__ == "__main__":
    web = importlib.import_module("web")
    asyncio.run(resend(web, sys.stdin, datetime.fromisoformat(sys.argv[1])))
