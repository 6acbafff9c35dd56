"""Stop an entity whose stream was erased. A new instance's `pre_start` could write to it again."""

from __future__ import annotations

from node.actors.events import Terminated
from node.actors.lifecycle import Lifecycle
from node.actors.mailbox import Signal, message_of
from node.actors.supervision import PASSIVATION
from node.persistence.commits.writer import StreamWriter


class UnwantedError(Exception):
    """No message waits for an entity whose stream was erased, or whose due work is postponed."""


def check_wanted(writer: StreamWriter) -> None:
    """Raise `UnwantedError` if it applies. The actor has just recovered, and has no stored work."""
    assert writer.claim is not None
    head, cell, was_fenced = writer.claim.head, writer.cell, writer.was_fenced
    # Erasing a stream that never had an event leaves no mark, except that its writer is fenced.
    has_mark = head.erased > 0 or (was_fenced and head.version > 0)
    if not has_mark or head.seq > head.erased or cell.runtime.entity_of(cell.path) is None:
        return
    if all(was_fenced and _is_left_over(item) for item in cell.mailbox or ()):
        raise UnwantedError


def _is_left_over(item: object) -> bool:
    """Return whether a mailbox item comes from the timers, work or children of an instance."""
    return isinstance(item, Signal) or type(message_of(item)) is Terminated


def passivate_unstarted(lifecycle: Lifecycle) -> None:
    """Passivate an entity that has recovered, without running its hooks."""
    cell = lifecycle.cell
    if cell.scope is not None:
        cell.scope.find_tasks()  # of its constructor
    cell.actor = None
    cell.stop(PASSIVATION)
    lifecycle.begin_stop(lifecycle.stop_reason or PASSIVATION)
