"""The stored forms of what an HTTP client's exception holds. They are part of the journal's format.

- `["headers", library, [[name, value]]]`. The value of a credential is nil.
- `["response", library, status, reason, headers, encoding, body, details]`. The body is false if
  it was not read, and nil if it is too long or repeats a credential.
- `["stripe", module, qualified name, values]`.

Each is rebuilt as its library's class, so it reads as it did. No library is imported before that.
"""

import contextlib
import functools
import io
from datetime import timedelta
from typing import Any

from node.jobs.forms import results
from node.jobs.forms.credentials import MASK, Credentials, is_credential, libraries_of
from node.jobs.forms.placeholders import NotStoredError, Placeholder
from node.jobs.forms.stored_classes import find_class

BODY_BYTES_MAX = 16 << 10
_HTTPX = ("httpx", "httpx2")
_CLIENTS = frozenset({*_HTTPX, "aiohttp", "anthropic", "openai", "requests", "stripe"})
# By the library and name of a class.
_HEADERS = {
    ("httpx", "Headers"),
    ("httpx2", "Headers"),
    ("requests", "CaseInsensitiveDict"),
    ("multidict", "CIMultiDictProxy"),
    ("http", "HTTPMessage"),
}
_RESPONSES = {("httpx", "Response"), ("httpx2", "Response"), ("requests", "Response")}
_BODY = f"a body that has more than {BODY_BYTES_MAX} bytes, repeats a key or was not read"


def is_from_a_client(error: Exception) -> bool:
    """Return whether an exception's own values may be as long as a body."""
    return bool(libraries_of(error) & _CLIENTS)


def describe(name: str, value: Any, credentials: Credentials) -> list[Any] | None:
    """Return the form of an exception's attribute, or None if it is of another kind."""
    if library := _library_of(value, _HEADERS):
        return _describe_headers(library, value, credentials)
    if name == "headers" and type(value) is dict and any(map(is_credential, map(str, value))):
        return _describe_headers("builtins", value, credentials)
    if library := _library_of(value, _RESPONSES):
        return _describe_response(library, value, credentials)
    if _library_of(value, {("stripe", "StripeObject")}):
        cls = type(value)
        return ["stripe", cls.__module__, cls.__qualname__, results.encode(value.to_dict(), None)]
    return None


def build(form: list[Any]) -> object:
    """Reverse `describe`. Raises an exception if the form or its library is unknown."""
    match form:
        case ["headers", library, pairs]:
            return _build_headers(library, pairs)
        case ["response", "requests", *parts]:
            return _build_requests_response(*parts)
        case ["response", library, *parts] if library in _HTTPX:
            return _build_httpx_response(library, *parts)
        case ["stripe", module, name, values]:
            if issubclass(
                cls := _class_named(module, name), _class_named("stripe", "StripeObject")
            ):
                return cls.construct_from(results.replay(values, None), None)
    raise ValueError(form[0])


def _library_of(value: object, classes: set[tuple[str, str]]) -> str:
    bases = ((each.__module__.partition(".")[0], each.__name__) for each in type(value).__mro__)
    return next((library for library, name in bases if (library, name) in classes), "")


def _class_named(module: str, name: str) -> Any:
    if (cls := find_class(module, name, __name__)) is None:
        raise ImportError(module)
    return cls


# Headers


def _describe_headers(library: str, headers: Any, credentials: Credentials) -> list[Any]:
    def stored(name: str, value: Any) -> object:
        if type(value) is Placeholder or is_credential(name):
            return None
        return None if credentials.occur_in(str(value).encode(errors="replace")) else value

    if library in _HTTPX:
        pairs = headers.multi_items()
    else:
        pairs = headers.raw_items() if library == "http" else headers.items()
    return ["headers", library, [[str(name), stored(str(name), value)] for name, value in pairs]]


def _build_headers(library: str, stored: list[list[Any]]) -> Any:
    if library in _HTTPX:
        return _build_httpx_headers(library, stored)
    pairs = [(name, _withheld(name) if value is None else value) for name, value in stored]
    match library:
        case "requests":
            return _class_named("requests.structures", "CaseInsensitiveDict")(pairs)
        case "multidict":
            writable = _class_named(library, "CIMultiDict")(pairs)
            return _class_named(library, "CIMultiDictProxy")(writable)
        case "http":
            message = _class_named("http.client", "HTTPMessage")()
            for name, value in pairs:
                message.set_raw(name, value)
            return message
        case "builtins":
            return dict(pairs)
    raise ValueError(library)


def _withheld(name: str) -> Placeholder:
    return Placeholder(f"the header {name!r}, which may have a credential,")


def _build_httpx_headers(library: str, stored: list[list[Any]]) -> Any:
    """httpx takes only strings, so a subclass puts the placeholders in as values are read."""
    cls = _class_named(library, "Headers")
    pairs = [(name, MASK if value is None else value) for name, value in stored]
    withheld = frozenset(name for name, value in stored if value is None)
    if not withheld:
        return cls(pairs, encoding="utf-8")
    headers = _withholding(cls)(pairs, encoding="utf-8")
    headers.withheld = withheld
    return headers


