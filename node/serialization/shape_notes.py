"""Attach opaque bytes to a stored shape, without changing the types that it describes.

The note is a last definition that no type refers to: an enum without a name, whose only value is
the note.
"""

import functools

import msgpack

# This packer calls no Python code, so threads can share it.
_pack = msgpack.Packer().pack


@functools.lru_cache(maxsize=256)  # the calls of a method with automatic keys have the same note
def with_note(shape: bytes, note: bytes) -> bytes:
    """Return the shape with a note."""
    return b"".join((_before_note(shape), _pack(note), b"\x90"))


@functools.lru_cache(maxsize=1024)
def _before_note(shape: bytes) -> bytes:
    version, root, definitions = msgpack.unpackb(shape)
    data: bytes = msgpack.packb([version, root, [*definitions, ["enum", "", [[None, []]]]]])
    return data.removesuffix(b"\xc0\x90")  # None and []


def split_note(data: bytes) -> tuple[bytes, bytes | None]:
    """Reverse `with_note`. Data without a note, even if it is invalid, is returned as it is."""
    try:
        parsed = msgpack.unpackb(data)
    except ValueError, TypeError, RecursionError, msgpack.UnpackException:
        return data, None
    match parsed:
        case [version, root, [*definitions, ["enum", "", [[bytes(note), []]]]]]:
            return msgpack.packb([version, root, definitions]), note
    return data, None
