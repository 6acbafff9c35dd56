"""Simulate the failover of a singleton with given timings, and measure its gap and overlap.

A round is one fault in a new cluster whose members are on separate hosts. It follows the rounds of
`python -m bench failover`, so that the figures can be compared.
"""

import dataclasses
import itertools
from collections.abc import Callable, Mapping
from typing import Any, NamedTuple

from downing.strategies import KeepReferee, LeaseMajority, StoreDecides, canonical, parse
from node.settings.model import LEASED_LEVEL, Settings
from node.system.actor_system import ActorSystem
from node.testkit.campaigns.urls import STORE_URL
from node.testkit.campaigns.workloads import SUBJECT
from node.testkit.checkers import NOT_ACTING, Step, StepLog
from node.testkit.subject import Subject
from node.testkit.world import World

FAULTS = {
    "leave": "Graceful leave",
    "killed": "Process killed",
    "lost": "Machine lost",
    "pause": "Process paused",
    "partition": "Host isolated",
}
TIMINGS = (
    "preset", "probe_interval_s", "ack_timeout_s", "crash_evidence", "down_after_s", "contact_s",
    "down_all_when_unstable_s", "lease_ttl_s", "acquire_retry_interval_s", "hand_over_timeout_s",
    "stop_timeout_s", "leave_timeout_s", "shutdown_timeout_s",
)  # fmt: skip
TICK_S = 0.05
SETTLE_PROBES = 10  # a new member probes slowly at first
DETECTION_PROBES = 20  # twice what 100 members need; a dial can take longer than a probe
OUTLASTS_S = 5.0  # how long a partition goes on after the takeover
PHASES = (0.0, 0.5, 0.98, 0.25, 0.75)
"""Where the rounds place the fault between two renewals of a lease. The worst case is first."""

_LEASE = f"tenure/singleton/{SUBJECT}"


class Window(NamedTuple):
    """The outcome of a round. `gap_s` is None if the singleton stayed down during the fault."""

    gap_s: float | None
    overlap_s: float


def settings_at(level: str, values: Mapping[str, Any], lease: str) -> dict[str, Any]:
    """Return the settings that give the timings and the strategy among `values` at `level`.

    Addresses, keys, paths and stores are left out. `lease` is used where a store is needed. Without
    a strategy among `values`, each level has the one that a member would get.
    """
    found = {name: values[name] for name in TIMINGS if name in values} | {"protection": level}
    named = values.get("downing", "none")
    Settings(downing=named, lease=STORE_URL)  # reports an invalid strategy as a member would
    strategy = None if level == "none" else parse(named)
    if strategy is not None:
        found["downing"] = named
    elif level != "none" and (values.get("store") or values.get("lease")):
        found["lease"] = lease  # which selects the default strategy
    if role := getattr(strategy, "role", ""):
        found["roles"] = (role,)
    if level == LEASED_LEVEL or isinstance(strategy, LeaseMajority | StoreDecides):
        found["lease"] = lease
    return found


def takeover_limit_s(settings: Settings) -> float:
    """Return a time after which no takeover is expected. It exceeds the sum of all waits."""
    gossip, downing = settings.gossip(), settings.downing_settings()
    strategy = settings.strategy()
    waits_s = [DETECTION_PROBES * max(gossip.probe_interval_s, gossip.dial_timeout_s)]
    waits_s += [settings.hand_over_timeout_s if strategy is None else 2 * downing.down_after_s]
    waits_s += [getattr(strategy, "minority_delay_s", 0.0)]
    if settings.leases_singletons:
        waits_s += [settings.lease_ttl_s, settings.acquire_retry_interval_s]
    return sum(waits_s)


