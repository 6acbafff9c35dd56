"""`tenure check` imports new code, and tries it on what the old code has stored."""

import asyncio
import re
import shutil
import subprocess
import sys

import pytest

from bench.harness.processes import ROOT
from node import message
from node.cli import check_application, main
from node.journal.store import Commit, Name, Reminder
from node.storage.formats.records import encode_reminder
from tests.node.cli.checked_app import APP, FILL
from tests.node.journal.copies import opened
from tests.support.checklist import check, shows
from tests.support.waiting import PATIENCE_S

pytestmark = pytest.mark.slow

MIGRATED = """
@dataclass
class CartV2:
    share: float = 0.0

def from_v1(old: Cart) -> CartV2:
    return CartV2(1 / (old.total - DIVISOR))

class Shop(Entity[CartV2], name="shop", upgrades=[from_v1]):"""
SHOP = 'class Shop(Entity[Cart], name="shop"):'
RENAMED_SHOP = 'name="shop"', 'name="store"'
SETUP = "def setup(system): ..."


@message("check.unhandled")
class Unhandled:
    pass


@pytest.fixture(scope="module")
def filled(tmp_path_factory):
    folder = tmp_path_factory.mktemp("stored")
    (folder / "app.py").write_text(APP)
    command = [sys.executable, "-c", FILL, f"sqlite://{folder}/j.db"]
    subprocess.run(command, cwd=folder, env={"PYTHONPATH": ROOT}, check=True, timeout=PATIENCE_S)
    return folder / "j.db"


