"""Pass rows to and from PostgreSQL procedures, with little work per row in Python.

Parameters cannot be arrays of numbers or bytes (see
`lease.connections.postgresql_schema.Procedure`). A table is therefore sent as the text of a
two-dimensional bigint array, one inner array per column. A bytes column is two such arrays, offsets
and lengths into a `blob` parameter that all tables share.

A reply is a sequence of MessagePack values that SQL concatenates and the C extension decodes.
"""

import functools
from collections.abc import Sequence
from itertools import accumulate
from typing import Any

import msgpack

from node.journal.rows import Row


def pack_tables(*tables: Sequence[Row]) -> list[str | bytes | None]:
    """Return one argument per table, None for an empty one, followed by the blob."""
    arguments: list[str | bytes | None] = []
    parts: list[bytes] = []
    offset = 1
    for table in tables:
        if not table:
            arguments.append(None)
            continue
        if len(table) == 1:  # transposing it would be most of a lone commit's packing
            numbers: list[int] = []
            for value in table[0]:
                if isinstance(value, bytes):
                    numbers += (offset, len(value))
                    offset += len(value)
                    parts.append(value)
                else:
                    numbers.append(value)
            arguments.append(_form_of_row(len(numbers)) % tuple(numbers))
            continue
        columns: list[Sequence[int]] = []
        for column in zip(*table, strict=True):
            if isinstance(column[0], bytes):
                lengths = list(map(len, column))
                offsets = list(accumulate(lengths, initial=offset))
                offset = offsets.pop()
                columns += (offsets, lengths)
                parts += column
            else:
                columns.append(column)
        form = b"{%b%%d}" % (b"%d," * (len(table) - 1))
        text = b",".join([form % tuple(column) for column in columns])
        arguments.append(f"{{{text.decode()}}}")
    arguments.append(b"".join(parts))
    return arguments


@functools.cache
def _form_of_row(width: int) -> str:
    return "{" + ",".join(["{%d}"] * width) + "}"


def unpack_reply(reply: bytes | None) -> list[Any]:
    """Decode the values of a reply. Arrays become tuples."""
    if not reply:
        return []
    if len(reply) == 1:  # the reply to a check, which is not worth the memory of an `Unpacker`
        return [msgpack.unpackb(reply, use_list=False)]
    unpacker = msgpack.Unpacker(use_list=False, max_buffer_size=len(reply), read_size=len(reply))
    unpacker.feed(reply)
    return list(unpacker)


def sql_table(array: str, columns: str) -> str:
    """Return a subquery over a packed table. In `columns`, `*` marks the names of bytes columns.

    The subquery has the extra column `place`, which numbers its rows.
    """
    source = f"generate_series(1, array_length({array}, 2)) place"
    return f"(SELECT place, {_select_list(array, columns, 'place')} FROM {source})"


def sql_only_row(array: str, columns: str) -> str:
    """As `sql_table`, for a table of one row. The server has no scan to start and no join."""
    return f"(SELECT {_select_list(array, columns, '1')})"


def _select_list(array: str, columns: str, place: str) -> str:
    selected, at = [], 1
    for column in columns.split():
        if column.startswith("*"):
            offset, length = f"{array}[{at}][{place}]::int", f"{array}[{at + 1}][{place}]::int"
            selected.append(f"substr(blob, {offset}, {length}) AS {column[1:]}")
            at += 2
        else:
            selected.append(f"{array}[{at}][{place}] AS {column}")
            at += 1
    return ", ".join(selected)


def sql_row(columns: str) -> str:
    """Return an expression that packs up to 15 columns as an array. It is NULL if any column is."""
    names = columns.split()
    parts, header = [], f"{0x90 + len(names):02x}"
    for name in names:
        if name.startswith("*"):
            name = name[1:]
            parts.append(f"decode('{header}c6', 'hex') || int4send(length({name})) || {name}")
        else:
            parts.append(f"decode('{header}d3', 'hex') || int8send({name})")
        header = ""
    return " || ".join(parts)


def sql_rows(columns: str) -> str:
    """Return an aggregate that packs each row as a value of its own."""
    return f"string_agg({sql_row(columns)}, '')"


def sql_list(columns: str, only: str = "true") -> str:
    """Return an aggregate that packs all rows as one array. It is valid if all satisfy `only`."""
    packed = f"{sql_rows(columns)} FILTER (WHERE {only})"
    return f"decode('dd', 'hex') || int4send(count(*)::int) || coalesce({packed}, '')"


def sql_or_nil(packed: str) -> str:
    """Return an expression that replaces NULL with a packed None."""
    return f"coalesce({packed}, decode('c0', 'hex'))"
