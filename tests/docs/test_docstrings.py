"""The names that the main pages use explain themselves, and their examples run.

An example is the indented block after `::`. It may use the names of `node`, a few of the standard
library, an open `client`, and the classes of the examples in `SHARED`.
"""

from __future__ import annotations

import ast
import asyncio
import inspect
import itertools
import pkgutil
import re
import sys
import textwrap
import types
from unittest import mock

import pytest

import node
from node.serialization import definitions
from node.testkit import World
from tests.docs.pages import _take_over, page, type_check

MAIN_PAGES = ("getting-started", "state", "jobs", "feeds", "testing", "production", "stored-data")
IN_A_WORLD = [
    "ActorFailedError", "ActorSystem.host", "AskTimeoutError", "Client", "Context", "DomainError",
    "DurableMap", "Entity", "Feed", "FeedGapError", "IdempotencyKeyError", "JobEnded", "Jobs",
    "Limit", "Outbox", "PersistentEntity", "Proxies", "Reminders", "Run", "Settings", "Singleton",
    "Subscription", "Undeliverable", "command", "current_key", "fail_fast", "in_retry", "job",
    "on", "query", "settings_from_environment", "methods.calls.BoundMethod.inline",
    "methods.calls.BoundMethod.message", "methods.calls.BoundMethod.options",
]  # fmt: skip
ROUTER = pytest.param("web.router", marks=[pytest.mark.dev_extra, pytest.mark.core])
MEMBERS = ["ActorSystem", "embed"]
EXPLAINED = [*IN_A_WORLD, *MEMBERS, "BlockingClient", "SqlOutbox", "testkit.World"]
SHARED = {"Account": "Entity", "Room": "Feed"}
WARNINGS = {"ActorFailedError": "ZeroDivisionError", "IdempotencyKeyError": "already used"}
IMPORTS = """
import asyncio
from dataclasses import dataclass
from datetime import timedelta
from node import *
"""
# Starting, connecting, subscribing or the actor's own code raises these, and a call does not.
NOT_OUTCOMES = {
    "AddressInUseError", "AuthorityTooShortError", "BootstrapRefusedError", "ConnectError",
    "EntityStoreFullError", "EntityStoreUnavailableError", "FeedError", "FeedGapError",
    "FeedTimeoutError", "JoinRefusedError", "JournalError", "MemberEndedError",
    "ProjectionError", "SettingsError",
}  # fmt: skip


def docstring(name):
    return inspect.cleandoc(pkgutil.resolve_name(f"node.{name}").__doc__)


def example(name):
    (block,) = re.findall(r"::\n((?:\n|    .*)+)", docstring(name))
    return textwrap.dedent(block)


def split(source):
    """Compile the statements up to the last class or function, and those after it."""
    body = ast.parse(source).body
    kinds = ast.ClassDef | ast.FunctionDef
    end = max((at for at, each in enumerate(body, 1) if isinstance(each, kinds)), default=0)
    flags = ast.PyCF_ALLOW_TOP_LEVEL_AWAIT
    parts = (ast.Module(part, []) for part in (body[:end], body[end:]))
    return [compile(part, "<example>", "exec", flags, dont_inherit=True) for part in parts]


def needed_by(name):
    return [example(home) for cls, home in SHARED.items() if cls in example(name) and home != name]


def declare(name):
    """Return a module with the classes of an example, and the code that uses them."""
    source = example(name)
    assert "assert " in source
    module = types.ModuleType(f"docstring_{name.replace('.', '_')}")
    sys.modules[module.__name__] = module
    exec(IMPORTS, vars(module))
    with mock.patch.object(definitions, "register", _take_over):
        for each in (*needed_by(name), source):
            exec(split(each)[0], vars(module))
    return module, split(source)[1]


async def run(module, code):
    if coroutine := eval(code, vars(module)):
        await coroutine


