"""Every module of release 0.1 can still be imported and offers the names it defined.

released_modules.json lists the top-level classes, functions and constants of commit 14052e9.
"""

import importlib
import json
import subprocess
import sys
from pathlib import Path

import pytest

pytestmark = pytest.mark.core

RELEASED = json.loads(Path(__file__).with_name("released_modules.json").read_text())


@pytest.mark.parametrize("path", RELEASED)
def test_released_module_offers_its_names(path):
    module = importlib.import_module(path)
    assert [name for name in RELEASED[path].split() if not hasattr(module, name)] == []


@pytest.mark.slow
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
