"""Check that the calls of `send_in` leave their table, and that the code can read those in it."""

import asyncio
import contextlib
from collections.abc import AsyncIterator

from node.actors.supervision import describe
from node.journal.store import Kind
from node.management.checklist.rules import TIMEOUT_S, Deployment, Finding
from node.management.checklist.stored_data import Code, type_at
from node.persistence.hosting.sql_watch import NO_READER, Waiting
from node.storage.sql.tables import READER, Backlog, DatabaseError, Tables
from node.storage.sql.urls import tables_at
from node.storage.work import payloads

OVERDUE_S = 60.0


async def check_sql_calls(deployment: Deployment) -> Finding | None:
    """Return None without a table. Old calls are only a warning, as a deploy may cure them."""
    if (waiting := await _waiting(deployment)) is None:
        return None
    table, backlog, problem = waiting
    text = _described(table, backlog)
    if problem:
        return Finding("failed", f"{text}: {problem}" if table else problem)
    if backlog.age_s >= OVERDUE_S:
        advice = "check that a member hosts SqlOutbox, and see `tenure work list`"
        return Finding("warning", f"{text}: {advice}")
    return Finding("ok", text)


async def _waiting(deployment: Deployment) -> Waiting | None:
    if deployment.sql is not None:
        await deployment.sql.look(on_any_member=True)
        return deployment.sql.waiting
    settings = deployment.settings
    if deployment.uses_journal:
        with contextlib.suppress(DatabaseError, ValueError, TimeoutError):  # `journal` reports it
            async with _opened(settings.journal, settings.cluster_name) as tables:
                if (backlog := await tables.backlog()) is not None:
                    return Waiting(tables.name_of("outbox"), backlog, "")
    return None


async def check_waiting_calls(url: str, cluster: str, code: Code) -> Finding | None:
    """Return a failure if this code would not deliver the calls in the journal's database."""
    try:
        async with _opened(url, cluster) as tables:
            backlog = await tables.backlog() or Backlog()
            samples = await tables.samples() if backlog.calls else []
    except DatabaseError, ValueError, TimeoutError:
        return None
    text = _described(tables.name_of("outbox"), backlog)
    if samples and not any(each.name == READER for each in code.classes):
        return Finding("failed", f"{text}, and {NO_READER}")
    for call in samples:
        if type_at(call.recipient) in code.classes:
            try:
                payloads.decode_message(Kind(call.name, call.shape), call.data)
            except Exception as error:  # noqa: BLE001 - a class may run its own code
                why = f"this code cannot read the {call.name} for {call.recipient}"
                return Finding("failed", f"{text}, and {why}: {describe(error)}")
    return None


@contextlib.asynccontextmanager
async def _opened(url: str, cluster: str) -> AsyncIterator[Tables]:
    tables = tables_at(url, cluster)
    try:
        async with asyncio.timeout(TIMEOUT_S):
            yield tables
    finally:
        await tables.close()


def _described(table: str, backlog: Backlog) -> str:
    oldest = f", the oldest for {backlog.age_s:.0f} s" if backlog.calls else ""
    return f"{backlog.calls} calls wait in {table}{oldest}"
