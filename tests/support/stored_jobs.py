"""An application with unfinished jobs of every kind, and what `tenure check` must say of them."""

import re
import subprocess
import sys

from bench.harness.processes import ROOT
from tests.support.checklist import check
from tests.support.waiting import PATIENCE_S

APP = """
import asyncio, os
from dataclasses import dataclass
from node import *

DAYS = 3 * 86400
SEATS = Limit("seats", running=1)
HANGING = asyncio.Event()
mailer = None

def note(text):
    with open("effects", "a") as file:
        print(text, file=file)

async def hang():
    note("hang")
    HANGING.set()
    await asyncio.sleep(DAYS)

def number() -> int:
    note("number")
    return 1

def fail():
    note("fail")
    raise OSError("down")

@dataclass
class Payment:
    cents: int

class Gateway:
    def charge(self, cents: int) -> Payment:
        note("charge")
        return Payment(cents)

class Order(Entity[bool], name="order"):
    def __init__(self, entity_id, gateway: Gateway, is_mailed=False):
        self.gateway = gateway
        self.is_mailed = is_mailed

    @command
    def begin(self) -> None:
        self.checkout.start("checkout")
        self.reminders.once("expiry", DAYS, self.begin.message())

    @job
    async def checkout(self, run) -> None:
        await run.step("extend", note, "extend")
        payment = await run.step("charge", self.gateway.charge, 5)
        assert payment == Payment(5)
        await run.wait("paid", lambda: self.state, DAYS)
        await run.step("ship", note, "ship")

class Prices(Singleton[int], name="prices"):
    @command
    def increase(self) -> int:
        self.state += 1
        return self.state

class Stock(Entity[int], name="stock", role="stores"):
    @command
    def put(self, count: int) -> None:
        self.state = count

    @query
    def count(self) -> int:
        return self.state

@message("jobs.counted")
class Counted:
    pass

class Meter(PersistentEntity[int], name="meter"):
    snapshot_every = 100

    def __init__(self, entity_id):
        self.state = 0

    def apply(self, event: Counted) -> None:
        self.state += 1

    @command
    def count(self, times: int) -> None:
        self.persist(*[Counted()] * times)

    @command
    def begin(self) -> None:
        self.bill.start("bill")

    @job
    async def bill(self, run) -> None:
        await run.step(f"bill {self.state}", note, "bill")
        await run.sleep("month", DAYS)

class Diary(Meter, name="diary"):
    retain_events = 1

class Desk(Singleton[int], name="desk"):
    lines = DurableMap[str, int]()

    @command
    def begin(self) -> None:
        for number in range(1200):
            self.lines[str(number)] = number
        self.running.start("running")
        self.running.enqueue("running")
        self.failing.start("failing")
        self.asking.start("asking")
        self.nested.start("nested")
        self.limited.start("limited")
        self.blocking.start("blocking")
        self.parked.start("parked")

    @job(running_max=1)
    async def running(self, run) -> None:
        await run.step(f"count {len(self.lines)}", mailer.send)
        await run.limited(SEATS).step("hang", hang)

    @job(backoff_s=DAYS)
    async def failing(self, run) -> None:
        await run.step("before", note, "before")
        await run.step("fail", fail)

    @job
    async def asking(self, run) -> None:
        count = await self.context.entities(Stock)["tea"].count()
        prices = self.context.singleton(Prices)
        price = await prices.increase.options(key=f"{run.key}/price")()
        await run.step(f"quote {count} at {price}", note, "quote")
        await run.sleep("offer", DAYS)

    @job
    async def nested(self, run) -> None:
        async def outer():
            await run.gather(run.step("left", note, "left"), run.step("right", note, "right"))
            await run.sleep("pause", DAYS)
        await run.step("outer", outer)

    @job
    async def limited(self, run) -> None:
        await run.step("later", HANGING.wait)
        await run.limited(SEATS).step("seat", note, "seat")

    @job
    def blocking(self, run) -> None:
        note("blocking")
        import time; time.sleep(DAYS)

    @job
    async def parked(self, run) -> None:
        await run.step("stored", number)
        await run.step("unstorable", object)

class Mailer:
    def send(self):
        note("send")

def setup(system):
    global mailer
    note("setup")
    mailer = Mailer()
    system.host(Order, Gateway(), True)
    for cls in (Prices, Stock, Meter, Diary, Desk):
        system.host(cls)
"""
FILL = """
import asyncio, os, sys
from app import *

async def main():
    async with ActorSystem(port=0, found=True, journal=sys.argv[1], roles=["stores"]) as system:
        setup(system)
        await system.entities(Stock)["tea"].put(7)
        for cls in (Meter, Diary):
            for times in (2100, 30, 3):
                await system.entities(cls)["m"].count(times)
            await system.entities(cls)["m"].begin()
        await asyncio.gather(*(system.entities(Order)[str(n)].begin() for n in range(40)))
        await system.singleton(Desk).begin()
        persistence = system.runtime.persistence()
        while not is_settled(persistence):
            await asyncio.sleep(0.05)
        os._exit(0)

def is_settled(persistence):
    working = persistence.work_tables.working
    jobs = [job for work in working for job in work.rows(b"\\xffJ").values()]
    resting = [job for job in jobs if job.rest.waiting]
    failing = [job for job in jobs if job.status.error]
    is_stored = all(work.writer.is_settled for work in working)
    return len(resting) == 45 and len(failing) == 2 and is_stored

asyncio.run(main())
"""
JOBS = 48  # with stored steps
EXTEND = '        await run.step("extend", note, "extend")\n'
ORDER_JOB = "    @job\n    async def checkout"


