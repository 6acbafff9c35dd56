"""Split large messages into chunks (`Piece`) and reassemble them.

A large message is an envelope and the `bytes` objects (`parts`) that it refers to. The sender
neither copies nor packs the parts, and the receiver copies each byte once. A chunk ends at the end
of a part or after `PIECE_BYTES_MAX` bytes.

Each chunk is the second part of a ZeroMQ message. The first part is a frame head followed by
msgpack: `[number, lengths, envelope]` for the first chunk and `[number]` for the others. A large
envelope is sent as the first of the `lengths`, and `envelope` is then None. A message of one chunk
has the number 0.
"""

from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

import msgpack

PIECE_BYTES_MAX = 256 * 1024
PARTS_MAX = 256
OPEN_MAX = 4  # unfinished messages of one connection

Buffer = bytes | memoryview


class StreamError(Exception):
    """An invalid chunk. Its message is discarded."""


class Piece(NamedTuple):
    """One chunk. `header` follows the frame head, and `data` is the second message part."""

    header: bytes
    data: Buffer
    is_last: bool


class Whole(NamedTuple):
    """A reassembled message."""

    envelope: bytes
    parts: tuple[bytes, ...]


def only_piece(envelope: bytes, data: bytes) -> Piece | None:
    """Return a message with one part as a single chunk, or None if it has to be split."""
    size = len(data)
    if size > PIECE_BYTES_MAX or len(envelope) > PIECE_BYTES_MAX:
        return None
    header: bytes = msgpack.packb((0, (size,), envelope))
    return Piece(header, data, is_last=True)


def pieces(number: int, envelope: bytes, parts: Sequence[bytes]) -> Iterator[Piece]:
    """Yield the chunks of a message. `number` identifies it within its connection."""
    small: bytes | None = envelope
    sections: tuple[bytes, ...] = tuple(parts)
    if not parts or len(envelope) > PIECE_BYTES_MAX:
        small, sections = None, (envelope, *parts)
    header: bytes = msgpack.packb([number, [len(section) for section in sections], small])
    later: bytes = msgpack.packb([number])
    for index, section in enumerate(sections):
        size = len(section)
        if size <= PIECE_BYTES_MAX:
            yield Piece(header, section, is_last=index == len(sections) - 1)
            header = later
            continue
        view = memoryview(section)
        for start in range(0, size, PIECE_BYTES_MAX):
            end = min(start + PIECE_BYTES_MAX, size)
            is_last = end == size and index == len(sections) - 1
            yield Piece(header, view[start:end], is_last)
            header = later


class _Unfinished:
    __slots__ = ("envelope", "held", "lengths", "missing", "sections")

    def __init__(self, lengths: list[int], envelope: bytes | None) -> None:
        self.lengths = lengths
        self.envelope = envelope
        self.sections: list[bytes] = []
        self.held: list[Buffer] = []  # chunks of the current section
        self.missing = lengths[0]  # its remaining bytes


class Streams:
    """The incomplete messages of one connection: at most `OPEN_MAX`, of `bytes_max` each."""

    __slots__ = ("_bytes_max", "_open")

    def __init__(self, bytes_max: int) -> None:
        self._bytes_max = bytes_max
        self._open: dict[int, _Unfinished] = {}

    def __len__(self) -> int:
        return len(self._open)

    def add(self, header: Buffer, data: Buffer) -> Whole | None:
        """Add a chunk, and return the message if it is complete. Raises `StreamError`."""
        fields = _fields(header)
        size = len(data)
        if len(fields) >= 3 and fields[0] == 0 and fields[1] == [size]:
            envelope = fields[2]
            if type(envelope) is bytes and 0 < size <= PIECE_BYTES_MAX:
                return Whole(envelope, (bytes(data),))
        number, unfinished = self._find(fields)
        if not 0 < size <= min(unfinished.missing, PIECE_BYTES_MAX):
            self._open.pop(number, None)
            raise StreamError(f"a chunk of {size} bytes, with {unfinished.missing} remaining")
        unfinished.missing -= size
        if unfinished.missing:
            unfinished.held.append(data)
            return None
        sections = unfinished.sections
        if unfinished.held:
            unfinished.held.append(data)
            sections.append(b"".join(unfinished.held))
            unfinished.held = []
        else:
            sections.append(bytes(data))
        if len(sections) < len(unfinished.lengths):
            unfinished.missing = unfinished.lengths[len(sections)]
            return None
        self._open.pop(number, None)
        if unfinished.envelope is None:
            return Whole(sections[0], tuple(sections[1:]))
        return Whole(unfinished.envelope, tuple(sections))

    def _find(self, fields: list[Any]) -> tuple[int, _Unfinished]:
        number: int = fields[0]
        known = self._open.get(number)
        if len(fields) == 1:
            if known is None:
                raise StreamError(f"message {number} was never started or has been discarded")
            return number, known
        if known is not None or len(self._open) >= OPEN_MAX:
            self._open.pop(number, None)
            raise StreamError(f"message {number} begins while {len(self._open)} are unfinished")
        unfinished = _Unfinished(*self._parse_first(fields))
        self._open[number] = unfinished
        return number, unfinished

    def _parse_first(self, fields: list[Any]) -> tuple[list[int], bytes | None]:
        lengths, envelope = fields[1:3] if len(fields) >= 3 else (None, None)
        if type(lengths) is not list or not 0 < len(lengths) <= PARTS_MAX + 1:
            raise StreamError("invalid list of lengths")
        if any(type(length) is not int or length <= 0 for length in lengths):
            raise StreamError("a length is not a positive integer")
        if sum(lengths) > self._bytes_max:
            raise StreamError(f"{sum(lengths)} bytes, and the limit is {self._bytes_max}")
        if envelope is not None and type(envelope) is not bytes:
            raise StreamError("the envelope is not bytes")
        return lengths, envelope


def _fields(header: Buffer) -> list[Any]:
    try:
        fields = msgpack.unpackb(header, max_array_len=PARTS_MAX + 1)
    except (ValueError, TypeError, msgpack.UnpackException, RecursionError) as error:
        raise StreamError(f"the header is not msgpack: {type(error).__name__}") from None
    if type(fields) is not list or not fields or type(fields[0]) is not int:
        raise StreamError("the header is not a list that begins with a number")
    return fields
