"""A persistent, leased scheduler that charges each invoice once, through any crash.

    tenure --processes 3 --lease sqlite:leases.db --app scheduler    # beside scheduler/

`Billing` submits five invoices, which are due one second apart. Kill the host of the scheduler
with `kill -9`: the next host recovers them and charges the rest. Each part has one task:

- The journal keeps the invoices, their reminders and their jobs, and fences a stale scheduler.
- A job calls the gateway on a thread, so a slow charge delays neither requests nor other charges.
- The lease keeps a second scheduler from competing for the stream during a partition.
- The gateway's idempotency key covers a crash between a charge and its commit.

One actor has at most 1,000 reminders and 1,000 jobs. For more, make each invoice an entity.
"""

from __future__ import annotations

import os
import sqlite3
from contextlib import closing
from dataclasses import dataclass, field

from node import (
    ActorSystem,
    JobEnded,
    PersistentSingleton,
    Run,
    Singleton,
    command,
    job,
    message,
    on,
)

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


class Scheduler(PersistentSingleton[Jobs], name="scheduler"):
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

    @command
    def schedule(self, job_id: str, customer: str, cents: int, delay_s: float) -> None:
        """Charge `customer` after `delay_s`. One commit stores the invoice and its reminder."""
        if job_id in self.state.pending or job_id in self.state.payments:
            return
        self.reminders.once(job_id, delay_s, self.due.message(job_id))
        self.persist(Scheduled(job_id, customer, cents))

    @command(internal=True)
    def due(self, job_id: str) -> None:
        """Replace the reminder with a job."""
        self.charge.start(job_id, self.state.pending[job_id])

    @job(attempts=None)
    def charge(self, run: Run, invoice: Scheduled) -> int:
        """Runs again after an error or a crash, so the gateway's key names the invoice."""
        return self._gateway.charge(invoice.customer, invoice.cents, key=invoice.job_id)

    @on(JobEnded)
    def ended(self, ended: JobEnded) -> None:
        """Record the payment. An invoice whose job an operator has cancelled stays pending."""
        if ended.outcome == "done":
            invoice = self.state.pending[ended.key]
            self.persist(Charged(invoice.job_id, invoice.customer, invoice.cents, ended.result))
            print(f"scheduler: charged {invoice.job_id} as payment {ended.result}", flush=True)


class Billing(Singleton[None], name="billing"):
    """Stands for the part of an application that issues invoices."""

    def pre_start(self) -> None:
        """Every start submits the same invoices, and the scheduler accepts each one once."""
        scheduler = self.context.singleton(Scheduler)
        for number in range(1, INVOICES + 1):
            customer = "ab"[number % 2]
            call = scheduler.schedule.message(f"invoice-{number}", customer, 100 * number, number)
            self.outbox.send(scheduler, call)


def start(system: ActorSystem, gateway: Gateway) -> None:
    """Offer to host both singletons. The member needs `--lease`."""
    system.host(Scheduler, gateway, lease=True)
    system.host(Billing)


def setup(system: ActorSystem) -> None:
    """Start the example. `GATEWAY_DB` names the gateway's file."""
    start(system, Gateway(os.environ.get("GATEWAY_DB", "gateway.db")))
