"""The examples of docs/projections.md run, and its limits are those of the code."""

import sqlite3

import pytest

from node import DurableMap, Entity, command
from node.services.projections import api, runner
from node.testkit import World
from tests.docs.pages import block, load, markers, page, type_check

PAGE = "docs/projections.md"
MARKERS = ("balances", "world", "maps")


@pytest.fixture(scope="module")
def program():
    return load(PAGE, *MARKERS)


def test_every_example_is_covered():
    assert tuple(markers(PAGE, "python")) == MARKERS


def test_the_read_model_continues_after_a_restart_and_follows_an_erasure(program):
    def rows():
        world.run(world.system().cluster.projections.get("balances").caught_up())
        return world.database("sqlite:view.db").execute("SELECT * FROM balances").fetchall()

    with World(1, "a", setup=program) as world:
        for total in (100, 200):
            world.run(world.until_all_up().system().entities(program.Account)["ann"].deposit(100))
            assert rows() == [("ann", total)]
            world.restart("a")
        world.run(world.until_all_up().system().journal.erase("account", "ann"))
        assert rows() == []


def test_the_test_passes(program):
    program.test_a_deposit_reaches_the_read_model()


def test_the_stated_limits_are_those_of_the_code():
    text = " ".join(page(PAGE).split())
    assert f"after {runner.RETRY_S:g} s at first and {runner.RETRY_MAX_S:g} s at most" in text
    assert f"{api.PAGE_SIZE_MAX:,} (`page_size=` can lower it)" in text


@pytest.mark.slow
def test_the_examples_pass_a_strict_type_check(tmp_path):
    type_check(tmp_path, "\n".join(block(PAGE, name) for name in MARKERS))


def caught_up(world, name):
    world.run(world.system().cluster.projections.get(name).caught_up())


def test_a_map_is_copied(program):
    class Pad(Entity[None], name="docs-pad"):
        notes = DurableMap[int, str]()

        @command
        def replace(self, notes: dict[int, str]) -> None:
            for key in set(self.notes) - set(notes):
                del self.notes[key]
            self.notes.update(notes)

    def create(database):
        database.execute("CREATE TABLE notes (id, key, text, PRIMARY KEY (id, key))")

    def setup(system):
        system.host(Pad)
        options = {"handler": program.copy_notes, "reset": create, "store": "sqlite:view.db"}
        system.cluster.projections.start(name="notes", source=Pad, maps=True, **options)

    with World(1, "a", setup=setup) as world:
        pad = world.until_all_up().system().entities(Pad)["x"]
        for notes in {1: "a", 2: "b"}, {2: "c", 3: "d"}, {3: "d"}, {}:
            world.run(pad.replace(notes))
            caught_up(world, "notes")
            rows = world.database("sqlite:view.db").execute("SELECT key, text FROM notes")
            assert dict(rows.fetchall()) == notes


@pytest.mark.skipif(sqlite3.sqlite_version_info < (3, 38), reason="the index uses ->>")
def test_the_unique_index_refuses_the_second_tenant(expect_warning):
    expect_warning("a table cannot follow an entity")

    class Tenant(Entity[dict[str, str]], name="docs-domain"):
        @command
        def choose(self, domain: str) -> None:
            self.state["domain"] = domain

    with World(1, "a", setup=lambda system: system.host(Tenant, table="tenants")) as world:
        caught_up(world.until_all_up(), "table.tenants")
        world.database().execute(
            "CREATE UNIQUE INDEX one_tenant_per_domain ON tenants ((state ->> 'domain'))"
        )
        for name in ("first", "second"):
            world.run(world.system().entities(Tenant)[name].choose("example.com"))
            world.run_for(s=3)
        ((name, error),) = world.database().execute(
            "SELECT id, error FROM tenants WHERE error IS NOT NULL"
        )
    assert name == "second"
    assert "one_tenant_per_domain" in error


@pytest.mark.skipif(sqlite3.sqlite_version_info < (3, 38), reason="the query uses ->>")
def test_the_query_finds_the_large_balances(program):
    def setup(system):
        system.host(program.Account, table="accounts")

    with World(1, "a", setup=setup) as world:
        accounts = world.until_all_up().system().entities(program.Account)
        for name, cents in ("ann", 1000), ("bob", 20):
            world.run(accounts[name].deposit(cents))
        caught_up(world, "table.accounts")
        assert world.database().execute(block(PAGE, "query")).fetchall() == [("ann",)]
