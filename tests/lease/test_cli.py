"""`python -m lease`, run as a subprocess."""

from __future__ import annotations

import contextlib
import json
import os
import signal
import sqlite3
import subprocess
import sys
import time
from pathlib import Path

import pytest

from lease import from_url
from tests.lease.membership_record import SECOND, request
from tests.lease.shell import Shell, has_signal
from tests.lease.shell import shell as shell
from tests.support.waiting import PATIENCE_S, block_until

pytestmark = pytest.mark.slow

SHORT = ("--ttl-s", "9", "--wait-s", "60")
"""For a holder whose renewal or expiry a test waits for. It survives a stall of half the ttl."""


def line(process: subprocess.Popen[str]) -> str:
    assert process.stdout is not None
    return process.stdout.readline().strip()


@pytest.mark.core
async def test_a_membership_record_is_shown_but_neither_acquired_nor_released(shell: Shell) -> None:
    name = "shop/membership"
    async with contextlib.AsyncExitStack() as stack:
        store = from_url(shell.url)
        stack.push_async_callback(store.close)
        written = await request(store, "shop", SECOND.marking([7], 1, 1))
        shown = shell.run("show", name)[1]
        assert "0000000000000007 (marked)" in shown
        assert "expire" not in shown
        assert "2 listed, 1 marked" in line(shell.start("watch", name))
        for words in (("acquire", name), ("release", name, "--token", shell.show(name)["token"])):
            code, _, error = shell.run(*words)
            assert code == 1
            assert "membership record" in error
        assert (await request(store, "shop")).version == written.version


def test_acquire_holds_until_interrupted_and_show_reports_it(shell: Shell) -> None:
    code, _, err = shell.run("show", "demo")
    assert (code, "there is no lease store" in err) == (2, True), "and none is made by looking"
    holder = shell.start("acquire", "demo", "--owner", "ops", "--ttl-s", "50")
    assert line(holder).startswith("held, token ")
    found = shell.show()
    assert (found["held"], found["owner"], found["ttl_s"]) == (True, "ops", 50.0)
    left_s = found["expires_in_s"]
    assert isinstance(left_s, float)
    assert 0 < left_s <= 50.0
    words = shell.run("show", "demo")[1]
    for part in ("held by ops", str(found["token"]), "unless it is renewed", "since"):
        assert part in words
    code, _, err = shell.run("acquire", "demo")
    assert (code, err.strip()) == (1, "tenure: demo is held by ops")
    holder.send_signal(signal.SIGTERM)
    assert holder.wait(timeout=PATIENCE_S) == 0
    assert shell.show()["held"] is False


def test_command_runs_while_the_lease_is_held(shell: Shell) -> None:
    see = f"{sys.executable} -m lease show {shell.url} demo --json"
    code, out, _ = shell.run(
        "acquire", "demo", "--", "sh", "-c", f"echo $TENURE_LEASE_TOKEN; {see}; exit 7"
    )
    assert code == 7
    token, shown = out.splitlines()
    assert json.loads(shown)["token"] == token
    assert json.loads(shown)["held"] is True
    assert shell.show()["held"] is False
    code, _, err = shell.run("acquire", "demo", "--", "no-such-program")
    assert code == 127
    assert "cannot be started" in err
    assert shell.show()["held"] is False


def test_command_is_killed_when_the_lease_is_lost(shell: Shell, tmp_path: Path) -> None:
    """Its children are killed too, and the exit code reports the loss."""
    beats = tmp_path / "beats"
    loop = f"while true; do date >> {beats}; sleep 0.02; done"
    holder = shell.start("acquire", "demo", *SHORT, "--", "sh", "-c", f"{loop} & wait")
    block_until(beats.exists, "it runs")
    found = shell.show()
    code, out, _ = shell.run("release", "demo", "--token", str(found["token"]))
    if code == 1:  # a renewal raced with the release
        code, out, _ = shell.run("release", "demo", "--token", str(found["token"]))
    assert (code, out.strip()) == (0, f"demo is free; its holder was {found['owner']}")
    assert holder.wait(timeout=PATIENCE_S) == 1
    assert holder.stderr is not None
    assert "demo was lost: another process released it" in holder.stderr.read()
    size = beats.stat().st_size
    until = time.monotonic() + 0.3
    while time.monotonic() < until:
        time.sleep(0.02)
        assert beats.stat().st_size == size


