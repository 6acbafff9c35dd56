"""Tell a host which of its streams a stand-in has claimed.

An idle instance does not notice that it was fenced, so it would not load the work and the feed
items that the stand-in has stored. A notice goes from member to member, and so takes no space in a
region's buffer and starts no entity. It is repeated until the current host has confirmed it.
"""

import functools
from itertools import islice

from gossip.membership import NodeId
from node.actors.calls.ask import LocalAsk
from node.actors.calls.pending_call import start_ask
from node.actors.interfaces import kind_of
from node.actors.runtime import Runtime
from node.placement.stand_ins.context import PREFIX, Ticker, is_moving, last_host
from node.placement.stand_ins.offers import Offers
from node.serialization.messages import message
from node.serialization.registry import Ask

PATHS_MAX = 200  # per check
OWED_MAX = 100_000
TIMEOUT_S = 2.0


@message("tenure.stand-in.yielded")
class Yielded(Ask[None]):
    """The stand-ins at `paths` have stopped."""

    paths: list[str]


class Notices:
    """The notices that this member owes. At most one is in flight to each host."""

    def __init__(self, runtime: Runtime, offers: Offers) -> None:
        self._runtime = runtime
        self._offers = offers
        self._owed: dict[str, None] = {}
        self._asked: set[NodeId] = set()
        self._ticker = Ticker(runtime, self._send)

    def add(self, path: str) -> None:
        """Notify the host of the actor at `path` soon."""
        if len(self._owed) >= OWED_MAX:
            text = "too many stand-ins have ended; a host learns of this one at its next message"
            self._runtime.log(text, kind_of(path), limit=OWED_MAX)
            return
        self._owed[path] = None
        self._ticker.start()

    def _send(self) -> bool:
        runtime, offers = self._runtime, self._offers
        batches: dict[NodeId, list[str]] = {}
        for path in list(islice(self._owed, PATHS_MAX)):
            del self._owed[path]
            host = None if is_moving(runtime, offers, path) else last_host(runtime, offers, path)
            if host is None or host not in offers.reachable or host in self._asked:
                if kind_of(path) in offers.kinds:
                    self._owed[path] = None
            elif offers.has_opted_in(kind_of(path), host):  # any other could not read it
                batches.setdefault(host, []).append(path)
        for host, paths in batches.items():
            self._asked.add(host)
            replied = functools.partial(self._replied, host, paths)
            start_ask(runtime, runtime.ref_at(host, PREFIX), Yielded(paths), TIMEOUT_S, replied)
        return bool(self._owed)

    def _replied(self, host: NodeId, paths: list[str], ask: LocalAsk) -> None:
        self._asked.remove(host)
        for path in paths:
            if ask.error is not None or last_host(self._runtime, self._offers, path) != host:
                self.add(path)
