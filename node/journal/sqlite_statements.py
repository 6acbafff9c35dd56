"""The statements of the SQLite journal's operations.

`{values}` stands for a multi-row VALUES list, whose columns SQLite names column1, column2 and so
on. The list is padded with rows of zeros, which match no stream. `OR FAIL` saves SQLite a statement
journal; the whole transaction is rolled back after any error.
"""

from node.journal.outcomes import ANSWER_BYTES, DIGEST_BYTES, OUTCOME_PREFIX
from node.journal.refusals import CLAIM_LOG_US
from node.journal.rows import HELD_US, INT_MAX, STREAM_TABLES

# A selection has the `place` (rowid) and `size` of rows to delete. Its last parameter is its limit.
MEASURE = """SELECT count(*), coalesce(sum(size), 0) FROM (
        SELECT size, sum(size) OVER (ROWS UNBOUNDED PRECEDING) AS total FROM ({selection}))
    WHERE total - size < ?"""
DELETE = "DELETE FROM tenure_journal_{table} WHERE rowid IN (SELECT place FROM ({selection}))"

# No writer has the epoch that follows an erasure's, so any receipt of such a stream is erased.
_IS_UNCLAIMED = "s.erased_by > 0 AND s.epoch = s.erased_by + 1"
_IS_ERASING = f"""({_IS_UNCLAIMED}
    AND EXISTS (SELECT 1 FROM tenure_journal_receipts r WHERE r.stream = s.id))"""
_SHOWS_RECEIPTS = f"""NOT EXISTS (
    SELECT 1 FROM tenure_journal_streams s WHERE id = column1 AND {_IS_UNCLAIMED})"""

ADD_TYPES = """INSERT OR IGNORE INTO tenure_journal_types
    SELECT * FROM ({values}) WHERE column1"""
CLAIM = f"""INSERT OR FAIL INTO tenure_journal_streams AS s (type, entity_id, epoch)
    SELECT * FROM ({{values}}) WHERE column1
    ON CONFLICT (type, entity_id) DO UPDATE SET epoch = max(epoch + 1, excluded.epoch)
        WHERE NOT {_IS_ERASING}
    RETURNING type, entity_id, id, epoch, version, seq, erased"""

FAILED_CHECKS = """SELECT column1 FROM ({values}) LEFT JOIN tenure_journal_streams ON id = column1
    WHERE column1 AND (epoch IS NOT column2 OR version < column3)"""
# The streams that are not where their commit expects them, and whether that commit is a repeat.
MISMATCHES = """SELECT column1, (epoch, version, seq) = (column2, column3 + 1, column5)
    FROM ({values}) LEFT JOIN tenure_journal_streams ON id = column1
    WHERE column1 AND (epoch, version, seq) IS NOT (column2, column3, column4)"""
ADVANCE = """UPDATE OR FAIL tenure_journal_streams SET version = version + 1, seq = column5
    FROM ({values}) WHERE id = column1"""
# A shortcut for a lone commit that is neither fenced nor a repeat.
ADVANCE_ONE = """UPDATE OR FAIL tenure_journal_streams SET version = version + 1, seq = ?
    WHERE id = ? AND epoch = ? AND version = ? AND seq = ?"""
ADD_KINDS = """INSERT OR IGNORE INTO tenure_journal_kinds
    SELECT * FROM ({values}) WHERE column1"""
ADD_EVENTS = """INSERT OR FAIL INTO tenure_journal_events (type, stream, seq, kind, checksum, data)
    SELECT type, v.* FROM ({values}) v CROSS JOIN tenure_journal_streams ON id = column1"""
SET_RECEIPTS = """INSERT OR REPLACE INTO tenure_journal_receipts
    SELECT column1, column2, ?, column3, column4, column5 FROM ({values}) WHERE column1"""
SET_REMINDERS = """INSERT OR REPLACE INTO tenure_journal_reminders
    SELECT column1, column2, type, ? + column3, column4, column5, column6, column7
    FROM ({values}) CROSS JOIN tenure_journal_streams ON id = column1"""
