"""The sender's side of the outbox: rows that are posted to another actor until it has handled them.

The rows for one recipient form a queue, which is sent in rounds. A round posts the first rows,
waits for all replies, and deletes the rows that were handled. Only the head of a queue is ever
armed, so backoff and postponement hold up that queue and no other.

A round outlives a restart or failure of its sender, which one of its own posts may have caused. The
next instance takes over the replies, so a failure is counted and backs off like any other.

A row's number is its sender's epoch and a counter. Epochs ascend with every claim and erase, so
numbers do too, without a stored counter. `node.storage.work.inbox` is the recipient's side.
"""

import asyncio
import functools
import itertools
import struct
from collections import deque
from dataclasses import dataclass
from hashlib import blake2b
from typing import Any, cast

from node.actors.calls.addressed import check_work
from node.actors.calls.ask import LocalAsk
from node.actors.calls.pending_call import start_ask
from node.actors.calls.posts import QUEUE_ID_BYTES, Post
from node.actors.ref import ActorRef
from node.actors.supervision import describe
from node.errors import ActorFailedError, AskTimeoutError, HostLostError, TenureError
from node.journal.store import Kind, Name, Reminder
from node.serialization.domain_errors import DomainError
from node.serialization.schema import ANSWERS
from node.storage.commits.transaction import COMMIT_BYTES_MAX, Transaction
from node.storage.errors import PersistError
from node.storage.formats import records
from node.storage.work import payloads
from node.storage.work.inbox import ROW_PREFIX, reply_from, stored_mark
from node.storage.work.life_cycle import NEW, Phase, Rules
from node.storage.work.pending import MessageEntry, PendingWork, WorkItem
from node.storage.work.withholding import has_survived

QUEUE_MESSAGES_MAX, QUEUE_BYTES_MAX = 10_000, 16 << 20  # per sender and recipient
MESSAGES_MAX, BYTES_MAX = 100_000, 64 << 20  # per sender
ROUND_MESSAGES, ROUND_BYTES = 128, 1 << 20
TIMEOUT_S, TIMEOUT_MAX_S = 10.0, 3600.0  # it doubles, so that a slow handler gets to finish
DIRECT_S = 2.0
LEFT_S = 120.0  # for which a round waits for the next instance
_RULES = Rules(lost_max=3)
_NUMBER = struct.Struct(">QQ")


@dataclass(frozen=True, slots=True)
class Undeliverable:
    """Tells a sender that `recipient` has declined a call from its outbox with `error`.

    `message` has the call's arguments as attributes. The handler may change the state::

        class Purse(Account, name="purse"):
            @command
            def give(self, to: str, cents: int) -> None:
                self.state.cents -= cents
                other = self.context.entities(Purse)[to]
                self.outbox.send(other, other.accept.message(cents))

            @command
            def accept(self, cents: int) -> None:
                raise DomainError("no gifts")

            @on(Undeliverable)
            def returned(self, refused: Undeliverable) -> None:
                self.state.cents += refused.message.cents

        purse = client.entities(Purse)["ann"]
        await purse.give("bob", 500)
        await asyncio.sleep(1)
        assert await purse.balance() == 0

    It is delivered until one delivery commits. Without a handler it becomes a dead letter.
    """

    recipient: ActorRef[Any]
    message: Any
    error: TenureError


class Forwarder:
    """An actor whose outbox has the calls of others. It bounds that outbox itself."""

    @staticmethod
    def _tenure_refusal(call: OutboxEntry, error: DomainError) -> WorkItem:
        """Return the row that replaces a refused call, because no handler can react to that."""
        raise NotImplementedError

    def _tenure_emptied(self, path: str) -> None:
        """React to the end of the last message for a recipient."""


