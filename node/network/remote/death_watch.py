"""Death watch between members, which survives the loss of a connection.

The watcher's node numbers each watch. The termination notice carries that number and is resent,
periodically and when the node becomes reachable again, until an UNWATCH with the number confirms
it or the node is removed. Watches are also resent when their node becomes reachable. Duplicates
are recognised by their number.
"""

import asyncio
from collections.abc import Callable
from itertools import islice
from typing import Any

from gossip.membership import NodeId
from node.actors.cell import Cell
from node.actors.ref import ActorRef
from node.actors.runtime import Runtime
from node.actors.supervision import StopCause, StopReason
from node.actors.watches import notify_terminated
from node.network.remote.codec import (
    Envelope,
    EnvelopeKind,
    printable,
)
from node.network.remote.links import Links
from node.serialization.payloads import (
    check_path,
)

WATCHES_MAX = 65_536  # per node and direction
ENDS_MAX = 16_384  # unconfirmed termination notices per node
ENDS_RETRY_S = 2.0
AT_ONCE = 256  # envelopes resent in one batch
NEXT_S = 0.05  # the pause between batches of watches

_Target = tuple[str, int]  # path and uid
_Watch = tuple[ActorRef[Any], int]  # the ref that was watched, and the watch's number


class RemoteDeathWatch:
    """The watches that this member holds on other members' actors, and theirs on its actors."""

    def __init__(self, runtime: Runtime, links: Links, refused: Callable[[str, str], None]) -> None:
        self._runtime = runtime
        self._links = links
        self._refused = refused
        self._watched: dict[NodeId, dict[_Target, dict[Cell, _Watch]]] = {}
        self._watchers: dict[NodeId, dict[tuple[Cell, ActorRef[Any], int], None]] = {}
        self._ends: dict[NodeId, dict[int, Envelope]] = {}  # unconfirmed notices by watch number
        self._ends_retry: asyncio.TimerHandle | None = None

    def receive(self, node: NodeId, envelope: Envelope) -> None:
        """Handle a WATCH, UNWATCH or TERMINATED envelope."""
        if envelope.kind is EnvelopeKind.WATCH:
            self._on_watch(node, envelope)
        elif envelope.kind is EnvelopeKind.UNWATCH:
            self._on_unwatch(node, envelope)
        else:
            self._on_terminated(node, envelope)

    def _post(self, node: NodeId, envelope: Envelope) -> None:
        if not self._links.post(node, envelope):
            self.dropped(node, envelope)

    def dropped(self, node: NodeId, envelope: Envelope) -> None:
        """End a watch whose first envelope was not sent. Anything else is resent later."""
        if envelope.kind is EnvelopeKind.WATCH and not envelope.hops:
            reason = StopReason(StopCause.GONE, f"{node.address} cannot be reached")
            self._end_watches(node, (envelope.path, envelope.uid), reason)

    def watch(self, cell: Cell, ref: ActorRef[Any]) -> None:
        """Send `Terminated` to `cell` when the remote actor `ref` terminates."""
        check_path(ref.path)
        watched = self._watched.setdefault(ref.node, {})
        if len(watched) >= WATCHES_MAX:
            self._runtime.count("refused watches")
            notify_terminated(
                cell, ref, StopReason(StopCause.GONE, "too many watches on this node")
            )
            return
        number = next(self._links.numbers)
        watched.setdefault((ref.path, ref.uid), {})[cell] = (ref, number)
        self._post(ref.node, _envelope(EnvelopeKind.WATCH, ref.path, ref.uid, cell.ref, number))

    def unwatch(self, cell: Cell, ref: ActorRef[Any]) -> None:
        """Undo `watch`."""
        watched = self._watched.get(ref.node, {})
        watching = watched.get((ref.path, ref.uid), {})
        watch = watching.pop(cell, None)
        if watch is None:
            return
        if not watching:
            del watched[(ref.path, ref.uid)]
        if not watched:
            del self._watched[ref.node]
        self._post(ref.node, _envelope(EnvelopeKind.UNWATCH, ref.path, ref.uid, cell.ref, watch[1]))

    def node_reachable(self, node: NodeId) -> None:
        """Resend the watches and unconfirmed notices that a lost link may have dropped."""
        self._send_ends_again(node)
        self._watch_again(
            [
                (key, target, cell)
                for key in (node, node._replace(uid=0))
                for target, watching in self._watched.get(key, {}).items()
                for cell in watching
            ]
        )

    def _watch_again(self, watches: list[tuple[NodeId, _Target, Cell]]) -> None:
        for node, target, cell in watches[:AT_ONCE]:
            watch = self._watched.get(node, {}).get(target, {}).get(cell)
            if watch is not None:
                self._post(node, _envelope(EnvelopeKind.WATCH, *target, cell.ref, watch[1], hops=1))
        if len(watches) > AT_ONCE and not self._links.is_closed:
            self._runtime.loop.call_later(NEXT_S, self._watch_again, watches[AT_ONCE:])

    def _on_watch(self, node: NodeId, envelope: Envelope) -> None:
        watcher = envelope.sender
        if watcher is None or watcher.node != node:
            self._refused("bad watch", f"from {node} for {watcher}")
            return
        number = envelope.corr
        if number in self._ends.get(node, {}):
            self._post(node, self._ends[node][number])
            return
        cell = self._runtime.cell_at(envelope.path, envelope.uid)
        watchers = self._watchers.setdefault(node, {})
        if cell is None or len(watchers) >= WATCHES_MAX:
            if not watchers:
                del self._watchers[node]
            if cell is None:
                reason = StopReason(StopCause.GONE, "there is no such actor")
            else:
                self._runtime.count("refused watches")
                reason = StopReason(StopCause.GONE, "too many watches from this node")
            self._send_terminated(watcher, envelope.path, envelope.uid, number, reason)
            return
        if cell.watchers is None:
            cell.watchers = {}
        cell.watchers[(watcher, envelope.uid)] = number
        watchers[(cell, watcher, envelope.uid)] = None

    def _on_unwatch(self, node: NodeId, envelope: Envelope) -> None:
        """Cancel a watch, or confirm a termination notice."""
        ends = self._ends.get(node)
        if ends is not None and ends.pop(envelope.corr, None) is not None and not ends:
            del self._ends[node]
        cell = self._runtime.cell_at(envelope.path, envelope.uid)
        watcher = envelope.sender
        if cell is None or watcher is None or cell.watchers is None:
            return
        key = (watcher, envelope.uid)
        if cell.watchers.get(key) == envelope.corr:
            del cell.watchers[key]
            self._forget_watcher(cell, watcher, envelope.uid)

    def actor_ended(
        self, cell: Cell, watcher: ActorRef[Any], uid: int, number: int, reason: StopReason
    ) -> None:
        """Notify a remote watcher that a local actor has terminated."""
        self._forget_watcher(cell, watcher, uid)
        self._send_terminated(watcher, cell.path, uid, number, reason)

    def _forget_watcher(self, cell: Cell, watcher: ActorRef[Any], uid: int) -> None:
        watchers = self._watchers.get(watcher.node)
        if watchers is not None:
            watchers.pop((cell, watcher, uid), None)
            if not watchers:
                del self._watchers[watcher.node]

    def _send_terminated(
        self, watcher: ActorRef[Any], path: str, uid: int, number: int, reason: StopReason
    ) -> None:
        """Send the termination notice for watch `number`, and repeat it until it is confirmed."""
        if self._links.is_closed:
            return
        node = watcher.node
        body = [path, uid, int(reason.cause), printable(reason.detail)]
        envelope = Envelope(
            EnvelopeKind.TERMINATED, watcher.path, watcher.uid, None, number, "", body, 0
        )
        ends = self._ends.setdefault(node, {})
        if len(ends) >= ENDS_MAX:
            del ends[next(iter(ends))]
            self._runtime.count("ends not told")
        ends[number] = envelope
        self._post(node, envelope)
        self._retry_ends_later()

    def _retry_ends_later(self) -> None:
        if self._ends_retry is None:
            self._ends_retry = self._runtime.loop.call_later(ENDS_RETRY_S, self._retry_ends)

    def _retry_ends(self) -> None:
        self._ends_retry = None
        for node in list(self._ends):
            self._send_ends_again(node)
        if self._ends:
            self._retry_ends_later()

    def _send_ends_again(self, node: NodeId) -> None:
        ends = self._ends.get(node, {})
        for number in list(islice(ends, AT_ONCE)):
            envelope = ends[number] = ends.pop(number)  # rotate, so that the others go next time
            self._post(node, envelope)

    def _on_terminated(self, node: NodeId, envelope: Envelope) -> None:
        body = envelope.body
        if [type(value) for value in body[:4]] != [str, int, int, str]:
            self._refused("bad envelope", "a termination without path, uid, cause and detail")
            return
        path, uid, code, detail = body[:4]
        cause = next((cause for cause in StopCause if cause == code), StopCause.GONE)
        watcher = self._runtime.cell_at(envelope.path, envelope.uid)
        if watcher is not None:
            ended = StopReason(cause, detail)
            self._end_watches(node, (path, uid), ended, only=watcher, number=envelope.corr)
        watcher_ref: ActorRef[Any] = ActorRef(self._runtime, None, envelope.path, envelope.uid)
        self._post(node, _envelope(EnvelopeKind.UNWATCH, path, uid, watcher_ref, envelope.corr))

    def _end_watches(
        self,
        node: NodeId,
        target: _Target,
        reason: StopReason,
        *,
        only: Cell | None = None,
        number: int | None = None,
    ) -> None:
        for key in (node, node._replace(uid=0)):  # a ref resolved from an address has no node uid
            watched = self._watched.get(key, {})
            watching = watched.get(target, {})
            for cell in list(watching) if only is None else [only]:
                watch = watching.get(cell)
                if watch is not None and number in (None, watch[1]):
                    del watching[cell]
                    notify_terminated(cell, watch[0], reason)
            if target in watched and not watching:
                del watched[target]
            if key in self._watched and not watched:
                del self._watched[key]

    def node_removed(self, node: NodeId) -> None:
        """End all watches to and from a former member."""
        reason = StopReason(StopCause.GONE, f"{node.address} is no longer a member")
        for key in (node, node._replace(uid=0)):
            for target in list(self._watched.get(key, {})):
                self._end_watches(node, target, reason)
        self._ends.pop(node, None)
        for cell, watcher, uid in self._watchers.pop(node, {}):
            if cell.watchers is not None:
                cell.watchers.pop((watcher, uid), None)

    def close(self) -> None:
        """Stop resending termination notices."""
        self._ends.clear()
        if self._ends_retry is not None:
            self._ends_retry.cancel()


def _envelope(
    kind: EnvelopeKind, path: str, uid: int, sender: ActorRef[Any], corr: int, hops: int = 0
) -> Envelope:
    return Envelope(kind, path, uid, sender, corr, "", [], hops)