CANCEL_REMINDERS = """DELETE FROM tenure_journal_reminders WHERE rowid IN (
    SELECT r.rowid FROM ({values})
    CROSS JOIN tenure_journal_reminders r ON stream = column1 AND key = column2)"""
SET_SNAPSHOTS = """INSERT OR REPLACE INTO tenure_journal_snapshots
    SELECT * FROM ({values}) WHERE column1"""

SNAPSHOT = """SELECT seq, checksum, shape, data FROM tenure_journal_snapshots
    WHERE stream = ? AND (shape = ? OR ?)"""
EVENTS = """SELECT seq, kind, checksum, data FROM tenure_journal_events
    WHERE stream = ? AND seq > ? AND seq <= ? ORDER BY seq"""
REMINDERS = """SELECT key, due_us - ?, shard, kind, checksum, data FROM tenure_journal_reminders
    WHERE stream = ? ORDER BY key"""
REMINDER_PAGE = """SELECT key, due_us - ?, shard, kind, checksum, data
    FROM tenure_journal_reminders WHERE stream = ? AND key >= ? ORDER BY key LIMIT ?"""
ERASE_REMINDERS = "DELETE FROM tenure_journal_reminders WHERE stream = ? AND key < ?"
ERASE_RECORDS = """DELETE FROM tenure_journal_receipts
    WHERE stream = ? AND key >= ? AND key < ? AND length(digest) > 0"""
COUNT_REMINDERS = """SELECT count(*) FROM tenure_journal_reminders
    WHERE stream = ? AND key >= ? AND key < ?"""
FIRST_REMINDERS = """SELECT key, due_us - ?, shard, kind, checksum, data
    FROM tenure_journal_reminders WHERE stream = ? AND key >= ? AND key < ? ORDER BY key LIMIT ?"""
KIND = "SELECT id, name, shape FROM tenure_journal_kinds WHERE id = ?"

RECEIPTS = f"""SELECT stream, key, checksum, digest, answer FROM ({{values}})
    CROSS JOIN tenure_journal_receipts ON stream = column1 AND key = column2
    WHERE {_SHOWS_RECEIPTS}"""
RECEIPT_SIZES = """SELECT stream, key, length(answer) FROM ({values})
    CROSS JOIN tenure_journal_receipts ON stream = column1 AND key = column2"""
EXPIRED = """SELECT rowid AS place, length(answer) AS size FROM tenure_journal_receipts
    WHERE at_us <= ? ORDER BY at_us LIMIT ?"""
NTH_RECEIPT = """SELECT at_us FROM tenure_journal_receipts
    WHERE at_us > ? AND at_us <= ? ORDER BY at_us LIMIT 1 OFFSET ? - 1"""
BY_DIGEST = """SELECT rowid AS place, length(answer) AS size FROM tenure_journal_receipts
    WHERE at_us > ? AND at_us <= ? AND digest >= ? AND digest < ? AND length(digest) = ?
    ORDER BY at_us LIMIT ?"""
DUE = """SELECT DISTINCT due_us, stream,
        (SELECT entity_id FROM tenure_journal_streams WHERE id = stream)
    FROM tenure_journal_reminders
    WHERE type = ? AND due_us <= ? AND (due_us, stream) > (?, ?) AND (
        ? IS NULL OR coalesce(shard % ?, shard) IN (SELECT value FROM json_each(?)))
    ORDER BY due_us, stream LIMIT ?"""
DUE_KINDS = """SELECT DISTINCT w.key + 1,
        CASE WHEN r.key >= x'ff' THEN substr(r.key, 1, 2) ELSE x'' END,
        coalesce((SELECT CAST(name AS BLOB) FROM tenure_journal_kinds k WHERE k.id = r.kind), x'')
    FROM json_each(?) w CROSS JOIN tenure_journal_reminders r
    WHERE r.type = ? AND due_us = json_extract(w.value, '$[0]')
        AND stream = json_extract(w.value, '$[1]')"""
