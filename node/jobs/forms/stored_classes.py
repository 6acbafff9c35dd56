"""Find the class of a stored result or exception by its module and qualified name.

The job may load that module only lazily, after the replay needs the class, so it is imported here.
Nothing that the journal names is called, and no program is run.
"""

import importlib
import importlib.util
import os
import sys
from types import ModuleType

from node.jobs.forms.first_modules import present_module
from node.serialization.definitions import current_module

_PROGRAMS = "__main__", "__mp_main__"


def find_class(module: str, name: str, reader: str) -> type | None:
    """Return a class for the code in the module `reader`, or None if it cannot be imported."""
    if "<locals>" in name:
        return None
    try:
        found: object = _module_named(current_module(present_module(module), reader))
        for part in name.split("."):
            found = getattr(found, part) if isinstance(found, ModuleType | type) else None
    except Exception, SystemExit:  # noqa: BLE001 - an import or a lazy attribute runs any code
        return None
    return found if isinstance(found, type) else None


def _module_named(name: str) -> ModuleType | None:
    if name in sys.modules:
        return sys.modules[name]
    if any(part in _PROGRAMS for part in name.split(".")):
        return None
    if (spec := importlib.util.find_spec(name)) is None:
        return None
    # An import would run this process's script again, and give its code another class to catch.
    script = getattr(sys.modules["__main__"], "__file__", None)
    if script and spec.origin and os.path.realpath(script) == os.path.realpath(spec.origin):
        return sys.modules["__main__"]
    return importlib.import_module(name)
