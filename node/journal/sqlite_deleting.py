"""The bulk deletions of the SQLite journal, in steps between which other requests can run.

SQLite has one writer, so every commit of every member waits for a step. A deleted row costs about
one page of an index, and its data is overwritten. A step is therefore limited in rows and in bytes.
"""

from collections.abc import Generator

from node.journal import sqlite_statements as sql
from node.journal.rows import INT_MAX
from node.journal.sqlite_database import Database
from node.journal.store import Head, Outcome

STEP_ROWS = 500
STEP_BYTES = 2 << 20
"""A step ends with the row that brings its data to this size."""

type Steps[T] = Generator[None, None, T]
"""Work that continues in a new transaction after each `yield`."""


def first_step(steps: Steps[None]) -> None:
    """Do what fits into the current transaction, and leave the rest to a compaction."""
    next(steps, None)


class Deletion:
    """Deletes up to `limit` rows. `count` is the number that it has deleted or had to examine."""

    def __init__(self, database: Database, limit: int = INT_MAX) -> None:
        self.count = 0
        self._db = database
        self._limit = limit
        self._rows_left = STEP_ROWS
        self._bytes_left = STEP_BYTES

    def expire(self, age_us: int) -> Steps[int]:
        """See `Journal.expire_receipts`."""
        now = self._db.now_us()
        before = now - age_us
        yield from self._delete("receipts", sql.EXPIRED, before)
        deleted = self.count
        while count := (yield from self._reserve_ended_holds(before, now)):
            deleted += self._db.execute(sql.EXPIRE_HELD, before, count).rowcount
            self._db.execute(sql.END_HOLDS, before, count)
        return deleted

    def _reserve_ended_holds(self, before: int, now: int) -> Steps[int]:
        """Give the live holds on the way a new date, so that the next call passes over them."""
        while self.count < self._limit and before < now:
            yield from self._end_step_if_full()
            renewed = self._db.execute(sql.RENEW_HOLDS, now, before, self._rows_left).rowcount
            self._rows_left -= renewed
            if self._rows_left:
                break
        return (yield from self._reserve(sql.ENDED_HOLDS, before))

    def expire_digests(
        self, start: bytes, end: bytes, after_us: int, until_us: int, limit: int
    ) -> Steps[int]:
        """See `Journal._expire_digests`. A row that is only examined also takes time."""
        while limit > 0 and after_us < until_us:
            count = min(limit, STEP_ROWS)
            last = self._db.execute(sql.NTH_RECEIPT, after_us, until_us, count).fetchone()
            period = after_us, last[0] if last else until_us
            yield from self._delete("receipts", sql.BY_DIGEST, *period, start, end, len(end))
            after_us = period[1]
            limit -= count
            if last:
                yield from self._end_step()
        return after_us

    def erase(self, head: Head) -> Steps[Outcome]:
        """See `Journal.erase`. The first step hides everything that it does not delete."""
        db, erased_at = self._db, -INT_MAX
        epoch, erased_by = db.execute(sql.EPOCHS, head.id).fetchone() or (None, None)
        if epoch == head.epoch:
            erased_at = db.now_us()
            for statement in sql.ERASE_ROWS:
                db.execute(statement, head.id)
            db.execute(sql.ERASE_HEAD, head.id)  # it also runs a trigger
        elif erased_by != head.epoch:
            return Outcome.FENCED
        yield from self.erase_receipts(head.id, erased_at)
        db.execute(sql.END_ERASURE, db.least_epoch(), head.id)
        yield from self.erase_events(head.id)
        return Outcome.DONE

    def erase_events(self, stream: int) -> Steps[None]:
        """Delete the events that an erasure has hidden."""
        return self._delete("events", sql.ERASED_EVENTS, stream)

    def erase_receipts(self, stream: int, erased_at: int = -INT_MAX) -> Steps[None]:
        """Delete the receipts that keep an erased stream from being claimed.

        In a file of release 0.4 or earlier it may have newer ones, which `erased_at` tells apart.
        """
        return self._delete("receipts", sql.ERASED_RECEIPTS, stream, erased_at)

    def compact(self) -> Steps[int]:
        """See `Journal.compact`. A step also examines only a limited number of streams."""
        db, after = self._db, 0
        while self.count < self._limit:
            count, last = db.execute(sql.NEXT_PENDING, after, STEP_ROWS).fetchone()
            if count:
                yield from self._compact_streams(after, last)
            if count < STEP_ROWS:
                break
            after = last
            yield from self._end_step()
        yield from self._delete("claims", sql.OLD_CLAIMS, db.now_us(), STEP_ROWS)
        return self.count

    def _compact_streams(self, after: int, last: int) -> Steps[None]:
        db = self._db
        for (stream,) in db.execute(sql.ERASING, after, last).fetchall():
            yield from self.erase_receipts(stream)
        yield from self._delete("events", sql.HIDDEN_EVENTS, after, last)
        while count := (yield from self._reserve(sql.RELEASED, after, last)):
            floors = db.execute(sql.FLOORS, after, last, count).fetchall()
            db.execute(sql.TRIM, after, last, count)
            for type_id, floor in floors:
                db.execute(sql.SET_FLOOR, floor, type_id, type_id, type_id, floor)
        for statement in sql.SETTLE_MARKS:
            db.execute(statement, after, last)

    def _delete(self, table: str, selection: str, *arguments: int | bytes) -> Steps[None]:
        statement = sql.DELETE.format(table=table, selection=selection)
        while count := (yield from self._reserve(selection, *arguments)):
            self._db.execute(statement, *arguments, count)

    def _reserve(self, selection: str, *arguments: int | bytes) -> Steps[int]:
        """Return how many of the selected rows fit into this step, or if it is full the next."""
        if self.count >= self._limit:
            return 0
        yield from self._end_step_if_full()
        most = min(self._rows_left, self._limit - self.count)
        statement = sql.MEASURE.format(selection=selection)
        count, size = self._db.execute(statement, *arguments, most, self._bytes_left).fetchone()
        self.count += count
        self._rows_left -= count
        self._bytes_left -= size
        return int(count)

    def _end_step_if_full(self) -> Steps[None]:
        if self._rows_left <= 0 or self._bytes_left <= 0:
            yield from self._end_step()

    def _end_step(self) -> Steps[None]:
        yield
        self._rows_left = STEP_ROWS
        self._bytes_left = STEP_BYTES
