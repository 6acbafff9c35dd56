"""Jobs that take one of two paths, for the record of 0.14 and for an upgrade and a rollback.

A ticket's job plays one scenario in each of its turns, and pauses until the next turn is opened.
Only the first call of an unreliable service fails or hangs, so a replay that repeats the call takes
the other path. Names, parameters and values must not change.
"""

import asyncio
import functools
import os
from collections import Counter
from dataclasses import dataclass
from pathlib import Path

import httpx

from node import DomainError, Entity, Run, command, job
from tests.compat import app
from tests.support.waiting import until

PAUSED = "paused"


class Ledger:
    """The calls that each ticket has made. All members of a machine can share it."""

    def __init__(self, directory):
        self.directory = Path(directory, "tickets")
        self.directory.mkdir(exist_ok=True)

    def add(self, ticket, line):
        with (self.directory / ticket).open("a") as file:
            file.write(f"{line}\n")

    def lines(self, ticket):
        path = self.directory / ticket
        return path.read_text().splitlines() if path.exists() else []

    def calls(self, ticket):
        return Counter(line for line in self.lines(ticket) if not line.startswith(PAUSED))

    def has_paused(self, ticket, turn):
        return f"{PAUSED} {turn}" in self.lines(ticket)


class SoldOutError(DomainError, name="tickets.sold-out"):
    pass


@dataclass
class Turn:
    """The steps of one turn. Each has the name of the call that it makes."""

    ticket: Ticket
    run: Run
    number: int
    rests: bool

    def named(self, name):
        return f"{name}/{self.number}"

    def is_over(self):
        return self.ticket.state > self.number

    def call(self, name, at_first=None):
        return self.run.step(self.named(name), self._call, self.named(name), at_first)

    async def _call(self, name, at_first) -> str:
        ledger, ticket = self.ticket.ledger, self.ticket.id
        ledger.add(ticket, name)
        if at_first and ledger.calls(ticket)[name] == 1:
            await at_first()
        return name

    async def pause(self):
        """Rest in a wait, or stay in a step, which a restart interrupts."""
        self.ticket.ledger.add(self.ticket.id, f"{PAUSED} {self.number}")
        if self.rests:
            await self.run.wait(self.named("pause"), self.is_over)
        else:
            await self.run.step(self.named("pause"), self._poll)

    async def _poll(self) -> None:
        while not self.is_over():
            await asyncio.sleep(0.1)


async def fail():
    raise ConnectionError("the service is down")


async def refuse():
    raise SoldOutError


async def hang():
    await asyncio.Event().wait()


async def dawdle():
    await asyncio.sleep(0.3)


async def decline():
    async def reply(reader, writer):
        await reader.readuntil(b"\r\n\r\n")
        writer.write(b"HTTP/1.1 402 Payment Required\r\nContent-Length: 8\r\n\r\ndeclined")
        writer.close()

    async with (
        await asyncio.start_server(reply, "127.0.0.1", 0) as server,
        httpx.AsyncClient(verify=False, trust_env=False, timeout=None) as client,
    ):
        response = await client.get(f"http://127.0.0.1:{server.sockets[0].getsockname()[1]}")
    response.raise_for_status()


async def ship_or_refund(turn, reserve, caught):
    try:
        await reserve()
    except caught:
        await turn.call("refund")
    else:
        await turn.call("ship")
    await turn.pause()


async def caught_failure(turn):
    await ship_or_refund(turn, lambda: turn.call("reserve", fail), ConnectionError)


async def caught_refusal(turn):
    await ship_or_refund(turn, lambda: turn.call("reserve", refuse), SoldOutError)


async def caught_http_error(turn):
    await ship_or_refund(turn, lambda: turn.call("reserve", decline), httpx.HTTPStatusError)


async def caught_timeout(turn):
    async def reserve():
        async with asyncio.timeout(1):
            await turn.call("reserve", hang)

    await ship_or_refund(turn, reserve, TimeoutError)


async def timeout_of_a_wait(turn):
    async def reserve():
        await asyncio.wait_for(turn.run.wait(turn.named("payment"), turn.is_over), 1)

    await ship_or_refund(turn, reserve, TimeoutError)


async def failed_outer_step(turn):
    async def book() -> None:
        await turn.call("hold")
        await turn.call("reserve", fail)

    await ship_or_refund(turn, lambda: turn.run.step(turn.named("book"), book), ConnectionError)


async def outer_steps(turn):
    """The first has ended, so a replay skips its inner steps. The second contains the pause."""

    async def book() -> None:
        await turn.call("hold")
        await turn.call("reserve")

    async def deliver() -> None:
        await turn.call("ship")
        await turn.pause()

    await turn.run.step(turn.named("book"), book)
    await turn.run.step(turn.named("deliver"), deliver)


