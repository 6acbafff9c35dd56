"""`tenure journal` on real SQLite journals."""

import asyncio
import json
import os
import shutil
import sqlite3
import subprocess
import sys
from contextlib import closing
from pathlib import Path

import pytest

from bench.harness.ports import free_port
from bench.harness.processes import ROOT, clean_environment
from node import ActorSystem, AuthorityLostError
from node.cli import entry as cli
from node.journal.conformance import claim, write
from node.journal.sqlite import SqliteJournal
from node.journal.store import Name, Snapshot
from tests.node.persistence.accounts import Account, Balance, Deposit, Deposited, Run
from tests.support.waiting import PATIENCE_S

ODD_ID = "007/\x1b[2J\n"
LONG = 1500  # more than one page


@pytest.fixture(scope="module")
def recorded(tmp_path_factory):
    path = tmp_path_factory.mktemp("journal") / "journal.db"

    async def record():
        async with ActorSystem(journal=f"sqlite://{path}") as system:
            for stream in ("account/1", f"account/{ODD_ID}"):
                account = system.spawn(Account, persistence_id=stream)
                for amount in (1, 2, 3):
                    await account.ask(Deposit(amount), PATIENCE_S)
            many = Run(lambda actor: actor.persist(*[Deposited(1)] * LONG))
            await system.spawn(Account, persistence_id="bank").ask(many, PATIENCE_S)
        async with ActorSystem(journal=f"sqlite://{path}", cluster_name="other") as system:
            await system.spawn(Account, persistence_id="account/9").ask(Deposit(9), PATIENCE_S)

    asyncio.run(record())
    return path


@pytest.fixture
def run(recorded, tmp_path, monkeypatch, capsys):
    """Run the command beside a copy of the journal. Return its code, JSON lines and error."""
    shutil.copy(recorded, tmp_path)
    monkeypatch.chdir(tmp_path)

    def run_command(*words):
        try:
            code = cli.main(["journal", *words])
        except SystemExit as stopped:
            code = stopped.code
        out, error = capsys.readouterr()
        assert error.count("\n") == bool(code)
        assert "\x1b" not in out + error
        return code, [json.loads(line) for line in out.splitlines()], error

    return run_command


def column(result, key):
    code, lines, error = result
    assert code == 0, error
    return [line[key] for line in lines]


def execute(sql):
    with closing(sqlite3.connect("journal.db")) as database, database:
        return database.execute(sql).fetchall()


def test_info_shows_the_id_and_format(run):
    _, (info,), _ = run("info")
    assert info["format"] == 1
    assert info["id"] in execute("SELECT * FROM tenure_journal_meta")[0]


def test_streams_are_listed_by_cluster_and_type(run):
    assert column(run("streams"), "entity_id") == [ODD_ID, "1", ""]
    assert run("streams", "bank")[1] == [
        {"cluster": "tenure", "type": "bank", "entity_id": "", "events": LONG, "seq": LONG}
    ]
    assert column(run("streams", "--all-clusters"), "cluster") == ["other", *["tenure"] * 3]


@pytest.mark.parametrize("selection", [[], ["account"], ["--all-clusters"]])
def test_streams_continue_after_any_printed_line(run, selection):
    _, lines, _ = run("streams", *selection)
    assert len(lines) > 1
    for count, line in enumerate(lines, 1):
        stream = f"{line['type']}/{line['entity_id']}".removesuffix("/")
        rest = run("streams", *selection, "--after", stream, "--cluster-name", line["cluster"])
        assert rest == (0, lines[count:], "")


@pytest.mark.parametrize(
    ("words", "code"),
    [
        (["--after", ""], 2),
        (["--after", "acount/1"], 66),
        (["--all-clusters", "--after", "account/9"], 66),
        (["account", "--after", "1"], 2),
        (["account", "--after", "bank"], 2),
    ],
)
def test_streams_refuse_to_continue_after_a_stream_that_they_do_not_list(run, words, code):
    found, lines, error = run("streams", *words)
    assert (found, lines) == (code, [])
    assert repr(words[-1]) in error


def test_settings_come_from_flags_then_variables_then_the_file(run, monkeypatch):
    Path("journal.db").rename("moved.db")
    Path("member.toml").write_text('journal = "sqlite:moved.db"\ncluster_name = "other"')
    assert column(run("--config", "member.toml", "streams"), "entity_id") == ["9"]
    monkeypatch.setenv("TENURE_CONFIG", "member.toml")
    assert len(run("streams", "--cluster-name", "tenure")[1]) == 3
    monkeypatch.setenv("TENURE_JOURNAL", "sqlite:absent.db")
    assert run("streams")[0] == 66
    assert run("streams", "--journal", "sqlite:moved.db")[0] == 0


