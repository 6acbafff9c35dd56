"""The calls that wait in the application's SQL table, as one item of stored work."""

from node.operations.reports.texts import PATH_MAX, short
from node.operations.work.work_inquiries import Trouble
from node.persistence.hosting.sql_watch import FORMER_READER, NO_READER, SqlWatch
from node.placement.singletons import PREFIX
from node.storage.sql.tables import READER

KIND = "sql"
_ERROR_MAX = 1000  # it ends with its remedy


async def waiting_calls(watch: SqlWatch, long_s: float, *, is_private: bool) -> list[Trouble]:
    """Describe the table if its calls are not being delivered, or one has waited for `long_s`."""
    await watch.look()
    if (found := watch.waiting) is None:
        return []
    table, backlog, problem = found
    if not (problem or (backlog.calls and backlog.age_s >= long_s)):
        return []
    is_shown = is_private or problem in ("", NO_READER, FORMER_READER)
    row: Trouble = {
        "name": READER,
        "path": PREFIX + READER,
        "kind": KIND,
        "key": short(table, PATH_MAX),
        "message": short(backlog.name),
        "is_outcome": False,
        "for_s": round(backlog.age_s, 3),
        "next_in_s": None,
        "failures": 0,
        "error": short(problem, _ERROR_MAX) if is_shown else "DatabaseError",
        "pending": backlog.calls,
        "awaits": [],
        "is_running": watch.reader_problem is not None,
        "step": None,
        "item": "table",
        "status": "failing" if problem else "overdue",
        "is_stopped": False,
    }
    return [row]
