"""Tell a new member where the actors of a kind have last run.

It normally learns that from the coordinator or the singleton's host. If that is the lost member, it
could neither divert its own calls nor do its share of the work.
"""

import functools
from collections import Counter

from gossip.inquiry import ranked
from node.actors.calls.ask import LocalAsk
from node.actors.calls.pending_call import start_ask
from node.actors.runtime import Runtime
from node.placement.stand_ins.context import PREFIX, last_hosts, shards_of
from node.placement.stand_ins.offers import SINGLETON, Offers
from node.placement.stand_ins.silences import Silences
from node.serialization.messages import message
from node.serialization.registry import Ask

ASKS_MAX = 10  # per kind, which may never have had a host
TIMEOUT_S = 1.0


@message("tenure.stand-in.last-hosts")
class LastHosts(Ask[tuple[list[int], list[int]]]):
    """The reply has a uid for each shard, or one for a singleton, which is 0 if it is unknown.
    Then follow those of the silent members, for which a move may be waiting."""

    kind: str


class Briefing:
    """Both sides of that exchange."""

    def __init__(self, runtime: Runtime, offers: Offers, silences: Silences) -> None:
        self._runtime = runtime
        self._offers = offers
        self._silences = silences
        self._asks: Counter[str] = Counter()

    def request(self, kind: str) -> None:
        """Ask another host of a kind in `Offers.able`. This member knows no last host."""
        runtime, offers = self._runtime, self._offers
        peers = offers.able[kind] & offers.reachable - {runtime.here}
        is_routed = kind.startswith(SINGLETON) or shards_of(runtime, kind) is not None
        if peers and is_routed and self._asks[kind] < ASKS_MAX:
            self._asks[kind] += 1
            for peer in ranked(peers, self._asks[kind], 2):  # one of them may be the lost one
                replied = functools.partial(self._replied, kind)
                start_ask(
                    runtime, runtime.ref_at(peer, PREFIX), LastHosts(kind), TIMEOUT_S, replied
                )

    def reply(self, request: LastHosts) -> tuple[list[int], list[int]]:
        """Return what this member knows."""
        hosts = last_hosts(self._runtime, self._offers, request.kind)
        uids = [0 if host is None else host.uid for host in hosts]
        return uids, [node.uid for node in self._silences.silent]

    def _replied(self, kind: str, ask: LocalAsk) -> None:
        runtime, offers = self._runtime, self._offers
        hosts, silent = ([offers.node_of(str(uid)) for uid in u] for u in ask.value or ((), ()))
        for node in filter(None, silent):
            if node != runtime.here:
                self._silences.watch(node, runtime.loop.time())
        known = last_hosts(runtime, offers, kind)
        if any(known) or len(hosts) != len(known):
            return
        if shards := shards_of(runtime, kind):
            shards.last_hosts[:] = hosts
        elif hosts[0] is not None:
            offers.learn_host(kind, hosts[0])
