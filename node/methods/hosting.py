"""Make a setup function of a module or of actor classes."""

from __future__ import annotations

import inspect
from collections.abc import Callable, Sequence
from types import ModuleType
from typing import Any, cast

from node.errors import SettingsError
from node.methods.proxies import declaration_of


def setup_of(application: Any) -> Callable[[Any], object]:
    """Return the setup that a module, an actor class or a list of those stands for.

    Anything else is a setup already. Raises `SettingsError` or `TypeError`.
    """
    if isinstance(application, ModuleType):
        if callable(own := getattr(application, "setup", None)):
            return setup_of(own)
        classes = _classes_in(application)
        if not classes:
            raise SettingsError(
                f"{application.__name__} has nothing to run: define an Entity, a Singleton or "
                f"`def setup(system)` there, or list imported classes in __all__"
            )
    elif isinstance(application, list | tuple):
        classes = list(application)
    elif isinstance(application, type) and hasattr(application, "_tenure_type"):
        classes = [application]
    else:
        return cast("Callable[[Any], object]", application)
    _check_hostable(classes)

    def setup(system: Any) -> None:
        for cls in classes:
            system.host(cls)

    return setup


def _classes_in(module: ModuleType) -> list[type]:
    """Return the types that a module defines or lists in `__all__`, each as its last subclass.

    One that it merely imports may be the interface of another service.
    """
    exported = getattr(module, "__all__", ())
    found: dict[Any, None] = {
        each: None
        for name, each in vars(module).items()
        if isinstance(each, type)
        and hasattr(each, "_tenure_type")
        and (each.__module__ == module.__name__ or name in exported)
    }
    return [cls for cls in found if not any(_implements(other, cls) for other in found)]


def _implements(cls: Any, base: Any) -> bool:
    return base in cls.__mro__[1:] and base._tenure_type in (None, cls._tenure_type)


def _check_hostable(classes: Sequence[type]) -> None:
    """Raise unless each class declares a type, and can be built without further arguments."""
    for cls in classes:
        entity_id = [""] if hasattr(declaration_of(cls), "shard_count") else []
        try:
            inspect.signature(cls).bind(*entity_id)
        except TypeError as error:
            raise SettingsError(
                f"{cls.__name__}({'entity_id' if entity_id else ''}) cannot be built ({error}): "
                f"change its constructor, or call system.host({cls.__name__}, …) with its "
                f"arguments in a function setup(system)"
            ) from None
