"""Injected bugs of persistence. They work on every journal, so real processes can use them too."""

from collections.abc import Callable, Sequence
from typing import Any

from gossip.membership import NodeId
from node.actors.calls.ask import LocalAsk
from node.errors import DeadActorError
from node.jobs import ended, keys
from node.jobs.steps.progress import Progress
from node.journal.postgresql import PostgresJournal
from node.journal.sqlite_operations import SqliteOperations
from node.journal.store import Commit, Journal, Outcome
from node.network.remote.endpoint import Remote
from node.network.remote.unsent import delivery_of
from node.placement.entities.declaration import EntityType
from node.placement.entities.entity import PREFIX
from node.placement.entities.router import Regions
from node.storage.commits.client import Claim, JournalClient
from node.storage.commits.transaction import Transaction
from node.storage.errors import RecoveryError
from node.storage.receipts import keys as receipts
from node.storage.work import inbox, reminders
from node.storage.work.pending import PendingWork, WorkItem

Patches = list[tuple[object, str, Any]]


def _ignore_fence(*, for_writes: bool) -> Patches:
    def patch(append: Any) -> Any:
        async def unfenced(self: Journal, commits: Sequence[Commit]) -> list[Outcome]:
            outcomes: list[Outcome] = list(await append(self, commits))
            for index, commit in enumerate(commits):
                if commit.version is None:
                    outcomes[index] = Outcome.DONE
                elif for_writes and outcomes[index] is Outcome.FENCED:
                    (head,) = [each for each in await self.streams() if each.id == commit.stream]
                    changes = commit.events, commit.receipts, commit.reminders
                    at_end = Commit(head.id, head.epoch, head.version, head.seq, *changes)
                    (outcomes[index],) = await append(self, [at_end])
            return outcomes

        return unfenced

    journals = (SqliteOperations, PostgresJournal)
    return [(journal, "append", patch(journal.append)) for journal in journals]


def _reply_before_commit() -> Patches:
    commit = JournalClient.commit

    def and_reply(self: JournalClient, claim: Claim, change: Transaction) -> None:
        commit(self, claim, change)
        if change.size and change.has_reply and change.failure is None and change.asker:
            asker, change.asker = change.asker, None
            asker.answer(change.value)

    return [(JournalClient, "commit", and_reply)]


def _forget_refusals() -> Patches:
    return [(receipts, "_refusal_key", lambda _key, _asker: None)]


def _fail_unsent_asks() -> Patches:
    dropped = Remote.dropped

    def without_asker(self: Remote, node: NodeId, item: object) -> None:
        delivery = delivery_of(item)
        if delivery is not None and isinstance(delivery.asker, LocalAsk):
            self.forget(delivery.asker)
            delivery.asker.fail(DeadActorError(f"{node.address} is no longer a member"))
            item = delivery.redirect(delivery.path, delivery.uid, None)
        dropped(self, node, item)

    return [(Remote, "dropped", without_asker)]


def _fail_on_unreadable_work() -> Patches:
    def fail(self: PendingWork, _entry: WorkItem, why: str) -> None:
        raise RecoveryError(self.name, None, why)

    return [(PendingWork, "_parked", fail)]


def _drop_unreadable_work() -> Patches:
    def drop(self: PendingWork, entry: WorkItem, _why: str) -> None:
        self.write({entry.key: None})

    return [(PendingWork, "park", drop)]


def _follow_stored_directions() -> Patches:
    def follow(self: Regions, path: str, directions: list[Any]) -> None:
        if directions and self.parse(path)[0] is None:
            name = path.removeprefix(PREFIX).partition("/")[0]
            self.reach(EntityType(name, shard_count=directions[0]))

    return [(Regions, "follow", follow)]


SABOTAGES: dict[str, tuple[str, Callable[[], Patches]]] = {
    "no-fence": (
        "with persistence: the journal appends the commits of a stale writer",
        lambda: _ignore_fence(for_writes=True),
    ),
    "reply-before-commit": (
        "with persistence: a reply is sent before its commit is durable",
        _reply_before_commit,
    ),
    "forgotten-refusals": (
        "with persistence: the copy of a refused ask runs the handler again",
        _forget_refusals,
    ),
    "failed-but-rerouted": (
        "with persistence: an ask that could not be sent fails, and its message is routed again",
        _fail_unsent_asks,
    ),
    "unchecked-reads": (
        "with persistence: a read is answered without checking the stream's epoch",
        lambda: _ignore_fence(for_writes=False),
    ),
    "outbox-without-deduplication": (
        "with persistence: a recipient handles a repeated outbox message again",
        lambda: [(inbox, "_is_repeat", lambda _post, _mark: False)],
    ),
    "superseded-job-commits": (
        "with persistence: the messages of a job's cancelled attempt are handled",
        lambda: [(Progress, "open", lambda progress: progress.message)],
    ),
    "queue-ignores-head": (
        "with persistence: a queued job starts although the previous one has not ended",
        lambda: [(module, "is_taken", lambda *_: False) for module in (ended, keys)],
    ),
    "deploy-drops-due-run": (
        "with persistence: a schedule that pre_start changes loses the run that is due",
        lambda: [(reminders, "_with_run_of", lambda _old, new, _message: new)],
    ),
    "unreadable-work-stops-actor": (
        "with persistence: an actor does not start if it cannot read some of its stored work",
        _fail_on_unreadable_work,
    ),
    "unreadable-work-dropped": (
        "with persistence: stored work that cannot be read is deleted instead of parked",
        _drop_unreadable_work,
    ),
    "stored-shard-count": (
        "with persistence: an outbox message is routed by the shard count of its commit",
        _follow_stored_directions,
    ),
}