@pytest.fixture
def run(filled, tmp_path, monkeypatch, capsys):
    """Check some code against a copy of the journal, which must not change."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PYTHONPATH", str(ROOT))
    shutil.copy(filled, "j.db")

    def run_with(code, *flags):
        (tmp_path / "app.py").write_text(code)
        rows = check(capsys, "--found", "--app=app", f"--journal=sqlite://{tmp_path}/j.db", *flags)
        assert (tmp_path / "j.db").read_bytes() == filled.read_bytes()
        assert [path.name for path in tmp_path.glob("j.db*")] == ["j.db"]
        return rows["application"], rows["stored-data"]

    return run_with


def changed(old, new):
    assert old in APP
    return APP.replace(old, new)


def test_the_same_code_passes_and_the_amounts_are_shown(run):
    application, data = run(APP)
    assert application["status"] == "ok"
    amounts = "1500 events, 40 feed items, 40 map entries, 40 queued jobs, 121 reminders"
    assert shows(data, "ok", amounts)
    assert "1 snapshots, 40 states" in data["explain"]


@pytest.mark.parametrize(
    ("old", "new", "text"),
    [
        ("total: int = 0", "total: str = ''", "shop/0"),
        (SHOP, MIGRATED.replace("DIVISOR", "39"), "shop/39: "),
        ("count: int", "count: bytes", "shop/0"),
        ("cents: int", "cents: int\n    currency: str", "event 1 of "),
        ('"shop.paid"', '"shop.settled"', "cannot read 1500"),
        ("item: str", "item: int", "the feed sales"),
        ("number: int = 0", "number: str = ''", "a snapshot"),
        ("def mail(", "def post(", "outbox '/sharding/mailer/a'"),
        ("def expire(", "def lapse(", "reminder 'later'"),
        ("def ship(", "def send(", "job 'work'"),
        (
            "@job\n    async def ship(self, run",
            "@command\n    async def ship(self",
            "no @job method",
        ),
        ("def bill(", "def charge(", "a queued job"),
    ],
)
def test_code_that_cannot_read_a_stored_value_fails(old, new, text, run):
    application, data = run(changed(old, new))
    assert application["status"] == "ok"
    assert shows(data, "failed", text), data


@pytest.mark.core
def test_each_cause_is_shown_once_with_its_count(run):
    code = changed('"shop.paid"', '"shop.settled"').replace("total: int = 0", "total: str = ''")
    for method in ("expire", "ship", "bill", "mail"):
        code = code.replace(f"def {method}(", f"def {method}_now(")
    explain = run(code.replace("item: str", "item: int"))[1]["explain"]
    assert re.findall(r"\((\d+) times?\)", explain) == ["1500", *["40"] * 5, "1"], explain


def test_a_migration_that_fits_every_state_passes(run):
    assert run(changed(SHOP, MIGRATED.replace("DIVISOR", "40")))[1]["status"] == "ok"


def test_what_was_not_tried_does_not_pass(run):
    assert shows(run(changed(*RENAMED_SHOP) + SETUP)[1], "skipped", "--actor shop=")
    assert shows(run(changed('"mailer"', '"post"') + SETUP)[1], "skipped", "1 outbox messages for")
    other = APP.replace('name="', 'name="other-')
    assert shows(run(other, "--cluster-name=b")[1], "skipped", "no data of the cluster 'b'")
    assert shows(run(APP, "--trial-s=0.000001")[1], "skipped", "--trial-s")
    assert shows(run(APP, "--ignore=journal")[1], "skipped", "ignored")


@pytest.mark.parametrize(
    ("old", "new", "name"),
    [
        (*RENAMED_SHOP, "shop"),
        ("Shop(Entity[", "Shop(Singleton[", "shop"),
        ('name="ledger"', 'name="books"', "ledger"),
        ('"mailer"', '"post"', "mailer"),
        ("Mailer(Entity[", "Mailer(Singleton[", "mailer"),
    ],
)
def test_a_type_that_would_not_be_hosted_fails_unless_that_is_accepted(old, new, name, run):
    code = changed(old, new)
    assert shows(run(code, "--ignore-type=other")[1], "failed", f"--ignore-type {name}")
    assert shows(run(code, f"--ignore-type={name}")[1], "ok", f"ignored on request: {name}")


def test_a_hosted_type_is_tried_even_if_it_is_ignored(run):
    assert shows(run(changed("count: int", "count: bytes"), "--ignore-type=shop")[1], "failed", "0")


def test_a_type_whose_streams_are_erased_or_empty_can_be_dropped(run, tmp_path, capsys):
    async def claim():
        async with opened(url) as journal:
            await journal.claim([Name("tenure", "unused", b"a")])

    url = f"sqlite://{tmp_path}/j.db"
    (tmp_path / "app.py").write_text(changed('name="ledger"', 'name="books"'))
    asyncio.run(claim())
    assert main(["journal", "erase", "ledger", "--yes", f"--journal={url}"]) == 0
    assert (
        check(capsys, "--found", "--app=app", f"--journal={url}")["stored-data"]["status"] == "ok"
    )


@pytest.mark.parametrize(
    ("old", "new", "text"),
    [
        ("    lines = DurableMap[str, Line]()", "", "the map of shop"),
        ("    sales = Feed[Sold](keep=10)", "", "the feed sales of shop"),
        ("sales = Feed", "orders = Feed", "the feed sales of shop"),
        ("(keep=10)", "(durable=False)", "the feed sales of shop"),
        ("@command\n    def expire", "@query\n    def expire", "expire, which is a query"),
        ("@command\n    def mail", "@query\n    def mail", "mail, which is a query"),
    ],
)
def test_what_a_member_would_leave_unused_does_not_pass(old, new, text, run):
    data = run(changed(old, new))[1]
    assert shows(data, "skipped", text), data


def constrained(parameter, limit, default=""):
    name, _, cls = parameter.partition(": ")
    code = changed(parameter, f"{name}: Annotated[{cls}, Field({limit})]{default}")
    return f"from typing import Annotated\nfrom pydantic import Field\n{code}"


@pytest.mark.core
@pytest.mark.parametrize(
    ("parameter", "limit", "text"),
    [
        ("days: int", "gt=5", "Shop.expire would refuse the days"),
        ("kg: int", "gt=5", "Shop.ship would refuse the kg"),
        ("euros: int", "gt=5", "Shop.bill would refuse the euros"),
        ("text: str", "max_length=4", "Mailer.mail would refuse the text"),
    ],
    ids=["reminder", "job", "queued job", "outbox"],
)
def test_stored_work_that_a_constraint_would_refuse_does_not_pass(parameter, limit, text, run):
    """Covers I-2100."""
    data = run(constrained(parameter, limit))[1]
    assert shows(data, "skipped", text), data
    assert data["explain"].count("would refuse") == 1


@pytest.mark.parametrize(
    ("limit", "default"),
    [("gt=4", ""), ("gt=5", " = 5"), ("pattern='x'", "")],
    ids=["satisfied", "a default is exempt", "left to the declarations"],
)
def test_another_constraint_lets_the_stored_work_pass(limit, default, run):
    data = run(constrained("days: int", limit, default))[1]
    assert data["status"] == "ok", data


def test_a_reminder_without_a_handler_does_not_pass(run, tmp_path, capsys):
    async def remind():
        async with opened(url) as journal:
            (head,) = await journal.claim([Name("tenure", "mailer", b"a")])
            rows = {b"r": Reminder(*encode_reminder(Unhandled(), None), 3600)}
            await journal.append([Commit(head.id, head.epoch, head.version, reminders=rows)])

    url = f"sqlite://{tmp_path}/j.db"
    (tmp_path / "app.py").write_text(APP + '@message("check.unhandled")\nclass Unhandled: ...')
    asyncio.run(remind())
    data = check(capsys, "--found", "--app=app", f"--journal={url}")["stored-data"]
    assert shows(data, "skipped", "no handler for Unhandled"), data


def test_a_retired_journal_fails(run, tmp_path, capsys):
    (tmp_path / "app.py").write_text(APP)
    assert main(["journal", "copy", "sqlite:j.db", "sqlite:copy.db"]) == 0
    rows = check(capsys, "--found", "--app=app", "--journal=sqlite:j.db")
    assert shows(rows["stored-data"], "failed", "was retired")


def test_data_under_another_cluster_name_fails(run):
    assert shows(run(APP, "--cluster-name=b")[1], "failed", "none under 'b'")


def test_a_trial_that_runs_out_of_time_still_reads_the_samples(run):
    code = changed('"shop.paid"', '"shop.settled"')
    assert shows(run(code, "--trial-s=0.000001")[1], "failed", "shop.paid")


def test_a_class_that_only_the_setup_names_can_be_passed(run):
    code = changed('name="ledger"', 'name="books"') + "class Plain(DurableActor[int]): ..."
    assert run(code, "--actor=ledger=app:Ledger")[1]["status"] == "ok"
    assert shows(run(code, "--actor=ledger=app:Plain")[1], "failed", "a PersistentActor")
    assert shows(run(code, "--actor=ledger=app:Cart")[0], "failed", "--actor ledger=app:Cart")


@pytest.mark.parametrize(
    ("code", "text"),
    [
        ("import absent", "No module named 'absent'"),
        ("def broken(:", "app.py:1"),
        ("raise SystemExit(0)", "SystemExit"),
        ("import os; os._exit(0)", "ended its process"),
        ("raise OSError('postgresql://a:hunter2@127.0.0.1/a')", "OSError"),
        ("", "nothing to run"),
        (changed("total: int = 0", "total: socket.socket | None = None"), "cannot be stored"),
        (changed("count: int", "count: socket.socket"), "socket"),
        (changed("item: str", "item: socket.socket"), "socket"),
        (changed("total: int) -> None", "total: socket.socket) -> None"), "socket"),
        (changed("days: int) -> None", "days: int) -> socket.socket"), "socket"),
    ],
    ids=range(11),
)
def test_code_that_no_member_could_run_fails(code, text, run):
    application, data = run(code)
    assert shows(application, "failed", text), application
    assert "hunter2" not in application["explain"]
    assert data["status"] == "skipped"


def test_an_import_that_hangs_fails(run, monkeypatch):
    monkeypatch.setattr(check_application, "SPARE_S", 1)
    application, _ = run("import time; time.sleep(3600)", "--trial-s=1")
    assert shows(application, "failed", "did not finish")


def test_the_setup_never_runs_and_a_noisy_import_does_no_harm(run, tmp_path):
    code = """
import threading, time
print("hello")
threading.Thread(target=time.sleep, args=[3600]).start()

def setup(system):
    open("side-effect", "w")
"""
    application, data = run(APP + code)
    assert shows(application, "ok", "its setup was not run")
    assert data["status"] == "ok"
    assert not (tmp_path / "side-effect").exists()
