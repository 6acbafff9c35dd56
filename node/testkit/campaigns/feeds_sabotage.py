"""Injected bugs of feeds. They work in real processes too."""

from collections.abc import Callable
from typing import Any

from node.services.feeds.host.markers import Markers
from node.services.feeds.host.publisher import Publisher
from node.services.feeds.protocol import Attached
from node.services.feeds.subscriber.pages import DecodedPage
from node.services.feeds.subscriber.reader import Reader
from node.services.feeds.subscriber.shared import SharedSubscription

Patches = list[tuple[object, str, Any]]


def _push_before_commit() -> Patches:
    store = Publisher._store

    def and_push(self: Publisher[Any], body: bytes) -> None:
        store(self, body)
        if self._batch is not None and (hosted := self._hosted):
            hosted.advance(self._position, self._batch[1][-1:])

    return [(Publisher, "_store", and_push), (Publisher, "_confirm", _confirm_silently)]


def _confirm_silently(self: Publisher[Any], position: Any, _batch: object) -> None:
    self._confirmed = position


def _resume_at(choose: Callable[[Reader[Any], int], int]) -> Patches:
    attached = SharedSubscription._attached

    def and_move(self: SharedSubscription, reply: Attached) -> None:
        is_resumed = self.link is None
        attached(self, reply)
        for reader in self.readers if is_resumed else ():
            if isinstance(reader, Reader) and reader._stamp is not None and not reader._left:
                reader._offset = choose(reader, self.position.last)
                reader._stamp = None

    return [(SharedSubscription, "_attached", and_move)]


def _reverse_pages() -> Patches:
    build = DecodedPage.__init__

    def reversed_page(self: DecodedPage, *args: Any) -> None:
        build(self, *args)
        self.items.reverse()

    return [(DecodedPage, "__init__", reversed_page)]


SABOTAGES: dict[str, tuple[str, Callable[[], Patches]]] = {
    "push-before-commit": (
        "with feeds: an item is sent before its commit is durable",
        _push_before_commit,
    ),
    "resume-at-end": (
        "with feeds: a subscription resumes after the last item instead of after its offset",
        lambda: _resume_at(lambda _, last: last),
    ),
    "resume-early": (
        "with feeds: a subscription resumes one item before its offset",
        lambda: _resume_at(lambda reader, _: max(0, reader.offset - 1)),
    ),
    "reversed-pages": (
        "with feeds: the items of one reply are delivered in reverse",
        _reverse_pages,
    ),
    "no-presence-scan": (
        "with feeds: a new host does not start the entities whose subscribers have gone",
        lambda: [(Markers, "shard_opened", lambda *_args: None)],
    ),
    "no-resumption": (
        "with feeds: a subscription that has lost its host does not look for the next",
        lambda: [(SharedSubscription, "detached", lambda *_args, **_options: None)],
    ),
}
