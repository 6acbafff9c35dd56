"""A backlog of one kind of work delays no other, and throttled jobs wait in the journal."""

import asyncio
from collections import defaultdict

import pytest

from node import Entity, Run, command, job
from node.journal.memory import MemoryJournal
from node.journal.store import Journal
from node.storage.due import poller, turns
from node.testkit import World
from tests.scenarios.persistence.stand_ins.clerks import Clerks

pytestmark = pytest.mark.slow
COUNT, LIMIT, SLOTS, JOB_S, DOWN_S = 150, 30, 3, 1.0, 20.0
LOG = defaultdict(list)  # ids and Unix times, by what was done


class Sink(Entity[int], name="kinds-sink", shard_count=2):
    @command
    async def take(self) -> None:
        await asyncio.sleep(1e6)


class Duties:
    def note(self, what):
        LOG[what].append((self.context.entity_id, self.context.wall_time().timestamp()))

    def pre_start(self):
        self.note("start")

    @command
    def begin(self, what: str) -> None:
        if what == "queued":
            self.export.enqueue("queue")
            self.export.enqueue("queue")
        elif what == "several":
            for key in "abc":
                self.export.start(key)
        elif what == "outbox":
            sink = self.context.entities(Sink)["dead"]
            self.outbox.send(sink, sink.take.message())
        elif what in ("ring", "dawdle", "renew"):
            self.reminders.once(what, DOWN_S / 2, getattr(self, what).message())
        else:
            getattr(self, what).start(what)

    @command
    def ring(self) -> None:
        self.note("ring")

    @command
    def renew(self) -> None:
        self.note("renew")

    @command
    async def dawdle(self) -> None:
        await asyncio.sleep(20)

    async def work(self, what):
        await asyncio.sleep(JOB_S)
        self.note(what)

    @job(running_max=SLOTS, drain_s=0)
    async def export(self, run: Run) -> int:
        await self.work("export")
        return 7

    @job(running_max=1, drain_s=0)
    async def mail(self, run: Run) -> None:
        await self.work("mail")

    @job(drain_s=0)
    async def endless(self, run: Run) -> None:
        await asyncio.sleep(1e6)

    @job(attempts=None, drain_s=0)
    async def failing(self, run: Run) -> None:
        await asyncio.sleep(5)
        raise OSError


class Customer(Duties, Entity[int], name="kinds-customer", shard_count=4):
    pass


class Covered(Duties, Entity[int], name="kinds-covered", shard_count=3):
    stand_in = True

    @job(running_max=1, stand_in=True)
    async def shared(self, run: Run) -> None:
        await self.work("shared")


class Shop(World):
    def __init__(self, nodes="a", **options):
        def setup(system):
            system.host(Customer, **options)
            system.host(Sink)

        super().__init__(1, nodes, setup=setup)
        self.customers = self.until_all_up().client("web").entities(Customer)

    def begin(self, what, ids):
        async def in_order():
            for each in ids:
                await self.customers[str(each)].begin(what)

        self.run(in_order(), node="web")

    def stop_and_start(self):
        self.leave("a")
        self.run_for(s=DOWN_S)
        self.restart("a")
        self.until_all_up()

    def in_memory(self):
        return self.system().journal_state()["actors"]


def done(what):
    return [int(each) for each, _ in LOG[what]]


@pytest.fixture(autouse=True)
def _small_pages(monkeypatch):
    LOG.clear()
    monkeypatch.setattr(poller, "PAGE", 40)


@pytest.mark.parametrize("what", ["export", "queued", "endless", "failing", "dawdle", "outbox"])
def test_other_work_passes_a_backlog_after_a_restart(what):
    with Shop(entities_max=LIMIT) as shop:
        shop.begin(what, range(COUNT))
        shop.begin("ring", [COUNT - 1, 1000])
        shop.begin("mail", [COUNT - 2, 1001])
        shop.stop_and_start()
        shop.run_until(lambda: 1000 in done("ring") and 1001 in done("mail"), within_s=5)
        if what != "dawdle":  # an entity handles one message at a time
            shop.run_until(lambda: len(LOG["ring"]) == len(LOG["mail"]) == 2, within_s=2)
        assert shop.in_memory() <= LIMIT + 5