@dataclass(slots=True, eq=False)
class OutboxEntry(WorkItem):
    """One message for the actor at `path`. Its data also has the directions to the recipient's
    type, which the sender's next host may not have started. They can be out of date."""

    PREFIX = ROW_PREFIX
    WHAT = "an outbox message"

    path: str
    is_durable: bool = False

    @classmethod
    def read(cls, work: PendingWork, key: bytes, row: Reminder, due: float) -> OutboxEntry:
        """Build the entry of a stored row."""
        path = payloads.first_part(row.data, "")
        return cls(work, key, row.kind, row.data, due, path, is_durable=True)

    def check(self) -> None:
        """Read the envelope. Only the recipient has to know the message's class."""
        payloads.split(self.data, str, list, bytes)

    @property
    def rules(self) -> Rules:
        return _RULES

    @property
    def label(self) -> str:
        return self.path

    @property
    def number(self) -> bytes:
        """The message's sequence number among those of its sender."""
        return self.key[len(self.PREFIX) :]

    @property
    def payload(self) -> bytes:
        """The serialized message."""
        return payloads.last_part(self.data)

    def recipient(self) -> ActorRef[Any]:
        """Return the recipient's ref. Raises `SettingsError` if this member cannot route to it."""
        directions = payloads.split(self.data, str, list, bytes)[1]
        return ref_at(self.work.runtime, self.path, directions)

    def added(self, transaction: Transaction | None) -> None:
        """Join a queue after a recovery. `send` has done that for a new row."""
        if transaction is None:
            queue = _ensure_queues(self.work).append(self)
            if queue.is_busy:
                self.is_known = self.status is NEW  # only a head can have a record
            else:
                queue.is_busy = True
                self.work.arm(self)

    def withheld(self) -> None:
        """Check whether this withheld message has to hold up its queue; see `examine`."""
        if self.is_current:
            _ensure_queues(self.work).by_path[self.path].examine()

    def fire(self) -> None:
        """Begin a round after a recovery or a backoff."""
        if self.is_current:
            _ensure_queues(self.work).by_path[self.path].start()


@dataclass(slots=True, eq=False)
class RefusedEntry(MessageEntry):
    """The `Undeliverable` of a message, until a handler has committed it."""

    PREFIX = b"\xffU"
    WHAT = "an undeliverable message"
    EXTRA_BYTES = COMMIT_BYTES_MAX

    path: str

    @classmethod
    def read(cls, work: PendingWork, key: bytes, row: Reminder, due: float) -> RefusedEntry:
        """Build the entry of a stored row."""
        return cls(work, key, row.kind, row.data, due, payloads.first_part(row.data, ""))

    @property
    def label(self) -> str:
        return self.path

    def content(self) -> Undeliverable:
        _, answer, payload = payloads.split(self.data, str, bytes, bytes)
        recipient = self.work.runtime.ref_at(None, self.path)
        error = payloads.decode_outcome(answer)[1] or DomainError()
        return Undeliverable(recipient, payloads.decode_message(self.kind, payload), error)

    def put_back(self, transaction: Transaction | None, why: str) -> None:
        """Retry after a failed handler. If the actor has no handler, log and delete the row."""
        if transaction is not None:
            MessageEntry.put_back(self, transaction, why)
            return
        cell, error = self.work.cell, describe(self.content().error)
        text = "an outbox message was refused, and its sender does not handle Undeliverable"
        cell.runtime.log(text, cell.path, recipient=self.path, type=self.kind.name, error=error)
        self.work.write({self.key: None})


@dataclass(slots=True, eq=False)
class LeftRound:
    """The asks that an ended instance has left to the next, for the rows with these keys."""

    keys: list[bytes]
    asks: list[LocalAsk]
    is_direct: bool
    timeout_s: float
    expiry: asyncio.TimerHandle