async def race(turn, loser):
    async with asyncio.TaskGroup() as group:
        tasks = group.create_task(loser), group.create_task(turn.call("reserve", dawdle))
        done, _ = await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
        for task in tasks:
            task.cancel()
    await turn.call("refund" if tasks[0] in done else "ship")
    await turn.pause()


async def race_with_a_step(turn):
    await race(turn, turn.call("hold", hang))


async def race_with_a_wait(turn):
    """The loser's condition becomes true later."""
    await race(turn, turn.run.wait(turn.named("cancelled"), turn.is_over))


async def race_with_a_sleep(turn):
    await race(turn, turn.run.sleep(turn.named("deadline"), 600))


async def retried_failure(turn):
    await turn.call("hold")
    await turn.call("reserve", fail)
    await turn.call("ship")
    await turn.pause()


async def parallel_steps(turn):
    """One branch fails at first. Later, one pauses after the other has ended."""
    await turn.run.gather(turn.call("hold", dawdle), turn.call("reserve", fail))
    is_shipped = asyncio.Event()

    async def ship():
        await turn.call("ship")
        is_shipped.set()

    async def mail():
        await turn.call("mail")
        await is_shipped.wait()
        await turn.pause()

    await turn.run.gather(mail(), ship())


async def reported_failure(turn):
    """The first turn stores a step between a failure and its retry, which no replay reaches."""
    try:
        await turn.call("reserve", None if turn.number else fail)
    except ConnectionError:
        await turn.call("report")
        raise
    await turn.call("ship")
    await turn.pause()


# The calls of each turn.
CALLS = {
    caught_failure: "reserve refund",
    caught_refusal: "reserve refund",
    caught_http_error: "reserve refund",
    caught_timeout: "reserve refund",
    timeout_of_a_wait: "refund",
    failed_outer_step: "hold reserve refund",
    outer_steps: "hold reserve ship",
    race_with_a_step: "hold reserve ship",
    race_with_a_wait: "reserve ship",
    race_with_a_sleep: "reserve ship",
    retried_failure: "hold reserve reserve ship",
    parallel_steps: "hold reserve reserve mail ship",
    reported_failure: "reserve ship",
}
SCENARIOS = {each.__name__: each for each in CALLS}
KINDS = [f"{name}.{pause}" for name in SCENARIOS for pause in ("resting", "running")]


def expected_calls(ticket, turns):
    scenario = SCENARIOS[ticket.partition(".")[0]]
    calls = Counter(f"{name}/{turn}" for turn in range(turns) for name in CALLS[scenario].split())
    return calls + Counter(["reserve/0", "report/0"] if scenario is reported_failure else [])


class Ticket(Entity[int], name="tickets-ticket", shard_count=1):
    """Its id begins with one of `KINDS`, and its state is the number of turns that are over.

    With one shard, no rebalance interrupts a step, which would rightly run again.
    """

    def __init__(self, entity_id, ledger):
        self.id = entity_id
        self.ledger = ledger

    @command
    def begin(self, turns: int) -> None:
        self.sell.start("job", turns)

    @command
    def end_turns(self, count: int) -> None:
        self.state = count

    @job(backoff_s=0.05, drain_s=0)
    async def sell(self, run: Run, turns: int) -> list[str]:
        """Return the members on which the job began and ended."""
        name, pause, *_ = self.id.split(".")
        member = functools.partial(os.environ.get, "MEMBER", "")
        first = await run.step("first member", member)
        for number in range(turns):
            await SCENARIOS[name](Turn(self, run, number, pause == "resting"))
        return [first, await run.step("last member", member)]


def setup(system):
    system.host(Ticket, Ledger(os.environ["DIRECTORY"]))
    app.log_sources_at_exit()


async def play(tickets, ledger, turns):
    """Let each ticket play until it pauses in its turn of `turns`, and check its calls."""
    await asyncio.gather(*(tickets[each].end_turns(turn) for each, turn in turns.items()))
    for each, turn in turns.items():
        await until(functools.partial(ledger.has_paused, each, turn), f"turn {turn} of {each}")
        assert ledger.calls(each) == expected_calls(each, turn + 1), each


async def finish(tickets, ledger, turns):
    """End the last of each ticket's `turns`, check its calls, and return the jobs' results."""
    await asyncio.gather(*(tickets[each].end_turns(count) for each, count in turns.items()))
    results = {each: await tickets[each].sell.result("job") for each in turns}
    for each, count in turns.items():
        assert ledger.calls(each) == expected_calls(each, count), each
    return results
