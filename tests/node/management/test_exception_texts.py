"""Without the token, no route quotes the text of an application's exception."""

import asyncio
import json
import socket

import pytest

from node import Actor, ActorSystem, DurableActor, Settings, Stop, job, message, on
from node.cli.admin import run_command
from node.management.messages import Request
from node.management.routes import ROUTES, Routes
from node.management.server import start_management
from node.operations.reports.texts import unquoted, unquoted_document
from node.testkit import World

SECRET = "hunter2"
NAMES = ("unstartable", "stopped", "crashing", "till/1", "till/2", "broken/1", "projection.sums")
QUERIES = [
    {},
    {"id": "1"},
    *({"type": name, "failing": flag} for name in ("till", "broken") for flag in "01"),
    *({"name": name, "replay": "1"} for name in NAMES),
]
BODIES = [
    *({"name": name, "timeout_s": 1} for name in ("unstartable", "stopped", "sums")),
    {"name": "sums", "entity_id": "2", "seq": 9, "timeout_s": 1},
    {"type": "broken"},
]
ENDS_THE_MEMBER = "/cluster/leave"


class Declined(Exception):  # noqa: N818 - its name must not matter
    pass


@message("texts.crash")
class Crash:
    pass


@message("texts.begin")
class Begin:
    pass


@message("texts.work")
class Work:
    pass


class Unstartable(Actor):
    def __init__(self, entity_id=""):
        raise Declined(f"card (of {SECRET}); {SECRET}")


class Till(DurableActor[int]):
    @on(Crash)
    def crash(self, _crash):
        raise Declined(SECRET)

    @on(Begin)
    def begin(self, _begin):
        self.state += 1
        self.reminders.once("soon", 0.1, Crash())
        self.jobs.start("work", Work())
        self.outbox.send(self.context.self, Crash())

    @job(Work)
    async def work(self, _work, _run):
        raise Declined(SECRET)


def project(_page):
    raise Declined(SECRET)


def setup(system):
    cluster = system.cluster
    cluster.singleton.start(type_name="unstartable", actor=Unstartable)
    cluster.singleton.start(type_name="stopped", actor=Unstartable, supervision=Stop())
    cluster.singleton.start(type_name="crashing", actor=Till).tell(Crash())
    tills = cluster.sharding.start(type_name="till", actor=Till, shard_count=2)
    tills["1"].tell(Begin())
    tills["2"].tell(Crash())
    cluster.sharding.start(type_name="broken", actor=Unstartable, shard_count=2)["1"].tell(Crash())
    cluster.projections.start(name="sums", source="till", handler=project)


async def quoting_routes(routes, headers):
    found = set()
    for path, (method, _) in ROUTES.items():
        inputs = [(b"", query) for query in QUERIES]
        if method == "POST":
            inputs = [(json.dumps(body).encode(), {}) for body in BODIES if path != ENDS_THE_MEMBER]
        for body, query in inputs:
            answer = await routes.answer(Request(method, path, "127.0.0.1", headers, body, query))
            if SECRET.encode() in answer.body:
                found.add(path)
            if answer.status == 200 and not (query or body):
                break  # it takes no parameters
    return found


def test_no_route_quotes_an_exception_without_the_token(tmp_path):
    token = tmp_path / "token"
    token.write_text("sesame")
    with World(seed=1, nodes="a b", settings=Settings(), setup=setup) as world:
        world.until_all_up().run_for(s=4)
        kinds = {failure.during for failure in world.failures}
        assert kinds >= {"start", "Crash", "projection"}

        def quoting(node, token_file, given=None):
            routes = Routes(world.system(node), token_file)
            headers = {"Authorization": f"Bearer {given}"} if given else {}
            return world.run(quoting_routes(routes, headers), node=node)

        assert quoting("a", None) == quoting("b", None, "sesame") == set()
        assert quoting("a", str(token)) == quoting("a", str(token), "wrong") == set()
        shown = quoting("a", str(token), "sesame") | quoting("b", str(token), "sesame")
        assert shown >= {"/singletons", "/entities/inspect"}


@pytest.mark.parametrize("has_token", [False, True])
async def test_status_shows_the_text_only_with_a_token(has_token, tmp_path, capsys):
    token = tmp_path / "token"
    token.write_text("sesame")
    listener = socket.create_server(("127.0.0.1", 0))
    flags = ["--json", "--timeout-s", "60", "--http", f"127.0.0.1:{listener.getsockname()[1]}"]

    async def status():
        arguments = [*flags, "--token-file", str(token)]
        assert await asyncio.to_thread(run_command, "status", arguments, {}) == 0
        return capsys.readouterr().out

    async with ActorSystem(port=0, found=True) as system, asyncio.timeout(60):
        system.cluster.singleton.start(type_name="unstartable", actor=Unstartable)
        server = await start_management(
            system, listener, token_file=str(token) if has_token else None
        )
        try:
            while "Declined" not in (shown := await status()):
                await asyncio.sleep(0.01)
            assert (SECRET in shown) == has_token
        finally:
            await server.close()


@pytest.mark.parametrize(
    ("explanation", "shown"),
    [
        (
            "runs here; it failed once, last: Declined: a: b",
            "runs here; it failed once, last: Declined",
        ),
        ("terminated (failed: Foreign: x); last: Foreign: x", "terminated (failed: Foreign)"),
        ("cannot read Cart (ForeignError: x)", "cannot read Cart (ForeignError)"),
        ("acquire raised Declined('x')", "acquire raised Declined"),
        ("the store failed: gaierror: x", "the store failed: gaierror"),
        ("runs here: a connection error: refused (Cart: 1)", None),
    ],
)
def test_explanation_ends_at_the_class_of_an_exception(explanation, shown):
    assert unquoted(explanation) == (shown or explanation)


def test_ids_stay_whole():
    text = "KeyError: 7"
    document = {"rows": [{"id": text, "why": text}], "names": [text]}
    assert unquoted_document(document) == {
        "rows": [{"id": text, "why": "KeyError"}],
        "names": [text],
    }
