"""Decide which modules a release has of its own, and import those from its checkout.

A checkout that the test imports too, unchanged, is shared with it, so that its fakes and patches
stay in effect. If one module differs, the release imports them all again, because any other may
hold a class or a function of that one.
"""

import contextlib
import functools
import importlib.util
import os
import re
import sys
import weakref
from collections.abc import Sequence
from importlib.machinery import ModuleSpec, PathFinder, SourceFileLoader
from pathlib import Path
from types import CodeType, ModuleType

from node.testkit.timeline import WorldError

_TENURE = frozenset({"downing", "gossip", "lease", "node", "sharding", "singleton"})
_PROJECT_FILES = (".git", "pyproject.toml", "setup.py")
_INSTALLED = ("site-packages", "dist-packages")
_TESTS = re.compile(r"tests?|conftest|test_\w+")
_IMPORT = re.compile(rb"^\s*(?:from|import)\s+(\w+)(?:\.|\s+import[\s(]+)(\w+)", re.MULTILINE)
_RELATIVE_IMPORT = re.compile(rb"^\s*from\s+(\.+)", re.MULTILINE)

# The time and size of each module's file when it was first seen.
_stamps: weakref.WeakKeyDictionary[ModuleType, tuple[int, int] | None] = weakref.WeakKeyDictionary()
_stamps_at_import: dict[str, tuple[int, int] | None] = {}  # by file, until its module is seen


def note_imported() -> None:
    """Remember the files of new modules, so that a later deploy notices if they are rewritten."""
    for module in list(sys.modules.values()):
        if type(module) is ModuleType and module not in _stamps:
            file = str(vars(module).get("__file__"))
            _stamps[module] = _stamps_at_import.pop(file, None) or _stamp_of(file)


def _stamp_of(file: str) -> tuple[int, int] | None:
    try:
        status = os.stat(file)
    except OSError:
        return None
    return status.st_mtime_ns, status.st_size


class Checkout:
    """The source of a release: the module `name` in the file `path`, and the folders beside it.

    Create it while no release is in use. In `sys.meta_path`, it finds the release's modules.
    """

    def __init__(self, source: str | os.PathLike[str]) -> None:
        importlib.invalidate_caches()
        note_imported()
        self.path, root = _locate(source)
        parts = self.path.relative_to(root).with_suffix("").parts
        self.is_package = parts[-1] == "__init__"
        self.name = ".".join(parts[:-1] if self.is_package else parts)
        self._top = parts[0]
        self._roots = {each: {e.stem for e in each.iterdir()} for each in _roots_around(root)}
        self._homes: dict[str, tuple[Path, str] | None] = {}
        self._owned: dict[str, bool] = {}  # by package, or by module outside any
        self._namespaces: set[str] = set()  # those that only this checkout has
        self._is_installed_copy = functools.cache(_is_installed_copy)  # each module asks
        names = [self.name, *sys.modules, *(top for tops in self._roots.values() for top in tops)]
        self._different = {home[0] for n in names if (home := self._home(n)) and self._differs(n)}
        if self._different - {root}:  # the release's root imports from the others
            self._different = set(self._roots)

    def owns(self, name: str) -> bool:
        """Return whether the release has its own module of this name, in place of the test's."""
        if (home := self._home(name)) is None:
            return name in self._namespaces
        root, package = home
        if package not in self._owned:
            self._owned[package] = root in self._different or _origin_for_the_test(package) is None
        return self._owned[package]

    def find_spec(
        self, name: str, path: Sequence[str] | None = None, target: ModuleType | None = None
    ) -> ModuleSpec | None:
        """Find a module of the checkout, as the import system asks."""
        if (home := self._home(name)) is None:
            return self._namespace_spec(name, path)
        root, package = home
        folders = [str(root.joinpath(*name.split(".")[:-1]))] if name == package else path
        spec = PathFinder.find_spec(name, folders)
        if spec is None or spec.origin is None:
            return spec
        if not self.owns(name):
            _stamps_at_import[spec.origin] = _stamp_of(spec.origin)
        elif isinstance(spec.loader, SourceFileLoader):
            spec.loader = _SourceLoader(name, spec.origin)
        return spec

    def _namespace_spec(self, name: str, path: Sequence[str] | None) -> ModuleSpec | None:
        folders = [root.joinpath(*name.split(".")) for root in self._roots]
        found = [str(each) for each in folders if each.is_dir()]
        if not found or _find_without_a_release(name, path):
            return None
        self._namespaces.add(name)
        spec = ModuleSpec(name, None, is_package=True)
        spec.submodule_search_locations = found
        return spec

    def _home(self, name: str) -> tuple[Path, str] | None:
        """Return the root that has a module, and its outermost package that is no namespace."""
        if name not in self._homes:
            self._homes[name] = self._find_home(name.split("."))
        return self._homes[name]

    def _find_home(self, parts: list[str]) -> tuple[Path, str] | None:
        top = parts[0]
        if top in _TENURE or top in sys.stdlib_module_names or top.startswith("__"):
            return None
        if top != self._top and (_TESTS.fullmatch(top) or not top.isidentifier()):
            return None
        for root in (root for root, tops in self._roots.items() if top in tops):
            for count in range(1, len(parts) + 1):
                package = ".".join(parts[:count])
                if _file_of(root, package):
                    is_library = root.name in _INSTALLED and not f"{self.name}.".startswith(
                        f"{package}."
                    )
                    return None if is_library else (root, package)
                if not root.joinpath(*parts[:count]).is_dir():
                    break
        return None

    def _differs(self, name: str) -> bool:
        """Return whether the test has, or would import, other code under a name of the checkout."""
        home = self._home(name)
        assert home is not None
        root, package = home
        origin, file = _origin_for_the_test(package), _file_of(root, package)
        if origin and file and origin != file and not self._is_installed_copy(origin, file):
            return True
        module = sys.modules.get(name)
        # The deployed module itself is always run again.
        if name == self.name or module is None or type(module) is not ModuleType:
            return False
        return _stamps.get(module) != _stamp_of(str(vars(module).get("__file__")))