def fill(folder, url):
    """Leave the jobs in a journal, as a crash would."""
    (folder / "app.py").write_text(APP)
    command = [sys.executable, "-c", FILL, url]
    subprocess.run(command, cwd=folder, env={"PYTHONPATH": ROOT}, check=True, timeout=PATIENCE_S)


def checker(folder, url, monkeypatch, capsys):
    """Return a function that checks an edited application. No step and no setup may run."""
    monkeypatch.chdir(folder)
    monkeypatch.setenv("PYTHONPATH", str(ROOT))
    monkeypatch.setenv("PYTHONDONTWRITEBYTECODE", "1")

    def run(*edits, flags=()):
        source = APP
        for old, new in edits:
            assert source.count(old) == 1, old
            source = source.replace(old, new)
        (folder / "release.py").write_text(source)
        (folder / "effects").write_text("")
        ignored = [f"--ignore={each}" for each in ("replication", "privileges", "connections")]
        rows = check(capsys, "--found", "--app", "release", "--journal", url, *ignored, *flags)
        assert (folder / "effects").read_text() == ""
        return rows["jobs"]

    return run


def before(step, line):
    """Return the edit that adds a line before the one that begins with `step`."""
    return f"        {step}", f"        {line}\n        {step}"


def declared(*entries):
    return ORDER_JOB, ORDER_JOB.replace("@job", f"@job(optional={list(entries)})")


def counts(row, text):
    """Return the number of jobs of each method for which the row says `text`."""
    found = re.findall(rf"(\d+) jobs? of (\S+) {re.escape(text)}", row["explain"])
    return {method: int(count) for count, method in found}


def check_unchanged_code_passes(run):
    row = run()
    text = f"{JOBS} of {JOBS} jobs with stored steps would keep to them, and 2 jobs had stored none"
    assert (row["status"], row["explain"]) == ("ok", text)


def check_each_kind_of_job_fails_for_a_new_first_step(run):
    firsts = (
        *('await run.step("extend"', 'await run.step(f"bill', 'await run.step(f"count'),
        *('await run.step("before"', "count = await", "async def outer"),
        *('await run.step("later"', 'await run.step("stored"'),
    )
    row = run(*(before(each, 'await run.step("new", note, "new")') for each in firsts))
    expected = {"Order.checkout": 40, "Meter.bill": 1, "Diary.bill": 1}
    methods = "running", "failing", "asking", "nested", "limited", "parked"
    expected |= {f"Desk.{each}": 1 for each in methods}
    assert row["status"] == "failed"
    assert counts(row, "would begin 'new' and skip the stored") == expected
    assert (
        "40 jobs of Order.checkout would begin 'new' and skip the stored 'extend'" in row["explain"]
    )
    assert "(such as 'checkout' of order/0)" in row["explain"]
    assert "@job(optional=" in row["explain"]
