"""An external checker that compares each node's membership view with the true state.

It uses the processes that the world runs and the faults that the test injected, never a state
machine's own account.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from gossip.membership import Cause, MembershipView, NodeId, Status
from node.testkit import CheckFailedError, SimNode, World


@dataclass(frozen=True, slots=True)
class Span:
    """A period in which a node considered a process unreachable. `ended_s` is None until it
    ends."""

    observer: str
    subject: str
    began_s: float
    ended_s: float | None

    def duration_s(self, now: float) -> float:
        return (now if self.ended_s is None else self.ended_s) - self.began_s


@dataclass(frozen=True, slots=True)
class Removal:
    """A node marked a process as down or removed.

    `was_wrong`: both were up, and the process is still running and was not asked to leave.
    """

    observer: str
    subject: str
    cause: Cause
    at_s: float
    was_wrong: bool


@dataclass(frozen=True, slots=True)
class End:
    """A process that was up exited without being asked to leave.

    `was_known`: another node listed it as a member. A group that no other node knows cannot be
    merged and must stop when they meet.
    """

    node: str
    exit_code: int
    reason: str
    at_s: float
    was_known: bool


class Witness:
    """Records `spans`, `removals` and `ends`, in order, after each step of a world."""

    def __init__(self, world: World) -> None:
        self.world = world
        self.removals: list[Removal] = []
        self.ends: list[End] = []
        self.spans: list[Span] = []
        self._open: dict[tuple[str, str], tuple[float, NodeId]] = {}
        self._processes: dict[NodeId, tuple[SimNode, int]] = {}
        self._were_up: set[NodeId] = set()
        self._leavers: set[tuple[str, int]] = set()
        self._views: dict[str, MembershipView | None] = {}
        self._gone: dict[str, dict[NodeId, Cause]] = {}
        self._ran: list[SimNode] = []
        self._all_restarted = False
        world.timeline.watchers.append(self.observe)

    # Notifications from the test

    def leaves(self, name: str) -> None:
        """Record that the current process of this node was asked to leave."""
        self._leavers.add((name, self.world[name].starts))

    def all_up_restart(self) -> None:
        """Record that all up members restart at once.

        Joining members continue in the old cluster, the restarted ones bootstrap a new one, and the
        smaller cluster stops.
        """
        self._all_restarted = True

    # Results

    @property
    def wrong(self) -> list[Removal]:
        """Removals of processes that were still running."""
        return [removal for removal in self.removals if removal.was_wrong]

    def unreachable_max_s(self, *, of: Iterable[str], at: Iterable[str]) -> float:
        """Return the longest time for which a node in `at` considered one in `of` unreachable."""
        observers, subjects = set(at), set(of)
        spans = [*self.spans, *(self._open_span(key) for key in self._open)]
        return max(
            (
                span.duration_s(self.world.now)
                for span in spans
                if span.observer in observers and span.subject in subjects
            ),
            default=0.0,
        )

    def check(self) -> None:
        """Raise CheckFailedError if a running member was removed or exited by itself."""
        problems = [f"{removal}" for removal in self.wrong]
        problems += [f"{end}" for end in self.ends if end.was_known and not self._may_stop(end)]
        if problems:
            text = "running members were removed or exited:\n  " + "\n  ".join(problems)
            raise CheckFailedError(self.world.timeline.report(text))

    def _may_stop(self, end: End) -> bool:
        return self._all_restarted and end.reason.startswith("two clusters are named")

    # Observation

    def observe(self) -> None:
        """Compare the published views with those of the previous step."""
        running = self.world.running
        if running != self._ran:
            for node in self._ran:
                if not node.running:
                    self._ended(node)
            self._ran = running
        for node in running:
            view = node.view
            if view is not None and view is not self._views.get(node.name):
                self._changed(node, view)
                self._views[node.name] = view

    def _ended(self, node: SimNode) -> None:
        view = self._views.pop(node.name, None)
        self._gone.pop(node.name, None)
        for key in [key for key in self._open if key[0] == node.name]:
            self._close(key)
        ended = node.ended
        was_up = view is not None and view.self_id in self._were_up
        if ended is not None and was_up and (node.name, node.starts) not in self._leavers:
            assert view is not None
            others = [other.view for other in self.world.running]
            was_known = any(other is not None and view.self_id in other.by_id for other in others)
            end = End(node.name, ended.exit_code, ended.reason, self.world.now, was_known)
            self.ends.append(end)

    def _changed(self, node: SimNode, view: MembershipView) -> None:
        self._processes[view.self_id] = (node, node.starts)
        before = self._views.get(node.name)
        for member in view.members:
            if member.status is Status.DOWN:
                known = before.by_id.get(member.id) if before is not None else None
                if known is not None and known.status is not Status.DOWN:
                    self._removed(node, view.self_id, member.id, member.cause)
            elif member.counts:
                self._were_up.add(member.id)
        gone = self._gone.get(node.name)
        if view.gone is not gone:
            for subject, cause in view.gone.items():
                if gone is not None and subject not in gone:
                    self._removed(node, view.self_id, subject, cause)
            self._gone[node.name] = view.gone
        self._follow_reachability(node, view)

    def _removed(self, node: SimNode, observer: NodeId, subject: NodeId, cause: Cause) -> None:
        process = self._processes.get(subject)
        name = process[0].name if process is not None else f"{subject}"
        runs = process is not None and process[0].running and process[0].starts == process[1]
        wrong = (
            runs
            and subject in self._were_up
            and observer in self._were_up
            and process is not None
            and (name, process[1]) not in self._leavers
        )
        self.removals.append(Removal(node.name, name, cause, self.world.now, wrong))

    def _follow_reachability(self, node: SimNode, view: MembershipView) -> None:
        now_unreachable = {
            (node.name, self._processes[subject][0].name): subject
            for subject in view.unreachable
            if subject in self._processes
        }
        for key in [key for key in self._open if key[0] == node.name]:
            if now_unreachable.get(key) != self._open[key][1]:
                self._close(key)
        for key, subject in now_unreachable.items():
            self._open.setdefault(key, (self.world.now, subject))

    def _open_span(self, key: tuple[str, str]) -> Span:
        return Span(*key, self._open[key][0], None)

    def _close(self, key: tuple[str, str]) -> None:
        began_s, _ = self._open.pop(key)
        self.spans.append(Span(*key, began_s, self.world.now))
