"""`self.jobs` and `self.outbox` of a persistent actor."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, Generic, Protocol, TypeVar

from node.actors.ref import ActorRef
from node.persistence.commits.transaction import Transaction
from node.persistence.work import job_queues, jobs, outbox
from node.persistence.work.pending import PendingWork

M = TypeVar("M")
T = TypeVar("T")


class WorkOwner(Protocol):
    """The actor behind a handle. `PersistentExecutor` implements and documents it."""

    transaction: Transaction | None

    @property
    def work(self) -> PendingWork: ...
    def writable(self, what: str) -> Transaction: ...


class HasRef(Protocol):
    """The proxy of an `Entity` or a `Singleton`."""

    @property
    def _tenure_ref(self) -> ActorRef[Any]: ...


class Jobs:
    """Stored work that runs beside the mailbox, and resumes on the actor's next host.

    Changes are part of the current message's commit. Each job ends once, with a
    `JobEnded` message. docs/jobs.md has the guarantees and limits.
    """

    __slots__ = ("_executor",)

    def __init__(self, executor: WorkOwner) -> None:
        self._executor = executor

    def start(self, key: str, request: object) -> None:
        """Run the `@job` method for the class of `request`, once this commit is durable.

        Nothing changes if the job under `key` is running with an equal request. Raises
        `PersistError` if it has another request, or the actor has 1,000 jobs.
        """
        transaction = self._executor.writable("start a job")
        jobs.start_job(self._executor.work, transaction, key, request)

    def enqueue(self, key: str, request: object) -> None:
        """Add a job to the queue `key`, whose jobs run one at a time and in order.

        Each starts once the previous one's `JobEnded` is handled. Raises `PersistError` if the
        queue is full.
        """
        transaction = self._executor.writable("enqueue a job")
        job_queues.enqueue(self._executor.work, transaction, key, request)

    def pending(self, key: str) -> int:
        """Return the number of jobs under `key` that have not ended, including a running one."""
        return job_queues.pending(self._executor.work, self._executor.transaction, key)

    def clear(self, key: str) -> int:
        """Delete the jobs of the queue `key` that have not started, and return their number.

        They get no `JobEnded`.
        """
        transaction = self._executor.writable("clear a job queue")
        return job_queues.clear(self._executor.work, transaction, key)

    def cancel(self, key: str) -> bool:
        """End the job under `key` as "cancelled", and return whether there was one.

        A queue goes on with its next job.
        """
        transaction = self._executor.writable("cancel a job")
        return jobs.cancel_job(self._executor.work, transaction, key)

    def is_active(self, key: str) -> bool:
        """Return whether a job has been started under `key`, and the actor has neither cancelled it
        nor received its `JobEnded`, or whether any job waits under it."""
        return jobs.is_active(self._executor.work, self._executor.transaction, key)


class Outbox:
    """Messages that are stored in the sender's commit, and sent until they have been handled.

    They arrive in order per sender and recipient. A persistent recipient handles each once, and any
    other at least once. docs/jobs.md has the guarantees and limits.
    """

    __slots__ = ("_executor",)

    def __init__(self, executor: WorkOwner) -> None:
        self._executor = executor

    def send(self, recipient: ActorRef[M] | HasRef, message: M) -> None:
        """Send a `@message` to an entity or singleton, once this commit is durable.

        If its handler raises a `DomainError`, this actor receives `Undeliverable`.

        Raises:
            MessageError: The message cannot be stored, for example because it contains a ref.
            PersistError: The call is outside a handler, the recipient has no lasting address, or
                the outbox is full.
        """
        transaction = self._executor.writable("send through the outbox")
        outbox.send(self._executor.work, transaction, _ref(recipient), message)

    def pending(self, recipient: ActorRef[Any] | HasRef | None = None) -> int:
        """Return how many messages are not known to be handled, by `recipient` or by any."""
        return outbox.pending(self._executor.work, _ref(recipient))


def _ref(recipient: object) -> Any:
    return getattr(recipient, "_tenure_ref", recipient)


class Handle(Generic[T]):
    """A property that gives way to an attribute of the same name, which an actor written for
    release 0.2 may have, also in a mixin."""

    def __init__(self, build: Callable[[WorkOwner], T]) -> None:
        self._build = build

    def __set_name__(self, owner: type, name: str) -> None:
        self._owner = owner
        self._name = name

    def __get__(self, actor: Any, cls: type[Any]) -> T:
        inherited = super(self._owner, cls if actor is None else actor)
        own: Any = getattr(inherited, self._name, self)
        if own is not self:
            found: T = own
            return found
        if actor is None:
            raise AttributeError(f"{self._name} belongs to an instance of {cls.__qualname__}")
        handle: T = self._build(actor.context._cell.executor)
        return handle