def test_events_of_one_stream_continue_after_a_sequence_number(run):
    assert run("events", f"account/{ODD_ID}", "--after", "2")[1] == [
        {"entity_id": ODD_ID, "seq": 3, "event": "bank.deposited", "data": {"amount": 3}}
    ]
    assert column(run("events", "bank"), "seq") == list(range(1, LONG + 1))
    assert run("events", "bank", "--after", "9999") == (0, [], "")


def test_events_of_a_type_continue_after_a_position(run):
    _, lines, _ = run("read", "account")
    assert [line["entity_id"] for line in lines] == ["1"] * 3 + [ODD_ID] * 3
    assert run("read", "account", "--after", str(lines[3]["position"]))[1] == lines[4:]
    assert len(run("read", "bank")[1]) == LONG


def test_only_a_confirmed_erase_changes_or_creates_anything(run):
    before = Path("journal.db").read_bytes()
    for words in (["info"], ["streams"], ["events", "bank"], ["read", "bank"]):
        assert run(*words)[0] == 0
    code, _, error = run("erase", "account/1")
    assert (code, "3 events" in error, "--yes" in error) == (2, True, True)
    assert run("erase", "account/2", "--yes")[0] == 66
    assert run("erase", "account/1", "--yes", "--journal", "sqlite:absent.db")[0] == 66
    assert os.listdir() == ["journal.db"]
    assert Path("journal.db").read_bytes() == before


async def test_erase_fences_a_running_actor_and_spares_other_streams(run):
    async with ActorSystem() as system:
        account = system.spawn(Account, persistence_id="account/1")
        assert await account.ask(Balance(), PATIENCE_S) == 6
        erased = await asyncio.to_thread(run, "erase", "account/1", "--yes")
        assert column(erased, "erased") == [True]
        with pytest.raises(AuthorityLostError):
            await account.ask(Balance(), PATIENCE_S)
        assert await account.ask(Deposit(5), PATIENCE_S) == 5
    assert column(await asyncio.to_thread(run, "events", "account/1"), "seq") == [4]
    assert column(await asyncio.to_thread(run, "streams"), "events") == [3, 1, LONG]


@pytest.mark.parametrize("command", ["events", "read"])
@pytest.mark.parametrize("seq", [4, 1001, 1200])
def test_output_ends_before_a_damaged_event(run, command, seq):
    execute(f"UPDATE tenure_journal_events SET data = x'9109' WHERE seq = {seq}")
    code, lines, error = run(command, "bank")
    assert (code, len(lines)) == (65, seq - 1)
    assert "tenure/bank" in error
    assert str(seq) in error


def test_an_error_escapes_the_id_of_a_damaged_stream(run):
    execute("UPDATE tenure_journal_events SET data = x'9109'")
    code, _, error = run("events", f"account/{ODD_ID}")
    assert (code, r"007/\x1b[2J\n" in error) == (65, True)


@pytest.mark.parametrize(
    ("words", "code", "text"),
    [
        ([], 2, "COMMAND"),
        (["events", "account/"], 2, "expected TYPE or TYPE/ID"),
        (["read", "account", "--after", "-1"], 2, "expected 0 to"),
        (["read", "account", "--after", "9" * 19], 2, "expected 0 to"),
        (["read", "x" * 300], 2, "255"),
        (["info", "--journal", "mysql://app:SECRET@127.0.0.1/db"], 2, "invalid journal URL"),
        (["postgresql://app:SECRET@127.0.0.1/db"], 2, "invalid choice"),
        (["events", "account"], 66, "no stream 'account'"),
        (["read", "acount"], 66, "no type 'acount'"),
        (["info", "--journal", "sqlite:absent.db"], 66, "there is no journal"),
    ],
)
def test_mistakes_get_one_clear_line(run, words, code, text):
    found, lines, error = run(*words)
    assert (found, lines) == (code, [])
    assert text in error
    assert "SECRET" not in error


def test_another_format_and_another_kind_of_file_are_refused(run):
    execute("UPDATE tenure_journal_meta SET format = 2")
    code, _, error = run("info")
    assert (code, "format 2" in error) == (1, True)
    Path("journal.db").write_text("not a database" * 100)
    assert run("info")[0] == 65


def test_an_unreachable_server_is_named_without_its_password(run):
    address = f"127.0.0.1:{free_port()}"
    code, _, error = run("info", "--journal", f"postgresql://app:SECRET@{address}/db")
    assert (code, address in error, "SECRET" in error) == (69, True, False)


