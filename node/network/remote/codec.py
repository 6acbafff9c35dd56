"""The wire format of the data lane: envelopes as msgpack, and their size limits.

A frame is a sequence of envelopes. The general form is self-contained: `[kind, path, uid, sender,
corr, tag, body, hops]`, with the path and type tag as strings. A ref is extension type 1, `[host,
port, node uid, path, actor uid]`. Fields appended by later versions are ignored.

A message or reply in that form continues with its shape (`node.serialization.shapes`), by which
fields are matched by name: a number, or the shape itself if the table is full. A message may then
have a map with the keys `LIFE`, `TRACE`, `CREDIT`, `BACKLOG`, `REQUEST` and `TICKET`. Unknown keys
are ignored.

The short forms use numbers that were defined earlier on the same connection
(`node.network.transport.interning`):

- `[16, target, tag, body]` or `[16, target, tag, body, sender]` is a tell, and `[23, target, tag,
  body, credit]` one with a credit.
- `[17, target, tag, body, corr, seconds left]` is an ask, whose reply goes to the sending node. The
  time is relative, so the members' clocks need not agree. It may continue with a trace context, a
  request id and a ticket (`node.actors.overload.tickets`), or True for background work.
- `[18, corr, value]` is a reply. Unless that is an int, str, bytes, bool or None, a shape follows.
- `[19, number, path, uid]`, `[20, number, tag, shape]` and `[21, number, ref]` define a target, a
  tag and a sender. Their numbers may be redefined.
- `[22, number, chunk, is_last]` defines a shape, once per connection.

The other envelopes control the flow:

- `[24, numbers, outcome]` reports on credits, `[25, numbers, None]` polls them, and `[26, origin,
  number, path, hops]` is a deadlock probe (`node.network.remote.credits`).
- `[27, {path: shards}, None]` announces backlogs (`node.network.remote.backlog_notices`).
- `[28, request id, None]` withdraws a query (`node.network.remote.queries`).
- `[29, inf, True, corr, seconds]` reports a call that began late
  (`node.network.remote.late_calls`).

A large message (`node.network.transport.chunking`) has the general form, with extension type 2 as
the placeholder for its n-th part.
"""

import enum
import math
import os
from collections.abc import Callable
from itertools import chain
from typing import Any, NamedTuple

import msgpack

from gossip.membership import NodeId
from node.actors.ref import ActorRef
from node.errors import MessageError
from node.network.transport.chunking import PARTS_MAX
from node.serialization.fields import Large
from node.serialization.messages import message_class
from node.serialization.payloads import PATH_MAX, check_path, is_path
from node.serialization.schema import schema_of
from node.serialization.shapes import Shape

REF_CODE = 1
PART_CODE = 2
REF_BYTES_MAX = 2 * PATH_MAX
HEADS_BYTES_MAX = 4_096  # space in a frame beyond its envelope
ENVELOPE_BYTES_MAX = 8 * 1024 * 1024 - HEADS_BYTES_MAX
ITEMS_MAX = 1_048_576  # per list or map; a header alone makes the reader allocate that length
HOPS_MAX = 255
TEMP = "/temp"  # the path of replies, which are matched to their ask by correlation id
_DECODED_BYTES_MIN = 4 * ENVELOPE_BYTES_MAX  # a peer may have a higher `frame_bytes_max`


class EnvelopeKind(enum.IntEnum):
    """The kinds of envelope."""

    TELL = 0
    ASK = 1
    REPLY = 2
    FAIL = 3
    WATCH = 4
    UNWATCH = 5
    TERMINATED = 6


SHORT_TELL, SHORT_ASK, SHORT_REPLY = 16, 17, 18
DEFINE_TARGET, DEFINE_TAG, DEFINE_SENDER, DEFINE_SHAPE = 19, 20, 21, 22
SHORT_SEND, CREDIT_REPORT, CREDIT_POLL, PROBE, BACKLOG_NOTICE = 23, 24, 25, 26, 27
WITHDRAW = 28
LIFE, TRACE, CREDIT, BACKLOG, REQUEST = 0, 1, 2, 3, 4
TICKET, LATE_CALL = 5, 29

Extras = dict[int, object]


class Envelope(NamedTuple):
    """One data lane message. `corr` is the correlation id of an ask or a watch. The `sender` of an
    ask receives the reply; None means the sending node.
    """

    kind: EnvelopeKind
    path: str
    uid: int
    sender: ActorRef[Any] | None
    corr: int
    tag: str
    body: list[Any]
    hops: int


# A larger frame gets an unpacker of its own, because an unpacker's buffer never shrinks.
_REUSED_BYTES_MAX = 128 * 1024
# The sentinel that follows each frame in the unpacker. It never leaves this process, so no peer can
# end a frame with it.
_END_VALUE = int.from_bytes(os.urandom(8), "big") | 1 << 63
_END = msgpack.packb(_END_VALUE)
_FIRST_PART = msgpack.ExtType(PART_CODE, bytes(4))