class OutboxQueue:
    """The messages for one recipient, including those whose commits are not confirmed."""

    __slots__ = (
        "_asks",
        "_dropping",
        "_id",
        "_is_direct",
        "_queues",
        "_timeout_s",
        "_unanswered",
        "_window",
        "_work",
        "entries",
        "is_busy",
        "path",
        "ref",
        "size",
    )

    def __init__(self, queues: OutboxQueues, path: str) -> None:
        self.path = path
        self.entries: deque[OutboxEntry] = deque()
        self.ref: ActorRef[Any] | None = None
        self.size = 0
        self.is_busy = False  # a round, a backoff or the commit of a refusal is in progress
        self._queues = queues
        self._work = queues.work
        self._id = blake2b(
            payloads.join(*queues.work.name, path), digest_size=QUEUE_ID_BYTES
        ).digest()
        self._asks: list[LocalAsk] = []  # of the round in progress, for the first entries
        self._unanswered = 0
        self._dropping = 0  # the commits of `drop_head` that are not confirmed
        # A persistent recipient on this member gets plain asks, which are cheaper than those that
        # follow a failover, until one goes wrong.
        self._is_direct = True
        self._timeout_s = TIMEOUT_S
        self._window = 1  # until the recipient has shown that it keeps posts in order

    def committed(self, entry: OutboxEntry) -> None:
        """Send a row that has become durable."""
        entry.is_durable = True
        if not self.is_busy:
            self.start()

    def start(self) -> None:
        """Begin a round if there is something to send."""
        work, entries = self._work, self.entries
        self.is_busy = work.queues is self._queues and bool(entries) and entries[0].is_durable
        if not self.is_busy:
            return
        if entries[0].status.phase is Phase.PARKED or work.withholds(entries[0]):
            work.arm(entries[0])
            return
        try:
            ref = self.ref = self.ref or entries[0].recipient()
        except TenureError as error:
            self._retry_later(entries[0], error)
            return
        self._queues.sending += 1
        if work.tables.left_rounds and self._take_over_round():
            return
        size, after, runtime = 0, b"", ref._runtime
        stream = 0 if work.writer.claim is None else work.writer.claim.head.id
        cell: Any = self._is_direct and runtime.cell_at(self.path, 0)
        executor = cell.executor if cell else None
        self._is_direct = executor is not None and executor.writer.absence is None
        for entry in itertools.islice(entries, self._window):
            if not entry.is_durable or size >= ROUND_BYTES or entry.status.phase is Phase.PARKED:
                break
            post = Post(self._id, entry.number, after, *entry.kind, entry.payload, stream)
            if self._is_direct:
                ask = LocalAsk(runtime.loop.create_future(), ANSWERS[Post])
                ask.future.add_done_callback(self._replied)
                runtime.ask_timers.add(ask, DIRECT_S)
                ref.dispatch(post, ask)
            else:
                ask = start_ask(runtime, ref, post, self._timeout_s, self._replied)
            self._asks.append(ask)
            if work.queues is not self._queues:  # a stand-in's post has started its own successor
                self.cancel()
                return
            size, after = size + len(entry.data), post.number
        self._unanswered = len(self._asks)

    def leave_round(self) -> None:
        """Keep the round in progress for the next instance on this member."""
        if self._asks:  # so this queue has taken over or dropped any earlier one
            work, keys = self._work, self._first_keys(len(self._asks))
            expiry = work.runtime.loop.call_later(LEFT_S, self._drop_left_round)
            asks, self._asks = self._asks, []
            left = LeftRound(keys, asks, self._is_direct, self._timeout_s, expiry)
            work.tables.left_rounds[self._id] = left

    def _take_over_round(self) -> bool:
        """Go on with the round that an earlier instance has left, if its rows still come first."""
        rounds = self._work.tables.left_rounds
        left: LeftRound | None = rounds.get(self._id)
        if left is None:
            return False
        if left.keys != self._first_keys(len(left.keys)):
            self._drop_left_round()
            return False
        del rounds[self._id]
        left.expiry.cancel()
        self._asks, self._unanswered = left.asks, len(left.asks)
        self._is_direct, self._timeout_s = left.is_direct, left.timeout_s
        for ask in left.asks:
            ask.future.add_done_callback(self._replied)
        return True

    def _drop_left_round(self) -> None:
        left: LeftRound = self._work.tables.left_rounds.pop(self._id)
        left.expiry.cancel()
        self._asks, self._is_direct = left.asks, left.is_direct
        self.cancel()

    def _first_keys(self, count: int) -> list[bytes]:
        return [entry.key for entry in itertools.islice(self.entries, count)]

    def examine(self) -> None:
        """On a stand-in, unblock a withheld queue: send its messages if their recipient's member
        has survived, or else delete those that the recipient has already handled."""
        work, head = self._work, self.entries[0]
        absence = work.writer.absence
        runtime: Any = work.runtime
        router = runtime.router(self.path, 0)
        if absence is None or not absence.is_lasting or router is None:
            return
        if has_survived(absence, runtime, router.host_of(self.path)):
            for entry in self.entries:
                entry.is_cleared = True
            work.arm(head)
        elif stream := router.stream_at(self.path):
            name = work.name._replace(type_name=stream[0], entity_id=stream[1].encode())
            work.client.start(lambda: self._skip_handled(head, name))

    async def _skip_handled(self, head: OutboxEntry, recipient: Name) -> None:
        """Read the recipient's mark, and end the withheld messages that it shows as handled."""
        mark = await stored_mark(self._work.client, recipient, self._id)
        if not (head.is_current and head.is_withheld):
            return
        proven = (reply_from(mark, entry.number) for entry in self.entries)
        if replies := list(itertools.takewhile(lambda reply: reply is not None, proven)):
            self._finish(replies)

    def cancel(self) -> None:
        """Cancel the asks of the round in progress. Their messages stay in the queue."""
        asks, self._asks = self._asks, []
        for ask in asks:
            ask.future.cancel()
            self._forget_direct_ask(ask)

    def _forget_direct_ask(self, ask: LocalAsk) -> None:
        if self._is_direct and self.ref is not None:
            self.ref._runtime.ask_timers.remove(ask)
            if ask.corr:  # the recipient has moved meanwhile
                self.ref._runtime.remote.forget(ask)

    def _replied(self, _outcome: object) -> None:
        """Count one reply, and finish the round if that was the last."""
        self._unanswered -= 1
        if self._asks and not self._unanswered:
            asks, self._asks = self._asks, []
            self._queues.sending -= 1
            for ask in asks:
                self._forget_direct_ask(ask)
            self._finish([ask.error or ask.value for ask in asks])

    def _finish(self, replies: list[object]) -> None:
        """End a round: delete the rows before the first that was not handled, and go on."""
        work = self._work
        runtime = work.runtime
        self._window = ROUND_MESSAGES if replies[0] is True else 1
        for index, reply in enumerate(replies):
            entry = self.entries[0]
            if isinstance(reply, DomainError):
                self._refused(reply)
                return
            if isinstance(reply, Exception):
                if index:
                    break  # it may only have come out of order
                if self._is_direct and not isinstance(reply, ActorFailedError):
                    self._is_direct = False
                    break
                self._retry_later(entry, reply)
                return
            self._queues.remove(entry)
            work.delete_soon(entry)
            runtime.count("outbox: delivered")
            self._timeout_s = TIMEOUT_S
        self._start_next_round()

    def _refused(self, error: DomainError) -> None:
        """Replace the refused head with an `Undeliverable`, before the recipient forgets why."""
        self._work.runtime.count("outbox: refused")
        self.drop_head(error)

    def drop_head(self, error: DomainError | None) -> None:
        """End the first message, with an `Undeliverable` for `error`. Go on once that is stored."""
        work, entry = self._work, self.entries[0]
        changes: dict[bytes, WorkItem | None] = {entry.key: None}
        if error is not None and issubclass(cls := work.cell.cls, Forwarder):
            kept = cls._tenure_refusal(entry, error)
            changes[kept.key] = kept
        elif error is not None:
            key = RefusedEntry.PREFIX + entry.number
            data = payloads.join(entry.path, payloads.encode_error(error), entry.payload)
            changes[key] = RefusedEntry(work, key, entry.kind, data, work.now(), entry.path)
        if self._asks:
            self._queues.sending -= 1
            self.cancel()
        self._queues.remove(entry)
        self.is_busy = True
        self._dropping += 1
        work.write(changes, self._drop_confirmed)

    def _drop_confirmed(self) -> None:
        self._dropping -= 1
        if not self._dropping:
            self._start_next_round()

    def _start_next_round(self) -> None:
        self.start()
        self._queues.drop_if_idle(self)

    def _retry_later(self, head: OutboxEntry, error: Exception) -> None:
        work, waited_s = self._work, 0.0
        cell = work.cell
        cell.runtime.count("outbox: failed attempts")
        text = "an outbox message was not handled and will be sent again"
        cell.runtime.log(text, cell.path, recipient=head.path, error=describe(error))
        if isinstance(error, AskTimeoutError):
            waited_s, self._timeout_s = self._timeout_s, min(2 * self._timeout_s, TIMEOUT_MAX_S)
        elif isinstance(error, HostLostError):  # two members were lost while they had it
            work.lost(head, 0, count=2)
            return
        work.failed(head, describe(error), waited_s=waited_s)


