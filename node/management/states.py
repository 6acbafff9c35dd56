"""The routes that migrate or repair a type's states, and that export, replace or trace one."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from datetime import UTC, datetime, timedelta
from typing import TYPE_CHECKING, Any

from node.base.times import EXPECTED, parse_time
from node.errors import MessageError
from node.management.messages import (
    DOWN_TIMEOUT_S,
    Request,
    RequestError,
    parse_body,
    parse_count,
    parse_query,
)

if TYPE_CHECKING:
    from node.operations.states.state_desk import StateDesk
    from node.operations.states.state_inquiries import (
        BeganRequest,
        ChangedRequest,
        PeriodFields,
        PeriodRequest,
        ReadRequest,
        RepairRequest,
    )

Json = dict[str, Any]
OpenDesk = Callable[[float], "StateDesk"]  # takes the timeout of a member's part

SET_PATH, REPAIR_PATH = LARGE_PATHS = "/state/set", "/state/repair"
SET_BYTES_MAX = 8 << 20
REPAIR_IDS_MAX = 1_000
REPAIR_STATES_BYTES_MAX = 2 << 20  # in Base64: a batch of the command, and then a largest state
_SET = '{"name": "TYPE/ID", "seq": 1, "version": 1, "state": …}'
_MIGRATE = '{"type": "TYPE", "after": null, "dry_run": false}'
_REPAIR = "what `tenure state repair` sends"
# The types of the fields of each step of a repair.
_STEPS: dict[str, dict[str, Any]] = {
    "ids": {"after": str | None, "since": str | None},
    "began": {"repair": str, "position": int | None},
    "changed": {"position": int},
    "period": {"since": str, "until": str, "methods": list},
    "undo": {"ids": list, "repair": str, "version": int, "period": list, "dry_run": bool},
    "read": {"ids": list, "repair": str, "at": str | None},
    "series": {"ids": list, "repair": str, "period": list, "known": dict},
    "calls": {"ids": list, "repair": str, "period": list, "known": dict},
    "store": {"changes": dict, "repair": str, "version": int, "shape": str, "dry_run": bool},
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
    reply = desk(DOWN_TIMEOUT_S).state(name, _optional_time_us(at))
    return await _answer(name, reply, _HINTS)


async def get_history(desk: OpenDesk, request: Request) -> Json:
    """Handle `GET /state/history`."""
    name, before, limit = parse_query(request, "name", "before", "limit").values()
    before_us = _optional_time_us(before)
    count = parse_count("limit", limit, 20, range(1, 101))
    return await _answer(name, desk(DOWN_TIMEOUT_S).history(name, before_us, count), _HINTS)


def _optional_time_us(text: str | None) -> int | None:
    return _time_us(text) if text else None


def _time_us(text: str) -> int:
    try:
        since = parse_time(text) - datetime.fromtimestamp(0, UTC)
    except ValueError, TypeError:
        raise RequestError(400, f"invalid time {text!r:.40}", f"pass {EXPECTED}") from None
    return since // timedelta(microseconds=1)


async def repair(desk: OpenDesk, request: Request) -> Json:
    """Handle `POST /state/repair`."""
    names = {name for fields in _STEPS.values() for name in fields}
    body = parse_body(request, _REPAIR, "type", {"step", "repair"}, unchecked=names)
    types = _STEPS.get(body.get("step", ""), {})
    order: Json = {name: body.get(name) for name in types}
    if (
        not types
        or not all(isinstance(order[name], kind) for name, kind in types.items())
        or not _has_valid_items(order)
    ):
        raise RequestError(400, "`step` or one of its fields is invalid", f"send {_REPAIR}")
    if not 0 < len(label := body.get("repair") or "") <= LABEL_MAX or not label.isprintable():
        raise RequestError(400, "invalid label", f"pass 1 to {LABEL_MAX} printable characters")
    _check_batch(order)
    step = _step(desk, body, order, request.remote)
    hints = {400: _HINTS[400], 409: "finish the deploy, and run the same command again"}
    return await _answer(body["type"], step, hints)


def _check_batch(order: Json) -> None:
    """The states are packed, so the limit on the body's values does not bound their work."""
    changes = order.get("changes", {})
    size = sum(len(each["state"]) for each in changes.values())
    if len(order.get("ids") or changes) > REPAIR_IDS_MAX or size > REPAIR_STATES_BYTES_MAX:
        what = f"a step takes {REPAIR_IDS_MAX} ids, and {REPAIR_STATES_BYTES_MAX} bytes of states"
        raise RequestError(413, what, "send them in several requests")


