"""`SingletonType`: the declaration of a singleton that members and clients share."""

from __future__ import annotations

import re
from dataclasses import KW_ONLY, dataclass
from typing import TYPE_CHECKING, Any

from node.actors.ref import ActorRef
from node.errors import SettingsError
from node.placement.singletons import PREFIX
from sharding.settings import COORDINATOR_PREFIX

if TYPE_CHECKING:
    from node.placement.singletons.proxy import SingletonProxies


_TYPE_NAME = re.compile(r"[A-Za-z0-9_.-]{1,128}")


@dataclass(frozen=True)
class SingletonType[M]:
    """A singleton's name and the messages that it accepts: `SingletonType[Add | Get]("counter")`.

    Pass it in place of the name, and a type checker rejects any other message. With `role`, only
    members that have this role host the singleton. Raises `SettingsError` for an invalid name.
    """

    name: str
    _: KW_ONLY
    role: str | None = None

    _tenure_prefix = PREFIX

    def __post_init__(self) -> None:
        check_singleton_name(self.name)

    def _tenure_handle(self, proxies: SingletonProxies, /) -> ActorRef[M]:
        return proxies.reach(self.name, self.role)


def singleton_name(given: SingletonType[Any] | str) -> str:
    """Return the name in a declaration, or `given`. Raises `SettingsError` if it is invalid."""
    name = given.name if isinstance(given, SingletonType) else given
    check_name(name)
    return name


def resolve_singleton(
    declared: SingletonType[Any] | None, type_name: str | None, role: str | None
) -> tuple[str, str | None]:
    """Return the name and role from a declaration or, without one, from the keywords."""
    check_declared(declared, SingletonType, type_name=type_name, role=role)
    if declared is not None:
        return declared.name, declared.role
    assert type_name is not None
    check_singleton_name(type_name)
    return type_name, role


def check_declared(declared: object, expected: type, **keywords: object) -> None:
    """Raise `TypeError` unless a call has either an `expected` or these keywords, but not both."""
    what = expected.__name__
    if declared is None:
        if keywords["type_name"] is None:
            raise TypeError(f"the type is missing: pass its {what} first, or type_name=")
    elif not isinstance(declared, expected):
        raise TypeError(
            f"invalid first argument {declared!r}: expected an instance of {what}; pass a name as "
            "type_name="
        )
    elif twice := [name for name, value in keywords.items() if value is not None]:
        raise TypeError(f"{declared!r} already decides {' and '.join(twice)}: remove the argument")


def check_name(type_name: str) -> None:
    """Raise `SettingsError` for an invalid type name."""
    if not isinstance(type_name, str) or not _TYPE_NAME.fullmatch(type_name):
        raise SettingsError(f"type_name={type_name!r} must have 1 to 128 letters, digits and _ . -")


def check_singleton_name(type_name: str) -> None:
    """Raise `SettingsError` for a name that an application's singleton cannot have."""
    check_name(type_name)
    if type_name.startswith(COORDINATOR_PREFIX):
        raise SettingsError(
            f"invalid type_name={type_name!r}: the prefix {COORDINATOR_PREFIX!r} is reserved for "
            "shard coordinators; use another name"
        )
