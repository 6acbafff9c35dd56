"""Give the copies of a keyed ask the outcome of the first one, where no receipt does that.

That is the case if the actor is not persistent, has forwarded the message, or has received it
without its key. An actor handles one message at a time, so the first copy has its outcome, or is
stashed, before the next one starts.
"""

from collections import OrderedDict
from collections.abc import Callable, Container
from dataclasses import dataclass
from typing import Any

from node.actors.calls.ask import Asker, request_id, time_left_s
from node.actors.calls.digests import digest_of
from node.actors.calls.job_requests import is_from_job
from node.serialization.messages import KEYED

BYTES_MAX = 16 << 20
KEPT_MAX_S = 600.0  # for an ask that does not expire

# The actor's path, the message's class and idempotency key, and the request id.
_Key = tuple[str, type, str, bytes]


@dataclass(slots=True)
class Repeat:
    """A kept outcome, and the handler that gives it to a copy. `apply` takes the actor."""

    apply: Callable[[Any], object]
    size: int
    until: float
    # The copies that have had this outcome. One that comes again was stashed after its reply, or
    # was forwarded back, and is meant to be handled.
    served: set[bytes]

    def __call__(self, actor: object, _message: object) -> None:
        self.apply(actor)


class Outcomes:
    """The recent outcomes of one runtime. It implements `node.actors.flow.sweeps.Queue`."""

    def __init__(self, clock: Callable[[], float]) -> None:
        self.slow_posts: dict[tuple[str, bytes], int] = {}  # see `node.actors.calls.posts`
        self._clock = clock
        self.kept: OrderedDict[_Key, Repeat] = OrderedDict()  # oldest first
        self._size = 0

    def find(self, path: str, message: object, asker: Asker) -> Repeat | None:
        """Return an earlier copy's outcome, if this ask is a new copy."""
        assert asker.request is not None
        kept = self.kept.get(_outcome_key(path, message, asker)) if self.kept else None
        if kept is None or asker.request in kept.served:
            return None
        kept.served.add(asker.request)
        return kept

    def keep(
        self, path: str, message: object, asker: Asker, apply: Callable[[Any], object], size: int
    ) -> Callable[[], object]:
        """Keep an outcome until the ask expires, and return the function that forgets it."""
        assert asker.request is not None
        key, now = _outcome_key(path, message, asker), self._clock()
        served = self._forget(key) | {asker.request}
        until = now + min(time_left_s(asker, now), KEPT_MAX_S)
        self.kept[key] = Repeat(apply, size, until, served)
        self._size += size
        while self._size > BYTES_MAX:
            self._forget(next(iter(self.kept)))
        return lambda: self._forget(key)

    def forget_actors(self, paths: Container[str]) -> None:
        """Forget the outcomes of these actors, because the state behind them is lost."""
        for key in [key for key in self.kept if key[0] in paths]:
            self._forget(key)

    def _forget(self, key: _Key) -> set[bytes]:
        """Drop a kept outcome, and return the ids of the copies that have received it."""
        kept = self.kept.pop(key, None)
        if kept is None:
            return set()
        self._size -= kept.size
        return kept.served

    def sweep(self, now: float) -> int:
        for key in [key for key, kept in self.kept.items() if kept.until <= now]:
            self._forget(key)
        return len(self.kept)


def _outcome_key(path: str, message: object, asker: Asker) -> _Key:
    key = getattr(message, KEYED.get(type(message), ""), None)
    request = request_id(asker)
    if is_from_job(asker):  # all its asks have one request id, so only the content tells them apart
        request += digest_of(message)
    return path, type(message), str(key), request
