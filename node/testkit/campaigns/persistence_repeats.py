"""Inner calls and steps for the persistence simulation, and their checker.

A shop fills an order by booking entries at a supplier, without keys. It then stores the entries
that it believes it has made. Those must be what was booked, however often its code has run.
The first entry depends on the shop's state, which the orders of other callers change.
"""

import asyncio
import contextlib
import itertools
import random
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Mapping
from typing import Literal

from node.actors.actor import Actor, on
from node.actors.calls.execution import in_retry
from node.actors.supervision import Resume
from node.errors import TenureError
from node.jobs.api import JobEnded, Run
from node.methods.actors import PersistentEntity
from node.methods.decorators import command, job, query
from node.methods.proxies import Proxies
from node.serialization.domain_errors import DomainError
from node.serialization.messages import message
from node.system.actor_system import ActorSystem
from node.testkit.campaigns.persistence_checker import Verdict
from node.testkit.campaigns.persistence_streams import Stored

SHOP, SHOPS, SHARDS = "tenure-testkit-shop", 3, 3
SUPPLIER = "supplier"
TAKES_S = (0.0, 0.3, 1.5)
REFUSED_EVERY, UNDONE_EVERY, FAILED_EVERY, WAITS_EVERY = 3, 5, 4, 2  # events of the supplier
NEVER_S = 3600.0  # a handler that times out has raised, so its retry would make new calls

Counters = Mapping[str, int]
Way = Literal["call", "reminder", "outbox", "job"]
WAYS: tuple[Way, ...] = ("call", "reminder", "outbox", "job", "job")


class SoldOutError(DomainError, name="tenure.testkit.shop.sold-out"):
    """The refusal of an extra."""


@message("tenure.testkit.shop.booked")
class Booked:
    """The only event. If an order is "filled", `entries` are its bookings, as WHAT@NUMBER."""

    order: str
    what: str
    entries: tuple[str, ...] = ()


class Shop(PersistentEntity[int], name=SHOP, shard_count=SHARDS):
    """A shop or the supplier. One type saves each run a coordinator."""

    snapshot_every = 20

    def __init__(self, _entity_id: str, dice: random.Random) -> None:
        self.state = 0
        self._dice = dice

    def apply(self, event: Booked) -> None:
        """Count the event."""
        self.state += 1

    @query
    def count(self) -> int:
        """Return a value that a later attempt would not read again."""
        return self.state

    @command
    def book(self, order: str, what: str) -> int:
        """Store an entry and return its number. Whether it is refused depends on the moment."""
        if what == "extra" and self.state % REFUSED_EVERY == 0:
            raise SoldOutError
        self.persist(Booked(order, what))
        return self.state

    @command
    def place(self, order: str, way: Way) -> None:
        """Store the work that fills an order."""
        self.persist(Booked(order, "placed"))
        if way == "reminder":
            self.reminders.once(order, 0.1, self.fill.message(order))
        elif way == "outbox":
            shop = self.context.entities(Shop)[str(self.state % SHOPS)]
            self.outbox.send(shop, self.fill.message(order))
        else:
            self.trade.start(order, order)

    @command
    async def fill(self, order: str) -> None:
        """Fill an order with inner calls.

        A reply decides whether it undoes its call, so a run that follows a crash decides alike.
        Otherwise a crash between the undo and the commit of the failure would lose the hold.
        """
        book = self.context.entities(Shop)[SUPPLIER].book.options(timeout_s=NEVER_S)
        hold = f"hold {self.state}"
        with in_retry("repeat"):
            held = await book(order, hold)
            if held % UNDONE_EVERY == 0:
                await book(order, f"undo {hold}@{held}")
                raise OSError("the mail server is down")
        entries = await self._buy(order)
        await asyncio.sleep(self._dice.choice(TAKES_S))
        self.persist(Booked(order, "filled", (f"{hold}@{held}", *entries)))

    async def _buy(self, order: str) -> list[str]:
        """Make concurrent calls, in another order each time. Two of them are equal."""
        book = self.context.entities(Shop)[SUPPLIER].book.options(timeout_s=NEVER_S)

        async def entry(what: str) -> str:
            with contextlib.suppress(SoldOutError):
                return f"{what}@{await book(order, what)}"
            return ""

        calls = map(entry, self._dice.sample(["pair", "pair", "extra"], 3))
        return [each for each in await asyncio.gather(*calls) if each]

    @command
    def ask(self, order: str) -> None:
        """Have the state changed a little later."""
        self.reminders.once(f"{order} answer", self._dice.choice(TAKES_S), self.answer.message())

    @command
    def answer(self) -> None:
        """Change the state."""
        self.persist(Booked("", "answer"))

    @command
    def send(self, order: str) -> None:
        """Start the job that a shop's job awaits."""
        self.deliver.start(f"{order} parcel", order)

    @job(attempts=None, drain_s=0.2, backoff_s=0.3)
    async def deliver(self, run: Run, order: str) -> str:
        """Book an entry after a sleep."""
        await run.sleep("way", self._dice.choice(TAKES_S))
        return f"parcel@{await run.step('book', run.commit, self.book.message(order, 'parcel'))}"

    async def _await_both(self, run: Run, order: str) -> str:
        """Wait for a command and for another job together, and return the entry of that."""
        supplier = self.context.entities(Shop)[SUPPLIER]
        seen = await run.step("seen", lambda: self.state)
        await run.step("ask", run.commit, self.ask.message(order))
        await run.step("send", supplier.send.options(timeout_s=NEVER_S), order)
        answered = run.wait("answer", lambda: self.state > seen)
        parcel = run.result("parcel", supplier.deliver, f"{order} parcel")
        return str((await asyncio.gather(answered, parcel))[1])

    @job(attempts=None, drain_s=0.2, backoff_s=0.3)
    async def trade(self, run: Run, order: str) -> list[str]:
        """Fill an order with steps and waits."""
        supplier = self.context.entities(Shop)[SUPPLIER]
        book, entries = supplier.book.options(timeout_s=NEVER_S), []

        async def step(name: str, what: str) -> None:
            entries.append(f"{what}@{await run.step(name, book, order, what)}")

        count = await run.step("read", supplier.count)
        await step("take", f"take {count}")
        with contextlib.suppress(SoldOutError):
            await step("extra", "extra")
        noted = await run.step("note", run.commit, self.book.message(order, "note"))
        if run.attempt == 1 and count % FAILED_EVERY == 0:
            raise OSError("the mail server is down")
        try:
            await asyncio.sleep(self._dice.choice(TAKES_S))
            entries += await run.step("buy", self._buy, order)
            if count % WAITS_EVERY == 0:
                entries.append(await self._await_both(run, order))
        finally:
            await step("release", "release")
        return [*entries, f"note@{noted}"]

    @on(JobEnded)
    def ended(self, ended: JobEnded) -> None:
        """Persist the result. A job that has failed leaves its order unfilled."""
        if ended.outcome == "done" and self.context.entity_id != SUPPLIER:
            self.persist(Booked(ended.key, "filled", tuple(ended.result)))


