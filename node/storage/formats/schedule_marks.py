"""Mark a repeating reminder with the code that has set it.

The mark is an enum in the row's shape that no type refers to, so it costs no request and changes
with the row. That is part of the journal's format.
"""

import enum
import functools

import msgpack

from node.journal.store import Kind
from node.serialization.shape_format import SHAPE_BYTES_MAX
from node.serialization.shape_notes import split_note, with_note
from node.storage.formats.class_versions import stamps_in

_NAME = "tenure.setter"


class Setter(enum.IntEnum):
    """Which code has set a schedule. The numbers are stored."""

    UNKNOWN = 0
    """The row has no mark: it does not repeat, or an earlier release has written it."""
    HANDLER = 1
    START = 2
    FORMER_START = 3
    """`pre_start` has set it, and the latest start has neither set, read nor cancelled it."""


def _mark(setter: Setter) -> list[object]:
    return ["enum", _NAME, [[int(setter), []]]]


@functools.lru_cache(maxsize=1024)
def setter_of(kind: Kind) -> Setter:
    """Return the mark of a stored kind."""
    try:
        _, _, definitions = msgpack.unpackb(kind.shape)
        return next((each for each in Setter if _mark(each) in definitions), Setter.UNKNOWN)
    except ValueError, TypeError, RecursionError, msgpack.UnpackException:
        return Setter.UNKNOWN  # its reader reports that


@functools.lru_cache(maxsize=1024)
def with_setter(kind: Kind, setter: Setter) -> Kind:
    """Return a kind with this mark in place of any other. A shape without room stays as it is."""
    if (former := setter_of(kind)) is setter:
        return kind
    layout, note = split_note(kind.shape)
    version, root, definitions = msgpack.unpackb(layout)
    definitions = [each for each in definitions if each != _mark(former)]
    if setter is not Setter.UNKNOWN:
        # Readers expect the stamps and the note at the end.
        definitions.insert(len(definitions) - bool(stamps_in(layout)), _mark(setter))
    shape = msgpack.packb([version, root, definitions])
    shape = shape if note is None else with_note(shape, note)
    return Kind(kind.name, shape) if len(shape) <= SHAPE_BYTES_MAX else kind
