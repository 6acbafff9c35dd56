"""An application that records what it does and where, and a cluster that runs it."""

import asyncio

from node import Entity, Feed, Joined, Left, Run, Settings, Singleton, command, job, on, query
from tests.support.sim_cluster import SimCluster

PRODUCTION = {
    "store": "postgresql://app@127.0.0.1/app",
    "protection": "downing+lease",
    "downing": "witness-majority",
}
BOSS = "boss"  # the singleton, among the ids of entities


class Duties:
    @property
    def site(self):
        return Clerks.current

    @command
    def note(self, text: str) -> str:
        self.state.append(text)
        self.notes.publish(text)
        return self.site.did(text)

    @command
    def remind(self, text: str, after_s: float) -> None:
        self.reminders.once(text, after_s, self.note.message(text))

    @command
    def post(self, target: str, text: str) -> None:
        other = actor(self.context, target)
        self.outbox.send(other, other.note.message(text))

    @command
    def begin(self, method: str, beats: int) -> None:
        getattr(self, method).start(method, beats)

    async def beat(self, run, name, beats):
        self.site.did(f"{name} attempt {run.attempt}")
        for _ in range(beats):
            self.site.did(name)
            await asyncio.sleep(0.1)
        await run.step("end", run.commit, self.note.message(f"{name} done"))

    @job(stand_in=True)
    async def shared(self, run: Run, beats: int) -> None:
        await self.beat(run, "shared", beats)

    @job(stand_in=True, attempts=1)
    async def single(self, run: Run, beats: int) -> None:
        await self.beat(run, "single", beats)

    @job
    async def exclusive(self, run: Run, beats: int) -> None:
        await self.beat(run, "exclusive", beats)

    @command
    async def linger(self, for_s: float) -> None:
        await asyncio.sleep(for_s)

    @command
    async def explode(self) -> None:
        self.site.explode()
        await asyncio.sleep(1)

    @job(stand_in=True, attempts=2)
    async def explosive(self, run: Run) -> None:
        self.site.explode()
        await asyncio.sleep(1)

    @command
    def plant(self, how: str, target: str) -> None:
        other = actor(self.context, target)
        if how == "job":
            self.explosive.start("bomb")
        elif how == "reminder":
            self.reminders.once("bomb", 0.1, self.explode.message())
        else:
            self.outbox.send(other, other.explode.message())

    @on(Joined)
    def joined(self, joined: Joined) -> None:
        self.state.append(f"+{joined.name}")

    @on(Left)
    def left(self, left: Left) -> None:
        self.state.append(f"-{left.name}")

    @query
    def lines(self) -> list[str]:
        return self.state

    @query
    def where(self) -> str:
        return self.site.here().name


class Clerk(Duties, Entity[list[str]], name="stand-ins-clerk", shard_count=6):
    stand_in = True
    notes = Feed[str]()


class Boss(Duties, Singleton[list[str]], name="stand-ins-boss"):
    stand_in = True
    notes = Feed[str]()


def actor(source, name):
    return source.singleton(Boss) if name == BOSS else source.entities(Clerk)[name]


class Clerks(SimCluster):
    """`oldest` has the singleton and the coordinator. `ids` has an entity of each member."""

    current = None

    def __init__(self, nodes=3, more=(), **settings):
        Clerks.current = self
        self.log = []
        self.readers = []
        self.blow = self.kill_container
        settings = Settings(**settings or PRODUCTION)
        common = {"seeds": ()} if settings.store else {}
        super().__init__(1, nodes, settings=settings, setup=[Clerk, Boss, *more], common=common)
        self.until_all_up(within_s=60).run_for(s=4)
        self.web = self.client("web")
        self.oldest = self.call(BOSS, "where", within_s=30)
        self.ids = {self.call(f"x/{n}", "where", within_s=30): f"x/{n}" for n in range(16)}
        self.others = [node.name for node in self.nodes if node.name != self.oldest]

    def pick(self, role):
        """Return an actor and its host."""
        host = self.others[0] if role == "entity" else self.oldest
        return BOSS if role == "singleton" else self.ids[host], host

    def besides(self, *names):
        return next(node.name for node in self.running if node.name not in names)

    def did(self, what):
        self.log.append((what, self.here().name, self.now))
        return self.here().name

    def places(self, what):
        return [place for each, place, _ in self.log if each == what]

    def times(self, what, place=None):
        return [at for each, by, at in self.log if each == what and place in (None, by)]

    def source(self, caller):
        return self.web if caller == "web" else self[caller].system

    async def calling(self, name, method, *args, caller="web", within_s=1.0):
        bound = getattr(actor(self.source(caller), name), method)
        return await bound.options(timeout_s=within_s)(*args)

    def call(self, *args, caller="web", **options):
        return self.run(self.calling(*args, caller=caller, **options), node=caller)

    def follow(self, name, caller="web", who="ann", source=None):
        """Return the items that a subscriber gets from now on."""
        items, opened = [], []

        async def read():
            followed = actor(source or self.source(caller), name)
            feed = (Boss if name == BOSS else Clerk).notes
            async with followed.subscribe(feed, name=who, after="end") as reader:
                opened.append(True)
                async for _, item in reader:
                    items.extend([item])

        self.readers.append(self.start_task(read(), caller))
        self.run_until(lambda: bool(opened), within_s=2)
        return items

    def kill_container(self, name, back_after_s=1.5):
        self.restart(name, after_s=back_after_s)

    def explode(self):
        self.after(0.1, self.blow, self.did("explosion"))
