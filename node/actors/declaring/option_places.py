"""Where each option of an actor class belongs, and what to say if it is elsewhere.

An option belongs in the class statement, in the class body, or in the call that hosts the class. A
misplaced keyword is an error. A misplaced attribute only gets a warning and is never applied,
because a program may use that name for its own purpose. The exception is a list of migrations,
which `node.persistence.hosting.misplaced_upgrades` refuses.
"""

from collections.abc import Collection, Iterator, Mapping, Sized
from datetime import timedelta
from types import NoneType
from typing import Any, Literal, NamedTuple, get_args

from lease.typos import nearest
from node.actors.supervision import Supervision


class Option(NamedTuple):
    """A class attribute of this name is taken for the option if it has one of `types`."""

    place: Literal["statement", "body", "host"]
    types: tuple[type, ...]
    only_for: str = ""


_STATE = "a class that stores its state"
_EVENTS = "a class that stores events"
_ENTITY = "an entity"
_SINGLETON = "a singleton"
_SECONDS = (int, float, timedelta)

OPTIONS = {
    "name": Option("statement", (str,)),
    "role": Option("statement", (str,)),
    "shard_count": Option("statement", (int,), _ENTITY),
    "upgrades": Option("statement", (list, tuple), _STATE),
    "history": Option("statement", _SECONDS, _STATE),
    "stand_in": Option("body", (bool,)),
    "state_version": Option("body", (int,), _EVENTS),
    "snapshot_every": Option("body", (int,), _EVENTS),
    "retain_events": Option("body", (int,), _EVENTS),
    "table": Option("host", (str,)),
    "lease": Option("host", (str, bool)),
    "supervision": Option("host", get_args(Supervision)),
    "mailbox_max": Option("host", (int,)),
    "buffer_size": Option("host", (int,)),
    "allocation": Option("host", (str,), _ENTITY),
    "idle_s": Option("host", (*_SECONDS, NoneType), _ENTITY),
    "activity": Option("host", (str,), _ENTITY),
    "entities_max": Option("host", (int,), _ENTITY),
    "hand_off_timeout_s": Option("host", _SECONDS, _ENTITY),
    "remember": Option("host", (str, bool), _ENTITY),
    "hand_over_timeout_s": Option("host", _SECONDS, _SINGLETON),
    "restart_on_termination": Option("host", (bool,), _SINGLETON),
    "acquire_retry_interval_s": Option("host", _SECONDS, _SINGLETON),
    "on_lease_lost": Option("host", (str,), _SINGLETON),
}
_OF_TYPE = ("name", "role", "shard_count")


def advice(cls: type, name: str, value: str = "…") -> str:
    """Say where an option of this class belongs. `value` is its source text."""
    option = OPTIONS.get(name)
    if option is None:
        guess = nearest(name, OPTIONS)
        return f"{name} is not an option: {f'did you mean {guess}?' if guess else 'remove it'}"
    if not _applies(cls, option):
        return f"{name} is only for {option.only_for}: remove it"
    if option.place == "body":
        return f"{name} is a class attribute: write {name} = {value} in the body of {cls.__name__}"
    if not _declares_type(cls) and (option.place == "host" or name in _OF_TYPE):
        call = "projections.table" if name == "table" else "sharding.start or singleton.start"
        return f"{name} is an option of the host: pass it to {call}"
    if option.place == "host":
        call = f"system.host({cls.__name__}, {name}={value})"
        return f"{name} is an option of the host: write {call} in setup"
    return f"{name} belongs in the class statement: write class {cls.__name__}(…, {name}={value})"


def why_not_hostable(cls: type, options: Mapping[str, object]) -> str:
    """Explain the keywords that `system.host` does not take for this class; empty if none."""
    wrong = [name for name, value in options.items() if not _host_takes(cls, name, value)]
    if not wrong:
        return ""
    remedies = "; ".join(advice(cls, name) for name in wrong)
    return f"system.host({cls.__name__}) does not take {'=, '.join(wrong)}=. {remedies}"


def ignored_attributes(cls: type, host_options: Collection[str] | None = None) -> Iterator[str]:
    """Yield a warning for each attribute of a durable actor that only looks like an option.

    Without the `host_options` that were passed, it leaves out the options of the host.
    """
    bodies = [vars(base) for base in cls.__mro__]  # `getattr` would run descriptors
    for name, option in OPTIONS.items():
        if option.place == "host" and (host_options is None or name in host_options):
            continue
        value = next((body[name] for body in bodies if name in body), ...)
        is_option = isinstance(value, option.types) and not (isinstance(value, Sized) and not value)
        if is_option and not _is_in_effect(cls, name, value):
            yield (
                f"has the class attribute {name}, which tenure ignores. {advice(cls, name)}, or "
                f"rename the attribute if it is your own"
            )


def _is_in_effect(cls: Any, name: str, value: Any) -> bool:
    """Return whether the option may also be where it belongs, as in `upgrades=Base.upgrades`."""
    option = OPTIONS[name]
    if option.place == "body":
        return _applies(cls, option)
    if name == "upgrades":
        return list(value) == list(getattr(cls, "_tenure_upgrades", ()))
    if name == "history":
        return bool(value == getattr(cls, "_tenure_history", None))
    if getattr(cls, "_tenure_type", None) is None:
        return True  # the call that starts it is not known here
    if name == "name" and "_tenure_type" in vars(cls):
        return True
    return name in _OF_TYPE and value == getattr(cls._tenure_type, name, None)


def _host_takes(cls: type, name: str, value: object) -> bool:
    if name in ("type_name", "role", "shard_count") and value is None:
        return True  # this is their default in the call that `host` makes
    return name in OPTIONS and OPTIONS[name].place == "host" and _applies(cls, OPTIONS[name])


def _declares_type(cls: type) -> bool:
    return hasattr(cls, "_tenure_type")


def _applies(cls: type, option: Option) -> bool:
    if option.only_for in (_STATE, _EVENTS):
        return hasattr(cls, "_tenure_upgrades") == (option.only_for == _STATE)
    declared = getattr(cls, "_tenure_type", None)
    if not option.only_for or declared is None:
        return True
    return hasattr(declared, "shard_count") == (option.only_for == _ENTITY)
