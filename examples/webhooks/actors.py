"""An endpoint has one job queue. An event that it cannot deliver becomes an entity of its own."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable
from dataclasses import dataclass

import aiohttp

import node
from node import Ask, DomainError, DurableActor, EntityType, JobEnded, Run, job, message, on

BACKOFF_S = (5, 60, 600, 3600, 4 * 3600)
BACKLOG_MAX = 100_000


@message("hooks.configure")
class Configure(Ask[None]):
    url: str
    per_second: int = 10


@message("hooks.event")
class Event:
    id: str
    body: str


@message("hooks.publish", idempotency_key="event_id")
class Publish(Ask[None]):
    event_id: str
    body: str


@message("hooks.replay")
class Replay(Ask[bool]):
    pass


class RefusedError(DomainError, name="hooks.refused"):
    why: str


ENDPOINT = EntityType[Configure | Publish | Event]("endpoint", shard_count=30)
FAILURE = EntityType[Event | Replay]("failure", shard_count=30)  # its id is ENDPOINT/EVENT
Post = Callable[[str, Event], Awaitable[None]]


class Endpoint(DurableActor[Configure | None]):
    def __init__(self, endpoint_id: str, post: Post) -> None:
        self.state = None
        self.post = post

    @on(Configure)
    def configure(self, command: Configure) -> None:
        if command.per_second < 1:
            raise RefusedError("per_second must be 1 or more")
        self.state = command

    @on(Publish)
    def publish(self, command: Publish) -> None:
        if "/" in command.event_id or len(f"{self.context.entity_id}/{command.event_id}") > 256:
            raise RefusedError("the event id is too long, or has a slash")
        if self.state is None or self.jobs.pending("deliveries") >= BACKLOG_MAX:
            raise RefusedError("the endpoint is not configured, or its backlog is full")
        self.enqueue(Event(command.event_id, command.body))

    @on(Event)
    def enqueue(self, event: Event) -> None:
        self.jobs.enqueue("deliveries", event)

    @job(Event, attempts=6, backoff_s=BACKOFF_S, timeout_s=30, running_max=100)
    async def deliver(self, event: Event, run: Run) -> None:
        assert self.state is not None
        await asyncio.sleep(1 / self.state.per_second)  # a rate limit, as only one job runs
        await self.post(self.state.url, event)

    @on(JobEnded)
    def ended(self, ended: JobEnded) -> None:
        if ended.outcome != "done":
            failure_id = f"{self.context.entity_id}/{ended.request.id}"
            self.outbox.send(self.context.entities(FAILURE)[failure_id], ended.request)


@dataclass
class Kept:
    event: Event | None = None


class Failure(DurableActor[Kept]):
    @on(Event)
    def keep(self, event: Event) -> None:
        self.state.event = event

    @on(Replay)
    def replay(self, command: Replay) -> bool:
        if self.state.event is None:
            return False
        endpoint_id = str(self.context.entity_id).rpartition("/")[0]
        self.outbox.send(self.context.entities(ENDPOINT)[endpoint_id], self.state.event)
        self.state.event = None
        return True


def start(system: node.ActorSystem, post: Post) -> None:
    system.cluster.sharding.start(ENDPOINT, actor=Endpoint, args=(post,))
    system.cluster.sharding.start(FAILURE, actor=Failure)


async def setup(system: node.ActorSystem) -> AsyncIterator[None]:
    async def post(url: str, event: Event) -> None:
        headers = {"webhook-id": event.id}
        async with http.post(url, data=event.body, headers=headers, allow_redirects=False) as reply:
            if reply.status >= 300:  # following a redirect would turn the POST into a GET
                raise ConnectionError(f"the endpoint replied with status {reply.status}")

    async with aiohttp.ClientSession(cookie_jar=aiohttp.DummyCookieJar()) as http:
        start(system, post)
        yield