@pytest.mark.parametrize("options", [{"entities_max": LIMIT}, {"idle_s": 2.0}], ids=str)
@pytest.mark.parametrize("restarts", [False, True])
def test_throttled_jobs_wait_in_the_journal_and_run_in_order_at_full_speed(options, restarts):
    with Shop(**options) as shop:
        shop.begin("export", range(COUNT))
        if restarts:
            shop.stop_and_start()
        shop.run_for(s=5)
        assert shop.in_memory() <= LIMIT
        shop.run_until(lambda: len(LOG["export"]) == COUNT, within_s=COUNT / SLOTS * JOB_S - 3)
        assert max(abs(place - each) for place, each in enumerate(done("export"))) <= 3 * SLOTS
        starts = [each for each, at in LOG["start"] if at > LOG["start"][0][1] + DOWN_S * restarts]
        assert len(starts) <= (COUNT if restarts else 2 * COUNT - 1)


@pytest.mark.parametrize(("what", "each"), [("queued", 2), ("several", 3)])
def test_entities_with_several_jobs_keep_the_slots_busy(what, each):
    with Shop(entities_max=15) as shop:
        shop.begin(what, range(60))
        shop.run_until(lambda: len(LOG["export"]) == 60 * each, within_s=60 * each / SLOTS + 3)
        assert shop.system().runtime.persistence().poller.stalled_count == 0


def test_new_jobs_do_not_overtake_those_in_the_journal():
    with Shop(entities_max=LIMIT) as shop:
        for first in range(0, 400, 10):
            shop.begin("export", range(first, first + 10))
            shop.run_for(s=JOB_S)
        assert set(done("export")) >= set(range(36 * SLOTS))


def test_a_caller_that_awaits_a_result_keeps_the_entity_in_memory():
    with Shop(idle_s=1.0) as shop:
        shop.begin("export", range(45))
        assert shop.run(shop.customers["44"].export.result("export"), node="web") == 7
        assert done("start").count(44) == 1


def test_a_rolling_restart_loses_and_starves_no_throttled_job():
    with Shop("a b", entities_max=LIMIT) as shop:
        shop.begin("export", range(COUNT))
        for name in "ab":
            shop.run_for(s=3)
            shop.leave(name)
            shop.restart(name)
            shop.until_all_up()
        shop.run_until(lambda: len(set(done("export"))) == COUNT, within_s=COUNT / SLOTS)


def test_throttled_jobs_stay_in_memory_if_the_journal_cannot_tell_kinds(monkeypatch):
    monkeypatch.setattr(MemoryJournal, "_due_kinds", Journal._due_kinds)
    with Shop(idle_s=2.0) as shop:
        shop.begin("export", range(60))
        shop.stop_and_start()
        shop.run_until(lambda: len(LOG["export"]) == 60, within_s=60 / SLOTS + 2)
        assert len(LOG["start"]) == 2 * 60


def test_timers_of_another_kind_pass_a_herd_but_not_those_of_their_own_actor(monkeypatch):
    monkeypatch.setattr(turns, "WINDOW", 2)
    with Shop() as shop:
        shop.begin("renew", range(60))
        shop.begin("ring", [59, 1000])
        shop.journal_faults("a").delay_s = 0.05
        shop.run_until(lambda: LOG["ring"], within_s=DOWN_S)
        assert done("ring") == [1000]
        assert len(LOG["renew"]) < 20
        shop.run_until(lambda: 59 in done("ring"))
        assert 59 in done("renew")


def test_stand_ins_start_only_the_throttled_jobs_whose_turn_is_near():
    with Clerks(more=[Covered]) as site:

        async def begin(what, ids):
            for each in ids:
                await site.web.entities(Covered)[str(each)].begin(what)

        site.run(begin("shared", range(2 * COUNT)), node="web")
        site.run(begin("ring", range(1000, 1012)), node="web")
        site.run_for(s=DOWN_S / 2 - 0.5)
        site.lose(site.oldest)
        site.run_until(lambda: len(LOG["ring"]) == 12, within_s=3)
        assert 12 < sum(len(each.system.runtime.stand_ins.running()) for each in site.running) < 35
        site.run_until(lambda: len(set(done("shared"))) == 2 * COUNT, within_s=1.4 * COUNT)
