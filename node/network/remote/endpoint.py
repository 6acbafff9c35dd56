"""Send messages and asks to actors on other members, and handle those that cannot be sent."""

from collections.abc import Callable
from math import inf
from typing import Any

from gossip.membership import NodeId
from node.actors.calls.ask import WITHDRAWN, Asker, LocalAsk, Presence, RemoteAsk, time_left_s
from node.actors.events import Why
from node.actors.flow.sweeps import is_expired
from node.actors.mailbox import Delivery
from node.actors.ref import ActorRef
from node.actors.runtime import Runtime
from node.errors import (
    RETRY_ADVICE,
    DeadActorError,
    HostLostError,
    LinkFullError,
)
from node.network.remote.backlog_notices import BacklogNotices
from node.network.remote.codec import (
    BACKLOG,
    BACKLOG_NOTICE,
    CREDIT,
    ENVELOPE_BYTES_MAX,
    HOPS_MAX,
    LATE_CALL,
    LIFE,
    REQUEST,
    SHORT_ASK,
    SHORT_SEND,
    SHORT_TELL,
    TEMP,
    TICKET,
    TRACE,
    WITHDRAW,
    Codec,
    Envelope,
    EnvelopeKind,
    Extras,
    unpackable,
)
from node.network.remote.credits import RemoteCredits
from node.network.remote.death_watch import RemoteDeathWatch
from node.network.remote.inbound import Inbound
from node.network.remote.late_calls import LateCalls
from node.network.remote.links import Links, invalid_sender, with_definitions
from node.network.remote.queries import RemoteQueries
from node.network.remote.replies import ANSWERED, Replies
from node.network.remote.unsent import ASKED, TOLD, QueuedAsks, delivery_of
from node.network.transport.chunking import PIECE_BYTES_MAX, only_piece
from node.network.transport.interface import DataLink
from node.serialization.fields import LARGE_BYTES_MIN
from node.serialization.payloads import (
    require_wire_name,
)
from node.serialization.schema import CHECKS, schema_of
from node.serialization.shape_tables import SHAPES_MAX
from node.serialization.shapes import MESSAGE_SHAPES

ASKS_MAX = 65_536
ASKS_TOGETHER = 32  # this many queued asks may be flushed before the end of the iteration


