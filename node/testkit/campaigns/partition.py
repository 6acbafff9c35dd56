"""A seeded simulation of a cluster with one singleton, and the checks on its outcome.

A run starts the cluster, plays one fault scenario, restarts downed members and heals all faults. It
checks the recorded steps and the published views for these properties:

- Two instances never act at once, and none acts after its lease could have been taken.
- The threads of an ended instance would be told to stop (`node.testkit.campaigns.signals`).
- A member that has been written off never has contact (`node.testkit.write_offs`).
- A fully connected side that the strategy keeps loses no member.
- A healthy majority gets replies during the faults (`node.testkit.campaigns.liveness`).
- Within a bounded time after the last fault, one instance acts and all views converge.
"""

import dataclasses
import functools
import random
from collections.abc import Callable, Iterable, Mapping, Sequence
from itertools import pairwise
from typing import Any, Literal, NamedTuple

from downing.strategies import DownAll, KeepReferee, LeaseMajority, StaticQuorum, WitnessMajority
from downing.verdict import EXITING
from downing.view import counted
from gossip.membership import MembershipView, Status
from gossip.settings import GossipSettings
from lease import Lease
from lease.delays import Delay, seconds
from node.actors.ref import ActorRef
from node.base.exit_codes import DOWNED_BY_OPERATOR, DOWNED_BY_STRATEGY, REMOVED, SELF_FENCED
from node.errors import TenureError
from node.settings.model import Settings
from node.system.actor_system import ActorSystem
from node.testkit.campaigns import operations
from node.testkit.campaigns.liveness import Liveness
from node.testkit.campaigns.outcome import Run
from node.testkit.campaigns.probes import ASK_S, Probe, Probes
from node.testkit.campaigns.scenario_world import ScenarioWorld
from node.testkit.campaigns.scenarios import KINDS, ONE_HOST_KINDS, SCENARIOS, inject_store_faults
from node.testkit.campaigns.signals import Signals
from node.testkit.campaigns.store_faults import REPLACED_WITHIN_S, StoreFaults
from node.testkit.campaigns.urls import STORE_URL
from node.testkit.campaigns.workloads import SUBJECT, Customer, Leased
from node.testkit.checkers import StepLog, view_differences
from node.testkit.sim_node import SimNode, Where
from node.testkit.stores import SimStore
from node.testkit.subject import PlainSubject, Subject, Work
from node.testkit.timeline import WorldError
from node.testkit.world import AGREED_WITHIN_S

NAMES = "abcdefghijklmnopqrstuvwxyz"
ROLE = "core"
TICK_S = 0.25
RESTARTED = (DOWNED_BY_STRATEGY, DOWNED_BY_OPERATOR, REMOVED, SELF_FENCED)
# Recovery limits after the last fault. They scale with `down_after_s` above DOWN_AFTER_S.
ACTS_WITHIN_S = 10.0  # plus one TTL under a lease
HEALED_WITHIN_S = 30.0
RUNS_AGAIN_WITHIN_S = 25.0  # beside a healthy majority, even before the heal; plus one TTL
DOWN_AFTER_S = 5.0
ALL_UP_WITHIN_S = 60.0
NEAR_S = 0.5
ERROR_CHARS_MAX = 500


ONE_HOST_SHARE = 0.2
"""The share of runs in which all members share a host, whose kernel proves crashes.
Half of them draw from `ONE_HOST_KINDS`."""
MOVING_SHARE = 0.25
"""The share of the other runs in which seeds are names and members restart at new addresses."""
SUPERVISED_SEEDS = (7, 17, 18)
"""On separate hosts, supervisors report crashes if the seed is one of these modulo 20. Half of
these runs draw from `ONE_HOST_KINDS`."""
GUARDED_SEEDS = (4, 11)
"""Likewise, the runs in which each host has a guard directory, mostly with a sidecar."""
SIDECAR_SHARE = 0.75
GUARDED_KINDS = ("crash", "crashes", "pause")
"""Two of three such runs draw from these, and from `ONE_HOST_KINDS` if exits are reported."""
FORK_S = (0.0, 0.0, 0.0, 0.3, 3.0, 8.0)  # for which a fork delays the proof of a kill
REJECTING_SEEDS = (13, 17, 18)
"""Likewise, the runs in which every cut refuses connections, like a firewall. In half of them the
singleton runs no coroutine."""
ATTRITION_SEEDS = {8: "block", 10: "staggered loss", 16: "crash loop"}
"""Likewise, the runs that play these scenarios, on separate hosts and under a strategy."""
ATTRITION_SIZES = (3, 5, 7, 7, 9, 10, 12)
LARGE_SEED = 19
"""Likewise, the runs of any scenario with 8 to 12 members. Above nine, hubs carry the grants."""
OPERATIONS_EVERY = 23  # seeds; coprime to the other periods, so that all combinations occur
FORGETTING_KINDS = ("pause", "pause and split", "coordinator pause", "replaced", "order")
"""With an odd seed, these scenarios prune tombstones before a long pause has ended."""
TOMBSTONE_TTL_S = 6.0


