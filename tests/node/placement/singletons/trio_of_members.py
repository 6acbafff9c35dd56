"""Three runtimes with a singleton's proxies, whose host a test chooses."""

from __future__ import annotations

from typing import Any

from gossip.membership import NodeId
from node.actors.actor import Actor, on
from node.actors.events import DeadLetter
from node.actors.hand_over import HandOver
from node.actors.ref import ActorRef
from node.actors.runtime import Runtime
from node.actors.supervision import StopCause, StopReason
from node.network.transport.interface import LinkMemory
from node.placement.singletons import PREFIX
from node.placement.singletons.proxy import SingletonProxies
from singleton.effects import RouteSingleton
from tests.support.runtimes import Add, Greet, Stage, Wire

TYPE = "ledger"
A = NodeId("10.0.0.1", 25520, 1)
B = NodeId("10.0.0.2", 25520, 2)
C = NodeId("10.0.0.3", 25520, 3)


class Ledger(Actor):
    """Logs its messages and keeps a running total."""

    def __init__(self, log: list[str]) -> None:
        self.log = log
        self.total = 0

    @on(Greet)
    def greet(self, msg: Greet) -> None:
        self.log.append(msg.name)

    @on(Add)
    def add(self, msg: Add) -> int:
        self.log.append(f"+{msg.amount}")
        self.total += msg.amount
        return self.total


class Trio(Stage):
    """Three nodes with proxies on one loop, connected by ordered links with delays of `delay_s`.

    Links in `cut` report dropped frames; those in `lossy` drop them silently. `log` lists the
    messages that instances handled.
    """

    def __init__(self) -> None:
        super().__init__()
        self.nodes: dict[NodeId, Runtime] = {}
        self.proxies: dict[NodeId, SingletonProxies] = {}
        self.delay_s: dict[tuple[NodeId, NodeId], float] = {}
        self.cut: set[tuple[NodeId, NodeId]] = set()
        self.lossy: set[tuple[NodeId, NodeId]] = set()
        self.frames: list[tuple[NodeId, NodeId]] = []
        self.links: dict[tuple[NodeId, NodeId], Wire] = {}
        self.memories: dict[tuple[NodeId, NodeId], LinkMemory] = {}
        self.log: list[str] = []
        for node in (A, B, C):
            runtime = self.make(node, data_link=lambda to, me=node: self._link(me, to))
            runtime.events.subscribe(DeadLetter, self.letters.append)
            self.nodes[node] = runtime
            self.proxies[node] = SingletonProxies(runtime)
            self.proxies[node].describe = lambda _: ("standby", "no host")
            self.proxies[node].get(TYPE)

    def _link(self, me: NodeId, to: NodeId) -> Wire:
        if (me, to) not in self.links:
            self.links[me, to] = Wire(lambda data, item: self._send(me, to, data, item))
        return self.links[me, to]

    def _send(self, me: NodeId, to: NodeId, data: bytes, item: object) -> None:
        assert to != me, "a node never dials itself"
        self.frames.append((me, to))
        memory = self.memories.setdefault((me, to), LinkMemory(1 << 20))
        delay_s = self.delay_s.get((me, to), 0.001)
        if (me, to) in self.cut:
            self.links.pop((me, to)).end()
            del self.memories[me, to]
            self.loop.call_soon(self.nodes[me].remote.dropped, to, item)
        elif (me, to) in self.lossy:
            self.loop.call_later(delay_s, self.nodes[to].remote.inbound.skip, me, data, memory)
        else:
            self.loop.call_later(delay_s, self.nodes[to].remote.inbound.frame, me, data, memory)

    def ref(self, node: NodeId) -> ActorRef[Any]:
        return self.proxies[node].get(TYPE).ref

    def route(self, host: NodeId | None, *nodes: NodeId, in_reach: bool = True) -> None:
        """Announce `host` to `nodes`, or to all nodes by default."""
        for node in nodes or self.nodes:
            self.proxies[node].route(RouteSingleton(TYPE, host, 1, former_in_reach=in_reach))

    def start(self, node: NodeId) -> ActorRef[Any]:
        """Start an instance on `node`."""
        instance = self.nodes[node].spawn_at(
            PREFIX + TYPE,
            Ledger,
            (self.log,),
            gated=True,
            hand_over=HandOver(lambda deliveries: self.proxies[node].hand_back(TYPE, deliveries)),
        )
        self.settle()
        return instance

    def stop(self, node: NodeId, cause: StopCause = StopCause.STOPPED) -> None:
        runtime = self.nodes[node]
        runtime.stop(runtime.ref_at(None, PREFIX + TYPE), StopReason(cause))

    def greet(self, node: NodeId, *names: str) -> None:
        """Send one Greet per name from `node`."""
        for name in names:
            self.ref(node).tell(Greet(name))
