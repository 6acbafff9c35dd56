"""A projection whose handler is stopped, as an item of stored work. Its item is the stop's id."""

from collections.abc import Iterator

from node.errors import TenureError
from node.operations.reports.texts import PATH_MAX, error_class, short
from node.operations.work.work_inquiries import CommandReply, Trouble
from node.persistence.work.commands import DONE, GONE, GONE_TEXT, REFUSED, UNKNOWN
from node.placement.singletons import PREFIX as SINGLETON_PREFIX
from node.services.projections.api import PREFIX, Projections
from node.services.projections.messages import describe_item
from node.storage.stop_marks import stop_in

KIND = "projection"


def stopped_projections(projections: Projections, *, is_private: bool) -> Iterator[Trouble]:
    """Describe the stopped projections that run on this member."""
    for status, for_s in projections._failing():
        if stop := stop_in(status.error):
            at = describe_item(status.entity_id, status.seq, status.is_erasure)
            yield {
                "name": PREFIX + status.name,
                "path": SINGLETON_PREFIX + PREFIX + status.name,
                "kind": KIND,
                "key": short(status.name, PATH_MAX),
                "message": short(at if status.seq else status.source),
                "is_outcome": False,
                "for_s": round(for_s, 3),
                "next_in_s": None,
                "failures": status.failures,
                "error": status.error if is_private else error_class(status.error),
                "pending": 1,
                "awaits": [],
                "is_running": True,
                "step": None,
                "item": stop,
                "status": "failing",
                "is_stopped": True,
            }


async def command_projection(
    projections: Projections, type_name: str, action: str, item: str, timeout_s: float
) -> CommandReply:
    """Carry out an operator's command for the stop of a projection that runs on this member."""
    rows = stopped_projections(projections, is_private=False)
    row = next((each for each in rows if (each["name"], each["item"]) == (type_name, item)), None)
    if row is None:
        return {"outcome": GONE, "explain": GONE_TEXT}
    if action != "retry":
        why = "it can only be retried; `tenure projection skip` passes over its entry"
        return {"outcome": REFUSED, "explain": why}
    try:
        await projections.get(row["key"]).retry(timeout_s)
    except (TenureError, TimeoutError, LookupError) as error:
        return {"outcome": UNKNOWN, "explain": str(error)}
    text = "its next attempt begins now"
    return {"outcome": DONE, "explain": text, "kind": KIND, "key": row["key"]}
