"""The check `rollback`: name what this code can store, and the stored classes cannot read.

The running code is not at hand, but each stored value has the shape of the class that wrote it.
"""

from collections.abc import Iterator, Sequence
from typing import Any

from node.journal.store import Kind
from node.management.checklist.rules import Finding
from node.management.checklist.step_results import StepResults
from node.serialization.messages import message_class
from node.serialization.registry import REGISTRATIONS
from node.serialization.shape_additions import additions
from node.serialization.shape_format import WrittenType
from node.serialization.shapes import SHAPES, strict_shape
from node.services.feeds.declaration import feeds_of
from node.storage.formats.state_forms import (
    CHANGED,
    DURABLE_CLASSES,
    StateForm,
    known_form,
    version_of,
)
from node.storage.maps.declaration import map_form
from node.storage.maps.stored import Format
from node.storage.state import retention
from node.storage.state.recovery import accepted_events


class StoredClasses:
    """The kinds of the values that a trial has read for one type, by where they are stored."""

    def __init__(self, type_name: str, actor: Any) -> None:
        self.type_name = type_name
        self.events: set[Kind] = set()
        self.entries: set[Kind] = set()
        self.work: set[Kind] = set()
        self.items: dict[str, set[Kind]] = {feed.name: set() for feed in feeds_of(actor).values()}
        self.steps = StepResults(actor)
        self._actor = actor

    @property
    def hides_events(self) -> bool:
        """Whether only running the actor would show which events it can store."""
        return self._actor not in DURABLE_CLASSES and object in accepted_events(self._actor)

    def migrations(self) -> Iterator[str]:
        """Name each version that is newer than all stored ones."""
        for path, form, kinds in self._versioned():
            if form.version > max(map(version_of, kinds)):
                yield f"version {form.version} of {self.type_name}'s {path}"

    def additions(self) -> Iterator[str]:
        """Name each addition that no new version covers."""
        for path, form, kinds in self._versioned():
            if olds := [_root(e.shape).parts[0] for e in kinds if version_of(e) == form.version]:
                yield from additions(_root(form.kind.shape).parts[0], olds, path)
        yield from self._new_events()
        yield from _of_messages(self.events, "event")
        yield from _of_messages(self.work, "message")
        for feed in feeds_of(self._actor).values():
            yield from self._of_feed(feed)
        yield from self.steps.additions()

    def _versioned(self) -> Iterator[tuple[str, StateForm, list[Kind]]]:
        states = sorted(each for each in self.events if each.name in (CHANGED, retention.SNAPSHOT))
        if states and (form := known_form(self._actor)):
            yield "state", form, states
        if self.entries and (entries := map_form(self._actor)):
            kinds = [entries.kind_of(Format.decode(each.shape)) for each in sorted(self.entries)]
            yield f"{entries.name}[*]", entries.values, kinds

    def _new_events(self) -> list[str]:
        if self._actor in DURABLE_CLASSES or self.hides_events or not self.events:
            return []
        accepted = accepted_events(self._actor)
        names = {each.name for cls, each in REGISTRATIONS.items() if issubclass(cls, accepted)}
        return [f"event {name}" for name in sorted(names - {each.name for each in self.events})]

    def _of_feed(self, feed: Any) -> list[str]:
        """An item that is a message has its own shape, and any other has that of the feed."""
        kinds = self.items[feed.name]
        path = f"feed {feed.name}"
        if not kinds:
            return []
        if feed.schema.takes_any:
            return list(_of_messages(kinds, path, is_strict=False))
        olds = [_root(each.shape) for each in sorted(kinds)]
        return additions(_root(SHAPES[feed.schema]), olds, f"{path}[*]", is_strict=False)


def check_rollback(types: Sequence[StoredClasses], untried: Sequence[str]) -> Finding:
    """This code must have read all these kinds. `untried` has the types that it has not read."""
    warnings = []
    added = [(each.type_name, ", ".join(each.additions())) for each in types]
    if listed := "; ".join(f"in {name}, {found}" for name, found in added if found):
        warnings.append(
            f"the stored classes lack these, so earlier code may refuse the data once they are "
            f"used: {listed}. Deploy the declarations first, in a release that does not use them, "
            f"or keep them when you roll back"
        )
    if migrations := [text for each in types for text in each.migrations()]:
        warnings.append(
            f"earlier code cannot read {' or '.join(migrations)}: keep upgrades= and its classes "
            f"when you roll back"
        )
    gaps = [f"{name} was not compared, for the reason under stored-data" for name in untried]
    gaps += [
        f"new events of {each.type_name} cannot be seen: annotate its apply() with their classes"
        for each in types
        if each.hides_events
    ]
    if warnings or gaps:
        return Finding("warning" if warnings else "skipped", ". Also, ".join(warnings + gaps))
    return Finding(
        "ok",
        "this code adds nothing to the stored classes. New types and methods cannot be seen: keep "
        "those that have stored data or work when you roll back",
    )


def _of_messages(kinds: set[Kind], what: str, *, is_strict: bool = True) -> Iterator[str]:
    for name in sorted({each.name for each in kinds}):
        # The runtime's own kinds follow its compatibility promises, and not all have a shape.
        if not name.startswith("tenure.") and (cls := message_class(name)):
            olds = [_root(each.shape) for each in sorted(kinds) if each.name == name]
            yield from additions(_root(SHAPES[cls]), olds, f"{what} {name}", is_strict=is_strict)


def _root(shape: bytes) -> WrittenType:
    return strict_shape(shape).root()
