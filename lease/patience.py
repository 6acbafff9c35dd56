"""Decides how long `python -m lease acquire` waits, and which records it may take.

A record of unknown age is watched beyond the wait, or a crashed holder's would never expire. It
must then stay unchanged. Any write, also a release, shows a live holder, after which a cron job
must not run again on another machine.
"""

import math

from lease.events import LeaseAwaited, LeaseDenied, LeaseGranted, LeaseUnknown
from lease.record import LeaseRecord


class Patience:
    """The wait of the contender `own`, which was asked to wait until `give_up_at`."""

    def __init__(self, own: str, give_up_at: float) -> None:
        self.ends_at = math.inf  # the store's timeout bounds the wait for the first result
        self.holder = ""  # the last one that was seen
        self.failure = ""  # set if the last result was a failure of the store
        self._own = own
        self._give_up_at = give_up_at
        self._watched: str | None = None  # the version of a record of unknown age

    def may_take(self, record: LeaseRecord | None, now: float) -> bool:
        """Return whether a write may replace `record`."""
        if self._watched is None or now < self._give_up_at or record is None:
            return True
        return record.version == self._watched or record.holder == self._own

    def note(self, event: object, record: LeaseRecord | None, now: float) -> None:
        """Take an event of the lease, and the record that it has last seen."""
        if isinstance(event, LeaseDenied | LeaseAwaited):
            self.holder = event.holder
            self.failure = ""
        if not self.may_take(record, now):  # also explains the failure of a withheld write
            self.ends_at = now
        elif isinstance(event, LeaseAwaited) and record is not None:
            self._watched = record.version
            self.ends_at = math.inf  # the record changes or expires
        elif isinstance(event, LeaseDenied):
            self.ends_at = self._give_up_at
        elif isinstance(event, LeaseUnknown):
            self.failure = event.why
            self.ends_at = self._give_up_at
        elif isinstance(event, LeaseGranted):
            self.ends_at = math.inf
