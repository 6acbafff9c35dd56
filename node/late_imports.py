"""Import the persistence code before a member starts, if its application will need it.

Without cached bytecode, on a busy machine, a hundred modules take seconds. The watchdog would
report that, and a member that has joined could be downed.
"""

from __future__ import annotations

import importlib
import sys


def import_persistence_if_declared() -> None:
    """Import what hosts persistent actors, if the application has defined one.

    A system calls this before it starts anything, because `host` cannot yield to the loop.
    """
    module = sys.modules.get("node.persistence.actor")
    classes: list[type] = [module.StoredActor] if module and hasattr(module, "StoredActor") else []
    for cls in classes:  # grows while it is read
        classes += cls.__subclasses__()
    if any(not cls.__module__.startswith("node.") for cls in classes):
        importlib.import_module("node.persistence.service")