class OutboxQueues:
    """The outbox of one instance. `count` and `size` are the totals of its queues."""

    __slots__ = ("by_path", "count", "sending", "size", "work")

    def __init__(self, work: PendingWork) -> None:
        self.work = work
        self.by_path: dict[str, OutboxQueue] = {}
        self.count = self.size = 0
        self.sending = 0  # the rounds in progress

    def append(self, entry: OutboxEntry) -> OutboxQueue:
        """Add a row to the end of its queue."""
        queue = self.by_path.get(entry.path)
        if queue is None:
            queue = self.by_path[entry.path] = OutboxQueue(self, entry.path)
        queue.entries.append(entry)
        queue.size += len(entry.data)
        self.size += len(entry.data)
        self.count += 1
        return queue

    def remove(self, entry: OutboxEntry) -> None:
        """Take a row out of its queue."""
        queue = self.by_path[entry.path]
        queue.entries.remove(entry)
        queue.size -= len(entry.data)
        self.size -= len(entry.data)
        self.count -= 1

    def withdraw(self, entry: OutboxEntry) -> None:
        """Undo `append` for a row that was not committed."""
        if self.work.queues is self:
            self.remove(entry)
            self.drop_if_idle(self.by_path[entry.path])

    def drop_if_idle(self, queue: OutboxQueue) -> None:
        """Free a queue that has nothing to do, and this object with the last one."""
        if not queue.entries and not queue.is_busy and self.work.queues is self:
            del self.by_path[queue.path]
            if not self.by_path:
                self.work.queues = None
            if isinstance(actor := self.work.cell.actor, Forwarder):
                actor._tenure_emptied(queue.path)

    def close(self, *, comes_back: bool) -> None:
        """Stop sending. The next instance goes on, and `comes_back` if it is on this member."""
        self.work.queues = None
        for queue in self.by_path.values():
            if comes_back:
                queue.leave_round()
            queue.cancel()
        self.by_path = {}


