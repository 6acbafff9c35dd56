"""The texts that `repr` gave for an annotation on earlier Pythons, whose checksums are stored.

A union was printed with `|`, `typing.Optional` or `typing.Union`, depending on how it was written.
Python no longer keeps that difference, so each combination is possible. An alias had no module.
"""

from annotationlib import type_repr
from collections.abc import Iterator
from itertools import islice, product
from types import NoneType
from typing import Any, Union, get_args, get_origin

SPELLINGS_MAX = 4096  # each union in an annotation doubles their number


def spellings_of(annotation: object) -> list[str]:
    """Return the texts that an annotation may have had."""
    return list(islice(_spellings(annotation), SPELLINGS_MAX))


def _spellings(annotation: object) -> Iterator[str]:
    if get_origin(annotation) is Union:
        yield from _of_union(get_args(annotation))
    elif get_args(annotation):
        yield from map("".join, product(*_pieces(annotation)))
    else:
        yield type_repr(annotation)


def _of_union(members: tuple[object, ...]) -> Iterator[str]:
    for texts in product(*map(spellings_of, members)):
        if len(members) == 2 and NoneType in members:
            yield f"typing.Optional[{texts[members[0] is NoneType]}]"
        else:
            yield f"typing.Union[{', '.join(texts)}]"
        yield " | ".join("None" if text == "NoneType" else text for text in texts)


def _pieces(generic: object) -> Iterator[list[str]]:
    """Split today's text at the arguments, and yield the choices for each piece."""
    name, bracket, rest = type_repr(generic).partition("[")
    origin = get_origin(generic)
    yield [(type_repr(origin) if _is_alias(origin) else name) + bracket]
    for part in get_args(generic):
        for each in part if isinstance(part, list) else [part]:  # the parameters of a callable
            before, found, after = rest.partition(_text_within(rest, each))
            if found:
                yield [before]
                yield spellings_of(each)
                rest = after
    yield [rest]


def _text_within(text: str, argument: Any) -> str:
    """Built-in generics print an alias with its module, and those of `typing` without."""
    if _is_alias(argument) and (full := f"{argument.__module__}.{argument.__name__}") in text:
        return full
    return type_repr(argument)


def _is_alias(annotation: object) -> bool:
    return type(annotation).__name__ == "TypeAliasType"  # of `typing` or `typing_extensions`
