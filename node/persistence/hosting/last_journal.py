"""Remember outside the journal which one a cluster uses, so that a restart on another is refused.

Running members compare their journals' ids. Once all have stopped, only the state directory and
the lease store are left to tell.
"""

import contextlib
import hashlib
import json
import os
from collections.abc import Callable
from pathlib import Path
from typing import NamedTuple

from lease import LeaseRecord, LeaseStore, LeaseUnavailableError, WriteConflict
from lease.record import MAX_TTL_S

BYTES_MAX = 16 << 10
CONFLICTS_MAX = 3


class LastJournal(NamedTuple):
    """A journal's id, and its URL without secrets."""

    identity: str
    location: str

    @classmethod
    def parse(cls, text: str | bytes) -> LastJournal | None:
        """Return None for a damaged record, which the next start replaces."""
        with contextlib.suppress(ValueError, RecursionError):
            match json.loads(text[:BYTES_MAX]):
                case {"id": str(identity), "location": str(location)}:
                    return cls(identity, location)
        return None

    @property
    def text(self) -> str:
        """The stored form."""
        return json.dumps({"id": self.identity, "location": self.location})


def in_state_dir(directory: str, cluster: str) -> LastJournal | None:
    """Return what a state directory remembers."""
    try:
        with _file(directory, cluster).open("rb") as file:
            return LastJournal.parse(file.read(BYTES_MAX))
    except OSError:
        return None


def save_in_state_dir(directory: str, cluster: str, journal: LastJournal) -> None:
    """Replace the record atomically. It blocks, and raises OSError."""
    path = _file(directory, cluster)
    temporary = path.with_suffix(f".{os.urandom(8).hex()}.tmp")
    try:
        with temporary.open("w") as file:
            file.write(journal.text)
            file.flush()
            os.fsync(file.fileno())
        temporary.replace(path)
    finally:
        temporary.unlink(missing_ok=True)


async def in_lease_store(store: LeaseStore, cluster: str) -> LastJournal | None:
    """Return what a lease store remembers. Raises `LeaseUnavailableError`."""
    stored = await store.read(_record_name(cluster))
    return None if stored is None else LastJournal.parse(stored.holder)


async def save_in_lease_store(
    store: LeaseStore,
    cluster: str,
    journal: LastJournal,
    why_kept: Callable[[LastJournal | None], str] = lambda _: "",
) -> str:
    """Replace the record, unless `why_kept` has a reason against that, and return the reason.

    Raises `LeaseUnavailableError`.
    """
    stored = await store.read(_record_name(cluster))
    for _ in range(CONFLICTS_MAX):  # members that start together all write it
        last = None if stored is None else LastJournal.parse(stored.holder)
        if (why := why_kept(last)) or (last is not None and last.identity == journal.identity):
            return why
        try:
            await _write(store, cluster, journal.text, stored)
        except WriteConflict as conflict:
            stored = conflict.current
        else:
            return ""
    raise LeaseUnavailableError("other members keep changing the record of the last journal")


async def forget_in_lease_store(store: LeaseStore, cluster: str) -> None:
    """Let any journal follow. Raises `LeaseUnavailableError` or `WriteConflict`."""
    if (stored := await store.read(_record_name(cluster))) is not None:
        await _write(store, cluster, "{}", stored)


async def _write(store: LeaseStore, cluster: str, text: str, replaced: LeaseRecord | None) -> None:
    # etcd deletes records with a shorter TTL.
    record = LeaseRecord(
        name=_record_name(cluster),
        holder=text,
        token=None,
        ttl_s=MAX_TTL_S,
        write_id=os.urandom(8).hex(),
    )
    await store.write(record, if_version=None if replaced is None else replaced.version)


def _file(directory: str, cluster: str) -> Path:
    """A cluster's name may be too long for a file's."""
    return Path(directory, f"journal-{hashlib.sha256(cluster.encode()).hexdigest()[:16]}.json")


def _record_name(cluster: str) -> str:
    return f"{cluster}/last-journal"
