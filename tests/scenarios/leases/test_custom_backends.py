"""Singletons and coordinators under custom backends, `Lease` subclasses and a world's store."""

import asyncio
import json

import pytest

from lease import Lease, LeaseSettings
from node import Actor, Ask, Settings, SettingsError, message, on
from node.testkit import World

TTL_S = 10.0
RETRY_S = 2.0


@message("custom_lease.work")
class Work(Ask[str]):
    sleep_s: float = 0.0


class Worker(Actor):
    def __init__(self, log, node, stop_s=0.0):
        self.log, self.node, self.stop_s = log, node, stop_s

    def pre_start(self):
        self.log("start", self.node)

    @on(Work)
    async def work(self, msg):
        await asyncio.sleep(msg.sleep_s)
        self.log("work", self.node)
        return self.node

    async def post_stop(self, reason):
        if self.stop_s:
            await asyncio.sleep(self.stop_s)
        self.log("stop", self.node)


class Backend:
    """A lock that expires by the world's clock and never calls `on_lost` by itself."""

    def __init__(self, rig, node):
        self.rig, self.node = rig, node
        self.handlers, self.timer = [], None

    def __len__(self):
        return 0  # a falsy backend must not be mistaken for "no lease"

    async def acquire(self):
        self.rig.log("acquire", self.node)
        if self.rig.owner not in (None, self.node) and self.rig.world.now < self.rig.expires_at:
            return False
        self.rig.owner, self.rig.expires_at = self.node, self.rig.world.now + TTL_S
        self._renew()
        return True

    def _renew(self):
        if self.timer is not None:
            self.timer.cancel()
        if Backend.check_alive(self):
            self.rig.expires_at = self.rig.world.now + TTL_S
            self.timer = asyncio.get_running_loop().call_later(TTL_S / 3, self._renew)

    def release(self):
        self.rig.log("release", self.node)
        if self.rig.owner == self.node:
            self.rig.owner = None

    def check_alive(self):
        return self.rig.owner == self.node and self.rig.world.now < self.rig.expires_at

    def on_lost(self, handler):
        self.handlers.append(handler)
        return lambda: self.handlers.remove(handler)


class Rig:
    def __init__(self, make=Backend, nodes="a", stop_s=0.0, **settings):
        self.make, self.stop_s = make, stop_s
        self.owner, self.expires_at = None, 0.0
        self.events, self.refs, self.backends = [], {}, {}
        settings.setdefault("protection", "none")  # so that only the backend guards it
        settings = Settings(acquire_retry_interval_s=RETRY_S, **settings)
        self.world = World(seed=1, nodes=nodes, setup=self.setup, settings=settings)

    def __enter__(self):
        self.world.__enter__().until_all_up()
        return self

    def __exit__(self, *error):
        return self.world.__exit__(*error)

    def setup(self, system):
        node = system.settings.name
        lease = self.backends[node] = self.make(self, node)
        self.refs[node] = system.cluster.singleton.start(
            type_name="w", actor=Worker, args=(self.log, node, self.stop_s), lease=lease
        )

    def log(self, what, node):
        self.events.append((what, node, self.world.now))

    def times(self, what, node="a"):
        return [at for *event, at in self.events if event == [what, node]]

    def ask(self, node="a"):
        return self.world.run(self.refs[node].ask(Work(), timeout_s=90), node=node, within_s=100)


def test_backend_is_released_after_termination_when_its_host_leaves():
    with Rig(nodes="a b", stop_s=1.0) as rig:
        assert rig.ask("b") == "a"
        (row,) = json.loads(json.dumps(rig.world.system("a").leases.state(), allow_nan=False))
        assert (row["held_by_us"], row["token"], row["valid_for_s"]) == (True, None, None)
        rig.world.leave("a")
        assert rig.ask("b") == "b"
        assert rig.times("stop")[0] <= rig.times("release")[0] <= rig.times("start", "b")[0]
        assert rig.backends["a"].handlers == []


def test_partition_leaves_one_instance_without_downing():
    with Rig(nodes="a b") as rig:
        rig.ask()
        rig.world.partition("a | b")
        rig.world.run_for(s=40)
        assert len(rig.times("acquire", "b")) > 2
        assert rig.times("start", "b") == []


