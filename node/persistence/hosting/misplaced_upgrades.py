"""Refuse migrations that are listed in a class body, where they would not run.

`__former_fields__` belongs in the state's class, so `upgrades` is easily put there too.
"""

import inspect
from typing import Any

from node.actors.declaring.option_places import advice
from node.serialization.signatures import signature_of
from node.storage.formats.class_versions import classes_of
from node.storage.formats.state_forms import DURABLE_CLASSES, known_form
from node.storage.formats.upgrades import ValueUpgrade


def why_unmigrated(actor: Any) -> str:
    """Explain a migration that only an attribute `upgrades` lists; empty if there is none."""
    if actor not in DURABLE_CLASSES:
        return ""
    form = known_form(actor)
    records = (
        [getattr(each, "__origin__", each) for each in classes_of(form.holder)] if form else []
    )
    for owner in (actor, *records):
        listed = inspect.getattr_static(owner, "upgrades", None)
        for each in listed if isinstance(listed, list | tuple) else ():
            if _is_migration(each) and each not in actor._tenure_upgrades:
                return (
                    f"{owner.__name__}.upgrades would not run. {advice(actor, 'upgrades')}, or "
                    f"rename the attribute if it is your own"
                )
    return ""


def _is_migration(item: object) -> bool:
    """The application's own list of that name may have classes, or functions of another form."""
    function = item.__func__ if isinstance(item, staticmethod) else item
    if inspect.isfunction(function) or inspect.ismethod(function):
        return len(signature_of(function).parameters) == 1
    return isinstance(item, ValueUpgrade)
