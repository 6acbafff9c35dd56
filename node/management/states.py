"""The routes that migrate a type's stored states, and that export or replace one."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from typing import TYPE_CHECKING, Any

from node.errors import MessageError
from node.management.messages import DOWN_TIMEOUT_S, Request, RequestError, parse_body, parse_query

if TYPE_CHECKING:
    from node.monitoring.inspection.state_desk import StateDesk

Json = dict[str, Any]
OpenDesk = Callable[[float], "StateDesk"]  # takes the timeout of a member's part

SET_PATH = "/state/set"
SET_BYTES_MAX = 8 << 20
_SET = '{"name": "TYPE/ID", "seq": 1, "version": 1, "state": …}'
_MIGRATE = '{"type": "TYPE", "after": null, "dry_run": false}'
_HINTS = {
    400: "correct it and retry",
    404: "`tenure entities TYPE` lists the ids",
    409: "start again from `tenure state get`",
    422: "no state can repair that; deploy a migration that accepts this entry",
    504: "the outcome is unknown, and `tenure state get` shows it",
}


async def get_state(desk: OpenDesk, request: Request) -> Json:
    """Handle `GET /state`."""
    name = parse_query(request, "name")["name"]
    return await _answer(name, desk(DOWN_TIMEOUT_S).state(name), _HINTS)


async def set_state(desk: OpenDesk, request: Request) -> Json:
    """Handle `POST /state/set`."""
    from node.serialization.json_edits import parse_json

    body = parse_body(request, _SET, "name", unchecked={"seq", "version", "state", "problem"})
    try:
        parse_json(request.body)
    except MessageError as error:
        raise RequestError(400, f"invalid body: {error}", _HINTS[400]) from None
    if "state" not in body:
        raise RequestError(400, "`state` is missing", f"send {_SET}")
    for key, number in (("seq", body.get("seq")), ("version", body.get("version", 1))):
        if type(number) is not int or number < 1:
            raise RequestError(400, f"`{key}` must be the integer that was read", f"send {_SET}")
    change = {key: body[key] for key in ("seq", "version", "state") if key in body}
    reply = desk(body["timeout_s"]).state(body["name"], change | {"by": request.remote})
    return await _answer(body["name"], reply, _HINTS)


async def migrate(desk: OpenDesk, request: Request) -> Json:
    """Handle `POST /migrate`."""
    body = parse_body(request, _MIGRATE, "type", {"after"}, unchecked={"dry_run"})
    if type(is_dry := body.get("dry_run", False)) is not bool:
        raise RequestError(400, "`dry_run` must be true or false", f"send {_MIGRATE}")
    page = desk(body["timeout_s"]).migrate(body["type"], body.get("after"), is_dry=is_dry)
    return await _answer(body["type"], page, {409: "finish the deploy, or pass --dry-run"})


async def _answer(name: str, reply: Awaitable[Json], hints: dict[int, str]) -> Json:
    from node.monitoring.inspection.state_desk import RefusedError

    try:
        return await reply
    except RefusedError as error:
        status, why = error.args
        raise RequestError(
            status,
            f"{name}: {why}",
            hints.get(status, "try again, perhaps with a longer --timeout-s"),
        ) from None
