"""A member hosts a persistent type only if the journal admits it and its code reads the events."""

import random
import re

import pytest

from node import ActorFailedError, AskTimeoutError, Settings, message, on
from node.journal.store import Commit, Kind, Name
from node.persistence.hosting import deployment, event_samples
from node.persistence.hosting.catalog import Catalog
from node.storage.formats.records import encode_event
from tests.node.persistence.accounts import Balance, Deposit, Deposited, ask
from tests.scenarios.persistence.old_accounts import Old
from tests.support.sim_cluster import SimCluster

BLUE, GREEN = "postgresql://db:5432/blue", "postgresql://db:5432/green"


@message("health.rewarded")
class Rewarded:
    points: int


class New(Old):
    def apply(self, event: Deposited | Rewarded):
        self.state += getattr(event, "amount", 0)

    @on(Deposit)
    def deposit(self, command):
        self.persist(Deposited(command.amount), Rewarded(1))
        return self.state


class DiscoveredAccounts(SimCluster):
    """Members find each other through their lease store."""

    def __init__(self, nodes="a b", actor=Old, **options):
        self.actor = actor
        self.refs = {}
        common = {"lease": BLUE, "discovery": "lease", "seeds": ()}
        super().__init__(1, nodes, settings=Settings(), setup=self.set_up, common=common, **options)
        for name, own in self.changes.items():
            if own.get("discovery") == "seeds":
                own["seeds"] = (self[name].address,)

    def set_up(self, system):
        cluster = system.cluster
        many = cluster.sharding.start(type_name="account", actor=self.actor, shard_count=4)
        one = cluster.singleton.start(type_name="account", actor=Old)
        self.refs[system.settings.name] = {"": one} | {key: many[key] for key in "123"}

    def until_up(self):
        """Unlike `until_all_up`, this allows several clusters."""
        self.run_for(s=0.1)
        settled = ("up", "this member hosts no")
        return self.run_until(
            lambda: all(self.why(node.name).startswith(settled) for node in self.running),
            within_s=60,
        )

    def ask(self, node, entity_id, command):
        self.until_up()
        return ask(self, self.refs[node][entity_id], command, node, timeout_s=10)

    def ready(self, s=3.0):
        self.until_up()
        self.run_for(s=s)
        return "".join(node.name for node in self.running if node.system.ready()[0])

    def why(self, node):
        return self.system(node).ready()[1]

    def replace(self, node):
        self.leave(node)
        self.start(node)

    def adopt(self, store, replaces=None, node="a"):
        catalog = Catalog(self.journal, "tenure", random.Random(1))
        self.run(deployment.adopt(catalog, store, replaces), node=node)

    def store(self, entity_id, *events):
        """Write as release 0.2 does, without a sample."""
        name = Name("tenure", "account", entity_id.encode())
        (head,) = self.run(self.journal.claim([name]), node="a")
        commit = Commit(head.id, head.epoch, head.version, head.seq, events)
        self.run(self.journal.append([commit]), node="a")


@pytest.mark.parametrize("green", [{"lease": GREEN}, {"lease": None, "discovery": "seeds"}])
def test_a_second_deployment_is_refused_even_while_the_first_is_stopped(green):
    with DiscoveredAccounts(changes={"b": green}, absent="b") as world:
        assert world.ask("a", "1", Deposit(1)) == 1
        world.start("b")
        assert world.ready() == "a"
        assert f"whose lease store is {BLUE}" in world.why("b")
        assert world.ask("a", "1", Deposit(1)) == 2
        assert not world.system("a").counters()["journal: fenced"]
        world.leave("a")
        with pytest.raises(AskTimeoutError, match="journal adopt"):
            world.ask("b", "1", Deposit(1))


def test_a_refused_deployment_starts_no_cluster_until_it_adopts_the_journal():
    with DiscoveredAccounts(changes={"b": {"lease": GREEN}}, absent="b") as world:
        assert world.ask("a", "1", Deposit(1)) == 1
        world.leave("a")
        world.start("b")
        assert world.ready(s=20) == ""
        assert world.system("b").cluster.view is None
        world.adopt(GREEN, node="b")
        assert world.ready() == "b"
        assert world.ask("b", "1", Deposit(1)) == 2


def test_one_of_two_simultaneous_deployments_is_admitted_and_an_operator_moves_the_journal():
    with DiscoveredAccounts(changes={"b": {"lease": GREEN}}) as world:
        for name in "ab":
            world.journal_faults(name).delay_s = 0.05
        winner = world.ready(s=5)
        loser, store = {"a": ("b", GREEN), "b": ("a", BLUE)}[winner]
        stores = {loser: store, winner: ({BLUE, GREEN} - {store}).pop()}
        assert [world.ask(winner, key, Deposit(1)) for key in ("", "1")] == [1, 1]
        for total, (new, old) in enumerate([(loser, winner), (winner, loser)], 2):
            world.adopt(stores[new])
            assert world.ready(s=7) == new
            assert not world.system(old).journal_state()["actors"]
            assert [world.ask(new, key, Deposit(1)) for key in ("", "1")] == [total, total]


@pytest.mark.parametrize(
    ("stores", "is_admitted"),
    [
        ([None, BLUE], True),
        (["etcd://a:1,b:1/p", "etcd://b:1,c:1/p", "etcd://c:1,d:1/p", "etcd://a:1/p"], True),
        (["etcd://a:1/p", "etcd://a:1/other"], False),
    ],
)
def test_a_lease_store_may_be_added_and_etcd_endpoints_may_change(stores, is_admitted):
    own = {"lease": stores[0], "discovery": "seeds"}
    with DiscoveredAccounts(changes={"a": own}, absent="b") as world:
        for store in stores[1:]:
            assert world.ready() == "a"
            own["lease"] = store
            world.replace("a")
        assert world.ready() == "a" * is_admitted


