"""What an instance of a projection leaves to the next, so that it need not check every entity.

Notes are rows among the marks, under keys that are not UTF-8 and therefore no entity's id. So they
change in the marks' transactions, go back with them in a restore, and go in any release's rebuild.
"""

import json
from collections.abc import Sequence
from typing import Any

from node.services.projections.marks import Mark

REVIEW = b"\xffreview"
AUDIT = b"\xffaudit"
FAILED = b"\xfe"
"""With an id, the key of a note that this entity's rows may be out of date."""
FAILED_END = b"\xff"


def encode(values: Sequence[object] | None) -> Mark | None:
    """Return the row of a note, or None to delete it."""
    return None if values is None else Mark(json.dumps(values))


def decode(row: Mark) -> Any:
    """Reverse `encode`."""
    return json.loads(row.form)