class Remote:
    """A runtime's messaging with other members; it implements `Remoting`.

    `data_link(node)` returns the link to a node, or None. Without it nothing is sent.
    `refused(reason, detail)` is called for invalid input.
    """

    def __init__(
        self,
        runtime: Runtime,
        data_link: Callable[[NodeId], DataLink | None] | None = None,
        refused: Callable[[str, str], None] | None = None,
        envelope_bytes_max: int = ENVELOPE_BYTES_MAX,
    ) -> None:
        refused = refused or runtime.diagnostics.refused
        self._runtime = runtime
        self._codec = codec = Codec(runtime.ref_at, envelope_bytes_max=envelope_bytes_max)
        self._links = links = Links(runtime, data_link, codec)
        self._numbers = links.numbers
        self._short_bytes_max = links.short_bytes_max
        self._asks: dict[int, LocalAsk] = {}
        self._replies = Replies(runtime, links, codec)
        self.death_watch = RemoteDeathWatch(runtime, links, refused)
        self.credits = RemoteCredits(runtime, links)
        self.backlog_notices = BacklogNotices(runtime, links)
        self._queued_asks = QueuedAsks(runtime, links)
        queries = self._queries = RemoteQueries(runtime, links)
        self.inbound = Inbound(
            runtime,
            codec,
            self._asks,
            self._replies,
            self.death_watch,
            self.credits,
            queries,
            refused,
        )
        notices = LateCalls(runtime, links, self._asks)
        runtime.admission.notify = notices.send
        self.inbound.readers[LATE_CALL] = notices.read
        self.inbound.readers[WITHDRAW] = queries.read
        self.inbound.readers.update(self.credits.readers)
        self.inbound.readers[BACKLOG_NOTICE] = self.backlog_notices.read

    def tell(self, ref: ActorRef[Any], message: object, sender: ActorRef[Any] | None) -> None:
        """Send a message to a remote actor. Raises `MessageError` if it cannot be serialized."""
        link = ref.link
        if link is None or not link.takes_short:
            link = self._short_link(ref)
            if link is None:
                self._send_general(ref, message, sender, None)
                return
        names, codec = link.names, self._codec
        tag = names.tags.get(type(message))
        if ref.names is not names or tag is None:
            names, tag = self._links.define(link, ref, type(message))
            if tag is None:
                self._send_general(ref, message, sender, None)
                return
        body = tag.pack(message)
        try:
            if sender is None:
                payload = codec.pack((SHORT_TELL, ref.target, tag.number, body))
            else:
                by = self._links.sender_number(link, names, sender)
                payload = codec.pack((SHORT_TELL, ref.target, tag.number, body, by))
        except (TypeError, ValueError, OverflowError) as error:
            codec.take_parts()
            raise unpackable(require_wire_name(type(message)), error) from error
        if codec.taken or len(payload) > self._short_bytes_max:
            codec.check_size(require_wire_name(type(message)), payload)
            parts = codec.take_parts()
            if (
                len(parts) == 1
                and len(payload) < LARGE_BYTES_MIN
                and len(parts[0]) <= PIECE_BYTES_MAX
            ):
                # A single chunk keeps its place in the queue, so it may use interned names.
                if names.fresh:
                    payload = with_definitions(names, payload)
                piece = only_piece(payload, parts[0])
                assert piece is not None
                link.send_piece(piece, (TOLD, ref, message, sender))
                return
            name = require_wire_name(type(message))
            envelope = Envelope(EnvelopeKind.TELL, ref.path, ref.uid, sender, 0, name, body, 0)
            whole = self._links.encode(link, envelope, MESSAGE_SHAPES[type(message)])
            item = (TOLD, ref, message, sender)
            link.send_large(whole, codec.take_parts(), item, ref.path)
            return
        if names.fresh:
            payload = with_definitions(names, payload)
        link.send_short(payload, (TOLD, ref, message, sender))

    def ask(self, ref: ActorRef[Any], message: object, ask: LocalAsk) -> None:
        """Send an ask to a remote actor. Raises `MessageError` if it cannot be serialized.

        This writes the short form, in which numbers stand for the target and the class. An ask that
        has no such link or numbers, is too large, or exceeds `ASKS_MAX` is left to `send`.
        """
        link, asks = ref.link, self._asks
        if link is None or not link.takes_short or len(asks) >= ASKS_MAX:
            link = self._short_link(ref)
            if link is None or len(asks) >= ASKS_MAX:
                self._send_general(ref, message, None, ask)
                return
        names, codec = link.names, self._codec
        tag = names.tags.get(type(message))
        if ref.names is not names or tag is None:
            names, tag = self._links.define(link, ref, type(message))
            if tag is None:
                self._send_general(ref, message, None, ask)
                return
        corr = next(self._numbers)
        try:
            life_s = ask.life_s if ask.late_at < inf else inf
            fields: tuple[object, ...]
            fields = (SHORT_ASK, ref.target, tag.number, tag.pack(message), corr, life_s)
            # The optional fields go by position. True in place of a ticket marks background work.
            if ask.request is not None:
                fields += (ask.trace, ask.request)
                if ask.ticket or ask.is_background:
                    fields += (ask.ticket or True,)
            elif ask.trace is not None:
                fields += (ask.trace,)
            payload = codec.pack(fields)
        except (TypeError, ValueError, OverflowError) as error:
            codec.take_parts()
            raise unpackable(require_wire_name(type(message)), error) from error
        if codec.taken or len(payload) > self._short_bytes_max:
            codec.take_parts()
            self.send(ref.node, Delivery(message, None, ask, ref.path, ref.uid))
            return
        definitions = with_definitions(names, b"") if names.fresh else b""
        ask.corr = corr
        ask.node = ref._node
        asks[corr] = ask
        link.send_short(definitions + payload, (ASKED, ref, message, ask, definitions))
        link.urgent_count = count = link.urgent_count + 1
        # Flush each quarter of the pending asks, so that both nodes work in parallel.
        if count >= ASKS_TOGETHER and count * 4 >= len(asks):
            link.hurry()

    def post(self, ref: ActorRef[Any], delivery: Delivery) -> None:
        """Send a tell with a credit. Raises `MessageError` if it cannot be serialized."""
        link = ref.link
        if link is None or not link.takes_short:
            link = self._short_link(ref)
        is_short = delivery.sender is None and delivery.original is None
        if link is None or not is_short:
            self.send(ref.node, delivery)
            return
        message, credit, codec = delivery.message, delivery.credit, self._codec
        assert credit is not None
        names, tag = self._links.define(link, ref, type(message))
        if tag is not None:
            body, number = tag.pack(message), self.credits.field(credit)
            try:
                payload = codec.pack((SHORT_SEND, ref.target, tag.number, body, number))
            except (TypeError, ValueError, OverflowError) as error:
                codec.take_parts()
                raise unpackable(require_wire_name(type(message)), error) from error
            if not codec.taken and len(payload) <= self._short_bytes_max:
                self.credits.sent(credit, ref.node)
                link.send_short(
                    with_definitions(names, payload) if names.fresh else payload, delivery
                )
                return
            codec.take_parts()
        self.send(ref.node, delivery)

    def _send_general(
        self, ref: ActorRef[Any], message: object, sender: ActorRef[Any] | None, ask: Asker | None
    ) -> None:
        CHECKS[type(message)](message)
        self.send(ref.node, Delivery(message, sender, ask, ref.path, ref.uid))

    def _short_link(self, ref: ActorRef[Any]) -> DataLink | None:
        """Cache the ref's link in it, and return the link if it accepts short forms now."""
        link = ref.link = self._links.get(ref.node)
        return link if link is not None and link.takes_short else None

    def send(self, node: NodeId, delivery: Delivery) -> None:
        """Send a delivery in general form. Raises `MessageError` if it cannot be serialized."""
        asker = delivery.asker
        if asker is not None and is_expired(delivery, self._runtime.clock()):
            self._runtime.dead_letter(delivery, f"{node.address}{delivery.path}", Why.EXPIRED)
            return
        link = self._links.get(node)
        open_link = None if link is None or link.is_full else link
        kind, corr, sender = EnvelopeKind.ASK, 0, delivery.sender
        if asker is None:
            kind = EnvelopeKind.TELL
        elif isinstance(asker, RemoteAsk):
            corr, sender = asker.corr, self._answers_to(asker.node)
        elif open_link is not None and len(self._asks) >= ASKS_MAX:
            self._runtime.dead_letter(delivery, f"{node.address}{delivery.path}", Why.TOO_MANY_ASKS)
            return
        else:
            corr, sender = next(self._numbers), self._answers_to(None)
        tag, body, shape = _content(delivery, large=link is not None)
        envelope = tuple.__new__(  # skips the generated constructor, a Python function
            Envelope, (kind, delivery.path, delivery.uid, sender, corr, tag, body, delivery.hops)
        )
        extras = None if open_link is None else self._extras(delivery)
        payload = self._links.encode(open_link, envelope, shape, extras)
        if open_link is None:
            self._codec.take_parts()
            self._unsent(node, delivery, link)
            return
        if isinstance(asker, RemoteAsk):
            delivery.asker = asker.hand_on()
            self._queries.forwarded(delivery.asker, node)
            self._runtime.sweeper.watch(self._queued_asks)
        elif asker is not None:
            asker.corr = corr
            asker.node = node
            self._asks[corr] = asker
        if delivery.credit is not None:
            self.credits.sent(delivery.credit, node)
        self._links.transmit(open_link, payload, delivery, delivery.path)

    def _extras(self, delivery: Delivery) -> Extras:
        extras: Extras = {}
        asker = delivery.asker
        if asker is not None:
            if asker.late_at < inf:
                extras[LIFE] = time_left_s(asker, self._runtime.clock())
            if asker.trace is not None:
                extras[TRACE] = asker.trace
            if asker.request is not None:
                extras[REQUEST] = asker.request
            if asker.ticket or asker.is_background:
                extras[TICKET] = asker.ticket or True
        if delivery.credit is not None:
            extras[CREDIT] = self.credits.field(delivery.credit)
        if delivery.is_backlog:
            extras[BACKLOG] = True
        return extras

    def check(self, delivery: Delivery) -> None:
        """Raise the `MessageError` that `send` would raise for a message that is buffered first."""
        tag, body, shape = _content(delivery, large=True)
        sender = delivery.sender or self._answers_to(None)
        # The numbers are not known yet, so this takes the widest of each.
        widest = Envelope(
            EnvelopeKind.ASK, delivery.path, delivery.uid, sender, 2**63, tag, body, HOPS_MAX
        )
        self._codec.encode(widest, shape, SHAPES_MAX, self._extras(delivery))
        self._codec.take_parts()

    async def room(self, node: NodeId) -> None:
        """Wait until the link to `node` has capacity; return at once if there is no link."""
        link = self._links.get(node)
        if link is not None:
            await link.room()

    def link_to(self, node: NodeId) -> DataLink | None:
        """Return the open link to `node`, without connecting."""
        link = self._links.cached.get(node)
        return None if link is None or link.is_ended else link

    def presence(self, node: NodeId) -> Presence:
        """Return `LIVE`: a member learns of a loss only through `node_removed`."""
        return Presence.LIVE

    def forget(self, ask: LocalAsk) -> None:
        """Stop waiting for the reply to an ask."""
        if self._asks.pop(ask.corr, None) is not None and ask.late_at < inf:
            self._runtime.sweeper.watch(self._queued_asks)  # it may not have left yet
            if ask.late_at == WITHDRAWN and ask.node is not None and ask.request is not None:
                self._queries.withdraw(ask.node, ask.request)

    def _answers_to(self, node: NodeId | None) -> ActorRef[Any]:
        return ActorRef(self._runtime, node, TEMP, 0)

    def dropped(self, node: NodeId, item: object) -> None:
        """Handle a queued item that its link never sent."""
        delivery = delivery_of(item)
        if delivery is not None:
            if delivery.credit is not None:
                self.credits.unsent(delivery.credit)
            self._unsent(node, delivery)
        elif isinstance(item, Envelope):
            self.death_watch.dropped(node, item)
        elif isinstance(item, tuple) and item[0] is ANSWERED:
            self._replies.dropped(node, *item[1:])

    def _unsent(self, node: NodeId, delivery: Delivery, link: DataLink | None = None) -> None:
        """Return a message to its router, or make it a dead letter. `link` refused it, if given."""
        recipient = f"{node.address}{delivery.path}"
        if is_expired(delivery, self._runtime.clock()):
            self._runtime.dead_letter(delivery, recipient, Why.EXPIRED)
            return
        asker = delivery.asker
        if isinstance(asker, LocalAsk):
            self._asks.pop(asker.corr, None)
            asker.corr = 0
        router = self._runtime.router(delivery.path, delivery.uid)
        if router is not None and not self._links.is_closed:
            back = delivery.redirect(delivery.path, 0, asker)
            back.hops = max(0, back.hops - 1)
            router.take_back(node, back)
            return
        is_busy = link is not None and link.is_busy
        lost = delivery.redirect(delivery.path, 0, None)  # its ask fails below, with more detail
        self._runtime.dead_letter(lost, recipient, Why.LINK_FULL if is_busy else Why.NOT_SENT)
        if asker is None:
            return
        if is_busy:
            asker.fail(
                LinkFullError(
                    f"{recipient}: the send queue to {node.address} is full, so the message was "
                    f"not sent; send less, or use `await ref.send(…)` for backpressure"
                )
            )
        elif self._links.is_unknown(node):
            asker.fail(DeadActorError(f"{recipient}: no member is known at {node.address}"))
        else:
            asker.fail(
                DeadActorError(f"{recipient} cannot be reached: the message could not be sent")
            )

    def node_removed(self, node: NodeId, *, left: bool = False) -> None:
        """Fail the asks and end the watches that involve a former member.

        A member that `left` gracefully has answered, failed or forwarded every ask, so its asks
        stay pending. The link to any other must be closed first, so that the asks in its queue
        are routed again instead of failed.
        """
        both = (node, node._replace(uid=0))
        for key in both:
            self._links.cached.pop(key, None)
        text = f"{node.address} is no longer a member, and may have processed the message"
        for ask in [ask for ask in self._asks.values() if ask.node in both and not left]:
            self._asks.pop(ask.corr, None)
            ask.fail(HostLostError.of(node, f"{text}; {RETRY_ADVICE}"))
        self.death_watch.node_removed(node)
        self.credits.node_removed(node, left=left)
        self.backlog_notices.node_removed(node)

    def close(self) -> None:
        """Stop sending, and fail every ask that waits for another node."""
        self._links.close()
        self.death_watch.close()
        self.credits.close()
        self.backlog_notices.close()
        asks = list(self._asks.values())
        self._asks.clear()
        for ask in asks:
            ask.fail(DeadActorError("this system has stopped"))


def _content(delivery: Delivery, *, large: bool) -> tuple[str, list[Any], bytes]:
    """Return the wire name, packed fields and shape to send. Raises `MessageError`."""
    message, sender = delivery.message, delivery.sender
    if sender is not None and not isinstance(sender, ActorRef):
        raise invalid_sender(sender)
    cls = type(message)
    name = require_wire_name(cls)
    if delivery.original is not None:
        shape, body = delivery.original
        return name, body, shape
    schema = schema_of(cls)
    body = schema.pack_with_large(message) if large else schema.pack(message)
    return name, body, MESSAGE_SHAPES[cls]