def measure(settings: Settings, members: int, fault: str, number: int) -> Window:
    """Run round `number` of a fault, which hits the singleton's host. Raises `WorldError`."""

    def setup(system: ActorSystem) -> None:
        system.cluster.singleton.start(
            type_name=SUBJECT, actor=Subject, args=(log, SUBJECT, TICK_S)
        )

    with World(number, members, settings=settings, setup=setup) as world:
        log = StepLog(world)
        limit_s = takeover_limit_s(settings)
        _place_referee(world)
        world.until_all_up(within_s=30 + limit_s)
        world.run_for(s=SETTLE_PROBES * settings.gossip().probe_interval_s)
        if not _runs_until(world, log.running, limit_s):
            return Window(None, 0.0)  # as below the quorum of `static-quorum`
        _wait_for_phase(world, fault, PHASES[number % len(PHASES)])
        host, first, known = log.running()[0].node, len(log.steps) - 1, len(log.instances)
        began = world.now
        _inject(world, fault, host, limit_s)
        _runs_until(world, lambda: len(log.instances) > known, limit_s - 2 * TICK_S)
        world.run_for(s=TICK_S)
        # The old instance counts too, because some strategies let an isolated host survive.
        is_running = any(step.at_s >= world.now - 2 * TICK_S for step in _acting(log, first))
        if fault == "partition":
            world.run_for(s=OUTLASTS_S)
            world.heal_all()
        if fault == "pause":
            world.run_for(s=max(0.0, began + limit_s - world.now))
        # An old instance that has survived its fault takes a while to learn of the new one.
        _runs_until(world, lambda: len(log.running()) < 2, limit_s)
        world.run_for(s=2 * TICK_S)
        steps = _acting(log, first)
        return Window(_gap_s(steps, world.now) if is_running else None, _overlap_s(steps))


def _place_referee(world: World) -> None:
    """Make the last member the referee, which no fault hits."""
    if isinstance(strategy := world.settings.strategy(), KeepReferee):
        moved = dataclasses.replace(strategy, referee=world.addresses[-1])
        world.settings = dataclasses.replace(world.settings, downing=canonical(moved))


def _wait_for_phase(world: World, fault: str, phase: float) -> None:
    """The rest of a lease's TTL decides the gap, so the rounds cover its renewal interval."""
    ttl_s = world.settings.lease_ttl_s
    if world.settings.leases_singletons:
        store = world.lease_store.store
        record = store.peek(_LEASE)
        world.run_until(lambda: store.peek(_LEASE) != record, within_s=ttl_s)
        wait_s = phase * ttl_s / 3
        if fault == "partition":
            # The host renews until its contact ends, which is up to one ping before `contact_s`.
            downing = world.settings.downing_settings()
            wait_s -= downing.contact_s - (1 - phase) * downing.ping_interval_s
        world.run_for(s=wait_s % (ttl_s / 3))
    else:
        world.run_for(s=phase * world.settings.gossip().probe_interval_s)


def _inject(world: World, fault: str, host: str, pause_s: float) -> None:
    node = world[host]
    if fault == "leave":
        node.call(lambda: node.loop.create_task(node.system.leave()))
    elif fault == "pause":
        world.pause(host, s=pause_s)
    elif fault == "partition":
        world.cut(host)
    else:
        world.crash(host, silent=fault == "lost")


def _runs_until(world: World, holds: Callable[[], object], limit_s: float) -> bool:
    return world.timeline.run(world.now + limit_s, lambda: bool(holds()))


def _acting(log: StepLog, first: int) -> list[Step]:
    return [step for step in log.steps[first:] if step.kind not in NOT_ACTING]


def _gap_s(steps: list[Step], end_s: float) -> float:
    """Return the longest time in which no instance took a step."""
    times = [*(step.at_s for step in steps), end_s]
    return max(later - earlier for earlier, later in itertools.pairwise(times))


def _overlap_s(steps: list[Step]) -> float:
    """Return how long the old instance took steps after its successor had started.

    A pause does not count, and a single step counts as one tick.
    """
    old = steps[0].instance
    after = itertools.dropwhile(lambda step: step.instance == old, steps)
    late = [step.at_s for step in after if step.instance == old]
    return late[-1] - late[0] + TICK_S if late else 0.0