def test_release_requires_the_current_token(shell: Shell) -> None:
    assert shell.run("acquire", "other", "--", "true")[0] == 0
    assert shell.run("release", "demo", "--token", "5")[:2] == (0, "demo is already free\n")
    holder = shell.start("acquire", "demo")
    line(holder)
    code, _, err = shell.run("release", "demo", "--token", "5")
    assert code == 1
    assert "not 5: nothing was changed" in err
    assert shell.show()["held"] is True


def test_waiting_contender_acquires_after_release(shell: Shell) -> None:
    holder = shell.start("acquire", "demo")
    line(holder)
    waiting = shell.start("acquire", "demo", "--owner", "next", "--wait-s", "60")
    holder.send_signal(signal.SIGINT)
    assert line(waiting).startswith("held, token ")
    assert shell.show()["owner"] == "next"


def test_watch_prints_changes(shell: Shell) -> None:
    assert shell.run("acquire", "other", "--", "true")[0] == 0
    watch = shell.start("watch", "demo")
    assert line(watch).endswith("there is no record")
    holder = shell.start("acquire", "demo", "--owner", "ops", *SHORT)
    line(holder)
    assert "held by ops, token " in line(watch)
    assert "renewed by ops, token " in line(watch)
    holder.send_signal(signal.SIGTERM)
    said = line(watch)
    while "renewed" in said:
        said = line(watch)
    assert "free, last token " in said
    watch.send_signal(signal.SIGINT)
    assert watch.wait(timeout=PATIENCE_S) == 130


@pytest.mark.parametrize(
    ("words", "says"),
    [
        (["acquire", "demo", "--ttl-s", "0"], "ttl_s=0.0 must be greater than 0"),
        (["acquire", ""], "name='' must be a non-empty printable string"),
        (["release", "demo"], "--token"),
        (["show", "demo", "--", "ls"], "only `acquire` takes a command"),
        (["acquire", "demo", "--owner", ""], "owner='' must be a non-empty printable string"),
        (["acquire", "demo", "--wait-s", "nan"], "'nan' is not a non-negative number"),
        (["acquire", "demo", "--wait-s", "-3"], "'-3' is not a non-negative number"),
        (["acquire", "demo", "--ttl-s", "0.01"], "ttl_s=0.01 must be at least 0.1"),
    ],
)
def test_usage_error_is_one_line_and_exit_code_2(shell: Shell, words: list[str], says: str) -> None:
    code, out, err = shell.run(*words)
    assert (code, out) == (2, "")
    assert says in err
    assert len(err.splitlines()) == 1


def test_unavailable_store_is_exit_code_69(tmp_path: Path) -> None:
    file = tmp_path / "leases.db"
    with contextlib.closing(sqlite3.connect(file)) as hand, hand:
        hand.execute("CREATE TABLE tenure_lease_sequence (format INTEGER)")
        hand.execute("INSERT INTO tenure_lease_sequence VALUES (2)")
    done = subprocess.run(
        [sys.executable, "-m", "lease", "show", f"sqlite://{file}", "demo"],
        capture_output=True, text=True, timeout=60, env=dict(os.environ),
    )  # fmt: skip
    assert done.returncode == 69
    assert done.stderr.startswith("tenure: lease state unknown: the lease store ")


BEATS = "trap '' TERM; while true; do date +%s.%N >> {file}; sleep 0.02; done"


def beats(file: Path) -> list[float]:
    return [float(text) for text in file.read_text().split()] if file.exists() else []


