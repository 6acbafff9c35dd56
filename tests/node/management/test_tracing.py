"""Traces through simulated clusters and a real web request, recorded by the OpenTelemetry SDK."""

import asyncio
import subprocess
import sys

import httpx
import pytest
from opentelemetry import trace
from opentelemetry.sdk.trace import SpanProcessor
from opentelemetry.trace import StatusCode
from opentelemetry.trace.propagation.tracecontext import TraceContextTextMapPropagator

from bench.harness.ports import free_ports
from node import (
    Actor,
    ActorFailedError,
    ActorSystem,
    Ask,
    AskTimeoutError,
    BlockingClient,
    Client,
    Settings,
    SettingsError,
    enable_tracing,
    message,
    on,
)
from node.testkit import World
from tests.node.management.traces import HEADERS, TRACE_ID, Add, Cart, Recorder

CHAIN = ["request", "ask traced.add", "handle traced.add", "commit"]


@message("traced.do")
class Do(Ask[int]):
    what: str


class Front(Actor):
    def __init__(self, target=None):
        self.target = target

    @on(Add)
    def add(self, msg):
        self.context.forward(self.target)

    @on(Do)
    async def do(self, msg):
        await asyncio.sleep(1)
        if msg.what == "fail":
            raise ValueError("a secret")
        if msg.what == "ask":
            return await self.target.ask(Add())
        return trace.get_current_span().get_span_context().span_id % 2**63


@pytest.fixture
def recorder():
    return Recorder()


def cart_at(world, node):
    return world.system(node).cluster.sharding.get("cart")["7"]


@pytest.mark.slow
async def test_trace_follows_a_web_request_to_the_commit_of_a_remote_entity(recorder, tmp_path):
    from fastapi import FastAPI, Request

    ports = free_ports(2)
    common = {"seeds": (f"127.0.0.1:{ports[0]}",), "journal": f"sqlite://{tmp_path}/journal.db"}
    async with (
        ActorSystem(port=ports[0], name="host", **common) as host,
        ActorSystem(port=ports[1], name="web", **common) as web,
    ):
        recorder.setup(host)
        recorder.setup(web)
        await web.cluster.up(2, timeout_s=60)
        app = FastAPI()

        @app.post("/carts/{cart_id}")
        async def add(cart_id: str, request: Request) -> int:
            cart = web.cluster.sharding.get("cart")[cart_id]
            return await recorder.request(cart, Add(), request.headers)

        async with httpx.AsyncClient(transport=httpx.ASGITransport(app)) as client:
            assert (await client.post("http://shop/carts/7", headers=HEADERS)).json() == 1
    assert recorder.ancestry("commit") == CHAIN
    (ask,), (handle,), (commit,) = map(recorder.named, CHAIN[1:])
    assert ask.attributes["server.port"] == ports[0]
    assert handle.attributes["tenure.member"] == f"127.0.0.1:{ports[0]}"
    assert handle.attributes["tenure.actor.path"] == "/sharding/cart/7"
    assert commit.attributes["tenure.events"] == 1
    for span in (ask, handle):
        assert span.attributes["rpc.method"] == span.name.split()[1]
        assert span.attributes["rpc.system.name"] == span.attributes["rpc.system"] == "tenure"


@pytest.mark.slow
async def test_asks_of_both_kinds_of_client_are_traced(recorder):
    (port,) = free_ports(1)
    seeds = (f"127.0.0.1:{port}",)

    def from_a_thread():
        context = TraceContextTextMapPropagator().extract(HEADERS)
        with BlockingClient(seeds=seeds) as client:
            enable_tracing(client, recorder.provider)
            with recorder.provider.get_tracer("web").start_as_current_span("request", context):
                return client.entities("cart")["7"].ask(Add(), 60)

    async with ActorSystem(port=port, seeds=seeds, journal="memory:") as host:
        recorder.setup(host)
        await host.cluster.up(timeout_s=60)
        async with Client(seeds=seeds) as client:
            enable_tracing(client, recorder.provider)
            assert await recorder.request(client.entities("cart")["7"], Add()) == 1
        assert recorder.ancestry("commit") == CHAIN
        recorder.exporter.clear()
        assert await asyncio.to_thread(from_a_thread) == 2
        assert recorder.ancestry("commit") == CHAIN


def test_trace_survives_the_buffer_during_a_failover(recorder):
    settings = Settings(protection="downing")
    with World(seed=1, nodes="a b web", settings=settings, setup=recorder.setup) as world:
        cart = cart_at(world.until_all_up(), "web")
        world.run(cart.ask(Add(), 30), node="web")
        host = recorder.named("commit")[0].attributes["tenure.member"]
        recorder.exporter.clear()
        world.run_for(s=1)  # members survive a loss only once they have seen a converged view
        world.crash("a" if host == world["a"].address else "b", silent=True)
        assert world.run(recorder.request(cart, Add("k")), node="web") == 2
        commit = next(span for span in recorder.named("commit") if span.attributes["tenure.events"])
        assert commit.attributes["tenure.member"] != host
        assert {f"{s.context.trace_id:032x}" for s in recorder.exporter.get_finished_spans()} == {
            TRACE_ID
        }


