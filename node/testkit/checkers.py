"""Check that instances never overlap and that membership views agree.

The checkers read the steps that actors recorded and the views that nodes published, never a state
machine's own state. An instance *acts* from the first to the last step of its or its children's
user code.
"""

import math
import operator
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass

from gossip.membership import MembershipView, NodeId, Status
from lease.delays import Delay, seconds
from node.testkit.stage import Stage
from node.testkit.timeline import WorldError

# Cleanup runs after authority has been released.
NOT_ACTING = frozenset({"stop"})


class CheckFailedError(WorldError):
    """A checker found a violation."""


@dataclass(frozen=True, slots=True)
class Step:
    """One step of an instance. `number` orders all steps of a world."""

    number: int
    at_s: float
    subject: str
    instance: int
    node: str
    kind: str


_Span = tuple[Step, Step]


@dataclass(frozen=True, slots=True)
class Overlap:
    """Two instances of one subject both acted from `from_s` to `to_s`."""

    subject: str
    instances: tuple[int, int]
    nodes: tuple[str, str]
    from_s: float
    to_s: float

    @property
    def duration_s(self) -> float:
        """The duration; 0.0 for an overlap within one instant."""
        return self.to_s - self.from_s


@dataclass(slots=True, eq=False, repr=False)
class Instance:
    """A handle through which an actor instance records its steps."""

    _log: StepLog
    subject: str
    number: int
    node: str
    start: int  # identifies the node's process
    ended: bool = False

    def step(self, kind: str) -> None:
        """Record that user code begins a step."""
        self._log.add(self, kind)

    def end(self) -> None:
        """Record that the instance has stopped."""
        self._log.add(self, "stop")
        self.ended = True

    def __repr__(self) -> str:
        return f"{self.subject} #{self.number} on {self.node}"


class StepLog:
    """The steps of all instances in a world."""

    def __init__(self, world: Stage) -> None:
        self.world = world
        self.steps: list[Step] = []
        self.instances: list[Instance] = []
        self._open: dict[int, Instance] = {}

    def begin(self, subject: str) -> Instance:
        """Register a new instance of `subject` on the current node."""
        node = self.world.here()
        instance = Instance(self, subject, len(self.instances) + 1, node.name, node.starts)
        self.instances.append(instance)
        self._open[instance.number] = instance
        return instance

    def add(self, instance: Instance, kind: str) -> None:
        """Record a step, unless the world is closed."""
        world = self.world
        if world.closed:
            return
        number = len(self.steps)
        self.steps.append(
            Step(number, world.now, instance.subject, instance.number, instance.node, kind)
        )
        world.trace.note(world.now, instance.node, "act", instance.subject, instance.number, kind)
        if kind == "stop":
            self._open.pop(instance.number, None)

    def running(self, subject: str | None = None) -> list[Instance]:
        """Return the instances that have not stopped and whose process still exists."""
        found = []
        for instance in list(self._open.values()):
            node = self.world[instance.node]
            if not node.running or node.starts != instance.start:
                del self._open[instance.number]
            elif subject in (None, instance.subject):
                found.append(instance)
        return found

    def overlaps(self, subject: str | None = None) -> list[Overlap]:
        """Apply `overlaps` to the recorded steps."""
        return overlaps(step for step in self.steps if subject in (None, step.subject))


def overlapping[T](
    items: Iterable[T], span: Callable[[T], tuple[str, float, float]]
) -> Iterator[tuple[T, T]]:
    """Yield each (older, younger) of one subject where the younger begins before the older ends.

    `span` returns an item's subject, beginning and end. Every overlap check is built on this one.
    """
    unfinished: dict[str, list[tuple[T, float]]] = {}
    for item in sorted(items, key=lambda item: span(item)[1]):
        subject, begin, end = span(item)
        older = [each for each in unfinished.get(subject, ()) if begin < each[1]]
        yield from ((other, item) for other, _ in older)
        unfinished[subject] = [*older, (item, end)]


def overlaps(steps: Iterable[Step]) -> list[Overlap]:
    """Return the pairs of instances of one subject that acted at once, by start time.

    Two instances overlap if the later one's first step precedes the earlier one's last step. Steps
    whose kind is in `NOT_ACTING` are ignored.
    """
    found = [
        Overlap(
            subject=first.subject,
            instances=(first.instance, other_first.instance),
            nodes=(first.node, other_first.node),
            from_s=other_first.at_s,
            to_s=min(last.at_s, other_last.at_s),
        )
        for (first, last), (other_first, other_last) in _concurrent(_spans(steps))
    ]
    return sorted(found, key=lambda overlap: (overlap.from_s, overlap.instances))


def acting_max(steps: Iterable[Step]) -> int:
    """Return the largest number of instances of one subject that acted at once."""
    spans = _spans(steps)
    older_counts = Counter(younger for _, younger in _concurrent(spans))
    return max((1 + older_counts[span] for span in spans), default=0)


