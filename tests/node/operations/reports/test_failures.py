"""Handler failures and store outages in the dashboard's document."""

import gc
import json
import weakref

import pytest

from node import (
    Actor,
    ActorFailedError,
    Ask,
    Entity,
    PersistentActor,
    Resume,
    Settings,
    command,
    message,
    on,
)
from node.operations.reports import failures
from node.testkit import World
from tests.node.operations.reports.viewers import LEASED, Viewer, Worker, by_name
from tests.support.marks import slow_after_first


@message("failures.divide")
class Divide(Ask[int]):
    by: int


class Payload:
    pass


class Divider(Actor):
    held = None

    def __init__(self, entity_id=""):
        pass

    @on(Divide)
    def divide(self, msg):
        local = Payload()
        Divider.held = weakref.ref(local)
        try:
            return 1 // msg.by
        except ZeroDivisionError as error:
            raise LookupError("top secret postgresql://ann:hunter2@db/shop") from error


class Ledger(PersistentActor[int]):
    def __init__(self):
        self.state = 0


class Person(Entity[None], name="failures-person", shard_count=4):
    @command
    def fail(self) -> None:
        raise LookupError("personal data")

    @command
    def forget(self) -> None:
        self.erase()


def divide(world, ref, node=0):
    with pytest.raises(ActorFailedError):
        world.run(ref.ask(Divide(0), 30), node=node)


def test_failures_of_all_members_are_added_up_without_their_text():
    def setup(system):
        system.cluster.sharding.start(type_name="divider", actor=Divider, shard_count=4)

    with World(seed=1, nodes="a b", setup=setup) as world:
        viewer = Viewer(world.until_all_up(), "a")
        assert viewer.read()["failures"] == []
        for number in range(37):
            divide(world, world.system("a").cluster.sharding.get("divider")[str(number)])
        state = viewer.read()
        (row,) = state["failures"]
        assert (row["actors"], row["during"]) == ("/sharding/divider", "Divide")
        assert (row["error"], row["repeats"], row["last_minute"]) == ("LookupError", 37, 37)
        assert row["examples"][0]["path"] == "/sharding/divider/36"
        assert sum(member["failures"] for member in state["members"]) == 37
        assert all(member["rates"]["failures"] > 0 for member in state["members"])
        assert "secret" not in json.dumps(state)
        (row,) = viewer.read(after_s=61)["failures"]
        assert (row["repeats"], row["last_minute"]) == (37, 0)


def test_an_entity_that_erases_itself_is_only_counted():
    with World(seed=1, nodes="a", setup=[Person]) as world:
        viewer = Viewer(world.until_all_up(), "a")
        people = world.system("a").entities(Person)
        for name in ("anna", "ann"):
            with pytest.raises(ActorFailedError):
                world.run(people[name].fail())
        for name, left in (("ann", ["/sharding/failures-person/anna"]), ("anna", [])):
            world.run(people[name].forget())
            (row,) = viewer.read()["failures"]
            assert (row["repeats"], [each["path"] for each in row["examples"]]) == (2, left)
            assert list(world.system("a").monitor.failures.by_path) == left


def failed_on(world, node):
    return [path.rpartition("/")[2] for path in world.system(node).monitor.failures.by_path]


@pytest.fixture
def moved():
    """The member a has hosted 8 entities, which failed there. Also gives those now on b."""
    settings = Settings(protection="none")
    with World(seed=1, nodes="a b", absent="b", setup=[Person], settings=settings) as world:
        people = world.until_all_up().system("a").entities(Person)
        for name in "12345678":
            with pytest.raises(ActorFailedError):
                world.run(people[name].fail())
        world.start("b")
        world.until_all_up().run_for(s=30)
        for name in "12345678":
            with pytest.raises(ActorFailedError):
                world.run(people[name].fail())
        assert sorted(failed_on(world, "a")) == list("12345678")
        yield world, failed_on(world, "b")


@pytest.mark.parametrize("eraser", ["itself", "a", "b"])
def test_earlier_hosts_forget_an_erased_entity(moved, eraser):
    """Covers I-1824."""
    world, (name, *others) = moved
    if eraser == "itself":
        world.run(world.system("a").entities(Person)[name].forget())
    else:
        world.run(world.system(eraser).journal.erase("failures-person", name), node=eraser)
    world.run_for(s=0.1)
    assert sorted(failed_on(world, "a")) == sorted(set("12345678") - {name})
    assert failed_on(world, "b") == others


