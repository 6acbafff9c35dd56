"""`examples.agent` combines a job, a query and a feed, with either kind of model."""

from __future__ import annotations

import asyncio
import json

import pytest
from aiohttp import web
from aiohttp.test_utils import TestServer as Server

from examples.agent.models import OpenAiCompatible, StandIn
from examples.agent.sessions import COSTLY_CHARACTERS, PAGE_TURNS, BusyError, Session
from node import Settings
from node.testkit import World
from tests.support.marks import slow_after_first

ANSWER = f"You asked: why? I can only count: {' '.join(map(str, range(1, 21)))} "


def talk(world, at_token, action):
    """Ask a question, call `action` after some tokens, and return the steps and the last turn."""
    session, steps = world.until_all_up().client().entities(Session)["one"], []

    async def follow():
        await session.prompt("why?")
        with pytest.raises(BusyError):
            await session.prompt("again?")
        before = await session.status()
        async with session.subscribe(Session.steps, timeout_s=60) as feed:
            async for offset, step in feed:
                steps.append(step)
                if offset == at_token:
                    await action(session)
                if step.kind == "ended":
                    break
        assert before.turns[0].answer == "".join(step.text for step in steps[1 : before.offset])
        after = await session.status()
        assert after.offset == len(steps)
        return after.turns[0]

    return steps, world.run(follow(), node="client")


def cluster(can_continue, hosts):
    class Traced(StandIn):
        def stream(self, messages):
            hosts.append(world.here())
            return super().stream(messages)

    def setup(system):
        system.host(Session, Traced(can_continue, 20))

    world = World(1, "a b c", setup=setup, settings=Settings(protection="downing"))
    return world


@pytest.mark.parametrize("can_continue", slow_after_first([True, False]))
def test_an_answer_continues_or_restarts_after_a_crash(can_continue):
    hosts = []
    with cluster(can_continue, hosts) as world:

        async def crash(_session):
            world.after(0, world.crash, hosts[0])

        steps, turn = talk(world, 10, crash)
    kinds = [step.kind for step in steps]
    assert (turn.answer, turn.outcome, len(set(hosts))) == (ANSWER, "done", 2)
    assert kinds.count("restarted") == (not can_continue)
    shown = steps[kinds.index("asked" if can_continue else "restarted") + 1 : -1]
    assert "".join(step.text for step in shown) == ANSWER


def test_a_rolling_update_lets_the_answer_finish():
    hosts = []
    with cluster(False, hosts) as world:

        async def leave(_session):
            hosts[0].loop.create_task(hosts[0].system.leave())

        _, turn = talk(world, 10, leave)
        world.run_until(lambda: not hosts[0].running)
    assert (turn.answer, turn.outcome, len(hosts)) == (ANSWER, "done", 1)


def test_no_token_follows_a_cancellation():
    async def cancel(session):
        assert await session.cancel()

    with cluster(True, []) as world:
        steps, turn = talk(world, 10, cancel)
    assert (len(steps), turn.outcome) == (11, "cancelled")


@pytest.mark.parametrize("outcome", slow_after_first(["done", "cancelled", "expired"]))
def test_a_costly_question_reaches_the_model_only_after_its_approval(outcome):
    class Recording(StandIn):
        def stream(self, messages):
            asked.append([each["content"] for each in messages if each["role"] == "user"])
            return super().stream(messages)

    def call(method, *args):
        async def calling():
            return await method(*args)

        return world.run(calling(), node="client")

    def outcomes_after(seconds):
        world.run_for(s=seconds)
        return [turn.outcome for turn in call(session.status).turns]

    asked, question = [], "?" * (COSTLY_CHARACTERS + 1)
    with World(
        1, "a", setup=lambda system: system.host(Session, Recording(count=1), idle_s=1)
    ) as world:
        session = world.until_all_up().client().entities(Session)["one"]
        call(session.approve)  # approves nothing in advance
        call(session.prompt, question)
        assert (outcomes_after(5), asked) == (["held"], [])
        with pytest.raises(BusyError):
            call(session.prompt, "again?")
        if outcome == "expired":
            world.skip(s=86_400)
        else:
            call(session.approve if outcome == "done" else session.cancel)
        assert outcomes_after(5) == [outcome]
        call(session.prompt, "why?")
        assert outcomes_after(5) == [outcome, "done"]
    assert asked == ([[question], [question, "why?"]] if outcome == "done" else [["why?"]])


@pytest.mark.slow
def test_a_history_grows_past_the_limit_of_a_state_and_is_read_in_pages():
    async def converse():
        for question in questions:
            await session.prompt(question)
            await session.cancel()
            await asyncio.sleep(0.05)
        last = await session.status()
        return (await session.status(last.first)).turns, last.turns

    questions = [f"{number:020000}" for number in range(PAGE_TURNS + 5)]
    with cluster(True, []) as world:
        session = world.until_all_up().client().entities(Session)["long"]
        earlier, last = world.run(converse(), node="client")
    assert [turn.question for turn in earlier + last] == questions
    assert len(last) == PAGE_TURNS


@pytest.mark.parametrize("is_complete", [True, False])
async def test_an_openai_compatible_server_is_streamed(is_complete):
    requests = []

    async def complete(request):
        requests.append((request.headers["Authorization"], await request.json()))
        deltas = [{"role": "assistant"}, {"content": "a: "}, {"content": "ü"}, {"content": None}]
        chunks = [*({"choices": [{"delta": delta}]} for delta in deltas), {"choices": []}]
        lines = [": comment", *(f"data: {json.dumps(chunk)}" for chunk in chunks)]
        return web.Response(text="\n\n".join([*lines, *["data: [DONE]"] * is_complete, ""]))

    app, pieces = web.Application(), []
    app.router.add_post("/v1/chat/completions", complete)
    messages = [{"role": "user", "content": "?"}, {"role": "assistant", "content": "so "}]
    async with Server(app, host="127.0.0.1") as server:
        try:
            model = OpenAiCompatible(str(server.make_url("/v1")), "small", "secret")
            async for piece in model.stream(messages):
                pieces.append(piece)  # noqa: PERF401 - keeps those before an error
        except ConnectionError:
            pieces.append("broken")
    assert pieces == ["a: ", "ü", *["broken"] * (not is_complete)]
    ((authorization, body),) = requests
    assert (authorization, body["messages"]) == ("Bearer secret", messages)
    assert (body["continue_final_message"], body["add_generation_prompt"]) == (True, False)


@pytest.mark.parametrize("can_continue", slow_after_first([True, False]))
def test_an_answer_is_safe_to_repeat(can_continue):
    model = StandIn(can_continue, 20)
    with World(1, "a", setup=lambda system: system.host(Session, model), interrupt=True) as world:
        _, turn = talk(world, 0, None)
    assert (turn.answer, turn.outcome, world.failures) == (ANSWER, "done", [])
