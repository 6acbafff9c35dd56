"""The deploy scenario of the persistence simulation, which runs beside its other workloads.

Releases are rolled out and back, sometimes only halfway, and shard counts change at a full stop.
The new release runs in the end, so all stored work must then finish.
"""

from __future__ import annotations

import asyncio
import contextlib
import random
from collections.abc import Iterator
from typing import TYPE_CHECKING, Any

from node.errors import ActorFailedError, MessageError, TenureError
from node.journal.store import Kind
from node.storage.formats import records
from node.system.actor_system import ActorSystem
from node.testkit.campaigns import persistence_releases as releases
from node.testkit.campaigns.persistence_checker import Verdict
from node.testkit.campaigns.persistence_deploy_checker import behind, check_releases, stored_notes
from node.testkit.campaigns.persistence_releases import (
    NEW_PREFIX,
    SUBSCRIPTION,
    SUBSCRIPTIONS,
    Release,
)
from node.testkit.campaigns.persistence_witness import read_now

if TYPE_CHECKING:
    from node.testkit.campaigns.sharded import ShardedWorld

KIND = "deploys"
COVERED = ("rollback", "mixed releases", "new shard count")
CRASH_SHARE = 0.2  # of the restarts in a deploy
ORDER_PAUSE_S = 0.7  # for each member
IDLE_S = 1.0
EXIT_WITHIN_S = 60.0
ANSWERED_WITHIN_S = 60.0


