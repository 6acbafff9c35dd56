"""Find out whether a handler uses `self.state` after it has learned that its entity is missing.

Comparing states cannot tell a command that returns early from one that assigns the defaults.
"""

from typing import Any

_SET_ASIDE = "_tenure_unused_state"
_SIZE = "_tenure_unused_size"


class _OnFirstUse:
    """Python consults it only while the instance has no attribute `state`."""

    def __get__(self, actor: object, cls: type) -> object:
        if actor is None or _SET_ASIDE not in vars(actor):
            raise AttributeError(f"{cls.__qualname__} has no attribute 'state'")
        state = vars(actor)["state"] = vars(actor).pop(_SET_ASIDE)
        return state


def watch_state(actor: Any, commit_bytes: int) -> None:
    """Begin to watch. The state of a class with its own attribute `state` always counts as used."""
    cls = type(actor)
    if "state" in vars(actor) and not hasattr(cls, "state"):
        if "state" not in vars(cls):
            cls.state = _OnFirstUse()
        vars(actor)[_SET_ASIDE] = vars(actor).pop("state")
        vars(actor)[_SIZE] = commit_bytes


def is_unused(actor: object, commit_bytes: int) -> bool:
    """Return whether nothing has used the state or added to the commit since `watch_state`."""
    return getattr(actor, _SIZE, None) == commit_bytes and "state" not in vars(actor)
