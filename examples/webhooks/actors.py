"""An endpoint has one job queue. An event that it cannot deliver becomes an entity of its own."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from dataclasses import dataclass

import aiohttp

import node
from node import DomainError, Entity, JobEnded, Run, command, job, on

BACKOFF_S = (5, 60, 600, 3600, 4 * 3600)
BACKLOG_MAX = 100_000


@dataclass
class Config:
    url: str
    per_second: int


@dataclass
class Event:
    id: str
    body: str


class RefusedError(DomainError, name="hooks.refused"):
    why: str


Post = Callable[[str, Event], Awaitable[None]]


class Endpoint(Entity[Config | None], name="endpoint", shard_count=30):
    def __init__(self, endpoint_id: str, post: Post) -> None:
        self.state = None
        self.post = post

    @command
    def configure(self, url: str, per_second: int = 10) -> None:
        if per_second < 1:
            raise RefusedError("per_second must be 1 or more")
        self.state = Config(url, per_second)

    @command(key="event_id")
    def publish(self, event_id: str, body: str) -> None:
        if "/" in event_id or len(f"{self.context.entity_id}/{event_id}") > 256:
            raise RefusedError("the event id is too long, or has a slash")
        if self.state is None or self.jobs.pending("deliveries") >= BACKLOG_MAX:
            raise RefusedError("the endpoint is not configured, or its backlog is full")
        self.enqueue.inline(Event(event_id, body))

    @command(internal=True)
    def enqueue(self, event: Event) -> None:
        self.deliver.enqueue("deliveries", event)

    @job(attempts=6, backoff_s=BACKOFF_S, timeout_s=30, running_max=100)
    async def deliver(self, run: Run, event: Event) -> None:
        assert self.state is not None
        await asyncio.sleep(1 / self.state.per_second)  # a rate limit, as only one job runs
        await self.post(self.state.url, event)

    @on(JobEnded)
    def ended(self, ended: JobEnded) -> None:
        if ended.outcome != "done":
            event = ended.request.event
            failure = self.context.entities(Failure)[f"{self.context.entity_id}/{event.id}"]
            self.outbox.send(failure, failure.keep.message(event))


@dataclass
class Kept:
    event: Event | None = None


class Failure(Entity[Kept], name="failure", shard_count=30):  # its id is ENDPOINT/EVENT
    @command(internal=True)
    def keep(self, event: Event) -> None:
        self.state.event = event

    @command
    def replay(self) -> bool:
        if self.state.event is None:
            return False
        endpoint_id = str(self.context.entity_id).rpartition("/")[0]
        endpoint = self.context.entities(Endpoint)[endpoint_id]
        self.outbox.send(endpoint, endpoint.enqueue.message(self.state.event))
        self.state.event = None
        return True


def start(system: node.ActorSystem, post: Post) -> None:
    system.host(Endpoint, post)
    system.host(Failure)


async def setup(system: node.ActorSystem) -> AsyncIterator[None]:
    async def post(url: str, event: Event) -> None:
        headers = {"webhook-id": event.id}
        async with http.post(url, data=event.body, headers=headers, allow_redirects=False) as reply:
            if reply.status >= 300:  # following a redirect would turn the POST into a GET
                raise ConnectionError(f"the endpoint replied with status {reply.status}")

    async with aiohttp.ClientSession(cookie_jar=aiohttp.DummyCookieJar()) as http:
        start(system, post)
        yield