@pytest.mark.parametrize("name", [*IN_A_WORLD, ROUTER])
def test_example_runs(name, expect_warning):
    expect_warning(WARNINGS.get(name, ""))
    module, code = declare(name)
    setup = module if "client" in example(name) else None
    with World(seed=1, nodes="a", setup=setup, one_host=True) as world:
        module.client = world.until_all_up().client("web")
        world.run(run(module, code), node="web")
        assert bool(world.failures) == (name == "ActorFailedError")


def test_example_of_sql_outbox_runs():
    async def deposit():
        with world.database("sqlite:app.db") as db:
            db.execute("BEGIN")
            await client.send_in(db, account.deposit.message(500))

    module, _ = declare("Entity")
    exec(example("SqlOutbox"), vars(module))
    with World(seed=1, nodes="a", setup=module.setup) as world:
        client = world.until_all_up().client("web")
        account = client.entities(module.Account)["ann"]
        world.run(deposit(), node="web")
        world.run_for(s=5)
        assert world.run(account.balance(), node="web") == 500


def test_example_of_world_runs(caplog):
    module, code = declare("testkit.World")
    exec(code, vars(module))
    assert module.world.now > 3600
    caplog.clear()  # the other members report the crash


@pytest.mark.slow
@pytest.mark.core
@pytest.mark.parametrize("name", MEMBERS)
async def test_example_of_a_member_runs(name, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    await run(*declare(name))
    assert (tmp_path / "bank.db").exists()


@pytest.mark.slow
@pytest.mark.core
async def test_example_of_blocking_client_runs(tmp_path):
    module, _ = declare("BlockingClient")
    settings = node.Settings(port=0, found=True, journal=f"sqlite:{tmp_path}/bank.db")
    async with node.embed(settings, setup=module) as system:
        account = system.entities(module.Account)["ann"]
        assert await account.balance() == 0
        source = example("BlockingClient").replace(
            "127.0.0.1:25520", system.cluster.self_id.address
        )
        await asyncio.to_thread(exec, source, vars(module))
        assert await account.balance() == 500


@pytest.mark.dev_extra
def test_examples_pass_a_type_checker(tmp_path):
    bodies = ["".join([*needed_by(name), example(name)]) for name in EXPLAINED]
    programs = [
        f"{IMPORTS}async def main(client: Client) -> None:\n{textwrap.indent(body, '    ')}"
        for body in bodies
    ]
    type_check(tmp_path, *programs)


def test_each_name_that_a_main_page_imports_has_an_example():
    text = page("README.md") + "".join(page(f"docs/{name}.md") for name in MAIN_PAGES)
    imported = ", ".join(re.findall(r"(?m)^from node import (.*)", text))
    # Message classes, and the rarer parts of feeds, have their examples in the manual.
    elsewhere = {"Actor", "ActorRef", "Ask", "message", "Joined", "MessageError", "Reset"}
    assert set(imported.split(", ")) - set(EXPLAINED) == elsewhere


def test_each_example_of_an_exported_name_is_run():
    assert {name for name in node.__all__ if "::\n" in docstring(name)} <= set(EXPLAINED)


def test_no_name_is_explained_through_the_low_level_api():
    older = re.compile("DurableActor|PersistentActor|EntityType|SingletonType|ActorRef")
    assert [name for name in EXPLAINED if older.search(docstring(name))] == []


def test_each_error_of_a_call_says_whether_it_took_effect():
    errors = {name for name in node.__all__ if name.endswith("Error")}
    verdict = re.compile(r"(may\s+have|has\s+not)\s+taken\s+effect")
    assert {name for name in errors if not verdict.search(docstring(name))} == NOT_OUTCOMES


def test_each_setting_is_described():
    (cls,) = ast.parse(inspect.getsource(node.Settings)).body
    fields = [pair for pair in itertools.pairwise(cls.body) if isinstance(pair[0], ast.AnnAssign)]
    described = [field.target.id for field, after in fields if isinstance(after, ast.Expr)]
    assert described == list(node.Settings.__dataclass_fields__)
