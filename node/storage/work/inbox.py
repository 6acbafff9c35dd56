"""The recipient's side of the outbox: a persistent actor handles each post once, and in order.

It keeps one mark per queue, as a value of its stream under `I` and the queue's id. The mark is the
number of the last post that it handled, followed by its error if it refused that post. It is
written in the commit of the handler, and never expires.

A refusal must reach the sender even if the reply is lost, so no post is handled after it until the
sender shows that it has stored the refusal. A repeat of any earlier post therefore needs no error.
"""

import asyncio
from collections.abc import Iterable
from itertools import islice
from typing import Any, cast

from node.actors.calls.ask import Asker, LocalAsk
from node.actors.calls.posts import NUMBER_BYTES, QUEUE_ID_BYTES, Post, open_post, read_post
from node.actors.mailbox import Delivery
from node.actors.supervision import describe
from node.errors import ActorFailedError, TenureError
from node.journal.errors import JournalError
from node.journal.store import Head, Hold, Name, Range
from node.serialization.domain_errors import DomainError
from node.serialization.messages import KEYED, message_class
from node.storage.commits.client import JournalClient
from node.storage.commits.transaction import StoredMessage, Transaction
from node.storage.commits.writer import StreamWriter
from node.storage.formats.migrating_reader import has_versions, read_message
from node.storage.work import payloads

MARKS_MAX = 512  # kept in memory
LOOKAHEAD = 256  # mailbox items whose marks are looked up together
MARKS_RANGE = _PREFIX, _END = b"I", b"J"
ROW_PREFIX = b"\xffO"  # of the sender's row, before the number of its post


class Inbox:
    """The marks that one instance knows, including all that are not confirmed yet."""

    __slots__ = ("_client", "_head", "_is_complete", "_lookup", "_unread", "_writer", "marks")

    def __init__(self, client: JournalClient, writer: StreamWriter, head: Head) -> None:
        self.marks: dict[bytes, bytes | JournalError] = {}  # by queue; empty if it has none
        self._client = client
        self._writer = writer
        self._head = head
        # Whether a queue that is not in `marks` has no mark; None while they are being read.
        self._is_complete: bool | None = None if head.version else True
        self._unread = _PREFIX  # the key from which that reading continues
        self._lookup: asyncio.Future[list[Any]] | None = None

    def prepare(self, post: Post, mailbox: Iterable[object]) -> bool:
        """Return whether a post's mark is known. If not, look it up and resume the actor later."""
        if post.queue in self.marks or not _has_queue_id(post):
            return True
        if self._lookup is not None:
            return False
        if len(self.marks) >= 2 * MARKS_MAX:
            if not self._writer.is_settled:
                return False
            self.marks = {}
            self._is_complete = False
        if self._is_complete:
            return True
        queues: list[bytes] = []
        if self._is_complete is None:
            ranges = [Range(self._head, self._unread, _END, MARKS_MAX)]
        else:
            items = (each.message for each in islice(mailbox, LOOKAHEAD) if type(each) is Delivery)
            wanted = {
                each.queue: None for each in items if type(each) is Post and _has_queue_id(each)
            }
            queues = [queue for queue in wanted if queue not in self.marks]
            ranges = [_mark_range(self._head, queue) for queue in queues]
        self._lookup = self._client.values.submit_all(ranges)
        self._lookup.add_done_callback(lambda lookup: self._cache_marks(lookup, queues))
        return False

    def _cache_marks(self, lookup: asyncio.Future[list[Any]], queues: list[bytes]) -> None:
        if lookup is not self._lookup:
            return
        pages = lookup.result()
        self._lookup = None
        if queues:
            for queue, page in zip(queues, pages, strict=True):
                self.marks[queue] = page if isinstance(page, JournalError) else _sole_value(page)
        elif isinstance(pages[0], JournalError):
            self._is_complete = False  # only the queues with a damaged mark are held up
        elif not pages[0]:  # a page can be shorter than requested, so only this shows the end
            self._is_complete = True
        else:
            self.marks = {key[len(_PREFIX) :]: value for key, value in pages[0]} | self.marks
            self._unread = pages[0][-1][0] + b"\0"
            self._is_complete = False if len(self.marks) >= MARKS_MAX else None
        self._writer.resume()

    def has_handled(self, post: Post) -> bool:
        """Return whether a prepared post is a repeat."""
        mark = self.marks.get(post.queue)
        return isinstance(mark, bytes) and _is_repeat(post, mark)

    def accept(self, post: Post, asker: Asker) -> Arrival | None:
        """Return the `Arrival` of a new post. Answer a repeated or bad post, and return None."""
        mark = self.marks.get(post.queue, b"")
        try:
            if isinstance(mark, JournalError):
                raise self.marks.pop(post.queue)  # type: ignore[misc]
            if _is_repeat(post, mark):
                self._repeat(asker, reply_from(mark, post.number))
                return None
            if post.after and post.after != mark:
                raise ActorFailedError("OutOfOrder", "an earlier message has to be handled first")
            return Arrival(self, post, open_post(post, _read_migrated), asker)
        except ActorFailedError as error:
            asker.fail(error)
        except JournalError as error:
            asker.fail(ActorFailedError("JournalError", describe(error)))
        return None

    def _repeat(self, asker: Asker, reply: object) -> None:
        """Give a repeated post its earlier reply, once the mark is known to be durable."""
        transaction = Transaction(self._writer.cell, None, _Acknowledging(asker), owes_reply=True)
        if isinstance(reply, TenureError):
            transaction.fail(reply)
        else:
            transaction.answer(None)
        transaction.runtime.count("outbox: repeats")
        self._writer.submit(transaction)

    def cancel(self) -> None:
        """Withdraw the lookup in flight."""
        lookup, self._lookup = self._lookup, None
        if lookup is not None:
            lookup.cancel()