SCAN_WORK = """SELECT due_us, stream, entity_id, epoch, version, seq, erased FROM (
        SELECT due_us, stream, max(key >= ? AND key < ?) AS is_wanted FROM tenure_journal_reminders
        WHERE type = ? AND due_us <= ? + ? AND (due_us, stream) > (?, ?)
        GROUP BY due_us, stream ORDER BY due_us, stream LIMIT ?)
    LEFT JOIN tenure_journal_streams ON id = CASE WHEN is_wanted THEN stream END"""
READ = """SELECT position, entity_id, stream, e.seq, kind, checksum, data
    FROM tenure_journal_events e LEFT JOIN tenure_journal_streams ON id = stream
    WHERE e.type = ? AND position > ? AND stream IS NOT -?
        AND (e.seq BETWEEN 1 AND erased) IS NOT TRUE
    ORDER BY position LIMIT ?"""

EPOCHS = "SELECT epoch, erased_by FROM tenure_journal_streams WHERE id = ?"
ERASE_HEAD = """UPDATE tenure_journal_streams
    SET erased = seq, erased_by = epoch, epoch = epoch + 1 WHERE id = ?"""
END_ERASURE = f"""UPDATE tenure_journal_streams AS s SET epoch = least FROM (SELECT ? AS least)
    WHERE id = ? AND {_IS_UNCLAIMED} AND epoch < least"""
ERASE_ROWS = (
    "DELETE FROM tenure_journal_snapshots WHERE stream = ?",
    "DELETE FROM tenure_journal_reminders WHERE stream = ?",
    # These could never expire once the trigger has deleted their holds.
    """DELETE FROM tenure_journal_receipts WHERE rowid IN (
        SELECT r.rowid FROM tenure_journal_holds h
        CROSS JOIN tenure_journal_receipts r USING (stream, key) WHERE h.stream = ?)""",
)
ERASED_RECEIPTS = f"""SELECT r.rowid AS place, length(answer) AS size
    FROM tenure_journal_streams s CROSS JOIN tenure_journal_receipts r ON stream = id
    WHERE id = ? AND ({_IS_UNCLAIMED} OR +at_us < ?) LIMIT ?"""
ERASED_EVENTS = """SELECT position AS place, length(data) AS size
    FROM tenure_journal_streams CROSS JOIN tenure_journal_events e
    ON stream = id AND e.seq <= erased WHERE id = ? LIMIT ?"""
# For an erasing commit. `erased_by` stays, because its trigger would delete the values too.
ERASE_EVENTS = (
    """INSERT OR REPLACE INTO tenure_journal_erasures
        SELECT id, type, (SELECT max(position) FROM tenure_journal_events), seq
        FROM tenure_journal_streams WHERE id = ? AND seq > erased""",
    "UPDATE tenure_journal_streams SET erased = seq WHERE id = ?",
    "INSERT OR REPLACE INTO tenure_journal_marks VALUES (?, 0, 0, 1)",
    "DELETE FROM tenure_journal_snapshots WHERE stream = ?",
)

HEAD = """SELECT id, epoch, version, seq, erased FROM tenure_journal_streams
    WHERE type = ? AND entity_id = ?"""
TYPES = "SELECT cluster, type_name, id FROM tenure_journal_types ORDER BY cluster, type_name"
STREAMS = """SELECT entity_id, id, epoch, version, seq, erased FROM tenure_journal_streams
    WHERE type = ? AND entity_id >= ? ORDER BY entity_id LIMIT ?"""

# A restored file looks like any other. So after each opening the positions jump to the clock, past
# those of any lost history, and a reader whose position is in such a gap has read that history.
ADD_GAP = """INSERT INTO tenure_journal_gaps VALUES (?, ?)"""
JUMP = "INSERT OR REPLACE INTO tenure_journal_events VALUES (?, 0, 0, 0, 0, 0, x'')"
# The start of the gap that contains a position, and the last released event that was deleted.
BOUNDS = """SELECT (SELECT CASE WHEN last < ? THEN last END FROM tenure_journal_gaps
        WHERE following > ? ORDER BY following LIMIT 1),
    (SELECT position FROM tenure_journal_events WHERE stream = -? AND seq = 0)"""
