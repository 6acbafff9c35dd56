"""The form of `Run.key`, which names the row of its job.

A recipient that finds one in an idempotency key keeps that key's receipt while the row exists.
"""

from __future__ import annotations

import re

from node.journal.store import Hold

JOB_PREFIX = b"\xffJ"
RUN_ID_BYTES = 10
_RUN_KEY = re.compile(rb"job-([0-9]{1,18})-([0-9a-f]{%d})" % (2 * RUN_ID_BYTES))


def run_key(stream: int, run_id: bytes) -> str:
    """Return the `Run.key` of a job of the stream with this id."""
    return f"job-{stream}-{run_id.hex()}"


def hold_of(key: bytes) -> Hold | None:
    """Return the row of the job whose `Run.key` is part of an idempotency key, if any."""
    found = _RUN_KEY.search(key)
    return found and Hold(int(found[1]), JOB_PREFIX + bytes.fromhex(found[2].decode()))