async def stored_mark(client: JournalClient, name: Name, queue: bytes) -> bytes:
    """Read a recipient's mark without claiming its stream. It is empty if none can be read."""
    (head,) = await client.insist("marks", lambda: client.journal.heads([name]))
    if head is None:
        return b""
    (page,) = await client.values.submit_all([_mark_range(head, queue)])
    return b"" if isinstance(page, JournalError) else _sole_value(page)


def reply_from(mark: bytes, number: bytes) -> object:
    """Return the reply that a mark proves for the post with this number, or else None."""
    if number > mark[:NUMBER_BYTES]:
        return None
    refusal = mark[NUMBER_BYTES:] if mark.startswith(number) else b""
    return (payloads.decode_outcome(refusal)[1] or DomainError()) if refusal else True


def _mark_range(head: Head, queue: bytes) -> Range:
    return Range(head, _PREFIX + queue, _PREFIX + queue + b"\0")


def keyed_content(post: Post) -> object:
    """Return the message in a post if it can have an idempotency key, and else None."""
    try:
        return open_post(post) if message_class(post.name) in KEYED else None
    except ActorFailedError:
        return None  # `accept` reports it


def _read_migrated(post: Post, packed: object) -> object:
    cls = message_class(post.name)
    if cls is None or not has_versions(post.shape, cls):
        return read_post(post, packed)
    return read_message(post.shape, packed, cls, strict=True, lenient=True)


def _has_queue_id(post: Post) -> bool:
    return len(post.queue) == QUEUE_ID_BYTES


def _is_repeat(post: Post, mark: bytes) -> bool:
    return bool(mark) and post.number <= mark[:NUMBER_BYTES]


def _sole_value(page: list[tuple[bytes, bytes]]) -> bytes:
    return page[0][1] if page else b""


class _Acknowledging(LocalAsk):
    """Stands for the sender of a post, which gets True in place of the handler's result."""

    __slots__ = ("sender",)

    def __init__(self, sender: Asker) -> None:
        LocalAsk.__init__(self, cast(Any, None), cast(Any, None))
        self.sender = sender

    def answer(self, value: object) -> None:
        self.sender.answer(True)

    def fail(self, error: TenureError) -> None:
        self.sender.fail(error)


class Arrival(StoredMessage):
    """A post that is to be handled."""

    __slots__ = ("_asker", "_inbox", "_post", "message")

    def __init__(self, inbox: Inbox, post: Post, message: object, asker: Asker) -> None:
        self._inbox = inbox
        self._post = post
        self._asker = asker
        self.message = message

    @property
    def origin(self) -> bytes:
        return b"p" + self._post.queue + self._post.number

    def holder(self, stream: int) -> Hold | None:
        post = self._post
        return Hold(post.stream, ROW_PREFIX + post.number) if post.stream > 0 else None

    def open(self) -> object:
        return self.message

    def begin(self, transaction: Transaction) -> None:
        transaction.asker = _Acknowledging(self._asker)

    def end(self, transaction: Transaction, *, has_returned: bool) -> None:
        """Move the mark, unless the handler has failed and the post must come again."""
        mark, failure = self._post.number, transaction.failure
        if failure is not None:
            if not isinstance(failure, DomainError):
                if not has_returned:
                    return
                # Its changes are committed or its key is used up, so a repeat cannot help.
                failure = transaction.failure = DomainError(str(failure))
            mark += payloads.encode_error(failure)
        transaction.has_reply = True  # also if it was forwarded
        transaction.extend(0).values[_PREFIX + self._post.queue] = mark
        transaction.size += len(mark)  # the message's limit does not include it
        self._inbox.marks[self._post.queue] = mark

    def put_back(self, transaction: Transaction | None, why: str) -> None:
        """Have the sender try again later."""
        self._asker.fail(ActorFailedError("UnhandledMessageError", f"{self._post.name}: {why}"))
