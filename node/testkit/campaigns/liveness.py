"""Check that a healthy, connected majority keeps running. Every campaign applies this.

The *healthy* members are those that were up when the faults began and that no fault has touched
since. As long as they are a surviving side in each of their views, none of them may exit, and each
must get a reply from every singleton and entity within a limit after the last fault. The crash of a
process that is not a voter does not count as a fault. Once they are too few, nothing is expected.
"""

from collections.abc import Callable, Collection, Iterable, Mapping
from typing import Protocol

from downing.strategies import KeepMajority, LeaseMajority, StoreDecides, Strategy
from gossip.membership import MembershipView, NodeId
from node.testkit.campaigns.outcome import Run
from node.testkit.campaigns.probes import Probes
from node.testkit.sim_node import SimNode

CHECK_EVERY_S = 0.5
PROBED_S = 10.0  # calls are made only this long before the limit, which keeps runs cheap
ALONE_FACTOR = 3
"""A sole voter or a referee can win alone. Its failure detector slows down when no peer replies."""


class _World(Protocol):
    told: Run
    healed: bool
    probes: Probes

    @property
    def now(self) -> float: ...
    @property
    def store_fault_at(self) -> float: ...
    @property
    def is_workload_over(self) -> bool: ...
    def __getitem__(self, name: str, /) -> SimNode: ...
    def views(self) -> Mapping[str, MembershipView | None]: ...
    def every(self, s: float, call: Callable[[], None], /) -> object: ...
    def may_be_replaced(self, names: Iterable[str], /) -> bool: ...


class Liveness:
    """The world reports each fault as it injects it. Violations are added to its `Run`."""

    def __init__(self, world: _World, strategy: Strategy | None, within_s: float) -> None:
        self.within_s = within_s
        self._world = world
        # A majority is expected to get the lease, unless another side competes for it.
        self._has_lease = type(strategy) in (LeaseMajority, StoreDecides)
        self._strategy = KeepMajority() if self._has_lease else strategy
        self._healthy: dict[str, NodeId] = {}
        self._answered_at = self._excused_until = 0.0
        self._is_probing = False
        self._fault_at = 0.0
        self._is_partly_cut = False  # messages are lost without any member being unreachable

    def begin(self) -> None:
        """Start checking, just before the first fault."""
        world = self._world
        if self._strategy is None:
            return
        self._healthy = {name: view.self_id for name, view in world.views().items() if view}
        self._fault_at = world.now
        world.every(CHECK_EVERY_S, self._check)

    @property
    def healthy(self) -> Collection[str]:
        """The names of the members whose calls must succeed."""
        return self._healthy.keys()

    @property
    def awaits_replies(self) -> bool:
        """True while the limit is near. A further fault of the journal would prevent a verdict."""
        return self._is_probing and bool(self._healthy)

    def excuse(self, for_s: float) -> None:
        """The journal has a fault, so no reply is due within this time."""
        self._excused_until = max(self._excused_until, self._world.now + for_s)

    def touched(self, names: Collection[str], *, for_s: float = 0.0) -> None:
        """These processes crash, pause, leave or are ordered down."""
        world = self._world
        addresses = {world[name].address for name in names}
        members = (member for view in self._views() for member in view.members)
        if any(member.counts and member.id.address in addresses for member in members):
            self._fault_at = max(self._fault_at, world.now + for_s)
        for name in names:
            self._healthy.pop(name, None)
        healthy = set(self._healthy.values())
        lost = {m.id for view in self._views() for m in view.members if m.counts} - healthy
        if len(lost) > 1:  # one of them may leave the views, but the other blocks their agreement
            self._count_now()

    def crashed(self, names: Collection[str]) -> None:
        """Count the rest now: proven crashes shrink the views, and a minority would look whole."""
        self.touched(names)
        self._count_now()

    def _count_now(self) -> None:
        if self._healthy and not self._survives(self._healthy):
            self.give_up()

    def cut(self, one: Collection[str], other: Collection[str]) -> None:
        """The links between two groups fail. Unless that is a partition, both may be downed."""
        self._fault_at = max(self._fault_at, self._world.now)
        if self._has_lease or not self._healthy:
            self.give_up()
        elif self._healthy.keys() <= {*one, *other}:
            self.touched(other if self._survives(one) else one)
        else:
            self._is_partly_cut = True
            self.touched([*one, *other])

    def healed(self) -> None:
        """Links work again. Members that were doomed meanwhile may still exit."""
        self._fault_at = max(self._fault_at, self._world.now)
        self._is_partly_cut = False

    def give_up(self) -> None:
        """A fault has touched all members."""
        self._healthy.clear()

    def _views(self) -> list[MembershipView]:
        nodes = (self._world[name] for name in self._healthy)
        return [node.view for node in nodes if node.running and node.view is not None]

    def _survives(self, names: Collection[str]) -> bool:
        assert self._strategy is not None
        present = {node for name, node in self._healthy.items() if name in names}
        return all(self._strategy.survives(view.members, present) for view in self._views())

    def _check(self) -> None:
        if not self._healthy:
            return
        if not self._survives(self._healthy) or self._world.may_be_replaced(self._healthy):
            self.give_up()
        elif problem := self._exit() or self._stall():
            self._world.told.violations.append(problem)
            self.give_up()
        elif self._world.healed:
            self._world.told.covered.add("healthy majority")

    def _exit(self) -> str | None:
        for name in self._healthy:
            if (ended := self._world[name].ended) is not None:
                at_s = self._world.now
                return f"{name} of a healthy majority exited at {at_s:.1f} s: {ended.reason}"
        return None

    def _stall(self) -> str | None:
        world = self._world
        if self._is_partly_cut or world.is_workload_over:
            self._fault_at = max(self._fault_at, world.now)
        since = max(self._fault_at, world.store_fault_at, self._answered_at)
        within_s = self.within_s * (ALONE_FACTOR if len(self._healthy) == 1 else 1)
        probed_from = since + within_s - PROBED_S
        self._is_probing = world.now >= probed_from
        if not self._is_probing:
            return None
        if not (missing := world.probes.unanswered(self._healthy, probed_from)):
            self._answered_at = world.now
        elif world.now > max(since + within_s, self._excused_until):
            return f"no reply at {world.now:.0f} s beside a healthy majority to {missing[0]}"
        return None
