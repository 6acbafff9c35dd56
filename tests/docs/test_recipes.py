"""examples/recipes/ keeps its promises through crashes, deploys and failing neighbours."""

import asyncio
import json
import runpy
from collections import Counter
from contextlib import asynccontextmanager
from datetime import timedelta

import pytest

from examples.recipes.gift import Card, Gift
from examples.recipes.tree import Part
from node import DomainError, JobCancelledError
from node.testkit import World
from tests.scenarios.jobs.waits.rig import desks
from tests.support.marks import slow_after_first, slow_after_first_row


def upset(world, setup):
    for member in "abc":
        world.crash(member)
        world.run_for(s=3)
        world.restart(member)
        world.until_all_up()
    world.deploy(setup, rolling=True)


@pytest.mark.parametrize("delay_s", slow_after_first([0.01, 0, 0.005, 0.02, 10]))
def test_a_cancellation_ends_one_whole_tree(delay_s, expect_warning):
    expect_warning("unreachable")
    begun = set()
    finished = Counter()

    async def work(name):
        begun.add(name)
        if len(name) < 3:
            return [name + child for child in "123"]
        await asyncio.sleep(3600)
        finished[name[0]] += 1
        return []

    def setup(system):
        system.host(Part, work)

    with World(1, "a b c", setup=setup) as world:
        parts = world.until_all_up().client("web").entities(Part)
        world.run(parts["z"].cancel(), node="web")
        for root in "zyx":
            world.run(parts[root].begin(), node="web")
        world.run_until(lambda: "x1" in begun)
        world.run_for(s=delay_s)
        world.run(parts["x"].cancel(), node="web")
        world.crash("a")
        world.run_for(s=10)
        world.restart("a")
        world.until_all_up().deploy(setup, rolling=True)
        world.skip(s=4000)
        world.run(parts["y"].build.result("build"), node="web")
        with pytest.raises(JobCancelledError):
            world.run(parts["x"].build.result("build"), node="web")
    assert finished == {"y": 9}


@pytest.mark.core
@pytest.mark.dev_extra
def test_the_agent_pays_only_approved_refunds_and_repeats_no_call(caplog, expect_warning):
    from pydantic_ai.messages import ModelResponse, TextPart, ToolCallPart
    from pydantic_ai.models.function import FunctionModel

    from examples.recipes.desk import Desk

    expect_warning("unreachable")
    requests = []
    payments = []

    async def respond(messages, info):
        requests.append(len(messages))
        if len(requests) == 1:
            raise ConnectionError
        if len(messages) == 1:
            # Some providers number their tool calls, so each question has the same ids.
            refunds = {str(n): {"invoice": f"i{n}", "cents": n} for n in (5, 7)}
            return ModelResponse([ToolCallPart("refund", refunds[n], n) for n in refunds])
        paid = [part.tool_call_id for part in messages[-1].parts if part.content == "refunded"]
        return ModelResponse([TextPart(f"paid {paid}")])

    async def pay(cents, key):
        payments.append((cents, key))

    def setup(system):
        system.host(Desk, FunctionModel(respond), pay)

    with World(1, "a b c", setup=setup) as world:
        desk = world.until_all_up().client("web").entities(Desk)["1"]
        key = world.run(desk.ask("refund both"), node="web")
        world.run_for(s=5)
        upset(world, setup)
        refunds = world.run(desk.refunds(), node="web")
        undecided = ('{"invoice":"i7","cents":7}', None)
        (call,) = [call for call, refund in refunds.items() if refund == undecided]
        assert payments == []
        world.run(desk.approve(call), node="web")
        for answer in ("paid ['7']", "paid []"):
            with pytest.raises(DomainError):
                world.run(desk.approve(call), node="web")
            world.run_for(s=5)
            world.deploy(setup, rolling=True)
            world.skip(s=timedelta(days=3))
            assert world.run(desk.answer.result(key), node="web") == answer
            key = world.run(desk.ask("again"), node="web")
            world.run_for(s=5)
    assert payments == [(7, "refund/i7")]
    assert "stays in memory" not in caplog.text
    assert requests == [1, 1, 3, 1, 3, 1]


@pytest.mark.core
@pytest.mark.dev_extra
def test_the_agent_answers_each_question_while_a_refund_awaits_its_refusal():
    from pydantic_ai.messages import ModelResponse, TextPart, ToolCallPart
    from pydantic_ai.models.function import FunctionModel

    from examples.recipes.desk import Desk

    payments = []

    async def respond(messages, info):
        await asyncio.sleep(2)
        if (text := messages[-1].parts[-1].content) == "refund":
            return ModelResponse([ToolCallPart("refund", {"invoice": "i5", "cents": 5}, "1")])
        return ModelResponse([TextPart(text)])

    async def pay(cents, key):
        payments.append(cents)

    async def visit(desk):
        refund, *others = [await desk.ask(text) for text in ("refund", "hours", "price")]
        assert [await desk.answer.result(key) for key in others] == ["hours", "price"]
        await asyncio.sleep(1)
        await desk.refuse(*await desk.refunds())
        assert "denied" in await desk.answer.result(refund)
        assert (await desk.refunds(), payments) == ({}, [])

    with World(1, "a", setup=lambda s: s.host(Desk, FunctionModel(respond), pay)) as world:
        world.run(visit(world.until_all_up().client("web").entities(Desk)["1"]), node="web")


