"""The clean-up of Django's connections changes nothing else. See also tests/postgresql."""

import pytest

from tests.docs.pages import output_of

PRELUDE = """
import asyncio, os, sys
from node import Actor, Entity, Run, Settings, command, embed, job
from node.testkit import World

class Worker(Entity[None], name="worker"):
    @command
    def begin(self) -> None:
        self.work.start("work")

    @job(attempts=1)
    def work(self, run: Run) -> int:
        return work()

    @job(attempts=1)
    async def stepping(self, run: Run) -> int:
        return await run.step("work", asyncio.to_thread, work)

    @command
    def begin_step(self) -> None:
        self.stepping.start("step")

async def run_job(system):
    await system.entities(Worker)["a"].begin()
    assert await system.entities(Worker)["a"].work.result("work") == 7

async def main():
    async with embed(Settings(port=0, found=True, journal="memory:"), setup=Worker) as system:
        await run_job(system)
        await system.entities(Worker)["a"].begin_step()
        assert await system.entities(Worker)["a"].stepping.result("step") == 7

def work():
    return 7
"""
CONFIGURE = """
import django
from django.conf import settings
from django.db import connections, transaction
engine = {"ENGINE": "django.db.backends.sqlite3"}
settings.configure(DATABASES={name: {**engine, "NAME": name} for name in ("default", "other")})
django.setup()

def query(name="default"):
    return connections[name].cursor().execute("SELECT 7").fetchone()[0]
"""
UNCONFIGURED = """
import django.db
asyncio.run(main())
os.environ["DJANGO_SETTINGS_MODULE"] = "json"  # any module would load as settings
asyncio.run(main())
assert not django.conf.settings.configured
"""
TRANSACTION_OF_A_TEST = f"""{CONFIGURE}
with transaction.atomic():
    with World(1, "a", setup=Worker) as world:
        world.run(run_job(world.until_all_up().client("web")), node="web")
    work = query
    asyncio.run(main())
    shared = connections["default"]
    shared.inc_thread_sharing()

    def work():
        connections["default"] = shared
        return query()

    asyncio.run(main())
    assert query() == 7
"""
FAILING_CLOSE = f"""{CONFIGURE}
others = []

def work():
    connections["default"].close = lambda: 1 / 0
    others.append(connections["other"])
    return query("other")

asyncio.run(main())
assert [each.connection for each in others] == [None, None]

def work_and_fail():
    raise KeyError(work())

async def setup(system):
    try:
        await asyncio.to_thread(work_and_fail)
    except KeyError:
        pass

async def start():
    async with embed(Settings(port=0, found=True), setup=setup):
        assert others[2].connection is None

asyncio.run(start())
"""
WHOSE_CALLS = f"""{CONFIGURE}
import concurrent.futures, uvloop
settings.DATABASES["default"]["CONN_MAX_AGE"] = None

async def stays_open(function=query):
    def call():
        function()
        return connections["default"]

    return (await asyncio.to_thread(call)).connection is not None

class Plain(Actor):
    def __init__(self, found):
        self.found = found

    async def pre_start(self):
        block = transaction.atomic()
        calls = query, block.__enter__, query, lambda: block.__exit__(None, None, None)
        self.found.set_result([await stays_open(each) for each in calls])

async def main():
    loop = asyncio.get_running_loop()
    loop.set_default_executor(concurrent.futures.ThreadPoolExecutor(1))
    async with embed(Settings(port=0, found=True), setup=lambda system: None) as system:
        system.spawn(Plain, found := loop.create_future())
        assert await found == [False, True, True, False], found
        assert await stays_open(), "the embedding program's connection was closed"

asyncio.run(main())
uvloop.run(main())
"""


@pytest.mark.slow
@pytest.mark.core
def test_django_is_not_imported(tmp_path):
    output_of(f"{PRELUDE}\nasyncio.run(main())\nassert 'django' not in sys.modules", tmp_path)


@pytest.mark.core
@pytest.mark.dev_extra
@pytest.mark.parametrize(
    "program",
    [UNCONFIGURED, TRANSACTION_OF_A_TEST, FAILING_CLOSE],
    ids=["unconfigured", "transaction of a test", "failing close"],
)
def test_the_clean_up_breaks_no_program(program, tmp_path):
    output_of(PRELUDE + program, tmp_path)


@pytest.mark.core
@pytest.mark.dev_extra
def test_to_thread_closes_an_actors_connections_outside_a_transaction(tmp_path):
    output_of(PRELUDE + WHOSE_CALLS, tmp_path)
