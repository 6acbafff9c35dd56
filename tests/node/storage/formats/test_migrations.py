"""`upgrades=`: each entity is converted once, and no release reads a version that it lacks."""

import asyncio
import logging
import typing
from collections.abc import Sequence
from typing import Self

import pytest

from node import ActorFailedError, Ask, DurableActor, DurableMap, Settings, message, on
from node.storage.formats.state_forms import form_of
from node.testkit import World, WorldError
from tests.node.persistence.tenants import CENTS, EUROS, IN_CENTS, Releases
from tests.support.marks import slow_after_first

LIST = "[from_v1, DurableMap.upgrade(to_cents)]"


@pytest.fixture
def releases(tmp_path, caplog):
    caplog.set_level(logging.CRITICAL)
    with World(seed=1, nodes="a") as world:
        made = Releases(world, tmp_path)
        made.deploy(EUROS)
        made.call("ann", "open")
        yield made


def test_state_and_map_are_converted_in_one_commit_and_once(releases):
    seq, _ = releases.stored("ann")
    for _ in range(2):
        releases.deploy(CENTS)
        assert releases.call("ann", "show") == IN_CENTS
        assert releases.stored("ann") == (seq + 1, 3)
    releases.world.skip(s=3610)
    assert releases.call("ann", "show")[2]["feb"] == 1999


def test_a_later_migration_of_the_same_type_meets_every_earlier_version(releases):
    releases.call("dormant", "open")
    releases.deploy(CENTS)
    releases.call("ann", "show")
    double = "def double(old: int) -> int: return 2 * old\n"
    releases.deploy(double + CENTS.replace(LIST, f"{LIST} + [DurableMap.upgrade(double)]"))
    for name in ("ann", "dormant"):
        assert releases.call(name, "show")[2] == {"d0": 100, "jan": 500}


def test_moved_entries_skip_the_conversions_that_precede_their_move(releases):
    """The map's entries are converted first, and `from_v1` then adds entries in cents."""
    source = CENTS.replace(LIST, "[DurableMap.upgrade(to_cents), from_v1]")
    source = source.replace("dict[str, float]]:", "dict[str, int]]:")
    releases.deploy(source.replace(", old.drafts", ", {'fee': 250}"))
    assert releases.call("ann", "show")[2] == {"fee": 250, "jan": 250}


def test_a_reader_gets_the_migrated_state_of_a_dormant_entity(releases):
    releases.deploy(CENTS)
    page = releases.world.run(releases.world.system().journal.read("migrated"))
    assert page.entries[-1].event.state == releases.app.Account("Ann", "ann@example.com", 1999)
    assert releases.stored("ann")[1] == 1


@pytest.mark.slow
def test_a_dict_that_fills_the_state_moves_into_the_map(releases):
    releases.call("big", "open", "a b", 65_000)
    releases.deploy(CENTS)
    assert len(releases.call("big", "show")[2]) == 65_001


@pytest.mark.parametrize(
    ("old", "new", "error"),
    [
        ("old.contact.split()", "old.contact", "from_v1 raised ValueError"),
        ("euros * 100", "1 / (euros - 2.5)", "to_cents raised ZeroDivisionError"),
        ("to_cents(old.price)", "old.price", "result of its migration cannot be stored"),
        (", old.drafts", "", "must return the state and a dict"),
        ("old.drafts", "{'jan': 1.0}", "exists already"),
        ("old.drafts", "{1: 1.0}", "invalid key 1"),
    ],
)
def test_a_failing_migration_is_reported_and_changes_nothing(releases, old, new, error):
    before = releases.call("ann", "show")
    releases.deploy(CENTS.replace(old, new))
    with pytest.raises(ActorFailedError, match=error):
        releases.call("ann", "show")
    assert error in releases.world.failures[-1].text
    assert releases.call("other", "show") == ["", 0, {}]
    releases.deploy(EUROS)
    assert releases.call("ann", "show") == before


@pytest.mark.parametrize("limit", ["START_BYTES_MAX", "ENTRIES_MAX", "COMMIT_BYTES_MAX"])
def test_a_migration_beyond_a_limit_changes_nothing(releases, monkeypatch, limit):
    monkeypatch.setattr(f"node.storage.state.rewriting.{limit}", 1)
    releases.deploy(CENTS)
    with pytest.raises(ActorFailedError, match=r"more than 1 |exceed 1 |limit is 1;"):
        releases.call("ann", "show")
    assert releases.stored("ann")[1] == 1


@pytest.mark.slow
def test_rollback_ends_with_the_first_entity_that_is_stored(releases):
    for source in (CENTS, EUROS, CENTS):
        releases.deploy(source)
    releases.call("ann", "show")
    with pytest.raises(WorldError, match="it has version 3, and this code only version 1"):
        releases.deploy(EUROS)


@pytest.mark.slow
def test_migrations_can_be_removed_once_no_entity_needs_them(releases):
    without = CENTS.replace(LIST, "[None, None]")
    with pytest.raises(WorldError, match="version 1, whose migration was removed"):
        releases.deploy(without)
    for source in (CENTS, without):
        releases.deploy(source)
        assert releases.call("ann", "show") == IN_CENTS


