"""What lets a type checker compare handlers and constructor arguments with their declarations.

Nothing here has an effect at run time.
"""

from collections.abc import Awaitable, Callable, Coroutine
from typing import Any, Protocol, overload

type Async[T] = Coroutine[Any, Any, T]


class Marks[M](Protocol):
    """The decorator for a handler of `M`, whose return value is not checked."""

    def __call__[A, R](self, handler: Callable[[A, M], R], /) -> Callable[[A, M], R]: ...


class MarksReplying[M, T](Protocol):
    """The decorator for a handler of `M` that replies with a `T`.

    A handler that stashes, forwards or calls `context.reply` returns None instead. Each form has
    its own overload, so that a direct call of the method keeps its type.
    """

    @overload
    def __call__[A](self, handler: Callable[[A, M], T], /) -> Callable[[A, M], T]: ...
    @overload
    def __call__[A](self, handler: Callable[[A, M], Async[T]], /) -> Callable[[A, M], Async[T]]: ...
    @overload
    def __call__[A](self, handler: Callable[[A, M], None], /) -> Callable[[A, M], None]: ...
    @overload
    def __call__[A](
        self, handler: Callable[[A, M], Async[None]], /
    ) -> Callable[[A, M], Async[None]]: ...
    @overload
    def __call__[A](self, handler: Callable[[A, M], T | None], /) -> Callable[[A, M], T | None]: ...
    @overload
    def __call__[A](
        self, handler: Callable[[A, M], Async[T | None]], /
    ) -> Callable[[A, M], Async[T | None]]: ...
    @overload
    def __call__[A](
        self, handler: Callable[[A, M], Awaitable[T | None] | T | None], /
    ) -> Callable[[A, M], Any]: ...


class Declaration[H](Protocol):
    """An `EntityType` or a `SingletonType`, whose handle is an `H`."""

    @property
    def _tenure_prefix(self) -> str: ...
    def _tenure_handle(self, router: Any, /) -> H: ...
