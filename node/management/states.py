"""The routes that migrate or repair a type's states, and that export, replace or trace one."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from datetime import UTC, datetime, timedelta
from typing import TYPE_CHECKING, Any

from node.errors import MessageError
from node.management.messages import (
    DOWN_TIMEOUT_S,
    Request,
    RequestError,
    parse_body,
    parse_count,
    parse_query,
)
from node.times import EXPECTED, parse_time

if TYPE_CHECKING:
    from node.monitoring.inspection.state_desk import StateDesk

Json = dict[str, Any]
OpenDesk = Callable[[float], "StateDesk"]  # takes the timeout of a member's part

SET_PATH, REPAIR_PATH = LARGE_PATHS = "/state/set", "/state/repair"
SET_BYTES_MAX = 8 << 20
_SET = '{"name": "TYPE/ID", "seq": 1, "version": 1, "state": …}'
_MIGRATE = '{"type": "TYPE", "after": null, "dry_run": false}'
_REPAIR = "what `tenure state repair` sends"
_STEPS: dict[str, tuple[str, dict[str, Any]]] = {  # the action, and the types of its fields
    "ids": ("ids", {"after": str | None, "since": str | None}),
    "began": ("began", {"repair": str, "position": int | None}),
    "changed": ("changed", {"position": int}),
    "period": ("period", {"since": str, "until": str, "methods": list}),
    "undo": (
        "repair",
        {"ids": list, "repair": str, "version": int, "period": list, "dry_run": bool},
    ),
    "read": ("read", {"ids": list, "repair": str, "at": str | None}),
    "series": ("read", {"ids": list, "repair": str, "period": list, "known": dict}),
    "calls": ("read", {"ids": list, "repair": str, "period": list, "known": dict}),
    "store": (
        "repair",
        {"changes": dict, "repair": str, "version": int, "shape": str, "dry_run": bool},
    ),
}
_CHANGE = {"seq": int, "state": str}
LABEL_MAX = 200
_HINTS = {
    400: "correct it and retry",
    404: "`tenure entities TYPE` lists the ids",
    409: "start again from `tenure state get`",
    410: "`tenure state history` shows which times are known",
    422: "no state can repair that; deploy a migration that accepts this entry",
    423: "wait until that command has ended; `tenure work list` shows it",
    504: "the outcome is unknown, and `tenure state get` shows it",
}


async def get_state(desk: OpenDesk, request: Request) -> Json:
    """Handle `GET /state`."""
    name, at = parse_query(request, "name", "at").values()
    opened = desk(DOWN_TIMEOUT_S)
    reply = opened.past(name, "get", at_us=_time_us(at)) if at else opened.state(name)
    return await _answer(name, reply, _HINTS)


async def get_history(desk: OpenDesk, request: Request) -> Json:
    """Handle `GET /state/history`."""
    name, before, limit = parse_query(request, "name", "before", "limit").values()
    page = {
        "before_us": _time_us(before) if before else None,
        "limit": parse_count("limit", limit, 20, range(1, 101)),
    }
    return await _answer(name, desk(DOWN_TIMEOUT_S).past(name, "history", **page), _HINTS)


def _time_us(text: str) -> int:
    try:
        since = parse_time(text) - datetime.fromtimestamp(0, UTC)
    except (ValueError, TypeError):
        raise RequestError(400, f"invalid time {text!r:.40}", f"pass {EXPECTED}") from None
    return since // timedelta(microseconds=1)


async def repair(desk: OpenDesk, request: Request) -> Json:
    """Handle `POST /state/repair`."""
    names = {name for _, fields in _STEPS.values() for name in fields}
    body = parse_body(request, _REPAIR, "type", {"step", "repair"}, unchecked=names)
    action, types = _STEPS.get(body.get("step", ""), ("", {}))
    order: Json = {name: body.get(name) for name in types}
    if (
        not action
        or not all(isinstance(order[name], kind) for name, kind in types.items())
        or not _has_valid_items(order)
    ):
        raise RequestError(400, "`step` or one of its fields is invalid", f"send {_REPAIR}")
    if not 0 < len(label := body.get("repair") or "") <= LABEL_MAX or not label.isprintable():
        raise RequestError(400, "invalid label", f"pass 1 to {LABEL_MAX} printable characters")
    if action in ("read", "repair") and "period" in body:
        order["period"] = _period(body["period"])
    if body["step"] == "calls":
        order["by_call"] = True
    if action == "read":
        at = order.pop("at", None)
        order["at_us"] = _time_us(at) if at else None
    elif action == "ids":
        since = order.pop("since")
        order["since_us"] = _time_us(since) if since else None
    elif action == "period":
        order["since_us"] = _time_us(order.pop("since"))
        order["until_us"] = _time_us(order.pop("until"))
    elif action == "repair":
        is_dry = order.pop("dry_run")
        changes = order.setdefault("changes", {})
        order |= {"ids": order.get("ids", list(changes)), "is_dry": is_dry, "by": request.remote}
    step = desk(body["timeout_s"]).repair(body["type"], action, order)
    hints = {400: _HINTS[400], 409: "finish the deploy, and run the same command again"}
    return await _answer(body["type"], step, hints)


def _period(given: object) -> object:
    match given:
        case [int(), int(), list(methods)] if all(isinstance(each, str) for each in methods):
            return given
    raise RequestError(400, "`period` is invalid", f"send {_REPAIR}")


def _has_valid_items(order: Json) -> bool:
    changes = order.get("changes", {}).values()
    if not all(type(seq) is int for seq in order.get("known", {}).values()):
        return False
    texts = *order.get("ids", ()), *order.get("methods", ())
    return all(isinstance(each, str) for each in texts) and all(
        isinstance(each, dict) and {key: type(each[key]) for key in each} == _CHANGE
        for each in changes
    )


async def set_state(desk: OpenDesk, request: Request) -> Json:
    """Handle `POST /state/set`."""
    from node.serialization.json_edits import parse_json

    fields = {"seq", "version", "state", "problem", "note"}
    body = parse_body(request, _SET, "name", unchecked=fields)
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
