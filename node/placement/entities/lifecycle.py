"""Start, restart and stop the entities of the shards that this member hosts.

An entity starts at its first message, under the member's authority. A message that arrives while
it stops is buffered for its next instance: here after passivation, elsewhere after a hand-off.
"""

import asyncio
import functools
import math
from collections import deque
from collections.abc import Callable

from gossip.membership import NodeId
from lease.backoff import doubled_s
from node.actors.calls.ask import RemoteAsk, buffered
from node.actors.cell import Cell
from node.actors.events import Why
from node.actors.flow.sweeps import is_expired
from node.actors.gating.authority import Authority
from node.actors.gating.hook import GATED_CELL
from node.actors.hand_over import HandOver
from node.actors.mailbox import Delivery
from node.actors.parts import State
from node.actors.runtime import Runtime
from node.actors.supervision import StopCause, StopMode, StopReason
from node.placement.entities.entity import (
    PREFIX,
    Entity,
    EntityKind,
    LocalShard,
    escaped,
    unescaped,
)
from node.placement.entities.pacing import Job, Pacer
from node.placement.entities.passivation import Passivation
from node.placement.entities.remembering import Remembering
from node.placement.routing.hold_queue import Held, HoldQueue
from sharding.settings import ShardingSettings

RESTART_S, RESTART_MAX_S = 1.0, 30.0
RESTORED_TOGETHER, RESTORE_PAUSE_S = 100, 0.05  # batches of a shard's remembered entities
MEMBER_ENTITIES_MAX, SHARD_ENTITIES_MAX = 1_000_000, 20_000  # more still run, with a warning
_MOVED = StopReason(StopCause.HANDED_OVER, "its shard moves")
_DISPLACED = StopReason(StopCause.HANDED_OVER, "another node has its shard")