class _Forgetting(Settings):
    """Settings under which tombstones last seconds instead of a day."""

    def gossip(self) -> GossipSettings:
        return dataclasses.replace(super().gossip(), tombstone_ttl_s=TOMBSTONE_TTL_S)


class _Layout(NamedTuple):
    """Where the members of a run are, and how their hosts and network behave."""

    kind: str  # the drawn scenario, or one that needs a proof of crashes
    one_host: bool
    is_supervised: bool
    is_moving: bool  # members restart at new addresses
    rejects: bool  # a cut refuses connections
    prefers_plain: bool  # the singleton runs no coroutine, if the scenario allows that


def _draw_layout(
    seed: int, settings: Settings, kind: str, attrition: str | None, operation: str | None
) -> _Layout:
    layout = random.Random(f"layout {seed}")
    one_host = layout.random() < ONE_HOST_SHARE and not (attrition or operation)
    if one_host and layout.random() < 0.5:
        kind = layout.choice(ONE_HOST_KINDS)
    has_referee = isinstance(settings.strategy(), KeepReferee)  # its address is fixed
    is_moving = not one_host and layout.random() < MOVING_SHARE and not (has_referee or operation)

    hosts = random.Random(f"hosts {seed}")
    is_supervised = seed % 20 in SUPERVISED_SEEDS and not one_host
    if is_supervised and hosts.random() < 0.5:
        kind = hosts.choice(ONE_HOST_KINDS)
    rejects = seed % 20 in REJECTING_SEEDS and not one_host
    prefers_plain = rejects and hosts.random() < 0.5
    return _Layout(kind, one_host, is_supervised, is_moving, rejects, prefers_plain)


def _draw_guard(
    dice: random.Random, kind: str, settings: Settings, faults: StoreFaults | None
) -> tuple[Literal["sidecar", "restart"], str]:
    """Return the guard of a run with guard directories, and the scenario to play."""
    has_sidecar = dice.random() < SIDECAR_SHARE
    strategy = settings.strategy()
    is_witness = isinstance(strategy, WitnessMajority) and not (faults and faults.mixes_strategies)
    reports = has_sidecar and (is_witness or not isinstance(strategy, LeaseMajority))
    if dice.random() < 2 / 3:
        kind = dice.choice((*GUARDED_KINDS, *ONE_HOST_KINDS) if reports else GUARDED_KINDS)
    return "sidecar" if has_sidecar else "restart", kind


def _fit_quorum(count: int, settings: Settings) -> int:
    """Return the nearest number of members with which a static quorum lets anything run."""
    if isinstance(quorum := settings.strategy(), StaticQuorum):
        return min(max(count, quorum.quorum_size), quorum.members_max)
    return count


def _is_exiting(node: SimNode) -> bool:
    return bool(node.call(node.system.cluster.state)["downing"]["verdict"] == EXITING)