def test_no_step_runs_after_a_pause_although_on_lost_never_fires():
    with Rig(nodes="a b") as rig:
        rig.ask()
        for sleep_s in (1.0, 0.0, 0.0):
            rig.world["a"].call(rig.refs["a"].tell, Work(sleep_s))
        rig.world.run_for(s=0.5)
        rig.world.pause("a", s=30)
        rig.world.run_for(s=35)
        (taken_at,) = rig.times("start", "b")
        assert max(rig.times("work")) < taken_at
        assert len(rig.times("stop")) == 1


def test_host_without_contact_gives_the_backend_up():
    with Rig(nodes="a b c", protection="downing") as rig:
        rig.ask()
        rig.world.run_for(s=10)
        rig.world.partition("a | b c")
        rig.world.run_for(s=40)
        successor = rig.ask("b")
        assert successor != "a"
        assert rig.times("stop")[0] <= rig.times("start", successor)[0]


def raises():
    raise ConnectionError("down")


async def coroutine():
    return True


@pytest.mark.parametrize("fault", ["on_lost", lambda: False, lambda: None, raises, coroutine])
def test_any_loss_stops_then_releases_then_waits_for_the_retry_interval(fault):
    with Rig(stop_s=1.0) as rig:
        rig.ask()
        backend = rig.backends["a"]
        if fault == "on_lost":
            backend.handlers[0]()
        else:
            backend.check_alive = fault
        rig.world["a"].call(rig.refs["a"].tell, Work())
        rig.world.run_for(s=0.2)
        vars(backend).pop("check_alive", None)
        rig.world.run_for(s=5)
        (stopped_at,), (released_at,) = rig.times("stop"), rig.times("release")
        assert stopped_at <= released_at
        assert rig.times("acquire")[1] == pytest.approx(stopped_at + RETRY_S, abs=0.05)
        assert not [at for at in rig.times("work")[1:] if at < rig.times("start")[1]]
        assert rig.ask() == "a"


@pytest.mark.parametrize("fault", ["raises", "hangs", "is cancelled", "lies"])
def test_failing_acquire_starts_nothing_and_is_retried(fault):
    class Failing(Backend):
        is_broken = True

        async def acquire(self):
            if not self.is_broken:
                return await super().acquire()
            self.rig.log("failed", self.node)
            if fault == "hangs":
                await asyncio.Event().wait()
            if fault == "lies":
                return True
            raise ConnectionError if fault == "raises" else asyncio.CancelledError

    with Rig(Failing) as rig:
        rig.world.run_for(s=40)
        assert 2 <= len(rig.times("failed")) <= 40
        assert rig.times("start") == []
        rig.backends["a"].is_broken = False
        assert rig.ask() == "a"


def test_acquire_that_succeeds_after_it_was_abandoned_is_released():
    class Stubborn(Backend):
        async def acquire(self):
            try:
                await asyncio.sleep(10)
            except asyncio.CancelledError:
                await asyncio.sleep(5)
            return await super().acquire()

    with Rig(Stubborn) as rig:
        rig.world.run_for(s=2)
        rig.world["a"].call(rig.world.system("a").cluster.singleton.stop, type_name="w")
        rig.world.run_for(s=10)
        assert rig.times("acquire")
        assert (rig.owner, rig.times("start")) == (None, [])


@pytest.mark.parametrize("hangs", [False, True])
def test_failed_release_is_repeated(hangs):
    class Failing(Backend):
        async def release(self):
            if self.rig.times("failed"):
                return super().release()
            self.rig.log("failed", self.node)
            return await asyncio.Event().wait() if hangs else raises()

    with Rig(Failing, nodes="a b") as rig:
        rig.ask()
        rig.world["a"].call(rig.world.system("a").cluster.singleton.stop, type_name="w")
        rig.world.run_for(s=1)
        assert rig.ask("b") == "b"


class Logged(Lease):
    def __init__(self, rig, node):
        clock = rig.world[node].loop.time
        settings = LeaseSettings(name="job", owner=node, ttl_s=TTL_S)
        store = rig.world.lease_store.door(node)
        super().__init__(store, settings, clock=clock, wall_clock=clock, nonce=node)
        self.rig = rig

    async def acquire(self):
        self.rig.log("acquire", self.settings.owner)
        return await super().acquire()