class EntityLifecycle:
    """The local shards of one type; `here` holds the open ones by number.

    The callbacks report that a shard has `opened` or `closed`, and `requeue` returns unhandled
    messages to the front of their shard's queue.
    """

    def __init__(
        self,
        runtime: Runtime,
        type_name: str,
        shard_count: int,
        buffer: HoldQueue,
        *,
        shard_of: Callable[[str], int],
        opened: Callable[[int], None],
        closed: Callable[[int], None],
        requeue: Callable[[int, Held], None],
    ) -> None:
        self.kind: EntityKind | None = None  # None while this member has only been a proxy
        self.entity_count = 0
        self.here: list[LocalShard | None] = [None] * shard_count
        self._authority = Authority(runtime.gate)
        self.passivation = Passivation(runtime, self._authority, self.here)
        self._runtime = runtime
        self._type_name = type_name
        self._prefix = f"{PREFIX}{type_name}/"
        self._buffer = buffer
        self._shard_of = shard_of
        self._requeue = requeue
        self._opened = opened
        self._closed = closed
        self._hand_over = HandOver(self._hand_back, is_shared=True)
        self._remembering: Remembering | None = None
        self._closing: dict[int, LocalShard] = {}  # out of `here`, until their last entity ends
        self._restarts: set[asyncio.TimerHandle] = set()
        self._restarted_at: dict[Entity, float] = {}  # a long enough run resets the backoff
        self._ended_why: dict[Entity, str] = {}  # for entities that wait for a restart
        # The first message that an entity handed back, and whether it did so twice in a row.
        self._handed_back: dict[Entity, tuple[Delivery, bool]] = {}
        self._restores = Pacer(runtime)
        self._stops = Pacer(runtime)
        self._may_drain = True  # false for good once the shutdown is short of time
        self._warnings: set[str] = set()  # each is logged once
        self._are_daemons = False
        self._is_closed = False

    def configure(self, settings: ShardingSettings, kind: EntityKind | None) -> None:
        """Apply the arguments of a start; `kind` is None for a proxy."""
        self._are_daemons = settings.daemons
        if kind is not None:
            self.kind = kind
            old = self._remembering
            if kind.store is not (old and old.store):
                if old is not None:
                    old.close()
                self._remembering = None
                if kind.store is not None:
                    self._remembering = Remembering(
                        self._runtime, kind.store, self._type_name, len(self.here)
                    )
        self.passivation.configure(settings, is_remembered=self._remembering is not None)
        if settings.daemons or self._remembering is not None:
            self._runtime.lasting_types.add(PREFIX + self._type_name)
        else:
            self._runtime.lasting_types.discard(PREFIX + self._type_name)

    def troubles(self) -> tuple[str, ...]:
        """Return descriptions of what delays new entities or shards."""
        return () if self._remembering is None else self._remembering.troubles

    # Messages

    def deliver(
        self, shard: LocalShard, entity_id: str, node: NodeId | None, delivery: Delivery
    ) -> None:
        """Deliver to an entity of an open shard, starting the entity if necessary."""
        entity = shard.entities.get(entity_id)
        if (entity is None or entity.closed) and not self._may_start_for(delivery):
            return
        if entity is None:
            if self._needs_storing(shard, entity_id):
                if self._buffer.reserve(node, delivery):  # a dropped message must not store an id
                    held = self.create(shard, entity_id).held = deque([(node, delivery)])
                    self._buffer.watch(held)
                return
            entity = self.create(shard, entity_id)
        if entity.closed:
            self._hold_for(entity, node, delivery)
        else:
            entity.put(delivery)

    def _may_start_for(self, delivery: Delivery) -> bool:
        """End an ask that has expired or is not admitted, and return True for other messages."""
        runtime, asker = self._runtime, delivery.asker
        if asker is None:
            return True
        if is_expired(delivery, runtime.clock()):
            runtime.dead_letter(delivery, delivery.path, Why.EXPIRED)
            return False
        assert self.kind is not None
        return not asker.ticket or runtime.admission.admits(delivery, self.kind.actor, None)

    def deliver_while_draining(self, number: int, entity_id: str, delivery: Delivery) -> bool:
        """Deliver an ask between two entities of a draining shard, because buffering it would
        deadlock the hand-off. Returns False for any other local message, which must be buffered."""
        shard = self._closing.get(number)
        if shard is None or not shard.drains or not shard.entities:
            return False
        if self._deliver_inner_ask(shard, entity_id, delivery):
            return True
        shard.overtakable.add(delivery.path)
        return False

    def _deliver_inner_ask(self, shard: LocalShard, entity_id: str, delivery: Delivery) -> bool:
        task = asyncio.current_task()
        if delivery.asker is None or task is None or delivery.path in shard.overtakable:
            return False
        if not self._is_entitys_task(shard, task):
            return False  # the shard does not wait for the asker
        entity = shard.entities.get(entity_id)
        if entity is not None:
            if entity.closed:
                self._hold_for(entity, None, delivery)  # `_drain_held` handles it
            else:
                entity.put(delivery)  # its turn to stop has not come yet
            return True
        if self._needs_storing(shard, entity_id):
            return False  # only the shard's next host may store it
        entity = self.create(shard, entity_id)
        if entity.cell is None:
            self._remove(entity)
            return False
        entity.put(delivery)
        self._runtime.stop(entity.cell.ref, _MOVED)
        return True

    def _is_entitys_task(self, shard: LocalShard, task: asyncio.Task[object]) -> bool:
        """Return whether the current task runs a handler or hook of one of the shard's entities."""
        cell = GATED_CELL.get()
        if cell is None or not cell.lifecycle.runs_in(task):
            return False
        entity = shard.entities.get(unescaped(cell.path.removeprefix(self._prefix)))
        return entity is not None and entity.cell is cell

    def _hold_for(self, entity: Entity, node: NodeId | None, delivery: Delivery) -> None:
        if self._buffer.reserve(node, delivery):
            if entity.held is None:
                entity.held = deque()
            entity.held.append((node, delivery))
            self._buffer.watch(entity.held)

    def _hand_back(self, deliveries: list[Delivery]) -> None:
        """Buffer the messages that a stopping entity did not handle, ahead of later ones."""
        entity_id = unescaped(deliveries[0].path[len(self._prefix) :])
        number = self._shard_of(entity_id)
        back: Held = deque()
        for each in deliveries:
            node = each.asker.node if isinstance(each.asker, RemoteAsk) else None
            if self._buffer.reserve(node, each):
                back.append((node, each))
        shard = self.here[number] or self._closing.get(number)
        entity = None if shard is None else shard.entities.get(entity_id)
        if entity is not None and entity.held:
            back.extend(entity.held)
            entity.held.clear()
        if entity is None or entity.shard.closing:
            self._requeue(number, back)
        else:
            entity.held = back
            self._buffer.watch(back)
            first, before = deliveries[0], self._handed_back.get(entity)
            self._handed_back[entity] = (first, before is not None and before[0] is first)

    # Shards

    def open_shard(self, number: int) -> None:
        """Start hosting a shard, once its remembered ids are loaded."""
        if self._remembering is None:
            self._open(number, frozenset())
        else:
            self._remembering.load(number, functools.partial(self._open, number))

    def _open(self, number: int, remembered: frozenset[str]) -> None:
        shard = self.here[number] = LocalShard(number, self, self.passivation, set(remembered))
        if self._are_daemons:
            self.create(shard, str(number))
        self._runtime.admission.queues.took_over()
        self._opened(number)
        if remembered:
            self._restores.add(self._restore(shard, sorted(remembered), 0))

    def _restore(self, shard: LocalShard, ids: list[str], first: int) -> Job:
        """Start remembered entities in batches. A message starts its entity sooner."""
        shard.restore = None
        end = first + RESTORED_TOGETHER
        for entity_id in ids[first:end]:
            if shard.closing:
                return
            if entity_id in shard.remembered and entity_id not in shard.entities:
                self.create(shard, entity_id)
            yield None
        if end < len(ids) and not shard.closing:
            rest = self._restore(shard, ids, end)
            shard.restore = self._runtime.loop.call_later(RESTORE_PAUSE_S, self._restores.add, rest)

    def close_shard(self, number: int, force_after_s: float) -> None:
        """Stop a shard's entities, which may drain their mailboxes for `force_after_s`."""
        shard, self.here[number] = self.here[number], None
        if shard is None:
            if self._remembering is not None:
                self._remembering.forget(number)
            self._closed(number)
            return
        at_once = force_after_s <= 0.0
        shard.closing = True
        shard.drains = self._may_drain and not at_once
        if shard.restore is not None:
            shard.restore.cancel()
        if at_once:
            shard.remembered.clear()  # the other host now owns the stored ids
        self._closing[number] = shard
        if at_once:
            self.abort_shard(number)  # not paced, because no further handler may run
        self._stops.add(self._stop_entities(shard, force_after_s))

    def _stop_entities(self, shard: LocalShard, force_after_s: float) -> Job:
        """Stop a closing shard's entities. Its time to drain begins after the last request."""
        for entity in list(shard.entities.values()):
            cell = entity.cell
            if cell is None:
                if shard.entities.get(entity.id) is entity:
                    self._remove(entity)
            elif shard.drains:
                cell.stop(_MOVED)
            else:
                cell.stop(_MOVED, StopMode.FINISH, subtree=True)
            yield cell
        if self._closing.get(shard.number) is not shard:
            return  # its last entity has ended meanwhile
        if not shard.entities:
            self._shard_emptied(shard)
        elif force_after_s > 0.0:
            shard.force = self._runtime.loop.call_later(force_after_s, self._end_drain, shard)

    def stop_waiting_for_store(self) -> None:
        """Let the present shards close without the entity store, which may be out of reach."""
        if self._remembering is not None:
            self._remembering.stop_waiting()

    def is_closing(self, number: int) -> bool:
        """Return whether the shard's entities are stopping."""
        return number in self._closing

    def abort_shard(self, number: int) -> None:
        """Cancel the entities of a shard that is still closing."""
        if shard := self._closing.get(number):
            shard.drains = False
            shard.remembered.clear()
            for cell in shard.cells():
                cell.stop(_DISPLACED, StopMode.CANCEL, subtree=True)

    def end_drains(self) -> None:
        """Stop the entities of closing shards, and their children, after the current message."""
        self._may_drain = False
        for shard in list(self._closing.values()):
            shard.drains = False
            for cell in shard.cells():
                if cell.closed:  # `_stop_entities` has yet to reach the others
                    cell.stop(_MOVED, StopMode.FINISH, subtree=True)

    def _end_drain(self, shard: LocalShard) -> None:
        """Forward the unhandled messages, and give current handlers their stop timeout."""
        shard.drains = False
        for cell in shard.cells():
            cell.stop(_MOVED, StopMode.FINISH)
        limit_s = self._runtime.stop_timeout_s
        shard.force = self._runtime.loop.call_later(limit_s, self._kill, shard)

    def _kill(self, shard: LocalShard) -> None:
        shard.force = None
        for cell in shard.cells():
            if cell.state is State.STOPPING and cell.children:
                cell.stop(_MOVED, StopMode.OVERDUE)
                self._runtime.log("a shard waits for the children of an entity", cell.path)
            else:
                self._runtime.log("an entity did not stop in time and is cancelled", cell.path)
                cell.stop(_MOVED, StopMode.KILL)

    def _shard_emptied(self, shard: LocalShard) -> None:
        if shard.force is not None:
            shard.force.cancel()
        self._closing.pop(shard.number, None)
        if self._remembering is None:
            self._closed(shard.number)
        else:
            self._remembering.settled(shard.number, functools.partial(self._closed, shard.number))

    # Entities

    def _needs_storing(self, shard: LocalShard, entity_id: str) -> bool:
        return self._remembering is not None and entity_id not in shard.remembered

    def create(self, shard: LocalShard, entity_id: str) -> Entity:
        """Add an entity. A remembered one starts only after its id is in the store."""
        entity = shard.entities[entity_id] = Entity(entity_id, shard)
        self.entity_count += 1
        if len(shard.entities) > SHARD_ENTITIES_MAX or self.entity_count > MEMBER_ENTITIES_MAX:
            self._warn_of_size(shard)
        self.passivation.track(entity)
        if self._remembering is not None and entity_id not in shard.remembered:
            stored = functools.partial(self._stored, entity)
            self._remembering.write(shard.number, entity_id, lives=True, then=stored)
        else:
            self._spawn(entity)
        self.passivation.evict()
        return entity

    def _warn_of_size(self, shard: LocalShard) -> None:
        if self.entity_count > MEMBER_ENTITIES_MAX:
            limit = MEMBER_ENTITIES_MAX
            text = "this member has too many entities; add members, or set entities_max"
        else:
            limit = SHARD_ENTITIES_MAX
            text = "a shard has too many entities to move before asks time out; use more shards"
        if text not in self._warnings:
            self._warnings.add(text)
            self._runtime.log(text, self._prefix[:-1], shard=shard.number, limit=limit)

    def _stored(self, entity: Entity) -> None:
        entity.shard.remembered.add(entity.id)
        if entity.shard.entities.get(entity.id) is entity:
            self._start(entity)

    def _spawn(self, entity: Entity) -> Cell | None:
        kind, runtime = self.kind, self._runtime
        assert kind is not None
        entity.used = self.passivation.tick
        try:
            ref = runtime.spawn_at(
                self._prefix + escaped(entity.id),
                kind.actor,
                (entity.id, *kind.args),
                authority=self._authority,
                hand_over=self._hand_over,
                supervision=kind.supervision,
                mailbox_max=kind.mailbox_max,
                on_stopped=entity.ended,
            )
        except Exception as error:  # noqa: BLE001 - any failure leads to a retry with backoff
            runtime.log("cannot start an entity", self._prefix + entity.id, exc_info=error)
            self._restart_later(entity)
            return None
        entity.cell = runtime.cell_at(ref.path, ref.uid)
        return entity.cell

    def _start(self, entity: Entity, *, to_drain: bool = False) -> None:
        """Start a new instance and pass it the entity's buffered messages."""
        if (entity.shard.closing and not to_drain) or entity.cell is not None:
            return
        cell = self._spawn(entity)
        if cell is None:
            return
        held, entity.held = entity.held, None
        for _, delivery in self._buffer.release(held):
            cell.put(delivery)
        self.passivation.track(entity)
        self.passivation.evict()

    def entity_ended(self, entity: Entity, reason: StopReason) -> None:
        """Restart or remove an entity whose actor has terminated."""
        shard, cell = entity.shard, entity.cell
        entity.cell = None
        is_passivated = cell is not None and cell.lifecycle.is_passivated
        if is_passivated:
            self._runtime.count("sharding: passivations")
        must_run = self._are_daemons or (entity.id in shard.remembered and not is_passivated)
        if shard.closing:
            if entity.held and shard.drains and self._drain_held(entity):
                return
            if is_passivated and not entity.held:
                self._unstore(entity)  # must be written before the shard is released
            self._remove(entity)
            if not shard.entities:
                self._shard_emptied(shard)
        elif entity.held:
            self._start_for_held(entity, entity.held[0][1], reason)
        elif self._is_closed or not must_run:
            self._remove(entity)
            self._unstore(entity)
        else:
            self._ended_why[entity] = str(reason)
            self._restart_later(entity)

    def _drain_held(self, entity: Entity) -> bool:
        """Start the entity once more for the messages that arrived before the hand-off. On the next
        host they would race with the messages that other members buffer."""
        self._start(entity, to_drain=True)
        if entity.cell is None:
            return False
        self._runtime.stop(entity.cell.ref, _MOVED)
        return True

    def _start_for_held(self, entity: Entity, first: Delivery, reason: StopReason) -> None:
        """Start the next instance now, or after a backoff if the last two handled nothing."""
        handed_back, is_repeated = self._handed_back.get(entity, (None, False))
        if handed_back is not first:
            self._handed_back.pop(entity, None)
        elif is_repeated:
            text = "an entity keeps stopping before it handles a message; its restart is delayed"
            self._runtime.log(text, self._prefix + entity.id)
            self._ended_why[entity] = str(reason)
            self._restart_later(entity)
            return
        self._start(entity)

    def _restart_later(self, entity: Entity) -> None:
        loop = self._runtime.loop
        if loop.time() - self._restarted_at.get(entity, math.inf) >= RESTART_MAX_S:
            entity.failures = 0
        backoff_s = doubled_s(RESTART_S, entity.failures, RESTART_MAX_S)
        entity.failures += 1

        def restart() -> None:
            self._restarts.discard(timer)
            if not entity.shard.closing:
                self._restarted_at[entity] = loop.time()
            self._start(entity)

        timer = loop.call_later(backoff_s, restart)
        self._restarts.add(timer)

    def _unstore(self, entity: Entity) -> None:
        shard = entity.shard
        if self._remembering is not None and entity.id in shard.remembered and not self._is_closed:
            shard.remembered.discard(entity.id)
            self._remembering.write(shard.number, entity.id, lives=False, then=lambda: None)

    def _remove(self, entity: Entity) -> None:
        del entity.shard.entities[entity.id]
        self._restarted_at.pop(entity, None)
        self._ended_why.pop(entity, None)
        self._handed_back.pop(entity, None)
        self.entity_count -= 1
        self.passivation.forget(entity)
        held, entity.held = entity.held, None
        if held:
            self._requeue(entity.shard.number, held)

    def why_waiting(self, shard: LocalShard, entity_id: str) -> str:
        """Describe why an entity of an open shard has not replied."""
        entity = shard.entities.get(entity_id)
        if entity is None:
            return buffered("the entity is about to start")
        if entity.cell is not None:
            return entity.cell.silence
        ended = self._ended_why.get(entity)
        why = "; ".join(self.troubles()) if ended is None else f"it last stopped with: {ended}"
        return buffered(f"the entity is waiting to start{why and f'; {why}'}")

    def close(self) -> list[Held]:
        """Cancel all timers, and take the buffered messages away from the entities."""
        self._is_closed = True
        if self._remembering is not None:
            self._remembering.close()
        self.passivation.close()
        self._restores.close()
        self._stops.close()
        for restart in self._restarts:
            restart.cancel()
        held = []
        for shard in filter(None, (*self.here, *self._closing.values())):
            for timer in filter(None, (shard.force, shard.restore)):
                timer.cancel()
            for entity in shard.entities.values():
                if entity.held:
                    held.append(entity.held)
                    entity.held = None
        return held
