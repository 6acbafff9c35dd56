"""The table of the manual's section on threads. A test reads the signals as a thread would."""

import asyncio
import contextlib
import gc
import weakref
from dataclasses import dataclass

import pytest

from node import Actor, AuthorityLost, Entity, Restart, Run, Settings, Singleton, command, job
from node.testkit import World
from tests.docs.pages import section
from tests.support.marks import slow_after_first_row

LEASED = "downing+lease"
LEVELS = (LEASED, "downing", "none")
ALL = {"held", "check", "remaining_s"}
LEASE_SETTINGS = Settings(protection=LEASED, lease="sqlite:leases.db")


@dataclass
class Started:
    path: str
    node: object
    authority: object
    token: int | None
    run: Run | None = None

    def permissions(self):
        """The signals of authority that let a thread go on."""
        found = {"held": self.authority.held, "remaining_s": self.authority.remaining_s() > 0}
        with contextlib.suppress(AuthorityLost):
            self.authority.check()
            found["check"] = True
        return {name for name, permits in found.items() if permits}


def declare(base, name, *, stands_in=False, **options):
    class Worker(base[int], name=f"signals.{name}", **options):
        stand_in = stands_in
        __transient__ = ("started",)

        def __init__(self, *args):
            self.trial = args[-1]

        def pre_start(self):
            self.started = self.trial.start(self.context)

        async def post_stop(self, reason):
            await asyncio.sleep(self.trial.stop_s)

        @command
        def begin(self) -> None:
            self.work.start("work")

        @command
        async def wake(self, for_s: float = 0.0) -> None:
            await asyncio.sleep(for_s)
            self.state += 1

        @command
        def rest(self) -> None:
            self.context.passivate()

        @command
        def fail(self) -> None:
            self.context.create_task(self.poll(), supervised=True)

        async def poll(self):
            raise ConnectionError

        @job(stand_in=stands_in, drain_s=0.5)
        async def work(self, run: Run) -> None:
            self.started.run = run
            self.trial.sample_runs()
            await run.step("long", asyncio.sleep, 1000)

    return Worker


One = declare(Singleton, "one")
Many = declare(Entity, "many", shard_count=4)
Covered = declare(Singleton, "covered", stands_in=True)


class Trial:
    """Plays one event, and notes which signals of a replaced instance have said "go on"."""

    def __init__(self, world):
        self.world = world
        self.instances = []
        self.stale = set()
        self.has_stale_run = False
        self.stop_s = 0.0

    def start(self, context):
        authority = context.authority
        self.instances.append(Started(context.path, self.world.here(), authority, authority.token))
        self.sample_authority()
        return self.instances[-1]

    def replaced(self, *, with_run=False):
        instances = [each for each in self.instances if each.run or not with_run]
        latest = {each.path: each for each in instances}
        return [each for each in instances if each is not latest[each.path]]

    def sample_authority(self):
        for each in self.replaced():
            self.stale |= each.permissions()
            if each.authority.token not in (None, each.token):
                self.stale.add("token")

    def sample_runs(self):
        self.has_stale_run |= not all(
            each.run.is_cancelled for each in self.replaced(with_run=True)
        )

    def host(self, cls, names="abc", **options):
        world = self.world
        for name in names:
            world[name].call(world.system(name).host, cls, self, **options)
        world.run_for(s=5)

    def begin(self, cls, names="abc", **options):
        self.host(cls, names, **options)
        client = self.world.client("web")
        if cls is Many:
            targets = [client.entities(cls)[str(number)] for number in range(8)]
        else:
            targets = [client.singleton(cls)]
        for each in targets:
            self.world.run(each.begin(), node="web")
        self.world.run_for(s=2)
        assert all(each.permissions() == ALL for each in self.instances)
        assert not any(each.run.is_cancelled for each in self.instances)
        return targets[0]

    def send(self, call, node="web"):
        async def ignoring_failure():
            with contextlib.suppress(Exception):
                await call()

        self.world[node].call(asyncio.ensure_future, ignoring_failure())

    # Events

    def move(self):
        self.begin(One)
        singleton = self.world.system("b").cluster.singleton
        self.send(lambda: singleton.move(type_name="signals.one", to=self.world["b"].address), "b")

    def hung_stop(self):
        self.stop_s = 1000.0
        self.move()

    def rebalance(self):
        self.begin(Many, "a")
        self.host(Many, "b")

    def passivation(self):
        target = self.begin(Many)
        self.world.run(target.rest(), node="web")
        self.send(target.wake)

    def leave(self):
        self.begin(One)
        self.world.leave("a")

    def partition(self, cls=One):
        self.begin(cls)
        self.world.partition("a | b c")

    def partition_of_entities(self):
        self.partition(Many)

    def lost_lease(self):
        self.begin(One)
        self.world.lease_store.cut_off.add("a")

    def regained_lease(self):
        self.begin(One, "a")
        self.world.lease_store.down = True
        self.world.after(18, self.world.lease_store.heal)

    def drain(self):
        target = self.begin(One, on_lease_lost="drain")
        for _ in range(40):
            self.send(lambda: target.wake(1))
        self.world.lease_store.cut_off.add("a")

    def pause(self):
        self.begin(One)
        self.world.pause("a", s=25)

    def stand_in(self):
        self.partition(Covered)
        self.send(lambda: self.world.system("b").singleton(Covered).wake(), "b")

    def restart(self):
        self.send(self.begin(One, supervision=Restart()).fail)


