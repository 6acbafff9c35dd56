"""An application whose customers have every kind of stored data, and can erase themselves."""

import asyncio

from node import (
    DomainError,
    DurableMap,
    Entity,
    Feed,
    JobEnded,
    Run,
    Undeliverable,
    command,
    job,
    on,
    query,
)
from node.journal.store import Name, Range, Span
from node.testkit import World


class UnknownError(DomainError, name="customers.unknown"):
    pass


class Office(Entity[list[str]], name="customers.office", shard_count=2):
    def __init__(self, entity_id, log):
        self.log = log

    @command
    def note(self, text: str) -> None:
        if "office closed" in self.log:
            raise RuntimeError("closed")
        if text == "refuse":
            raise UnknownError
        self.state.append(text)

    @command
    def close(self, customer: str) -> None:
        other = self.context.entities(Customer)[customer]
        self.outbox.send(other, other.add.message(1))
        self.outbox.send(other, other.delete.message())

    @query
    def notes(self) -> list[str]:
        return self.state


class Customer(Entity[int], name="customers.customer", shard_count=2):
    invoices = DurableMap[int, str]()
    news = Feed[str]()

    def __init__(self, entity_id, log):
        self.log = log

    def report(self, text):
        office = self.context.entities(Office)["main"]
        self.outbox.send(office, office.note.message(text))

    @command
    def add(self, points: int) -> int:
        self.state += points
        return self.state

    @command
    def sign_up(self) -> bool:
        if self.exists:
            return False
        self.state = 0
        return True

    @command
    def fill(self) -> None:
        self.state += 5
        self.invoices[1] = "secret"
        self.news.publish("secret")
        self.reminders.every("interest", 20, self.add.message(1))
        self.context.timers.every("tick", 20, self.add.message(1))
        for _ in range(3):
            self.collect.enqueue("collect")
        self.report("hello")

    @command
    def delete(self, text: str = "bye") -> int:
        self.erase()
        self.report(text)
        return self.state

    @command(key="method")
    def once(self, method: str, argument: int | str) -> int:
        return getattr(self, method).inline(argument)

    @command
    async def run(self, code: str) -> bool:
        await asyncio.sleep(0)
        exec(code)
        return self.exists

    @job
    async def collect(self, run: Run) -> None:
        await asyncio.sleep(30)
        self.log.append("collected")

    @job
    async def wind_up(self, run: Run) -> None:
        await run.commit(self.delete.message())

    @on(JobEnded)
    def ended(self, ended):
        self.state += 100

    @on(Undeliverable)
    def returned(self, refused):
        if "returns fail" in self.log:
            raise RuntimeError("not now")
        self.log.append(f"returned, exists={self.exists}")

    @query
    def see(self) -> tuple[bool, int, int]:
        return self.exists, self.state, len(self.invoices)

    @query(from_memory=True)
    def peek(self) -> tuple[bool, int]:
        return self.exists, self.state


class Eager(Customer):
    """Each start would create it again."""

    def pre_start(self):
        self.log.append("start")
        self.invoices[0] = "welcome"

    def post_stop(self, reason):
        self.log.append("stop")


class Shop(World):
    def __init__(self, cls=Customer, nodes="a", seed=1, one_host=True, **options):
        self.log = []

        def setup(system):
            system.host(cls, self.log, **options)
            system.host(Office, self.log)

        super().__init__(seed, nodes, setup=setup, one_host=one_host)
        client = self.until_all_up().client("web")
        self.customers = client.entities(Customer)
        self.ann = self.customers["ann"]
        self.office = client.entities(Office)["main"]

    def do(self, call):
        return self.run(call, node="web")

    def ids(self):
        async def listed():
            return [each async for each in self.customers.ids()]

        return self.do(listed())

    def stored(self):
        """Return the number of Ann's events and rows of work, and the prefixes of her values."""
        head = self.do(self.journal.head(Name("tenure", "customers.customer", b"ann")))
        (page,) = self.do(self.journal.load([Span(head)]))
        (values,) = self.do(self.journal.values([Range(head, b"", b"\xff")]))
        return len(page.events), len(page.reminders), {key[:1] for key, _ in values} - {b"#", b"I"}

    def host(self):
        """Return the name of the member on which Ann runs."""
        name = Name("tenure", "customers.customer", b"ann")
        return next(n for n in "abc" if name in self.system(n).runtime.persistence().executors)

    def begin(self, call):
        """Return the task of a call."""

        async def begin():
            return asyncio.ensure_future(call)

        return self.do(begin())
