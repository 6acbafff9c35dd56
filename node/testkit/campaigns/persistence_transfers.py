"""Transfers through the outbox and through sagas, for simulated and real fault runs.

Call `start_transfers` on every member, spawn `Payer`s, and pass the journal to `stored_steps`.
`persistence_transfer_checker` judges the result from the journal alone.
"""

import asyncio
import contextlib
import random
from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any, Literal

from node.actors.actor import Actor, on
from node.actors.gating.authority import AuthorityCancelled
from node.actors.parts import State
from node.errors import TenureError
from node.jobs.api import JobEnded, Run, job
from node.journal.store import Journal, Loaded, Span
from node.persistence.actor import DurableActor, PersistentActor
from node.placement.entities.handle import Entities
from node.serialization.domain_errors import DomainError
from node.serialization.messages import message
from node.serialization.registry import Ask
from node.storage.formats import records
from node.storage.work.outbox import Undeliverable
from node.system.actor_system import ActorSystem
from node.testkit.campaigns.persistence_transfer_checker import Stored, StoredStep

PURSE, TALLY = "purse", "tally"
OPENING_CENTS = 100
SAGA_SHARE, AUDIT_SHARE = 0.4, 0.05
BACKLOG_MAX = 50  # per purse, of jobs and of outbox messages
PAUSES_S = (0.0, 0.0, 0.3, 3.0)
BURST_SHARE, BURST_GAPS_S = 0.3, (0.0, 0.002, 0.03)

Effect = Literal["tell", "reply", "post", "refused post", "job start", "job cancellation"]
Saw = Callable[[Effect, str, str, str], None]
"""Gets an effect, and the purse, transfer and step whose commit must be durable by now."""


class DeclinedError(DomainError, name="tenure.testkit.purse.declined"):
    """A purse refuses a transfer or one of its steps."""


@message("tenure.testkit.purse.step", idempotency_key="key")
class Posting(Ask[None]):
    """The only event, and the command to persist it. `StoredStep` documents the fields."""

    transfer: str
    step: str
    cents: int = 0
    source: str = ""
    number: int = 0
    key: str | None = None


@message("tenure.testkit.purse.pay", idempotency_key="transfer")
class Pay(Ask[None]):
    """Send money through the outbox."""

    transfer: str
    target: str
    cents: int


@message("tenure.testkit.purse.move", idempotency_key="transfer")
class Move(Ask[None]):
    """Move money between two other purses in a saga, which pauses after each step."""

    transfer: str
    source: str
    target: str
    cents: int
    pause_s: float


@message("tenure.testkit.purse.audit", idempotency_key="transfer")
class Audit(Ask[None]):
    """Run a job that commits, and is then cancelled while its next message is in the mailbox."""

    transfer: str
    pause_s: float


@message("tenure.testkit.purse.cancel")
class Cancel:
    """Cancel a job."""

    transfer: str


@message("tenure.testkit.purse.advice")
class Advice:
    """`purse` has sent a transfer."""

    purse: str
    transfer: str


@message("tenure.testkit.purse.count")
class Count:
    """A job of `purse` has ended."""

    purse: str


@dataclass(slots=True)
class Cash:
    """The state of a `Purse`."""

    cents: int = OPENING_CENTS
    jobs: int = 0


@dataclass(slots=True)
class Endings:
    """The state of the `Tally`."""

    by_purse: dict[str, int] = field(default_factory=dict)


class Tally(DurableActor[Endings]):
    """A singleton that counts the ended jobs, so that a repeated or lost message shows."""

    @on(Count)
    def count(self, count: Count) -> None:
        """Add one."""
        self.state.by_purse[count.purse] = self.state.by_purse.get(count.purse, 0) + 1