def ref_at(runtime: Any, path: str, directions: list[Any]) -> ActorRef[Any]:
    """Return the ref of a stored address. Raises `SettingsError` if it has no route from here."""
    if (router := runtime.router(path, 0)) and not router.ref_at(path):
        router.follow(path, directions)
    ref: ActorRef[Any] = runtime.ref_at(None, path)
    return ref


def queues_of(work: PendingWork) -> OutboxQueues | None:
    """Return an actor's outbox, unless that is empty."""
    return cast("OutboxQueues | None", work.queues)


def _ensure_queues(work: PendingWork) -> OutboxQueues:
    queues = work.queues = queues_of(work) or OutboxQueues(work)
    return queues


def send(
    work: PendingWork, transaction: Transaction, recipient: ActorRef[Any], message: object
) -> None:
    """Add an outbox message to the transaction. It is sent once that is durable."""
    path = _stable_path(work, recipient)
    check_work(message, path)
    kind, payload = records.encode_message(message)
    router: Any = work.runtime.router(path, 0)
    data = payloads.join(path, [] if router is None else router.directions_to(path), payload)
    _check_limits(work, path, len(data))
    queue = _append(work, transaction, path, kind, data)
    if recipient.is_local and not recipient.uid:  # it is routed, and so outlives any instance
        queue.ref = recipient


