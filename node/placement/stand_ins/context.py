"""What the parts of a member's stand-ins share: its knowledge of hosts, and their timers."""

from collections.abc import Callable

from gossip.membership import NodeId
from node.actors.interfaces import Shards, kind_of
from node.actors.runtime import Runtime
from node.placement.stand_ins.offers import SINGLETON, Offers

PREFIX = "/stand-in/"  # followed by the silent host's uid, and the recipient's path
CHECK_S = 0.1


def last_host(runtime: Runtime, offers: Offers, path: str) -> NodeId | None:
    """Return the host of a singleton or entity. A lost one counts until it has a successor."""
    if path.startswith(SINGLETON):
        return offers.singleton_host(path)
    router = runtime.router(path, 0)
    return None if router is None else router.last_host_of(path)


def shards_of(runtime: Runtime, kind: str) -> Shards | None:
    """Return the region of a kind, unless it is a singleton or has none here."""
    router = runtime.router(kind, 0)
    return None if router is None else router.shards_of(kind)


def last_hosts(runtime: Runtime, offers: Offers, kind: str) -> list[NodeId | None]:
    """Return the `last_host` of each shard of a kind, or that of its singleton."""
    shards = shards_of(runtime, kind)
    return shards.last_hosts if shards else [offers.singleton_host(kind)]


def is_moving(runtime: Runtime, offers: Offers, path: str) -> bool:
    """Return whether a singleton or entity is on its way from a host that has not failed.

    A move can wait for any member: its coordinator, its target, or one that must confirm it.
    """
    host, kind = last_host(runtime, offers, path), kind_of(path)
    if host is not None and not offers.has_left(host):
        if offers.is_lost(host) or offers.is_unreachable(host):
            return False
        if host in offers.reachable and not offers.has_opted_in(kind, host):
            return False  # it may still run an instance that must not be fenced
        if offers.is_leaving(host):
            return True  # without a coordinator, the routes still lead there
    if path.startswith(SINGLETON):
        return host not in offers.reachable and "/" not in path.removeprefix(SINGLETON)
    router = runtime.router(path, 0)
    return router is not None and router.is_between_hosts(path)


class Ticker:
    """Calls `check` every `CHECK_S` while it returns True, so an idle member has no timer."""

    def __init__(self, runtime: Runtime, check: Callable[[], bool]) -> None:
        self.is_running = False
        self._runtime = runtime
        self._check = check

    def start(self) -> None:
        """Make sure that a check follows."""
        if not self.is_running and not self._runtime.is_closing:
            self.is_running = True
            self._runtime.loop.call_later(CHECK_S, self._tick, context=self._runtime.context.copy())

    def _tick(self) -> None:
        self.is_running = False
        if not self._runtime.is_closing and self._check():
            self.start()