def test_subclass_keeps_token_deadline_and_takeover_time():
    with Rig(Logged, nodes="a b c", protection="downing+lease", lease="sqlite:unused.db") as rig:
        rig.world.run_for(s=3 * TTL_S)
        assert rig.ask() == "a"
        assert len(rig.times("acquire")) == len(rig.times("start")) == 1
        (row,) = rig.world.system("a").leases.state()
        assert row["token"] == str(rig.backends["a"].token)
        assert 0 < row["valid_for_s"] < TTL_S
        expires_at = rig.world.now + row["valid_for_s"] + TTL_S / 6
        rig.world.crash("a")
        rig.world.run_for(s=2 * TTL_S)
        assert expires_at <= rig.times("start", rig.ask("b"))[0] < expires_at + 0.3


def test_retry_interval_of_a_built_in_lease_counts_from_termination():
    with Rig(lambda rig, node: True, stop_s=1.5, lease="sqlite:unused.db") as rig:
        rig.ask()
        rig.world.lease_store.delete("tenure/singleton/w")
        rig.world.run_for(s=15)
        assert rig.times("start")[1] == pytest.approx(rig.times("stop")[0] + RETRY_S, abs=0.05)


@pytest.mark.slow
def test_store_outage_in_a_world_is_repeatable_and_touches_no_file(tmp_path):
    def play():
        settings = {"protection": "downing+lease", "lease": f"sqlite:{tmp_path}/leases.db"}
        with Rig(lambda rig, node: None, nodes="a b c", **settings) as rig:
            rig.ask()
            rig.world.lease_store.down = True
            rig.world.run_for(s=60)
            assert [event[0] for event in rig.events] == ["start", "work", "stop"]
            rig.world.lease_store.heal()
            assert rig.ask("c") == "a"
            return list(rig.events)

    assert play() == play()
    assert list(tmp_path.iterdir()) == []


class Entity(Actor):
    def __init__(self, entity_id=""):
        self.entity_id = entity_id

    @on(Work)
    def work(self, msg):
        return "done"


def test_coordinator_allocates_only_while_its_backend_is_held():
    class Sharded(Rig):
        def setup(self, system):
            self.owner, self.expires_at = "other", 20.0
            self.entities = system.cluster.sharding.start(
                type_name="e", actor=Entity, lease=Backend(self, "a")
            )

    with Sharded() as rig:
        world = rig.world
        asked = rig.entities["x"].ask(Work(), timeout_s=60)
        assert world.run(asked, within_s=60) == "done"
        assert world.now >= 20
        rig.owner, rig.expires_at = "other", world.now + 10
        asked = rig.entities["y"].ask(Work(), timeout_s=60)
        freed_at = rig.expires_at
        assert world.run(asked, within_s=60) == "done"
        assert world.now >= freed_at


class AsyncCheck(Backend):
    async def check_alive(self):
        return True


@pytest.mark.parametrize(
    ("make", "says"),
    [
        (lambda rig: asyncio.Lock(), "Lock has no check_alive, on_lost"),
        (lambda rig: Backend, "pass an instance"),
        (lambda rig: AsyncCheck(rig, "a"), "check_alive is async"),
        (lambda rig: rig.backends["a"], "already guards 'w'"),
    ],
)
def test_unusable_backend_is_refused_at_start(make, says):
    with Rig() as rig, pytest.raises(SettingsError, match=says):
        rig.world["a"].call(
            rig.world.system("a").cluster.singleton.start,
            type_name="other",
            actor=Entity,
            lease=make(rig),
        )


@pytest.mark.parametrize("result", [None, 1, "no"])
def test_acquire_that_returns_no_bool_is_reported_once_and_released(result, caplog):
    class Careless(Backend):
        async def acquire(self):
            await super().acquire()
            return result

    with Rig(Careless) as rig:
        rig.world.run_for(s=20)
        assert (rig.times("start"), rig.owner) == ([], None)
        assert len(rig.times("release")) == len(rig.times("acquire")) > 1
        assert "Careless.acquire returned" in rig.world.system().leases.state()[0]["explain"]
    assert caplog.messages.count("a custom lease backend's acquire did not return a bool") == 1