def test_postgresql_without_asyncpg_says_what_to_install(run, monkeypatch, capsys):
    monkeypatch.setitem(sys.modules, "asyncpg", None)
    flags = ["--journal", "postgresql://app:SECRET@127.0.0.1:1/db"]
    assert cli.main(flags) == 2  # a member
    for error in (capsys.readouterr().err, run("info", *flags)[2]):
        assert "pip install asyncpg" in error
        assert "SECRET" not in error


@pytest.mark.slow
def test_a_process_without_the_classes_prints_events_until_its_pipe_closes(recorded):
    command = f'"$0" -m node journal events bank --journal sqlite://{recorded} | head -1'
    done = subprocess.run(
        ["bash", "-o", "pipefail", "-c", command, sys.executable],
        cwd=ROOT,
        env=clean_environment(),
        capture_output=True,
        text=True,
        timeout=60,
        check=False,
    )
    assert (done.returncode, done.stderr) == (141, "")
    assert json.loads(done.stdout)["data"] == {"amount": 1}


def test_adopt_gives_the_journal_to_a_lease_store_only_when_confirmed(run):
    green = ("--lease", "postgresql://app:secret@db/green")
    streams = run("streams")
    code, _, error = run("adopt", *green)
    assert (code, "--yes" in error, "secret" in error) == (2, True, False)
    assert column(run("info"), "lease_store") == [None]
    assert column(run("adopt", *green, "--yes"), "lease_store") == ["postgresql://db:5432/green"]
    assert column(run("info", "--cluster-name", "other"), "lease_store") == [None]
    assert run("streams") == streams
    for mistake in ((), (*green, "--cluster-name", "typo"), (*green, "--no-lease-store")):
        assert run("adopt", *mistake, "--yes")[0] == 2
    assert column(run("adopt", "--no-lease-store", "--yes"), "lease_store") == [None]


def test_adopt_creates_a_journal_only_to_replace_a_lost_one(run):
    (identity,) = column(run("info"), "id")
    assert run("adopt", "--replaces", identity, "--yes")[0] == 2
    assert run("adopt", "--replaces", "", "--yes")[0] == 2
    new = ("--journal", "sqlite:new.db")
    assert run("adopt", *new, "--yes")[0] == 66
    assert run("adopt", *new, "--replaces", identity)[0] == 2
    assert not Path("new.db").exists()
    assert column(run("adopt", *new, "--replaces", identity, "--yes"), "id") != [identity]


def trim(**marks):
    """Mark the first two events of account/1, and compact behind a reader that has read them."""

    async def work():
        journal = SqliteJournal("journal.db")
        head = await claim(journal, Name("tenure", "account", b"1"))
        await write(journal, head, snapshot=Snapshot(2, b"", b""), **marks)
        position = (await journal.read("tenure", "account", limit=2)).position
        await journal.set_reader("tenure", "account", "totals", position)
        await journal.compact()
        await journal.close()
        return position

    return asyncio.run(work())


def test_superseded_events_are_left_out(run):
    trim(superseded=2)
    assert column(run("events", "account/1"), "seq") == [3]
    assert column(run("read", "account"), "seq") == [3, 1, 2, 3]


def test_deleted_events_are_passed_over_only_on_request(run):
    position = trim(released=2)
    assert column(run("events", "account/1"), "seq") == [3]
    assert run("events", "account/1", "--after", "0")[:2] == (66, [])
    code, _, error = run("read", "account")
    assert (code, "--skip-deleted" in error, f"after {position}" in error) == (66, True, True)
    assert column(run("read", "account", "--skip-deleted"), "seq") == [3, 1, 2, 3]
    code, _, error = run("read", "account", "--after", str(2**62))
    assert (code, "went back" in error) == (66, True)


def test_erasures_are_printed_on_request(run):
    run("erase", "account/1", "--yes")
    assert len(run("read", "account")[1]) == 3
    *_, last = run("read", "account", "--erasures")[1]
    assert last == {"position": last["position"], "entity_id": "1", "seq": 3, "erased": True}
    assert run("read", "account", "--erasures", "--after", str(last["position"]))[1] == []


def test_a_stored_reader_is_listed_and_forgotten_on_confirmation(run):
    position = trim(released=2)
    assert run("forget-reader", "account", "totals")[0] == 2
    assert run("forget-reader", "account", "other", "--yes")[0] == run("readers", "absent")[0] == 66
    assert run("readers", "account")[1] == [
        {"reader": "totals", "position": position, "backlog": 4}
    ]
    assert run("forget-reader", "account", "totals", "--yes")[0] == 0
    assert run("readers", "account") == (0, [], "")