class Deploys:
    """The releases of one world's processes. `release` is that of the next one to start."""

    def __init__(self, world: ShardedWorld) -> None:
        self.release = Release()
        self._world = world
        self._dice = random.Random(f"deploys {world.seed}")
        self._releases: dict[asyncio.AbstractEventLoop, Release] = {}
        self._acknowledged: list[str] = []
        self._failures: list[str] = []
        self._are_orders_paused = False

    def set_up(self, system: ActorSystem) -> None:
        """Start the application on a member. Only the first two host the recipients."""
        node, sharding, release = self._world.here(), system.cluster.sharding, self.release
        self._releases[node.loop] = release
        subscriptions = sharding.start(
            type_name=SUBSCRIPTION,
            actor=releases.NewSubscription if release.is_new else releases.Subscription,
            args=(release,),
            shard_count=release.shard_count,
            idle_s=IDLE_S,
            entities_max=self._dice.choice([None, None, 4]),
        )
        if node.index < 2:
            actor = releases.NewInvoices if release.is_new else releases.Invoices
            sharding.start(releases.invoice_type(release), actor=actor, args=(release,))
        name, pause_s = f"{node.name}{node.starts}", ORDER_PAUSE_S * len(self._world.core)
        system.spawn(
            releases.Customer,
            name,
            subscriptions,
            pause_s,
            lambda: self._are_orders_paused,
            self._outcome,
        )

    def _outcome(self, order: str, error: Exception | None) -> None:
        if error is None:
            self._acknowledged.append(order)
        elif isinstance(error, ActorFailedError):
            self._failures.append(f"{order}: {error}")

    @contextlib.contextmanager
    def hiding_new_classes(self) -> Iterator[None]:
        """Make the old release unable to read the new one's messages from the journal.

        All members share this interpreter, and so its registry of classes.
        """
        reader_of = records.reader_of

        def reader_in_release(kind: Kind, *rest: Any) -> Any:
            is_new = kind.name.startswith(NEW_PREFIX)
            if is_new and not self._releases[asyncio.get_running_loop()].is_new:
                raise MessageError(f"no class is registered as {kind.name!r}")
            return reader_of(kind, *rest)

        records.reader_of = reader_in_release  # type: ignore[assignment]
        try:
            yield
        finally:
            records.reader_of = reader_of

    # the scenario

    def play(self) -> None:
        """Deploy, roll back, perhaps change the shard counts, and deploy again."""
        world, dice = self._world, self._dice
        self._ping_all("at the start")
        is_partial = dice.random() < 0.4
        self._roll(
            is_new=True, names=world.core[: len(world.core) // 2 + 1] if is_partial else None
        )
        world.wait(2.0, 8.0)
        world.told.covered.add("rollback")
        self._roll(is_new=False)
        self._ping_all("after the rollback")
        world.wait(2.0, 10.0)
        if dice.random() < 0.6:
            self._change_shard_counts()
            world.wait(2.0, 8.0)
        self._roll(is_new=True)

    def _roll(self, *, is_new: bool, names: list[str] | None = None) -> None:
        world, dice = self._world, self._dice
        self.release = self.release._replace(is_new=is_new)
        for name in world.sample(len(world.core), len(world.core), names or world.core):
            node = world[name]
            if node.is_due or (node.running and self._releases.get(node.loop) == self.release):
                continue
            if dice.random() < CRASH_SHARE and node.running and world._may_restart_first():
                world.crash(name)
            else:
                self._stop(name)
            world.run_for(s=dice.uniform(0.0, 1.5))
            world.try_start(name)
            world.run_for(s=dice.choice([1.0, 3.0]))
            if len({self._releases.get(each.loop) for each in world.running}) > 1:
                world.told.covered.add("mixed releases")

    def _await_open(self, names: list[str]) -> None:
        world = self._world
        nodes = [world[name] for name in names]
        world.timeline.run(
            world.now + EXIT_WITHIN_S, lambda: all(n.opened or not n.running for n in nodes)
        )

    def _stop(self, name: str) -> None:
        world, node = self._world, self._world[name]
        self._await_open([name])
        world.begin_leave(name)
        world.run_until(lambda: not node.running, within_s=EXIT_WITHIN_S)

    def _change_shard_counts(self) -> None:
        """Stop the recipients' hosts first, so that outbox messages are left over."""
        world, dice = self._world, self._dice
        world.told.covered.add("new shard count")
        for name in world.core[:2]:
            self._stop(name)
        world.wait(4.0, 10.0)
        while others := [node for node in world.nodes if node.running or node.is_due]:
            world.run_until(lambda: not others[0].is_due)
            self._stop(others[0].name)
        world.wait(0.0, 70.0)  # schedules become due meanwhile
        self.release = Release(dice.random() < 0.5, dice.choice([2, 7]))
        self._are_orders_paused = True  # so that stored work is the first to need the recipients
        world.try_start(*world.core)
        self._await_open(world.core)  # a member that is still starting cannot ping
        self._ping_all("after the stop")
        world.wait(0.0, 3.0)
        self._are_orders_paused = False

    def _ping_all(self, when: str) -> None:
        """Demand a reply from each subscription, whatever work it cannot read."""
        world = self._world
        within_s = ANSWERED_WITHIN_S + world.store_delay_s
        nodes = [node for node in world.running if node.opened]
        if not nodes:
            return
        node = nodes[0]

        async def ping(entity_id: str) -> None:
            subscription = node.system.cluster.sharding.get(SUBSCRIPTION)[entity_id]
            try:
                await subscription.ask(releases.Ping(), within_s)
            except ActorFailedError as error:
                self._failures.append(f"subscription {entity_id} {when}: {error}")
            except (TimeoutError, TenureError) as error:
                # Before the heal, the cluster itself may be unavailable.
                if world.healed:
                    self._failures.append(f"subscription {entity_id} {when}: {error}")

        tasks = [node.call(node.loop.create_task, ping(str(n))) for n in range(SUBSCRIPTIONS)]
        world.timeline.run(
            world.now + within_s + 1.0, lambda: not node.running or all(t.done() for t in tasks)
        )

    # checks

    def close(self) -> None:
        """End the orders, once the cluster has recovered."""
        self._ping_all("in the end")
        self._are_orders_paused = True

    def drains_within(self, within_s: float) -> bool:
        """Pause the orders until their work has finished, and return whether it has."""
        world, until = self._world, self._world.now + within_s
        self._are_orders_paused = True
        while not (is_drained := self.is_drained()) and world.now < until:
            world.run_for(s=1.0)
        self._are_orders_paused = False
        return is_drained

    def is_drained(self) -> bool:
        """Return whether no work is left, and all schedules are on time."""
        stored = read_now(stored_notes(self._world.journal))
        return not stored.pending and not behind(stored, self._world.wall_time.timestamp())

    def check(self, verdict: Verdict, *, is_drained: bool) -> None:
        """Add the anomalies of the releases."""
        stored = read_now(stored_notes(self._world.journal))
        now_s = self._world.wall_time.timestamp() if is_drained else None
        check_releases(verdict, stored, self._acknowledged, now_s)
        for failure in self._failures:
            verdict.add("unanswered", failure)
