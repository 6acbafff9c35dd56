"""Persistent singletons and entities through crashes, moves, partitions and wrong journals."""

import dataclasses
import zlib

import pytest

from node import ActorFailedError, Ask, AskTimeoutError, AuthorityLostError, Settings, message, on
from node.journal.errors import JournalError
from node.journal.store import Commit, Name, Reminder
from node.storage.formats.records import encode_reminder
from node.testkit import World
from tests.node.persistence.accounts import (
    Account,
    Balance,
    Deposit,
    Deposited,
    GetState,
    Pay,
    Remind,
    Ring,
    ask,
    start,
    stored,
)
from tests.support.marks import slow_after_first

LEVELS = {
    "none": Settings(protection="none"),
    "downing": Settings(protection="downing"),
    "lease": Settings(protection="downing+lease", lease="sqlite:leases.db"),
}


class Bank(World):
    """Three members with persistent actors. Those in `own` use a journal of their own."""

    def __init__(self, level="downing", seed=1, own="", **options):
        super().__init__(seed, 3, settings=LEVELS[level], setup=self.set_up, **options)
        self.own, self.logs, self.refs = own, {}, {}

    def settings_of(self, where):
        settings = super().settings_of(where)
        is_own = settings.name in self.own
        return dataclasses.replace(settings, journal="memory:") if is_own else settings

    def set_up(self, system):
        name, cluster = system.settings.name, system.cluster
        log = self.logs.setdefault(name, [])
        one = cluster.singleton.start(type_name="bank", actor=Account, args=("", log))
        many = cluster.sharding.start(
            type_name="account", actor=Account, args=(log,), shard_count=6, idle_s=5.0
        )
        self.refs[name] = {"singleton": one, "entity": many["1"], "many": many}

    def ask(self, node, kind, command, **options):
        return ask(self, self.refs[node][kind], command, node, **options)

    def host_of(self, kind):
        path = self.refs[self.running[0].name][kind].path
        return next(n.name for n in self.running if n.system.runtime.cell_at(path, 0))

    def other_than(self, name):
        return next(node.name for node in self.running if node.name != name)

    def events(self, kind):
        names = ("bank", "") if kind == "singleton" else ("account", "1")
        return stored(self, *names, node=self.running[0].name)


kinds = pytest.mark.parametrize("kind", ["singleton", "entity"])


@kinds
@pytest.mark.parametrize("level", slow_after_first(LEVELS))
@pytest.mark.parametrize("is_stored", slow_after_first([False, True]))
def test_a_keyed_ask_takes_effect_once_across_a_crash(kind, level, is_stored):
    with Bank(level).until_all_up() as world:
        assert world.ask("a", kind, Deposit(5)) == 5
        host = world.host_of(kind)
        client, faults = world.other_than(host), world.journal_faults(host)
        faults.delay_s, faults.reply_delay_s = (0.0, 1.0) if is_stored else (1.0, 0.0)
        paying = start(world, world.refs[client][kind], Pay("a", 2), client, timeout_s=60)
        world.run_for(s=0.5)  # the commit is in flight
        assert (paying.done(), len(world.events(kind))) == (False, 1 + is_stored)
        world.crash(host, silent=True)
        world.run_until(paying.done, within_s=60)
        assert (paying.result(), len(world.events(kind))) == (7, 2)


@kinds
def test_a_graceful_leave_loses_no_reply(kind):
    with Bank().until_all_up() as world:
        world.ask("a", kind, Balance())
        host = world.host_of(kind)
        client = world.other_than(host)
        world.journal_faults(host).delay_s = 0.3
        asks = [start(world, world.refs[client][kind], Deposit(1), client) for _ in range(20)]
        world.run_for(s=0.01)
        assert world.leave(host).exit_code == 0
        assert [each.result() for each in asks] == list(range(1, 21))
        assert world.ask(client, kind, Balance()) == 20


@kinds
def test_a_member_leaves_in_time_while_the_journal_is_unavailable(kind):
    with Bank().until_all_up() as world:
        world.ask("a", kind, Pay("used", 1))
        host = world.host_of(kind)
        client = world.other_than(host)
        world.journal_faults(host).unavailable = True
        # The first waits for its commit, the second for its receipt, and the third in the mailbox.
        paying, repeated, unkeyed = (
            start(world, world.refs[client][kind], command, client, timeout_s=60)
            for command in (Pay("a", 1), Pay("used", 1), Deposit(1))
        )
        world.run_for(s=0.1)
        assert world.leave(host).exit_code == 0
        assert ({paying.result(), unkeyed.result()}, repeated.result()) == ({2, 3}, 1)