_KINDS = {int(kind): kind for kind in EnvelopeKind}
_RefMaker = Callable[[NodeId, str, int], ActorRef[Any]]


class Codec:
    """Encodes and decodes envelopes, reusing one packer and unpacker. `make_ref` builds refs."""

    def __init__(
        self,
        make_ref: _RefMaker,
        *,
        envelope_bytes_max: int = ENVELOPE_BYTES_MAX,
        frame_bytes_max: int | None = None,
    ) -> None:
        self._make_ref = make_ref
        self.envelope_bytes_max = envelope_bytes_max
        self._frame_bytes_max = frame_bytes_max or max(
            _DECODED_BYTES_MIN, envelope_bytes_max + 2 * HEADS_BYTES_MAX
        )
        self._packer = msgpack.Packer(default=self._pack_special, use_bin_type=True)
        self.pack: Callable[[object], bytes] = self._packer.pack
        self.taken: list[bytes] = []  # large values that `pack` left out
        self._parts: tuple[bytes, ...] = ()  # of the large message being read
        self._unpacker = self._new_unpacker()

    def take_parts(self) -> list[bytes]:
        """Return and clear the large values that `pack` has left out, in placeholder order."""
        taken, self.taken = self.taken, []
        return taken

    def encode(
        self,
        envelope: Envelope,
        shape: bytes | None = None,
        field: int | bytes | None = None,
        extras: Extras | None = None,
    ) -> bytes:
        """Serialize an envelope in the general form.

        `shape` describes its body. `field`, if given, is appended to refer the peer to that shape,
        and then `extras`. Raises `MessageError`, naming the limit, for an envelope that a receiver
        would reject.
        """
        if len(envelope.path) > PATH_MAX:
            check_path(envelope.path)
        try:
            if extras:
                payload = self.pack((*envelope, field, extras))
            else:
                payload = self.pack(envelope if field is None else (*envelope, field))
        except (TypeError, ValueError, OverflowError) as error:
            self.taken = []
            raise unpackable(envelope.tag or "answer", error) from error
        size = len(payload)
        if self.taken or size > self.envelope_bytes_max:
            self.check_size(envelope.tag or "answer", payload)
        # Every item takes at least one byte, so a smaller payload cannot exceed the limit.
        if size > ITEMS_MAX:
            # The shape saves a scan of items that cannot be collections. An answer without a tag
            # is wrapped in one more list.
            levels = math.inf if shape is None else Shape(shape).collection_levels()
            if _longest(envelope.body, levels + (not envelope.tag)) > ITEMS_MAX:
                self.taken = []
                raise _too_many_items(envelope)
        return payload

    def check_size(self, tag: str, payload: bytes) -> None:
        """Raise `MessageError` if a packed message exceeds the size limit."""
        size = len(payload)
        if self.taken:
            size += sum(map(len, self.taken))
        if size > self.envelope_bytes_max:
            self.taken = []
            raise MessageError(
                f"{tag}: {size} bytes encoded, and the limit is {self.envelope_bytes_max}; send "
                f"it in parts, or raise frame_bytes_max on all members"
            )

    def decode(
        self, frame: bytes | memoryview, refused: Callable[[str, str], None]
    ) -> list[Envelope]:
        """Return a frame's general-form envelopes, and report anything else to `refused`."""
        found: list[Envelope] = []
        for raw in self.values(frame, refused):
            envelope = envelope_of(raw)
            if envelope is None:
                refused("no envelope", f"{type(raw).__name__}")
            else:
                found.append(envelope)
        return found

    def values(self, frame: bytes | memoryview, refused: Callable[[str, str], None]) -> list[Any]:
        """Return a frame's msgpack values up to the first error, which goes to `refused`."""
        size = len(frame)
        if size > self._frame_bytes_max:
            refused("frame too large", f"{size} bytes")
            return []
        # An unpacker cannot report that it stopped inside a value. The sentinel comes out last only
        # if the frame is complete.
        unpacker = self._unpacker if size <= _REUSED_BYTES_MAX else self._new_unpacker()
        try:
            unpacker.feed(frame)
            unpacker.feed(_END)
            found = list(unpacker)
            if found and found.pop() == _END_VALUE:
                return found
        except ValueError, TypeError, MemoryError, RecursionError, msgpack.UnpackException:
            pass
        self._unpacker = self._new_unpacker()
        return self._valid_values(frame, refused)

    def _valid_values(
        self, frame: bytes | memoryview, refused: Callable[[str, str], None]
    ) -> list[Any]:
        """Decode value by value, to find where a frame is malformed."""
        found = []
        unpacker = self._new_unpacker()
        end = 0
        try:
            unpacker.feed(frame)
            for raw in unpacker:
                found.append(raw)
                # read here: after the loop, tell() includes an incomplete value
                end = unpacker.tell()
            is_whole, detail = end == len(frame), "truncated"
        except (ValueError, TypeError, MemoryError, RecursionError, msgpack.UnpackException) as e:
            is_whole, detail = False, f"{type(e).__name__}: {e}"
        if not is_whole:
            refused("bad frame", detail)
        return found

    def values_of_large(
        self, envelope: bytes, parts: tuple[bytes, ...], refused: Callable[[str, str], None]
    ) -> list[Any]:
        """Return the values of a large message's envelope, with its parts filled in."""
        self._parts = parts
        try:
            return self.values(envelope, refused)
        finally:
            self._parts = ()

    def _new_unpacker(self) -> Any:
        return msgpack.Unpacker(
            raw=False,
            strict_map_key=False,
            ext_hook=self._read_extension,
            max_buffer_size=self._frame_bytes_max,
            max_array_len=ITEMS_MAX,
            max_map_len=ITEMS_MAX,
            read_size=min(65_536, self._frame_bytes_max),
        )

    def _read_extension(self, code: int, data: bytes) -> object:
        """Decode a ref or a part. Anything else stays an `ExtType`, which no field accepts."""
        if code == PART_CODE and (index := int.from_bytes(data[:4], "big")) < len(self._parts):
            return self._parts[index]
        unknown = msgpack.ExtType(code, data)
        if code != REF_CODE or len(data) > REF_BYTES_MAX:
            return unknown
        try:
            fields = msgpack.unpackb(data, raw=False)
        except ValueError, TypeError, msgpack.UnpackException:
            return unknown
        if type(fields) is not list or [type(field) for field in fields] != [
            str,
            int,
            int,
            str,
            int,
        ]:
            return unknown
        host, port, node_uid, path, uid = fields
        if not (host and 0 <= port < 65_536 and is_path(path) and node_uid >= 0 and uid >= 0):
            return unknown
        return self._make_ref(NodeId(host, port, node_uid), path, uid)

    def _pack_special(self, value: object) -> object:
        if isinstance(value, ActorRef):
            node = value.node
            fields = [node.host, node.port, node.uid, value.path, value.uid]
            data = msgpack.packb(fields)
            if len(data) > PATH_MAX:
                check_path(value.path)
                if len(data) > REF_BYTES_MAX:
                    raise ValueError(f"a ref takes {len(data)} bytes; the limit is {REF_BYTES_MAX}")
            return msgpack.ExtType(REF_CODE, data)
        if isinstance(value, Large):
            if len(self.taken) >= PARTS_MAX:
                return value.data  # the receiver's part limit is reached, so send it inline
            self.taken.append(value.data)
            if len(self.taken) == 1:
                return _FIRST_PART
            return msgpack.ExtType(PART_CODE, (len(self.taken) - 1).to_bytes(4, "big"))
        raise TypeError(f"{type(value).__name__} is not serializable")


