"""Tell an actor of the changes of presence, as `Joined` and `Left`.

A durable feed stores each change in the commit of its handler. After a crash the next instance
therefore gets exactly the reports that had no effect.

An erased actor gets no report, whose handler could create it again. If a command does that, it gets
`Joined` for the names that are present then.
"""

from __future__ import annotations

import functools
from collections.abc import Coroutine
from typing import TYPE_CHECKING, Any, cast

from node.actors.call import Call
from node.actors.cell import Cell
from node.services.feeds.events import Joined, Left
from node.services.feeds.host.hosted_feed import HostedFeed, Reports
from node.services.feeds.host.service import FeedHost
from node.services.feeds.host.stored import stored_feed
from node.storage.commits.transaction import StoredMessage, Transaction

if TYPE_CHECKING:
    from node.persistence.instance.executor import PersistentExecutor

TOGETHER = 1000  # changes in one turn of the actor

Waiting = Coroutine[Any, Any, None] | None
"""What a handler returns if it may have to wait for the journal."""


def executor_of(cell: Cell) -> PersistentExecutor:
    """Return the executor of an actor that has a durable feed."""
    assert cell.executor is not None
    return cast("PersistentExecutor", cell.executor)


def is_fenced(cell: Cell) -> bool:
    """Return whether a persistent actor has lost its claim."""
    claim = executor_of(cell).writer.claim
    return claim is None or claim.is_fenced


def is_erased(cell: Cell) -> bool:
    """Return whether an actor was erased, and has not been created again."""
    return cell.executor is not None and executor_of(cell).life.is_erased


def report_kept(host: FeedHost, cell: Cell, hosted: HostedFeed) -> None:
    """Report the changes of a non-durable feed, also to the subscribers that hold its roster."""
    changes = _take_changes(host, hosted)
    for name, has_joined in changes:
        change = (Joined if has_joined else Left)(hosted.name, name)
        if cell.handler_for(type(change)) is not None:
            host.tell(cell.path, change)
    for subscription in hosted.subscriptions if changes else ():
        subscription.link.roster_changed(subscription, changes)
    hosted.close_if_unused()


def report_stored(host: FeedHost, cell: Cell, hosted: HostedFeed) -> Waiting:
    """Report the changes of a durable feed. Must be called in a handler of its actor."""
    if not hosted.needs_recount or hosted.is_closed:
        hosted.close_if_unused()
        return None
    if host.markers.lacks(cell.path):
        return _mark_and_report(host, cell, hosted)
    reports = hosted.reports = Reports() if hosted.reports is None else hosted.reports
    reports.is_interrupted = False
    host.watch(cell, hosted)
    transaction = executor_of(cell).writable("record a subscriber")
    for name, has_joined in list(reports.failed.items())[:TOGETHER]:
        _Report(host, cell, hosted, name, has_joined).store(transaction)
    for name, has_joined in _take_changes(host, hosted):
        report = _Report(host, cell, hosted, name, has_joined)
        if cell.handler_for(type(report.message)) is None:
            report.store(transaction)
        else:
            cell.push(report)
    return None


async def _mark_and_report(host: FeedHost, cell: Cell, hosted: HostedFeed) -> None:
    await host.markers.claim(cell.path, executor_of(cell).name)
    if waiting := report_stored(host, cell, hosted):
        await waiting


async def drop_marker(host: FeedHost, cell: Cell) -> None:
    """Remove the leftover marker of an entity without names, once its claim has been checked."""
    await host.markers.claim(cell.path, executor_of(cell).name)
    Call.of(cell).emit(functools.partial(host.discard_marker, cell.path))


def reload(hosted: HostedFeed, roster: set[str]) -> None:
    """Continue from the stored roster, for a new instance."""
    if hosted.reports is not None:
        hosted.reports.pending.clear()
        for name, has_joined in hosted.reports.failed.items():
            (roster.add if has_joined else roster.discard)(name)
    hosted.presence.replace_roster(roster)


def _take_changes(host: FeedHost, hosted: HostedFeed) -> list[tuple[str, bool]]:
    changes = hosted.presence.take_changes(TOGETHER)
    host.recount(hosted)  # if any are left
    return changes


class _Report(StoredMessage):
    """One change of a stored roster. It is pending from its creation until it is durable."""

    __slots__ = ("_cell", "_has_joined", "_host", "_hosted", "_name", "_reports", "message")

    def __init__(
        self, host: FeedHost, cell: Cell, hosted: HostedFeed, name: str, has_joined: bool
    ) -> None:
        assert hosted.reports is not None
        self._host = host
        self._cell = cell
        self._hosted = hosted
        self._name = name
        self._has_joined = has_joined
        self.message = (Joined if has_joined else Left)(hosted.name, name)
        self._reports = hosted.reports
        self._reports.pending.add(self)

    def open(self) -> object:
        """A later instance has loaded the roster again, and makes its own reports."""
        is_current = self in self._reports.pending and not self._hosted.is_closed
        return self.message if is_current else None

    def begin(self, transaction: Transaction) -> None:
        """From here on it is an ordinary tell, which the handler may also stash."""
        transaction.stored = None
        self.store(transaction)

    def put_back(self, transaction: Transaction | None, why: str) -> None:
        """The actor has dropped its handler meanwhile."""
        self._fail()

    def store(self, transaction: Transaction) -> None:
        """Add the change to a commit."""
        self._reports.failed.pop(self._name, None)
        feed = stored_feed(self._hosted.name)
        feed.record_name(transaction, self._name, is_present=self._has_joined)
        transaction.emit(self._confirm, self._fail)

    def _confirm(self) -> None:
        self._reports.pending.discard(self)
        self._hosted.close_if_unused()

    def _fail(self) -> None:
        if is_fenced(self._cell):  # the commit may be durable; the next recovery finds out
            self._hosted.close()
            return
        self._reports.pending.discard(self)
        self._reports.failed[self._name] = self._has_joined
        self._host.recount(self._hosted)
