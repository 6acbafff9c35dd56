"""The texts that `repr` gave for an annotation before Python 3.14, whose checksums are stored.

A union was then printed with `|`, `typing.Optional` or `typing.Union`, depending on how it was
written. Python no longer keeps that difference, so each combination is possible.
"""

from __future__ import annotations

from annotationlib import type_repr
from types import NoneType
from typing import Union, get_args, get_origin

SPELLINGS_MAX = 4096  # each union in an annotation doubles their number


def spellings_of(annotation: object) -> list[str]:
    """Return today's text of an annotation, followed by its earlier ones."""
    texts, args = [type_repr(annotation)], get_args(annotation)
    if get_origin(annotation) is Union:
        others = [each for each in args if each is not NoneType]
        if len(others) == 1:
            texts.append(f"typing.Optional[{type_repr(others[0])}]")
        else:
            texts.append(f"typing.Union[{', '.join(map(type_repr, args))}]")
    for each in args:
        current, *earlier = spellings_of(each)
        texts += [text.replace(current, other) for other in earlier for text in texts]
        del texts[SPELLINGS_MAX:]
    return texts
