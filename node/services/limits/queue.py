"""Decide which steps of one limit may run. This is a pure state machine over a sorted map.

A step has a *ticket*, which waits or is granted. The rows are part of the journal's format:

    ("ticket", slot, 0, 0)                the `Ticket`
    ("granted", slot, 0, 0)               its slot, if it has a permit
    ("queue", tenant, -priority, number)  its slot, if it waits
    ("aside", "", 0, aside)               its slot, if it waits but has left a permit unused
    ("age", "", 0, number)                the slot of either, oldest first
    ("share", tenant, 0, 0)               the `Share` of a tenant with tickets
    ("next", "", permits, turn)           a tenant with waiting tickets; the first one goes next
"""

from __future__ import annotations

from dataclasses import dataclass, field, replace
from math import inf
from typing import TYPE_CHECKING, Any

from node.serialization.messages import message
from node.services.limits.bounds import Bounds

if TYPE_CHECKING:
    from node.storage.maps.entries import MapEntries

TICKETS_MAX = 50_000  # each has at most five rows, so they fit a durable map
TENANT_WAITING_MAX = 40_000  # which leaves places for other tenants and higher priorities
GRANTS_MAX = 100  # per call, so that they fit one commit
UNUSED_CHECKS_MAX = 3  # a count instead of a time, which an outage would use up
LEAD_S = 0.25  # by which a grant precedes its start under a rate, to wake the job
DELAY_MAX_S = 1.0  # of a reserved start; a step that would wait longer returns to the queue

Key = tuple[str, str, int, int]


@message("tenure.limit.ticket")
class Ticket:
    """One step's request. A newer `token` voids what the job has said under an earlier one."""

    slot: str
    token: int
    path: str  # of the job's actor
    directions: list[Any]
    row_key: bytes
    wait: str
    tenant: str
    priority: int
    number: int = 0
    since: float = 0.0
    is_granted: bool = False
    is_used: bool = False  # the step has been allowed to start
    checks: int = 0  # that have found its permit unused
    aside: int = 0  # its position among those that get no permit until they enter again


@message("tenure.limit.share")
class Share:
    """The tickets of one tenant. Of tenants with equally many permits, the lowest turn is next."""

    running: int = 0
    waiting: int = 0
    turn: int = 0


@dataclass(frozen=True)
class Override:
    """What an operator has changed."""

    bounds: Bounds = field(default_factory=Bounds)
    is_paused: bool = False


@dataclass
class Totals:
    """The state beside the map. Its times are Unix times."""

    declared: Bounds = field(default_factory=Bounds)
    override: Override = Override()
    inherited: Override = Override()  # by `NAME/KEY` from `NAME`, as last read
    running: int = 0
    waiting: int = 0
    last_number: int = 0
    last_grant: float = 0.0
    last_start: float = 0.0