ERASURES = """SELECT position, entity_id, e.seq
    FROM tenure_journal_erasures e CROSS JOIN tenure_journal_streams ON id = stream
    WHERE e.type = ? AND position > ? AND position <= ? ORDER BY position"""
BACKLOG = """SELECT count(*) FROM (
    SELECT 1 FROM tenure_journal_events WHERE type = ? AND position > ? LIMIT ?)"""
SET_READER = "INSERT OR REPLACE INTO tenure_journal_readers VALUES (?, ?, ?)"
FORGET_READER = "DELETE FROM tenure_journal_readers WHERE type = ? AND name = ?"
READERS = "SELECT name, position FROM tenure_journal_readers WHERE type = ?"

# The arguments of `node.journal.refusals.refusal` for rows of (stream, epoch).
ENDINGS = """SELECT column1, coalesce(c.ended, s.epoch, 0), coalesce(c.version, s.version, 0)
    FROM ({values}) LEFT JOIN tenure_journal_streams s ON id = column1
    LEFT JOIN tenure_journal_claims c ON c.rowid = (SELECT rowid FROM tenure_journal_claims
        WHERE stream = column1 AND epoch > column2 ORDER BY epoch LIMIT 1)
    WHERE column1"""
DISCARD = """DELETE FROM tenure_journal_streams WHERE id IN (
    SELECT id FROM ({values}) CROSS JOIN tenure_journal_streams
    ON id = column1 AND epoch = column2 AND version = 0)"""
_HOLDS_NOTHING = " AND ".join(
    f"NOT EXISTS (SELECT 1 FROM tenure_journal_{table} WHERE stream = id)"
    for table in STREAM_TABLES
)
# Prepares for `DISCARD`. The new epoch logs a claim, which explains the removal to a writer.
CLAIM_UNUSED = f"""UPDATE tenure_journal_streams SET epoch = max(epoch + 1, ?), version = 0
    WHERE id IN (SELECT id FROM ({{values}}) CROSS JOIN tenure_journal_streams
        ON id = column1 AND epoch = column2 AND version = column3 AND seq = erased
            AND {_HOLDS_NOTHING})
    RETURNING id, epoch"""
DROP_ERASURES = """DELETE FROM tenure_journal_erasures
    WHERE stream IN (SELECT column1 FROM ({values}))"""

USED_KEYS = """SELECT stream FROM ({values})
    CROSS JOIN tenure_journal_receipts ON stream = column1 AND key = column2"""
# One row per stream, because each row of a result releases the GIL.
RECEIPT_KEYS = f"""SELECT column1, (SELECT group_concat(hex(key)) FROM (
        SELECT key FROM tenure_journal_receipts WHERE stream = column1 LIMIT ?))
    FROM ({{values}}) WHERE column1 AND {_SHOWS_RECEIPTS}"""
SET_HOLDS = """INSERT OR REPLACE INTO tenure_journal_holds
    SELECT column1, column2, ?, column3, column4 FROM ({values}) WHERE column1"""
HOLD_RECEIPTS = f"""UPDATE OR FAIL tenure_journal_receipts SET at_us = {HELD_US}
    FROM ({{values}}) WHERE stream = column1 AND key = column2"""
_HAS_HOLDER = """EXISTS (
        SELECT 1 FROM tenure_journal_reminders r WHERE r.stream = holder AND r.key = holder_key)"""
RENEW_HOLDS = f"""UPDATE tenure_journal_holds SET at_us = ? WHERE (key, stream) IN (
        SELECT key, stream FROM tenure_journal_holds WHERE at_us <= ? ORDER BY at_us LIMIT ?)
    AND {_HAS_HOLDER}"""
_ENDED_HOLDS = f"""SELECT stream, key FROM tenure_journal_holds h
    WHERE at_us <= ? AND NOT {_HAS_HOLDER} ORDER BY at_us LIMIT ?"""
