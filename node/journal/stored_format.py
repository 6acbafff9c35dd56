"""What the format number and the id that a journal stores mean."""

import re
import secrets

from node.journal.errors import JournalFormatError
from node.journal.store import FORMAT

COPYING = 0
"""The format of a copy's target until it is complete. Every release refuses it."""

_COPY_PREFIX = re.compile(r"^[0-9a-f]{16}\.")


def format_error(location: str, found: int) -> JournalFormatError:
    """Build the error for a journal whose format is not `FORMAT`."""
    if found == COPYING:
        return JournalFormatError(
            f"the journal {location} is the target of a copy that has not finished: stop this "
            "process, and let `tenure journal copy` finish or repeat it"
        )
    return JournalFormatError(
        f"the journal {location} has format {found}, and this release supports format {FORMAT}: "
        "upgrade tenure, or use another file or schema"
    )


def copy_identity(source: str, *, keeps_positions: bool) -> str:
    """Return a new id for a copy, so that members on it and on its source notice the mistake."""
    lineage = lineage_of(source) if keeps_positions else secrets.token_hex(16)
    return f"{secrets.token_hex(8)}.{lineage}"


def is_copy(identity: str) -> bool:
    """Return whether `copy_identity` has made this id."""
    return lineage_of(identity) != identity


def lineage_of(identity: str) -> str:
    """Return the part of an id that a journal shares with the copies that have its positions."""
    return _COPY_PREFIX.sub("", identity)
