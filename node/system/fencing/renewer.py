"""The driver of `downing.renewal`, which runs beside a blocked event loop.

This is the only module that shares the state machines with the loop. **It uses them only under the
driver's lock, which the loop holds for each step and for nothing else.** So the loop may resume at
any moment, and no actor's code runs under that lock. The thread waits only briefly for it, and
never for a peer or the store. `node.network.zeromq.sharing` does the same for the sockets.
"""

from __future__ import annotations

import asyncio
import contextlib
import math
from collections import deque
from collections.abc import Callable, Coroutine, Iterator
from typing import TYPE_CHECKING, Any

from downing.renewal import ReadMembership, Renewal, RepeatRenewal
from gossip.effects import PeerMessage, Send
from gossip.membership import NodeId
from gossip.messages import Relay, Relayed
from gossip.suspicion import suspicion_min_s
from lease.membership import NAME_SUFFIX
from node.control.discovery import record as discovery
from node.control.leases import membership_record
from node.network.transport import wire

if TYPE_CHECKING:
    from lease.store import LeaseStore
    from node.control.environment.interface import Environment
    from node.settings.model import Settings
    from node.system.assembly import ClusterNode

StartRequest = Callable[[Coroutine[Any, Any, None]], None]
"""Runs a coroutine on another event loop than the member's, without waiting for it."""

LOCK_S = 0.01
READ_S = 0.1  # code that computes leaves this thread only a few hundred calls a second


class Renewer:
    """Only one thread calls `poll`. `until` is the end of the contact that it has won."""

    def __init__(
        self, settings: Settings, environment: Environment, node: ClusterNode, start: StartRequest
    ) -> None:
        self.until = -math.inf
        self._settings = settings
        self._timings = settings.downing_settings()
        self._environment = environment
        self._clock = environment.clock
        self._driver = node.driver
        self._gossip = node.core.gossip
        self._lane = node.transport.side_lane()
        self._start = start
        gossip = settings.gossip()
        least_s = suspicion_min_s(gossip.suspicion_mult, 1, gossip.probe_interval_s)
        self._machine = Renewal(node.core.downing, least_s * gossip.suspicion_max_mult)
        self._confirmed: deque[float] = deque()  # from the store, for the next poll
        self._busy_until = -math.inf  # with a request, unless that has failed to start or to end

    def recount(self) -> None:
        """Count the grants again, on the loop, because the electorates may have changed."""
        if self.until > -math.inf:
            with self._driver.lock:
                self.until = self._machine.until()

    def poll(self) -> bool:
        """Read the replies, and send the requests that are due. True if frames are left to read."""
        read_until = self._clock() + READ_S
        frames = self._lane.read_ahead(lambda: self._clock() <= read_until)
        has_more = self._clock() > read_until
        if self._driver.lock.acquire(timeout=LOCK_S):  # otherwise the loop runs, and reads them
            try:
                head, effects = self._driver.control_head(), self._step(frames)
            finally:
                self._driver.lock.release()
            self._perform(head, effects)
        return has_more

    def _step(self, frames: list[tuple[NodeId | None, bytes]]) -> list[object]:
        machine, view, now = self._machine, self._gossip.view, self._clock()
        if view is None or self._driver.closed:
            return []
        effects: list[object] = []
        while self._confirmed:
            machine.confirmed(self._confirmed.popleft())
        for sender, frame in frames:
            machine.knocked(now)
            for message in () if sender is None else self._messages(sender, frame):
                effects += machine.handle(message, self._driver.overdue_s, now)
        effects += machine.tick(view, self._lane.is_linked, now)
        self.until = machine.until()  # under the lock, so that it cannot undo a later `recount`
        return effects

    def _messages(self, sender: NodeId, frame: bytes) -> Iterator[PeerMessage]:
        with contextlib.suppress(wire.WireError):  # the loop will count it
            head, messages, _ = wire.decode(frame)
            for message in messages if self._gossip.accepts(sender, head) else ():
                if not isinstance(message, Relayed):
                    yield PeerMessage(sender, message)
                elif message.origin != self._gossip.self_id:
                    yield PeerMessage(message.origin, wire.decode_one(message.payload), sender)

    def _perform(self, head: bytes, effects: list[object]) -> None:
        frames: dict[NodeId, bytes] = {}
        for effect in effects:
            match effect:
                case Send(via=None):
                    frames[effect.to] = frames.get(effect.to, head) + wire.encode(effect.message)
                case Send(via=NodeId() as via):
                    relay = Relay(effect.to, wire.encode(effect.message))
                    frames[via] = frames.get(via, head) + wire.encode(relay)
                case ReadMembership() | RepeatRenewal() if effect.sent_at >= self._busy_until:
                    self._busy_until = effect.sent_at + self._timings.down_after_s
                    self._start_request(effect)
        for peer, frame in frames.items():
            self._lane.send(peer, frame)

    # Requests to the store have a connection of their own, which shares nothing and may hang.

    def _start_request(self, request: ReadMembership | RepeatRenewal) -> None:
        work = self._request(request)
        try:
            self._start(work)
        except RuntimeError:  # no thread can start
            work.close()
            self._busy_until = -math.inf

    async def _request(self, request: ReadMembership | RepeatRenewal) -> None:
        assert self._settings.lease is not None
        try:
            store = self._environment.open_store(self._settings.lease)
            async with contextlib.AsyncExitStack() as stack:
                stack.push_async_callback(store.close)
                await stack.enter_async_context(asyncio.timeout(self._timings.down_after_s))
                if isinstance(request, ReadMembership):
                    valid_s = await self._read_membership(store)
                else:
                    valid_s = await self._repeat_renewal(store, request.number)
                self._confirmed.append(request.sent_at + valid_s)
        except Exception:  # noqa: BLE001, S110 - a failure only means no contact, and logs may block
            pass
        finally:
            self._busy_until = -math.inf

    async def _read_membership(self, store: LeaseStore) -> float:
        name = self._settings.cluster_name + NAME_SUFFIX
        record = membership_record.decode(await store._read_as_renewal(name))
        return self._timings.contact_s if record.permits(self._gossip.self_id.uid) else -math.inf

    async def _repeat_renewal(self, store: LeaseStore, number: int) -> float:
        nonce = f"{self._gossip.self_id.uid:016x}."
        stored = await store.read(discovery.record_name(self._settings.cluster_name))
        record = discovery.decode(stored)
        if not (stored and record and record.is_renewal and stored.write_id.startswith(nonce)):
            return -math.inf
        again = discovery.encode(stored.name, record, f"{nonce}{number}", stored.token)
        await store.write(again, if_version=stored.version)
        return min(self._timings.run_without_store_s or 0.0, record.outage_s or math.inf)
