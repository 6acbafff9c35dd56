"""The aiohttp application that serves `ROUTES`."""

from __future__ import annotations

import asyncio
from functools import partial
from typing import TYPE_CHECKING

from aiohttp import typedefs, web

from node.management.auth import has_token
from node.management.connections import Connections
from node.management.dashboard import SECURITY_HEADERS
from node.management.messages import BODY_BYTES_MAX, BODY_TIMEOUT_S, Answer, Request, RequestError
from node.management.routes import ROUTES, Handler, Routes, no_route
from node.management.states import LARGE_PATHS, SET_BYTES_MAX

if TYPE_CHECKING:
    from node.system.actor_system import ActorSystem


def make_app(
    system: ActorSystem, token_file: str | None, connections: Connections
) -> web.Application:
    """Build the application. GET routes also accept HEAD."""
    routes = Routes(system, token_file)

    async def handle(handler: Handler, request: web.Request) -> web.Response:
        is_large = request.path in LARGE_PATHS and has_token(_head_of(request), token_file)
        connections.allow(request.transport, SET_BYTES_MAX if is_large else 0)
        read = await _read(request, SET_BYTES_MAX if is_large else BODY_BYTES_MAX)
        connections.used(request.transport)
        if read.method != "POST":
            return _response(await routes.call(handler, read))
        with connections.keeping(request.transport):  # only an authorized request can wait
            return _response(await routes.call(handler, read))

    app = web.Application(middlewares=[_json_errors])
    app.add_routes(
        web.route(method, path, partial(handle, handler))
        for path, (method, handler) in ROUTES.items()
    )
    app.on_response_prepare.append(_set_headers)
    return app


@web.middleware
async def _json_errors(request: web.Request, handler: typedefs.Handler) -> web.StreamResponse:
    try:
        try:
            return await handler(request)
        except (web.HTTPNotFound, web.HTTPMethodNotAllowed) as error:
            allowed = min(getattr(error, "allowed_methods", ()), default=None)  # GET before HEAD
            return _response(no_route(await _read(request), allowed))
    except RequestError as error:
        return _response(error.answer)


async def _set_headers(request: web.Request, response: web.StreamResponse) -> None:
    response.headers.update({"Cache-Control": "no-store", "Server": "tenure"})  # hides versions
    response.headers.update(SECURITY_HEADERS)


def _response(answer: Answer) -> web.Response:
    headers = {"Content-Type": answer.content_type}
    return web.Response(status=answer.status, body=answer.body, headers=headers)


def _head_of(request: web.Request) -> Request:
    remote = request.remote or ""
    return Request(request.method, request.path, remote, request.headers, b"", request.query)


async def _read(request: web.Request, limit: int = BODY_BYTES_MAX) -> Request:
    body, hint = bytearray(), "send only the documented fields"
    if request.path in LARGE_PATHS:
        hint = f"send the token, and at most {SET_BYTES_MAX} bytes"
    try:
        async with asyncio.timeout(BODY_TIMEOUT_S):
            while request.method == "POST" and (chunk := await request.content.read(limit)):
                body += chunk
                if len(body) > limit:
                    what = f"the body is longer than {limit} bytes"
                    raise RequestError(413, what, hint)
    except ConnectionError:  # no response can be sent, but aiohttp would log a traceback
        raise RequestError(400, "the connection ended inside the body", "send it again") from None
    except TimeoutError:
        what = f"the body did not arrive within {BODY_TIMEOUT_S:g} s"
        raise RequestError(408, what, "send it with the headers") from None
    return _head_of(request)._replace(body=bytes(body))
