"""The field kind of a union."""

from dataclasses import replace
from typing import Any, NoReturn

import msgpack

from node.errors import MessageError
from node.serialization.fields import (
    LARGE_BYTES_MIN,
    Convert,
    FieldKind,
    wrong,
)


def union_kind(kinds: list[FieldKind], where: str) -> FieldKind:
    """The kind of a union. The member is selected by the type of the value.

    If several members are lists on the wire, each is packed as `[tag, list]`. Raises `MessageError`
    if two members are indistinguishable on the wire.
    """
    lists = [kind for kind in kinds if list in kind.wires]
    if len(lists) > 1:
        kinds = [*(kind for kind in kinds if kind not in lists), _tagged(lists, where)]
    by_type, by_wire = _member_tables(kinds, where)
    names = " | ".join(kind.name for kind in kinds)

    def find(value: object) -> FieldKind:
        return _by_type(by_type, value) or wrong(where, names, value)

    def check(value: object, depth: int) -> None:
        find(value).check(value, depth)

    def pack(value: object, depth: int) -> object:
        pack_member = find(value).pack
        return value if pack_member is None else pack_member(value, depth)

    def pack_large(value: object, depth: int) -> object:
        pack_member = find(value).packing(large=True)
        return value if pack_member is None else pack_member(value, depth)

    def unpack(value: Any, depth: int) -> object:
        if type(value) is msgpack.ExtType:
            kind = by_wire.get(value.code)
        else:
            kind = _by_type(by_wire, value)
        if kind is None:
            wrong(where, names, value)
        return kind.unpack(value, depth)

    needs_packing = any(kind.pack is not None for kind in kinds)
    may_be_large = any(kind.pack_large is not None for kind in kinds)
    return FieldKind(
        names,
        tuple(by_type),
        tuple(by_wire),
        check,
        unpack,
        pack if needs_packing else None,
        inline=_inline_check(kinds),
        pack_large=pack_large if may_be_large else None,
        inline_large=None if needs_packing else _inline_large(kinds),
        form="union",
        parts=tuple(kinds),
    )


def _member_tables(
    kinds: list[FieldKind], where: str
) -> tuple[dict[type, FieldKind], dict[type | int, FieldKind]]:
    """Return the member for each type of value in memory, and for each type on the wire."""
    by_type: dict[type, FieldKind] = {}
    by_wire: dict[type | int, FieldKind] = {}
    for kind in kinds:
        for wire in kind.wires:
            other = by_wire.setdefault(wire, kind)
            if other is not kind:
                _ambiguous(where, other, kind)
        by_type.update(dict.fromkeys(kind.types, kind))
    if float in by_type and int not in by_type:
        # An int must be packed as a float where it would otherwise be read as an enum member.
        pack_int = (lambda value, _: float(value)) if int in by_wire else None
        by_type[int] = replace(by_type[float], pack=pack_int)
    if float in by_wire:
        by_wire.setdefault(int, by_wire[float])
    return by_type, by_wire


def _inline_check(kinds: list[FieldKind]) -> str | None:
    """The expression may cover only some members. The union's functions handle the rest."""
    return " or ".join(f"({kind.inline})" for kind in kinds if kind.inline is not None) or None


def _inline_large(kinds: list[FieldKind]) -> str | None:
    """There is an expression only if `bytes` is the one member that can be large."""
    if [kind.types for kind in kinds if kind.pack_large is not None] != [(bytes,)]:
        return None
    return f"x if type({{v}}) is not bytes or len(x) < {LARGE_BYTES_MIN} else Large(x)"


def _by_type(table: dict[Any, FieldKind], value: object) -> FieldKind | None:
    for cls in type(value).__mro__:
        kind = table.get(cls)
        if kind is not None and (cls is type(value) or type(value) is not bool):
            return kind
    return None


def _ambiguous(where: str, one: FieldKind, other: FieldKind) -> NoReturn:
    raise MessageError(
        f"{where}: {one.name} and {other.name} are indistinguishable when serialized; wrap one of "
        f"them in a @message class"
    )


def _tagged(kinds: list[FieldKind], where: str) -> FieldKind:
    """Combine the list-valued members of a union as `[tag, list]`."""
    by_tag: dict[str, FieldKind] = {}
    by_type: dict[type, FieldKind] = {}
    for kind in kinds:
        if kind.tag is None:
            raise MessageError(
                f"{where}: in a union of several classes or collections, each class needs a wire "
                f"name; decorate {kind.name} with @message"
            )
        other = by_tag.setdefault(kind.tag, kind)
        if other is not kind:
            _ambiguous(where, other, kind)
        by_type.update(dict.fromkeys(kind.types, kind))
    names = " | ".join(kind.name for kind in kinds)

    def find(value: object) -> FieldKind:
        return _by_type(by_type, value) or wrong(where, names, value)

    def check(value: object, depth: int) -> None:
        find(value).check(value, depth)

    def packing(*, large: bool) -> Convert:
        def pack(value: object, depth: int) -> list[Any]:
            kind = find(value)
            pack_list = kind.packing(large=large)
            return [kind.tag, value if pack_list is None else pack_list(value, depth)]

        return pack

    def unpack(value: object, depth: int) -> object:
        if type(value) is not list or len(value) != 2 or type(value[0]) is not str:
            wrong(where, names, value)
        kind = by_tag.get(value[0])
        if kind is None:
            raise MessageError(f"{where}: expected {names}, got {value[0][:100]!r}")
        return kind.unpack(value[1], depth)

    return FieldKind(
        names,
        tuple(by_type),
        (list,),
        check,
        unpack,
        packing(large=False),
        pack_large=packing(large=True) if any(kind.pack_large for kind in kinds) else None,
        form="tagged",
        parts=tuple(kinds),
    )
