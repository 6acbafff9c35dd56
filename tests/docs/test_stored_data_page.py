"""The migration and the history of docs/stored-data.md run, in a world and with real commands."""

import json
import shlex
import subprocess
import sys
from dataclasses import make_dataclass

import pytest

from bench.harness.ports import free_port
from bench.harness.processes import ROOT, Members
from node import Entity, command, query
from node.storage.formats.state_forms import StateForm
from node.testkit import World
from tests.docs.pages import block, load, page, type_check
from tests.node.operations.parcels import Depot

PAGE = "docs/stored-data.md"


@pytest.fixture
def project(tmp_path, monkeypatch):
    (tmp_path / "billing_v1.py").write_text(block(PAGE, "euros"))
    (tmp_path / "billing.py").write_text(block(PAGE, "cents"))
    monkeypatch.syspath_prepend(tmp_path)
    return tmp_path


def test_the_shown_test_passes(project):
    with World(1, "a") as world:
        load(PAGE, "deploy").test_prices_become_cents(world)


def test_older_accounts_keep_the_former_default():
    older = StateForm(make_dataclass("Account", [("cents", int)]), __name__)
    account = load(PAGE, "former-default").Account
    stored = older.kind, older.dump(older.field_kind.record(5))
    assert StateForm(account, __name__).load(stored) == account(5, "EUR") != account(5)


@pytest.mark.slow
def test_the_examples_are_typed(tmp_path):
    type_check(tmp_path, *(block(PAGE, name) for name in ("euros", "cents", "deploy")))


@pytest.mark.slow
def test_the_commands_migrate_and_repair_a_large_state(project, monkeypatch):
    def run(line):
        words = [sys.executable, "-m", "node", *shlex.split(line.replace("URL", url))]
        return subprocess.check_output(words, cwd=project, text=True, timeout=120)

    def shown(line):
        assert f"tenure {line}" in page(PAGE)
        return run(line)

    def start(group, app):
        own = ["--journal", url, "--http-token-file", str(token)]
        member = group.start(app, port=free_port(), app=app, http=True, arguments=own)
        group.wait_all_up([member])
        monkeypatch.setenv("TENURE_HTTP", member.http)
        return f"--seed {member.address} --timeout-s 60"

    url, token = f"sqlite://{project}/journal.db", project / "token"
    token.touch(0o600)
    token.write_text("t" * 32)
    monkeypatch.setenv("PYTHONPATH", f"{ROOT}:{project}")
    monkeypatch.setenv("TENURE_HTTP_TOKEN_FILE", str(token))
    with_note = block(PAGE, "cents").replace("int = 0", 'int = 0\n    note: str = ""')
    (project / "billing.py").write_text(with_note)
    with Members(project) as group:
        run(f"""ask tenant/acme register '{{"price": 19.99}}' {start(group, "billing_v1")}""")
        assert "1 can be" in shown("migrate tenant --dry-run --app billing --journal URL")
    with Members(project) as group:
        seed = start(group, "billing")
        run(f"ask tenant/other amounts {seed}")
        assert "1 migrated" in shown("migrate tenant")
        state = {"cents": 5, "note": "é" * 450_000}
        export = json.loads(shown("state get tenant/acme"))
        assert {"seq", "version", "state"} <= export.keys()
        (project / "acme.json").write_text(json.dumps(export | {"state": state}))
        shown("state set tenant/acme acme.json")
        assert json.loads(run("state get tenant/acme"))["state"] == state
        assert json.loads(run(f"ask tenant/acme amounts {seed}")) == [5, [1999]]


def test_a_purse_passes_through_both_migrations():
    def to_cents(euros: float) -> int:
        return round(euros * 100)

    def by_currency(cents: int) -> dict[str, int]:
        return {"EUR": cents}

    class Old(Entity[float], name="purse"):
        @command
        def fill(self) -> None:
            self.state = 19.99

    class New(Entity[dict[str, int]], name="purse", upgrades=[to_cents, by_currency]):
        @query
        def read(self) -> dict[str, int]:
            return self.state

    with World(1, "a", setup=Old) as world:
        world.run(world.until_all_up().system().entities(Old)["x"].fill())
        world.deploy(New)
        assert world.run(world.system().entities(New)["x"].read()) == {"EUR": 1999}


def test_the_change_is_listed_and_undone_as_the_page_shows(
    tmp_path, monkeypatch, capsys, expect_warning
):
    expect_warning("an operator has repaired states")
    source = block(PAGE, "parcels")
    with World(seed=1, nodes="a") as world:
        depot = Depot(world, tmp_path, monkeypatch, capsys)
        depot.deploy(source + "T = Parcel")
        depot.call("7", "reweigh", 1200)
        time = depot.now()
        depot.call("7", "reweigh", 3)
        assert depot.run("state", "history", "parcel/7", "--limit", "1").partition("Z")[2] in page(
            PAGE
        )
        undo = block(PAGE, "undo")
        times = {"2026-03-01T09:30Z": time, "2026-03-01T09:50Z": depot.now()}
        depot.run(*(times.get(word, word) for word in undo.split()[1:]))
        assert '"grams": 1200' in depot.run("state", "get", "parcel/7")