@functools.cache
def _withholding(base: Any) -> Any:
    class Headers(base):  # type: ignore[misc]
        withheld: frozenset[str] = frozenset()

        def _checked(self, name: str, value: str) -> object:
            return _withheld(name) if name.lower() in self.withheld else value

        def __getitem__(self, name: str) -> object:
            return self._checked(name, super().__getitem__(name))

        def get_list(self, key: str, split_commas: bool = False) -> list[object]:
            return [self._checked(key, each) for each in super().get_list(key, split_commas)]

        def multi_items(self) -> list[tuple[str, object]]:
            return [(name, self._checked(name, value)) for name, value in super().multi_items()]

        def items(self) -> Any:
            return dict(self).items()

        def values(self) -> Any:
            return dict(self).values()

        def copy(self) -> Headers:
            copied = Headers(self, encoding=self.encoding)
            copied.withheld = self.withheld
            return copied

    return Headers


# Responses


def _describe_response(library: str, response: Any, credentials: Credentials) -> list[Any]:
    is_httpx = library in _HTTPX
    body = _body_of(library, response, credentials)
    is_redirected = type(response.history) is Placeholder or bool(response.history)
    details: dict[str, Any] = {"history": is_redirected}
    with contextlib.suppress(RuntimeError):  # httpx knows it only once the response is closed
        details["elapsed_us"] = response.elapsed // timedelta(microseconds=1)
    if is_httpx:
        details["version"] = response.http_version
    return [
        "response",
        library,
        int(response.status_code),
        response.reason_phrase if is_httpx else response.reason,
        _describe_headers(library, response.headers, credentials)[2],
        response.encoding if type(body) is bytes or not is_httpx else None,
        body,
        details,
    ]


def _body_of(library: str, response: Any, credentials: Credentials) -> bytes | bool | None:
    # requests has no public sign of an unread stream, and `content` would block on it.
    if library == "requests" and response._content is False and response.raw is not None:
        return False
    try:
        body: bytes = response.content or b""
    except NotStoredError:  # an outer step has raised a replayed exception
        return None
    except RuntimeError:  # httpx's `ResponseNotRead`
        return False
    return None if len(body) > BODY_BYTES_MAX or credentials.occur_in(body) else body


def _build_httpx_response(
    library: str,
    status: int,
    reason: str,
    headers: list[list[Any]],
    encoding: str | None,
    body: bytes | bool | None,
    details: dict[str, Any],
) -> Any:
    """Without a request, httpx itself refuses `request`, `url` and `cookies`."""
    cls = _class_named(library, "Response")
    extensions = {"reason_phrase": reason.encode(), "http_version": details["version"].encode()}
    if isinstance(body, bytes):
        response = cls(status, content=body, extensions=extensions)
        response.encoding = encoding
    else:
        cls = cls if body is False else _without_body(cls)
        response = cls(status, stream=Placeholder(_BODY), extensions=extensions)
    # The constructor would add some, and decompress the body again.
    response.headers = _build_httpx_headers(library, headers)
    if response.has_redirect_location:
        response.next_request = Placeholder("the next request")
    _add_details(response, details)
    return response


@functools.cache
def _without_body(base: Any) -> Any:
    """Handlers may expect the `ResponseNotRead` that httpx would raise."""

    class Response(base):  # type: ignore[misc]
        @property
        def content(self) -> bytes:
            raise NotStoredError(_BODY)

    return Response


def _build_requests_response(
    status: int,
    reason: str | None,
    headers: list[list[Any]],
    encoding: str | None,
    body: bytes | bool | None,
    details: dict[str, Any],
) -> Any:
    response = _without_request(_class_named("requests", "Response"))()
    response.status_code = status
    response.reason = reason
    response.headers = _build_headers("requests", headers)
    response.encoding = encoding
    if isinstance(body, bytes):
        response.raw = io.BytesIO(body)
        _ = response.content  # so that it can be read more than once
    else:
        response.raw = Placeholder(_BODY)
    for name in ("request", "url", "cookies"):
        setattr(response, name, Placeholder(f"the response's {name}"))
    _add_details(response, details)
    return response


@functools.cache
def _without_request(base: Any) -> Any:
    """`ok`, and so the truth of a response, would format the URL."""

    class Response(base):  # type: ignore[misc]
        @property
        def ok(self) -> bool:
            return not 400 <= self.status_code < 600

        @property
        def next(self) -> object:
            return Placeholder("the next request") if self.is_redirect else None

    return Response


def _add_details(response: Any, details: dict[str, Any]) -> None:
    if details["history"]:
        response.history = Placeholder("the response's history")
    if "elapsed_us" in details:
        response.elapsed = timedelta(microseconds=details["elapsed_us"])
