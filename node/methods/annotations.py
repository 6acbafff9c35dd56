"""What the annotations of a method mean in one actor class."""

import contextlib
import inspect
import sys
import types
import typing
from collections.abc import Callable, Mapping
from typing import Any

from node.errors import MessageError
from node.serialization.annotations import (
    Bindings,
    Deferred,
    arguments_of,
    bindings_by_class,
    substituted,
    variables_in,
)
from node.serialization.schema import check_value_type


class Annotations:
    """Resolves those of `function`, which `owner` defines and `cls` has.

    `scope` has the local names that they may use. A module may define a name after the class.
    """

    def __init__(
        self, function: Callable[..., Any], owner: type, cls: type, scope: Mapping[str, Any]
    ) -> None:
        self._globals = inspect.unwrap(function).__globals__
        self._where = function.__qualname__
        self._owner = owner
        self._cls = cls
        variables = {each.__name__: each for each in getattr(owner, "__type_params__", ())}
        self._scope = {**scope, **variables}

    def declared(self, annotation: Any) -> Any:
        """Return the type with its metadata and type arguments; `Any` if it cannot be sent."""
        return self._serializable(annotation, otherwise=Any)

    def sent(self, annotation: Any) -> Any:
        """Return the annotation for a field or the reply of a message."""
        with contextlib.suppress(NameError):
            written = self._evaluate(annotation, self._globals)
            if not variables_in(written):
                return written
        return Deferred(lambda: self._sent(annotation), self._where)

    def result(self, annotation: Any) -> Any:
        """Return the type of a job's result, which is `Any` unless it can be serialized."""
        return Deferred(lambda: self.declared(annotation), self._where)

    def _sent(self, annotation: Any) -> Any:
        """A variable whose argument cannot be serialized still takes plain values."""
        return self._serializable(annotation, otherwise=self._evaluate(annotation, self._globals))

    def _serializable(self, annotation: Any, *, otherwise: Any) -> Any:
        try:
            resolved = self._bound(self._evaluate(annotation, self._globals))
            check_value_type(resolved)
        except MessageError, NameError, AttributeError, SyntaxError, TypeError, ValueError:
            return otherwise
        return resolved

    def _bound(self, annotation: Any) -> Any:
        if not variables_in(annotation):
            return annotation
        defaults = tuple(self._argument(each, {}, self._cls) for each in arguments_of(self._cls))
        by_class = bindings_by_class(types.GenericAlias(self._cls, defaults), self._argument)
        return substituted(annotation, by_class.get(self._owner, {}))

    def _argument(self, annotation: Any, bindings: Bindings, cls: type) -> Any:
        names = getattr(sys.modules.get(cls.__module__), "__dict__", self._globals)
        try:
            return substituted(self._evaluate(annotation, names), bindings)
        except NameError:  # it may be the argument of an unrelated base
            return Any

    def _evaluate(self, annotation: Any, names: dict[str, Any]) -> Any:
        holder = types.SimpleNamespace(__annotations__={"value": annotation})
        return typing.get_type_hints(holder, names, self._scope, include_extras=True)["value"]
