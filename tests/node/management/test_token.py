"""A member with a token shows no id without it, and each command sends the token that it has."""

import asyncio
import json

import pytest

from node import ActorSystem, Ask, DurableActor, Entity, Run, command, job, message, on
from node.cli import dev_files
from node.cli.entry import main
from node.management.messages import Request
from node.management.routes import ROUTES, Routes
from node.management.server import reserve, start_management
from node.testkit import World

ID = "ann@example.com"
AUTHORIZED = {"Authorization": "Bearer sesame"}
GET_PATHS = [path for path, (method, _) in ROUTES.items() if method == "GET"]
FILES = ("script", "elements", "inspection", "work", "style", "icon")
FILES += ("commands", "finished", "freshness", "requests")
OPEN = {"/", "/health/live", "/health/ready", "/metrics", "/cluster"}
OPEN |= {f"/dashboard/{name}" for name in FILES}
QUERIES = {
    "/entities": {"type": "token.inbox"},
    "/entities/find": {"id": ID},
    "/work/ended": {"type": "token.inbox"},
    **{path: {"name": f"token.inbox/{ID}"} for path in ("/entities/inspect", "/state")},
}
COMMANDS = ["status", "shards", "check", "entities token.inbox", "work list", "limits"]
COMMANDS += ["inspect token.inbox/ann", "work list token.inbox --status ended"]


class Inbox(Entity[int], name="token.inbox"):
    @command
    def add(self) -> int:
        self.state += 1
        self.sort.start("sort")
        return self.state

    @job
    async def sort(self, run: Run) -> None:
        pass


@message("token.store")
class Store(Ask[None]):
    pass


class Texts(DurableActor[str]):
    @on(Store)
    def store(self, _store):
        self.state = "text"


class Numbers(DurableActor[int]):
    pass


@pytest.fixture
def token_file(tmp_path):
    (tmp_path / "token").write_text("sesame")
    return str(tmp_path / "token")


@pytest.fixture
def world():
    with World(seed=1, nodes="a", setup=[Inbox]) as world:
        inbox = world.until_all_up().client("web").entities(Inbox)[ID]
        world.run(inbox.add(), node="web")
        world.run_for(s=3)
        yield world


def get_all(world, token_file, headers, remote="10.0.0.7"):
    routes = Routes(world.system("a"), token_file)
    requests = (Request("GET", p, remote, headers, b"", QUERIES.get(p, {})) for p in GET_PATHS)
    return {each.path: world.run(routes.answer(each), node="a") for each in requests}


def showing_the_id(answers):
    return {path for path, answer in answers.items() if ID.encode() in answer.body}


@pytest.mark.parametrize("remote", ["127.0.0.1", "10.0.0.7"])
@pytest.mark.parametrize("headers", [{}, {"Authorization": "Bearer guess"}])
def test_only_the_open_routes_answer_without_the_token(world, token_file, headers, remote):
    answers = get_all(world, token_file, headers, remote)
    statuses = {path: answer.status for path, answer in answers.items()}
    assert statuses == {path: 200 if path in OPEN else 401 for path in GET_PATHS}
    assert showing_the_id(answers) == set()


def test_the_token_shows_the_ids(world, token_file):
    answers = get_all(world, token_file, AUTHORIZED)
    assert showing_the_id(answers) >= {*QUERIES, "/methods", "/dashboard/state"}
    assert 401 not in {answer.status for answer in answers.values()}


def test_a_member_without_a_token_answers_any_caller_but_exports_no_state(world):
    answers = get_all(world, None, {"Origin": "http://example.org", "Via": "1.1 proxy"})
    refused = {path for path, answer in answers.items() if answer.status != 200}
    assert refused == {"/state", "/state/history"}
    assert "/entities" in showing_the_id(answers)


def test_readiness_names_an_unreadable_entity_only_with_the_token(token_file):
    actor = Texts

    def setup(system):
        system.cluster.sharding.start(type_name="token.notes", actor=actor, shard_count=2)

    with World(seed=1, nodes="a", setup=setup) as world:
        notes = world.until_all_up().system("a").cluster.sharding.get("token.notes")
        world.run(notes[ID].ask(Store(), 30), node="a")
        world.run_for(s=3)
        actor = Numbers
        world.restart("a")
        world.until_all_up().run_until(lambda: ID in world.system("a").ready()[1])
        assert "/health/ready" in showing_the_id(get_all(world, token_file, AUTHORIZED))
        assert "/health/ready" in showing_the_id(get_all(world, None, {}))
        answers = get_all(world, token_file, {})
        assert showing_the_id(answers) == set()
        assert answers["/health/ready"].status == 503
        assert "token" in json.loads(answers["/health/ready"].body)["reason"]


@pytest.fixture
async def tenure(tmp_path, token_file, capsys, monkeypatch):
    """Run a command against a real member with a token. Returns the exit code and the output."""
    monkeypatch.chdir(tmp_path)
    async with ActorSystem(port=0, found=True, journal="sqlite:journal.db") as system:
        system.host(Inbox)
        await system.entities(Inbox)["ann"].add.options(timeout_s=60)()
        server = await start_management(system, reserve("127.0.0.1", 0), token_file=token_file)

        async def run(line):
            arguments = [*line.split(), "--http", server.address, "--timeout-s", "60"]
            code = await asyncio.to_thread(main, arguments)
            return code, "".join(capsys.readouterr())

        yield run
        await server.close()


async def assert_all_work(tenure, flags=""):
    for line in COMMANDS:
        code, output = await tenure(f"{line} {flags}")
        # The checklist arrives, although this member does not meet it.
        assert "readiness" in output if line == "check" else code == 0, output


async def test_a_command_without_the_token_names_the_remedy(tenure):
    for line in COMMANDS:
        code, output = await tenure(line)
        assert code == 1
        assert "pass --token-file FILE or set TENURE_HTTP_TOKEN_FILE" in output


async def test_commands_send_the_token_of_a_flag_or_variable(tenure, token_file, monkeypatch):
    await assert_all_work(tenure, f"--token-file {token_file}")
    assert (await tenure(f"members --token-file {token_file}"))[0] == 0
    monkeypatch.setenv("TENURE_HTTP_TOKEN_FILE", token_file)
    await assert_all_work(tenure)


async def test_only_members_works_with_an_unreadable_token_file(tenure, monkeypatch):
    monkeypatch.setenv("TENURE_HTTP_TOKEN_FILE", "missing")
    assert (await tenure("members"))[0] == 0
    code, output = await tenure("status")
    assert code == 2
    assert "'missing' cannot be read" in output


async def test_the_token_of_dev_goes_to_its_own_host_only(tenure):
    with dev_files.occupy("127.0.0.1:1"):
        dev_files.TOKEN_FILE.write_text("sesame")
        await assert_all_work(tenure)
    with dev_files.occupy("127.0.0.2:1"):
        assert (await tenure("status"))[0] == 1
