"""Compare the classes in the stored results of steps with this code's classes of the same names.

Only running a job shows the function of a step, so its annotation cannot be compared as a whole.
"""

import contextlib
import inspect
from collections.abc import Iterator
from typing import Any

from node.errors import MessageError
from node.jobs.forms.result_trees import class_named, schema_if_any
from node.jobs.steps import log as step_log
from node.serialization.messages import message_class
from node.serialization.shape_additions import additions
from node.serialization.shape_format import Definition
from node.serialization.shapes import SHAPES, Shape
from node.storage.formats import records


class StepResults:
    """The shapes of the results that a trial has read for one actor class."""

    def __init__(self, actor: type) -> None:
        self._actor = actor
        # Each shape has its class, if the stored form says which one that is.
        self._shapes: dict[bytes, type | None] = {}

    def add(self, value: bytes) -> None:
        """Note a stored step that this code can read. `job.results` describes the forms."""
        logged = step_log.read_value(value)
        match None if logged.is_mark else records.unpack(logged.outcome):
            case [1, bytes(shape), _, str(wire_name)]:
                self._shapes[shape] = message_class(wire_name)
            case [3, bytes(shape), _]:
                self._shapes.setdefault(shape, None)
            case [4, list(classes), _]:
                for module, name, shape in classes:
                    with contextlib.suppress(MessageError):
                        self._shapes[shape] = class_named(module, name, self._actor.__module__)

    def additions(self) -> list[str]:
        """Name new members of enums, literals and unions. A replay drops an unknown field."""
        olds: dict[type, list[Definition]] = {}
        for shape, known in self._shapes.items():
            for old in _outermost(Shape(shape).root()):
                # An unvalidated model is stored without the types of its fields.
                is_typed = old.form == "enum" or any(part.form != "any" for part in old.parts)
                if is_typed and (cls := known or self._class_named(old.name)):
                    olds.setdefault(cls, []).append(old)
        found = []
        for cls, earlier in olds.items():
            if getattr(cls, "__parameters__", ()):
                continue  # its type arguments are not known here
            if schema := schema_if_any(cls, cls.__module__):
                new = Shape(SHAPES[schema]).root()
                found += additions(new, earlier, f"step result {cls.__name__}", is_strict=False)
        return sorted(found)

    def _class_named(self, name: str) -> type | None:
        """Return the only class of this name in the actor's module, or else in those it imports."""
        own = vars(inspect.getmodule(self._actor) or self._actor)
        if isinstance(cls := own.get(name), type):
            return cls
        modules = {
            inspect.getmodule(each)
            for each in own.values()
            if inspect.ismodule(each) or inspect.isclass(each) or inspect.isfunction(each)
        }
        named = [vars(module).get(name) for module in modules if module]
        classes = {each for each in named if isinstance(each, type)}
        return classes.pop() if len(classes) == 1 else None


def _outermost(written: Any) -> Iterator[Definition]:
    if isinstance(written, Definition):
        yield written
    elif written.form not in ("any", "literal"):
        for part in (*written.parts, *(written.choices or {}).values()):
            yield from _outermost(part)
