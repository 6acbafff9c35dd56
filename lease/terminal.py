"""Keep text from controlling a terminal, and from forging a line of output or of a log.

Ids, keys and the texts of exceptions may contain anything that a user has typed. Every command and
text log passes them through this module. JSON needs none of it, because `json.dumps` writes only
printable ASCII.
"""

import sys
from collections.abc import Iterator
from traceback import TracebackException

_INDENT = "  "


def printable(text: str) -> str:
    """Escape line breaks and other control characters, such as those that reverse text."""
    if text.isprintable():
        return text
    return "".join(each if each.isprintable() else ascii(each)[1:-1] for each in text)


def printable_lines(text: str) -> str:
    """Like `printable`, for text whose line feeds and tabs are its layout."""
    return "\n".join(printable(line.expandtabs()) for line in text.split("\n"))


def printable_traceback(report: TracebackException) -> str:
    """Format a traceback. Further lines of an exception's text are indented, and so are notes."""
    chain = [report]
    for each in chain:  # grows while it is read
        chain.extend(filter(None, (each.__cause__, each.__context__)))
        if isinstance(notes := each.__notes__, list | tuple):
            each.__notes__ = [_indented(note) if isinstance(note, str) else note for note in notes]
    return printable_lines("\n".join(_lines_of(report)))


def _indented(text: str) -> str:
    return _INDENT + text.replace("\n", f"\n{_INDENT}")


def _lines_of(report: TracebackException) -> Iterator[str]:
    for part in report.format():
        first, *others = part.removesuffix("\n").split("\n")
        yield first
        for line in others:
            # Only Python's sentence between two exceptions starts with an empty line.
            yield line if not first or line.startswith(" ") else _INDENT + line


def show(line: str, *, flush: bool = False) -> None:
    """Print one line of a command's output."""
    print(printable(line), flush=flush)


def note(text: str) -> None:
    """Print a remark or an error on stderr, as one line."""
    print(printable(f"tenure: {text}"), file=sys.stderr, flush=True)