def test_command_that_ignores_sigterm_is_killed_when_the_lease_is_lost(
    shell: Shell, tmp_path: Path
) -> None:
    file = tmp_path / "beats"
    command = ("sh", "-c", BEATS.format(file=file))
    holder = shell.start("acquire", "demo", *SHORT, "--", *command)
    block_until(lambda: beats(file), "it runs")
    holder.send_signal(signal.SIGTERM)
    holder.send_signal(signal.SIGTERM)
    seen = len(beats(file))
    block_until(lambda: len(beats(file)) > seen + 5, "it goes on")
    with sqlite3.connect(tmp_path / "leases.db", isolation_level=None) as lock:
        lock.execute("BEGIN EXCLUSIVE")
        assert holder.wait(timeout=PATIENCE_S) == 1
        lock.execute("ROLLBACK")
    lock.close()
    seen = len(beats(file))
    until = time.monotonic() + 0.3
    while time.monotonic() < until:
        time.sleep(0.02)
    assert len(beats(file)) == seen


@pytest.mark.parametrize("number", [signal.SIGKILL, signal.SIGHUP])
def test_command_does_not_outlive_the_acquire_process(
    number: signal.Signals, shell: Shell, tmp_path: Path
) -> None:
    """The kernel kills it after SIGKILL, and SIGHUP is forwarded."""
    file = tmp_path / "beats"
    loop = BEATS.format(file=file).replace("trap '' TERM; ", "")
    holder = shell.start("acquire", "demo", "--", "sh", "-c", loop)
    block_until(lambda: beats(file), "it runs")
    holder.send_signal(number)
    holder.wait(timeout=PATIENCE_S)
    block_until(lambda: time.time() - beats(file)[-1] > 0.3, "it has ended")
    assert shell.show()["held"] is (number == signal.SIGKILL), "a hang-up releases it"


def test_leftover_children_are_killed_when_the_command_exits(shell: Shell, tmp_path: Path) -> None:
    file = tmp_path / "beats"
    loop = BEATS.format(file=file)
    wait = f"for n in $(seq 1200); do [ -s {file} ] && break; sleep 0.05; done"
    code, _, _ = shell.run("acquire", "demo", "--", "sh", "-c", f"({loop}) & {wait}; exit 3")
    assert code == 3
    block_until(lambda: time.time() - beats(file)[-1] > 0.3, "it has ended")


def test_failed_release_keeps_the_commands_exit_code(shell: Shell, tmp_path: Path) -> None:
    program = tmp_path / "lock.py"
    program.write_text(
        "import os, sqlite3, sys, time\n"
        "if os.fork() == 0:\n"
        "    os.setsid(); os.close(1); os.close(2)\n"
        f"    held = sqlite3.connect('{tmp_path}/leases.db', isolation_level=None)\n"
        "    held.execute('BEGIN EXCLUSIVE')\n"
        f"    open('{tmp_path}/pid', 'w').write(str(os.getpid()))\n"
        "    time.sleep(60)\n"
        f"while not os.path.exists('{tmp_path}/pid'): time.sleep(0.01)\n"
    )
    code, _, err = shell.run("acquire", "demo", "--ttl-s", "9", "--", sys.executable, str(program))
    os.kill(int((tmp_path / "pid").read_text()), signal.SIGKILL)
    assert code == 0
    assert "could not be released: others wait for its ttl of 9 s" in err


@pytest.mark.linux("reads /proc")
def test_signal_while_waiting_runs_no_command(shell: Shell, tmp_path: Path) -> None:
    holder = shell.start("acquire", "demo")
    line(holder)
    ran = tmp_path / "ran"
    waiting = shell.start("acquire", "demo", "--wait-s", "60", "--", "touch", str(ran))
    block_until(lambda: has_signal(waiting.pid, "SigCgt", signal.SIGTERM), "it waits")
    waiting.send_signal(signal.SIGTERM)
    assert waiting.wait(timeout=PATIENCE_S) == 130
    assert shell.show()["held"] is True
    assert not ran.exists()
