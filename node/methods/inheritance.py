"""The declarations of one method in a class and its bases, and what an override keeps of them."""

from collections.abc import Iterator
from typing import Any, NamedTuple, cast

from node.methods.annotations import Annotations
from node.methods.decorators import Marked
from node.methods.messages import Generated, Options
from node.storage.formats.declared_runs import Declared


class Declaration(NamedTuple):
    """A decorated method in the body of one class."""

    marked: Marked
    hints: Annotations


def declarations_of(cls: type, attribute: str) -> list[Declaration]:
    """Return the declaration that runs, and then those of the same kind that it overrides."""
    found: list[Declaration] = []
    scope: dict[str, Any] = {}
    for base in cls.__mro__:
        scope = scope | vars(base).get("_tenure_scope", {})
        if isinstance(marked := vars(base).get(attribute), Marked):
            found.append(Declaration(marked, Annotations(marked.function, base, cls, scope)))
    return [each for each in found if each.marked.options.kind == found[0].marked.options.kind]


def rules_of(declarations: list[Declaration]) -> dict[str, Any]:
    """Return the rules of a job. Each comes from the nearest declaration that states it."""
    return {k: v for each in reversed(declarations) for k, v in each.marked.rules.items()}


def schedule_of(where: str, declarations: list[Declaration], method: Generated) -> Declared | None:
    """Return the schedule of the nearest declaration that states one. Raises `TypeError`."""
    timings = (each.marked.timing for each in declarations if each.marked.timing is not None)
    timing = next(timings, None)
    if timing is None or (timing.cron is None and timing.every_s is None):
        return None
    if required := [each.name for each in method.parameters if each.default is each.empty]:
        raise TypeError(
            f"{where} has a schedule, which passes no arguments: give {required[0]} a default, or "
            f"set the schedule with self.reminders"
        )
    if method.options.key or method.options.inherited_key:
        raise TypeError(f"{where} has a schedule and a key=, so it would run once: remove the key")
    return Declared(method.cls, timing.cron, str(timing.zone), cast("float | None", timing.every_s))


def options_of(declarations: list[Declaration]) -> Options:
    """Add the options of the overridden methods that fit the parameters.

    The wire name and the fields stay those of the override, which stored calls already have.
    """
    marks = [each.marked for each in declarations]
    names = {each.name for each in marks[0].parameters}
    former: dict[str, str | None] = {}
    defaults: dict[str, object] = {}
    for each in reversed(marks[1:]):
        former |= each.options.former or {}
        defaults |= each.options.former_defaults or {}
    former = {old: new for old, new in former.items() if old not in names and new in {None, *names}}
    defaults = {name: value for name, value in defaults.items() if name in names}
    own, key = marks[0].options, next(filter(None, (each.options.key for each in marks)), None)
    internal = (each.options.internal for each in marks if each.options.internal is not None)
    return own._replace(
        internal=next(internal, None),
        written=own,
        former={**former, **(own.former or {})},
        former_defaults={**defaults, **(own.former_defaults or {})},
        inherited_key=key if own.key is None and key in names else None,
        from_memory=next((each.options.from_memory for each in marks if not each.is_bare), False),
    )


def annotations_of(declarations: list[Declaration], parameter: str) -> Iterator[Any]:
    """Yield a parameter's resolved annotation in each declaration."""
    for marked, hints in declarations:
        for each in marked.parameters:
            if each.name == parameter:
                yield hints.declared(each.annotation)