@pytest.mark.parametrize(
    ("middle", "msg", "between"),
    [
        ("b", Add(), ["ask traced.add", "handle traced.add"]),
        ("untraced", Add(), ["ask traced.add"]),
        ("b", Do("ask"), ["ask traced.do", "handle traced.do", "ask traced.add"]),
    ],
)
def test_trace_continues_through_another_actor(recorder, middle, msg, between):
    def setup(system):
        if system.settings.name != "untraced":
            enable_tracing(system, recorder.provider)

    with World(seed=1, nodes=f"a {middle} web", setup=setup) as world:
        world.until_all_up().spawn(Cart, name="cart", persistence_id="cart", node="a")
        cart = world.system(middle).resolve(f"{world['a'].address}/user/cart")
        world.spawn(Front, cart, name="front", node=middle)
        front = world.system("web").resolve(f"{world[middle].address}/user/front")
        assert world.run(recorder.request(front, msg), node="web") == 1
        assert recorder.ancestry("commit") == ["request", *between, *CHAIN[2:]]


def test_commit_span_lasts_until_the_journal_confirms(recorder):
    with World(seed=1, setup=lambda system: enable_tracing(system, recorder.provider)) as world:
        cart = world.spawn(Cart, persistence_id="cart")
        world.run_for(s=1)
        world.journal_faults().unavailable = True
        with pytest.raises(AskTimeoutError):
            world.run(recorder.request(cart, Add(), timeout_s=2))
        assert recorder.named("ask traced.add")[0].attributes["error.type"] == "AskTimeoutError"
        assert recorder.named("commit") == []
        world.journal_faults().unavailable = False
        world.run_for(s=5)
        assert recorder.ancestry("commit") == CHAIN


def test_each_handler_sees_its_own_span_and_reports_its_failure(recorder):
    with World(seed=1, setup=lambda system: enable_tracing(system, recorder.provider)) as world:
        front = world.spawn(Front)

        async def three():
            asks = (front.ask(Do(what)) for what in ("span", "span", "fail"))
            return await asyncio.gather(*asks, return_exceptions=True)

        first, second, error = world.run(three())
        spans = recorder.named("handle traced.do")
        assert [first, second] == [span.context.span_id % 2**63 for span in spans[:2]]
        assert len({span.context.trace_id for span in spans}) == 3
        assert isinstance(error, ActorFailedError)
        assert spans[2].status.status_code is StatusCode.ERROR
        assert "secret" not in spans[2].to_json()


def test_handler_that_returns_a_coroutine_is_traced_to_its_end(recorder):
    class Indirect(Front):
        @on(Do)
        def do(self, msg):
            return Front.do(self, msg)

    with World(seed=1, setup=lambda system: enable_tracing(system, recorder.provider)) as world:
        seen = world.run(world.spawn(Indirect).ask(Do("span")))
        (span,) = recorder.named("handle traced.do")
        assert seen == span.context.span_id % 2**63


def test_unsampled_request_records_nothing_on_any_member(recorder):
    with World(seed=1, nodes="a web", setup=recorder.setup) as world:
        headers = {"traceparent": HEADERS["traceparent"][:-1] + "0"}
        request = recorder.request(cart_at(world.until_all_up(), "web"), Add(), headers)
        assert world.run(request, node="web") == 1
        assert recorder.exporter.get_finished_spans() == ()


@pytest.mark.parametrize("hook", ["on_start", "on_end"])
def test_failing_span_processor_fails_no_message(recorder, hook):
    def fail(*args, **kwargs):
        raise RuntimeError("the exporter is broken")

    recorder.provider.add_span_processor(type("Failing", (SpanProcessor,), {hook: fail})())
    with World(seed=1, setup=lambda system: enable_tracing(system, recorder.provider)) as world:
        assert world.run(world.spawn(Cart, persistence_id="cart").ask(Add())) == 1
        assert world.failures == []


def test_missing_extra_is_named(monkeypatch):
    monkeypatch.setitem(sys.modules, "opentelemetry", None)
    with World(seed=1) as world, pytest.raises(SettingsError, match="install opentelemetry-sdk`"):
        enable_tracing(world.system())


def test_opentelemetry_is_not_imported_while_tracing_is_off():
    program = (
        "import sys, node; node.ActorSystem, node.enable_tracing; "
        "assert 'opentelemetry' not in sys.modules"
    )
    subprocess.run([sys.executable, "-c", program], check=True, timeout=120)
