"""Find data ports that are blocked although the control port of the same process is open.

A check is a plain TCP connection that waits for the listener's greeting, so it works with members
of every release and never queues behind actor messages. Only a difference between the two ports is
evidence: a process that is slow, paused or isolated answers on neither.
"""

import math
from bisect import bisect_left
from collections.abc import Callable
from dataclasses import dataclass

from gossip.events import Dial, Dialled, DialOutcome, LinkChanged, OwnPortChanged
from gossip.membership import NodeId, Status
from gossip.messages import DataPortBlocked
from gossip.state import GossipState

FAILURES_MIN = 3  # consecutive dials that only the control port answers
INTERVAL_MULT = 2  # times redial_interval_s
RECHECKS_MAX = 64
REPORT_VALID_ROUNDS = 4

Verdict = Callable[[bool | None, float], None]
"""Takes whether the port works, or None if neither port answered, and the time."""


def blocked_text(observer: NodeId, subject: NodeId, port: int) -> str:
    """Describe a blocked data port and its fix."""
    return (
        f"{observer.address} cannot connect to data port {port} of {subject.address}: "
        "open that port between all members, and choose it with --data-port"
    )


@dataclass(slots=True)
class _Check:
    dial: Dial
    then: Verdict
    failures: int = 0


class PortChecks:
    """Runs at most one check per peer."""

    def __init__(self, state: GossipState) -> None:
        self._state = state
        self._checks: dict[NodeId, _Check] = {}

    def begin(self, peer: NodeId, port: int, then: Verdict) -> None:
        """Check a data port. If a check of this peer is running, `then` gets its verdict."""
        if peer in self._checks:
            self._checks[peer].then = then
        else:
            dial = Dial(peer, self._state.next_seq(), port, data_first=True)
            self._checks[peer] = _Check(dial, then)
            self._state.out.append(dial)

    def dialled(self, event: Dialled, now: float) -> bool:
        """Handle the result of a dial; return True if the dial was ours."""
        check = self._checks.get(event.peer)
        if check is None or check.dial.attempt != event.attempt:
            return False
        works: bool | None = None
        if event.data is DialOutcome.ANSWERED:
            works = True
        elif event.control is DialOutcome.ANSWERED:
            works = False
            check.failures = check.failures + 1
            if check.failures < FAILURES_MIN:
                self._state.out.append(check.dial)
                return True
        del self._checks[event.peer]
        check.then(works, now)
        return True


class DataLinks:
    """Checks the data port of one peer per round, and again those that were blocked."""

    def __init__(self, state: GossipState, checks: PortChecks) -> None:
        self._state = state
        self._checks = checks
        self._interval_s = INTERVAL_MULT * state.settings.redial_interval_s
        self._round = 0
        self._blocked: dict[NodeId, int] = {}  # the ports that we cannot connect to
        self._reporters: dict[NodeId, int] = {}  # cannot connect to ours; the round of the report
        self.deadline = math.inf

    def roster_changed(self, now: float) -> None:
        """Forget the members that are gone, and start the rounds once there is a peer."""
        live = self._state.table.live
        self._blocked = {node: port for node, port in self._blocked.items() if live(node)}
        self._reporters = {node: at for node, at in self._reporters.items() if live(node)}
        if not self._state.peers():
            self.deadline = math.inf
        elif self.deadline == math.inf:
            self.deadline = now + self._interval_s

    def tick(self, now: float) -> None:
        """Begin a round if it is due."""
        if now < self.deadline:
            return
        state = self._state
        self.deadline = now + self._interval_s
        self._round += 1
        for node, reported in list(self._reporters.items()):
            if self._round > reported + REPORT_VALID_ROUNDS:
                del self._reporters[node]
                state.publish(OwnPortChanged(node, state.me.data_port, works=True))
        if peers := state.reachable_peers():
            # Each member starts behind itself, so that they check different peers in a round.
            turn = peers[(bisect_left(peers, state.self_id) + self._round) % len(peers)]
            for node in dict.fromkeys((turn, *self._blocked)):
                self._check(node)

    def _check(self, node: NodeId) -> None:
        member = self._state.table.live(node)
        if member is not None and member.data_port and node not in self._state.unreachable:
            self._checks.begin(node, member.data_port, lambda works, _: self._checked(node, works))

    def _checked(self, node: NodeId, works: bool | None) -> None:
        state = self._state
        member = state.table.live(node)
        if works is False and node in state.unheard:
            return  # a successor with another data port may have answered on the control port
        # A process that shuts down closes its data port first.
        if works is False and member is not None and member.status < Status.LEAVING:
            if node not in self._blocked and len(self._blocked) < RECHECKS_MAX:
                self._blocked[node] = member.data_port
                state.publish(LinkChanged(node, False, member.data_port))
            state.send(node, DataPortBlocked())
        elif node in self._blocked:
            state.publish(LinkChanged(node, True, self._blocked.pop(node)))

    def reported(self, sender: NodeId, message: DataPortBlocked, now: float) -> None:
        """Note that a peer cannot connect to our data port. This only informs the operator."""
        if sender not in self._reporters:
            self._state.publish(OwnPortChanged(sender, self._state.me.data_port, works=False))
        self._reporters[sender] = self._round

    def blocked(self) -> list[tuple[NodeId, NodeId, int]]:
        """Return the observer, the subject and the port of our blocked data links, sorted."""
        me = self._state.me
        outgoing = [(me.id, node, port) for node, port in self._blocked.items()]
        return sorted(outgoing + [(node, me.id, me.data_port) for node in self._reporters])
