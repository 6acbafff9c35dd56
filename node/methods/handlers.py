"""Turn a method into the handler of its message class."""

import dis
import functools
import inspect
from collections.abc import Callable
from typing import Any

from node.errors import MessageError
from node.methods.constraints import check_of
from node.methods.inheritance import Declaration, annotations_of
from node.methods.messages import Generated, is_async
from node.serialization.copies import as_received, unchanged_types
from node.serialization.fields import FieldKind, any_kind
from node.serialization.schema import schema_of

# A parameter's name, the types that it takes as they are, and the function for any other value.
_Reader = tuple[str, frozenset[type], Callable[[Any], Any]]


def handler_of(declarations: list[Declaration], generated: Generated) -> Callable[..., Any]:
    """Return the method in the form that `@on` and `@job` take.

    Each run gets its own arguments, because a timer or a job uses one message many times.
    """
    function = declarations[0].marked.function
    body = _missing(generated) if is_unimplemented(function) else function
    readers: list[_Reader] | None = None  # the module may define a type after the class

    def plain(self: object, request: object, *run: object) -> Any:
        nonlocal readers
        if readers is None:
            readers = _readers(declarations, generated)
        arguments = {}
        for name, unchanged, read in readers:
            value = getattr(request, name)
            arguments[name] = value if type(value) in unchanged else read(value)
        return body(self, *run, **arguments)

    async def awaiting(self: object, request: object, *run: object) -> Any:
        return await plain(self, request, *run)

    handler = awaiting if is_async(function) else plain
    handler.__name__ = function.__name__
    handler.__qualname__ = function.__qualname__
    handler.__module__ = function.__module__
    return handler


def _readers(declarations: list[Declaration], generated: Generated) -> list[_Reader]:
    try:
        kinds = {field.name: kind for field, kind in schema_of(generated.cls).fields}
    except MessageError:  # its message never leaves the actor
        kinds = {each.name: any_kind(each.name) for each in generated.parameters}
    readers: list[_Reader] = []
    for each in generated.parameters:
        kind, where = kinds[each.name], f"invalid {each.name} for {generated.cls.__name__}"
        annotations = annotations_of(declarations, each.name)
        checks = [check for one in annotations if (check := check_of(one, where))]
        unchanged = frozenset() if checks else unchanged_types(kind)
        readers.append((each.name, unchanged, functools.partial(_read, kind, checks, each.default)))
    return readers


def _read(kind: FieldKind, checks: list[Callable[..., None]], default: object, value: Any) -> Any:
    value = as_received(value, kind)
    if checks and (value == default) is not True:  # as in pydantic, a default is exempt
        for check in checks:
            check(value)
    return value


def is_unimplemented(function: Callable[..., Any]) -> bool:
    """Return whether a method is abstract and has an empty body, so that it would return None."""

    def empty() -> None: ...
    async def empty_async() -> None: ...

    is_abstract = getattr(function, "__isabstractmethod__", False)
    return is_abstract and _steps(inspect.unwrap(function)) in map(_steps, (empty, empty_async))


def _steps(function: Callable[..., Any]) -> list[tuple[str, object]]:
    return [(op.opname, op.argval) for op in dis.get_instructions(function) if op.opname != "NOP"]


def _missing(generated: Generated) -> Callable[..., Any]:
    def fail(self: object, /, *_run: object, **_arguments: object) -> None:
        name = generated.cls.__name__
        raise NotImplementedError(f"{name} is abstract: implement it in {type(self).__name__}")

    return fail
