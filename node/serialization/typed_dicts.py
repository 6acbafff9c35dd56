"""The field kind of a `TypedDict`, which is packed as a map."""

import typing
from typing import Any

from node.errors import MessageError
from node.serialization.fields import DEPTH_MAX, Convert, FieldKind, too_deep, wrong

_QUALIFIERS = frozenset({"Required", "NotRequired", "ReadOnly"})


def is_typed_dict(cls: type) -> bool:
    """Return whether `cls` is a `TypedDict` of `typing` or of `typing_extensions`."""
    return issubclass(cls, dict) and hasattr(cls, "__required_keys__")


def check_no_extra_items(cls: Any, where: str) -> None:
    """Raise `MessageError` if a `TypedDict` allows keys that it does not declare."""
    if _has_extra_items(cls):
        raise MessageError(
            f"{where}: the extra_items of {cls.__name__} cannot be serialized; use a dict, or "
            f"remove extra_items"
        )


def _has_extra_items(cls: Any) -> bool:
    """A subclass inherits them, but its `__extra_items__` does not show that."""
    extra = getattr(cls, "__extra_items__", typing.NoExtraItems)
    if extra is not typing.NoExtraItems or getattr(cls, "__closed__", False):
        return extra not in (typing.NoExtraItems, typing.Never)
    bases = (typing.get_origin(each) or each for each in getattr(cls, "__orig_bases__", ()))
    return any(map(_has_extra_items, bases))


def unqualified(cls: Any, key: str, annotation: Any) -> tuple[Any, bool]:
    """Return a key's type, and whether the key is required.

    `__required_keys__` alone is wrong when annotations are postponed.
    """
    is_required = key in cls.__required_keys__
    while True:
        origin = typing.get_origin(annotation)
        name = getattr(origin, "_name", None)
        if origin is not typing.Annotated and name not in _QUALIFIERS:
            return annotation, is_required
        is_required = name == "Required" or (is_required and name != "NotRequired")
        annotation = typing.get_args(annotation)[0]


def without_qualifiers(annotation: Any) -> Any:
    """Return a key's type, with the notes of its `Annotated`."""
    origin, args = typing.get_origin(annotation), typing.get_args(annotation)
    if origin is typing.Annotated:
        return typing.Annotated[(without_qualifiers(args[0]), *args[1:])]
    is_qualifier = getattr(origin, "_name", None) in _QUALIFIERS
    return without_qualifiers(args[0]) if is_qualifier else annotation


def typed_dict_kind(
    name: str, kinds: dict[str, FieldKind], required: frozenset[str], where: str
) -> FieldKind:
    """Return the kind of a dict with these keys. `values` holds (key, is required) pairs."""

    def check_keys(value: object, depth: int) -> dict[str, Any]:
        if not isinstance(value, dict):
            wrong(where, name, value)
        if depth >= DEPTH_MAX:
            too_deep(where)
        if missing := required - value.keys():
            raise MessageError(f"{where}: the required key {min(missing)!r} of {name} is missing")
        if unknown := value.keys() - kinds.keys():
            raise MessageError(f"{where}: {name} has no key {min(map(repr, unknown))[:100]}")
        return value

    def check(value: object, depth: int) -> None:
        for key, item in check_keys(value, depth).items():
            kinds[key].check(item, depth + 1)

    def unpack(value: object, depth: int) -> dict[str, Any]:
        return {k: kinds[k].unpack(v, depth + 1) for k, v in check_keys(value, depth).items()}

    def packing(*, large: bool) -> Convert | None:
        packs = {key: pack for key, kind in kinds.items() if (pack := kind.packing(large=large))}
        if not packs:
            return None
        return lambda value, depth: {
            key: packs[key](item, depth + 1) if key in packs else item
            for key, item in value.items()
        }

    has_large = any(kind.pack_large for kind in kinds.values())
    return FieldKind(
        name,
        (dict,),
        (dict,),
        check,
        unpack,
        packing(large=False),
        pack_large=packing(large=True) if has_large else None,
        form="keys",
        parts=tuple(kinds.values()),
        values=tuple((key, key in required) for key in kinds),
    )