def unpackable(tag: str, error: Exception) -> MessageError:
    """Return the error for a message that msgpack rejects."""
    return MessageError(f"{tag}: cannot be encoded ({error})")


def _longest(value: object, levels: float = math.inf) -> int:
    """The length of the longest list or map in the first `levels` levels of a packed value."""
    longest = 0
    level: list[Any] = [value]
    while True:
        containers = {cls for cls in set(map(type, level)) if issubclass(cls, list | dict)}
        if not containers:
            return longest
        level = [item for item in level if type(item) in containers]
        longest = max(longest, max(map(len, level)))
        levels -= 1
        if levels <= 0:
            return longest
        level = list(chain.from_iterable(x.values() if isinstance(x, dict) else x for x in level))


def _too_many_items(envelope: Envelope) -> MessageError:
    lengths = [_longest(value) for value in envelope.body]
    where, cls = envelope.tag or "answer", message_class(envelope.tag)
    if cls is not None and len(fields := schema_of(cls).fields) == len(lengths):
        where += f", field {fields[lengths.index(max(lengths))][0].name}"
    return MessageError(
        f"{where}: a collection has {max(lengths)} items, and the limit is {ITEMS_MAX}; split it, "
        f"or send it as bytes"
    )


def envelope_of(raw: object) -> Envelope | None:
    """Validate a decoded value as a general-form envelope, or return None."""
    if type(raw) is not list or len(raw) < 8:
        return None
    kind, path, uid, sender, corr, tag, body, hops = raw[:8]
    if type(kind) is not int or type(uid) is not int or type(corr) is not int:
        return None
    if type(path) is not str or type(tag) is not str or type(body) is not list:
        return None
    known = _KINDS.get(kind)
    if known is None or not is_path(path) or uid < 0 or corr < 0:
        return None
    if type(hops) is not int or not 0 <= hops <= HOPS_MAX:
        return None
    if sender is not None and not isinstance(sender, ActorRef):
        return None
    # The generated constructor is a Python function, and costs as much as the checks above.
    return tuple.__new__(Envelope, (known, path, uid, sender, corr, tag, body, hops))


def printable(text: str) -> str:
    """Truncate an error text and replace lone surrogates, which msgpack cannot encode."""
    return text[:2_000].encode("utf-8", "replace").decode("utf-8")
