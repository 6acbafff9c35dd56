"""The routes that make a projection retry, or skip an entry."""

from __future__ import annotations

import logging
from collections.abc import Awaitable
from typing import TYPE_CHECKING

from lease.shell import shell_command
from node.errors import TenureError
from node.management.messages import Answer, Request, RequestError, json_answer, parse_body
from node.services.projections.errors import ProjectionError
from node.settings.model import is_unicode

if TYPE_CHECKING:
    from node.services.projections.handle import Projection
    from node.system.actor_system import ActorSystem

logger = logging.getLogger(__name__)

_SKIP = '{"name": "NAME", "entity_id": "ID", "seq": 7, "is_erasure": false, "timeout_s": 30}'


async def retry(system: ActorSystem, request: Request) -> Answer:
    """Handle `POST /projections/retry`."""
    body = parse_body(request, '{"name": "NAME", "timeout_s": 30}', "name")
    name = body["name"]
    projection = _projection(system, name)
    extra = {"by": request.remote, "projection": name}
    logger.info("asked to retry a projection over http", extra=extra)
    await _outcome(projection.retry(body["timeout_s"]), name)
    return json_answer({"name": name, "retried": True})


async def skip(system: ActorSystem, request: Request) -> Answer:
    """Handle `POST /projections/skip`."""
    body = parse_body(request, _SKIP, "name", {"entity_id"}, unchecked={"seq", "is_erasure"})
    name, entity_id, seq = body["name"], body.get("entity_id"), body.get("seq")
    is_erasure = body.get("is_erasure", False)
    if entity_id is None or not is_unicode(entity_id):
        raise RequestError(400, "`entity_id` must be a string", f"send {_SKIP}")
    if type(seq) is not int or not 0 < seq < 2**63:
        raise RequestError(400, "`seq` must be an integer above 0", f"send {_SKIP}")
    if type(is_erasure) is not bool:
        raise RequestError(400, "`is_erasure` must be true or false", f"send {_SKIP}")
    projection = _projection(system, name)
    entry = {"entity_id": entity_id, "seq": seq, "is_erasure": is_erasure}
    extra = {"by": request.remote, "projection": name, **entry}
    logger.warning("asked to skip an entry of a projection over http", extra=extra)
    skipping = projection.skip(entity_id, seq, is_erasure=is_erasure, timeout_s=body["timeout_s"])
    await _outcome(skipping, name)
    return json_answer({"name": name, "skipped": entry})


def _projection(system: ActorSystem, name: str) -> Projection:
    if system.reporter is None:
        raise RequestError(404, "a local system has no cluster", "pass port= and seeds=")
    projections = system.cluster.projections
    if name not in projections.names:
        known = ", ".join(projections.names) or "none"
        what = f"this member has not started a projection {name[:100]!r}"
        raise RequestError(404, what, f"ask a member that has; this one has {known}")
    return projections.get(name)


async def _outcome(command: Awaitable[None], name: str) -> None:
    hint = f"`{shell_command('tenure inspect', f'projection.{name}')}` shows its status"
    try:
        await command
    except ProjectionError as error:
        raise RequestError(409, str(error), hint) from error
    except (TenureError, TimeoutError) as error:
        raise RequestError(504, f"the outcome is unknown: {error}", hint) from error
