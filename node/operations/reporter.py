"""Exchange reports between members on the data lane, so that only one of them needs an HTTP port.

A request and its report are tells. Either may be lost, and then the previous report grows old. An
inquiry and its finding are tells too; see `node.operations.inspection` and `erasures`.
"""

from __future__ import annotations

import asyncio
import itertools
import json
from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING, Any

from node.actors.events import Why
from node.actors.interfaces import PathRouter
from node.actors.mailbox import Delivery
from node.operations.reports import erasures
from node.operations.reports.sources import Sources
from node.serialization.messages import message

if TYPE_CHECKING:
    from gossip.membership import NodeId
    from node.operations.reports.backlog import BacklogCounter
    from node.operations.reports.monitor import Monitor
    from node.operations.reports.report import Report
    from node.operations.responder import Responder

PATH = "/monitoring/reports"
REUSE_S = 0.25  # a member builds at most one report in this time, however many members ask


@message("tenure.report-request")
class ReportRequest:
    """Asks a member to send its `Report`."""


@message("tenure.inquiry")
class Inquiry:
    """Asks a member about its actors. `arguments` is a JSON object."""

    number: int
    what: str
    arguments: str


@message("tenure.finding")
class Finding:
    """The reply to the `Inquiry` with this number, as a JSON object."""

    number: int
    text: str


class Reporter(PathRouter):
    """Sends this member's report to the members that ask, and passes theirs to `receivers`."""

    prefix = "/monitoring/"
    internal_messages = (ReportRequest, Inquiry, Finding)

    def __init__(self, monitor: Monitor, sources: Sources) -> None:
        self.sources = sources
        self.receivers: list[Callable[[NodeId, Report], None]] = []
        self.failovers = monitor.failovers
        self._monitor = monitor
        self._runtime = sources.runtime
        self._latest: tuple[float, Report] | None = None
        self._backlog: BacklogCounter | None = None
        self._responder: Responder | None = None
        self._replies: set[asyncio.Task[None]] = set()
        self._inquiries: dict[tuple[NodeId, int], asyncio.Future[str]] = {}
        self._numbers = itertools.count()
        self.erasures = erasures.ErasureNotices(
            self._runtime.loop, lambda: sources.cluster.view, self._send_notice
        )
        self._runtime.diagnostics.announce_erasure = self._announce_erasure
        self._runtime.diagnostics.path_of_stream = erasures.path_of
        self._runtime.add_router(self)

    def report(self) -> Report:
        """Return this member's report."""
        from node.operations.reports.backlog import BacklogCounter
        from node.operations.reports.report import Report, build_report

        now = self._runtime.clock()
        if self._latest is None or now - self._latest[0] >= REUSE_S:
            self._runtime.diagnostics.internal_messages.add(Report)
            self._backlog = self._backlog or BacklogCounter(self._runtime)
            backlog = self._backlog.read(self.sources.persistence())
            self._latest = (now, build_report(self._monitor, self.sources, backlog))
        return self._latest[1]

    def request(self, node: NodeId) -> None:
        """Ask another member for its report."""
        self._send(ReportRequest(), node)

    async def inquire(
        self, node: NodeId, what: str, arguments: Mapping[str, object], timeout_s: float
    ) -> dict[str, Any]:
        """Return a member's reply to an inquiry, or `{"error": why there is none}`."""
        inquiry = Inquiry(next(self._numbers), what, json.dumps(arguments))
        reply = self._inquiries[node, inquiry.number] = self._runtime.loop.create_future()
        try:
            self._send(inquiry, node)
            async with asyncio.timeout(timeout_s):
                found: dict[str, Any] = json.loads(await reply)
                return found
        except TimeoutError:
            return {"error": f"it did not reply within {timeout_s:g} s"}
        finally:
            del self._inquiries[node, inquiry.number]

    def _announce_erasure(self, path: str) -> None:
        # On another member, the path of a spawned actor is that of another actor.
        if not path.startswith("/user/"):
            context = self._runtime.context.copy()  # so that its timers belong to no actor
            self._runtime.loop.call_soon(self.erasures.add, path, context=context)

    def _send_notice(self, node: NodeId, arguments: str) -> int:
        number = next(self._numbers)
        self._send(Inquiry(number, erasures.TOPIC, arguments), node)
        return number

    def _send(self, content: object, node: NodeId) -> None:
        if node == self._runtime.here:
            self._receive(content, node)
        else:
            self._runtime.forward(Delivery(content, None, None, PATH), node)

    def deliver(self, node: NodeId | None, delivery: Delivery) -> None:
        """Handle a message from a member. Anything else is a dead letter."""
        from node.operations.reports.report import Report

        content, view = delivery.message, self.sources.cluster.view
        if node is None or type(content) not in (*self.internal_messages, Report):
            self._runtime.dead_letter(delivery, delivery.path, Why.NO_ACTOR)
        elif view is not None and node in view.by_id:  # one that has just joined asks again
            self._receive(content, node)

    def _receive(self, content: Any, node: NodeId) -> None:
        if isinstance(content, ReportRequest):
            self._send(self.report(), node)
        elif isinstance(content, Inquiry) and content.what == erasures.TOPIC:
            # The responder may be too busy, and its refusal would count as the reply.
            self._monitor.failures.forget(*json.loads(content.arguments)["paths"])
            self._send(Finding(content.number, "{}"), node)
        elif isinstance(content, Inquiry):
            context = self._runtime.context.copy()  # so that the task belongs to no actor
            task = self._runtime.loop.create_task(self._reply(content, node), context=context)
            self._replies.add(task)
            task.add_done_callback(self._replies.discard)
        elif isinstance(content, Finding):
            self.erasures.replied(node, content.number)
            reply = self._inquiries.get((node, content.number))
            if reply is not None and not reply.done():
                reply.set_result(content.text)
        else:
            for receiver in self.receivers:
                receiver(node, content)

    async def _reply(self, inquiry: Inquiry, node: NodeId) -> None:
        from node.operations.responder import Responder

        self._responder = self._responder or Responder(self._monitor, self.sources)
        text = await self._responder.reply(inquiry.what, inquiry.arguments)
        if not self._runtime.is_closing:
            self._send(Finding(inquiry.number, text), node)

    def take_back(self, node: NodeId | None, delivery: Delivery) -> None:
        """Drop a message that could not be sent. Only an application's is a dead letter."""
        if type(delivery.message) not in self._runtime.diagnostics.internal_messages:
            self._runtime.dead_letter(delivery, delivery.path, Why.NOT_SENT)
