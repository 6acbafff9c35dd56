"""An application with tables of its own, for the tests of `send_in` and `run.transaction`."""

from types import SimpleNamespace

from node import DomainError, Entity, Run, Singleton, command, job, query

REFUSED, FAILING = -1, -2
app = SimpleNamespace(is_cured=False, script=None)


class Book(Entity[list[int]], name="sql.book"):
    @command
    def add(self, value: int, note: str = "") -> None:
        if value == REFUSED and not app.is_cured:
            raise DomainError("no negatives")
        if value == FAILING and not app.is_cured:
            raise RuntimeError("a bug")
        self.state.append(value)

    @command(internal=True)
    def secret(self) -> None:
        self.state.append(666)

    @query
    def values(self) -> list[int]:
        return self.state


class Tally(Singleton[int], name="sql.tally"):
    @command
    def add(self, value: int) -> None:
        self.state += value

    @query
    def total(self) -> int:
        return self.state


class Order(Entity[None], name="sql.order"):
    @command
    def begin(self) -> None:
        self.bill.start("bill")

    @job(attempts=3, backoff_s=0.01)
    async def bill(self, run: Run) -> str:
        return str(await app.script(run))


async def billed(system, script, name="1"):
    """Run `script(run)` as a job, and return its result."""
    app.script = script
    order = system.entities(Order)[name]
    await order.begin()
    return await order.bill.result("bill", timeout_s=60)
