"""OpenTelemetry spans for asks, their handlers and their commits.

The W3C trace context rides on the ask's `trace` field, so it passes buffers and forwarding members
without their help. A handler replaces it with its own span's, which makes that span the parent of
its commit and of a recipient that it forwards to.
"""

from __future__ import annotations

import asyncio
import functools
import inspect
from collections.abc import Coroutine
from types import CoroutineType
from typing import TYPE_CHECKING, Any, Protocol

from node.actors.calls.ask import TRACE_BYTES_MAX, Asker, LocalAsk
from node.errors import SettingsError
from node.serialization.domain_errors import DomainError
from node.serialization.registry import wire_name

if TYPE_CHECKING:
    from opentelemetry.trace import Span, SpanKind, TracerProvider

    from node.actors.declaring.handlers import Handler
    from node.actors.reporting.tracer import EndSpan
    from node.actors.runtime import Runtime


class _HasRuntime(Protocol):
    @property
    def runtime(self) -> Runtime: ...


def enable_tracing(system: _HasRuntime, tracer_provider: TracerProvider | None = None) -> None:
    """Trace the asks that an open `ActorSystem` or client sends, and those that it handles.

    `tracer_provider` defaults to OpenTelemetry's global one, which may be configured later.

    Raises:
        SettingsError: OpenTelemetry is not installed.
        RuntimeError: The system is not open.
    """
    system.runtime.tracer = _Spans(system.runtime, tracer_provider)


class _Spans:
    """Implements `node.actors.reporting.tracer.Tracer`. A failing span processor never fails a
    message."""

    def __init__(self, runtime: Runtime, provider: TracerProvider | None) -> None:
        try:
            from opentelemetry import context, trace
            from opentelemetry.trace.propagation.tracecontext import TraceContextTextMapPropagator
        except ImportError as error:
            raise SettingsError(
                "tracing needs OpenTelemetry, which is not installed: "
                "run `pip install opentelemetry-sdk`"
            ) from error
        self._runtime = runtime
        self._api = trace
        self._contexts = context
        self._tracer = trace.get_tracer("tenure", tracer_provider=provider)
        self._w3c = TraceContextTextMapPropagator()

    def ask(self, ask: LocalAsk, message: object) -> None:
        """Start a child of the caller's span, which ends with the ask."""
        path = "" if ask.asked is None else ask.asked.path
        span = self._start("ask", self._api.SpanKind.CLIENT, None, path, _name(message))
        ask.trace = self._inject(span)

        def ended(future: asyncio.Future[None]) -> None:
            if ask.node is not None:
                span.set_attribute("server.address", ask.node.host)
                span.set_attribute("server.port", ask.node.port)
            self._end(span, asyncio.CancelledError() if future.cancelled() else ask.error)

        ask.future.add_done_callback(ended)

    def handler(self, handler: Handler, asker: Asker, path: str) -> Handler:
        """Return a handler that runs `handler` within a span."""
        call = self._call_async if inspect.iscoroutinefunction(handler) else self._call
        return functools.partial(call, handler, asker, path)

    def is_deferred(self, coroutine: object) -> bool:
        """Return whether a coroutine calls its handler only once it is started."""
        return getattr(coroutine, "cr_code", None) is _Spans._call_async.__code__

    def commit(self, asker: Asker, events: int) -> EndSpan:
        """Start the span from the end of a handler until the journal confirms its transaction."""
        span = self._start("commit", self._api.SpanKind.INTERNAL, asker.trace, "")
        span.set_attribute("tenure.events", events)
        return functools.partial(self._end, span)

    def _start_handling(self, asker: Asker, path: str, message: object) -> Span:
        span = self._start("handle", self._api.SpanKind.SERVER, asker.trace, path, _name(message))
        asker.trace = self._inject(span) or asker.trace
        return span

    def _call(self, handler: Handler, asker: Asker, path: str, actor: Any, message: Any) -> object:
        span = self._start_handling(asker, path, message)
        token = self._contexts.attach(self._api.set_span_in_context(span))
        try:
            result = handler(actor, message)
        except BaseException as error:
            self._end(span, error)
            raise
        finally:
            self._contexts.detach(token)
        if type(result) is CoroutineType:
            return self._continue(span, _Unstarted(result))
        self._end(span, None)
        return result

    async def _call_async(
        self, handler: Any, asker: Asker, path: str, actor: Any, message: Any
    ) -> object:
        span = self._start_handling(asker, path, message)
        return await self._continue(span, _Unstarted(handler(actor, message)))

    async def _continue(self, span: Span, handling: _Unstarted) -> object:
        token = self._contexts.attach(self._api.set_span_in_context(span))
        failure: BaseException | None = None
        try:
            return await handling.coroutine
        except BaseException as error:
            failure = error
            raise
        finally:
            if not isinstance(failure, GeneratorExit):  # which is raised in another context
                self._contexts.detach(token)
            self._end(span, failure)

    def _start(
        self, name: str, kind: SpanKind, parent: bytes | None, path: str, method: str = ""
    ) -> Span:
        attributes = {
            "rpc.system.name": "tenure",
            "rpc.system": "tenure",  # deprecated by OpenTelemetry, but dashboards may use it
            "tenure.member": self._runtime.here.address,
        }
        if method:
            name = f"{name} {method}"
            attributes["rpc.method"] = method
        if path:
            attributes["tenure.actor.path"] = path
        context = None
        if parent is not None:
            first, _, state = parent.decode("ascii", errors="replace").partition(" ")
            context = self._w3c.extract({"traceparent": first, "tracestate": state})
        started: list[Span] = []
        self._runtime.isolate(
            lambda: started.append(self._tracer.start_span(name, context, kind, attributes))
        )
        return started[0] if started else self._api.INVALID_SPAN

    def _inject(self, span: Span) -> bytes | None:
        headers: dict[str, str] = {}
        self._w3c.inject(headers, self._api.set_span_in_context(span))
        if not headers:
            return None
        first, state = headers["traceparent"].encode(), headers.get("tracestate", "").encode()
        return first + b" " + state if 0 < len(state) < TRACE_BYTES_MAX - len(first) else first

    def _end(self, span: Span, error: BaseException | None) -> None:
        if error is not None:
            span.set_attribute("error.type", type(error).__name__)
            if not isinstance(error, DomainError):
                span.set_status(self._api.StatusCode.ERROR, type(error).__name__)
        self._runtime.isolate(span.end)


class _Unstarted:
    """Closes a coroutine if the wrapper that should await it is closed before its first step."""

    def __init__(self, coroutine: Coroutine[Any, Any, object]) -> None:
        self.coroutine = coroutine

    def __del__(self) -> None:
        if inspect.getcoroutinestate(self.coroutine) == inspect.CORO_CREATED:
            self.coroutine.close()


def _name(message: object) -> str:
    return wire_name(type(message)) or type(message).__name__
