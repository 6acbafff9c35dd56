"""Name what a new shape allows, and the classes of some earlier shapes could not read.

It follows the rules of `shape_reader`, with shapes in place of the reader's classes. An addition
counts only if every earlier shape lacks it, since most of them belong to code that has long gone.
"""

from collections.abc import Iterator, Sequence
from typing import Any

from node.serialization.models import FIELDS_SET
from node.serialization.shape_format import ANY, NAMED, WrittenType, wire_of

_SEQUENCES = ("list", "tuple", "set", "frozenset", "fixed")
_DICTS = ("map", "pairs", "keys")
_PLAIN_SCALARS = ("none", "bool", "int", "float", "str", "bytes")
_PYTHON_NAMES = {"none": "None", "any": "Any", "fixed": "tuple", **dict.fromkeys(_DICTS, "dict")}


def additions(
    new: WrittenType, olds: Sequence[WrittenType], path: str, *, is_strict: bool = True
) -> list[str]:
    """Describe each by its place under `path`. A reader that is not strict drops unknown fields."""
    return list(dict.fromkeys(_Comparison(is_strict).of_type(new, olds, path)))


class _Comparison:
    def __init__(self, is_strict: bool) -> None:
        self._is_strict = is_strict
        # A class may contain itself, so each is compared only at its first place.
        self._seen: set[frozenset[WrittenType]] = set()

    def of_type(self, new: Any, olds: Sequence[Any], path: str) -> Iterator[str]:
        known = [each for old in olds for each in _alternatives(old)]
        if any(getattr(each, "is_of_model", False) for each in known):
            return  # the earlier shape does not say what pydantic accepted here
        alternatives = _alternatives(new)
        for each in alternatives:
            if each.form in ("enum", "literal"):
                yield from _of_choices(each, known, path)
            elif not (same := _counterparts(each, alternatives, known)):
                name = getattr(each, "name", _PYTHON_NAMES.get(each.form, each.form))
                yield f"{path} as {name}"
            elif each.form == "class":
                yield from self._of_class(each, same, path)
            elif each.form in _DICTS:
                yield from self._of_dict(each, same, path)
            elif each.form in _SEQUENCES:
                yield from self._of_sequence(each, same, path)

    def _of_class(self, new: Any, olds: list[Any], path: str) -> Iterator[str]:
        if (compared := frozenset([new, *olds])) in self._seen:
            return
        self._seen.add(compared)
        earlier = [(new.former.get(name, name), of) for old in olds for name, of in _fields(old)]
        for name, part in _fields(new):
            if found := [of for its_name, of in earlier if its_name == name]:
                yield from self.of_type(part, found, f"{path}.{name}")
            elif self._is_strict:
                yield f"{path}.{name}"
        for name, _ in _fields(olds[0]) if self._is_strict else ():
            is_needed = all(name in old.field_names and name not in old.defaults for old in olds)
            if is_needed and new.former.get(name, name) not in new.field_names:
                yield f"{path} without {name} (which had no constant default)"

    def _of_dict(self, new: Any, olds: list[Any], path: str) -> Iterator[str]:
        open_ended = [old.parts or (ANY, ANY) for old in olds if old.form != "keys"]
        values = [value for _, value in open_ended]
        if new.form != "keys":
            yield from self.of_type(new.parts[0], [key for key, _ in open_ended], f"{path} key")
            yield from self.of_type(new.parts[1], values, f"{path}[*]")
            return
        for key, part in new.choices.items():
            typed = [old.choices[key] for old in olds if old.form == "keys" and key in old.choices]
            if typed or values:
                yield from self.of_type(part, typed + values, f"{path}.{key}")
            else:
                yield f"{path}.{key}"

    def _of_sequence(self, new: Any, olds: list[Any], path: str) -> Iterator[str]:
        for index, part in enumerate(new.parts):
            found = [(old.parts or [ANY])[index if old.form == "fixed" else 0] for old in olds]
            yield from self.of_type(part, found, f"{path}[{index if new.form == 'fixed' else '*'}]")


def _alternatives(written: Any) -> list[Any]:
    if written.form in ("union", "tagged"):
        members = dict.fromkeys(written.choices.values())
        return [each for member in members for each in _alternatives(member)]
    if (inner := getattr(written, "inner", None)) is None:
        return [written]
    return _alternatives(inner) if written.is_plain else list(inner.parts)


def _fields(written: Any) -> list[tuple[str, Any]]:
    fields = zip(written.field_names, written.parts, strict=True)
    return [(name, part) for name, part in fields if name != FIELDS_SET]


def _counterparts(new: Any, alternatives: list[Any], known: list[Any]) -> list[Any]:
    """Return the earlier types that would receive a value of one of the new alternatives."""
    if new.form != "class":
        return [old for old in known if _holds(old, new)]
    olds = [old for old in known if old.form == "class"]
    classes = [each for each in alternatives if each.form == "class"]
    # The reader also accepts a class without a wire name that was only renamed.
    renamed = [
        old
        for old in olds
        if not (old.tag and new.tag)
        and not any(_is_same_class(old, each) for each in classes)
        and (len(classes) == 1 or {*new.field_names} <= {*old.field_names})
    ]
    return [old for old in olds if _is_same_class(old, new)] or renamed


def _is_same_class(old: Any, new: Any) -> bool:
    return bool(old.tag == new.tag if old.tag and new.tag else old.name == new.name)


def _holds(old: WrittenType, new: WrittenType) -> bool:
    if old.form == "any":
        return new.form in ("any", *_PLAIN_SCALARS, *_SEQUENCES, *_DICTS)
    if old.form == "fixed":
        return new.form == "fixed" and len(new.parts) == len(old.parts)
    if old.form in _SEQUENCES:
        return new.form in _SEQUENCES
    if old.form in ("map", "pairs"):
        return new.form in _DICTS
    return old.form == new.form or (old.form == "float" and new.form == "int")


def _of_choices(new: Any, known: list[Any], path: str) -> Iterator[str]:
    earlier = {name for old in known for _, names in _choices(old) for name in names}
    plain = [old for old in known if old.form in NAMED]
    is_by_name = new.form == "enum" and any(old.form == "enum" for old in known)
    for value, names in _choices(new):
        is_plain = any(old.form == "any" or wire_of(value) in old.wires for old in plain)
        if earlier.isdisjoint(names) and (is_by_name or not (is_plain or repr(value) in earlier)):
            yield f"{path} = {names[0]}"


def _choices(written: Any) -> list[tuple[object, list[str]]]:
    """Return each packed value of an enum or a literal, with its spellings in Python."""
    if written.form == "enum":
        return list(written.choices.items())
    if written.form == "literal":
        return [
            (value, of.choices[value] if of.form == "enum" else [repr(value)])
            for (_, value), of in written.choices.items()
        ]
    return []
