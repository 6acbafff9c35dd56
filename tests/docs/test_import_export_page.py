"""Import, export and retire without a server. `tests/postgresql/test_import_export.py` has more."""

import json
import subprocess
from datetime import timedelta

import pytest

from node import DomainError
from node.testkit import World
from tests.docs.import_site import APP, EXPORTED, PAGE
from tests.docs.pages import block
from tests.support.work_commands import Operator

EXPORT = """SELECT json_object('id', id, 'state', json(state), 'error', error, 'map',
    json((SELECT json_group_object(key, json(value)) FROM wallets_map m WHERE m.id = w.id)))
FROM wallets w ORDER BY id"""
MIGRATED = """
from dataclasses import dataclass

from node import DurableMap, Entity

@dataclass
class Funds:
    owner: str = ""
    cents: int = 0

@dataclass
class Euros:
    euros: float = 0.0

def to_euros(cents: int) -> float:
    return cents / 100

def from_v1(old: Funds) -> Euros:
    return Euros(to_euros(old.cents))

class Wallet(Entity[Euros], name="wallet", upgrades=[from_v1, DurableMap.upgrade(to_euros)]):
    bookings = DurableMap[str, float]()

def setup(system):
    system.host(Wallet, table="wallets")
"""


@pytest.fixture
def world():
    with World(seed=1, nodes="a") as made:
        yield made.until_all_up()


@pytest.fixture
def deploy(world, tmp_path):
    def deploy(source):
        file = tmp_path / f"app_{len(source)}.py"
        file.write_text(source)
        app = world.deploy(file)
        return world.system().entities(app.Wallet)

    return deploy


def exported(world):
    world.run(world.system().cluster.projections.get("table.wallets").caught_up())
    return [json.loads(line) for (line,) in world.database().execute(EXPORT)]


def test_a_row_changes_nothing_when_it_comes_again_weeks_later(world, deploy):
    wallet = deploy(APP)["w1"]
    assert world.run(wallet.adopt("Ada", 100))
    assert exported(world) == [json.loads(EXPORTED)]
    world.run(wallet.promise_bonus())
    world.skip(timedelta(days=31))
    assert not world.run(wallet.adopt("Ada", 100))
    assert world.run(wallet.book("tip", 1)) == 601


def test_no_early_command_makes_the_import_skip_a_row(world, deploy):
    wallet = deploy(APP)["w1"]
    for call in (wallet.promise_bonus, lambda: wallet.book("tip", 1)):
        with pytest.raises(DomainError):
            world.run(call())
    assert world.run(wallet.adopt("Ada", 100))


def test_a_new_table_exports_a_dormant_entity_in_the_current_form(world, deploy):
    world.run(deploy(APP.replace(', table="wallets"', ""))["w1"].adopt("Ada", 150))
    deploy(MIGRATED)
    (line,) = exported(world)
    assert (line["state"], line["map"]) == ({"euros": 1.5}, {"opening": 1.5})


@pytest.mark.parametrize(
    ("decorator", "body", "warning"),
    [
        ("@job", "pass", ""),
        ("@job(running_max=1)", "import asyncio; await asyncio.sleep(1e6)", ""),
        ("@job(attempts=None)", "raise OSError", "OSError"),
        ("@job(attempts=1)", "raise OSError", "OSError"),
    ],
    ids=["waiting", "running and overdue", "failing", "failed"],
)
def test_retiring_ends_a_job_in_any_status(
    world, deploy, tmp_path, monkeypatch, capsys, expect_warning, decorator, body, warning
):
    def follow(marker):
        """The shell expands the page's loops, and the simulated member gets the commands."""
        script = 'tenure() { echo "$@"; }\n' + block(PAGE, marker)
        lines = subprocess.check_output(["bash", "-ec", script], text=True)
        lines = lines.replace("--config cluster.toml", "").splitlines()
        return "".join(operator.run(*line.split()) for line in lines)

    expect_warning(warning or "an operator has changed stored work")
    source = APP.replace("@job", decorator).replace("await run.sleep", f"{body}; await run.sleep")
    wallets = deploy(source)
    names = ["w1", "w2", "w3"]
    for name in names:
        world.run(wallets[name].adopt("Ada", 100))
        world.run(wallets[name].promise_bonus())
    world.run_for(s=5)
    operator = Operator(world, "a", tmp_path, monkeypatch, capsys)
    assert follow("job-gone").count("wallet/w") == len(names)
    follow("retire-job")
    assert "wallet/w" not in follow("job-gone") + follow("outboxes")
    for head in world.run(world.journal.streams(None, "wallet")):
        assert world.run(world.journal.first_reminders(head, [(b"", b"\xff\xff")], 1)) == [(0, {})]
