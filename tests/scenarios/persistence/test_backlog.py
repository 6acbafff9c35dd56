"""A backlog of due work: it stays within `entities_max`, yields to callers, and still ends."""

import asyncio
from collections import Counter

import pytest

from node import Ask, DurableActor, JobEnded, Settings, job, message, on
from node.placement.entities import waking
from node.storage.due import poller, turns
from node.testkit import World
from tests.support.marks import slow_after_first

LIMIT, DUE_S = 40, 3600.0


@message("backlog.arrange")
class Arrange(Ask[None]):
    kind: str


@message("backlog.renew")
class Renew:
    pass


@message("backlog.export")
class Export:
    pass


@message("backlog.cancel")
class Cancel(Ask[None]):
    pass


@message("backlog.get", read_only=True)
class Get(Ask[int]):
    pass


@message("backlog.wait")
class Wait(Ask[None]):
    s: float


class Subscription(DurableActor[int]):
    def __init__(self, name, world):
        self.name, self.world = name, world
        self.counter = world.here().name, self.context.path.split("/")[2]
        world.starts += 1
        world.running_now[self.counter] += 1
        world.peak = max(world.peak, world.running_now[self.counter])

    def post_stop(self, reason):
        self.world.running_now[self.counter] -= 1

    @on(Arrange)
    def arrange(self, command):
        if command.kind == "reminder":
            self.reminders.once("renew", DUE_S, Renew())
        elif command.kind == "job":
            self.jobs.start("export", Export())
        else:
            self.outbox.send(self.world.entity("ledger", self.name, self.world.here()), Renew())

    @on(Cancel)
    def cancel(self, _):
        self.reminders.cancel("renew")

    @on(Renew)
    def renew(self, _):
        if not self.world.is_open:
            raise ValueError("not yet")
        self.state += 1
        self.world.done[self.name] += 1

    @job(Export, attempts=None, drain_s=0)
    async def export(self, request, run):
        self.world.exporting.add(self.name)
        await asyncio.sleep(self.world.job_s if self.world.is_open else 1e6)

    @on(JobEnded)
    def ended(self, _):
        self.renew(None)

    @on(Get)
    def get(self, _):
        return self.state

    @on(Wait)
    async def wait(self, command):
        await asyncio.sleep(command.s)


class Herd(World):
    """`count` entities get work of one kind, which is due when the cluster starts again."""

    def __init__(self, kind, count, nodes="a", limit=LIMIT, job_s=0.2):
        super().__init__(1, nodes, settings=Settings(), setup=self.set_up, one_host=True)
        self.limit, self.job_s, self.is_open = None, job_s, False
        self.reset()
        self.names = [str(number) for number in range(count)]
        self.until_all_up()
        for first in range(0, count, 500):
            self.run(self.arrange(kind, self.names[first : first + 500]))
        self.crash(nodes)
        self.run_for(s=2 * DUE_S)
        self.limit, self.is_open = limit, True
        self.reset()
        for node in self:
            self.journal_faults(node).delay_s = 0.002
        self.start(nodes)

    def reset(self):
        self.running_now, self.done, self.exporting = Counter(), Counter(), set()
        self.peak = self.starts = 0

    def set_up(self, system):
        for name in ("subscription", "ledger", "cart"):
            system.cluster.sharding.start(
                type_name=name,
                actor=Subscription,
                args=(self,),
                shard_count=4,
                entities_max=self.limit,
                idle_s=2 * DUE_S,
            )

    def entity(self, type_name, name, node="a"):
        return self[node].system.cluster.sharding.get(type_name)[name]

    async def arrange(self, kind, names):
        asks = (self.entity("subscription", name).ask(Arrange(kind), 60) for name in names)
        await asyncio.gather(*asks)

    def is_done(self):
        return len(self.done) == len(self.names)

    async def query(self, type_name):
        """Query stopped entities until the backlog ends, and return the most runs during one."""
        most = 0
        for number in range(10 * len(self.names)):
            before = len(self.done)
            await self.entity(type_name, f"other-{number}").ask(Get(), 60)
            most = max(most, len(self.done) - before)
            if self.is_done():
                break
            await asyncio.sleep(0.02)
        return most


@pytest.fixture(autouse=True)
def _small_pages(monkeypatch):
    monkeypatch.setattr(poller, "PAGE", 50)


@pytest.mark.parametrize("kind", slow_after_first(["reminder", "job", "outbox"]))
def test_a_backlog_stays_within_the_limit_and_starts_each_entity_once(kind, how_many):
    count = how_many(short=160, long=20_000)
    with Herd(kind, count) as herd:
        herd.run_until(herd.is_done, within_s=5 + count / 100)
        assert set(herd.done.values()) == {1}
        assert herd.peak <= LIMIT
        assert herd.starts == count * (2 if kind == "outbox" else 1)


@pytest.mark.slow
@pytest.mark.parametrize(("type_name", "limit"), [("cart", None), ("subscription", LIMIT)])
def test_a_query_waits_for_one_window_at_most(type_name, limit, monkeypatch):
    monkeypatch.setattr(turns, "WINDOW", 16)
    with Herd("reminder", 200, limit=limit) as herd:
        herd.run_until(lambda: herd.done)
        assert herd.run(herd.query(type_name)) <= 16
        assert herd.is_done()
        assert herd.peak <= (limit or 1000)


def test_the_timers_of_running_entities_take_turns_and_can_be_cancelled_meanwhile(monkeypatch):
    monkeypatch.setattr(turns, "WINDOW", 8)
    with Herd("reminder", 0, limit=None) as herd:
        herd.until_all_up().names = [str(number) for number in range(100)]
        herd.run(herd.arrange("reminder", [*herd.names, "last"]))
        herd.skip(s=DUE_S - 1)
        herd.run_until(lambda: herd.done)
        cancelling = herd["a"].loop.create_task(herd.entity("subscription", "last").ask(Cancel()))
        assert herd.run(herd.query("cart")) <= 4 * 8  # a window for each request to the journal
        herd.run_for(s=1)
        assert (cancelling.result(), herd.done) == (None, Counter(herd.names))


@pytest.mark.slow
def test_the_survivor_of_a_failover_finishes_the_backlog_within_the_limit():
    with Herd("reminder", 300, "a b") as herd:
        herd.run_until(lambda: len(herd.done) > 50)
        herd.crash("b")
        herd.run_until(herd.is_done, within_s=20)
        assert herd.peak <= LIMIT


@pytest.mark.slow
def test_callers_that_keep_the_limit_busy_do_not_starve_the_backlog():
    with Herd("reminder", 100, limit=10) as herd:
        herd.system()
        for number in range(15):
            herd["a"].call(herd.entity("subscription", f"busy-{number}").tell, Wait(600))
        herd.run_until(herd.is_done, within_s=10)
        assert herd.peak <= 15 + 10


def test_jobs_that_never_end_delay_the_others_for_a_bounded_time(caplog):
    with Herd("job", 15, limit=10, job_s=1e6) as herd:
        herd.run_for(s=waking.STALLED_S - 1)
        assert len(herd.exporting) == herd.peak == 9
        herd.run_until(lambda: len(herd.exporting) == 15, within_s=5)
        assert "beyond entities_max" in caplog.text