class Queue:
    """The tickets of one limit, at the Unix time `now`."""

    def __init__(self, totals: Totals, rows: MapEntries[Key, Any], now: float) -> None:
        self.overridden = totals.inherited.bounds.given() | totals.override.bounds.given()
        self.bounds = replace(totals.declared, **self.overridden)
        self.is_paused = totals.inherited.is_paused or totals.override.is_paused
        self._totals = totals
        self._rows = rows
        self._now = now

    def get(self, slot: str) -> Ticket | None:
        """Return the ticket of a step."""
        return self._rows.get(("ticket", slot, 0, 0))

    def tickets(self, *prefix: str, limit: int | None = None) -> list[Ticket]:
        """Return the first tickets of an index."""
        slots = self._rows.range(prefix=prefix, limit=limit)
        return [self._rows["ticket", slot, 0, 0] for _, slot in slots]

    def has_place_for(self, ticket: Ticket) -> bool:
        """Return whether a new ticket may be added."""
        if self._totals.running + self._totals.waiting >= TICKETS_MAX:
            return False
        if self._rows.get(("share", ticket.tenant, 0, 0), Share()).waiting < TENANT_WAITING_MAX:
            return True
        [(last, _)] = self._rows.range(prefix=("queue", ticket.tenant), limit=1, reverse=True)
        return ticket.priority > -last[2]

    def add(self, ticket: Ticket) -> None:
        """Queue a new ticket, or renew the token of a known one."""
        known = self.get(ticket.slot)
        if known is None:
            self._index(replace(ticket, number=self._next_number(), since=self._now), 1)
        elif known.aside:
            self.put_back(replace(known, token=ticket.token))
        else:
            self._rows["ticket", ticket.slot, 0, 0] = replace(known, token=ticket.token)

    def remove(self, ticket: Ticket) -> None:
        """Delete a ticket, which frees its permit."""
        self._index(ticket, -1)

    def withdraw(self, ticket: Ticket) -> None:
        """Delete a ticket with an unused permit, and give its turn under the rate to the next."""
        self.remove(ticket)
        if self.bounds.per_second:
            self._totals.last_grant -= 1 / self.bounds.per_second

    def defer(self, ticket: Ticket) -> None:
        """Set a granted ticket aside, and give an unused turn under the rate to the next."""
        self.put_back(ticket, aside=self._next_number())
        if self.bounds.per_second and not ticket.is_used:
            self._totals.last_grant -= 1 / self.bounds.per_second

    def put_back(self, ticket: Ticket, aside: int = 0) -> None:
        """Free a ticket's permit, and queue it in its former place unless it is set `aside`."""
        self.remove(ticket)
        self._index(replace(ticket, is_granted=False, is_used=False, checks=0, aside=aside), 1)

    def revoke_unused(self) -> None:
        """Count a check of the unused permits, so that jobs that cannot run block no others."""
        for ticket in [each for each in self.tickets("granted") if not each.is_used][:GRANTS_MAX]:
            if ticket.checks < UNUSED_CHECKS_MAX:
                self._rows["ticket", ticket.slot, 0, 0] = replace(ticket, checks=ticket.checks + 1)
            else:
                self.put_back(ticket, aside=self._next_number())

    def next_aside(self) -> list[Ticket]:
        """Return some of the tickets that are set aside, and others the next time."""
        tickets = self.tickets("aside", limit=GRANTS_MAX)
        for ticket in tickets:
            self.put_back(ticket, aside=self._next_number())
        return tickets

    def grant(self) -> list[Ticket]:
        """Grant the permits that are due, and return their tickets."""
        # Only a clock that was ahead of this one can have stored later times.
        self._totals.last_grant = min(self._totals.last_grant, self._now + LEAD_S)
        self._totals.last_start = min(self._totals.last_start, self._now + DELAY_MAX_S)
        granted: list[Ticket] = []
        while len(granted) < GRANTS_MAX and self.next_grant_s() == 0:
            [(_, tenant)] = self._rows.range(prefix=("next",), limit=1)
            [ticket] = self.tickets("queue", tenant, limit=1)
            self._totals.last_grant = self._next_granted_start()
            self.remove(ticket)
            granted.append(replace(ticket, is_granted=True))
            self._index(granted[-1], 1)
        return granted

    def next_grant_s(self) -> float:
        """Return the time until a permit is due, which is infinite if none is free or wanted."""
        for (_, _, permits, _), _ in self._rows.range(prefix=("next",), limit=1):
            if self._allows(self._totals.running + 1, permits + 1):
                return max(0.0, self._next_granted_start() - LEAD_S - self._now)
        return inf

    def start(self, ticket: Ticket) -> float | None:
        """Reserve a start and return its delay, or None if the step has to wait.

        A permit is not enough, because the bounds may have changed, and retries count for the rate.
        """
        at, share = self._after(self._totals.last_start), self._rows["share", ticket.tenant, 0, 0]
        is_allowed = ticket.is_granted and self._allows(self._totals.running, share.running)
        if not is_allowed or at > self._now + DELAY_MAX_S:
            return None
        self._totals.last_start = at
        self._rows["ticket", ticket.slot, 0, 0] = replace(ticket, is_used=True)
        return at - self._now

    def next_start_s(self) -> float:
        """Return the time until the rate allows a start, which is negative once it does."""
        return self._totals.last_start + 1 / (self.bounds.per_second or inf) - self._now

    def oldest_s(self) -> float:
        """Return the longest current wait."""
        return max([0.0, *(self._now - each.since for each in self.tickets("age", limit=1))])

    def stalled_s(self) -> float:
        """Return for how long steps have waited and none has started, though the rate allows it."""
        return max(0.0, min(self.oldest_s(), -self.next_start_s()))

    def bottlenecks(self) -> list[list[Ticket]]:
        """Return each group of holders that has all the permits that a waiting step could get."""
        holders = self.tickets("granted") if self._totals.waiting else []
        by_tenant: dict[str, list[Ticket]] = {}
        for ticket in holders:
            by_tenant.setdefault(ticket.tenant, []).append(ticket)
        groups = [holders] if len(holders) >= (self.bounds.running or inf) else []
        for tenant, own in by_tenant.items():
            is_full = len(own) >= (self.bounds.running_per_tenant or inf)
            if is_full and self._rows["share", tenant, 0, 0].waiting:
                groups.append(own)
        return groups

    def _allows(self, running: int, of_tenant: int) -> bool:
        fits_tenant = of_tenant <= (self.bounds.running_per_tenant or inf)
        return fits_tenant and running <= (self.bounds.running or inf) and not self.is_paused

    def _next_granted_start(self) -> float:
        return self._after(max(self._totals.last_grant, self._totals.last_start))

    def _after(self, start: float) -> float:
        rate = self.bounds.per_second
        return self._now if rate is None else max(self._now, start + 1 / rate)

    def _next_number(self) -> int:
        self._totals.last_number += 1
        return self._totals.last_number

    def _index(self, ticket: Ticket, change: int) -> None:
        """Add (1) or delete (-1) the rows of a ticket."""
        rows: dict[Key, object] = {("ticket", ticket.slot, 0, 0): ticket}
        if ticket.is_granted:
            rows["granted", ticket.slot, 0, 0] = ticket.slot
            self._count(ticket.tenant, running=change)
        elif ticket.aside:
            rows["aside", "", 0, ticket.aside] = ticket.slot
            rows["age", "", 0, ticket.number] = ticket.slot
            self._totals.waiting += change
        else:
            rows["queue", ticket.tenant, -ticket.priority, ticket.number] = ticket.slot
            rows["age", "", 0, ticket.number] = ticket.slot
            self._count(ticket.tenant, waiting=change)
        for key, value in rows.items():
            if change > 0:
                self._rows[key] = value
            else:
                del self._rows[key]

    def _count(self, tenant: str, running: int = 0, waiting: int = 0) -> None:
        """Update a tenant's share. One that gets or frees a permit goes behind its equals."""
        self._totals.running += running
        self._totals.waiting += waiting
        old = self._rows.pop(("share", tenant, 0, 0), Share())
        turn = self._next_number() if running or not old.waiting else old.turn
        new = Share(old.running + running, old.waiting + waiting, turn)
        if old.waiting:
            del self._rows["next", "", old.running, old.turn]
        if new.waiting:
            self._rows["next", "", new.running, new.turn] = tenant
        if new.waiting or new.running:
            self._rows["share", tenant, 0, 0] = new
