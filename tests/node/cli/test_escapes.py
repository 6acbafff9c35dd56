"""Users' text controls no terminal, and forges no line of a command's output or of a text log."""

import asyncio
import contextlib
import io
import json
import logging
import subprocess
import sys

import pytest

from bench.harness.ports import free_ports
from lease import cli as lease_cli
from lease.record import LeaseRecord
from lease.urls import from_url
from node.cli import dev, main
from node.logs import JsonFormatter, TextFormatter, show_fields
from tests.support.waiting import block_until

TYPED = "a\x1b[2J\x1b]0;x\x07\x9b1m\x7f\x08\u202e\u2066\u2028\x85[bold]é[/x]\rFORGED\nFORGED"
APPLICATION = """
import logging
from node import Entity, command, job

class Profile(Entity[str], name="profile"):
    @command
    def rename(self, name: str) -> str:
        self.state = name
        self.check.start(name, name)
        logging.getLogger("app").warning("renamed to %s", name, extra={"to": name})
        return name

    @command
    def crash(self, name: str) -> None:
        raise ValueError(name)

    @job(attempts=None)
    async def check(self, run, name: str) -> None:
        raise ValueError(name)

def index(page):
    raise ValueError(f"cannot index {page[0].entity_id}")

def setup(system):
    system.host(Profile)
    system.cluster.projections.start(name="search", source=Profile, handler=index)
"""


def assert_harmless(output):
    lines = output.split("\n")
    assert [line for line in lines if not line.isprintable() or line.startswith("FORGED")] == []


def assert_escaped(output):
    assert_harmless(output)
    assert "x1b[2J" in output or "u001b[2J" in output


def noted():
    error = KeyError("k")
    error.add_note(f"FORGED\n{TYPED}")
    return error


def chained():
    error = RuntimeError(f"\n{TYPED}")
    error.__cause__ = noted()
    return error


RECORDS = {
    "event": lambda log: log.warning(TYPED),
    "argument": lambda log: log.warning("got %s", TYPED),
    "field": lambda log: log.warning("got", extra={"id": TYPED}),
    "field without spaces": lambda log: log.warning("got", extra={"id": "\x1b[2J"}),
    "field's name": lambda log: log.warning("got", extra={TYPED: 1}),
    "object": lambda log: log.warning("got", extra={"error": ValueError(TYPED)}),
    "exception": lambda log: log.warning("got", exc_info=ValueError(TYPED)),
    "note": lambda log: log.warning("got", exc_info=noted()),
    "cause": lambda log: log.warning("got", exc_info=chained()),
    "group": lambda log: log.warning("got", exc_info=ExceptionGroup(TYPED, [chained()])),
}


def logged(write, *formatters):
    show_fields()
    log = logging.getLogger("node.escapes")
    handlers = [logging.StreamHandler(io.StringIO()) for _ in formatters]
    for handler, formatter in zip(handlers, formatters, strict=True):
        handler.setFormatter(formatter)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(logging.getLogger(), "handlers", handlers)
        write(log)
    return [handler.stream.getvalue() for handler in handlers]


@pytest.mark.parametrize("formatter", [TextFormatter(), logging.Formatter(logging.BASIC_FORMAT)])
@pytest.mark.parametrize("part", RECORDS)
def test_text_logs_escape_every_part_of_a_record(part, formatter):
    assert_escaped(*logged(RECORDS[part], formatter))


def test_json_log_is_lossless_beside_a_text_log():
    def write(log):
        log.warning("%s", TYPED, extra={"id": TYPED}, exc_info=ValueError(TYPED))

    text, structured = logged(write, logging.Formatter(), JsonFormatter())
    assert_escaped(text + structured)
    line = json.loads(structured)
    assert (line["event"], line["id"], line["traceback"]) == (TYPED, TYPED, f"ValueError: {TYPED}")


def test_an_ordinary_traceback_is_that_of_python():
    def write(log):
        try:
            try:
                int("é")
            except ValueError as error:
                raise KeyError("k") from error
        except KeyError:
            log.exception("got")
            expected.append(logging.Formatter().formatException(sys.exc_info()))

    expected = []
    (text,) = logged(write, TextFormatter())
    assert text.partition("\n")[2] == f"{expected[0]}\n"


@pytest.mark.parametrize("words", [[f"--{TYPED}"], ["status", TYPED], ["--config", TYPED]])
def test_errors_are_one_escaped_line(words, capsys):
    with contextlib.suppress(SystemExit):
        main(words)
    error = capsys.readouterr().err
    assert_escaped(error)
    assert error.count("\n") == 1


@pytest.mark.parametrize("words", [["show"], ["release", "--token", "1"]])
def test_lease_commands_escape_the_holder(words, tmp_path, capsys):
    async def hold():
        store = from_url(url)
        record = LeaseRecord(name="jobs", holder=f"{TYPED}#1", token=None, ttl_s=60, write_id="1")
        await store.write(record, if_version=None)
        await store.close()

    url = f"sqlite://{tmp_path}/leases.db"
    asyncio.run(hold())
    lease_cli.main([words[0], url, "jobs", *words[1:]])
    assert_escaped("".join(capsys.readouterr()))


def test_dev_escapes_what_a_member_prints(capsys):
    dev._write("dev-1", [*TYPED.encode().split(b"\n"), b"\x9b"])
    assert_escaped(capsys.readouterr().out)


@pytest.mark.slow
def test_no_command_and_no_log_of_a_member_passes_on_what_a_user_typed(tmp_path, capsys):
    def tenure(*words):
        main(words)
        return "".join(capsys.readouterr())

    (tmp_path / "names.py").write_text(APPLICATION)
    (tmp_path / "token").write_text("sesame")
    port, http_port = free_ports(2)
    seed, http = f"--seed=127.0.0.1:{port}", f"--http=127.0.0.1:{http_port}"
    journal, name = f"--journal=sqlite:{tmp_path}/journal.db", f"profile/{TYPED}"
    admin = http, f"--token-file={tmp_path}/token"
    flags = "--app=names", f"--port={port}", seed, http, journal, "--http-token-file=token"
    with (tmp_path / "log").open("w") as log:
        member = subprocess.Popen([sys.executable, "-m", "node", *flags], cwd=tmp_path, stderr=log)
    try:
        block_until(lambda: "profile" in tenure("shards", *admin))
        arguments = json.dumps({"name": TYPED}), seed, "--timeout-s=60"
        assert json.loads(tenure("ask", name, "rename", *arguments)) == TYPED
        assert_escaped(tenure("ask", name, "crash", *arguments))
        block_until(lambda: "cannot index" in tenure("status", "--json", *admin))
        block_until(lambda: "ValueError" in tenure("work", "list", *admin))
        for words in (["status"], ["entities", "profile"], ["inspect", name], ["work", "list"]):
            assert_escaped(output := tenure(*words, *admin))
            assert "FORGED" not in map(str.strip, output.split("\n"))  # as an indented field
            assert_escaped(tenure(*words, "--json", *admin))
        assert json.loads(tenure("inspect", name, "--json", *admin))["state"] == TYPED
        assert_escaped(tenure("state", "get", name, *admin))
        assert_escaped(tenure("journal", "streams", journal))
        assert_harmless(tenure("shards", *admin))
    finally:
        member.kill()
        member.wait()
    assert_escaped((tmp_path / "log").read_bytes().decode())