class Shopper(Actor):
    """Sends one random order after another until `is_closed()`. `name` is unique."""

    def __init__(
        self, name: str, shops: Proxies[Shop], is_closed: Callable[[], bool], pause_s: float
    ) -> None:
        self._name = name
        self._shops = shops
        self._is_closed = is_closed
        self._pause_s = pause_s

    def pre_start(self) -> None:
        """Begin."""
        self.context.create_task(self._order())

    async def _order(self) -> None:
        dice = random.Random(f"shopper {self._name}")
        for number in itertools.count():
            await asyncio.sleep(self._pause_s * dice.random())
            if self._is_closed():
                return
            order, way = f"{self._name}.{number}", dice.choice(WAYS)
            shop = self._shops[str(dice.randrange(SHOPS))]
            call = shop.fill.options(key=order)
            for _ in range(2 if way == "call" else 1):  # the second continues or repeats the first
                with contextlib.suppress(TenureError):  # the journal shows what took effect
                    await (call(order) if way == "call" else shop.place(order, way))


def start_shops(
    system: ActorSystem,
    name: str,
    is_closed: Callable[[], bool],
    *,
    pause_s: float,
    idle_s: float | None,
    actor: type[Shop] = Shop,
) -> Counters:
    """Host the shops, and order at most `pause_s` apart. Return the member's counters."""
    shops = system.host(actor, random.Random(f"shops {name}"), idle_s=idle_s, supervision=Resume())
    system.spawn(Shopper, name, shops, is_closed, pause_s)
    return system.runtime.diagnostics.counters


def check_repeats(
    verdict: Verdict, stored: Stored, *, is_drained: bool, counters: Iterable[Counters] = ()
) -> None:
    """Add the anomalies. Pass `is_drained=False` if stored work had no chance to finish.

    `counters` are those of all members, past and present. Each begun command that one has reported
    as abandoned excuses one order with entries that nothing accounts for.
    """
    booked, placed, filled = defaultdict[str, list[str]](list), list[str](), list[Booked]()
    for events in stored.events.values():
        released = set[str]()
        for number, event in enumerate(events, 1):
            entries, undone = booked[event.order], event.what.removeprefix("undo ")
            if event.what == "placed":
                placed.append(event.order)
            elif event.what == "answer":
                verdict.compensated["wait"] += 1
            elif event.what == "filled":
                filled.append(event)
            elif undone in entries:
                entries.remove(undone)
                verdict.compensated["undone call"] += 1
            else:
                entries.append(f"{event.what}@{number}")
            if event.order in released:
                verdict.add("cleaned_up_early", event)
            if event.what == "release":
                released.add(event.order)
    unaccounted: list[tuple[str, str]] = []
    for event in filled:
        entries = booked.pop(event.order, [])
        example = f"order {event.order}, which has booked {entries} and reports {event.entries}"
        if len(entries) > len(event.entries):
            unaccounted.append(("calls_repeated", example))
        elif Counter(entries) != Counter(event.entries):
            verdict.add("calls_diverged", example)
    verdict.filled += len(filled)
    if is_drained:
        for order, entries in booked.items():
            example = f"order {order}, which has booked {entries}"
            if order in placed:
                verdict.add("orders_unfilled", example)
            elif entries:  # a call has begun, so it must end even if its caller is lost
                unaccounted.append(("orders_unfilled", example))
        if stored.pending:
            verdict.add("orders_unfilled", f"{stored.pending} rows that are left")
    abandoned = sum(each.get("begun commands: abandoned", 0) for each in counters)
    for anomaly, example in unaccounted[abandoned:]:
        verdict.add(anomaly, example)