class PartitionWorld(ScenarioWorld):
    """One seeded run; call `run_scenario`.

    `nodes` defaults to 3 to 12, by seed. With `leased`, the singleton holds a lease in a faulty
    store. If `settings` name a lease store, it is that one, and partitions include it.
    """

    kinds: tuple[str, ...] = KINDS  # the seed draws one
    scenarios: Mapping[str, Callable[[ScenarioWorld], None]] = SCENARIOS
    guarded_seeds: tuple[int, ...] = GUARDED_SEEDS
    operation_seeds: Mapping[int, str] = {  # modulo `OPERATIONS_EVERY`
        3: operations.DEPLOY,
        4: operations.KILLED,
        21: operations.DEPLOY,
        22: operations.KILLED,
    }

    def __init__(
        self, seed: int, settings: Settings, nodes: int | None = None, *, leased: bool = False
    ) -> None:
        dice = self.dice = random.Random(f"partition {seed}")
        attrition, operation = self._reserved_kinds(seed, settings)
        count = nodes or _fit_quorum(
            _draw_size(dice, seed, is_attrition=attrition is not None), settings
        )
        layout = _draw_layout(seed, settings, dice.choice(self.kinds), attrition, operation)
        self.store_faults = faults = StoreFaults(self, seed, settings) if settings.lease else None
        self._guard_dice = random.Random(f"guards {seed}")
        guard, kind = None, layout.kind
        if seed % 20 in self.guarded_seeds and not layout.one_host:
            guard, kind = _draw_guard(self._guard_dice, kind, settings, faults)
        kind = operation or (faults and faults.kind) or attrition or kind
        self._rejects = layout.rejects
        self._is_plain = layout.prefers_plain and not leased and kind != "move"
        seeds = dice.randint(1, min(3, count))
        spare = " ".join(NAMES[count : count + 2])
        self.told = Run(seed, kind, count)
        if layout.one_host:
            self.told.covered.add("one host")
        if layout.is_supervised:
            self.told.covered.add("supervised")
        self._strategy = settings.strategy()
        self.core = list(NAMES[:count])
        self._first_fault_at = 0.0
        self._decided_at: list[float] = []
        self.healed = False
        self.takes_toil = False  # the singleton runs here, and handles `Toil`
        self._hosts_before: set[int] = set()
        self._role_holders: tuple[str, ...] = ()
        self.extra_seeds = ()  # used once the first seeds are replaced
        self.store = SimStore(self, seed) if leased else None
        has_store = leased or faults is not None
        self._ttl_s = settings.lease_ttl_s if has_store else 0.0
        # An outage lasts up to 25 s; a write may be 20 s late and then pin the lease for a TTL.
        self.store_delay_s = 25.0 + 20.0 + self._ttl_s if has_store else 0.0
        self._discovers = settings.discovery == "lease"
        self.tokens: dict[int, int] = {}  # by instance number
        self._leases: dict[ActorSystem, Lease] = {}
        self._slower = max(1.0, settings.downing_settings().down_after_s / DOWN_AFTER_S)
        self._checked = 0  # steps
        self._lease_exceeded = False
        self._healed_at = self._started_at = 0.0
        self.survivors = {}  # processes that must not be downed: name -> start
        settings = self._adapt_to_kind(kind, seed, settings)
        within_s = RUNS_AGAIN_WITHIN_S * self._slower + self._ttl_s
        self.liveness = Liveness(self, settings.strategy(), within_s)  # with the role, if any
        super().__init__(
            seed,
            nodes=" ".join(NAMES[: count + 2]),
            settings=dataclasses.replace(settings, hand_over_timeout_s=10.0),
            setup=self._set_up_member,
            seeds=" ".join(NAMES[:seeds]),
            seeds_by_name=layout.is_moving,
            absent=spare,
            one_host=layout.one_host,
            supervised=layout.is_supervised,
            into_cut="lost" if kind == "move" else dice.choice(["held", "lost"]),
        )
        self._guarded_by = guard
        if guard is not None:
            self.told.covered.add("crash guard")
        self.log = StepLog(self)
        self._signals = Signals(self, is_exclusive=self._strategy is not None)
        self.probes = Probes(self, self._probes_of)
        self._operations = operations.Operations(self, self._expect_replies)
        self._store_url = settings.lease or STORE_URL
        if leased and (faults or guard):
            self.store = self.lease_store_at(self._store_url)
        self.spare = [node.name for node in self.nodes[count:]]

    def _reserved_kinds(self, seed: int, settings: Settings) -> tuple[str | None, str | None]:
        """Return the attrition and the operation that the seed is reserved for: at most one."""
        attrition = ATTRITION_SEEDS.get(seed % 20) if settings.strategy() else None
        is_operated = operations.tolerates_restarts(settings) and not attrition
        operation = self.operation_seeds.get(seed % OPERATIONS_EVERY) if is_operated else None
        return attrition, operation

    def _adapt_to_kind(self, kind: str, seed: int, settings: Settings) -> Settings:
        """Set up the role or the early pruning that a scenario needs, and return its settings."""
        if kind == "promotion cut" and settings.downing == "keep-majority":
            settings = dataclasses.replace(settings, downing=f"{settings.downing}:role={ROLE}")
            self._role_holders = (self.core[0], self.core[-1])
        if kind in FORGETTING_KINDS and seed % 2:
            self.told.covered.add("early pruning")
            fields = dataclasses.fields(settings)
            settings = _Forgetting(**{each.name: getattr(settings, each.name) for each in fields})
        return settings

    def settings_of(self, where: Where) -> Settings:
        """Return a node's settings, with the scenario's role and extra seeds."""
        settings = super().settings_of(where)
        if self[where].name in self._role_holders:
            settings = dataclasses.replace(settings, roles=(ROLE,))
        if self.extra_seeds:
            seeds = dict.fromkeys((*settings.seeds, *self.extra_seeds))
            settings = dataclasses.replace(settings, seeds=tuple(seeds))
        if self.store_faults is not None:
            settings = self.store_faults.vary(settings, self[where].name, self[where].starts)
        return self._operations.vary(settings, self[where].name)

    def start(self, where: Where | Iterable[Where]) -> None:
        """Start processes, at new addresses if this run moves them, and record the time."""
        for node in self._group(where):
            if self.seeds_by_name and self._first_fault_at and node.starts and not node.running:
                self.change_address(node)
                self.told.covered.add("new address")
            if self._discovers and self.seed % 2:
                node.state.save(())  # like a pod, it has no state directory
        super().start(where)
        self._started_at = self.now

    def crash(self, where: Where | Iterable[Where], *, silent: bool = False) -> None:
        """Kill processes. A crash is never silent on a shared host, or if it is to be proven."""
        is_proven = self.one_host or self.told.kind in ONE_HOST_KINDS
        self.liveness.crashed(self._names(where))
        if not self.survivors:  # they are expected to live on a prompt proof
            self._leave_forks(where)
        super().crash(where, silent=silent and not is_proven)

    def _leave_forks(self, where: Where | Iterable[Where]) -> None:
        for name in self._names(where):
            if (directory := self._guard_directories.get(name)) and directory.files:
                directory.files[-1].forked_until = self.now + self._guard_dice.choice(FORK_S)

    def cut(
        self,
        where: Where | Iterable[Where],
        *,
        from_: Where | Iterable[Where] | None = None,
        to: Where | Iterable[Where] | None = None,
        severed: bool = False,
        rejects: bool = False,
    ) -> None:
        """Cut links, with a firewall that rejects connections if this run has one."""
        if self._rejects:
            self.told.covered.add("rejecting firewall")
        super().cut(where, from_=from_, to=to, severed=severed, rejects=rejects or self._rejects)
        ends = (self._names(where), self._names(from_ or to or ()))
        self.liveness.cut(*ends)
        if self.store_faults is not None:
            self.store_faults.partitioned(*ends)

    def pause(self, where: Where | Iterable[Where], *, s: Delay) -> None:
        """Pause processes, which then no longer count as healthy."""
        s = seconds(s)
        self.liveness.touched(self._names(where), for_s=s)
        super().pause(where, s=s)

    def block(self, where: Where | Iterable[Where], *, s: Delay) -> None:
        """Block event loops. Those members then no longer count as healthy."""
        s = seconds(s)
        self.liveness.touched(self._names(where), for_s=s)
        super().block(where, s=s)

    def _names(self, where: Where | Iterable[Where]) -> list[str]:
        return [node.name for node in self._group(where)]

    def _set_up_member(self, system: ActorSystem) -> None:
        self._signals.follow(system)
        self._set_up(system)

    def _set_up(self, system: ActorSystem) -> None:
        ref = self.start_subject(system)
        self.takes_toil = not self._is_plain
        toils = system.settings.name == self.core[1] and self.takes_toil
        system.spawn(Customer, ref, 1.5, toils, name="customer")

    def start_subject(self, system: ActorSystem) -> ActorRef[Any]:
        """Start the singleton on a node."""
        args: tuple[object, ...] = (self.log, SUBJECT, TICK_S)
        singleton, role = system.cluster.singleton, self._operations.role
        if self.store is None:
            actor = PlainSubject if self._is_plain else Subject
            return singleton.start(type_name=SUBJECT, actor=actor, args=args, role=role)
        lease = self._lease(system, SUBJECT)
        return singleton.start(
            type_name=SUBJECT, actor=Leased, args=(*args, self.tokens), lease=lease, role=role
        )

    def _lease(self, system: ActorSystem, name: str) -> Lease | None:
        if self.store is not None and system not in self._leases:
            # A guard learns only of the leases whose store has a URL.
            store = self._store_url if self._guarded_by else self.store.door(self.here().name)
            self._leases[system] = system.lease(name, store=store)
        return self._leases.get(system)

    # the run

    def run_scenario(self) -> Run:
        """Play the run and return its outcome. Violations are reported, not raised."""
        run = self.told
        try:
            self._play()
        except (WorldError, TenureError) as error:
            problems = " ".join(str(error).partition("; the last steps:")[0].split())
            run.violations.append(f"{type(error).__name__}: {problems[:ERROR_CHARS_MAX]}")
        self._check_log()
        run.violations += self._signals.violations
        return run

    def _check_log(self) -> None:
        """Check that instances did not overlap and that fencing tokens did not decrease."""
        run = self.told
        for overlap in self.log.overlaps(SUBJECT):
            run.violations.append(
                f"two instances overlapped for {overlap.duration_s:.3f} s from "
                f"{overlap.from_s:.3f} s: "
                f"instances {overlap.instances} on {overlap.nodes}"
            )
            break
        tokens = list(self.tokens.values())
        if any(later < earlier for earlier, later in pairwise(tokens)):
            run.violations.append(f"fencing tokens decreased: {tokens[-10:]}")

    def _play(self) -> None:
        dice = self.dice
        if self.store is not None:
            self.timeline.watchers.append(functools.partial(self._check_lease, self.store))
        for node in self.nodes:
            self.drift_clock(node, rate=dice.choice([0.99, 0.995, 1.0, 1.005, 1.01]))
        self.shape(delay_s=dice.choice([(0.0005, 0.005), (0.0002, 0.001), (0.005, 0.05)]))
        self.until_all_up(within_s=ALL_UP_WITHIN_S, agreed=False)
        self.run_until(lambda: bool(self.acting()), within_s=ALL_UP_WITHIN_S)
        self.run_for(s=1.0)
        if dice.random() < 0.4 and self._may_restart_first():
            # Make the leader (lowest address) differ from the host (oldest member).
            if not self._have_agreed():
                self.run_until(self._have_agreed, within_s=AGREED_WITHIN_S)
            self.restart(self.core[0], after_s=dice.random())
            self.until_all_up(within_s=ALL_UP_WITHIN_S, agreed=False)
            self.run_until(lambda: bool(self.acting()), within_s=ALL_UP_WITHIN_S)
        self.run_for(s=1.0 + 3.0 * dice.random())
        self.every(0.5, self._supervise)
        self.timeline.watchers.append(self._watch)
        self._first_fault_at = self.now
        self._hosts_before = {instance.number for instance in self.log.instances}
        if self.told.kind in operations.KINDS:
            self.told.covered.add(self.told.kind)
            self._operations.play(self.told.kind, self._faulty_store)
        else:
            self.liveness.begin()
            if self._faulty_store is not None:
                inject_store_faults(self, self._faulty_store)
            self.scenarios[self.told.kind](self)
        self._recover()

    def _expect_replies(self, names: list[str], kind: str) -> None:
        self.told.violations += self.probes.expect(names, self.liveness.within_s, f"({kind})")

    @property
    def _faulty_store(self) -> SimStore | None:
        return self.store if self.store_faults is None else self.lease_store

    def _have_agreed(self) -> bool:
        """Under a strategy, a cluster survives no crash before its first agreed view."""
        states: list[Any] = [node.system.cluster.state()["downing"] for node in self.running]
        return all(each["strategy"] == "none" or each["agreed_members"] for each in states)

    def _may_restart_first(self) -> bool:
        """Whether a process may be killed before the faults begin."""
        if isinstance(self._strategy, StaticQuorum):
            return len(self.core) > self._strategy.quorum_size
        return not self._role_holders and not isinstance(self._strategy, (DownAll, KeepReferee))

    def _recover(self) -> None:
        """Heal all faults and check the recovery."""
        self.healed = True
        self.heal_all()
        self.liveness.healed()
        self.shape(loss=0.0)
        if (store := self._faulty_store) is not None:
            store.heal()
            if store.lost_answers:
                self.told.covered.add("lost answers")
            if store.late_writes:
                self.told.covered.add("late writes")
        if any(abs(self.now - at) <= NEAR_S for at in self._decided_at):
            self.told.covered.add("heal near a decision")
        self.run_until(lambda: not any(node.paused for node in self.running), within_s=120.0)
        self._healed_at = self.now
        self._check_recovery()
        self._note_takeovers()

    def _note_takeovers(self) -> None:
        after = [i for i in self.log.instances if i.number not in self._hosts_before]
        acting = {step.instance: step.at_s for step in reversed(self.log.steps)}
        for instance in after:
            if instance.number in acting:
                self.told.covered.add("takeover")
                self.told.takeovers_s.append(acting[instance.number] - self._first_fault_at)

    def _check_recovery(self) -> None:
        run = self.told
        within_s = ACTS_WITHIN_S * self._slower + self._ttl_s
        has_side = self._has_side()
        one_acts = self._wait_for(lambda: len(self.acting()) == 1, within_s)
        acts_s = self.now - self._last_fault_at()
        run.acts_s = acts_s if has_side else None
        acting = len(self.acting())
        is_well = self._wait_for(self._is_recovered, self._healed_within_s)
        run.well_s = self.now - self._last_fault_at()
        if not is_well:
            self._check_unrecovered()
        elif has_side and not one_acts:
            run.violations.append(f"{acting} instances {acts_s:.1f} s after the last fault")

    @property
    def _healed_within_s(self) -> float:
        """Without a surviving side, the next cluster must wait out the record and the lease."""
        wait_s = REPLACED_WITHIN_S + self._ttl_s if self._discovers else 0.0
        return HEALED_WITHIN_S * self._slower + wait_s

    def _last_fault_at(self) -> float:
        """Return the time of the heal, a later process start or a later store fault."""
        return max(self._healed_at, self._started_at, self.store_fault_at)

    @property
    def store_fault_at(self) -> float:
        """When a request to the lease store last met a fault."""
        return 0.0 if self._faulty_store is None else self._faulty_store.last_fault_at

    @property
    def is_workload_over(self) -> bool:
        """Whether the callers have stopped, so that nothing has to run any more."""
        return False

    def may_be_replaced(self, names: Iterable[str]) -> bool:
        """Whether these members need the store to remain the cluster, and none reaches it."""
        return self._discovers and self.lease_store.cut_off.issuperset(names)

    def _probes_of(self, node: SimNode) -> Mapping[str, Probe]:
        subject = node.system.cluster.singleton.start_proxy(type_name=SUBJECT)
        return {SUBJECT: lambda: subject.ask(Work(), ASK_S)}

    def _has_side(self) -> bool:
        """Return whether the running members include a side that the strategy keeps. A leftover
        minority must first discover that it is alone, so its recovery is not timed. Neither is
        that of a side which has lost and is still shutting down.
        """
        views = [node.view for node in self.running if node.view and not _is_exiting(node)]
        running = {view.self_id for view in views}
        return self._strategy is not None and any(
            self._strategy.survives(view.members, running & view.by_id.keys()) for view in views
        )

    def _wait_for(self, condition: Callable[[], bool], within_s: float) -> bool:
        """Wait for a condition until `within_s` after the last fault, which may move later."""
        while True:
            fault_at = self._last_fault_at()
            if self.timeline.run(fault_at + within_s, condition):
                return True
            self.timeline.run(self.now + 10.0, lambda: not any(node.is_due for node in self.nodes))
            if self._last_fault_at() == fault_at:
                return False

    def _is_recovered(self) -> bool:
        views = self.views()
        is_due = any(node.is_due for node in self.nodes)
        # This runs after every step, so the usual difference is found without describing it.
        if is_due or {view and len(view.members) for view in views.values()} != {len(views)}:
            return False
        return not view_differences(views) and len(self.acting()) == 1

    def _check_unrecovered(self) -> None:
        run = self.told
        ups = [view for view in self.views().values() if view is not None and _is_up(view)]
        if not ups and not (self._discovers and self.running):
            # The strategy may down every member, and a seed that left does not bootstrap.
            run.is_empty = True
            return
        differences = view_differences(self.views())
        if differences:
            problems = "; ".join(differences[:3])
            run.violations.append(
                f"views differ {run.well_s:.0f} s after the last fault: {problems}"
            )
        elif len(self.acting()) != self._expected_instances(ups[0]):
            run.violations.append(
                f"{len(self.acting())} instances {run.well_s:.0f} s after the last fault"
            )

    def _expected_instances(self, view: MembershipView) -> int:
        """Return 1, or 0 if a static quorum is unreachable or two sides could reach it."""
        strategy = self._strategy
        if isinstance(strategy, StaticQuorum):
            count = len(counted(view.members))
            if not strategy.quorum_size <= count <= strategy.members_max:
                return 0
        return 1

    def acting(self) -> list[str]:
        """Return the nodes whose instance has acted recently."""
        fresh = {
            step.instance
            for step in self.log.steps[-400:]
            if step.kind != "stop" and self.now - step.at_s < 3 * TICK_S
        }
        return [i.node for i in self.log.running(SUBJECT) if i.number in fresh]

    def _supervise(self) -> None:
        """Restart downed members, and after the heal also those that left."""
        for node in self.nodes:
            ended = node.ended
            if not node.running and not node.is_due and ended is not None:
                if ended.exit_code in RESTARTED:
                    self.told.covered.add("restart")
                    self.restart(node, after_s=2.0 + 4.0 * self.dice.random())
                elif self.healed and ended.exit_code == 0 and node.name in self.core:
                    self.restart(node, after_s=1.0)

    def _watch(self) -> None:
        """Record coverage and wrongly downed members after each step."""
        self._watch_gates()
        for node in self.nodes:
            if self._is_wrongly_downed(node):
                del self.survivors[node.name]
                self.told.violations.append(
                    f"{node.name} was downed at {self.now:.1f} s, although its side survives"
                )
            ends = node.running and _is_downed(node)
            if ends and (not self._decided_at or self.now - self._decided_at[-1] > NEAR_S):
                self._decided_at.append(self.now)

    def _watch_gates(self) -> None:
        if "suspension" not in self.told.covered:
            for instance in self.log.running(SUBJECT):
                gate = self[instance.node].system.runtime.gate
                if not self[instance.node].paused and not gate.is_open_now:
                    self.told.covered.add("suspension")

    def _check_lease(self, store: SimStore) -> None:
        """Flag a step taken when another node could have held the lease, even if none waits."""
        for step in self.log.steps[self._checked :]:
            token = self.tokens.get(step.instance)
            is_act = step.kind != "stop" and token is not None
            if is_act and not store.covers(SUBJECT, token) and not self._lease_exceeded:
                self._lease_exceeded = True
                self.told.violations.append(
                    f"instance {step.instance} on {step.node} acted after lease expiry at "
                    f"{step.at_s:.3f} s"
                )
        self._checked = len(self.log.steps)

    def _is_wrongly_downed(self, node: SimNode) -> bool:
        return self.survivors.get(node.name) == node.starts and _is_downed(node)

    # operations for scenarios

    def expect_survivors(self, side: Sequence[str]) -> None:
        """Expect no member to be downed on the surviving side of one clean, lasting partition.
        Nothing is expected if the membership is changing.
        """
        view = self[self.leader].view
        if view is None or len(view.members) != len(self.core):
            return
        if self.store_faults is not None and self.store_faults.mixes_strategies:
            return
        rest = [name for name in self.core if name not in side]
        for part in (list(side), rest):
            present = [member.id for member in view.members if member.name in part]
            if self._strategy is not None and self._strategy.survives(view.members, present):
                self.survivors = {name: self[name].starts for name in part}


def _draw_size(dice: random.Random, seed: int, *, is_attrition: bool) -> int:
    if is_attrition:
        return dice.choice(ATTRITION_SIZES)
    return dice.randint(8, 12) if seed % 20 == LARGE_SEED else dice.randint(3, 7)


def _is_downed(node: SimNode) -> bool:
    return node.ended is not None and node.ended.exit_code == DOWNED_BY_STRATEGY


def _is_up(view: MembershipView) -> bool:
    me = view.by_id.get(view.self_id)
    return me is not None and me.status is Status.UP


def run_partition(
    seed: int, settings: Settings, nodes: int | None = None, *, leased: bool = False
) -> Run:
    """Run the singleton simulation for one seed."""
    with PartitionWorld(seed, settings, nodes, leased=leased) as world:
        return world.run_scenario()
