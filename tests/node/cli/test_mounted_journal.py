"""An SQLite file that is mounted without its directory is refused, and other mounts work."""

import subprocess
import sys

import pytest

from bench.harness.processes import ROOT
from lease import from_url, sqlite_file
from node.base.exit_codes import USAGE
from node.cli import main
from node.entity_stores.urls import entity_store_of
from node.journal.urls import journal_from_url
from tests.support.waiting import PATIENCE_S

REMEDY = "mount its directory"

# Deposits into each journal, prints the balances, and ends as a killed container does.
DEPOSIT = """
import asyncio, os, sys
from node import ActorSystem
from tests.node.persistence.accounts import Account, Deposit

async def main():
    for folder in sys.argv[1:]:
        urls = {"journal": f"sqlite://{folder}/j.db", "lease": f"sqlite://{folder}/leases.db"}
        system = ActorSystem(**urls)
        await system.open()
        account = system.spawn(Account, persistence_id="account/1")
        print(await account.ask(Deposit(100), 60), flush=True)
    os._exit(0)

asyncio.run(main())
"""
LAYOUTS = {
    "volume": "mkdir -p host; mount --bind host data",
    "sub-path": "mkdir -p host/pod; mount --bind host/pod data",
    "nested": "mkdir -p a b; mount --bind a data; mount --bind b data",
    "link": "mkdir -p host volume; mount --bind host volume; ln -sf ../volume/j.db data/j.db",
    "settings": "touch conf data/j.db.conf; mount --bind conf data/j.db.conf",
    "tmpfs": "mount -t tmpfs none data",
}


def run_container(root, layouts):
    """Mount the directory `data` of each layout, in a new mount namespace."""
    mounts = [f"(mkdir -p '{name}/data'; cd '{name}'; {each})" for name, each in layouts.items()]
    script = f'cd "$0"; {"; ".join(mounts)}; cd "{ROOT}"; exec "$@"'
    program = [sys.executable, "-c", DEPOSIT, *(root / name / "data" for name in layouts)]
    line = ["unshare", "--mount", "sh", "-ec", script, root, *program]
    return subprocess.run(line, capture_output=True, text=True, timeout=PATIENCE_S)


@pytest.mark.namespaces
@pytest.mark.core
def test_a_mounted_directory_keeps_the_commits_of_a_killed_container(tmp_path):
    for balances in (["100"] * 6, ["200"] * 5 + ["100"]):
        done = run_container(tmp_path, LAYOUTS)
        assert done.stdout.split() == balances, done.stderr


@pytest.mark.namespaces
@pytest.mark.core
def test_a_file_that_is_mounted_alone_confirms_nothing(tmp_path):
    done = run_container(tmp_path, {"a b": "touch j.db data/j.db; mount --bind j.db data/j.db"})
    assert (done.stdout, REMEDY in done.stderr) == ("", True), done.stderr


@pytest.fixture
def mounted(tmp_path, monkeypatch):
    """The URL of a link to a mount point. A real mount needs root."""
    file = tmp_path.resolve() / "j.db"
    file.touch()
    (tmp_path / "link.db").symlink_to(file)
    monkeypatch.setattr(sqlite_file, "_mounts", lambda: {str(file): "ext4"})
    return f"sqlite://{tmp_path}/link.db"


@pytest.mark.parametrize("open_store", [journal_from_url, from_url, entity_store_of])
def test_each_store_refuses_it_even_behind_a_link(mounted, open_store):
    with pytest.raises(ValueError, match=REMEDY):
        open_store(mounted)


def test_the_check_fails_for_it(mounted, capsys):
    assert main(["check", "--found", f"--journal={mounted}"]) == USAGE
    assert REMEDY in capsys.readouterr().err
