"""Runs `tenure` commands against a simulated member, and has an entity type to inspect."""

import asyncio
import contextlib
import json
from dataclasses import dataclass, field
from unittest import mock
from urllib.parse import parse_qsl, urlsplit

from node import ActorFailedError, Ask, PersistentActor, message, on
from node.cli import admin
from node.management.messages import Request
from node.management.routes import Routes

TOKEN = "sesame"
AUTHORIZED = {"Authorization": f"Bearer {TOKEN}"}
CALLS = []


@message("inspection.add")
class Add(Ask[int]):
    cents: int
    note: str = "private note"


@message("inspection.hang")
class Hang:
    pass


@dataclass
class Balance:
    cents: int = 100
    notes: list[str] = field(default_factory=list)


class Account(PersistentActor[Balance]):
    snapshot_every = 250

    def __init__(self, entity_id=""):
        CALLS.append("constructor")
        self.state = Balance()

    def pre_start(self):
        CALLS.append("pre_start")

    def apply(self, event):
        self.state.cents += event.cents
        self.state.notes[:] = [event.note]

    @on(Add)
    def add(self, msg):
        if msg.cents < 0:
            raise ValueError("private reason")
        self.persist(*[Add(1, msg.note)] * msg.cents)
        self.reminders.once("interest", 86_400, Add(7))
        return self.state.cents

    @on(Hang)
    async def hang(self, msg):
        await asyncio.sleep(3600)


class Operator:
    """Runs the commands against one member's routes."""

    def __init__(self, world, node, directory, patch, capsys):
        self.world, self.node, self.capsys = world, node, capsys
        self.token_file = directory / "token"
        self.token_file.write_text(TOKEN)
        self.routes = Routes(world.system(node), str(self.token_file))
        self.requests = 0
        patch.setattr(admin.Connection, "_ask_once", self._ask)

    def _ask(self, method, path, headers, body, answer_s):
        status, found = self.get(path, headers)
        if status >= 400:
            raise admin.RefusedError(f"{found['error']}: {found['do']}", status)
        return found

    def get(self, path, headers=AUTHORIZED):
        self.requests += 1
        url = urlsplit(path)
        request = Request("GET", url.path, "127.0.0.1", headers, b"", dict(parse_qsl(url.query)))
        answer = self.world.run(self.routes.answer(request), node=self.node)
        return answer.status, json.loads(answer.body)

    def without_token(self):
        """Serve as a member that was started without a token file."""
        return mock.patch.object(self.routes, "_token_file", None)

    def run(self, name, *arguments, token=True, code=0):
        """With `token=False`, neither the member nor the command has a token."""
        environ = {"TENURE_HTTP": "127.0.0.1:1"}
        environ |= {"TENURE_HTTP_TOKEN_FILE": str(self.token_file)} if token else {}
        self.capsys.readouterr()
        with contextlib.nullcontext() if token else self.without_token():
            found = admin.run_command(name, arguments, environ)
        output = self.capsys.readouterr()
        assert found == code, output
        return output.out + output.err

    def inspect(self, *arguments, **options):
        return json.JSONDecoder().raw_decode(self.run("inspect", *arguments, "--json", **options))[
            0
        ]

    def entities(self, *arguments, **options):
        lines = self.run("entities", *arguments, "--json", **options).splitlines()
        return [json.loads(line) for line in lines if line.startswith("{")]

    def ask(self, name, content):
        type_name, _, entity_id = name.partition("/")
        cluster = self.world.system("a").cluster
        if entity_id:
            ref = cluster.sharding.get(type_name)[entity_id]
        else:
            ref = cluster.singleton.start(type_name=type_name, actor=Account)
        if not isinstance(content, Ask):
            return self.world["a"].call(ref.tell, content)
        with contextlib.suppress(ActorFailedError):
            return self.world.run(ref.ask(content, 30), node="a")