@pytest.mark.parametrize(
    ("old", "new", "error"),
    (
        [
            (LIST, "[from_v1, to_cents]", "to_cents returns int, but version 3 is .*Account"),
            (LIST, "from_v1", "must be a list"),
            (LIST, "[lambda old: old]", "needs one parameter and annotations"),
            (LIST, "[from_v1, None]", "only the oldest"),
            ("def from_v1", "async def from_v1", "not a plain function"),
            ("old: AccountV1", "old: 'Missing'", "cannot resolve"),
            ("price: float = 0.0", "price: str = ''", "AccountV1.price.*needs upgrades="),
            ("Entity[Account]", "Entity", "needs a declared state type"),
        ]
    ),
)
@pytest.mark.slow
def test_wrong_declarations_make_the_release_unready(releases, old, new, error):
    with pytest.raises(WorldError, match=error):
        releases.deploy(CENTS.replace(old, new))


@pytest.mark.parametrize(
    ("returned", "state", "adds"),
    [
        (tuple[None, dict[str, int]], None, True),
        (tuple[Self, dict], int, True),
        (tuple[int, dict[str, int]], tuple[int, dict[str, int]], False),
        (typing.List[str], list[str], False),  # noqa: UP006
        (list, Sequence[str], False),
        (int, int | None, False),
        (Self, int, False),
    ],
)
def test_other_spellings_of_a_type_are_accepted(returned, state, adds):
    def convert(old: int) -> returned:
        raise NotImplementedError

    class Holder(DurableActor[state], upgrades=[convert]):
        entries = DurableMap[str, int]()

    assert form_of(Holder).upgrades.steps[0].adds_entries == adds


# Rolling deploys. Both versions store an int, so only the version tells them apart.


@message("migrations.pay", idempotency_key="key")
class Pay(Ask[int]):
    key: str


class Euros(DurableActor[int]):
    unit = 1

    @on(Pay)
    def pay(self, _request):
        self.state += self.unit
        return self.state // self.unit


def times_100(old: int) -> int:
    return old * 100


class Cents(Euros, upgrades=[times_100]):
    unit = 100


def hosting(actor):
    def setup(system):
        system.cluster.sharding.start(type_name="purse", actor=actor, shard_count=6)
        system.cluster.singleton.start(type_name="till", actor=actor)

    return setup


def replace(world, name, actor, end=World.leave):
    end(world, name)
    world.setup = hosting(actor)
    world.restart(name)
    world.until_all_up(within_s=90).run_for(s=3)


@pytest.mark.parametrize("protection", slow_after_first(["downing", "none"]))
@pytest.mark.parametrize("course", ["deploy", "rollback", "crash"])
def test_no_call_fails_during_a_rolling_deploy(protection, course, caplog):
    async def pay(ref):
        for count in range(1, 10_000):
            assert await ref.ask(Pay(str(count)), 60) == count
            if is_over:
                return
            await asyncio.sleep(0.2)

    async def load():
        purses = client.entities("purse")
        await asyncio.gather(pay(client.singleton("till")), *(pay(purses[n]) for n in "uvwxyz"))

    caplog.set_level(logging.CRITICAL)
    is_over, settings = False, Settings(protection=protection)
    with World(seed=1, nodes="a b c", setup=hosting(Euros), settings=settings) as world:
        client = world.until_all_up().client("web")
        task = world["web"].loop.create_task(load())
        world.run_for(s=3)
        if course == "deploy":
            world.deploy(hosting(Cents), rolling=True)
        else:
            for name in "ca":
                replace(world, name, Cents)
            assert world.system("a").ready()[0]
            assert set(world.system("a").journal_state()["waiting"]) == {"purse", "till"}
            if course == "rollback":
                world.deploy(hosting(Euros), rolling=True)
            else:
                replace(world, "b", Cents, World.crash)
        is_over = True
        world.run_until(task.done)
        task.result()
        assert world.failures == []
        assert not any(world.system(name).journal_state()["waiting"] for name in "abc")


@pytest.mark.slow
def test_old_code_that_joins_later_hosts_nothing_and_becomes_unready(caplog):
    caplog.set_level(logging.CRITICAL)
    with World(seed=1, nodes="a b", setup=hosting(Cents)) as world:
        replace(world.until_all_up(), "b", Euros)
        assert world.system("b").ready()[0]
        purses = world.client("web").entities("purse")
        assert {world.run(purses[n].ask(Pay("1"), 60), node="web") for n in "uvwxyz"} == {1}
        assert world.system("b").journal_state()["actors"] == 0
        world.run_for(s=12)
        assert "it has version 2" in world.system("b").ready()[1]


def test_new_code_waits_for_an_unreachable_member_that_may_still_host_the_old(caplog):
    caplog.set_level(logging.CRITICAL)
    settings = Settings(protection="downing")
    with World(seed=1, nodes="a b c", setup=hosting(Euros), settings=settings) as world:
        for name in "ca":
            replace(world.until_all_up(), name, Cents)
        world.partition("a c | b")
        world.run_until(lambda: world.views()["a"].unreachable)
        world.run_for(s=0.5)
        assert world.views()["a"].unreachable, "b is not downed yet"
        assert set(world.system("a").journal_state()["waiting"]) == {"purse", "till"}
        world.run_until(lambda: not world.system("a").journal_state()["waiting"])