def test_a_store_that_moves_with_the_journal_keeps_its_name():
    name = deployment.store_name
    assert name(BLUE, BLUE) == name(GREEN, GREEN) != name(GREEN, BLUE)
    assert name("sqlite:///a/l", "sqlite:///a/j") == name("sqlite:///b/l", "sqlite:///b/j")
    assert name("sqlite:///a/l", "sqlite:///a/j") != name("sqlite:///b/l", "sqlite:///a/j")


@pytest.mark.slow
def test_the_steps_in_the_message_replace_a_lost_journal_without_stopping_the_cluster():
    with DiscoveredAccounts("a b c", absent="c") as world:
        world.ask("a", "1", Deposit(5))
        cluster_id = world.system("a").cluster.view.cluster_id
        world.journal.delete()
        world._journals.clear()
        world.run_for(s=2)
        world.start("c")
        assert world.ready() == ""
        (lost,) = {re.search(r"adopt --replaces (\S+)", world.why(name))[1] for name in "abc"}
        world.adopt(BLUE, "another-journal")
        world.replace("c")
        assert world.ready() == ""
        world.adopt(BLUE, lost)
        for name, ready in (("a", "a"), ("b", "ab"), ("c", "abc")):
            world.replace(name)
            assert world.ready() == ready
        assert world.ask("c", "1", Deposit(1)) == 1
        assert world.system("a").cluster.view.cluster_id == cluster_id


def test_an_adopted_journal_yields_while_members_host_with_the_old_one():
    with DiscoveredAccounts(changes={"b": {"journal": "sqlite:new.db"}}, absent="b") as world:
        world.ask("a", "1", Deposit(5))
        catalog = Catalog(world._journal_at("sqlite:new.db"), "tenure", random.Random(1))
        in_use = world.run(world.journal.identity(), node="a")
        world.run(deployment.adopt(catalog, BLUE, in_use), node="a")
        world.start("b")
        assert world.ready() == "a"
        assert "adopt" not in world.why("b")


def test_a_rollback_past_a_new_event_class_is_never_ready_and_fails_no_ask(monkeypatch, caplog):
    monkeypatch.setattr(event_samples, "SEARCH_PAGES_MAX", 0)  # as in a very long journal
    with DiscoveredAccounts(actor=New, absent="b") as world:
        world.ask("a", "", Deposit(1))
        assert [world.ask("a", key, Deposit(1)) for key in "123"] == [1, 1, 1]
        world.actor, world.journal_faults("b").delay_s = Old, 0.5
        world.start("b")
        world.run_for(s=0.01)
        for _ in range(160):
            world.run_for(s=0.05)
            assert not world.system("b").ready()[0]
        assert "event 2 of tenure/account/1 is a 'health.rewarded'" in world.why("b")
        assert caplog.text.count("cannot read stored events") == 1
        assert [world.ask("b", key, Deposit(1)) for key in "123"] == [2, 2, 2]


@pytest.mark.parametrize(
    "change",
    [
        "unknown class",
        *(pytest.param(each, marks=pytest.mark.slow) for each in ("not accepted", "other fields")),
    ],
)
def test_events_of_release_0_2_are_checked_and_the_override_limits_the_failure(change):
    kind, data = encode_event(Rewarded(1))[0]
    names = {"unknown class": "health.removed", "other fields": "bank.deposited"}
    with DiscoveredAccounts("a b", absent="b") as world:
        world.until_up()
        world.store("1", encode_event(Deposited(1))[0])
        world.store("2", (Kind(names.get(change, kind.name), kind.shape), data))
        world.replace("a")
        assert world.ready() == ""
        assert "--allow-unreadable-events" in world.why("a")
        assert world.ask("a", "", Deposit(1)) == 1  # the singleton of that name has its own events
        world.changes["b"] = {"allow_unreadable_events": True}
        world.start("b")
        assert world.ready() == "b"
        assert world.ask("a", "1", Balance()) == 1
        with pytest.raises(ActorFailedError, match="RecoveryError"):
            world.ask("a", "2", Balance())


def test_a_member_becomes_ready_once_the_last_unreadable_stream_is_erased():
    with DiscoveredAccounts("a", actor=New) as world:
        for key in "12":
            world.ask("a", key, Deposit(1))
        world.actor = Old
        world.replace("a")
        for key in "12":
            assert world.ready(s=7) == ""
            assert f"tenure/account/{key} " in world.why("a")
            world.run(world.system("a").journal.erase("account", key), node="a")
        assert world.ready(s=7) == "a"
        assert world.ask("a", "1", Deposit(3)) == 3


def test_damaged_streams_and_records_never_make_a_member_unready():
    with DiscoveredAccounts("a") as world:
        for key in "12":
            world.ask("a", key, Deposit(1))
        world.store("3", (Kind("health.garbled", b"\xc1"), b"\xc1"))
        world.run_for(s=1)
        for streams in ([("account", b"1")], [("", b"admission"), ("", b"entities/account")]):
            for stream in streams:
                head = world.run(world.journal.head(Name("tenure", *stream)), node="a")
                world.journal.damage_event(head.name, head.seq)
            world.replace("a")
            assert world.ready() == "a"
            assert world.ask("a", "2", Balance()) == 1
