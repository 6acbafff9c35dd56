"""One gossip machine, and the member whose record a test changes."""

from __future__ import annotations

import random
from dataclasses import replace

from gossip.effects import Send
from gossip.events import Dial, PeerFrame, Started
from gossip.machine import GossipMachine
from gossip.membership import Cause, Member, NodeId, Status, Tombstone
from gossip.messages import Gossip, JoinChallenge, Nack, Suspicion, Welcome
from gossip.reachability import Record
from gossip.settings import GossipSettings

ME = NodeId("10.0.0.1", 25520, 1)
PEER = NodeId("10.0.0.2", 25520, 2)
SUBJECT = NodeId("10.0.0.3", 25520, 3)
OTHER = NodeId("10.0.0.4", 25520, 4)
J = 5  # the stored incarnation


class Subject:
    """A joining machine in a cluster of four, which receives messages from the leader."""

    def __init__(self, settings: GossipSettings | None = None, seed: int = 1) -> None:
        self.machine = GossipMachine(
            Member(ME),
            cluster_name="t",
            settings=settings or GossipSettings(),
            rng=random.Random(seed),
        )
        self.now = 0.0
        self.dials: list[Dial] = []
        self.machine.handle(Started(((PEER.host, PEER.port),)), 0.0)
        self.sent: list[Send] = []
        ups = [
            Member(node, status=Status.UP, up_number=number, incarnation=J)
            for number, node in enumerate((PEER, SUBJECT, OTHER), 2)
        ]
        self.tell(JoinChallenge(7))
        self.tell(Welcome(9, Gossip(members=(Member(ME), *ups))))
        self.sent.clear()

    def tell(self, *messages: object, sender: NodeId = PEER) -> None:
        head = replace(self.machine.head, cluster_id=9, counter=0, members_digest=0)
        effects = self.machine.handle(PeerFrame(sender, head, messages), self.now)
        self.sent += [effect for effect in effects if isinstance(effect, Send)]

    def listen(self, for_s: float) -> None:
        """Advance time while another member sends occasional frames."""
        for _ in range(round(for_s / 0.2)):
            self.wait(0.2)
            self.tell(Nack(0))

    def wait(self, for_s: float) -> None:
        """Advance time without any frames."""
        end = self.now + for_s
        while self.machine.deadline <= end:
            self.now = max(self.now, self.machine.deadline)
            effects = self.machine.tick(self.now)
            self.sent += [effect for effect in effects if isinstance(effect, Send)]
        self.now = end

    @property
    def state(self) -> str:
        view = self.machine.view
        assert view is not None
        if SUBJECT in view.gone:
            return "left"
        if SUBJECT not in view.by_id:
            return "unknown"
        if SUBJECT in view.unreachable:
            return "dead"
        return "suspect" if SUBJECT in view.suspects else "alive"

    def hold(self, state: str) -> None:
        match state:
            case "suspect":
                self.tell(Gossip(suspicions=(Suspicion(SUBJECT, J, OTHER),)))
            case "dead":
                self.tell(Gossip(records=(Record(OTHER, SUBJECT, True, 1, J),)))
            case "left":
                self.tell(Gossip(tombstones=(Tombstone(SUBJECT, 1, Cause.LEFT),)))
        assert self.state == state
