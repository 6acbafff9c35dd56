"""Explain the failure of an import when the application has a module named like our packages."""

import importlib.util
import os

_PACKAGES = ("downing", "gossip", "lease", "sharding", "singleton")


def check_packages() -> None:
    """Raise an `ImportError` that names the file, if one hides a package of tenure."""
    for name in _PACKAGES:
        try:
            spec = importlib.util.find_spec(name)
        except ValueError:  # a module without a spec
            continue
        if spec is not None and spec.origin and not _is_beside_node(spec.origin):
            path = spec.origin
            if spec.submodule_search_locations is not None:
                path = os.path.dirname(path)
            raise ImportError(
                f"{path} hides tenure's package {name!r}, because Python finds it first: rename "
                "it, or move it into a package of your own",
                name=name,
                path=path,
            )


def _is_beside_node(init_file: str) -> bool:
    """An installation may consist of symbolic links, so compare the links and their targets."""
    return any(
        _above(locate(init_file), 2) == _above(locate(__file__), 3)
        for locate in (os.path.abspath, os.path.realpath)
    )


def _above(path: str, levels: int) -> list[str]:
    return path.split(os.sep)[:-levels]
