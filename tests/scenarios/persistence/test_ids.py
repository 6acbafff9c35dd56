"""`ids()` lists the stored entities of a type from members, actors and clients."""

import asyncio
import dataclasses

import pytest

from node import Actor, ActorSystem, BlockingClient, JournalError, JournalUnavailableError, Settings
from node.placement.entities import id_pages
from node.testkit import World
from tests.node.persistence.accounts import Account, Balance, Deposit, Remind, RunAsync

IDS = ["0", "1", "10", "a/b", "z%2F", "é"]


class Plain(Actor):
    def __init__(self, entity_id):
        pass


class Bank(World):
    """The member `c` does not host accounts, and has another journal."""

    def __init__(self):
        settings = Settings(protection="downing", roles=("bank",))
        super().__init__(1, "a b c", settings=settings, setup=self.set_up)
        self.accounts = {}

    def settings_of(self, where):
        settings = super().settings_of(where)
        is_other = settings.name == "c"
        return dataclasses.replace(settings, roles=(), journal="memory:") if is_other else settings

    def set_up(self, system):
        start = system.cluster.sharding.start
        start(type_name="plain", actor=Plain, shard_count=2, role="bank")
        self.accounts[system.settings.name] = start(
            type_name="account", actor=Account, shard_count=4, role="bank", idle_s=1.0
        )

    def ask(self, entity_id, command):
        return self.run(self.accounts["b"][entity_id].ask(command, 30), node="b")


async def listed(entities, **options):
    return [each async for each in entities.ids(**options)]


@pytest.fixture
def bank(monkeypatch):
    monkeypatch.setattr(id_pages, "PAGE_STREAMS", 3)
    monkeypatch.setattr(id_pages, "PAGE_BYTES", 3)
    with Bank().until_all_up() as world:
        for each in IDS:
            world.ask(each, Deposit(1))
        yield world


def test_only_ids_with_events_are_listed_and_none_is_started(bank):
    for number in range(7):  # more than two pages
        bank.ask(f"only-read-{number}", Balance())
    bank.ask("reminded", Remind("r", 1e6))
    for each in ("erased", "1"):
        bank.ask(each, Deposit(1))
        bank.run(bank.system("a").journal.erase("account", each))
    bank.run_for(s=5)
    bank.ask("1", Deposit(1))
    bank.run_for(s=5)
    everywhere = {**bank.accounts, "web": bank.client("web").entities("account")}
    for name, accounts in everywhere.items():
        assert bank.run(listed(accounts), node=name) == IDS
        assert bank.run(listed(accounts, after="10"), node=name) == IDS[3:]
    assert [bank.system(name).journal_state()["actors"] for name in "ab"] == [0, 0]


def test_a_listing_continues_through_a_crash_and_an_outage(bank):
    ids = bank.accounts["c"].ids()
    first = bank.run(listed_once(ids), node="c")
    bank.crash("a")
    bank.journal_faults("b").lost_requests = 5

    async def rest():
        return [each async for each in ids]

    assert [first, *bank.run(rest(), node="c", within_s=90)] == IDS


async def listed_once(ids):
    return await anext(ids)


def test_errors_say_why_there_is_no_list(bank):
    plain = bank["c"].call(bank.system("c").cluster.sharding.get, "plain")
    with pytest.raises(JournalError, match="Plain stores nothing"):
        bank.run(listed(plain), node="c")
    for options in ({"after": 7}, {"after": "\ud800"}, {"timeout_s": 0}):
        with pytest.raises(ValueError, match=next(iter(options))):
            bank.run(listed(bank.accounts["a"], **options))
    bank.journal_faults("a").unavailable = True
    with pytest.raises(JournalUnavailableError, match=r"'account' within 2 s.*cannot be reached"):
        bank.run(listed(bank.accounts["a"], timeout_s=2))


def test_a_persistent_handler_can_list(bank):
    lister = bank.spawn(Account, persistence_id="lister", node="a")
    assert bank.run(lister.ask(RunAsync(lambda _: listed(bank.accounts["a"])))) == IDS


async def test_a_blocking_client_iterates(monkeypatch):
    monkeypatch.setattr(id_pages, "PAGE_STREAMS", 4)
    async with ActorSystem(port=0, found=True, journal="memory:") as system:
        accounts = system.cluster.sharding.start(type_name="account", actor=Account, shard_count=2)
        for each in IDS:
            await accounts[each].ask(Deposit(1), 60)

        def call():
            seeds = [system.cluster.self_id.address]
            with BlockingClient(seeds=seeds, connect_timeout_s=60) as client:
                return list(client.entities("account").ids(timeout_s=60))

        assert await asyncio.to_thread(call) == IDS
