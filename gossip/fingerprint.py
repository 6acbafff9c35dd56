"""What a process knows about the database behind an address.

A *fingerprint* names one database on one run of its server. Every name and pooler of that server
shows the same one, and no copy does. A restart or a failover changes it. Equal fingerprints
therefore prove that two processes use one database, but different ones may only be out of date.
"""

from gossip.frozen import frozen

READ_EVERY_S = 1.0


@frozen
class Fingerprint:
    """The last `value` that was read, or "". `is_current` is False if the latest read failed."""

    value: str = ""
    is_current: bool = True

    def after_read(self, value: str | None) -> Fingerprint:
        """Return the knowledge after a read, whose result is None if it failed."""
        return Fingerprint(self.value, False) if value is None else Fingerprint(value)


NO_FINGERPRINT = Fingerprint()
"""That of a kind of store, a role or a release that has none. It is never compared."""
