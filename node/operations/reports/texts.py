"""Texts in reports and responses, which have to fit a frame and are shown without the token."""

import re
from typing import Any

TEXT_MAX = 300
PATH_MAX = 1_000  # the path of any entity fits, so that it can be inspected

# `Class: text` and `Class(text)`. A name in lower case is a plain word unless it starts a clause.
_QUOTE = re.compile(r"(?:\b(?=_*[A-Z])|^|(?<=[:;,] )|(?<=\()|(?<=raised ))(\w+)(?=: |\()")
_LAST_FAILURE = re.compile(r"last: (\w+): ")  # names a class that this process may not have
_IDENTIFIERS = frozenset(
    {"actors", "awaits", "id", "key", "last", "name", "names", "next", "path", "paths", "recipient"}
    | {"advice"}  # a warning about code, which quotes no data
)


def short(text: str, limit: int = TEXT_MAX) -> str:
    """Shorten a text, and replace the lone surrogates that the wire format rejects."""
    kept = text if len(text) <= limit else text[: limit - 1] + "…"
    return kept.encode(errors="replace").decode()


def error_class(described: str) -> str:
    """Reduce `Class: text` to the class, because the text may contain the application's data."""
    return short(described.partition(": ")[0])


def unquoted(explanation: str) -> str:
    """End an explanation at the first exception class whose text it quotes.

    The runtime quotes an exception only after the name of its class. Nothing marks the end of the
    text, so all that follows is left out.
    """
    classes = None
    for match in _QUOTE.finditer(explanation):
        name = match[1]
        if classes is None:
            classes = _exception_classes().union(_LAST_FAILURE.findall(explanation))
        if name in classes or name.endswith(("Error", "Exception")):
            kept = explanation[: match.end()]
            return kept + ")" * (kept.count("(") - kept.count(")"))
    return explanation


def unquoted_document(document: Any) -> Any:
    """Apply `unquoted` to every string of a JSON document, other than ids and paths."""
    if isinstance(document, dict):
        return {
            key: value if key in _IDENTIFIERS and _is_text(value) else unquoted_document(value)
            for key, value in document.items()
        }
    if isinstance(document, list | tuple):
        return [unquoted_document(each) for each in document]
    return unquoted(document) if isinstance(document, str) else document


def _is_text(value: object) -> bool:
    return all(isinstance(each, str) for each in (value if isinstance(value, list) else [value]))


def _exception_classes() -> set[str]:
    classes: list[type] = [BaseException]
    for cls in classes:  # grows while it is read
        classes.extend(type.__subclasses__(cls))
    return {cls.__name__ for cls in classes}
