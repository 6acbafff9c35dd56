"""`tenure migrate` and `tenure state` against a simulated cluster."""

import asyncio
import json
import shlex

import pytest

from node import ActorFailedError
from node.storage.state import rewriting
from node.testkit import World
from tests.node.operations.states.editor import StateEditor
from tests.node.persistence.tenants import CENTS, EUROS, IN_CENTS


@pytest.fixture
def site(request, tmp_path, monkeypatch, capsys):
    monkeypatch.setattr("node.cli.migrate.PAUSE_MAX_S", 0)
    with World(seed=1, nodes=getattr(request, "param", "a")) as world:
        made = StateEditor(world, tmp_path, monkeypatch, capsys)
        made.deploy(EUROS)
        made.call("ann", "open")
        yield made


in_a_cluster = pytest.mark.parametrize("site", ["a b c"], indirect=True)


@in_a_cluster
def test_migrate_rewrites_the_dormant_entities_without_starting_them(site, monkeypatch):
    monkeypatch.setattr("node.storage.state.stored_states.PAGE_STREAMS", 4)
    monkeypatch.setattr("node.cli.migrate.PROGRESS_EVERY_S", 0)
    for name in "0123456789":
        site.call(name, "open")
    site.call("odd", "open", "nameless")
    site.deploy(CENTS)
    site.call("ann", "show")
    heads = site.world.run(site.world.journal.streams("tenure", "migrated"))
    text = site.run("migrate", "migrated", "--dry-run", code=1)
    assert "11 of version 1, 1 of version 3; 10 can be migrated to version 3, 1 failed" in text
    assert site.world.run(site.world.journal.streams("tenure", "migrated")) == heads
    text = site.run("migrate", "migrated", code=1)
    assert "migrated/odd: the migration from_v1 raised ValueError" in text
    assert "8 read, 8 migrated" in text
    assert "1 of version 1, 11 of version 3; 0 migrated" in site.run("migrate", "migrated", code=1)
    assert site.call("ann", "show") == IN_CENTS
    assert site.app.starts == ["ann"]
    assert all(site.call(name, "show") == IN_CENTS for name in "0123456789")


@in_a_cluster
@pytest.mark.slow
@pytest.mark.parametrize("fault", ["none", "crash", "lost host"])
def test_migrate_races_with_callers_and_outlasts_another_member(site, fault):
    async def show(number):
        await asyncio.sleep(number * 0.01)
        return await tenants[str(number)].show()

    world = site.world
    for number in range(80):
        site.call(str(number), "open")
    site.deploy(CENTS)
    for name in "uvw":  # some shards have a home, and some have none
        site.call(name, "show")
    for name in "abc":
        world.journal_faults(name).delay_s = 0.03
    tenants = world.system().entities(site.app.T)
    calls = [world["a"].loop.create_task(show(number)) for number in range(0, 80, 2)]
    if fault != "none":
        world.timeline.at(world.now + 0.25, lambda: world.crash("c", silent=fault != "crash"))
    site.run("migrate", "migrated")
    world.run_until(lambda: all(each.done() for each in calls))
    assert [each.result() for each in calls] == [IN_CENTS] * 40
    assert {site.stored(str(number)) for number in range(80)} == {(2, 3)}
    assert world.failures == []


@in_a_cluster
@pytest.mark.slow
def test_nothing_is_written_in_the_new_version_before_the_deploy_has_finished(site):
    def same(old: site.app.Account) -> site.app.Account:
        return old

    site.world.leave("c")
    site.world.setup = type("New", (site.app.T,), {}, upgrades=[same])
    site.world.restart("c")
    site.world.until_all_up().run_for(s=3)
    assert "1 can be migrated to version 2" in site.run("migrate", "migrated", "--dry-run")
    assert "finish the deploy" in site.run("migrate", "migrated", code=1)
    site.set("ann", site.get("ann"))
    assert site.stored("ann")[1] == 1


@in_a_cluster
@pytest.mark.parametrize("is_running", [True, pytest.param(False, marks=pytest.mark.slow)])
def test_set_replaces_the_state_and_keeps_the_map_and_the_work(site, caplog, is_running):
    site.deploy(CENTS)
    if is_running:
        site.call("ann", "show")
    export = site.get("ann")
    assert export["state"] == {"name": "Ann", "email": "ann@example.com", "price": 1999}
    export["state"]["price"] = 5
    site.set("ann", export)
    assert site.call("ann", "show") == ["Ann", 5, IN_CENTS[2]]
    assert "an operator has replaced a state" in caplog.text
    assert "no longer has seq" in site.set("ann", export, code=1)
    site.world.skip(s=3610)
    assert site.call("ann", "show")[2]["feb"] == 5


@pytest.mark.slow
def test_a_repeated_page_waits_for_a_long_migration(site, monkeypatch):
    async def slow_plan(*arguments):
        plans.append(arguments)
        await asyncio.sleep(15)
        return await plan(*arguments)

    plan, plans = rewriting.plan, []
    monkeypatch.setattr(rewriting, "plan", slow_plan)
    site.deploy(CENTS)
    site.run("migrate", "migrated", "--timeout-s", "10")
    assert (len(plans), site.stored("ann")[1]) == (1, 3)


def test_a_state_whose_migration_fails_is_repaired_in_its_own_version(site):
    site.call("odd", "open", "nameless")
    site.deploy(CENTS)
    export = site.get("odd")
    assert export["version"] == 1
    assert "from_v1 raised" in export["problem"]
    assert "from_v1 raised" in site.set("odd", export, code=2)
    export["state"]["contact"] = "Ann ann@example.com"
    site.set("odd", export)
    assert site.call("odd", "show") == IN_CENTS


