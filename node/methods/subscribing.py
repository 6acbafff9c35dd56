"""The type of a proxy's `subscribe`, which is that of its ref. Only type checkers import this."""

from contextlib import AbstractContextManager
from typing import Any, Protocol, Self, TypedDict, Unpack, overload

from lease.delays import Delay
from node.actors.subscribing import After, Readable, Subscription


class _Options(TypedDict, total=False):
    after: After
    name: str | None
    timeout_s: Delay


class _BlockingItems[T](Protocol):
    offset: int

    @property
    def cursor(self) -> str: ...
    def get(self, timeout_s: Delay | None = None) -> tuple[int, T] | None: ...
    def close(self) -> None: ...
    def __iter__(self) -> Self: ...
    def __next__(self) -> tuple[int, T]: ...


class _Async(Protocol):
    def __call__[T](self, feed: Readable[T], **options: Unpack[_Options]) -> Subscription[T]: ...


class _Blocking(Protocol):
    def __call__[T](
        self, feed: Readable[T], **options: Unpack[_Options]
    ) -> AbstractContextManager[_BlockingItems[T], None]: ...


class Subscribe:
    """Tells the two kinds of proxy apart, as `Method` does."""

    @overload
    def __get__(self, proxy: None, owner: type[Any]) -> _Blocking: ...
    @overload
    def __get__(self, proxy: object, owner: type[Any]) -> _Async: ...
    def __get__(self, proxy: object, owner: type[Any]) -> Any: ...
