"""Injected bugs that let something happen before its commit is durable.

Real processes cannot use them: only the simulation holds one stream and witnesses its effects.
"""

from collections.abc import Callable
from typing import Any, cast

from node.jobs.entry import JobEntry
from node.services.projections import runner
from node.services.projections.positions import Progress
from node.services.projections.runner import Runner
from node.services.projections.source import Batch
from node.storage.commits.transaction import Transaction
from node.storage.work.outbox import OutboxEntry, OutboxQueue, OutboxQueues
from node.storage.work.pending import PendingWork

Patches = list[tuple[object, str, Any]]


def _post_before_commit() -> Patches:
    append = OutboxQueues.append

    def as_durable(self: OutboxQueues, entry: OutboxEntry) -> OutboxQueue:
        entry.is_durable = entry.is_durable or entry.path in self.by_path
        return append(self, entry)

    return [(OutboxQueues, "append", as_durable)]


def _post_before_refusal_is_stored() -> Patches:
    write = PendingWork.write

    def and_go_on(self: PendingWork, changes: Any, then: Callable[[], None] | None = None) -> None:
        write(self, changes)
        if then is not None:
            then()

    return [(PendingWork, "write", and_go_on)]


def _without_holding(owner: type, method: str) -> Patches:
    """Make a method perform at once the effects that it adds to its transaction."""
    original = getattr(owner, method)

    def at_once(*args: Any) -> None:
        transaction = next((each for each in args if isinstance(each, Transaction)), None)
        held = len(transaction.actions or ()) if transaction else 0
        original(*args)
        if transaction and transaction.actions:
            for action, _, _ in transaction.actions[held:]:
                transaction.runtime.ready(cast("Callable[[], None]", action))
            del transaction.actions[held:]

    return [(owner, method, at_once)]


def _register_before_page() -> Patches:
    handle = Runner._handle

    async def registered_first(self: Runner, old: Progress, batch: Batch) -> Batch | None:
        await self._register(batch.position)
        return await handle(self, old, batch)

    # The rate limit would skip nearly every early registration.
    return [(Runner, "_handle", registered_first), (runner, "REGISTER_EVERY_S", 0.0)]


SABOTAGES: dict[str, tuple[str, Callable[[], Patches]]] = {
    "tell-before-commit": (
        "with persistence: a tell leaves before its commit is durable",
        lambda: _without_holding(Transaction, "hold"),
    ),
    "post-before-commit": (
        "with persistence: a busy outbox also posts the messages whose commit is pending",
        _post_before_commit,
    ),
    "post-before-refusal": (
        "with persistence: an outbox posts the next message before a refusal is durable",
        _post_before_refusal_is_stored,
    ),
    "job-before-commit": (
        "with persistence: a job starts before its commit is durable",
        lambda: _without_holding(JobEntry, "added"),
    ),
    "cancel-before-commit": (
        "with persistence: a job is cancelled before the cancellation is durable",
        lambda: _without_holding(JobEntry, "removed"),
    ),
    "register-before-commit": (
        "with persistence: a projection lets retention pass a page that it has not stored",
        _register_before_page,
    ),
}