class _SourceLoader(SourceFileLoader):
    """Ignores cached bytecode, which misses a change of the same size within a second."""

    def get_code(self, fullname: str) -> CodeType:
        return self.source_to_code(self.get_data(self.path), self.path)


def _file_of(root: Path, name: str) -> Path | None:
    base = root.joinpath(*name.split("."))
    files = (base / "__init__.py", base.with_name(f"{base.name}.py"))
    return next((each.resolve() for each in files if each.is_file()), None)


def _is_installed_copy(origin: Path, file: Path) -> bool:
    """Return whether `pip install .` has made a module or package from this one, as it is now."""
    if not any(each in origin.parts for each in _INSTALLED):
        return False
    pairs = [(origin, file)]
    if origin.name == file.name == "__init__.py":
        found = [each.relative_to(origin.parent) for each in origin.parent.rglob("*")]
        found += [each.relative_to(file.parent) for each in file.parent.rglob("*.py")]
        pairs = [(origin.parent / e, file.parent / e) for e in found if e.suffix != ".pyc"]
    try:
        return all(one.is_dir() or one.read_bytes() == other.read_bytes() for one, other in pairs)
    except OSError:  # one of them lacks a file
        return False


def _origin_for_the_test(name: str) -> Path | None:
    if file := getattr(sys.modules.get(name), "__file__", None):
        return Path(file).resolve()
    return origin.resolve() if (origin := _origin_on_the_path(name)) else None


def _origin_on_the_path(name: str) -> Path | None:
    """Return the file that a new process would import. This imports no package."""
    parts = name.split(".")
    spec = _find_without_a_release(parts[0], None)
    for part in parts[1:]:
        folders = list(spec.submodule_search_locations or ()) if spec else []
        # Under its full name, a namespace would look for its parent among the imported modules.
        spec = PathFinder.find_spec(part, folders)
        if spec and spec.origin is None:
            spec.submodule_search_locations = [os.path.join(each, part) for each in folders]
    return Path(spec.origin) if spec and spec.origin and spec.has_location else None


def _find_without_a_release(name: str, path: Sequence[str] | None) -> ModuleSpec | None:
    finders = (each for each in sys.meta_path if not isinstance(each, Checkout))
    return next(filter(None, (each.find_spec(name, path) for each in finders)), None)


def _locate(source: str | os.PathLike[str]) -> tuple[Path, Path]:
    """Return the file of a release, and the folder from which its name is counted."""
    path = Path(os.path.abspath(source))
    if isinstance(source, str) and not path.is_file():
        parts = source.split(".")
        if all(map(str.isidentifier, parts)) and (found := _origin_by_name(source)):
            return found, found.parents[len(parts) - (found.stem != "__init__")]
    if path.is_dir():
        path /= "__init__.py"
    if not path.is_file():
        raise WorldError(
            f"cannot deploy {source!r}: expected the name of a module, a Python file, or the "
            f"folder of a package with an __init__.py. For another revision, run "
            f"`git worktree add`, and pass the application's file there"
        )
    return path, _root_of(path)


def _origin_by_name(name: str) -> Path | None:
    if found := _origin_on_the_path(name):
        return found.absolute()
    with contextlib.suppress(ModuleNotFoundError, ValueError):  # the test has put it in place
        if (spec := importlib.util.find_spec(name)) and spec.origin and spec.has_location:
            return Path(spec.origin).absolute()
    return None


def _root_of(path: Path) -> Path:
    """A folder is a package if it has an `__init__.py`, or if the code imports it as one."""
    top = path
    while (top.parent / "__init__.py").is_file():
        top = top.parent
    text = path.read_bytes()
    levels = min(max(map(len, _RELATIVE_IMPORT.findall(text)), default=0), len(path.parents) - 1)
    root = min(top.parent, path.parents[levels], key=lambda each: len(each.parts))
    texts = [text] if top == path else [each.read_bytes() for each in top.rglob("*.py")]
    imports = {(a.decode(), b.decode()) for each in texts for a, b in _IMPORT.findall(each)}
    for folder in (root, *root.parents):
        children = [child for name, child in imports if name == folder.name]
        is_package = any(_file_of(folder, each) or (folder / each).is_dir() for each in children)
        if is_package and folder.name not in _TENURE and not _file_of(root, folder.name):
            return folder.parent
    return root


def _roots_around(root: Path) -> list[Path]:
    """Return a root, and the folders of its project from which code is imported."""
    if root.name in _INSTALLED:
        return [root]
    project = _project_of(root) or root
    found = [root, root / "src", project, project / "src"]
    for entry in (Path(os.path.abspath(each)) for each in sys.path):
        # The test's checkout shows where a project with several libraries has them.
        if entry.name not in _INSTALLED and (other := _project_of(entry)):
            parts = entry.relative_to(other).parts
            if not any(map(_TESTS.fullmatch, parts)):
                found.append(project.joinpath(*parts))
    return [each for each in dict.fromkeys(found) if each.is_dir()]


def _project_of(folder: Path) -> Path | None:
    """Prefer the repository, which may have a `pyproject.toml` for each library."""
    for name in _PROJECT_FILES:
        for each in (folder, *folder.parents):
            if (each / name).exists():
                return each
    return None