def _concurrent(spans: list[_Span]) -> Iterator[tuple[_Span, _Span]]:
    return overlapping(spans, lambda span: (span[0].subject, span[0].number, span[1].number))


def _spans(steps: Iterable[Step]) -> list[_Span]:
    """Return each instance's first and last acting step, ordered by the first."""
    spans: dict[tuple[str, int], _Span] = {}
    for step in sorted(steps, key=lambda step: step.number):
        if step.kind not in NOT_ACTING:
            key = (step.subject, step.instance)
            spans[key] = (spans[key][0] if key in spans else step, step)
    return list(spans.values())


def view_key(view: MembershipView) -> tuple[object, ...]:
    """Return what equal views share: cluster, members, statuses, up numbers and reachability."""
    members = tuple((member.id, member.status, member.up_number) for member in view.members)
    return (view.cluster_id, members, view.unreachable)


def view_differences(views: Mapping[str, MembershipView | None]) -> list[str]:
    """Describe how the views fail to converge; return an empty list if they have converged.

    Converged views have the same cluster, leader and up numbers, and list exactly the running
    nodes, all up and reachable.
    """
    known = {name: view for name, view in views.items() if view is not None}
    problems = [f"{name} has no view" for name in views if name not in known]
    running = {view.self_id for view in known.values()}
    for name, view in known.items():
        problems += [f"{name}: {flaw}" for flaw in _flaws(view, running)]
    for what, values in (
        ("cluster", {view.cluster_id for view in known.values()}),
        ("leader", {view.leader for view in known.values()}),
    ):
        if len(values) > 1:
            problems.append(f"the nodes see {len(values)} different values of {what}")
    if not problems and len({view_key(view) for view in known.values()}) > 1:
        problems.append("the nodes disagree about a member's up number")
    return problems


def _flaws(view: MembershipView, running: set[NodeId]) -> list[str]:
    members = {member.id for member in view.members}
    problems = [f"{node} is missing" for node in sorted(running - members)]
    problems += [f"{node} no longer runs" for node in sorted(members - running)]
    problems += [
        f"{member.id} is {member.status.name.lower()}"
        for member in view.members
        if member.status is not Status.UP and member.id in running
    ]
    problems += [f"{node} is unreachable" for node in sorted(view.unreachable)]
    # Duplicate up numbers are valid: two leaders may assign them during a partition.
    problems += [
        f"{member.id} has no up number" for member in view.members if member.up_number == 0
    ]
    return problems


def check_one_view(world: Stage) -> None:
    """Raise `CheckFailedError` unless the views of all running nodes have converged."""
    problems = view_differences(world.views())
    if problems:
        raise CheckFailedError(world.timeline.report("views differ:\n  " + "\n  ".join(problems)))


class TwoOnlyWhileViewsDiffer:
    """Checks level none: two instances may run only while views differ or their hosts are cut off.

    It flags a second instance that starts while all views agree, and two that still run `grace_s`
    after the views came to agree. Views can agree although two hosts reach each other only through
    a third node, so the network's cuts are checked too.
    """

    def __init__(self, *, grace_s: Delay = 3.0) -> None:
        grace_s = seconds(grace_s)
        self.grace_s = grace_s
        self.flaws: list[str] = []
        self._count = 0
        self._agreed_since = math.inf
        self._flagged = False

    def attach(self, world: Stage, log: StepLog, subject: str) -> None:
        """Check after every step. A violation raises `CheckFailedError` from the `run…` call."""
        seen: list[MembershipView | None] = []
        agreed = False

        def look() -> None:
            nonlocal seen, agreed
            views = [node.view for node in world.running]
            if len(views) != len(seen) or any(map(operator.is_not, views, seen, strict=False)):
                seen = views
                agreed = len({view_key(view) for view in views if view is not None}) <= 1
            running = log.running(subject)
            connected = len(running) < 2 or not any(
                world.network.path(one.node, other.node).is_cut
                for one in running
                for other in running
                if one.node != other.node
            )
            flaw = self.look(world.now, running, agreed and connected)
            if flaw:
                raise CheckFailedError(world.timeline.report(flaw))

        world.timeline.watchers.append(look)

    def look(self, now: float, running: Sequence[Instance], agreed: bool) -> str:
        """Check one instant, at each change. Return the violation, or `""`."""
        agreed_before = self._agreed_since < math.inf
        if not agreed:
            self._agreed_since = math.inf
        elif not agreed_before:
            self._agreed_since = now
        began = self._count < 2 <= len(running)
        self._count = len(running)
        if len(running) < 2:
            self._flagged = False
        if len(running) < 2 or not agreed or self._flagged:
            return ""
        if began and agreed_before:
            return self._flag(f"a second instance started while all views agreed: {[*running]}")
        if now - self._agreed_since > self.grace_s:
            return self._flag(f"two instances {self.grace_s} s after all views agreed: {running}")
        return ""

    def _flag(self, flaw: str) -> str:
        self._flagged = True  # report each episode once
        self.flaws.append(flaw)
        return flaw
