"""Gossip machines on a simulated network without event loops. `node.testkit` runs whole nodes."""

from __future__ import annotations

import random
from collections.abc import Callable

from bench.harness.network import Faults, Network, Process
from gossip.effects import Publish, Send
from gossip.events import Dial, Dialled, DialOutcome, Exit, LinkLost, PeerFrame, Remember, Started
from gossip.machine import GossipMachine
from gossip.membership import Member, MembershipView, NodeId, Status
from gossip.messages import Head
from gossip.settings import GossipSettings

DELAY_S = (0.0005, 0.002)


class Node(Process[GossipMachine]):
    """One member. `facts` holds everything that it published."""

    net: GossipNetwork

    def __init__(self, net: GossipNetwork, name: str, machine: GossipMachine) -> None:
        super().__init__(net, machine)
        self.name = name
        self.exit: Exit | None = None
        self.facts: list[object] = []
        self.remembered: tuple[str, ...] = ()

    @property
    def id(self) -> NodeId:
        return self.machine.self_id

    @property
    def view(self) -> MembershipView | None:
        return self.machine.view

    def statuses(self) -> dict[str, Status]:
        """Return the status of each address in this node's view."""
        if self.view is None:
            return {}
        return {member.id.address: member.status for member in self.view.members}

    def perform(self, effects: list[object]) -> None:
        net = self.net
        if net.observer is not None:
            net.observer(self.name, self, effects)
        frames: dict[NodeId, list[object]] = {}
        for effect in effects:
            match effect:
                case Send():
                    if net.log is not None:
                        net.log.append((self.name, effect.to, effect.message))
                    frames.setdefault(effect.to, []).append(effect.message)
                case Publish():
                    self.facts.append(effect.fact)
                case Dial():
                    net.after(0.001, self._dial, effect)
                case Remember():
                    self.remembered = effect.addresses
                case Exit():
                    self.exit, self.is_running = effect, False
        for to, messages in frames.items():
            net.send_frame(self.name, to, PeerFrame(self.id, self.machine.head, tuple(messages)))

    def _dial(self, effect: Dial) -> None:
        target = _letter(effect.peer.host)
        if (self.name, target) in self.net.cuts:
            outcome = DialOutcome.UNKNOWN
        elif target in self.net.nodes and self.net.nodes[target].is_running:
            outcome = DialOutcome.ACCEPTED
        else:
            outcome = DialOutcome.REFUSED
        data = outcome if effect.data_port else None
        self.take(Dialled(effect.peer, effect.attempt, outcome, data))


class GossipNetwork(Network):
    """Nodes `a b c …` at 10.0.0.1 and up, with FIFO links. `frames` holds every frame sent."""

    def __init__(self, seed: int = 1, settings: GossipSettings | None = None) -> None:
        super().__init__(random.Random(seed), Faults(delay_s=DELAY_S))
        self.settings = settings or GossipSettings()
        self.nodes: dict[str, Node] = {}
        self.frames: list[tuple[str, PeerFrame]] = []
        self.log: list[tuple[str, NodeId, object]] | None = None
        self.observer: Callable[[str, Node, list[object]], None] | None = None

    def start(
        self,
        name: str,
        seeds: str,
        *,
        remembered: tuple[str, ...] = (),
        found: bool = False,
        cluster_name: str = "test",
        agreement: tuple[tuple[str, str], ...] = (),
        same_kernel: bool = False,
        settings: GossipSettings | None = None,
    ) -> Node:
        """Start a process named by its address letter, with seeds such as "a b c"."""
        node_id = NodeId(_host(name), 25520, self.rng.getrandbits(64))
        member = Member(
            id=node_id,
            name=name,
            data_port=25521,
            boot_id="one" if same_kernel else name,
            net_ns=1,
            pid_ns=1,
            pid=ord(name[0]),
        )
        machine = GossipMachine(
            member,
            cluster_name=cluster_name,
            settings=settings or self.settings,
            rng=random.Random(self.rng.getrandbits(32)),
            agreement=agreement,
        )
        if name in self.nodes:
            self.nodes[name].is_running = False
        node = self.nodes[name] = Node(self, name, machine)
        addresses = tuple((_host(seed), 25520) for seed in seeds.split())
        self.feed(name, Started(addresses, remembered, found, int(1_700_000_000 + self.now)))
        return node

    def feed(self, name: str, event: object) -> None:
        """Pass an event to a machine and perform its effects."""
        self.nodes[name].take(event)

    def say(self, sender: NodeId | str, to: str, *messages: object) -> None:
        """Inject messages into the sender's connection, bypassing its machine."""
        node_id = self.nodes[sender].id if isinstance(sender, str) else sender
        # The head has no digests, so it never counts as a matching report.
        head = Head(cluster_id=self.nodes[to].machine.head.cluster_id)
        self.feed(to, PeerFrame(node_id, head, messages))

    def send_frame(self, name: str, to: NodeId, frame: PeerFrame) -> None:
        self.frames.append((_letter(to.host), frame))
        self.send(name, _letter(to.host), self._deliver, to, frame)

    def _deliver(self, to: NodeId, frame: PeerFrame) -> None:
        node = self.nodes.get(_letter(to.host))
        if node is not None and to.uid in (0, node.id.uid):
            node.take(frame)

    def crash(self, name: str, *, sockets_close: bool = True) -> None:
        """Kill a process. With `sockets_close`, its peers see their links close."""
        self.nodes[name].is_running = False
        if sockets_close:
            victim = self.nodes[name].id
            for other in self.nodes:
                if other != name and (other, name) not in self.cuts:
                    self.after(0.001, self.feed, other, LinkLost(victim))

    def wait(self, fact: Callable[[], bool], within_s: float) -> float:
        """Run until a condition holds, which it must; return the elapsed time."""
        begin = self.now
        assert self.run_until(fact, within_s=within_s), f"not in {within_s} s: {self.describe()}"
        return self.now - begin

    def all_up(self, names: str) -> Callable[[], bool]:
        """Return the condition that these nodes see exactly each other, up and reachable."""
        wanted = {f"{_host(name)}:25520": Status.UP for name in names.split()}

        def fact() -> bool:
            return all(
                self.nodes[name].statuses() == wanted
                and not (self.nodes[name].view or _NO_VIEW).unreachable
                for name in names.split()
            )

        return fact

    def clusters(self) -> set[int]:
        """Return the cluster ids of the running processes."""
        return {
            node.machine.head.cluster_id
            for node in self.nodes.values()
            if node.is_running and node.machine.head.cluster_id
        }

    def describe(self) -> str:
        """Describe all views for a failure message."""
        return "; ".join(
            f"{name}: {node.exit or node.statuses() or node.machine.explain(self.now)}"
            for name, node in self.nodes.items()
        )


_NO_VIEW = MembershipView(NodeId("", 0, 0), 0, ())


def _host(name: str) -> str:
    return f"10.0.0.{ord(name[0]) - ord('a') + 1}"


def _letter(host: str) -> str:
    return chr(ord("a") + int(host.rsplit(".", 1)[1]) - 1)


def formed(names: str, *, same_kernel: bool = False) -> GossipNetwork:
    cluster = GossipNetwork()
    for name in names.split():
        cluster.start(name, "a", same_kernel=same_kernel)
    cluster.wait(cluster.all_up(names), within_s=5)
    cluster.run_for(1)
    return cluster


def view_of(cluster: GossipNetwork, name: str) -> MembershipView:
    view = cluster.nodes[name].view
    assert view is not None
    return view
