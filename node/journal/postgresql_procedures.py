"""The frame that the procedures of the PostgreSQL journal share.

A session caches its plans, possibly while the tables are still empty. The procedures disable every
access method except index and TID scans, and drive each join from their arguments.
"""

from lease.connections.postgresql_schema import Procedure

T = "{schema}.tenure_journal"
"""The prefix of every table's name."""
OTHER_JOURNAL = "TJ001"
"""The SQLSTATE for a journal id that differs from the caller's."""
REPLY_BYTES = 32 << 20
"""A reply ends with the span or range that brings it to this size."""

_NOW_US = "(extract(epoch FROM clock_timestamp()) * 1e6)::bigint"
_PROLOGUE = f"""
        PERFORM set_config('plan_cache_mode', 'force_generic_plan', true),
            set_config('enable_seqscan', 'off', true), set_config('enable_bitmapscan', 'off', true),
            set_config('enable_hashjoin', 'off', true), set_config('enable_mergejoin', 'off', true),
            set_config('jit', 'off', true)
        FROM {T}_meta WHERE journal_id = journal;
        IF NOT FOUND THEN
            RAISE SQLSTATE '{OTHER_JOURNAL}' USING MESSAGE = 'it has another journal id';
        END IF;"""


def procedure(body: str, *, tables: str = "", scalars: str = "", declare: str = "") -> Procedure:
    """Build a procedure whose parameters are the journal id, `scalars`, `tables` and the blob."""
    names = tables.split()
    parameters = ["journal text", scalars, *(f"{name}_text text" for name in names)]
    arrays = "".join(f"{name} bigint[] := {name}_text; " for name in names)
    return Procedure(
        ", ".join(filter(None, [*parameters, "blob bytea" if names else ""])),
        f"    DECLARE now_us bigint := {_NOW_US}; {arrays}{declare}\n"
        f"    BEGIN{_PROLOGUE}{body}\n    END;",
        reply="bytea",
    )


def is_not_erasing(stream: str) -> str:
    """Return a condition that hides the receipts and values that an erasure has yet to delete."""
    return f"(SELECT is_erasing FROM {T}_marks m WHERE m.stream = {stream}) IS NOT TRUE"
