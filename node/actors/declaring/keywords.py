"""A clear error for a public method whose arguments were passed by position."""

import functools
import inspect
from collections.abc import Callable
from typing import Any, cast


def by_keyword[F: Callable[..., Any]](usage: str) -> Callable[[F], F]:
    """Show `usage` in place of Python's own error, which counts `self` and names no keyword."""

    def decorate(method: F) -> F:
        def check(args: tuple[object, ...]) -> None:
            if len(args) > method.__code__.co_argcount:
                name = method.__qualname__.removesuffix(".__init__")
                raise TypeError(f"{name} got too many positional arguments: write {usage}")

        def call(*args: object, **kwargs: object) -> object:
            check(args)
            return method(*args, **kwargs)

        async def call_async(*args: object, **kwargs: object) -> object:
            check(args)
            return await method(*args, **kwargs)

        wrapper = call_async if inspect.iscoroutinefunction(method) else call
        return cast(F, functools.update_wrapper(wrapper, method))

    return decorate
