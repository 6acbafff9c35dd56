"""Outgoing data links: find them, intern names and shapes on them, and queue envelopes."""

import itertools
from collections.abc import Callable
from typing import Any

from gossip.membership import NodeId
from node.actors.ref import ActorRef
from node.actors.runtime import Runtime
from node.errors import (
    MessageError,
)
from node.network.remote.codec import (
    DEFINE_SENDER,
    DEFINE_SHAPE,
    DEFINE_TAG,
    DEFINE_TARGET,
    HEADS_BYTES_MAX,
    TEMP,
    Codec,
    Envelope,
    Extras,
)
from node.network.transport.chunking import PIECE_BYTES_MAX
from node.network.transport.interface import DataLink
from node.network.transport.interning import Names, Tag
from node.serialization.codegen import Schema
from node.serialization.payloads import (
    check_path,
    require_wire_name,
)
from node.serialization.schema import schema_of
from node.serialization.shapes import MESSAGE_SHAPES


class Links:
    """The data links to other members. `data_link` returns the link to a node, or None.

    `numbers` supplies the correlation ids of asks and watches. `cached` is for hot paths.
    """

    def __init__(
        self, runtime: Runtime, data_link: Callable[[NodeId], DataLink | None] | None, codec: Codec
    ) -> None:
        self.cached: dict[NodeId, DataLink] = {}
        self.numbers = itertools.count(1)
        self.is_closed = False
        # A larger message takes the general form, which also enforces the size limit.
        self.short_bytes_max = min(PIECE_BYTES_MAX, codec.envelope_bytes_max)
        self._runtime = runtime
        self._data_link = data_link or _no_link
        self._codec = codec

    def get(self, node: NodeId) -> DataLink | None:
        """Return the link to a node, which is cached until it ends."""
        link = self.cached.get(node)
        if link is None or link.is_ended:
            link = self._data_link(node)
            if link is None:
                self.cached.pop(node, None)
            else:
                self.cached[node] = link
        return link

    def is_unknown(self, node: NodeId) -> bool:
        """Return whether no member is known at this address."""
        return self._data_link(node) is None and not self.is_closed

    def encode(
        self,
        link: DataLink | None,
        envelope: Envelope,
        shape: bytes | None,
        extras: Extras | None = None,
    ) -> bytes:
        """Serialize an envelope in general form for `link`, which is None if it will not be
        sent."""
        if link is None or shape is None:
            return self._codec.encode(envelope, shape)
        return self._codec.encode(envelope, shape, self.shape_field(link, shape), extras)

    def shape_field(self, link: DataLink, shape: bytes) -> int | bytes:
        """Return a shape's number, or the shape itself if the table is full.

        A new definition is queued ahead of the envelope.
        """
        shapes = link.names.shapes
        number = shapes.numbers.get(shape)
        if number is not None:
            return number
        for chunk in shapes.add(shape):
            # No actor has the empty path, so a definition never waits behind a large message.
            link.send(self._codec.pack((DEFINE_SHAPE, *chunk)), None, "")
        return shapes.numbers.get(shape, shape)

    def define(self, link: DataLink, ref: ActorRef[Any], cls: type) -> tuple[Names, Tag | None]:
        """Intern a ref and a class on a link. The tag is None if the shape table is full."""
        name = require_wire_name(cls)
        schema: Schema[Any] = schema_of(cls)
        names = link.names
        if names.is_full:
            names = link.names = Names(names.shapes)
        if ref.names is not names:
            target = names.targets.get((ref.path, ref.uid))
            if target is None:
                check_path(ref.path)
                target = names.targets[(ref.path, ref.uid)] = names.take_number()
                self._add_definition(link, names, (DEFINE_TARGET, target, ref.path, ref.uid))
            ref.names = names
            ref.target = target
        tag = names.tags.get(cls)
        if tag is None:
            shape = self.shape_field(link, MESSAGE_SHAPES[cls])
            if type(shape) is bytes:
                return names, None
            tag = names.tags[cls] = Tag(names.take_number(), schema.check_and_pack)
            self._add_definition(link, names, (DEFINE_TAG, tag.number, name, shape))
        return names, tag

    def _add_definition(self, link: DataLink, names: Names, fields: tuple[object, ...]) -> None:
        """Put a definition in front of the next short message. Those left by messages that took
        another form or failed are sent separately, before they outgrow a frame."""
        definition = self._codec.pack(fields)
        if names.fresh and sum(map(len, names.fresh)) + len(definition) > HEADS_BYTES_MAX:
            link.send_short(with_definitions(names, b""), None)
        names.fresh.append(definition)

    def sender_number(
        self, link: DataLink, names: Names, sender: ActorRef[Any]
    ) -> int | ActorRef[Any]:
        """Intern a local actor's ref. Other refs are serialized in full, because a peer accepts a
        definition only for a ref that it resolves to this node.
        """
        if not isinstance(sender, ActorRef):
            raise invalid_sender(sender)
        if sender._cell is None or sender._runtime is not self._runtime:
            return sender
        key = (sender.path, sender.uid)
        number = names.senders.get(key)
        if number is None:
            if names.is_full:
                return sender  # the table is renewed by the next message
            number = names.senders[key] = names.take_number()
            self._add_definition(link, names, (DEFINE_SENDER, number, sender))
        return number

    def post(
        self, node: NodeId, envelope: Envelope, item: object = None, shape: bytes | None = None
    ) -> bool:
        """Queue a reply or a death watch envelope; return False if there is no link or capacity.

        `item` is passed to `Remote.dropped` if the link fails later.
        """
        link = self.get(node)
        if link is not None and not link.takes_answers:
            link = None
        payload = self.encode(link, envelope, shape)
        if link is None:
            self._codec.take_parts()
            return False
        self.transmit(link, payload, item or envelope, envelope.path)
        return True

    def notify(self, node: NodeId, fields: tuple[object, ...]) -> bool:
        """Queue a flow control envelope, whose loss its protocol repairs. Return False if there is
        no link or capacity."""
        link = self.get(node)
        if link is None or not link.takes_answers:
            return False
        link.send(self._codec.pack(fields), None, "")
        return True

    def transmit(self, link: DataLink, payload: bytes, item: object, path: str) -> None:
        """Queue an envelope that was encoded in general form."""
        parts = self._codec.take_parts() if self._codec.taken else ()
        if parts or len(payload) > PIECE_BYTES_MAX:
            number = next(self.numbers)  # replies are unordered, so each gets a key of its own
            link.send_large(payload, parts, item, f"{TEMP}/{number}" if path == TEMP else path)
        else:
            link.send(payload, item, path)

    def close(self) -> None:
        """Stop sending."""
        self.is_closed = True
        self._data_link = _no_link
        self.cached.clear()


def _no_link(_node: NodeId) -> None:
    return None


def with_definitions(names: Names, payload: bytes) -> bytes:
    """Prefix a payload with the definitions that the peer has not been sent yet."""
    fresh, names.fresh = names.fresh, []
    return b"".join([*fresh, payload])


def invalid_sender(sender: object) -> MessageError:
    """Return the error for a sender that is not a ref."""
    return MessageError(f"invalid sender: expected an ActorRef, got {type(sender).__name__}")
