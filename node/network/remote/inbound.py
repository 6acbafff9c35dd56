"""Read data frames and deliver their messages and replies. No input makes it raise."""

import contextlib
from collections.abc import Callable
from math import inf
from typing import Any

from gossip.membership import NodeId
from node.actors.calls.ask import Asker, LocalAsk, RemoteAsk, request_from, trace_from
from node.actors.cell import Cell
from node.actors.events import Unreadable, Why
from node.actors.flow.credits import Credit
from node.actors.mailbox import Delivery
from node.actors.overload.tickets import ticket_from
from node.actors.ref import ActorRef
from node.actors.runtime import Runtime
from node.errors import (
    ActorFailedError,
    MessageError,
    UnhandledMessageError,
)
from node.network.remote.codec import (
    BACKLOG,
    CREDIT,
    DEFINE_SENDER,
    DEFINE_SHAPE,
    DEFINE_TAG,
    DEFINE_TARGET,
    LIFE,
    REQUEST,
    SHORT_ASK,
    SHORT_REPLY,
    SHORT_SEND,
    SHORT_TELL,
    TICKET,
    TRACE,
    Codec,
    Envelope,
    EnvelopeKind,
    Extras,
    envelope_of,
)
from node.network.remote.credits import RemoteCredits
from node.network.remote.death_watch import RemoteDeathWatch
from node.network.remote.queries import RemoteQueries
from node.network.remote.replies import Replies, read_failure, read_reply
from node.network.transport.chunking import StreamError
from node.network.transport.interface import LinkMemory
from node.network.transport.interning import NAMES_MAX
from node.serialization.messages import READ_ONLY, message_class
from node.serialization.payloads import (
    is_path,
    message_from,
)
from node.serialization.schema import (
    answer_schema,
    schema_of,
)
from node.serialization.shapes import SHAPES, Shape

_DEFINITIONS = (DEFINE_TARGET, DEFINE_TAG, DEFINE_SENDER, DEFINE_SHAPE)
# A short message has its kind, target, tag and body. An ask adds its number, and a send its credit.
_FIELDS_MIN = {SHORT_TELL: 4, SHORT_ASK: 5, SHORT_SEND: 5}
_TAG_LENGTH_MAX = 128


class _KnownTarget:
    """A target that a peer has defined."""

    __slots__ = ("path", "uid")

    def __init__(self, path: str, uid: int) -> None:
        self.path = path
        self.uid = uid


class _KnownTag:
    """A type tag that a peer has defined, and the shape of the peer's class.

    `unpack` reads by position. It is None if the class is unknown here or has another shape.
    """

    __slots__ = ("cls", "name", "shape", "unpack")

    def __init__(self, name: str, shape: Shape) -> None:
        self.name = name
        self.shape = shape
        self.cls = message_class(name)
        self.unpack: Callable[[Any], object] | None = None
        if self.cls is not None:
            try:
                if shape.is_that_of(self.cls):
                    self.unpack = schema_of(self.cls).unpack
            except MessageError:
                self.cls = None