def forward(
    work: PendingWork, transaction: Transaction, path: str, kind: Kind, payload: bytes
) -> None:
    """Like `send`, for a `Forwarder`. The message's class and recipient may be unknown here."""
    router: Any = work.runtime.router(path, 0)
    # With any directions, a router looks for the hosts of a type that it does not know.
    directions = [] if router is None else router.directions_to(path) or [None]
    _append(work, transaction, path, kind, payloads.join(path, directions, payload))


def _append(
    work: PendingWork, transaction: Transaction, path: str, kind: Kind, data: bytes
) -> OutboxQueue:
    entry = OutboxEntry(work, OutboxEntry.PREFIX + next_number(work), kind, data, work.now(), path)
    work.stage(transaction, entry.key, entry)
    queues = _ensure_queues(work)
    queue = queues.append(entry)
    transaction.emit(
        functools.partial(queue.committed, entry), functools.partial(queues.withdraw, entry)
    )
    return queue


def next_number(work: PendingWork) -> bytes:
    """Return a number above all earlier ones of this actor, also of its earlier instances."""
    assert work.writer.claim is not None
    return _NUMBER.pack(work.writer.claim.head.epoch, next(work.tables.numbers))


def pending(work: PendingWork, recipient: ActorRef[Any] | None) -> int:
    """Return the number of messages that wait for one recipient, or for any."""
    queues = queues_of(work)
    if queues is None or recipient is None:
        return 0 if queues is None else queues.count
    queue = queues.by_path.get(_stable_path(work, recipient))
    return 0 if queue is None else len(queue.entries)


def _stable_path(work: PendingWork, recipient: ActorRef[Any]) -> str:
    """Return the path under which any later instance of the sender finds the recipient."""
    if not isinstance(recipient, ActorRef):
        raise TypeError(
            f"invalid recipient {recipient!r:.80}: expected the ref of an entity or a singleton, "
            f"as in outbox.send(accounts['42'], message)"
        )
    runtime: Any = work.runtime
    router, path = runtime.router(recipient.path, 0), recipient.path
    if router is not None and router.stream_at(path) is not None:
        return path
    if router is not None or runtime.router(work.cell.path, 0) or not recipient.is_local:
        raise PersistError(
            f"an outbox cannot send to {recipient.address}, which the sender's next instance "
            f"might not find; make the recipient an entity or a singleton of this cluster, or "
            f"call another cluster with a Client in a step of a job"
        )
    if "/$" in path:
        raise PersistError(
            f"an outbox cannot send to {path}, which may be another actor after a restart; spawn "
            f"the recipient with name="
        )
    return path


def _check_limits(work: PendingWork, path: str, size: int) -> None:
    queues = queues_of(work)
    if queues is None:
        return
    queue = queues.by_path.get(path)
    if queue and (len(queue.entries) >= QUEUE_MESSAGES_MAX or queue.size + size > QUEUE_BYTES_MAX):
        has = f"{len(queue.entries)} messages of {queue.size} bytes for {path}"
        limit = f"{QUEUE_MESSAGES_MAX} messages and {QUEUE_BYTES_MAX} bytes per recipient"
    elif queues.count >= MESSAGES_MAX or queues.size + size > BYTES_MAX:
        has = f"{queues.count} messages of {queues.size} bytes"
        limit = f"{MESSAGES_MAX} messages and {BYTES_MAX} bytes"
    else:
        return
    raise PersistError(
        f"this actor's outbox has {has}, and the limit is {limit}; check why they are not handled, "
        f"or refuse new work while outbox.pending() is high"
    )
