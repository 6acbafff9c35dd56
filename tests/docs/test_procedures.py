"""The steps for backups, key rotation and repairs do what their pages say."""

import re

import pytest

from bench.harness.ports import free_port
from node.network.transport.client_key import client_text
from node.network.transport.cluster_key import ClusterKey, generate_file
from node.testkit import World
from tests.docs.pages import block, page, quoted
from tests.docs.rentals import RENAMED, SCHEDULED
from tests.docs.state_examples import DAY_S, OWED
from tests.docs.terminal import attempt
from tests.node.journal.support import run_documented
from tests.style.sources import ROOT

BACKUPS = "docs/journal-stores.md"
ACTIVE = """
    @node.query
    def active(self) -> list[str]:
        return [key for key in ("fee", "rent") if self.reminders.is_active(key)]
"""


def test_other_pages_show_only_backup_commands_that_run_against_postgresql():
    assert "pg_dump" not in page("docs/production.md")


@pytest.mark.parametrize(
    "name", ["production", "kubernetes", "postgresql", "journal-stores", "database-copies"]
)
def test_each_url_has_the_schema_that_the_backup_dumps(name):
    (schema,) = re.findall(r"--(schema=\w+)", block(BACKUPS, "postgresql-backup"))
    urls = re.findall(r"postgresql://app@\S+", page(f"docs/{name}.md"))
    assert urls
    assert [url for url in urls if f"?{schema}" not in url] == []


@pytest.mark.parametrize(
    ("path", "marker"), [(BACKUPS, "start-held"), ("docs/database-copies.md", "drill")]
)
def test_a_member_starts_on_a_restored_database_with_its_timers_held(path, marker):
    """`tests/postgresql/first_year` runs these commands, but CI leaves that test out."""
    assert "--hold-timers-until" in block(path, marker).splitlines()[-1].split()


@pytest.mark.slow
def test_a_rotation_accepts_and_prefers_the_new_secret_before_it_revokes_the_old(tmp_path):
    def secrets_after(step):
        attempt(block("docs/security.md", step) * 2, tmp_path)
        keys = ClusterKey(tmp_path / "cluster.key").keys
        assert (tmp_path / "client.key").read_text() == client_text(keys)
        return [key.secret for key in keys]

    old = generate_file(tmp_path / "cluster.key").secret
    run_documented("rotate-prepare", tmp_path, page="docs/security.md")
    new = (tmp_path / "new.secret").read_text().strip()
    assert secrets_after("rotate-accept") == [old, new]
    assert secrets_after("rotate-prepare") == [old, new]
    assert secrets_after("rotate-prefer") == [new, old]
    assert secrets_after("rotate-revoke") == [new]
    assert {path.name for path in tmp_path.iterdir()} == {
        "cluster.key",
        "client.key",
        "terminal.log",
    }


@pytest.mark.parametrize(
    ("name", "marker", "failing", "later"),
    [
        ("stored-data", "erase-type", "tenure", "tenure"),
        ("stored-data", "drop-tables", "psql", "tenure"),
        ("kubernetes", "client-key", "kubectl", "kubectl"),
        ("kubernetes", "shared-setting", "helm", "kubectl"),
        ("journal-stores", "resend", "sort", "python"),
        ("security", "rotate-prepare", "grep", "tenure"),
    ],
)
def test_a_block_stops_when_its_first_command_fails(tmp_path, name, marker, failing, later):
    programs = "".join(f"{each}() {{ echo {each} >&2; false; }}\n" for each in (failing, later))
    assert attempt(programs + block(f"docs/{name}.md", marker), tmp_path).split() == [failing]


@pytest.mark.parametrize(
    ("command", "file"),
    [
        (quoted("docs/production.md", r"\(umask"), "http.token"),
        (block("docs/production.md", "systemd").splitlines()[2], "tenure.env"),
        (block("docs/security.md", "rotate-prepare"), "new.secret"),
    ],
    ids=["token", "systemd settings", "rotation"],
)
def test_a_repeated_step_keeps_a_file_that_members_use(tmp_path, command, file):
    (tmp_path / "examples").symlink_to(ROOT / "examples")
    generate_file(tmp_path / "cluster.key")
    attempt(command.replace("/etc/tenure", "."), tmp_path)
    assert (tmp_path / file).read_text()
    (tmp_path / file).write_text("in use")
    attempt(command.replace("/etc/tenure", "."), tmp_path)
    assert (tmp_path / file).read_text() == "in use"


def test_a_repair_that_fails_keeps_the_edited_state(tmp_path):
    (tmp_path / "acme.json").write_text("edited")
    attempt(
        block("docs/stored-data.md", "repair"), tmp_path, TENURE_HTTP=f"127.0.0.1:{free_port()}"
    )
    assert (tmp_path / "acme.json").read_text() == "edited"


@pytest.mark.parametrize(("is_queried", "fees"), [(False, 1), (True, 2)])
def test_a_query_after_the_deploy_saves_a_renamed_schedules_run(tmp_path, is_queried, fees):
    """Cancelling the old key in `pre_start` loses a run only if that run starts the entity."""

    def deploy(name, source):
        (file := tmp_path / name).write_text(f"import node\n{source}")
        rental = world.deploy(file).Rental
        return world.system().entities(rental)["car"]

    old = SCHEDULED + OWED
    new = old.replace('cron("fee"', 'cancel("fee"); self.reminders.cron("bill"')
    with World(1, "a") as world:
        world.until_all_up()
        world.run(deploy("old.py", old).begin())
        car = deploy("new.py", new)
        if is_queried:
            world.run(car.owed())
        world.skip(2 * DAY_S)
        assert world.run(car.owed()) == 100 * fees


@pytest.mark.parametrize("is_queried", [False, True])
def test_a_rename_in_the_handler_loses_no_run_and_adds_none(tmp_path, is_queried):
    def deploy(name, source):
        (file := tmp_path / name).write_text(f"import node\n{source}{OWED}{ACTIVE}")
        rental = world.deploy(file).Rental
        return world.system().entities(rental)

    with World(1, "a") as world:
        world.until_all_up()
        world.run(deploy("old.py", SCHEDULED)["car"].begin())
        rentals = deploy("new.py", RENAMED)
        world.run(rentals["van"].begin())
        if is_queried:
            assert world.run(rentals["car"].active()) == ["fee"]
        world.skip(3 * DAY_S)
        for each in (rentals["car"], rentals["van"]):
            assert (world.run(each.owed()), world.run(each.active())) == (300, ["rent"])
