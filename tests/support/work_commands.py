"""Runs `tenure work` against a simulated member, and has an entity type whose work fails."""

import asyncio
import json
import logging
from types import SimpleNamespace

import pytest

from node import DurableActor, EntityType, JobEnded, Settings, Undeliverable, job, message, on
from node.cli import admin
from node.management.messages import Request
from node.testkit import World
from tests.support import entity_commands
from tests.support.entity_commands import TOKEN

ODD = "a/b%2F <i>\n\x1b\u202e KeyError: é"
app = SimpleNamespace()


@message("work-commands.do")
class Do:
    what: str
    key: str = "key"


@message("work-commands.call")
class Call:
    text: str = "private content"


@message("work-commands.hang")
class Hang:
    pass


@message("work-commands.note")
class Note:
    text: str = "private content"


async def check_without_timeout():
    await asyncio.Event().wait()


class Shop(DurableActor[None]):
    def __init__(self, name=""):
        self.name = name

    def pre_start(self):
        app.starts.append(self.name)
        if app.cannot_start:
            raise RuntimeError("private reason")

    @on(Do)
    def do(self, do):
        match do.what:
            case "call":
                self.jobs.start(do.key, Call())
            case "queue":
                for text in ("first", "second", "third"):
                    self.jobs.enqueue(do.key, Call(text))
            case "hang":
                self.jobs.start(do.key, Hang())
            case "once":
                self.reminders.once(do.key, 1, Note())
            case "other":
                self.reminders.once(do.key, 1, Note("other"))
            case "every":
                self.reminders.every(do.key, 100, Note())
            case "later":
                self.reminders.once(do.key, 86_400, Note())
            case "block":
                self.reminders.once(do.key, 1, Hang())
            case "send":
                for text in ("first", "second", "third"):
                    self.outbox.send(self.context.entities(SHOP)[do.key], Note(text))

    @job(Call, attempts=None, backoff_s=3600)
    async def call(self, call, run):
        app.attempts += 1
        if app.is_broken and call.text not in ("second", "third"):
            raise ValueError("private reason")

    @job(Hang)
    async def hang(self, hang, run):
        app.attempts += 1
        try:
            await check_without_timeout()
        finally:
            app.seen.append("interrupted")

    @on(Hang)
    async def block(self, hang):
        await check_without_timeout()

    @on(Note)
    def note(self, note):
        if app.is_broken and note.text not in ("second", "third"):
            raise ValueError("private reason")
        app.seen.append(note.text)

    @on(JobEnded)
    def ended(self, ended):
        app.seen.append(ended.outcome)

    @on(Undeliverable)
    def refused(self, refused):
        app.seen.append(f"{refused.message.text}: {refused.error}")


SHOP = EntityType("shop", shard_count=4)


def setup(system):
    if system.settings.name != "gate":
        system.cluster.sharding.start(type_name="shop", actor=Shop, shard_count=4, idle_s=5)
        system.cluster.singleton.start(type_name="office", actor=Shop)


class Operator(entity_commands.Operator):
    def _ask(self, method, path, headers, body, answer_s):
        if method == "GET":
            return super()._ask(method, path, headers, body, answer_s)
        answer = self.world.run(self.post(path, body, headers), node=self.node)
        found = json.loads(answer.body)
        if answer.status >= 400:
            raise admin.RefusedError(f"{found['error']}: {found['do']}", answer.status)
        return found

    def post(self, path, body, headers=None):
        headers = {"Authorization": f"Bearer {TOKEN}"} if headers is None else headers
        request = Request("POST", path, "127.0.0.1", headers, json.dumps(body).encode())
        return self.routes.answer(request)

    def do(self, name, what, key="key", then_s=0):
        self.ask(name if name == "office" else f"shop/{name}", Do(what, key))
        self.world.run_for(s=then_s)

    def ask(self, name, content):
        if name != "office":
            return super().ask(name, content)
        ref = self.world.system("a").cluster.singleton.start(type_name="office", actor=Shop)
        return self.world["a"].call(ref.tell, content)

    def items(self, *arguments, **options):
        lines = self.run("work", "list", *arguments, "--json", **options).splitlines()
        return [json.loads(line) for line in lines if line.startswith("{")]

    def act(self, action, row, *arguments, **options):
        text = self.run("work", action, row["name"], row["item"], *arguments, **options)
        self.world.run_for(s=1)
        return text

    def host_of(self, name):
        home = self.inspect(name)["home"]
        return next(each for each in "ab" if self.world[each].address == home)


@pytest.fixture
def operator(tmp_path, monkeypatch, capsys, caplog):
    """The member that serves the commands hosts no type and has no journal."""
    caplog.set_level(logging.CRITICAL)
    vars(app).update(starts=[], seen=[], attempts=0, is_broken=True, cannot_start=False)
    settings = Settings(downing="keep-majority")
    with World(seed=1, nodes="a b gate", setup=setup, settings=settings) as world:
        yield Operator(world.until_all_up(), "gate", tmp_path, monkeypatch, capsys)
