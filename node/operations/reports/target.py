"""What a user inspects: an entity `TYPE/ID`, a singleton `TYPE`, or any actor by its `/path`."""

from typing import NamedTuple

from node.placement.entities.entity import ID_MAX, PREFIX, escaped, unescaped
from node.placement.singletons import PREFIX as SINGLETON_PREFIX
from node.settings.model import is_unicode

NAME_MAX = 2_000
TYPE_BYTES_MAX = 255


class Target(NamedTuple):
    """`type_name` is empty unless it is an entity or a singleton, which has no `entity_id`."""

    path: str
    type_name: str = ""
    entity_id: str = ""

    @property
    def name(self) -> str:
        """The shortest text that `parse_target` turns into this target."""
        return (
            f"{self.type_name}/{self.entity_id}" if self.entity_id else self.type_name or self.path
        )


def parse_target(text: str) -> Target:
    """Parse a name or a path. Raises `ValueError`."""
    if not 0 < len(text) <= NAME_MAX or not is_unicode(text):
        raise ValueError(f"invalid name {text!r:.80}: expected TYPE/ID, TYPE or an actor's /path")
    if text.startswith(PREFIX) and text.count("/") == 3:
        type_name, _, part = text.removeprefix(PREFIX).partition("/")
        text = f"{type_name}/{unescaped(part)}"
    elif text.startswith(SINGLETON_PREFIX) and text.count("/") == 2:
        text = text.removeprefix(SINGLETON_PREFIX)
    elif text.startswith("/"):
        return Target(text)
    type_name, slash, entity_id = text.partition("/")
    check_type(type_name)
    if not slash:
        return Target(SINGLETON_PREFIX + type_name, type_name)
    check_id(entity_id)
    return Target(f"{PREFIX}{type_name}/{escaped(entity_id)}", type_name, entity_id)


def check_type(type_name: str) -> None:
    """Raise `ValueError` unless a type could have this name."""
    is_name = type_name.isprintable() and "/" not in type_name
    if not (is_name and 0 < len(type_name.encode()) <= TYPE_BYTES_MAX):
        raise ValueError(f"invalid type {type_name!r:.80}: expected a name as `status` shows it")


def check_id(entity_id: str) -> None:
    """Raise `ValueError` unless an entity could have this id."""
    if not (0 < len(entity_id) <= ID_MAX and is_unicode(entity_id)):
        raise ValueError(f"invalid id {entity_id!r:.80}: expected 1 to {ID_MAX} characters")
