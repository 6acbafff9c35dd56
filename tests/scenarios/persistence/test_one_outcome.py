"""Once a caller has a definite outcome, no copy of its ask takes effect."""

import asyncio
from dataclasses import replace

import pytest

from node import (
    Actor,
    ActorFailedError,
    HostLostError,
    Pool,
    Resume,
    RoundRobin,
    Router,
    Settings,
    on,
)
from node.actors.calls.pending_call import ask_with_retries
from node.testkit import World
from tests.node.persistence.accounts import ask, start
from tests.scenarios.persistence.wallets import (
    Busy,
    Change,
    Changed,
    Funds,
    NoFundsError,
    Poison,
    Remind,
    Wallet,
)
from tests.support.marks import slow_after_first
from tests.support.sim_cluster import SimCluster


class Purse(Actor):
    """A wallet without a journal."""

    def __init__(self, _name, world):
        self.state, self.world = Funds(), world

    def persist(self, event):
        self.state.cents = max(0, self.state.cents + event.cents)

    busy, change = Wallet.busy, Wallet.change


class Teller(Wallet):
    """Persists, and passes a change on without its key, so the recipient has no receipt."""

    def pre_start(self):
        self.vault = self.context.spawn(
            Wallet, "", self.world, persistence_id=self.context.path[1:]
        )

    @on(Change)
    def change(self, msg):
        self.persist(Changed(0))
        self.context.forward(self.vault, replace(msg, key=None))


class Wallets(SimCluster):
    def __init__(self, size=3, actor=Wallet, **options):
        settings = Settings(protection="downing")
        roles = {"common": {"roles": ("host",)}, "changes": {"a": {"roles": ()}}}
        super().__init__(1, size, settings=settings, setup=self.set_up, **roles)
        self.actor, self.options = actor, {"role": "host", **options}
        self.refs, self.handled, self.ended = {}, [], []
        self.end, self.is_fixed = self.crash, False

    def set_up(self, system):
        name, cluster = system.settings.name, system.cluster
        one = cluster.singleton.start(
            type_name="one", actor=self.actor, args=("", self), **self.options
        )
        many = cluster.sharding.start(
            type_name="many", actor=self.actor, args=(self,), shard_count=1, **self.options
        )
        self.refs[name] = {"singleton": one, "entity": many["1"]}

    def end_here(self):
        self.ended.append(self.here().name)
        self.after(0.0, self.end, self.here().name)

    def begin(self, kind):
        """Start the actor, and return its host, a member that hosts nothing and that one's ref."""
        self.until_all_up()
        ref = self.refs["a"][kind]
        assert ask(self, ref, Change(0), timeout_s=30) == 0
        host = next(n.name for n in self.running if n.system.runtime.cell_at(ref.path, 0))
        return host, "a", ref

    def runs_of(self, key):
        return sum(msg.key == key for msg in self.handled)


kinds = pytest.mark.parametrize("kind", ["singleton", "entity"])
DECLINED = {
    "refuse": NoFundsError,
    "fail": NoFundsError,
    "raise": ActorFailedError,
    "persist, raise": ActorFailedError,
    "wrong reply": ActorFailedError,
}


@pytest.mark.parametrize("how", slow_after_first(DECLINED))
def test_the_copy_of_a_declined_ask_is_declined_and_a_new_call_runs_again(how):
    with Wallets() as world:
        _, caller, ref = world.begin("entity")
        world[caller].call(ref.tell, Busy(3))
        withdrawal = start(world, ref, Change(-100, "w", how), caller, 30)
        world.run_for(s=0.5)
        assert ask(world, ref, Change(150), caller, 30) == 150
        world.run_for(s=5)
        assert isinstance(withdrawal.exception(), DECLINED[how])
        assert (ask(world, ref, Change(0), caller), world.runs_of("w")) == (150, 1)
        assert ask(world, ref, Change(-100, "w", how), caller) == 50


@pytest.mark.parametrize("actor", [Purse, Teller])
@pytest.mark.parametrize("how", ["refuse", "raise"])
def test_copies_share_an_outcome_that_has_no_receipt(actor, how):
    with Wallets(2, actor, supervision=Resume()) as world:
        _, caller, ref = world.begin("entity")
        world[caller].call(ref.tell, Busy(3))
        changes = Change(-100, "w", how), Change(150, "d")
        withdrawal, deposit = (start(world, ref, each, caller, 30) for each in changes)
        world.run_for(s=5)
        assert isinstance(withdrawal.exception(), DECLINED[how])
        assert (deposit.result(), ask(world, ref, Change(0), caller)) == (150, 150)
        assert ask(world, ref, Change(-100, "w2", how), caller) == 50


