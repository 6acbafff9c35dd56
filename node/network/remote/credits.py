"""Carry the credits of `send` between members, and return them to their senders.

A credit is sent with its message as its origin and a number. The member that ends it, or forwards
its message, reports that to the origin, in one batch per loop iteration. Reports can be lost with a
connection or a member, so the origin polls the holders of its older credits, and takes back those
that they do not have. A paused holder does not reply, so its senders keep waiting.
"""

import asyncio
import contextvars
from collections.abc import Callable
from typing import Any

from gossip.membership import NodeId
from node.actors.flow.credits import KEPT, Credit
from node.actors.flow.windows import OwnCredit
from node.actors.ref import ActorRef
from node.actors.runtime import Runtime
from node.errors import MessageError
from node.network.remote.codec import CREDIT_POLL, CREDIT_REPORT, PROBE, TEMP, printable
from node.network.remote.links import Links
from node.serialization.payloads import is_path

POLL_S = 1.0
SILENT_POLLS = 5  # how long a holder may be silent once its recipient is routed elsewhere
NUMBERS_MAX = 2_000  # per envelope, so that it fits the smallest frame


class HeldCredit(Credit):
    """A credit of another member, whose message is here."""

    __slots__ = ("_credits", "is_exempt", "number", "origin")

    def __init__(self, owner: RemoteCredits, origin: NodeId, number: int) -> None:
        self._credits = owner
        self.origin = origin
        self.number = number
        self.is_exempt = number > 0

    def release(self, mailbox_max: int = 0) -> None:
        self._credits.report(self, mailbox_max)

    def lose(self, why: str) -> None:
        self._credits.report(self, printable(why))


