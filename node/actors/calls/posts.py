"""`Post`: the envelope in which a message is sent from an outbox to any kind of actor.

A persistent actor opens it in its executor, and replies True. Any other actor opens it here, and
replies None, so its sender keeps to one post at a time.

A sender repeats a post whose reply is late. So that a slow handler does not run again for that
reason alone, its member remembers the post.
"""

import functools
from collections.abc import Callable
from types import CoroutineType
from typing import Any

import msgpack

from node.actors.calls.ask import Asker
from node.actors.declaring.handlers import Handler
from node.errors import ActorFailedError, MessageError
from node.serialization.messages import message, message_class
from node.serialization.payloads import message_from
from node.serialization.shape_notes import split_note
from node.serialization.shapes import SHAPES, strict_shape

QUEUE_ID_BYTES = NUMBER_BYTES = 16
SLOW_POSTS_MAX = 4096  # remembered per member


@message("tenure.outbox.post")
class Post:
    """One stored message: its wire name, the shape of its class and its packed fields.

    `queue` identifies the pair of sender and recipient, and `number` ascends within it. `after` is
    the number of the post that must be handled first. It is empty if the sender knows that all
    earlier posts were handled, and has stored their refusals. `stream` is the id of the sender's
    stream, whose row holds the log of a handler that fails. Release 0.14 sends none.
    """

    queue: bytes
    number: bytes
    after: bytes
    name: str
    shape: bytes
    data: bytes
    stream: int = 0


def read_post(post: Post, packed: object) -> object:
    """Build a post's message by the rules for evolving events. Raises `MessageError`."""
    cls = message_class(post.name)
    is_same = cls is None or _without_note(post.shape) == SHAPES[cls]
    return message_from(post.name, packed, None if is_same else strict_shape(post.shape))


def open_post(post: Post, read: Callable[[Post, object], object] = read_post) -> object:
    """Return the message in a post. Raises `ActorFailedError`, so that its sender tries later."""
    try:
        if len(post.queue) != QUEUE_ID_BYTES or len(post.number) != NUMBER_BYTES:
            raise MessageError("the envelope is invalid")
        return read(post, msgpack.unpackb(post.data, strict_map_key=False))
    except (ValueError, TypeError, RecursionError, MessageError, msgpack.UnpackException) as error:
        raise ActorFailedError("MessageError", f"cannot read {post.name}: {error}") from None


@functools.lru_cache(maxsize=1024)
def _without_note(shape: bytes) -> bytes:
    return split_note(shape)[0]


def accept_post(cell: Any, post: Any, asker: Asker | None) -> object:
    """Open a post for a non-persistent actor. Answer a repeat or a bad post, and return None."""
    slow = cell.runtime.outcomes.slow_posts.get((cell.path, post.queue))
    if slow is not None and slow == _hash_of_post(post) and asker is not None:
        asker.answer(None)
        return None
    try:
        if post.after:
            raise ActorFailedError("OutOfOrder", "this actor takes one outbox message at a time")
        return open_post(post)
    except ActorFailedError as error:
        if asker is not None:
            asker.fail(error)
        return None


def _hash_of_post(post: Post) -> int:
    return hash((post.number, post.name, post.data))


def without_result(handler: Handler, cell: Any, post: Any) -> Handler:
    """Wrap a post's handler to drop its result. The sender needs only to know that it returned."""

    def call(actor: object, content: object) -> object:
        result = handler(actor, content)
        return _finish(result, cell, post) if type(result) is CoroutineType else None

    return call


async def _finish(coroutine: Any, cell: Any, post: Post) -> None:
    """Await a post's async handler, and remember the post if its sender may repeat it by now."""
    call, runtime = cell.reply_to, cell.runtime
    await coroutine
    # No reply is owed if the handler has stashed, dropped or forwarded the post.
    if getattr(call, "owes_reply", False) and call.asker.late_at <= runtime.clock():
        slow_posts = runtime.outcomes.slow_posts
        slow_posts.pop((cell.path, post.queue), None)
        slow_posts[cell.path, post.queue] = _hash_of_post(post)
        if len(slow_posts) > SLOW_POSTS_MAX:
            del slow_posts[next(iter(slow_posts))]
