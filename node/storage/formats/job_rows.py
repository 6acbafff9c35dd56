"""The data of a job's row. It is part of the journal's format.

Each release parks the forms that were added after it, so that it runs no job without its steps:

- `[name, request]`
- `[name, "steps", request]` from the job's first step on.
- `[name, "waits", waits, request]` from its first wait on.
"""

import contextlib
from collections.abc import Mapping
from typing import NamedTuple

import msgpack

from node.errors import MessageError
from node.journal.store import Reminder
from node.storage.formats import records

JOB_PREFIX = b"\xffJ"
PLAIN, WITH_STEPS, WITH_WAITS = "", "steps", "waits"


class Waiting(NamedTuple):
    """A wait at which a job rests. Its times are Unix times."""

    step: str
    has_condition: bool
    since: float
    until: float | None


class JobRow(NamedTuple):
    """`waiting` is empty unless the job rests, or is about to continue."""

    name: bytes
    form: str
    waiting: tuple[Waiting, ...]
    payload: bytes

    def encode(self) -> bytes:
        """Return the row's data."""
        middle = {PLAIN: (), WITH_STEPS: (WITH_STEPS,), WITH_WAITS: (WITH_WAITS, self.waiting)}
        return bytes(msgpack.packb([self.name, *middle[self.form], self.payload]))

    @classmethod
    def read(cls, data: bytes) -> JobRow:
        """Reverse `encode`. Raises `MessageError`."""
        match records.unpack(data):
            case [bytes(name), bytes(payload)]:
                return cls(name, PLAIN, (), payload)
            case [bytes(name), "steps", bytes(payload)]:
                return cls(name, WITH_STEPS, (), payload)
            case [bytes(name), "waits", list(waiting), bytes(payload)]:
                with contextlib.suppress(TypeError):
                    return cls(name, WITH_WAITS, tuple(Waiting(*w) for w in waiting), payload)
        raise MessageError(
            "the stored data has an unknown form; a later release may have written it"
        )


def roused(rows: Mapping[bytes, Reminder]) -> dict[bytes, Reminder | None]:
    """Return the rows of the jobs that rest at a condition, as due now."""
    found: dict[bytes, Reminder | None] = {}
    for key, row in rows.items():
        with contextlib.suppress(MessageError):  # such a job is parked or has failed
            waiting = JobRow.read(row.data).waiting if key.startswith(JOB_PREFIX) else ()
            if row.delay_s > 0 and any(each.has_condition for each in waiting):
                found[key] = row._replace(delay_s=0.0)
    return found