class Purse(PersistentActor[Cash]):
    """An account that also runs sagas. `peers` returns its type's handle and the tally's ref.

    Its refusals depend on its state, so a refused step would succeed if it ran again later.
    """

    snapshot_every = 50

    def __init__(
        self, entity_id: str, peers: Callable[[], tuple[Entities[Any], Any]], saw: Saw | None
    ) -> None:
        self.state = Cash()
        self._id = entity_id
        self._purses, self._tally = peers()
        self._is_witnessed = saw is not None
        self._saw: Saw = saw or (lambda *_: None)

    def apply(self, event: Posting) -> None:
        """Book the step."""
        self.state.cents += event.cents
        self.state.jobs += (event.step == "begun") - event.step.startswith("ended")

    @on(Posting)
    def step(self, step: Posting) -> None:
        """Persist a step, unless it overdraws the purse or is an unlucky payment."""
        is_unlucky = step.step in ("credit", "received") and self.sequence_number % 7 == 3
        if step.step == "received":
            self._saw("refused post" if is_unlucky else "post", step.source, step.transfer, "sent")
        if is_unlucky or self.state.cents + step.cents < 0:
            raise DeclinedError
        self.persist(Posting(step.transfer, step.step, step.cents, step.source, step.number))

    @on(Pay)
    def pay(self, pay: Pay) -> None:
        """Debit this purse, and credit the target through the outbox."""
        if self.outbox.pending() >= BACKLOG_MAX:
            raise DeclinedError
        self.step(Posting(pay.transfer, "sent", -pay.cents))
        credit = Posting(pay.transfer, "received", pay.cents, self._id, self.sequence_number)
        self.outbox.send(self._purses[pay.target], credit)
        if self._is_witnessed:
            self._purses[pay.target].tell(Advice(self._id, pay.transfer))

    @on(Advice)
    def advised(self, advice: Advice) -> None:
        """Show the tell to the witness."""
        self._saw("tell", advice.purse, advice.transfer, "sent")

    @on(Undeliverable)
    def returned(self, refused: Undeliverable) -> None:
        """Take the money back."""
        self.persist(Posting(refused.message.transfer, "returned", refused.message.cents))

    @on(Move, Audit)
    def begin(self, request: Move | Audit) -> None:
        """Start a job."""
        if self.state.jobs >= BACKLOG_MAX:
            raise DeclinedError
        self.persist(Posting(request.transfer, "begun"))
        self.jobs.start(request.transfer, request)

    @job(Move, attempts=None, drain_s=1.0)
    async def move(self, move: Move, run: Run) -> None:
        """Debit and credit, and refund if the credit is refused."""

        async def ask(purse: str, step: str, cents: int) -> None:
            key = f"{run.key}/{step}"
            try:
                await self._purses[purse].ask(Posting(move.transfer, step, cents, key=key))
            except DeclinedError:
                await asyncio.sleep(move.pause_s)
                raise
            self._saw("reply", purse, move.transfer, step)
            await asyncio.sleep(move.pause_s)

        self._saw("job start", self._id, move.transfer, "begun")
        await ask(move.source, "debit", -move.cents)
        try:
            await ask(move.target, "credit", move.cents)
        except DeclinedError:
            await ask(move.source, "refund", move.cents)
            raise

    @job(Audit, attempts=None, drain_s=0.0)
    async def audit(self, audit: Audit, run: Run) -> None:
        """Commit progress, then cancel this job while a further commit waits."""
        progress = Posting(audit.transfer, "progress")
        await run.commit(progress)
        self._saw("reply", self._id, audit.transfer, "progress")
        await asyncio.sleep(audit.pause_s)
        commits = run.commit(Cancel(audit.transfer)), run.commit(progress)
        try:
            await asyncio.gather(*commits, return_exceptions=True)
        except AuthorityCancelled:
            raise  # caused by a partition, not by a commit
        except asyncio.CancelledError:
            cell = self.context._cell  # no public API tells this from the end of the instance
            if cell.actor is self and cell.state is State.RUNNING:
                self._saw("job cancellation", self._id, audit.transfer, "cancel")
            raise

    @on(Cancel)
    def cancel(self, cancel: Cancel) -> None:
        """Cancel a job."""
        self.persist(Posting(cancel.transfer, "cancel"))
        self.jobs.cancel(cancel.transfer)

    @on(JobEnded)
    def ended(self, ended: JobEnded) -> None:
        """Persist the outcome, and tell the tally."""
        self.persist(Posting(ended.key, f"ended {ended.outcome}"))
        self.outbox.send(self._tally, Count(self._id))


