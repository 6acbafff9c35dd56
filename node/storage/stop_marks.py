"""The id of a handler's stop in the text of a failure. Other members parse it.

That text reaches the stored work that is held up, through any chain of callers. So no member needs
to know where the handler runs. `node.persistence.instance.stops` writes it.
"""

import re

_MARK = re.compile(r"\[stop ([0-9a-f]{12})\]")


def mark_of(stop: str) -> str:
    """Return the text that names a stop."""
    return f"[stop {stop}]"


def stop_in(error: str) -> str:
    """Return the id of the stop that the text of a failure names, or else an empty string."""
    found = _MARK.search(error)
    return "" if found is None else found[1]
