"""The routes that show and change a limit."""

from __future__ import annotations

import logging
from typing import TYPE_CHECKING, Any

from node.errors import TenureError
from node.management.messages import Request, RequestError, parse_body
from node.services.limits.bounds import DECLARED, Bounds, check_text

if TYPE_CHECKING:
    from node.system.actor_system import ActorSystem

logger = logging.getLogger(__name__)

_USAGE = '{"name": "NAME or NAME/KEY"}; for set, add running, running_per_tenant or per_second'


def list_limits(overview: dict[str, Any]) -> dict[str, Any]:
    """Handle `GET /limits`."""
    silent = (row for row in overview["members"] if row["report"] != "fresh")
    return {
        "limits": overview["limits"],
        "count": overview["totals"]["limits"]["count"],
        "declared": {name: bounds.given() for name, bounds in sorted(DECLARED.items())},
        "incomplete": [{"member": row["address"], "why": "it has not reported"} for row in silent],
    }


async def change_limit(system: ActorSystem, request: Request) -> dict[str, Any]:
    """Handle `POST /limits/set`, `/limits/reset`, `/limits/pause` and `/limits/resume`."""
    from node.services.limits.ledger import Ledger

    action = request.path.rpartition("/")[2]
    body = parse_body(request, _USAGE, "name", unchecked=vars(Bounds()))
    limit_id, timeout_s = body.pop("name"), body.pop("timeout_s")
    name, _, key = limit_id.partition("/")
    if name not in DECLARED or system.reporter is None:
        hint = f"ask a member that does; this one has {', '.join(sorted(DECLARED)) or 'none'}"
        raise RequestError(404, f"this member declares no limit {name!r:.80}", hint)
    try:
        check_text("key", key)
        bounds = Bounds(**body)
    except ValueError as error:
        raise RequestError(400, str(error), "correct it, or use pause to stop all") from error
    if bool(bounds.given()) != (action == "set"):
        what = "set needs a bound" if action == "set" else f"{action} takes no bound"
        raise RequestError(400, what, "pass running, running_per_tenant or per_second only to set")
    extra = {"by": request.remote, "limit": limit_id, "action": action, **bounds.given()}
    logger.warning("asked to change a limit over http", extra=extra)
    ledger = system.entities(Ledger)[limit_id if key else name]
    try:
        return (await ledger.change.options(timeout_s=timeout_s)(action, bounds))._asdict()
    except TenureError as error:
        raise RequestError(504, f"the outcome is unknown: {error}", "repeat the command") from error