@kinds
def test_two_instances_in_a_split_brain_share_one_history(kind):
    with Bank("none").until_all_up() as world:
        world.ask("a", kind, Deposit(1))
        old = world.host_of(kind)
        new = world.other_than(old)
        world.partition(f"{old} | {' '.join(n.name for n in world.running if n.name != old)}")
        assert world.ask(new, kind, Pay("a", 1), timeout_s=60) == 2
        if kind == "singleton":  # the idle entity has been passivated by now
            with pytest.raises(AuthorityLostError):
                world.ask(old, kind, Balance())
        for number in range(3, 9):
            assert world.ask((old, new)[number % 2], kind, Pay(str(number), 1)) == number
        assert len(world.events(kind)) == 8


@pytest.mark.slow
def test_reminders_wake_passivated_entities_wherever_their_shards_are():
    with Bank().until_all_up() as world:
        for number in range(12):
            ask(world, world.refs["a"]["many"][str(number)], Remind(str(number), 60.0), "a")
        world.run_for(s=20.0)
        assert not any(n.system.cluster.sharding.state()[0]["entities_here"] for n in world.running)
        world.crash("b", silent=True)
        world.run_for(s=43.0)
        rung = [key for log in world.logs.values() for what, key in log if what == "ring"]
        assert sorted(map(int, rung)) == list(range(12))


def test_a_reminder_set_by_a_vanished_twin_still_fires():
    with Bank("none").until_all_up() as world:
        world.ask("a", "singleton", Deposit(1))
        old = world.host_of("singleton")
        new = world.other_than(old)
        others = [node.name for node in world.running if node.name != old]
        world.partition(f"{old} | {' '.join(others)}")
        world.ask(new, "singleton", Remind("a", 5.0), timeout_s=60)
        world.crash(others, silent=True)
        world.run_for(s=8.0)
        assert ("ring", "a") in world.logs[old]
        assert world.ask(old, "singleton", GetState()).rings == 1


@pytest.mark.parametrize("own", slow_after_first(["a", "c", "abc"]))
@pytest.mark.parametrize("seed", slow_after_first([1, 2, 3]))
def test_only_one_journal_is_ever_used(own, seed):
    with Bank("none", seed, own).until_all_up() as world:
        for number in range(6):
            ask(world, world.refs["b"]["many"][str(number)], Deposit(1), "b")
        assert world.ask("c", "singleton", Deposit(1)) == 1
        ready = {node.name: node.system.ready() for node in world.running}
        hosts = [name for name, (is_ready, _) in ready.items() if is_ready]
        assert len({name in own and name for name in hosts}) == 1
        excluded = [name for name in ready if name not in hosts]
        assert all("uses the journal with id" in ready[name][1] for name in excluded)
        for name in hosts:
            world.leave(name)
        with pytest.raises(AskTimeoutError, match="hosts no persistent actors"):
            world.ask(excluded[0], "singleton", Balance(), timeout_s=30)
        assert [world.logs[name] for name in excluded] == [[]] * len(excluded)


def test_a_newcomer_with_another_journal_does_not_disturb_the_cluster():
    with Bank(own="c", absent="c").until_all_up() as world:
        world.ask("a", "entity", Deposit(1)), world.ask("a", "singleton", Deposit(1))
        world.start("c")
        world.until_all_up().run_for(s=3.0)
        assert [node.system.ready()[0] for node in world.running] == [True, True, False]
        assert [world.ask("c", kind, Balance()) for kind in ("singleton", "entity")] == [1, 1]
        assert world.logs["c"] == []


def test_a_member_hosts_once_its_journal_becomes_available():
    with Bank() as world:
        for name in "abc":
            world.journal_faults(name).unavailable = True
        world.until_all_up()
        with pytest.raises(AskTimeoutError, match="the journal is failing"):
            world.ask("a", "entity", Balance())
        for name in "abc":
            world.journal_faults(name).unavailable = False
        assert [world.ask("a", kind, Deposit(1)) for kind in ("singleton", "entity")] == [1, 1]


