"""The text of a user's function, by which a later process notices that it was changed."""

import inspect
from collections.abc import Callable


def source_text(function: Callable[..., object]) -> str | None:
    """Return None if it has none. Call it at startup, because a deploy may replace the file."""
    try:
        # All code from `eval` and `exec` shares this file name. Any text that is cached under it
        # belongs to other code, and does not change with the function.
        if inspect.getfile(inspect.unwrap(function)) == "<string>":
            return None
        return inspect.getsource(function)
    except Exception:  # noqa: BLE001 - a loader or a replaced file can cause any error
        return None