class RemoteCredits:
    """This member's credits that are away, and those of other members that it holds.

    A report lists the numbers for each outcome. An int means released, and is the recipient's
    `mailbox_max` or 0. A string means lost, and gives the reason. A ref names the new holder.
    """

    def __init__(self, runtime: Runtime, links: Links) -> None:
        self._runtime = runtime
        self._links = links
        self._context = contextvars.Context()
        self._away: dict[int, OwnCredit] = {}
        self._held: dict[NodeId, set[int]] = {}
        self._reports: dict[NodeId, dict[int | str | NodeId, list[int]]] = {}
        self._silent: dict[tuple[str, int], int] = {}  # polls without a report, by address
        self._old_below = 0  # credits with a lower number were away at the last poll
        self._poller: asyncio.TimerHandle | None = None
        self.readers: dict[int, Callable[[NodeId, list[Any]], None]] = {
            CREDIT_REPORT: self._on_report,
            CREDIT_POLL: self._on_poll,
            PROBE: self._on_probe,
        }

    # Credits in messages

    def field(self, credit: Credit) -> object:
        """Return a credit's wire form: a number, an origin and a number, or 0 for `KEPT`.

        The number is negative if the credit is not exempt from `mailbox_max`.
        """
        if type(credit) is OwnCredit:
            number = next(self._links.numbers)
            credit.number = number if credit.is_exempt else -number
            return credit.number
        if type(credit) is HeldCredit:
            return self._ref(credit.origin), credit.number
        return 0

    def read(self, node: NodeId, field: object) -> Credit | None:
        """Return the credit of a message from `node`. An invalid field is ignored."""
        if type(field) is list and len(field) == 2 and isinstance(field[0], ActorRef):
            node, field = field[0].node, field[1]
        if type(field) is not int:
            return None
        if not field:
            return KEPT
        if node == self._runtime.here:
            return self._away.pop(field, KEPT)
        self._held.setdefault(node, set()).add(field)
        return HeldCredit(self, node, field)

    def sent(self, credit: Credit, node: NodeId) -> None:
        """Record that a credit's message has been queued for `node`."""
        if type(credit) is OwnCredit:
            credit.node = node
            self._away[credit.number] = credit
            if self._poller is None:
                self._poll_later()
        elif type(credit) is HeldCredit:
            self.report(credit, node)

    def unsent(self, credit: Credit) -> None:
        """Undo `sent`, because the link has dropped the message."""
        if type(credit) is OwnCredit:
            self._away.pop(credit.number, None)
        elif type(credit) is HeldCredit:
            self._held.setdefault(credit.origin, set()).add(credit.number)
            self._queue(credit.origin, self._runtime.here).append(credit.number)

    # As the holder

    def report(self, credit: HeldCredit, outcome: int | str | NodeId) -> None:
        """Give up a credit, and tell its origin what became of it."""
        held = self._held.get(credit.origin)
        if held is not None and credit.number in held:
            held.remove(credit.number)
            if not held:
                del self._held[credit.origin]
            self._queue(credit.origin, outcome).append(credit.number)

    def _queue(self, origin: NodeId, outcome: int | str | NodeId) -> list[int]:
        if not self._reports:
            self._runtime.loop.call_soon(self._send_reports, context=self._context)
        return self._reports.setdefault(origin, {}).setdefault(outcome, [])

    def _send_reports(self) -> None:
        reports, self._reports = self._reports, {}
        for origin, outcomes in reports.items():
            for outcome, numbers in outcomes.items():
                field = self._ref(outcome) if isinstance(outcome, NodeId) else outcome
                for at in range(0, len(numbers), NUMBERS_MAX):
                    part = numbers[at : at + NUMBERS_MAX]
                    self._links.notify(origin, (CREDIT_REPORT, part, field))

    def _on_poll(self, node: NodeId, raw: list[Any]) -> None:
        held = self._held.get(node, ())
        unknown = [number for number in _numbers(raw[1]) if number not in held]
        self._send_reports()  # a credit that has just moved must not be taken for missing
        self._links.notify(node, (CREDIT_REPORT, unknown, None))

    # As the origin

    def _on_report(self, node: NodeId, raw: list[Any]) -> None:
        away, outcome = self._away, raw[2]
        self._silent.pop(node[:2], None)
        for number in _numbers(raw[1]):
            credit = away.get(number)
            if credit is None:
                continue
            if isinstance(outcome, ActorRef):
                credit.node = outcome.node
            elif type(outcome) is int:
                away.pop(number).release(max(0, outcome))
            elif type(outcome) is str:
                away.pop(number).lose(printable(outcome))
            elif credit.node[:2] == node[:2]:  # the reply to a poll
                self._take_back([credit])

    def _poll_later(self) -> None:
        if not self._links.is_closed:
            self._poller = self._runtime.loop.call_later(POLL_S, self._poll, context=self._context)

    def _poll(self) -> None:
        self._poller = None
        old: dict[NodeId, list[OwnCredit]] = {}
        for number, credit in self._away.items():
            if abs(number) < self._old_below:
                old.setdefault(credit.node, []).append(credit)
        self._old_below = next(self._links.numbers)
        silent, self._silent = self._silent, {}
        for node, held in old.items():
            polls = silent.get(node[:2], 0)
            self._silent[node[:2]] = polls + 1
            self._poll_holder(node, held, polls)
        if self._away:
            self._poll_later()

    def _poll_holder(self, node: NodeId, held: list[OwnCredit], silent_polls: int) -> None:
        link = self._links.get(node)
        if link is None or (link.is_full and not link.is_busy):
            self._take_back(held)  # it is gone, or cannot be connected to
        elif silent_polls >= SILENT_POLLS:
            self._take_back(
                [each for each in held if each.window and each.window.ref.destination() != node]
            )
        if link is not None and not link.is_full and silent_polls % SILENT_POLLS == 0:
            for at in range(0, len(held), NUMBERS_MAX):
                numbers = [credit.number for credit in held[at : at + NUMBERS_MAX]]
                self._links.notify(node, (CREDIT_POLL, numbers, None))

    def _take_back(self, missing: list[OwnCredit]) -> None:
        for credit in missing:
            self._runtime.count("sends unconfirmed")
            self._away.pop(credit.number, None)
            credit.release()

    def node_removed(self, node: NodeId, *, left: bool) -> None:
        """Take back the credits of a member that crashed. One that left has reported its own."""
        if not left:
            both = (node, node._replace(uid=0))
            self._take_back([credit for credit in self._away.values() if credit.node in both])

    def close(self) -> None:
        """Cancel the timer."""
        if self._poller is not None:
            self._poller.cancel()

    # Deadlock probes

    def probe(self, node: NodeId, origin: NodeId, number: int, path: str, hops: int) -> None:
        """Send a probe of `node.actors.flow.deadlocks` to the actor at `path` on `node`."""
        self._links.notify(node, (PROBE, self._ref(origin), number, path, hops))

    def _on_probe(self, _node: NodeId, raw: list[Any]) -> None:
        fields = raw[1:5]
        if [type(each) for each in fields] != [ActorRef, int, str, int] or not is_path(fields[2]):
            raise MessageError("a probe without origin, number, path and hop count")
        self._runtime.windows.deadlocks.probe(
            fields[0].node, fields[1], fields[2], max(0, fields[3])
        )

    def _ref(self, node: NodeId) -> ActorRef[Any]:
        return ActorRef(self._runtime, node, TEMP, 0)


def _numbers(value: Any) -> list[int]:
    if type(value) is not list or not set(map(type, value)) <= {int}:
        raise MessageError("credit numbers must be a list of integers")
    return value
