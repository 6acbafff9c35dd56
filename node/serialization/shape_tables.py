"""Number the shapes of one connection, so that each is sent only once.

A number is never reused, because a message that waits behind a large one may leave long after it
was encoded. Once a table is full, further shapes are sent inline with each message and the receiver
does not keep them. Both tables end with their connection.
"""

from node.errors import MessageError
from node.serialization.shapes import Shape

SHAPES_MAX = 4096
TABLE_BYTES_MAX = 2 * 1024 * 1024
# A chunk fits the smallest frame that a member can be configured with.
CHUNK_BYTES_MAX = 32 * 1024


class SentShapes:
    """The sender's table. `numbers` maps each shape that the peer has been sent to its number."""

    __slots__ = ("_bytes", "numbers")

    def __init__(self) -> None:
        self.numbers: dict[bytes, int] = {}
        self._bytes = 0

    def add(self, shape: bytes) -> list[tuple[int, bytes, bool]]:
        """Number a new shape and return the chunks to send, as (number, chunk, is_last).

        Returns no chunks if the table is full.
        """
        size = len(shape)
        if len(self.numbers) >= SHAPES_MAX or self._bytes + size > TABLE_BYTES_MAX:
            return []
        self._bytes += size
        number = len(self.numbers)
        self.numbers[shape] = number
        return [
            (number, shape[start : start + CHUNK_BYTES_MAX], start + CHUNK_BYTES_MAX >= size)
            for start in range(0, size, CHUNK_BYTES_MAX)
        ]


class ReceivedShapes:
    """The receiver's table. It enforces the same limits as the sender's."""

    __slots__ = ("_bytes", "_partial", "_shapes")

    def __init__(self) -> None:
        self._shapes: dict[int, Shape] = {}
        self._partial: dict[int, bytearray] = {}
        self._bytes = 0

    def add(self, number: object, chunk: object, *, is_last: bool) -> None:
        """Store a chunk. Raises `MessageError` if it is invalid or exceeds a limit."""
        if type(number) is not int or not 0 <= number < SHAPES_MAX or type(chunk) is not bytes:
            raise MessageError(f"a shape definition needs bytes and a number below {SHAPES_MAX}")
        if number in self._shapes:
            raise MessageError(f"shape {number} is already defined")
        if self._bytes + len(chunk) > TABLE_BYTES_MAX:
            raise MessageError(f"the shapes of this connection exceed {TABLE_BYTES_MAX} bytes")
        self._bytes += len(chunk)
        self._partial.setdefault(number, bytearray()).extend(chunk)
        if is_last:
            self._shapes[number] = Shape(bytes(self._partial.pop(number)))

    def get(self, reference: object) -> Shape | None:
        """Resolve the shape field of an envelope: a number or an inline shape; otherwise None.

        An undefined number gives a shape that refuses every value.
        """
        if type(reference) is int:
            return self._shapes.get(reference, _UNDEFINED)
        return Shape(reference) if type(reference) is bytes else None

    def require(self, reference: object) -> Shape:
        """Like `get`, for a message. One without a shape is never read by position."""
        shape = self.get(reference)
        return _UNDEFINED if shape is None else shape


_UNDEFINED = Shape(b"")
