"""Mark a stored state that repeats the one before it in another form.

The mark counts the rewrites since the entity's last change, so it identifies that change without a
kind for each sequence number. It is an enum in the shape that no type refers to. That is part
of the journal's format.
"""

import functools

import msgpack

from node.journal.store import Kind
from node.serialization.shape_format import SHAPE_BYTES_MAX
from node.serialization.shape_notes import split_note, with_note

_NAME = "tenure.rewrites"


@functools.lru_cache(maxsize=1024)
def as_rewrite(kind: Kind, replaced: Kind) -> Kind:
    """Return `kind` for a state that repeats a stored one of the kind `replaced`."""
    layout, note = split_note(kind.shape)
    version, root, definitions = msgpack.unpackb(layout)
    mark = ["enum", _NAME, [[split_mark(replaced)[1] + 1, []]]]
    shape = _joined([version, root, [*definitions, mark]], note)
    return Kind(kind.name, shape) if len(shape) <= SHAPE_BYTES_MAX else kind


@functools.lru_cache(maxsize=1024)
def split_mark(kind: Kind) -> tuple[Kind, int]:
    """Return a kind without its mark, and the count in that mark or 0."""
    layout, note = split_note(kind.shape)
    try:
        parsed = msgpack.unpackb(layout)
    except ValueError, TypeError, RecursionError, msgpack.UnpackException:
        return kind, 0  # its reader reports that
    match parsed:
        case [version, root, [*definitions, ["enum", name, [[int(count), []]]]]] if name == _NAME:
            return Kind(kind.name, _joined([version, root, definitions], note)), count
    return kind, 0


@functools.lru_cache(maxsize=1024)
def is_same_form(stored: Kind, kind: Kind) -> bool:
    """Return whether a stored kind is `kind`, apart from its mark and the order within its note.

    The note has the defaults, and each process orders a set among them in its own way.
    """
    name, shape = split_mark(stored)[0]
    has_layout = name == kind.name and split_note(shape)[0] == split_note(kind.shape)[0]
    return has_layout and sorted(shape) == sorted(kind.shape)


def _joined(parsed: list[object], note: bytes | None) -> bytes:
    layout: bytes = msgpack.packb(parsed)
    return layout if note is None else with_note(layout, note)
