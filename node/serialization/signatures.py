"""Read signatures and annotations without failing on a name that is not defined yet.

Reading an annotation evaluates it. Such a name then becomes a `ForwardRef`, which is resolved
later, like a string under `from __future__ import annotations`.
"""

import inspect
from annotationlib import Format
from collections.abc import Callable
from typing import Any


def signature_of(function: Callable[..., Any], *, follow_wrapped: bool = True) -> inspect.Signature:
    """Like `inspect.signature`."""
    return inspect.signature(
        function, follow_wrapped=follow_wrapped, annotation_format=Format.FORWARDREF
    )


def own_annotations(owner: Any) -> dict[str, Any]:
    """Like `inspect.get_annotations`: those of a function, or a class's own."""
    return inspect.get_annotations(owner, format=Format.FORWARDREF)
