"""The forms of the keys that the runtime makes. Recipients recognize them in idempotency keys.

- `Run.key` names the row of its job. A receipt with one is kept while that row exists.
- A handler's key names nothing that ends, so each repeat renews a receipt with one.
"""

import re

from node.journal.store import Hold
from node.storage.formats.job_rows import JOB_PREFIX

RUN_ID_BYTES = 10
DERIVED = "/#"  # follows the key of the execution in an automatic key
_RUN_KEY = re.compile(rb"job-([0-9]{1,18})-([0-9a-f]{%d})" % (2 * RUN_ID_BYTES))
_HANDLER_KEY = re.compile(rb"handler-[0-9a-f]{32}")


def handler_key(digest: bytes) -> str:
    """Return the `current_key` of a handler or of a projection's entry."""
    return f"handler-{digest.hex()}"


def is_renewed(key: bytes) -> bool:
    """Return whether a repeat of this idempotency key gives its receipt another 24 hours."""
    return _HANDLER_KEY.search(key) is not None and hold_of(key) is None


def run_key(stream: int, run_id: bytes) -> str:
    """Return the `Run.key` of a job of the stream with this id."""
    return f"job-{stream}-{run_id.hex()}"


def hold_of(key: bytes) -> Hold | None:
    """Return the row of the job whose `Run.key` is part of an idempotency key, if any."""
    found = _RUN_KEY.search(key)
    return found and Hold(int(found[1]), JOB_PREFIX + bytes.fromhex(found[2].decode()))
