"""Drive a member's `SameDatabase`. It commits only while a peer shows another fingerprint."""

import asyncio
import contextlib
import logging
from collections.abc import Callable

from gossip.fingerprint import READ_EVERY_S
from node.journal.store import Journal, Name
from node.persistence.hosting.catalog import TYPE_NAME
from node.persistence.hosting.same_database import Role, SameDatabase

logger = logging.getLogger(__name__)

PATIENT_READS = 5  # after a restart of the database, members differ for a read or two


async def watch_database(
    database: SameDatabase, journal: Journal, cluster: str, changed: Callable[[], None]
) -> None:
    """Read the fingerprint for as long as there is one, and call `changed` after each read.

    Errors are not reported here, but by the requests that actors wait for.
    """
    stream, log = Name(cluster, TYPE_NAME, b"test/database"), _Log(database, journal.location)
    while database.own.value:
        await asyncio.sleep(READ_EVERY_S)
        fingerprint, has_committed = None, False
        if database.read_began():
            with contextlib.suppress(Exception):
                has_committed = await journal.claim([stream]) != [None]
        with contextlib.suppress(Exception):
            fingerprint = await journal._fingerprint()
        database.read_ended(fingerprint, has_committed=has_committed)
        changed()
        log.after_read()


class _Log:
    """Reports each condition once while it lasts."""

    def __init__(self, database: SameDatabase, location: str) -> None:
        self._database = database
        self._location = location
        self._was_copy = self._was_split = False
        self._waiting_reads = 0

    def after_read(self) -> None:
        database = self._database
        why, is_copy = database.problem(self._location), database.role is Role.COPY
        self._waiting_reads = self._waiting_reads + 1 if why and not is_copy else 0
        if self._waiting_reads == PATIENT_READS:
            logger.warning("this member waits for members on another database", extra={"why": why})
        if is_copy and not self._was_copy:
            logger.error("this member cannot use its journal", extra={"why": why})
        elif self._was_copy and not is_copy:
            logger.info("this member's journal is now in the cluster's database")
        if database.split_from and not self._was_split:
            logger.error(
                "members have committed to two databases; make all addresses lead to one",
                extra={"journal": self._location, "peer": database.split_from},
            )
        self._was_copy = is_copy
        self._was_split = bool(database.split_from)
