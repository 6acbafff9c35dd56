"""What the format number and the id that a journal stores mean."""

from __future__ import annotations

from node.journal.errors import JournalFormatError
from node.journal.store import FORMAT


def format_error(location: str, found: int) -> JournalFormatError:
    """Build the error for a journal whose format is not `FORMAT`."""
    return JournalFormatError(
        f"the journal {location} has format {found}, and this release supports format {FORMAT}: "
        "upgrade tenure, or use another file or schema"
    )
