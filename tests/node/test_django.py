"""The clean-up of Django's connections changes nothing else. See also tests/postgresql."""

import contextvars
import threading
from dataclasses import dataclass
from decimal import Decimal

import pytest

from node import Entity, Run, Settings, command, embed, job
from node.django import to_thread
from tests.docs.pages import output_of

PRELUDE = """
import asyncio, os, sys
from node import Entity, Run, Settings, command, embed, job
from node.django import to_thread
from node.testkit import World

class Worker(Entity[None], name="worker"):
    @command
    def begin(self) -> None:
        self.work.start("work")

    @job(attempts=1)
    def work(self, run: Run) -> int:
        return work()

async def run_job(system):
    await system.entities(Worker)["a"].begin()
    assert await system.entities(Worker)["a"].work.result("work") == 7

async def main():
    async with embed(Settings(port=0, found=True, journal="memory:"), setup=Worker) as system:
        await run_job(system)
    assert await to_thread(work) == 7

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

try:
    asyncio.run(to_thread(work_and_fail))
except KeyError:
    pass
assert others[2].connection is None
"""


@dataclass
class Price:
    amount: Decimal


class Pricing(Entity[None], name="django-pricing"):
    @command
    def begin(self) -> None:
        self.price.start("price")

    @job(attempts=2, backoff_s=0.01)
    async def price(self, run: Run) -> Decimal:
        price = await run.step("price", to_thread, Price, Decimal(run.attempt))
        if run.attempt == 1:
            raise OSError("the next attempt reads the stored step")
        return price.amount


async def test_a_step_stores_any_field_type_as_with_asyncio():
    async with embed(Settings(port=0, found=True, journal="memory:"), setup=Pricing) as system:
        pricing = system.entities(Pricing)["a"]
        await pricing.begin()
        assert await pricing.price.result("price") == Decimal(1)


async def test_to_thread_passes_arguments_context_and_errors():
    variable = contextvars.ContextVar("variable")
    variable.set(3)
    assert await to_thread(variable.get) == 3
    assert await to_thread(threading.get_ident) != threading.get_ident()
    assert await to_thread(dict, {"a": 1}, function=2) == {"a": 1, "function": 2}
    with pytest.raises(ZeroDivisionError):
        await to_thread(divmod, 1, 0)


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