def test_a_job_that_has_given_up_on_a_permit_never_uses_it():
    # An import would not declare the limit again after an earlier test has forgotten it.
    send = runpy.run_module("examples.recipes.fallback")["send"]
    calls = []

    async def script(desk, run):
        async def call(provider):
            calls.append((desk.context.entity_id, provider))
            await asyncio.sleep(50)

        await send(run, lambda: call("primary"), lambda: call("fallback"))
        await run.sleep("follow up", 100)

    with desks(script) as rig:
        for name in "xyz":
            rig.call(rig.of(name).begin())
            rig.world.skip(s=15)
        rig.world.skip(s=200)
        assert ([each.outcome for each in rig.ends], rig.warned()) == (["done"] * 3, 0)
    assert calls == [("x", "primary"), ("y", "fallback"), ("z", "primary")]


def test_a_page_that_reconnects_misses_and_repeats_nothing(expect_warning):
    from fastapi import WebSocket

    from examples.recipes.bridge import Room, bridge

    expect_warning("unreachable")

    @asynccontextmanager
    async def connected(user, cursor):
        incoming = asyncio.Queue()
        outgoing = asyncio.Queue()
        incoming.put_nowait({"type": "websocket.connect"})
        socket = WebSocket({"type": "websocket"}, incoming.get, outgoing.put)
        serving = asyncio.create_task(bridge(socket, room, user, cursor))
        assert (await outgoing.get())["type"] == "websocket.accept"
        yield incoming, outgoing
        incoming.put_nowait({"type": "websocket.disconnect", "code": 1001})
        await serving

    async def visit(user, cursor, texts):
        """Say each text, and return the lines up to the last of them."""
        lines = []
        replies = []
        async with connected(user, cursor) as (incoming, outgoing):
            for number, text in enumerate(texts):
                request = json.dumps({"id": number, "text": text})
                incoming.put_nowait({"type": "websocket.receive", "text": request})
            while len(replies) < len(texts) or not lines or lines[-1]["text"] != texts[-1]:
                frame = json.loads((await outgoing.get())["text"])
                (lines if "cursor" in frame else replies).append(frame)
        assert replies == [{"id": number} for number in range(len(texts))]
        return lines

    async def send_invalid():
        requests = [{"id": 7, "text": text} for text in ("\ud83d", 5, None, "x" * 2**21)]
        requests += [{"id": "\ud83d"}, {"id": "x" * 999, "text": "a"}, {"id": 0, "text": "b"}, []]
        async with connected("a", lines[-1]["cursor"]) as (incoming, outgoing):
            for frame in (*map(json.dumps, requests), "{"):
                incoming.put_nowait({"type": "websocket.receive", "text": frame})
                assert "error" in json.loads((await outgoing.get())["text"].encode())

    async def close_code(cursor):
        async with connected("a", cursor) as (_, outgoing):
            return (await outgoing.get())["code"]

    async def return_too_late(cursor):
        await asyncio.gather(*(room.say("b", "more") for _ in range(500)))
        return await close_code(cursor)

    with World(1, "a b c", setup=[Room]) as world:
        room = world.until_all_up().client("web").entities(Room)["1"]
        (first,) = world.run(visit("a", None, ["one"]), node="web")
        upset(world, [Room])
        world.run(visit("b", None, ["two"]), node="web")
        lines = world.run(visit("a", first["cursor"], ["one", "three"]), node="web")
        assert [(line["user"], line["text"]) for line in lines] == [("b", "two"), ("a", "three")]
        world.run(send_invalid(), node="web")
        assert world.run(return_too_late(first["cursor"]), node="web") == 4000
        world.crash(["a", "b", "c"])
        assert world.run(close_code(None), node="web") == 1013


@pytest.mark.parametrize(
    ("steps", "outcome"),
    slow_after_first_row(
        [
            ("request 2 approve 0.5 cancel", "cancelled"),
            ("request again approve approve 1.1 again cancel 0.1", "given"),
            ("approve request 3", "expired"),
            ("request 3.1 approve again 0.1", "expired"),
            ("request cancel approve 0.1", "cancelled"),
            ("request 3", "expired"),
            ("request cancel", "cancelled"),
        ]
    ),
)
def test_a_gift_waits_for_days_without_memory(steps, outcome):
    with World(1, "a", setup=[Card, Gift]) as world:
        system = world.until_all_up().system("a")
        cards, gift = system.entities(Card), system.entities(Gift)["x"]
        world.run(cards["ann"].add(100))
        for step in steps.split():
            if step[0].isdigit():
                world.skip(s=float(step) * 86_400 - 60)
                assert system.journal_state()["actors"] == 0
            elif step == "again":
                with pytest.raises(DomainError):
                    world.run(gift.request("ann", "bob", 70))
            else:
                world.run(
                    gift.request("ann", "bob", 30) if step == "request" else getattr(gift, step)()
                )
        world.run_for(s=10)
        assert world.run(gift.settle.result("settle")) == outcome
        points = [world.run(cards[name].add(0)) for name in ("ann", "bob")]
        assert points == ([70, 30] if outcome == "given" else [100, 0])