def start_transfers(system: ActorSystem, saw: Saw | None = None, **options: Any) -> Entities[Any]:
    """Host the purses, with these options of `Sharding.start`, and the tally."""
    tally = system.cluster.singleton.start(type_name=TALLY, actor=Tally)
    purses: Entities[Any] = system.cluster.sharding.start(
        type_name=PURSE, actor=Purse, args=(lambda: (purses, tally), saw), **options
    )
    return purses


class Payer(Actor):
    """Orders one random transfer after another among `count` purses, until `is_closed()`.

    `name` is unique. It waits up to `pause_s` between two, and a saga one of `pauses_s` per step.
    Some payments are a burst of up to `burst_max`, whose commits overlap with their delivery.
    """

    def __init__(
        self,
        name: str,
        purses: Entities[Any],
        count: int,
        is_closed: Callable[[], bool],
        pause_s: float = 0.0,
        pauses_s: tuple[float, ...] = PAUSES_S,
        burst_max: int = 1,
    ) -> None:
        self._name = name
        self._purses = purses
        self._count = count
        self._is_closed = is_closed
        self._pause_s = pause_s
        self._pauses_s = pauses_s
        self._burst_max = burst_max

    def pre_start(self) -> None:
        """Begin."""
        self.context.create_task(self._order())

    async def _order(self) -> None:
        dice, number = random.Random(f"payer {self._name}"), 0
        while not self._is_closed():
            number += 1
            host, source, target = (str(dice.randrange(self._count)) for _ in range(3))
            transfer, cents, kind = f"{self._name}.{number}", dice.randint(1, 40), dice.random()
            order: Ask[None] = Pay(transfer, target, cents)
            if kind < AUDIT_SHARE:
                order = Audit(transfer, dice.choice(self._pauses_s))
            elif kind < AUDIT_SHARE + SAGA_SHARE:
                order = Move(transfer, source, target, cents, dice.choice(self._pauses_s))
            asks = [self._ask(host, order)]
            if isinstance(order, Pay) and dice.random() < BURST_SHARE:
                gap_s = dice.choice(BURST_GAPS_S)
                asks += (
                    self._ask(host, Pay(f"{transfer}.{part}", target, 1), part * gap_s)
                    for part in range(1, self._burst_max)
                )
            await asyncio.gather(*asks)
            await asyncio.sleep(0.001 + self._pause_s * dice.random())

    async def _ask(self, host: str, order: Ask[None], after_s: float = 0.0) -> None:
        if after_s:
            await asyncio.sleep(after_s)
        with contextlib.suppress(TenureError):  # the journal shows what took effect
            await self._purses[host].ask(order)


async def stored_steps(journal: Journal) -> Stored:
    """Load the purses and the tally as recovery does, with the number of their rows of work."""
    steps: list[StoredStep] = []
    tallied, rows = Counter[str](), 0
    for type_name in (PURSE, TALLY):
        for head in await journal.streams(None, type_name):
            seq, purse = 0, head.name.entity_id.decode()
            while seq < head.seq:
                (page,) = await journal.load([Span(head, seq, reminders=not seq)])
                if not isinstance(page, Loaded):
                    raise page or TenureError(f"the stream {head.name} changed during the check")
                seq, rows = page.seq, rows + len(page.reminders)
                for kind, data in page.events:
                    e: Any = records.reader_of(kind, Tally)[1](records.unpack(data))
                    if type_name == TALLY:
                        tallied = Counter(e.state.by_purse)
                    else:
                        steps.append(
                            StoredStep(purse, e.transfer, e.step, e.cents, e.source, e.number)
                        )
    return Stored(steps, tallied, rows)
