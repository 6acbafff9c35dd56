"""A persistent, leased scheduler that charges each invoice once, through any crash.

    tenure --processes 3 --lease sqlite:leases.db --app scheduler    # beside scheduler/

Every member submits the same five invoices, and the scheduler accepts each one once. Kill its host
with `kill -9`: the next host recovers them and charges the rest. Each part has one task:

- The journal keeps the invoices, their reminders and their jobs, and fences a stale scheduler.
- A job calls the gateway on a thread, so a slow charge delays neither requests nor other charges.
- The lease keeps a second scheduler from competing for the stream during a partition.
- The gateway's idempotency key covers a crash between a charge and its commit.

One actor has at most 1,000 reminders and 1,000 jobs. For more, make each invoice a sharded entity.
"""

from __future__ import annotations

import os
import sqlite3
from contextlib import closing
from dataclasses import dataclass, field
from typing import Any

from node import Actor, ActorRef, ActorSystem, Ask, JobEnded, PersistentActor, Run, job, message, on

INVOICES = 5


class Gateway:
    """A payment service in an SQLite file. It makes one payment per key, however often called."""

    def __init__(self, path: str) -> None:
        self._path = path

    def charge(self, customer: str, cents: int, *, key: str) -> int:
        """Return the id of the payment for `key`, and make that payment if it is new. It blocks."""
        with closing(sqlite3.connect(self._path)) as database, database:
            database.execute(
                "CREATE TABLE IF NOT EXISTS payments (id INTEGER PRIMARY KEY, key TEXT UNIQUE, "
                "customer TEXT, cents INTEGER, requests INTEGER DEFAULT 1)"
            )
            (payment,) = database.execute(
                "INSERT INTO payments (key, customer, cents) VALUES (?, ?, ?) "
                "ON CONFLICT (key) DO UPDATE SET requests = requests + 1 RETURNING id",
                (key, customer, cents),
            ).fetchone()
        return int(payment)


@message("scheduler.schedule", idempotency_key="job_id")  # so an ask is retried across failovers
class Schedule(Ask[None]):
    """Charge `customer` after `delay_s`. The reply means that the job is durable."""

    job_id: str
    customer: str
    cents: int
    delay_s: float


@message("scheduler.due")
class Due:
    """The reminder of one job."""

    job_id: str


@message("scheduler.scheduled")
class Scheduled:
    """Event: a job was accepted."""

    job_id: str
    customer: str
    cents: int


@message("scheduler.charged")
class Charged:
    """Event: a job was paid."""

    job_id: str
    customer: str
    cents: int
    payment: int


@dataclass
class Jobs:
    """The scheduler's state, by job id."""

    pending: dict[str, Scheduled] = field(default_factory=dict)
    payments: dict[str, int] = field(default_factory=dict)


class Scheduler(PersistentActor[Jobs]):
    """Accepts jobs, and charges each one when its reminder is due."""

    def __init__(self, gateway: Gateway) -> None:
        self.state = Jobs()
        self._gateway = gateway

    def apply(self, event: Scheduled | Charged) -> None:
        """Update the state. Every recovery runs this again, so it never calls the gateway."""
        match event:
            case Scheduled():
                self.state.pending[event.job_id] = event
            case Charged():
                del self.state.pending[event.job_id]
                self.state.payments[event.job_id] = event.payment

    def pre_start(self) -> None:
        """Runs after the recovery."""
        pending, charged = len(self.state.pending), len(self.state.payments)
        print(f"scheduler: recovered {charged} charged and {pending} pending jobs", flush=True)

    @on(Schedule)
    def schedule(self, request: Schedule) -> None:
        """Store the invoice and its reminder in one commit."""
        if request.job_id in self.state.pending or request.job_id in self.state.payments:
            return  # a repeat whose receipt has expired
        self.reminders.once(request.job_id, request.delay_s, Due(request.job_id))
        self.persist(Scheduled(request.job_id, request.customer, request.cents))

    @on(Due)
    def due(self, due: Due) -> None:
        """Replace the reminder with a job."""
        self.jobs.start(due.job_id, self.state.pending[due.job_id])

    @job(Scheduled, attempts=None)
    def charge(self, invoice: Scheduled, _run: Run) -> int:
        """Runs again after an error or a crash, but ends once."""
        return self._gateway.charge(invoice.customer, invoice.cents, key=invoice.job_id)

    @on(JobEnded)
    def charged(self, ended: JobEnded) -> None:
        """Record the payment."""
        invoice, payment = ended.request, ended.result
        self.persist(Charged(invoice.job_id, invoice.customer, invoice.cents, payment))
        print(f"scheduler: charged {invoice.job_id} as payment {payment}", flush=True)


class Billing(Actor):
    """A client that submits the invoices, which are due one second apart."""

    def __init__(self, scheduler: ActorRef[Any]) -> None:
        self._scheduler = scheduler

    async def pre_start(self) -> None:
        """If an ask times out, supervision restarts this actor, and the keys make that safe."""
        for number in range(1, INVOICES + 1):
            invoice = Schedule(f"invoice-{number}", "ab"[number % 2], 100 * number, number)
            await self._scheduler.ask(invoice, 60.0)


def start(system: ActorSystem, gateway: Gateway) -> ActorRef[Any]:
    """Offer to host the scheduler, and return its ref. The member needs `--lease`."""
    return system.cluster.singleton.start(
        type_name="scheduler", actor=Scheduler, args=(gateway,), lease=True
    )


def setup(system: ActorSystem) -> None:
    """Start the scheduler and its client. `GATEWAY_DB` names the gateway's file."""
    scheduler = start(system, Gateway(os.environ.get("GATEWAY_DB", "gateway.db")))
    system.spawn(Billing, scheduler)