ENDED_HOLDS = f"""SELECT coalesce(length(answer), 0) AS size
    FROM ({_ENDED_HOLDS}) LEFT JOIN tenure_journal_receipts USING (stream, key)"""
EXPIRE_HELD = f"""DELETE FROM tenure_journal_receipts WHERE rowid IN (
    SELECT r.rowid FROM ({_ENDED_HOLDS}) CROSS JOIN tenure_journal_receipts r USING (stream, key)
    WHERE +at_us = {HELD_US})"""
# With `(stream, key) IN`, SQLite searches by `stream` alone, and reads all rows of the stream.
END_HOLDS = f"""DELETE FROM tenure_journal_holds WHERE (key, stream) IN (
    SELECT key, stream FROM ({_ENDED_HOLDS}))"""

CLEAR_VALUES = """DELETE FROM tenure_journal_values WHERE (key, stream) IN (
    SELECT key, stream FROM ({values}) CROSS JOIN tenure_journal_values
    ON stream = column1 AND key >= column2 AND key < column3)"""
SET_VALUES = """INSERT OR REPLACE INTO tenure_journal_values
    SELECT * FROM ({values}) WHERE column1"""
PEEK_VALUES = """SELECT v.stream, v.key, substr(CAST(v.data AS BLOB), 1, ?)
    FROM json_each(?) w CROSS JOIN tenure_journal_values v
    WHERE v.stream = w.value AND v.key = (SELECT min(x.key) FROM tenure_journal_values x
        WHERE x.stream = w.value AND x.key >= ? AND x.key < ?)"""
VALUES = """SELECT key, checksum, data FROM tenure_journal_values
    WHERE stream = ? AND key >= ? AND key < ? ORDER BY key LIMIT ?"""

# With the first event beyond the stream's end, which only damage can produce.
STREAM = """SELECT epoch, s.seq, erased,
        (SELECT min(e.seq) FROM tenure_journal_events e WHERE e.stream = s.id AND e.seq > s.seq),
        coalesce(superseded, 0), coalesce(released, 0)
    FROM tenure_journal_streams s LEFT JOIN tenure_journal_marks ON stream = id WHERE id = ?"""
SET_MARKS = """INSERT OR FAIL INTO tenure_journal_marks
    SELECT column1, column2, min(column3, coalesce(seq, 0)), column3 > 0
    FROM ({values}) LEFT JOIN tenure_journal_snapshots ON stream = column1 WHERE column1
    ON CONFLICT (stream) DO UPDATE SET superseded = max(superseded, excluded.superseded),
        released = max(released, excluded.released),
        is_pending = is_pending OR excluded.is_pending"""
SUPERSEDE = """DELETE FROM tenure_journal_events WHERE position IN (
    SELECT position FROM ({values}) CROSS JOIN tenure_journal_events
    ON stream = column1 AND seq <= column2 WHERE column2)"""

_PENDING = """tenure_journal_marks m INDEXED BY tenure_journal_marks_pending
    CROSS JOIN tenure_journal_streams s ON s.id = m.stream"""
NEXT_PENDING = """SELECT count(*), max(stream) FROM (
    SELECT stream FROM tenure_journal_marks INDEXED BY tenure_journal_marks_pending
    WHERE is_pending AND stream > ? ORDER BY stream LIMIT ?)"""
_IS_NEXT = "is_pending AND m.stream > ? AND m.stream <= ?"
ERASING = f"SELECT id FROM {_PENDING} WHERE {_IS_NEXT} AND {_IS_ERASING}"
HIDDEN_EVENTS = f"""SELECT position AS place, length(data) AS size
    FROM {_PENDING} CROSS JOIN tenure_journal_events e
    ON e.stream = m.stream AND e.seq <= erased WHERE {_IS_NEXT} LIMIT ?"""
_HORIZON = f"""coalesce(
    (SELECT min(position) FROM tenure_journal_readers r WHERE r.type = s.type), {INT_MAX})"""
