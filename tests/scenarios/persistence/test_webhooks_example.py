"""The webhooks of `examples/webhooks`: order, rate, retries over hours and replay."""

import asyncio
import contextlib
import itertools
from datetime import timedelta
from pathlib import Path

import pytest
from aiohttp import web
from aiohttp.test_utils import TestServer

from examples.webhooks import actors as hooks
from node import ActorSystem, Settings
from node.testkit import World
from tests.support.waiting import until


class Service:
    """The example on two members, and the servers that it calls."""

    def __init__(self, **options):
        self.calls, self.received, self.down = [], [], set()
        self.world = World(1, "a b", settings=Settings(downing="none"), setup=self.setup, **options)

    def setup(self, system):
        hooks.start(system, self.post)

    async def post(self, url, event):
        self.calls.append((url, event.id, self.world.now))
        if url in self.down or event.id in self.down:
            raise ConnectionRefusedError
        self.received.append(event.id)

    def entity(self, cls, entity_id):
        return self.world.system("a").entities(cls)[entity_id]

    def publish(self, url, event_ids, per_second=10):
        endpoint = self.entity(hooks.Endpoint, url)
        self.world.run(endpoint.configure(url, per_second))
        for event_id in event_ids:
            self.world.run(endpoint.publish(event_id, "{}"))

    def times(self, event_id):
        return [at for _, each, at in self.calls if each == event_id]


@pytest.fixture
def service():
    made = Service()
    with made.world as world:
        world.until_all_up()
        yield made


def test_events_arrive_once_in_order_and_at_the_configured_rate(service):
    service.publish("shop", "abcabcdef", per_second=2)
    service.world.run_for(s=5.0)
    assert service.received == [*"abcdef"]
    gaps_s = [b - a for a, b in itertools.pairwise(at for *_, at in service.calls)]
    assert all(0.5 <= each < 0.6 for each in gaps_s)


@pytest.mark.slow
def test_an_outage_of_hours_holds_up_only_its_endpoint_and_needs_no_memory(service):
    world = service.world
    service.down.add("shop")
    service.publish("shop", "abc")
    service.publish("blog", "xy")
    world.skip(s=timedelta(hours=2))
    assert service.received == [*"xy"]
    assert [world.system(each).journal_state()["actors"] for each in "ab"] == [0, 0]
    world.restart("b")
    service.down.clear()
    world.skip(s=timedelta(hours=4))
    assert service.received == [*"xyabc"]
    assert len(service.times("a")) == 6


def test_an_event_that_keeps_failing_is_set_aside_and_can_be_replayed_once(service):
    world = service.world
    service.down.add("a")
    service.publish("shop", "ab")
    world.skip(s=timedelta(days=7))
    gaps_s = [b - a for a, b in itertools.pairwise(service.times("a"))]
    for gap_s, delay_s in zip(gaps_s, hooks.BACKOFF_S, strict=True):
        assert 0.75 * delay_s <= gap_s <= delay_s + 2  # the poller starts it
    assert service.received == ["b"]
    service.down.clear()
    replays = [world.run(service.entity(hooks.Failure, f"shop/{each}").replay()) for each in "aab"]
    world.run_for(s=2.0)
    assert (replays, service.received) == ([True, False, False], ["b", "a"])


def test_bad_requests_and_a_full_backlog_are_refused(service, monkeypatch):
    monkeypatch.setattr(hooks, "BACKLOG_MAX", 2)
    service.down.add("full")
    service.publish("full", "ab")
    service.publish("shop", "")
    full, new, shop = (service.entity(hooks.Endpoint, each) for each in ("full", "new", "shop"))
    for method, *arguments in [
        (full.publish, "c", ""),
        (new.publish, "c", ""),
        (shop.publish, "c/d", ""),
        (shop.publish, "c" * 252, ""),
        (shop.configure, "url", 0),
    ]:
        with pytest.raises(hooks.RefusedError):
            service.world.run(method(*arguments))


async def test_it_posts_to_a_real_server_and_keeps_no_cookie_and_follows_no_redirect(tmp_path):
    received = []

    async def receive(request):
        event_id = request.headers["webhook-id"]
        received.append((request.method, event_id, await request.text(), dict(request.cookies)))
        is_moved = event_id == "b" and request.method == "POST"
        headers = {"Set-Cookie": "tenant=shop", "Location": "/"}
        return web.Response(status=302 if is_moved else 200, headers=headers)

    app = web.Application()
    app.router.add_route("*", "/", receive)
    async with (
        TestServer(app, host="127.0.0.1") as server,
        ActorSystem(port=0, found=True, journal=f"sqlite:///{tmp_path}/journal.db") as system,
        contextlib.asynccontextmanager(hooks.setup)(system),
        asyncio.timeout(60),
    ):
        shop = system.entities(hooks.Endpoint)["shop"]
        await shop.configure(f"http://localhost:{server.port}/")
        await shop.publish("a", "{}")
        await shop.publish("b", "{}")
        await until(lambda: len(received) > 2 or system.counters().get("actor failures: resume"))
        assert received[:2] == [("POST", "a", "{}", {}), ("POST", "b", "{}", {})]
        assert {method for method, *_ in received} == {"POST"}
        assert system.counters()["jobs: done"] == 1


def test_a_receiver_that_ignores_a_repeated_id_gets_each_event_once_despite_interruptions():
    service = Service(interrupt=True)
    with service.world.until_all_up() as world:
        service.publish("shop", "abcabc")
        world.run_for(s=5.0)
        assert ([each for each, _ in itertools.groupby(service.received)], world.failures) == (
            [*"abc"],
            [],
        )


def test_it_can_be_copied():
    source = Path(hooks.__file__).read_text()
    assert "examples" not in source
