"""The fault scenarios of the singleton simulation. Each draws its details from the seed."""

import contextlib
from collections.abc import Sequence

from downing.view import counted
from gossip.membership import Status
from node.system.actor_system import ActorSystem
from node.testkit.campaigns import store_scenarios
from node.testkit.campaigns.scenario_world import ScenarioWorld
from node.testkit.campaigns.workloads import SUBJECT
from node.testkit.stores import SimStore
from node.testkit.subject import IN_WAIT, Toil
from singleton.state import CANDIDATE


def inject_store_faults(world: ScenarioWorld, store: SimStore) -> None:
    """Schedule random faults of the lease store."""
    dice = world.dice
    if dice.random() < 0.4:
        store.loses = dice.choice([0.05, 0.3])
    if dice.random() < 0.3:
        store.is_late = dice.choice([0.02, 0.15])
    for _ in range(dice.choice([0, 0, 1, 1, 2])):
        world.after(25.0 * dice.random(), _cut_store, world, store, dice.choice([0.5, 4.0, 25.0]))
    if dice.random() < 0.3:
        world.after(5.0 * dice.random(), _lose_renewal, world, store)


def _lose_renewal(world: ScenarioWorld, store: SimStore) -> None:
    """Lose the reply to the host's next renewal, then interrupt its connection twice, so that
    all it can learn in between is that the store holds one of its own writes.
    """
    host, dice = world.host, world.dice
    gone_s, back_s, lost_s = dice.uniform(0.2, 6.0), dice.uniform(0.3, 2.0), 25.0

    def lost() -> None:
        world.told.covered.add("unheard renewal")
        store.cut_off.add(host)
        world.after(gone_s, store.cut_off.discard, host)
        world.after(gone_s + back_s, _cut_off_store, world, store, host)
        world.after(gone_s + back_s + lost_s, store.cut_off.discard, host)

    if not world.healed:
        store.loses_next[host] = lost


def _cut_off_store(world: ScenarioWorld, store: SimStore, name: str) -> None:
    if not world.healed:
        store.cut_off.add(name)


def _cut_store(world: ScenarioWorld, store: SimStore, s: float) -> None:
    if world.healed:
        return
    world.told.covered.add("store outage")
    names = [node.name for node in world.running]
    if world.dice.random() < 0.5 or not names:
        store.down = True
    else:
        store.cut_off.add(world.dice.choice(names))
    world.after(s, store.heal)


