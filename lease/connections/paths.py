"""Interpret the paths in settings and store URLs."""

import logging
import os

logger = logging.getLogger(__name__)


def expand_home(path: str) -> str:
    """Expand a leading `~`. Raises ValueError if the home directory is unknown.

    Release 0.1 took `~` for a directory of that name. Data that it stored there stays in use.
    """
    if not path.startswith("~"):
        return path
    if os.path.lexists(path):
        literal = os.path.abspath(path)
        logger.warning(
            "using existing data in a directory named ~, not in the home directory; to change "
            "that, stop all members and move it",
            extra={"path": literal},
        )
        return literal
    expanded = os.path.expanduser(path)
    if expanded.startswith("~/") or expanded == "~":
        raise ValueError(f"{path!r} starts with ~, but this user has no home: use an absolute path")
    return expanded


def exists(path: os.PathLike[str]) -> bool:
    """Raises `OSError` if that is unknown, whereas `Path.exists` returns False."""
    try:
        os.stat(path)
    except FileNotFoundError, NotADirectoryError:
        return False
    return True