class Inbound:
    """The receiving side of the data lane.

    `asks` are the local asks that wait for a reply, by correlation id. `refused(reason, detail)`
    is called for invalid input. `readers` handle further kinds of envelope, and may raise
    `MessageError`. So may `completes`, which returns whether it has dealt with a reply.
    """

    def __init__(
        self,
        runtime: Runtime,
        codec: Codec,
        asks: dict[int, LocalAsk],
        replies: Replies,
        death_watch: RemoteDeathWatch,
        remote_credits: RemoteCredits,
        queries: RemoteQueries,
        refused: Callable[[str, str], None],
    ) -> None:
        self.readers: dict[int, Callable[[NodeId, list[Any]], None]] = {}
        self.completes: Callable[[NodeId, LocalAsk, str, list[Any], Shape], bool] = lambda *_: False
        self._queries = queries
        self._runtime = runtime
        self._sweeper = runtime.sweeper
        self._credits = remote_credits
        self._codec = codec
        self._asks = asks
        self._replies = replies
        self._death_watch = death_watch
        self._refused = refused

    def frame(self, sender: NodeId, frame: bytes | memoryview, memory: LinkMemory) -> None:
        """Handle a data frame from `sender`."""
        self._deliver(sender, self._codec.values(frame, self._refused), memory)

    def _deliver(self, sender: NodeId, values: list[Any], memory: LinkMemory) -> None:
        """Handle the values of a frame in order.

        Tells, replies and asks have fast paths, the first two inline to save a call per message.
        `_take` handles everything else, including each tell or ask that its fast path declines.
        """
        cells, unpackers, asks = memory.cells, memory.unpackers, self._asks
        now = None  # when the asks among the values arrived
        last: Cell | None = None  # consecutive messages to one actor are enqueued together
        batch: list[object] = []
        for raw in values:
            length = len(raw) if type(raw) is list else 0

            # A tell to a running actor: [kind, target, tag, body].
            if length == 4 and raw[0] == SHORT_TELL:
                try:
                    cell, unpack = cells[raw[1]], unpackers[raw[2]]
                    message = unpack(raw[3])
                except KeyError, TypeError, MessageError:
                    pass  # `_take` reports it below
                else:
                    if cell is last:
                        batch.append(message)
                        continue
                    if not cell.closed:
                        if last is not None:
                            last.put_all(batch)
                        last, batch = cell, [message]
                        continue
            if last is not None:  # no other value may overtake the collected tells
                last.put_all(batch)
                last, batch = None, []

            # A reply: [kind, corr, value], and optionally the number of its shape.
            if (length == 3 or length == 4) and raw[0] == SHORT_REPLY:
                corr, packed = raw[1], raw[2]
                ask = asks.pop(corr, None) if type(corr) is int else None
                if ask is None:
                    self._runtime.count("late answers")
                    continue
                ask.corr = 0
                if length == 4:
                    self._complete(sender, ask, packed, memory.shapes.get(raw[3]))
                elif type(packed) is ask.schema.as_is:
                    ask.complete(packed)
                else:
                    self._complete(sender, ask, packed, None)
                continue

            # An ask: [kind, target, tag, body, corr], and optionally life, trace, request, ticket.
            if 5 <= length <= 9 and raw[0] == SHORT_ASK:
                if now is None:
                    now = self._runtime.clock()
                if self._short_ask(sender, raw, memory, now):
                    continue
            try:
                self._take(sender, raw, memory)
            except MessageError as error:
                self._refused("bad envelope", str(error))
        if last is not None:
            last.put_all(batch)

    def _short_ask(self, node: NodeId, raw: list[Any], memory: LinkMemory, now: float) -> bool:
        """Fast path for a valid ask to a running actor. Returns False in any other case."""
        fields: list[Any] = raw if len(raw) == 6 else [*raw, inf][:6]
        _, number, tag, body, corr, life_s = fields
        try:
            cell = memory.cells[number]
            message = memory.unpackers[tag](body)
        except KeyError, TypeError, MessageError:
            return False
        if cell.closed or type(corr) is not int or corr < 0:
            return False
        if type(life_s) is not float and type(life_s) is not int:
            return False
        target: Any = memory.names[number]  # a `_KnownTarget`, or it would have no cell
        late_at = now + life_s * self._sweeper.late_part
        asker = RemoteAsk(self._replies, node, corr, type(message), life_s, late_at)
        if len(raw) > 6:
            self._identify(asker, *raw[6:])
        cell.put(Delivery(message, None, asker, target.path, target.uid))
        return True

    def _remote_ask(
        self,
        node: NodeId,
        corr: int,
        cls: type,
        life: object = None,
        trace: object = None,
        request: object = None,
        ticket: object = None,
    ) -> RemoteAsk:
        """Build the asker of an incoming ask. An invalid time, trace context or id is ignored."""
        life_s = float(life) if type(life) is float or type(life) is int else inf
        late_at = self._runtime.clock() + life_s * self._sweeper.late_part
        asker = RemoteAsk(self._replies, node, corr, cls, life_s, late_at)
        self._identify(asker, trace, request, ticket)
        return asker

    def _identify(
        self, asker: RemoteAsk, trace: object, request: object = None, ticket: object = None
    ) -> None:
        if trace is not None:
            asker.trace = trace_from(trace)
        if request is not None:
            asker.request = request_from(request)
            asker.ticket = ticket_from(ticket)
            asker.is_background = ticket is True
            if asker.cls in READ_ONLY:
                self._queries.received(asker)

    def skip(self, sender: NodeId, frame: bytes | memoryview, memory: LinkMemory) -> None:
        """Read only the definitions in a refused frame; later frames may depend on them."""
        self._skip(sender, self._codec.values(frame, _ignore), memory)

    def _skip(self, sender: NodeId, values: list[Any], memory: LinkMemory) -> None:
        for raw in values:
            kind = raw[0] if type(raw) is list and len(raw) >= 3 else None
            if type(kind) is int and kind in _DEFINITIONS:
                with contextlib.suppress(MessageError):
                    self._defined(sender, kind, raw[1:], memory)

    def piece(
        self,
        sender: NodeId,
        header: bytes | memoryview,
        data: memoryview,
        memory: LinkMemory,
        *,
        only_names: bool = False,
    ) -> None:
        """Handle a chunk of a large message. With `only_names`, read only its definitions."""
        try:
            whole = memory.streams.add(header, data)
        except StreamError as error:
            self._refused("bad piece", str(error))
            return
        if whole is None:
            return
        refused = _ignore if only_names else self._refused
        values = self._codec.values_of_large(whole.envelope, whole.parts, refused)
        if only_names:
            self._skip(sender, values, memory)
        else:
            self._deliver(sender, values, memory)

    def _take(self, node: NodeId, raw: object, memory: LinkMemory) -> None:
        """Handle any value of a frame. Raises `MessageError` if it is malformed."""
        kind = raw[0] if type(raw) is list and len(raw) >= 3 else None
        if type(kind) is not int or kind < SHORT_TELL:
            envelope = envelope_of(raw)
            if envelope is None:
                self._refused("no envelope", type(raw).__name__)
            else:
                assert type(raw) is list
                shape = memory.shapes.require(raw[8] if len(raw) > 8 else None)
                extras = raw[9] if len(raw) > 9 and type(raw[9]) is dict else {}
                self._envelope(node, envelope, shape, extras)
            return
        assert type(raw) is list
        if kind in _DEFINITIONS:
            self._defined(node, kind, raw[1:], memory)
        elif kind in (SHORT_TELL, SHORT_ASK, SHORT_SEND):
            self._short_message(node, kind, raw, memory)
        elif kind in self.readers:
            self.readers[kind](node, raw)
        else:
            self._refused("no envelope", f"kind {kind}")

    def _defined(self, node: NodeId, kind: int, fields: list[object], memory: LinkMemory) -> None:
        known = memory.names
        number, value = fields[:2]
        third = fields[2] if len(fields) > 2 else None
        if kind == DEFINE_SHAPE:
            memory.shapes.add(number, value, is_last=third is True)
            return
        if type(number) is not int or not 0 <= number < NAMES_MAX:
            raise MessageError("a definition without a number in range")
        for table in (known, memory.cells, memory.unpackers):
            table.pop(number, None)
        if kind == DEFINE_TARGET:
            uid = third
            if type(value) is not str or not is_path(value) or type(uid) is not int or uid < 0:
                raise MessageError("a definition of a target without path and uid")
            known[number] = _KnownTarget(value, uid)
        elif kind == DEFINE_TAG:
            if type(value) is not str or len(value) > _TAG_LENGTH_MAX:
                raise MessageError("a definition of a tag without a name")
            if type(third) is bytes:
                raise MessageError("a tag must refer to its shape by number")
            tag = known[number] = _KnownTag(value, memory.shapes.require(third))
            if tag.unpack is not None:
                memory.unpackers[number] = tag.unpack
        else:
            # The ref of a singleton or entity, with uid 0, resolves to this node's own proxy.
            if not isinstance(value, ActorRef) or (
                value.node != node and not self._is_proxy(value)
            ):
                raise MessageError("a definition of a sender on another node")
            known[number] = value

    def _is_proxy(self, ref: ActorRef[Any]) -> bool:
        return ref.is_local and self._runtime.router(ref.path, ref.uid) is not None

    def _short_message(
        self, node: NodeId, kind: int, raw: list[object], memory: LinkMemory
    ) -> None:
        """Deliver a short form that no fast path has taken. Raises `MessageError` if malformed."""
        known = memory.names
        if len(raw) < _FIELDS_MIN[kind] or type(raw[1]) is not int or type(raw[2]) is not int:
            raise MessageError("a short message without target, tag and body")
        target, tag, body = known.get(raw[1]), known.get(raw[2]), raw[3]
        if type(target) is not _KnownTarget or type(tag) is not _KnownTag:
            raise MessageError("a short message whose target or tag is not defined")

        # The fifth field is a send's credit, an ask's number or a tell's sender.
        asker: Asker | None = None
        sender: ActorRef[Any] | None = None
        credit: Credit | None = None
        if kind == SHORT_SEND:
            credit = self._credits.read(node, raw[4])
        elif kind == SHORT_ASK:
            corr = raw[4]
            if type(corr) is not int or corr < 0:
                raise MessageError("a short ask without a number")
            asker = self._remote_ask(node, corr, tag.cls or object, *raw[5:9])
        elif len(raw) > 4:
            by = known.get(raw[4]) if type(raw[4]) is int else raw[4]
            if not isinstance(by, ActorRef):
                raise MessageError("a short message whose sender is not defined")
            sender = by

        try:
            if tag.unpack is None:
                message = message_from(tag.name, body, tag.shape)
            else:
                message = tag.unpack(body)
            if kind == SHORT_ASK:
                answer_schema(type(message))
        except MessageError as error:
            self._unreadable(node, target, tag.name, body, asker, credit, error)
            return
        delivery = Delivery(message, sender, asker, target.path, target.uid, 0, None, credit)
        if tag.unpack is None:
            delivery.original = original_of(message, body, tag.shape)

        # The link remembers the target's cell, which opens the fast paths to later messages.
        cell = memory.cells.get(raw[1])
        if cell is not None and not cell.closed:
            cell.put(delivery)
            return
        memory.cells.pop(raw[1], None)
        router = self._runtime.router(target.path, target.uid)
        if router is None:
            cell = self._runtime.cell_at(target.path, target.uid)
        else:
            cell = router.recipient_at(target.path)
        if cell is not None:
            memory.cells[raw[1]] = cell
        self._runtime.deliver(delivery, node)

    def _complete(self, sender: NodeId, ask: LocalAsk, packed: object, shape: Shape | None) -> None:
        """Unpack a reply and complete its ask."""
        schema = ask.schema
        try:
            if shape is not None and self.completes(sender, ask, "", [packed], shape):
                return
            if shape is None or shape.data == SHAPES[schema]:
                ask.complete(schema.unpack(packed))
            else:
                ask.complete(shape.read_value(packed, schema))
        except MessageError as error:
            ask.fail(ActorFailedError("MessageError", str(error)))
            self._refused("unreadable answer", str(error))

    def _unreadable(
        self,
        node: NodeId,
        target: _KnownTarget,
        tag: str,
        body: object,
        asker: Asker | None,
        credit: Credit | None,
        error: MessageError,
    ) -> None:
        self._report_unreadable(node, target.path, tag, error)
        content = Unreadable(tag, body if type(body) is list else [body])
        self._runtime.dead_letter(
            Delivery(content, None, None, target.path, credit=credit), target.path, Why.UNREADABLE
        )
        if asker is not None:
            asker.fail(UnhandledMessageError(str(error)))

    def _report_unreadable(self, node: NodeId, path: str, tag: str, error: MessageError) -> None:
        self._refused("unreadable message", str(error))
        self._runtime.log(
            "cannot read a message", path, type=tag[:200], member=node.address, error=str(error)
        )

    def _envelope(self, sender: NodeId, envelope: Envelope, shape: Shape, extras: Extras) -> None:
        kind = envelope.kind
        if kind is EnvelopeKind.TELL or kind is EnvelopeKind.ASK:
            self._message(sender, envelope, shape, extras)
        elif kind is EnvelopeKind.REPLY or kind is EnvelopeKind.FAIL:
            self._answer(sender, envelope, shape)
        else:
            self._death_watch.receive(sender, envelope)

    def _message(self, node: NodeId, envelope: Envelope, shape: Shape, extras: Extras) -> None:
        sender = envelope.sender
        asker: Asker | None = None
        credit = self._credits.read(node, extras[CREDIT]) if CREDIT in extras else None
        try:
            message = message_from(envelope.tag, envelope.body, shape)
            if envelope.kind is EnvelopeKind.ASK:
                answer_schema(type(message))
        except MessageError as error:
            self._report_unreadable(node, envelope.path, envelope.tag, error)
            unreadable = Delivery(
                Unreadable(envelope.tag, envelope.body), sender, None, envelope.path, credit=credit
            )
            self._runtime.dead_letter(unreadable, envelope.path, Why.UNREADABLE)
            if envelope.kind is EnvelopeKind.ASK:
                back_to = node if sender is None else sender.node
                self._replies.send_failure(
                    back_to, envelope.corr, UnhandledMessageError(str(error))
                )
            return
        if envelope.kind is EnvelopeKind.ASK:
            asker, sender = self._asker(node, envelope, type(message), extras), None
        delivery = Delivery(message, sender, asker, envelope.path, envelope.uid, envelope.hops)
        delivery.credit = credit
        delivery.is_backlog = credit is not None and BACKLOG in extras
        delivery.original = original_of(message, envelope.body, shape)
        self._runtime.deliver(delivery, node)

    def _asker(self, node: NodeId, envelope: Envelope, cls: type, extras: Extras) -> Asker:
        """Return the asker of an incoming ask. It is local if a former singleton host forwarded
        this node's own ask back to it.
        """
        sender = envelope.sender
        origin = node if sender is None else sender.node
        fields = map(extras.get, (LIFE, TRACE, REQUEST, TICKET))
        asker = self._remote_ask(origin, envelope.corr, cls, *fields)
        if sender is None or not sender.is_local:
            return asker
        asker.hand_on()  # if the caller no longer waits, the ask keeps only its deadline and id
        own = self._asks.pop(envelope.corr, asker)
        if own.ticket and not asker.ticket:  # it was admitted on its way
            own.ticket = 0
        return own

    def _answer(self, sender: NodeId, envelope: Envelope, shape: Shape) -> None:
        ask = self._asks.pop(envelope.corr, None)
        if ask is None:
            self._runtime.count("late answers")
            return
        try:
            if envelope.kind is EnvelopeKind.FAIL:
                ask.fail(read_failure(envelope.body))
            elif not self.completes(sender, ask, envelope.tag, envelope.body, shape):
                ask.complete(read_reply(ask.schema, envelope, shape))
        except MessageError as error:
            ask.fail(ActorFailedError("MessageError", str(error)))
            self._refused("unreadable answer", str(error))


def _ignore(_reason: str, _detail: str) -> None:
    """Report nothing about a frame that has been refused already."""


def original_of(message: object, body: Any, shape: Shape | None) -> tuple[bytes, list[Any]] | None:
    """Return the payload to forward in place of a message converted from another shape."""
    return None if shape is None or shape.is_that_of(type(message)) else (shape.data, body)
