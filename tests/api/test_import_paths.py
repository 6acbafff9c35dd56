"""Every module of release 0.1 can still be imported and offers the names it defined.

released_modules.json lists the top-level classes, functions and constants of commit 14052e9.
"""

import importlib
import json
import subprocess
import sys
from pathlib import Path

import pytest

from node.aliases import MOVED
from tests.style.sources import FOLDERS, ROOT, files, imported, tree

RELEASED = json.loads(Path(__file__).with_name("released_modules.json").read_text())
# These files also run on release 0.1, or pin its paths.
USE_OLD_PATHS = ("tests/api/", "tests/compat/", "tests/node/remote/evolution_member.py")


@pytest.mark.parametrize("path", RELEASED)
def test_released_module_offers_its_names(path):
    module = importlib.import_module(path)
    assert [name for name in RELEASED[path].split() if not hasattr(module, name)] == []


def test_old_and_new_paths_share_their_objects():
    program = (
        "import node.actor, node.testkit.simulate, node.actors.actor, node.settings.model\n"
        "from node import mailbox, remembered\n"
        "from node.settings import Settings\n"
        "assert node.actor is node.actors.actor and node.actor.Actor is node.Actor\n"
        "assert node.actor.__spec__.name == 'node.actors.actor'\n"
        "assert Settings is node.settings.model.Settings is node.Settings\n"
        "assert remembered.EntityStore is node.EntityStore and mailbox.WhenFull\n"
        "from node.system import *\n"
        "assert ActorSystem is node.ActorSystem\n"
        "assert node.supervision.Restart is node.Restart\n"
    )
    subprocess.run([sys.executable, "-W", "error", "-c", program], check=True, timeout=60)


def test_unknown_modules_and_names_still_fail():
    with pytest.raises(ModuleNotFoundError):
        importlib.import_module("node.absent")
    for path in ("node.actor", "node.cluster"):
        assert not hasattr(importlib.import_module(path), "absent")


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
