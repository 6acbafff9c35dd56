"""Try an actor class on what its streams hold besides a state: their work and their feeds.

`tenure migrate --dry-run` and `tenure check` share this. It claims no stream, and writes nothing.
"""

import inspect
from collections.abc import AsyncIterator, Callable, Collection, Sequence
from functools import lru_cache, partial

from node.actors.supervision import describe
from node.errors import MessageError
from node.jobs import entry as jobs
from node.jobs import queues
from node.jobs.declarations import why_no_method
from node.jobs.ended import QUEUE_PREFIX
from node.jobs.forms import results
from node.jobs.steps import log as step_log
from node.journal.errors import JournalDamagedError
from node.journal.reminder_pages import OutdatedHeadError, reminder_pages, reminders_from
from node.journal.store import REMINDERS_END, Head, Journal, Loaded, Range, Reminder
from node.persistence.work.rows import describe_row
from node.serialization.messages import message_class
from node.services.feeds.host.stored_items import StoredItems, stored_items
from node.storage.formats import migrating_reader, records
from node.storage.formats.class_versions import classes_of, histories, type_name_of
from node.storage.formats.migrating_reader import UnknownVersionError
from node.storage.formats.state_forms import DURABLE_CLASSES
from node.storage.work import payloads

# The first problem of each entity, by its id.
Problems = dict[bytes, str]


async def problems_of(journal: Journal, actor: type, heads: Sequence[Head]) -> Problems:
    """Try all work and feed items of some streams. Raises what the journal raises."""
    found: Problems = {}
    pages = await journal.load([reminders_from(head) for head in heads])
    for head, page in zip(heads, pages, strict=True):
        if isinstance(page, JournalDamagedError):
            found[head.name.entity_id] = str(page)
        elif isinstance(page, Loaded) and (why := await _work_problem(journal, actor, head, page)):
            found[head.name.entity_id] = why
    for feed in stored_items(journal, actor):
        assert isinstance(feed, StoredItems)
        async for items in feed.pages_of(heads):
            for entity_id, offset, event in items:
                if entity_id not in found and (why := _failure(partial(feed.read, event))):
                    found[entity_id] = f"its item {offset} of the feed {feed.name}: {why}"
    return found


async def _work_problem(journal: Journal, actor: type, head: Head, first: Loaded) -> str:
    keys: list[bytes] = []
    try:
        async for page in reminder_pages(journal.load, head, first.reminders):
            for key, row in page.items():
                if why := _failure(partial(_read_row, actor, key, row)):
                    return f"its stored {why}"
            keys += [key for key in page if key >= REMINDERS_END]
    except JournalDamagedError as error:
        return str(error)
    except OutdatedHeadError:
        return ""
    async for what, why in job_values(journal, actor, head, keys):
        if why:
            return f"a {what}: {why}"
    return ""


def _read_row(actor: type, key: bytes, row: Reminder) -> str:
    found = describe_row(key, row)
    is_unknown = found["kind"] == "outbox" and message_class(row.kind.name) is None
    if is_unknown and not _is_defined(found["key"]):
        return ""  # only its recipient has to know the class
    why = found["error"]
    if not why and found["kind"] == "job" and found["state"] == "pending":
        why = why_no_method(actor, found["message"])
    return f"{found['kind']} {found['key']!r}: {why}" if why else ""


def _is_defined(path: str) -> bool:
    """Return whether this code has the class of the entity or singleton at a path."""
    return not set(path.split("/")[2:3]).isdisjoint(map(type_name_of, DURABLE_CLASSES))


async def job_values(
    journal: Journal,
    actor: type,
    head: Head,
    rows: Collection[bytes],
    on_readable_step: Callable[[bytes], None] | None = None,
    on_queued_request: Callable[[object], None] | None = None,
) -> AsyncIterator[tuple[str, str]]:
    """Yield the kind of each value that a stream's jobs have, and why it is unreadable if so."""
    parts: list[tuple[str, Range, Callable[[type, bytes], str]]] = []
    if any(key.startswith(QUEUE_PREFIX) for key in rows):
        read_queued = partial(_read_queued, on_request=on_queued_request)
        parts.append(("queued job", Range(head, *queues.VALUES), read_queued))
    started = (key for key in rows if key.startswith(jobs.JobEntry.PREFIX))
    parts += [("step", step_log.range_of(head, key), _read_step) for key in started]
    for what, rest, read in parts:
        while page := (await journal.values([rest]))[0]:
            if isinstance(page, JournalDamagedError):
                yield what, str(page)
                break
            for _, value in page:
                why = _failure(partial(read, actor, value))
                if on_readable_step and what == "step" and not why:
                    on_readable_step(value)
                yield what, why
            rest = rest._replace(start=page[-1][0] + b"\0")


def _read_queued(actor: type, value: bytes, on_request: Callable[[object], None] | None) -> str:
    request = payloads.decode_message(*queues.read_value(value))
    if on_request:
        on_request(request)
    return why_no_method(actor, request)


def _read_step(actor: type, value: bytes) -> str:
    """Only running a job shows the annotation of a step's function."""
    logged = step_log.read_value(value)
    label, outcome, _, _ = logged
    try:
        match None if logged.is_mark else records.unpack(outcome):
            case [0 | 3, bytes(shape), packed]:
                migrating_reader.try_by_name(shape, packed)
            case [1 | 4, *_]:
                results.decode(outcome, None, actor.__module__)
    except MessageError as error:
        if not (isinstance(error, UnknownVersionError) and _returns_old_class(actor)):
            return f"{label!r}: {error}"
    return ""


@lru_cache(maxsize=64)
def _returns_old_class(actor: type) -> bool:
    """Return whether a function near an actor may read steps with a class of an earlier version."""
    known = histories().by_owner.values()
    old = {cls for each in known for cls, last in each.last.items() if last < each.form.version}
    migrations = {step.function for each in known for step in each.form.upgrades.steps}
    owners = *actor.__mro__, inspect.getmodule(actor) or actor
    functions = {f for owner in owners for f in vars(owner).values() if inspect.isfunction(f)}
    schemas = filter(None, map(results.schema_of_result, functions - migrations))
    return any(not old.isdisjoint(classes_of(schema)) for schema in schemas)


def _failure(read: Callable[[], str | None]) -> str:
    """Return what `read` returns as a problem, or raises."""
    try:
        return read() or ""
    except Exception as error:  # noqa: BLE001 - a class may run its own code
        return str(error) if isinstance(error, MessageError) else describe(error)
