"""List the jobs that have ended, from the receipts of their outcomes. No stream is claimed.

A receipt has only a hash of its job's key, which may be personal data and must not outlive
`self.erase()`. So a list can select a key, but cannot show the keys.
"""

import ast
import json
import re
from collections.abc import Iterator
from typing import Any

import msgpack

from node.actors.calls.execution import hash_of
from node.jobs.awaiting.outcomes import erased_of, is_failure, is_outcome_of
from node.journal.errors import JournalError
from node.journal.outcomes import NEWEST, OutcomeScan, Place, StoredOutcome
from node.journal.store import Journal
from node.operations.reports.texts import short
from node.operations.work.work_inquiries import EndedJob, EndedPage, EndedRequest
from node.serialization.registry import wire_name
from node.storage.errors import JobCancelledError
from node.storage.work.pending import encode_key

# A page passes over at most this many batches of receipts, such as those of erased entities.
BATCHES_MAX = 4
BATCH = 1_000
_CURSOR = re.compile(r"([0-9]{1,18})\.([0-9]{1,18})\.((?:[0-9a-f]{2}){1,64})")
_CANCELLED = re.compile(r"the job (['\"].*['\"]) was cancelled")
_STRING_HEADER_BYTES = {0xD9: 2, 0xDA: 3, 0xDB: 5}


def parse_cursor(cursor: str) -> Place:
    """Return the place at which a page begins. Raises `ValueError`."""
    if not cursor:
        return NEWEST
    if (parsed := _CURSOR.fullmatch(cursor)) is None:
        raise ValueError(f"invalid after={cursor[:40]!r}: expected the `next` of a page")
    return Place(int(parsed[1]), int(parsed[2]), bytes.fromhex(parsed[3]))


def job_names(actor: Any, type_name: str) -> dict[str, str]:
    """Return how a list names each request that an actor class runs, by its wire name."""
    requests: list[type] = [*actor._tenure_jobs]
    for each in requests:  # grows while it is read
        requests.extend(type.__subclasses__(each))
    names = filter(None, map(wire_name, requests))
    return {name: name.removeprefix(f"{type_name}.") for name in names}


def is_selected(job: str, wire: str, listed: str) -> bool:
    """Return whether the filter `job`, which may be empty, selects a request with these names."""
    return job in ("", listed, wire, wire.rpartition(".")[2])


async def read_ended(
    journal: Journal, cluster: str, actor: type, request: EndedRequest, bytes_max: int
) -> EndedPage:
    """Return one page, newest first. Raises what the journal raises."""
    type_name, limit = request["type_name"], request["limit"]
    jobs = {
        hash_of(wire.encode()): listed
        for wire, listed in job_names(actor, type_name).items()
        if is_selected(request["job"], wire, listed)
    }
    entity_id = request["entity_id"].encode() or None
    before = parse_cursor(request["after"])
    # One more receipt than the page needs tells whether it is the last page.
    scan = OutcomeScan(cluster, type_name, entity_id, [*jobs], limit + 1, before)
    items: list[EndedJob] = []
    for _ in range(BATCHES_MAX):
        if (found := await journal._job_outcomes(scan)) is None:
            raise JournalError(
                f"the journal {journal.location} cannot list ended jobs, because it is a custom "
                "store: record them in a handler of JobEnded"
            )
        for row in found:
            if (item := _selected(row, jobs[row.digest], request)) is not None:
                if len(items) == limit or bytes_max <= 0:
                    return {"items": items, "next": _cursor(before)}
                items.append(item)
                bytes_max -= len(json.dumps(item))
            before = row.place
        if len(found) < scan.limit:
            return {"items": items, "next": None}
        scan = scan._replace(before=before, limit=BATCH)
    return {"items": items, "next": _cursor(before)}


def _cursor(place: Place) -> str:
    return f"{place.at_us}.{place.stream}.{place.key.hex()}"


def _selected(row: StoredOutcome, job: str, request: EndedRequest) -> EndedJob | None:
    """Return a receipt's item, unless it is erased or a filter rejects it."""
    if not row.is_wanted or erased_of(row.place.key) != row.erased:
        return None
    key = request.get("key")
    if key is not None and not is_outcome_of(row.place.key, encode_key(key)):
        return None
    item = _item(request["type_name"], job, row, request["is_private"])
    if key is not None:
        item["key"] = key
    return item if request.get("outcome") in (None, item["outcome"]) else None


def _item(type_name: str, job: str, row: StoredOutcome, is_private: bool) -> EndedJob:
    entity_id = row.entity_id.decode(errors="replace")
    item: EndedJob = {
        "name": f"{type_name}/{entity_id}" if entity_id else type_name,
        "job": job,
        "outcome": "done",
        "ended_at": row.place.at_us / 1e6,
        "ago_s": max(0, row.age_us) / 1e6,
        "error": None,
    }
    if is_failure(row.answer):
        error_class, text = _strings(row.answer)
        if error_class == JobCancelledError.__name__ and not _names_another_job(text, row):
            item["outcome"] = "cancelled"
        else:
            item["outcome"] = "failed"
            item["error"] = short(f"{error_class}: {text}" if is_private and text else error_class)
    return item


def _strings(answer: bytes) -> Iterator[str]:
    """Yield the class and the text of a stored error, whose end may be missing."""
    rest = answer[2:]
    for _ in range(2):
        unpacker = msgpack.Unpacker(unicode_errors="replace")
        unpacker.feed(rest)
        try:
            yield str(unpacker.unpack())
            rest = rest[unpacker.tell() :]
        except msgpack.OutOfData:
            yield rest[_STRING_HEADER_BYTES.get(rest[0], 1) if rest else 0 :].decode(
                errors="ignore"
            )
            rest = b""


def _names_another_job(text: str, row: StoredOutcome) -> bool:
    """A job fails with the same error if it awaits the result of a job that is cancelled."""
    if (quoted := _CANCELLED.fullmatch(text)) is None:
        return False
    try:
        name = str(ast.literal_eval(quoted[1])).encode()
    except SyntaxError, ValueError:  # the application has written the text
        return True
    return not is_outcome_of(row.place.key, name)