def test_an_entry_whose_migration_fails_is_named(site):
    site.deploy(CENTS.replace("euros * 100", "1 / (euros - 2.5)"))
    export = site.get("ann")
    assert "self.invoices['jan']" in export["problem"]
    assert "deploy a migration" in site.set("ann", export, code=1)


def test_a_damaged_state_is_replaced(site):
    seq, _ = site.stored("ann")
    site.world.journal.damage_event(site.name("ann"), seq)
    site.deploy(CENTS)
    with pytest.raises(ActorFailedError, match="tenure state set"):
        site.call("ann", "show")
    assert "1 failed" in site.run("migrate", "migrated", code=1)
    assert "`state` is missing" in site.set("ann", site.get("ann"), code=2)
    site.set("ann", {"name": "Ann", "email": "", "price": 7}, "--if-seq", str(seq))
    assert site.call("ann", "show") == ["Ann", 7, {"jan": 250}]


def test_refused_input_changes_and_fences_nothing(site):
    export = site.get("ann")
    state, head = export["state"], site.world.run(site.world.journal.head(site.name("ann")))
    for document, error in [
        (export | {"state": state | {"price": "19,99"}}, "state.price: expected a number"),
        (export | {"version": 2}, "this code only version 1"),
        (export | {"seq": "1"}, "`seq` must be"),
        (export | {"name": "migrated/bob"}, "it is the state of 'migrated/bob'"),
        (state, "--if-seq"),
        (b'{"a": 1, "a": 2}', "the key 'a' twice"),
        (b"\xff", "not valid JSON"),
    ]:
        assert error in site.set("ann", document, code=2)
    assert "no stored state" in site.set("bob", state, "--if-seq", "1", code=66)
    assert "pass migrated/ID" in site.run("state", "get", "migrated", code=2)
    assert "did you mean 'migrated'" in site.run("migrate", "migrate", code=66)
    assert "needs the token" in site.run("state", "get", "migrated/ann", code=1, token=False)
    assert "token" in site.set("ann", export, code=1, token=False)
    assert "token" in site.run("migrate", "migrated", code=1, token=False)
    assert site.world.run(site.world.journal.head(site.name("ann"))) == head
    site.set("ann", json.dumps(export, indent=2).replace("\n", "\r\n").encode("utf-16"))


@pytest.mark.slow
def test_an_inspection_shows_that_a_migration_would_add_an_existing_key(site):
    site.deploy(CENTS.replace("old.drafts", "{'jan': 1.0}"))
    assert "exists already" in site.run("inspect", "migrated/ann", code=1)


HOURS = """
from datetime import time

@dataclass
class Hours:
    label: str = ""
    opens: time | None = None
    shifts: dict[str, list[time]] = field(default_factory=dict)

class T(Entity[Hours], name="opening-hours"):
    @command
    def open(self) -> None:
        self.state.opens = time(8)

    @query
    def show(self) -> str:
        return f"{self.state.label} {self.state.opens}"
"""


def test_a_time_of_day_is_read_as_it_was_meant_or_refused(site):
    def edit(code, **fields):
        site.path.with_name("hours").write_text(json.dumps(state | fields))
        flags = str(site.path.with_name("hours")), "--if-seq", "1"
        return site.run("state", "set", "opening-hours/shop", *flags, code=code)

    state = {"label": "09.30", "opens": None, "shifts": {}}
    site.deploy(HOURS)
    site.call("shop", "open")
    assert "'09.30'" in edit(2, opens="09.30")
    assert "'09-15'" in edit(2, shifts={"early": ["06:00", "09-15"]})
    edit(0, opens="09:30")
    assert site.call("shop", "show") == "09.30 09:30:00"


def test_migrate_continues_where_its_report_says(site, monkeypatch):
    monkeypatch.setattr("node.storage.state.stored_states.PAGE_STREAMS", 2)
    monkeypatch.setattr("node.cli.migrate.PROGRESS_EVERY_S", 0)
    for name in ("ann b", "cy"):
        site.call(name, "open")
    site.deploy(CENTS)
    assert "pass --after='ann b'" in site.run("migrate", "migrated", "--dry-run")
    assert "found 1 of version 1; 1 migrated" in site.run("migrate", "migrated", "--after=ann b")
    assert "2 of version 1, 1 of version 3" in site.run("migrate", "migrated", "--dry-run")


def test_an_oversized_state_is_refused_before_it_is_converted(site, monkeypatch):
    export = site.get("ann")
    monkeypatch.delattr("node.storage.state.stored_states.packed_from_json")
    drafts = dict.fromkeys(map(str, range(110_000)), 0.5)
    large = export | {"state": export["state"] | {"drafts": drafts}}
    assert "exceeds the limit of 1048576 bytes" in site.set("ann", large, code=2)
    assert site.get("ann") == export


def test_the_hint_of_entities_continues_after_any_id(site):
    names = ["-x", "ann", "o'brien$(touch ran)", "zoe"]
    for name in names:
        site.call(name, "open")
    hint = []
    for name in names[:-1]:
        text = site.run("entities", "migrated", "--limit", "1", "--json", *hint)
        assert json.JSONDecoder().raw_decode(text)[0]["id"] == name
        hint = shlex.split(text.partition("may follow: pass ")[2])
        assert hint in (["--after", name], [f"--after={name}"])
