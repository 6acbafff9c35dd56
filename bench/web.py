"""The rate of a command through `node.web.router`, as a ratio to that of a hand-written route.

Both have the same dependencies, body and key, and call a member in another process. Requests go
straight to the ASGI application, because an HTTP server would hide part of the difference. The
routes take turns, and each ratio compares the rates of one round.
"""

import argparse
import asyncio
import dataclasses
import datetime as dt
import tempfile
import time
import uuid
from decimal import Decimal
from pathlib import Path
from typing import Annotated, Any

import uvloop

from bench.harness.flags import above, add_outputs, add_quick
from bench.harness.ports import free_port
from bench.harness.processes import Members
from bench.reporting.pages import Page
from bench.reporting.report import Metric, draw, publish
from node import ActorSystem, Client, Entity, command

PAGE = Page("web.md", "HTTP routes", "Commands per second through FastAPI, from 16 callers.")
CALLERS = 16
TARGET = 0.9
BODY = b'{"line": {"amount": "19.99", "at": "2027-01-01T00:00:00Z"}}'


@dataclasses.dataclass
class Line:
    """The argument and the reply."""

    amount: Decimal
    at: dt.datetime


class Claim(Entity[int], name="bench-claim", shard_count=16):
    """Counts its lines."""

    @command
    def add(self, line: Line, user: str) -> Line:
        """Return the line."""
        self.state += 1
        return line


def setup(system: ActorSystem) -> None:
    """The application of the host."""
    system.host(Claim)


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--rounds", type=above(0), default=201, metavar="N", help="default 201")
    add_quick(parser)
    add_outputs(parser, results=True)


def run(arguments: argparse.Namespace) -> int:
    rounds, calls = (1, 5) if arguments.quick else (arguments.rounds, 3)
    with tempfile.TemporaryDirectory() as directory, Members(Path(directory)) as members:
        flags = ["--journal", "memory:"]
        host = members.start("host", port=free_port(), app=f"{__name__}:setup", arguments=flags)
        members.wait("the host is up", host.up_members, 60.0)
        rates = uvloop.run(_measure(host.address, rounds, calls))
    rows = [Metric(name, "/s").row(values, rounds) for name, values in rates.items()]
    ratios = [a / b for a, b in zip(rates["router"], rates["hand-written"], strict=True)]
    rows.append(
        Metric("router / hand-written", "×", target=TARGET, at_least=True).row(ratios, rounds)
    )
    draw("bench web", rows, with_p95=False)
    if arguments.results is not None:
        line = f"python -m bench web --rounds {rounds}"
        if arguments.quick:
            line += " --quick"
        PAGE.write(arguments.results, "Results", line, rows)
    return publish(arguments.json, "web", {"rounds": rounds, "calls": calls * CALLERS}, rows)


def _applications(client: Client) -> dict[str, Any]:
    from fastapi import Body, Depends, FastAPI, Header, HTTPException

    from node.web import router

    async def user(x_user: Annotated[str, Header()]) -> str:
        return x_user

    async def owner(id: str, name: Annotated[str, Depends(user)]) -> str:  # noqa: A002
        if not id.startswith(name):
            raise HTTPException(403)
        return name

    generated, written, claims = FastAPI(), FastAPI(), client.entities(Claim)
    routes = router(client, Claim, expose=[Claim.add], user=owner, fill={"user": user})
    generated.include_router(routes)

    @written.post("/bench-claim/{id}/add", dependencies=[Depends(owner)])
    async def add(
        id: str,  # noqa: A002
        line: Annotated[Line, Body(embed=True)],
        name: Annotated[str, Depends(user)],
        idempotency_key: Annotated[str | None, Header()] = None,
    ) -> Line:
        return await claims[id].add.options(key=idempotency_key)(line, name)

    return {"hand-written": written, "router": generated}


async def _measure(host: str, rounds: int, calls: int) -> dict[str, list[float]]:
    rates: dict[str, list[float]] = {}
    async with Client(seeds=[host]) as client:
        applications = [*_applications(client).items()]
        for number in range(rounds + 1):
            for name, app in applications[:: 1 if number % 2 else -1]:
                start = time.perf_counter()
                await asyncio.gather(*(_call(app, each, calls) for each in range(CALLERS)))
                if number:  # the first round starts the entities
                    rate = calls * CALLERS / (time.perf_counter() - start)
                    rates.setdefault(name, []).append(rate)
    return rates


async def _call(app: Any, caller: int, calls: int) -> None:
    async def receive() -> dict[str, Any]:
        return {"type": "http.request", "body": BODY}

    async def send(message: dict[str, Any]) -> None:
        if message.get("status", 200) != 200:
            raise RuntimeError(f"a request failed with status {message['status']}")

    scope = {"type": "http", "method": "POST", "path": f"/bench-claim/ann{caller}/add"}
    headers = [(b"content-type", b"application/json"), (b"x-user", b"ann")]
    for _ in range(calls):
        key = b"idempotency-key", uuid.uuid4().hex.encode()
        await app(scope | {"query_string": b"", "headers": [*headers, key]}, receive, send)