def _step(desk: OpenDesk, body: Json, order: Json, by: str) -> Awaitable[Json]:
    """Turn the checked fields `order` of a step into a request for the members."""
    from node.operations.states.state_inquiries import BEGAN, CHANGED_IDS, PERIOD

    type_name = body["type"]
    timeout_s = body["timeout_s"]
    match body["step"]:
        case "ids":
            since_us = _optional_time_us(order["since"])
            return desk(timeout_s).ids(type_name, {"after": order["after"], "since_us": since_us})
        case "began":
            began: BeganRequest = {"repair": order["repair"], "position": order["position"]}
            return desk(timeout_s).prepare(type_name, BEGAN, began)
        case "changed":
            changed: ChangedRequest = {"position": order["position"]}
            return desk(timeout_s).prepare(type_name, CHANGED_IDS, changed)
        case "period":
            period: PeriodRequest = {
                "methods": order["methods"],
                "since_us": _time_us(order["since"]),
                "until_us": _time_us(order["until"]),
            }
            return desk(timeout_s).prepare(type_name, PERIOD, period)
        case "read" | "series" | "calls":
            read = _read_request(body, order)
            return desk(timeout_s).read(type_name, read)
        case _:
            write = _repair_request(body, order, by)
            return desk(timeout_s).repair(type_name, write)


def _read_request(body: Json, order: Json) -> ReadRequest:
    request: ReadRequest = {"ids": order["ids"], "repair": order["repair"], "at_us": None}
    if "period" in body:
        request["period"] = _period(body["period"])
    if "at" in order:
        request["at_us"] = _optional_time_us(order["at"])
    if "known" in order:
        request["known"] = order["known"]
    if body["step"] == "calls":
        request["by_call"] = True
    return request


def _repair_request(body: Json, order: Json, by: str) -> RepairRequest:
    changes = order.get("changes", {})
    request: RepairRequest = {
        "ids": order.get("ids", list(changes)),
        "changes": changes,
        "repair": order["repair"],
        "version": order["version"],
        "is_dry": order["dry_run"],
        "by": by,
        "only_home": True,
    }
    if "shape" in order:
        request["shape"] = order["shape"]
    if "period" in body:
        request["period"] = _period(body["period"])
    return request


def _period(given: object) -> PeriodFields:
    match given:
        case [int(since), int(until), list(methods)] if all(
            isinstance(each, str) for each in methods
        ):
            return since, until, methods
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
    reply = desk(body["timeout_s"]).replace(
        body["name"], body["seq"], body.get("version"), body["state"], request.remote
    )
    return await _answer(body["name"], reply, _HINTS)


async def migrate(desk: OpenDesk, request: Request) -> Json:
    """Handle `POST /migrate`."""
    body = parse_body(request, _MIGRATE, "type", {"after"}, unchecked={"dry_run"})
    if type(is_dry := body.get("dry_run", False)) is not bool:
        raise RequestError(400, "`dry_run` must be true or false", f"send {_MIGRATE}")
    page = desk(body["timeout_s"]).migrate(body["type"], body.get("after"), is_dry=is_dry)
    return await _answer(body["type"], page, {409: "finish the deploy, or pass --dry-run"})


async def _answer(name: str, reply: Awaitable[Json], hints: dict[int, str]) -> Json:
    from node.operations.states.state_desk import RefusedError

    try:
        return await reply
    except RefusedError as error:
        status, why = error.args
        raise RequestError(
            status,
            f"{name}: {why}",
            hints.get(status, "try again, perhaps with a longer --timeout-s"),
        ) from None