@pytest.mark.parametrize("name", ["shop/ann", "100%"])
def test_an_erasure_finds_the_failure_of_a_stopped_entity_with_an_escaped_id(name):
    with World(seed=1, nodes="a", setup=lambda system: system.host(Person, idle_s=1)) as world:
        system = world.until_all_up().system("a")
        with pytest.raises(ActorFailedError):
            world.run(system.entities(Person)[name].fail())
        world.run_until(lambda: not system.journal._persistence.executors)
        assert len(failed_on(world, "a")) == 1
        world.run(system.journal.erase("failures-person", name))
        assert failed_on(world, "a") == []


@pytest.mark.parametrize("pending_max", [10, 0])
def test_a_member_that_was_cut_off_forgets_it_afterwards(moved, monkeypatch, pending_max):
    """Beyond the limit, it forgets all."""
    world, (name, *_) = moved
    monkeypatch.setattr("node.operations.reports.erasures.PENDING_MAX", pending_max)
    journal = world.system("b").journal
    world.partition("a | b")
    world.run(journal.erase("failures-person", name), node="b")
    world.run_for(s=45)
    assert name in failed_on(world, "a")
    world.heal_all()
    world.run_for(s=20)
    assert set(failed_on(world, "a")) == (set("12345678") - {name} if pending_max else set())


def test_traceback_has_the_cause_but_no_password_and_keeps_no_frame(caplog):
    caplog.set_level("CRITICAL")  # a captured record would keep the exception
    with World(seed=2) as world:
        divide(world, world.spawn(Divider, name="one", supervision=Resume()))
        text = world.system().monitor.failures.by_path["/user/one"].traceback()
        assert text.index("return 1 // msg.by") < text.index("LookupError: top secret")
        assert "hunter2" not in text
        gc.collect()
        assert Divider.held() is None


def test_oldest_failures_are_forgotten(monkeypatch):
    monkeypatch.setattr(failures, "ACTORS_MAX", 3)
    monkeypatch.setattr(failures, "KINDS_MAX", 2)
    with World(seed=3) as world:
        refs = {name: world.spawn(Divider, name=name) for name in "abcd"}
        for name in "abcad":
            divide(world, refs[name])
        kept = world.system().monitor.failures
        assert [(path, each.repeats) for path, each in kept.by_path.items()] == [
            ("/user/c", 1),
            ("/user/a", 2),
            ("/user/d", 1),
        ]
        assert (kept.count, len(kept.kinds)) == (5, 2)


def test_journal_outage_names_the_members_that_it_affects():
    def setup(system):
        system.cluster.singleton.start(type_name="ledger", actor=Ledger)

    with World(seed=4, nodes="a b", setup=setup) as world:
        viewer = Viewer(world.until_all_up(), "b")
        assert viewer.read(after_s=5)["stores"] == []
        world.journal_faults("a").unavailable = True
        (row,) = viewer.read(after_s=15)["stores"]
        assert (row["store"], row["members"]) == ("journal", [world["a"].address])
        world.journal_faults("a").unavailable = False
        assert viewer.read(after_s=15)["stores"] == []


@pytest.mark.parametrize("settings", slow_after_first([LEASED, Settings(store="sqlite:leases.db")]))
def test_lease_store_outage_is_shown_until_it_ends(settings):
    def setup(system):
        system.cluster.singleton.start(type_name="jobs", actor=Worker)

    with World(seed=5, nodes="a b", settings=settings, setup=setup) as world:
        viewer = Viewer(world.until_all_up(within_s=90), "b")
        assert viewer.read(after_s=5)["stores"] == []
        world.lease_store.down = True
        (row,) = viewer.read(after_s=20)["stores"]
        assert (row["store"], "leases.db" in row["problem"]) == ("lease_store", True)
        world.lease_store.heal()
        state = viewer.read(after_s=60)
        assert (state["stores"], by_name(state["members"])["a"]["reason"]) == ([], "up")
