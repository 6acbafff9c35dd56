"""The project does not use the import paths that it keeps for release 0.1."""

from node.aliases import MOVED
from tests.style.sources import FOLDERS, ROOT, files, imported, tree

# These files also run on release 0.1, or pin its paths.
USE_OLD_PATHS = ("tests/api/", "tests/compat/", "tests/node/remote/evolution_member.py")


def test_the_project_imports_current_paths_only():
    old = {f"node.{name}" for name in MOVED if not (ROOT / "node" / name).is_dir()}
    found = [
        f"{path}:{line} imports {name}"
        for path in files(*FOLDERS)
        if not str(path).startswith(USE_OLD_PATHS)
        for name, line in imported(tree(path))
        if name in old
    ]
    assert found == []