# A stream whose oldest event a reader still needs is passed over, however many it has released.
RELEASED = f"""SELECT s.type, position, length(data) AS size, position <= {_HORIZON} AS is_free
    FROM {_PENDING} CROSS JOIN tenure_journal_events e
        ON e.stream = m.stream AND e.seq > erased AND e.seq <= released
    WHERE {_IS_NEXT} AND {_HORIZON} >= (SELECT position FROM tenure_journal_events f
        WHERE f.stream = m.stream AND f.seq > erased ORDER BY f.seq LIMIT 1)
    ORDER BY m.stream, e.seq LIMIT ?"""
FLOORS = f"SELECT type, max(position) FROM ({RELEASED}) WHERE is_free GROUP BY type"
TRIM = f"""DELETE FROM tenure_journal_events WHERE position IN (
    SELECT position FROM ({RELEASED}) WHERE is_free)"""
# An invalid event in the place of a type's last deleted one.
SET_FLOOR = """INSERT OR REPLACE INTO tenure_journal_events SELECT ?, ?, -?, 0, 0, 0, x''
    WHERE NOT EXISTS (SELECT 1 FROM tenure_journal_events
        WHERE stream = -? AND seq = 0 AND +position > ?)"""
_SETTLED = f"""SELECT m.stream FROM {_PENDING} WHERE {_IS_NEXT} AND NOT {_IS_ERASING}
    AND NOT EXISTS (SELECT 1 FROM tenure_journal_events e
        WHERE e.stream = m.stream AND e.seq <= max(erased, released))"""
SETTLE_MARKS = (
    f"""DELETE FROM tenure_journal_marks
        WHERE stream IN ({_SETTLED}) AND superseded = 0 AND released = 0""",
    f"UPDATE tenure_journal_marks SET is_pending = 0 WHERE stream IN ({_SETTLED})",
)
OLD_CLAIMS = f"""SELECT rowid AS place, 0 AS size FROM tenure_journal_claims
    WHERE epoch <= ? - {CLAIM_LOG_US}
        AND rowid < (SELECT min(rowid) FROM tenure_journal_claims) + ? LIMIT ?"""

_IS_OUTCOME = f"""substr(key, 1, 2) = x'{OUTCOME_PREFIX.hex()}' AND length(digest) = {DIGEST_BYTES}
    AND at_us < {HELD_US}"""
INDEX_OUTCOMES = (
    f"""CREATE INDEX IF NOT EXISTS tenure_journal_outcomes
        ON tenure_journal_receipts (digest, at_us, stream, key) WHERE {_IS_OUTCOME}""",
    f"""CREATE INDEX IF NOT EXISTS tenure_journal_outcomes_of
        ON tenure_journal_receipts (stream, digest, at_us, key) WHERE {_IS_OUTCOME}""",
)
IS_INDEXED = "SELECT 1 FROM sqlite_schema WHERE name = 'tenure_journal_outcomes_of'"
_OUTCOMES = f"""SELECT at_us, stream, key, ? - at_us, digest, substr(answer, 1, {ANSWER_BYTES}),
        entity_id, erased, type = ? AND NOT ({_IS_UNCLAIMED})
    FROM tenure_journal_receipts INDEXED BY {{}} CROSS JOIN tenure_journal_streams s ON id = stream
    WHERE digest = ? AND {_IS_OUTCOME} AND {{}} LIMIT ?"""
OUTCOMES_OF_TYPE = _OUTCOMES.format(
    "tenure_journal_outcomes",
    "(at_us, stream, key) < (?, ?, ?) ORDER BY at_us DESC, stream DESC, key DESC",
)
OUTCOMES_OF_ENTITY = _OUTCOMES.format(
    "tenure_journal_outcomes_of",
    """stream = (SELECT id FROM tenure_journal_streams WHERE type = ? AND entity_id = ?)
        AND (at_us, key) < (?, ?) ORDER BY at_us DESC, key DESC""",
)
