"""The requests, responses and errors that route handlers work with."""

import json
from collections.abc import Collection, Mapping
from typing import Any, NamedTuple

from node.serialization.json_limits import STATE_REMEDY, STATE_VALUES_MAX, has_more_values

JSON = "application/json"
BODY_BYTES_MAX = 4096
BODY_TIMEOUT_S = 5.0
DOWN_TIMEOUT_S = 30.0  # longer than a graceful shutdown
DOWN_TIMEOUT_MAX_S = 3600.0


class Request(NamedTuple):
    """A request whose body has been read."""

    method: str
    path: str
    remote: str  # the caller's IP address, or "" if unknown
    headers: Mapping[str, str]
    body: bytes = b""
    query: Mapping[str, str] = frozendict()


class Answer(NamedTuple):
    """A response."""

    status: int
    body: bytes
    content_type: str = JSON


class RequestError(Exception):
    """Ends a request with `{"error": what went wrong, "do": how to fix it}`."""

    def __init__(self, status: int, what: str, do: str) -> None:
        super().__init__(what)
        self.answer = json_answer({"error": what, "do": do}, status)


def json_answer(value: object, status: int = 200) -> Answer:
    """Encode `value` as a JSON response."""
    return Answer(status, json.dumps(value, separators=(",", ":")).encode() + b"\n")


def parse_query(request: Request, required: str | None, *optional: str) -> dict[str, str]:
    """Return the named parameters of the URL. One that is omitted is empty."""
    names = optional if required is None else (required, *optional)
    hint = f"pass ?{required}=" + (f", and optionally {', '.join(optional)}" if optional else "")
    if required is None:
        hint = f"pass any of {', '.join(optional)}"
    if unknown := sorted(request.query.keys() - names):
        raise RequestError(400, f"unknown parameter {unknown[0][:80]!r}", hint)
    if required is not None and not request.query.get(required):
        raise RequestError(400, f"the parameter `{required}` is missing", hint)
    return {name: request.query.get(name, "") for name in names}


def parse_count(name: str, text: str, default: int, counts: range) -> int:
    """Parse a parameter that is a number, or return `default` if it is empty."""
    if text and not (text.isdecimal() and len(text) < 10 and int(text) in counts):
        what = f"invalid {name}={text[:40]!r}"
        raise RequestError(400, what, f"pass a number from {counts[0]} to {counts[-1]}")
    return int(text or default)


def parse_body(
    request: Request,
    usage: str,
    required: str,
    optional: Collection[str] = (),
    *,
    unchecked: Collection[str] = (),
) -> dict[str, Any]:
    """Parse a JSON object of string fields and `timeout_s`. Errors suggest sending `usage`.

    The caller validates the fields that are `unchecked`.
    """
    hint = f"send {usage}"
    try:
        text = request.body.decode(json.detect_encoding(request.body), "surrogatepass")
        if has_more_values(text, STATE_VALUES_MAX):
            what = f"the body may have at most {STATE_VALUES_MAX} values, or fewer if they are deep"
            raise RequestError(413, what, STATE_REMEDY)
        body = json.loads(text)
    except ValueError, RecursionError:
        raise RequestError(400, "the body is not valid JSON", hint) from None
    fields = body if isinstance(body, dict) else {}
    for name in (required, *(name for name in optional if fields.get(name) is not None)):
        if not isinstance(fields.get(name), str):
            raise RequestError(400, f"`{name}` must be a string", hint)
    if unknown := sorted(fields.keys() - {required, *optional, *unchecked, "timeout_s"}):
        raise RequestError(400, f"unknown field {unknown[0][:80]!r}", hint)
    timeout_s = fields.get("timeout_s", DOWN_TIMEOUT_S)
    if type(timeout_s) not in (int, float) or not 0 < timeout_s <= DOWN_TIMEOUT_MAX_S:
        what = f"`timeout_s` must be a number above 0 and at most {DOWN_TIMEOUT_MAX_S:g}"
        raise RequestError(400, what, hint)
    return {**fields, "timeout_s": float(timeout_s)}