def test_a_router_gives_a_copy_to_the_routee_that_has_the_first():
    class Slow(Actor):
        async def receive(self, message):
            world.handled.append(message)
            await asyncio.sleep(3)
            return 1

    with World(1, 2).until_all_up() as world:
        world.handled = []
        pool = world.spawn(Router, Pool(Slow, count=2), RoundRobin(), node="b")
        assert ask(world, world.system("a").resolve(pool.address), Change(1, "k")) == 1
        world.run_for(s=5)
        assert len(world.handled) == 1


def test_a_keyed_ask_that_is_forwarded_back_is_handled_again():
    class Bouncing(Actor):
        def receive(self, message):
            if not route:
                return 7
            return self.context.forward(systems[self.here].resolve(route.pop()))

        def pre_start(self):
            self.here = world.here().name

    with World(1, 2).until_all_up() as world:
        near, far = (world.spawn(Bouncing, node=name) for name in "ab")
        systems = {name: world.system(name) for name in "ab"}
        route = [far.address, near.address, far.address]
        assert ask(world, near, Change(1, "k")) == 7


@kinds
def test_a_refusal_whose_reply_is_lost_in_a_crash_is_repeated_by_the_successor(kind):
    with Wallets() as world:
        host, caller, ref = world.begin(kind)
        faults = world.journal_faults(host)
        faults.only, faults.reply_delay_s = "append", 0.3
        world[caller].call(ref.tell, Change(0))  # the next two share the commit after this one
        world.run_for(s=0.1)
        withdrawal = start(world, ref, Change(-100, "w"), caller, 60)
        start(world, ref, Change(150), caller)
        world.run_for(s=0.4)
        world.crash(host, silent=True)
        world.run_until(withdrawal.done)
        assert isinstance(withdrawal.exception(), NoFundsError)
        assert (ask(world, ref, Change(0), caller), world.runs_of("w")) == (150, 1)


def test_a_call_that_names_an_earlier_request_shares_its_outcome():
    with Wallets() as world:
        _, caller, ref = world.begin("entity")
        runtime = world.system(caller).runtime

        def call(key):
            asking = ask_with_retries(runtime, ref, Change(-100, key), 5.0, bytes(16))
            return world.run(asking, node=caller)

        with pytest.raises(NoFundsError):
            call("w")
        assert ask(world, ref, Change(250), caller) == 250
        assert ask(world, ref, Change(-100, "w"), caller) == 150
        with pytest.raises(NoFundsError):
            call("w")
        assert call("another key") == 50


def test_a_copy_that_finds_the_mailbox_full_does_not_fail_an_ask_that_is_queued():
    with Wallets(mailbox_max=1) as world:
        _, caller, ref = world.begin("singleton")
        world[caller].call(ref.tell, Busy(3))
        world.run_for(s=0.1)
        assert ask(world, ref, Change(5, "d"), caller) == 5


@kinds
def test_an_ask_that_never_left_is_routed_to_the_successor(kind):
    with Wallets() as world:
        host, caller, ref = world.begin(kind)
        lost = world.system(host).cluster.self_id
        world.crash(host, silent=True)
        world[caller].call(world[caller].transport.close_data_link, lost)
        asks = []
        for _ in range(60):  # some are in the link's queue when the member is downed
            asks.append(start(world, ref, Change(1), caller, 60))
            world.run_for(s=0.25)
        world.run_until(lambda: all(each.done() for each in asks))
        assert sorted(each.result() for each in asks) == list(range(1, 61))


@pytest.mark.slow
@kinds
@pytest.mark.parametrize("how", ["crash", pytest.param("block", marks=pytest.mark.slow)])
def test_an_ask_that_ends_its_hosts_ends_two(kind, how):
    with Wallets(5) as world:
        _, caller, ref = world.begin(kind)
        if how == "block":
            world.end = lambda name: world.pause(name, s=25)
        asking = start(world, ref, Poison("p"), caller, 300)
        world.run_until(asking.done, within_s=100)
        world.run_for(s=30)
        assert isinstance(asking.exception(), HostLostError)
        assert len(world.ended) == 2
        assert all(world[name].address in str(asking.exception()) for name in world.ended)
        assert ask(world, ref, Change(1, "next"), caller, 30) == 1


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["entity", pytest.param("singleton", marks=pytest.mark.slow)])
def test_a_reminder_that_ends_its_hosts_is_postponed_and_reported(kind, caplog):
    with Wallets(4) as world:
        _, caller, ref = world.begin(kind)
        ask(world, ref, Remind(), caller)
        world.run_for(s=100)
        assert len(world.ended) == 2
        (record,) = [each for each in caplog.records if "is postponed" in each.msg]
        assert (record.key, record.members_lost, record.delay_s) == ("report", 2, 120)
        assert ask(world, ref, Change(0), caller) == 0
        world.is_fixed = True
        world.run_for(s=60)
        assert ask(world, ref, Change(0), caller) == 1
