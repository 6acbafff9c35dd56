"""Explain the failure of an import when the application has a module named like our packages."""

import importlib.util
import os

_PACKAGES = ("downing", "gossip", "lease", "sharding", "singleton")
_OWN_FOLDER = os.path.dirname(__file__)  # as deep as the `__init__.py` of those packages


def check_packages() -> None:
    """Raise an `ImportError` that names the file, if one hides a package of tenure."""
    for name in _PACKAGES:
        try:
            spec = importlib.util.find_spec(name)
        except ValueError:  # a module without a spec
            continue
        if spec is not None and spec.origin and _root_of(spec.origin) != _root_of(_OWN_FOLDER):
            path = spec.origin
            if spec.submodule_search_locations is not None:
                path = os.path.dirname(path)
            raise ImportError(
                f"{path} hides tenure's package {name!r}, because Python finds it first: rename "
                "it, or move it into a package of your own",
                name=name,
                path=path,
            )


def _root_of(module_file: str) -> str:
    return os.path.dirname(os.path.dirname(os.path.realpath(module_file)))