def test_a_replaced_journal_is_never_continued():
    with Bank().until_all_up() as world:
        world.ask("a", "singleton", Deposit(1))
        world.journal.delete()
        world.run_for(s=10.0)
        assert not any(node.system.ready()[0] for node in world.running)
        assert not any(node.system.runtime.actor_count for node in world.running)


def test_excluded_members_keep_a_restarted_one_from_taking_over():
    with Bank("none", own="bc").until_all_up() as world:
        world.ask("a", "singleton", Deposit(5))
        world.leave("a"), world.leave("b")
        world.start("b")
        world.until_all_up()
        with pytest.raises(AskTimeoutError, match="hosts no persistent actors"):
            world.ask("b", "singleton", Balance())
        world.start("a")
        assert world.ask("b", "singleton", Balance(), timeout_s=30) == 5


def test_a_member_without_the_role_needs_no_journal():
    class WithRoles(Bank):
        def settings_of(self, where):
            settings = super().settings_of(where)
            return dataclasses.replace(settings, roles=() if settings.name == "a" else ("back",))

        def set_up(self, system):
            one = system.cluster.singleton.start(type_name="bank", actor=Account, role="back")
            many = system.cluster.sharding.start(type_name="account", actor=Account, role="back")
            self.refs[system.settings.name] = {"singleton": one, "entity": many["1"]}

    with WithRoles(own="a").until_all_up() as world:
        assert [world.ask("a", kind, Deposit(1)) for kind in ("singleton", "entity")] == [1, 1]
        assert world.system("a").journal_state() is None
        journal = world.system("a").journal
        for call in (lambda: journal.erase("account", "1"), lambda: journal.read("account")):
            with pytest.raises(JournalError, match="the cluster uses the journal with id"):
                world.run(call(), node="a")


@message("bank.untyped")
class Untyped(Ask[object]):
    pass


def test_a_reply_that_cannot_be_sent_fails_before_its_commit():
    class Careless(Account):
        @on(Untyped)
        def untyped(self, _command):
            self.persist(Deposited(1))
            return self.state

    with World(1, 2).until_all_up() as world:
        world.spawn(Careless, name="x", persistence_id="account/1", node="b")
        remote = world.system("a").resolve(f"{world['b'].address}/user/x")
        with pytest.raises(ActorFailedError, match="Ledger"):
            ask(world, remote, Untyped(), "a")
        assert ask(world, remote, Balance(), "a") == 0


def test_daemons_run_the_reminders_that_another_writer_set():
    log = []

    def set_up(system):
        sharding = system.cluster.sharding
        sharding.start_daemons(type_name="account", actor=Account, args=(log,), count=6)

    with World(1, 3, setup=set_up).until_all_up() as world:
        world.run_for(s=20.0)
        for key in "012345":
            (head,) = world.run(world.journal.claim([Name("tenure", "account", key.encode())]))
            due = {b"k": Reminder(*encode_reminder(Ring(key), None), 1.0, zlib.crc32(key.encode()))}
            commit = Commit(head.id, head.epoch, head.version, head.seq, reminders=due)
            world.run(world.journal.append([commit]))
        world.run_for(s=5.0)
        assert sorted(key for what, key in log if what == "ring") == list("012345")


@pytest.mark.parametrize("lost", slow_after_first(["a", "b", "abc"]))
def test_reminders_fire_without_any_message_after_members_are_lost(lost):
    with Bank("none", one_host=True).until_all_up() as world:
        for number in range(12):
            ask(world, world.refs["a"]["many"][str(number)], Remind(str(number), 30.0), "a")
        world.crash(list(lost))
        world.run_for(s=1.0)
        world.start(list(lost) if lost == "abc" else [])
        world.run_for(s=45.0)
        rung = [key for log in world.logs.values() for what, key in log if what == "ring"]
        assert sorted(map(int, rung)) == list(range(12))


def test_a_member_that_never_reached_its_journal_is_not_ready():
    with Bank() as world:
        world.journal_faults("c").unavailable = True
        world.until_all_up().run_for(s=3.0)
        world.journal_faults("b").unavailable = True
        world.run_for(s=3.0)
        assert [node.system.ready()[0] for node in world.running] == [True, True, False]