ROWS = {
    "A move, rebalance, passivation or leave": (
        "rebalance move hung_stop passivation leave",
        LEVELS,
    ),
    "A partition": ("partition partition_of_entities", LEVELS[:2]),
    "The lease expires, even if this member regains it": (
        "lost_lease regained_lease drain",
        [LEASED],
    ),
    "A pause, or a blocked event loop": ("pause", LEVELS[:2]),
    "A stand-in starts": ("stand_in", LEVELS[:2]),
    "A partition or pause at level `none`": ("partition pause", ["none"]),
    "A restart after a failure": ("restart", [LEASED]),
}
CASES = {
    (event, level): row
    for row, (events, levels) in ROWS.items()
    for event in events.split()
    for level in levels
}


def table():
    lines = section("docs/blocking-code.md", "Threads").splitlines()
    rows = [line[2:-2].split(" | ") for line in lines if line.startswith("|")]
    return {event: cells for event, *cells in rows[2:]}


def test_each_row_of_the_table_is_played():
    assert table().keys() == ROWS.keys()


@pytest.mark.parametrize(("event", "level"), slow_after_first_row(CASES))
def test_signals_are_those_of_the_manual(event, level):
    """I-1172."""
    of_authority, of_run, _of_worker = table()[CASES[event, level]]
    settings = LEASE_SETTINGS if level == LEASED else Settings(protection=level)
    with World(seed=1, nodes="a b c", seeds="a", settings=settings) as world:
        trial = Trial(world.until_all_up())
        world.every(0.1, trial.sample_authority)
        world.every(0.1, trial.sample_runs)
        getattr(trial, event)()
        world.run_until(lambda: trial.replaced(with_run=True), within_s=90)
        world.run_for(s=5)
        assert trial.stale == (set() if of_authority.startswith("Yes") else ALL)
        assert trial.has_stale_run == of_run.startswith("**No")
        first = trial.replaced()[0]
        if "only once" in of_authority + of_run:
            world.run_until(lambda: first.run.is_cancelled and not first.permissions(), within_s=60)


class Child(Actor):
    def __init__(self, seen, role="child"):
        self.seen = seen
        seen[role] = self.context.authority

    async def pre_start(self):
        if "grandchild" not in self.seen:
            self.context.spawn(Child, self.seen, "grandchild")
            await asyncio.sleep(0.1)
        self.context.stop(self.context.self)


class Closer(Entity[None], name="signals.closer"):
    def __init__(self, entity_id, seen):
        self.seen = seen

    async def pre_start(self):
        self.seen["own"] = self.context.authority
        self.seen["cell"] = weakref.ref(self.context._cell)
        self.context.spawn(Child, self.seen)

    @command
    def wake(self) -> None:
        assert self.context.authority is self.seen["own"]


@pytest.mark.parametrize("idle_s", [5.0, None])
def test_authority_of_a_child_ends_with_its_entity_and_keeps_no_memory(idle_s):
    seen = {}
    with World(1, "a", setup=lambda each: each.host(Closer, seen, idle_s=idle_s)) as world:
        world.run(world.until_all_up().client("web").entities(Closer)["1"].wake(), node="web")
        world.run_for(s=1)
        assert seen["child"].held
        assert seen["grandchild"].held
        world.run_for(s=60)
        gc.collect()
        is_awake = idle_s is None
        assert seen["child"].held == seen["own"].held == seen["own"].is_open == is_awake
        assert (seen["own"].open_until > 0) == (seen["cell"]() is not None) == is_awake


class Flusher(Singleton[None], name="signals.flusher"):
    def __init__(self, writes):
        self.writes = writes

    async def write(self, what):
        await asyncio.sleep(0.2)
        await self.context.authority.prove()
        self.writes.append((what, self.context.authority.held, self.context.authority.token))

    async def pre_start(self):
        stack = await self.context.enter(contextlib.AsyncExitStack())
        stack.push_async_callback(self.close, self.context.authority, self.writes)
        await self.write("start")

    async def post_stop(self, reason):
        await self.write("stop")

    @staticmethod
    async def close(authority, writes):
        await asyncio.sleep(0.2)
        writes.append(("exit", authority.held, authority.token))


def test_last_writes_of_a_graceful_stop_have_authority_and_the_token():
    writes = []
    with World(1, "a b", settings=LEASE_SETTINGS, setup=lambda s: s.host(Flusher, writes)) as world:
        world.until_all_up().run_until(lambda: writes)
        world.leave("a")
        assert writes[:3] == [("start", True, 1), ("stop", True, 1), ("exit", True, 1)]