def _clean(world: ScenarioWorld) -> None:
    side = world.sample(1, len(world.core) // 2, world.core)
    world.split(side)
    world.expect_survivors(side)
    world.wait(5.0)


def _lone_host(world: ScenarioWorld) -> None:
    host = world.host
    world.split([host])
    world.expect_survivors([host])
    world.wait(5.0)


def _staggered(world: ScenarioWorld) -> None:
    """The links of a partition fail one by one."""
    side = world.sample(1, (len(world.core) + 1) // 2, world.core)
    rest = [name for name in world.core if name not in side]
    if world.host in side and len(side) < len(rest):
        world.told.covered.add("minority host")
    within_s = world.dice.choice([1.0, 5.0, 12.0, 20.0])
    for one in side:
        for other in rest:
            world.after(within_s * world.dice.random(), _cut_link, world, one, other)
    world.wait(within_s + 5.0, within_s + 30.0)


def _cut_link(world: ScenarioWorld, one: str, other: str) -> None:
    if not world.healed:
        world.cut([one], from_=[other])


def _one_way(world: ScenarioWorld) -> None:
    world.told.covered.add("one-way")
    side = world.sample(1, len(world.core) - 1, world.core)
    rest = [name for name in world.core if name not in side]
    world.cut(side, to=rest)
    world.expect_survivors(side)
    world.wait(5.0)


def _deaf_host(world: ScenarioWorld) -> None:
    world.told.covered.add("one-way")
    host = world.host
    world.cut(world.others(host), to=[host])
    world.expect_survivors([host])
    world.wait()


def _mute_host(world: ScenarioWorld) -> None:
    world.told.covered.add("one-way")
    host = world.host
    world.cut([host], to=world.others(host))
    world.expect_survivors([host])
    world.wait()


def _chain(world: ScenarioWorld) -> None:
    """The host reaches some members only through others."""
    world.told.covered.add("relay")
    host = world.host
    keeps = world.sample(1, 2, world.others(host))
    world.cut([host], from_=[name for name in world.others(host) if name not in keeps])
    world.wait()


def _link(world: ScenarioWorld) -> None:
    world.told.covered.add("relay")
    host = world.host
    other = world.leader if world.leader != host else world.dice.choice(world.others(host))
    world.cut([host], from_=[other])
    world.wait()


def _double(world: ScenarioWorld) -> None:
    """Three sides, or one partition after another."""
    first = world.sample(1, max(1, len(world.core) // 2), world.core)
    world.split(first)
    world.wait(0.0, 15.0)
    left = world.others(*first)
    if len(left) > 1:
        world.split(world.sample(1, len(left) - 1, left))
    world.wait(3.0, 30.0)


def _heal_near(world: ScenarioWorld) -> None:
    """The partition heals at about the time of the downing decision."""
    side = [world.host] if world.dice.random() < 0.6 else world.sample(1, 2, world.core)
    world.split(side)
    before_s = world.dice.uniform(6.8, 9.3)
    world.run_for(s=before_s)
    world.told.covered.add("heal near a decision")


def _joins(world: ScenarioWorld) -> None:
    """Two members join and one leaves during a partition."""
    world.told.covered.add("join")
    for name in world.spare:
        world.after(2.0 * world.dice.random(), world.try_start, name)
    world.run_for(s=2.0 * world.dice.random())
    world.split(world.sample(1, len(world.core) // 2, world.core))
    world.wait(2.0, 10.0)
    if world.dice.random() < 0.5 and world.others():
        world.begin_leave(world.dice.choice(world.others()))
    world.wait(3.0, 30.0)


def _leaves(world: ScenarioWorld) -> None:
    leaver = world.dice.choice(world.core)
    if world.dice.random() < 0.5:
        world.begin_leave(leaver)
        world.run_for(s=world.dice.choice([0.0, 0.001, 0.01, 0.1]))
    world.split(world.sample(1, len(world.core) // 2, world.core))
    world.run_for(s=6.0 * world.dice.random())
    world.begin_leave(world.dice.choice(world.core))
    world.wait()


def _pause(world: ScenarioWorld) -> None:
    name = world.host if world.dice.random() < 0.6 else world.dice.choice(world.core)
    pause_s = world.draw_pause_s()
    if world.takes_toil:  # pause inside a task that only the gate can stop
        world.try_call(name, lambda system: _give_work(system, turn=IN_WAIT))
        world.run_for(s=0.7)
    world.try_pause(name, pause_s)
    world.wait(5.0, 15.0 + pause_s)


def _pause_and_split(world: ScenarioWorld) -> None:
    name = world.host if world.dice.random() < 0.6 else world.dice.choice(world.core)
    pause_s = world.draw_pause_s()
    world.try_pause(name, pause_s)
    world.run_for(s=3.0 * world.dice.random())
    world.split(world.sample(1, len(world.core) // 2, world.core))
    if world.dice.random() < 0.4:
        world.run_for(s=6.0 * world.dice.random())
        world.try_pause(world.dice.choice(world.core), world.draw_pause_s())
    world.wait(8.0, 30.0 + pause_s)


def _block(world: ScenarioWorld) -> None:
    """Handlers block the host's event loop and perhaps others, beside up to two further faults."""
    dice, host = world.dice, world.host
    block_s = dice.choice([1.0, 4.0, 8.0, 14.0, 25.0, 40.0])
    world.try_block(host, block_s)
    for name in world.sample(1, len(world.core), world.core) if dice.random() < 0.4 else ():
        world.try_block(name, block_s * dice.random())
    for _ in range(dice.randint(0, 2)):
        world.run_for(s=block_s * dice.random() / 2)
        _beside_block(world, host)
    world.wait(block_s, block_s + 15.0)
    world.try_start(*world.core)


def _beside_block(world: ScenarioWorld, host: str) -> None:
    dice, others = world.dice, world.others(host)
    if not others:
        return
    match dice.choice(["split", "deaf", "mute", "link", "crash", "pause", "order"]):
        case "split":
            world.split([host, *world.sample(0, (len(others) - 1) // 2, others)])
        case "deaf":
            world.cut(others, to=[host])
        case "mute":
            world.cut([host], to=others)
        case "link":
            world.cut([host], from_=[dice.choice(others)])
        case "crash":
            world.try_crash(dice.choice(others))
        case "pause" if world[host].running:
            world.pause(host, s=world.draw_pause_s())
        case "order":
            world.request_down(host, dice.choice(others))


def _leader_cut(world: ScenarioWorld) -> None:
    """A partition hides a leave's progress, so the two sides count different members."""
    leader = world.leader
    leaver = world.dice.choice(world.others(leader))
    world.begin_leave(leaver)
    moved = Status.EXITING if world.dice.random() < 0.8 else Status.LEAVING

    def has_moved() -> bool:
        view = world[leader].view
        found = [] if view is None else [m.status for m in view.members if m.name == leaver]
        return not found or found[0] >= moved

    world.timeline.run(world.now + 2.0, has_moved)
    rest = [name for name in (*world.core, *world.spare) if name != leader]
    side = [leader]
    if world.dice.random() < 0.3:
        side.append(world.dice.choice(world.others(leader)))
    world.cut(side, from_=[name for name in rest if name not in side], severed=True)
    if world.host in side and 2 * len(side) < len(world.core):
        world.told.covered.add("minority host")
    world.wait(12.0, 45.0)


def _promotion_cut(world: ScenarioWorld) -> None:
    """A partition hides a promotion, so the leader's side counts one more member."""
    first, last = world.core[0], world.core[-1]
    world.begin_leave(first)
    world.run_until(lambda: not world[first].running, within_s=30.0)
    world.run_until(lambda: bool(world.acting()), within_s=30.0 + world.store_delay_s)
    world.run_for(s=1.0)
    world.start(first)
    leader = min(node.name for node in world.running if node.name != first)

    def is_promoted() -> bool:
        view = world[leader].view
        found = [] if view is None else [m for m in view.members if m.name == first]
        return any(m.status is Status.UP and m.up_number > 0 for m in found)

    world.timeline.run(world.now + 10.0, is_promoted)
    side = [last] if world.dice.random() < 0.8 else world.sample(1, 2, world.others(first, leader))
    rest = [name for name in (*world.core, *world.spare) if name not in side]
    world.cut(side, from_=rest, severed=True)
    world.wait(12.0, 45.0)


def _order(world: ScenarioWorld) -> None:
    """An operator downs a reachable member."""
    name = world.host if world.dice.random() < 0.7 else world.dice.choice(world.core)
    by = world.dice.choice(world.others(name))
    world.request_down(name, by)
    if world.dice.random() < 0.4:
        world.try_pause(world.dice.choice(world.core), world.draw_pause_s())
    world.wait()


def _order_deaf(world: ScenarioWorld) -> None:
    """An operator downs a host that receives nothing."""
    host = world.host
    world.told.covered.add("one-way")
    world.cut(world.others(host), to=[host])
    world.run_for(s=world.dice.uniform(0.0, 1.2))
    world.request_down(host, world.dice.choice(world.others(host)))
    world.wait(5.0, 30.0)


def _crash(world: ScenarioWorld) -> None:
    world.crash(world.host if world.dice.random() < 0.7 else world.dice.choice(world.core),
               silent=world.dice.random() < 0.6)  # fmt: skip
    world.wait()
    world.try_start(*world.core)


def _crashes(world: ScenarioWorld) -> None:
    """Several crashes within a few seconds."""
    for name in world.sample(1, max(1, (len(world.core) - 1) // 2), world.core):
        world.after(8.0 * world.dice.random(), world.try_crash, name)
    world.wait(15.0, 45.0)
    world.try_start(*world.core)


def _staggered_loss(world: ScenarioWorld) -> None:
    """The largest minority loses its hosts a few seconds apart, as spot machines do."""
    gap_s = world.dice.uniform(2.0, 4.0)
    for name in world.dice.sample(world.core, (len(world.core) - 1) // 2):
        if world[name].running:
            world.crash(name, silent=True)
        world.run_for(s=gap_s)
    world.run_for(s=world.liveness.within_s)
    world.try_start(*world.core)


def _crash_loop(world: ScenarioWorld) -> None:
    """The host is lost while new processes, each at a new address, crash soon after they start."""
    dice = world.dice
    is_silent = dice.random() < 0.4
    # A few members detect about one silent process in 3 s. More would pile up in their views.
    pods = world.sample(1, 1 if is_silent else 2, world.spare)
    up_s = dice.uniform(0.3, 3.0)
    down_s = 4.0 - up_s if is_silent else dice.uniform(0.5, 2.0)
    world.crash(world.host, silent=True)
    world.run_for(s=dice.choice([0.0, 1.0, 4.0]))
    until = world.now + world.liveness.within_s + 2.0
    while world.now < until:
        for name in pods:
            if not world[name].running and not world[name].is_due:
                world.change_address(name)
                world[name].state.save(())
                world.start(name)
        world.run_for(s=up_s)
        world.crash([name for name in pods if world[name].running], silent=is_silent)
        world.run_for(s=down_s)
    world.try_start(*world.core)


def _lossy(world: ScenarioWorld) -> None:
    world.lose_frames(world.dice.choice([0.05, 0.1, 0.25]))
    if world.dice.random() < 0.5:
        world.split(world.sample(1, len(world.core) // 2, world.core))
    world.wait(10.0, 40.0)


def _starts(world: ScenarioWorld) -> None:
    """All members restart the singleton at once, so several consider themselves elected."""
    dice = world.dice
    for name in world.others():
        world.try_call(name, lambda system: system.cluster.singleton.stop(type_name=SUBJECT))
    world.run_until(lambda: not world.log.running(SUBJECT), within_s=30.0 + world.store_delay_s)
    world.run_for(s=dice.uniform(0.0, 3.0))
    within_s = dice.choice([0.0, 0.002, 0.02, 0.2])
    for name in world.others():
        world.after(within_s * dice.random(), world.try_call, name, world.start_subject)
    if world.timeline.run(world.now + 1.0, lambda: _has_two_candidates(world)):
        world.told.covered.add("two candidates")
    if dice.random() < 0.3:
        world.split(world.sample(1, len(world.core) // 2, world.core))
    world.wait(5.0, 30.0)


def _move(world: ScenarioWorld) -> None:
    """The host withdraws during a move. Only its notices name the successor, so a member that
    misses them considers itself elected.
    """
    dice, host = world.dice, world.host
    world.told.covered.add("move")
    others = world.others(host)
    to = others.pop(-1 if dice.random() < 0.7 else 0)
    world.lose_frames(dice.choice([0.0, 0.0, 0.3]))
    world.try_call(host, _give_work)  # slows the stop, so that others ask meanwhile
    world.run_for(s=0.1)
    missing = world.sample(0, len(others), others)
    world.cut([host], to=missing)
    address = world[to].address
    world.try_call(host, lambda system: _move_quietly(system, address))
    world.run_for(s=dice.choice([0.001, 0.01, 0.1]))
    world.heal([host], to=missing)
    withdrawal = dice.choice(["leave", "stop", "stop", "crash", "none"])
    if withdrawal == "leave":
        world.begin_leave(host)
    elif withdrawal == "stop":
        world.try_call(host, lambda system: system.cluster.singleton.stop(type_name=SUBJECT))
    elif withdrawal == "crash":
        world.try_crash(host)
    if world.timeline.run(world.now + 1.0, lambda: _has_two_candidates(world)):
        world.told.covered.add("two candidates")
    world.wait(5.0, 20.0)
    world.try_start(*world.core)


def _replaced(world: ScenarioWorld) -> None:
    """Members are downed while they are isolated or paused. Joiners then replace the members
    that downed them, which crash, so the downed ones see only proven crashes."""
    dice = world.dice
    standbys = world.others(world.host)
    among = standbys if dice.random() < 0.7 else world.core
    absent = world.sample(1, (len(world.core) - 1) // 2, among)
    rest = world.others(*absent)
    world.extra_seeds = tuple(world[name].address for name in rest)
    world.split(absent)
    if dice.random() < 0.4:
        pause_s = world.draw_pause_s()
        for name in absent:
            world.try_pause(name, pause_s)
    for name in absent if dice.random() < 0.8 else ():
        world.request_down(name, rest[0])
    _wait_for_members(world, rest[0], rest)
    for name in world.spare:
        world.try_start(name)
    _wait_for_members(world, rest[0], [*rest, *world.spare])
    gap_s = dice.choice([0.0, 0.05, 0.3, 2.0])
    for name in rest:
        world.run_for(s=gap_s)
        world.try_crash(name)
    world.told.covered.add("members replaced")
    world.extra_seeds = tuple(world[name].address for name in world.spare)
    world.wait(5.0, 25.0)
    world.try_start(*world.core)


def _wait_for_members(world: ScenarioWorld, name: str, members: Sequence[str]) -> None:
    """Wait up to 15 s until `name` has an agreed view of exactly these members, all up."""

    def is_agreed() -> bool:
        view = world[name].view
        if view is None or not view.agreed:
            return False
        return sorted(member.name for member in counted(view.members)) == sorted(members)

    world.timeline.run(world.now + 15.0, is_agreed)


def _group_crash(world: ScenarioWorld) -> None:
    """Up to all members but one are killed at once. Some of them may hang first."""
    group = world.sample(1, len(world.core) - 1, world.core)
    if world.dice.random() < 0.5:
        for name in world.sample(1, len(group), group):
            world.try_pause(name, 20.0)
        world.run_for(s=world.dice.uniform(0.0, 6.0))
    else:
        world.survivors = {name: world[name].starts for name in world.others(*group)}
    for name in group:
        world.try_crash(name)
    world.wait(3.0, 15.0)
    world.survivors = {}
    world.try_start(*world.core)


def _crashes_in_turn(world: ScenarioWorld) -> None:
    """Members are killed one after another. No other member may exit because of it."""
    world.survivors = {name: world[name].starts for name in world.core}
    for name in world.sample(1, len(world.core) - 1, world.core):
        world.try_crash(name)
        world.run_for(s=world.dice.choice([0.0, 0.001, 0.1, 1.0, 4.0]))
    world.wait(3.0, 10.0)
    world.survivors = {}
    world.try_start(*world.core)


def _has_two_candidates(world: ScenarioWorld) -> bool:
    """Read the managers' own state, for coverage only."""
    candidates = 0
    for node in world.running:
        if node.opened:
            shown = node.system.cluster.singletons_state()
            candidates += any(one["state"] in CANDIDATE for one in shown)
    return candidates > 1


def _give_work(system: ActorSystem, turn: int = 0) -> None:
    toil = Toil(resumes=10, pause_s=0.1, turn=turn)
    system.cluster.singleton.start_proxy(type_name=SUBJECT).tell(toil)


async def _move_quietly(system: ActorSystem, address: str) -> None:
    with contextlib.suppress(TimeoutError, LookupError):
        await system.cluster.singleton.move(type_name=SUBJECT, to=address, timeout_s=10.0)


# Seeds draw by position, so the order must not change.
_ANY_HOST = {
    "clean": _clean, "lone host": _lone_host, "staggered": _staggered, "one-way": _one_way,
    "deaf host": _deaf_host, "mute host": _mute_host, "chain": _chain, "link": _link,
    "double": _double, "heal near": _heal_near, "joins": _joins, "leaves": _leaves, "pause": _pause,
    "pause and split": _pause_and_split, "leader cut": _leader_cut, "promotion cut": _promotion_cut,
    "order": _order, "order deaf": _order_deaf, "crash": _crash, "crashes": _crashes,
    "lossy": _lossy, "starts": _starts, "move": _move,
}  # fmt: skip
KINDS = tuple(_ANY_HOST)
ONE_HOST_KINDS = ("replaced", "replaced", "group crash", "crashes in turn")
SCENARIOS = _ANY_HOST | {
    "replaced": _replaced, "group crash": _group_crash, "crashes in turn": _crashes_in_turn,
    "staggered loss": _staggered_loss, "crash loop": _crash_loop, "block": _block,
    **store_scenarios.SCENARIOS,
}  # fmt: skip
