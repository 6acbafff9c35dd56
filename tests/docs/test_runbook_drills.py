"""Follow the runbook's recovery procedures against a real member with traffic, and audit the money.

Each command is read from the manual, and only its placeholders are replaced.
"""

import contextlib
import random
import shlex
import signal
import threading
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime, timedelta

import pytest

from node import BlockingClient
from node.cli.entry import main
from tests.docs import wallets_app
from tests.docs.pages import block, quoted
from tests.docs.wallets_app import Order, Wallet, path
from tests.processes.parcel_members import start
from tests.support.waiting import PATIENCE_S, block_until

pytestmark = [pytest.mark.slow, pytest.mark.core]

BACKUPS = "docs/journal-stores.md"
HISTORY = "docs/stored-data.md"
RUNBOOK = "docs/runbook.md"
BUSY = [f"busy{number}" for number in range(4)]
ORDERS = {str(number): 100 + number for number in range(10)}


def filled(text, **values):
    values |= {"TYPE": "drill-wallet", "METHOD": "deposit", "order": "drill-order"}
    return [values.get(word, word) for word in text.removeprefix("tenure ").split()]


def now(**later):
    return (datetime.now(UTC) + timedelta(**later)).isoformat()


def charges():
    lines = set(path("payments").read_text().splitlines())
    return sorted(int(line.split()[-1]) for line in lines)


class Drill:
    def __init__(self, members, capsys):
        self.members = members
        self.capsys = capsys
        self.names = iter("abc")
        self.rng = random.Random(1)
        self.lock = threading.RLock()
        self.confirmed = []  # the index of a request is its key
        self.balances = Counter()

    @contextlib.contextmanager
    def running(self, *flags):
        journal, name = f"sqlite://{path('journal.db')}", next(self.names)
        (member,), self.flags = start(self.members, journal, name, app=wallets_app, more=flags)
        self.address = member.address
        with BlockingClient(seeds=[member.address], connect_timeout_s=PATIENCE_S) as self.client:
            yield
        self.members.end(member, signal.SIGTERM)
        assert self.members.wait_end(member) == 0

    @contextlib.contextmanager
    def traffic(self):
        def flow():
            while not has_ended.wait(0.002):
                method = self.rng.choice(["deposit", "withdraw"])
                self.send(Wallet, self.rng.choice(BUSY), method, self.rng.randrange(1, 100))

        has_ended = threading.Event()
        with ThreadPoolExecutor() as pool:
            flowing = pool.submit(flow)
            try:
                self.go_on()
                yield
                self.go_on()
            finally:
                has_ended.set()
                flowing.result()

    def go_on(self):
        count = len(self.confirmed) + 20
        block_until(lambda: len(self.confirmed) >= count, "more traffic")

    def call(self, kind, name, method, *arguments, **options):
        bound = getattr(self.client.entities(kind)[name], method)
        return bound.options(timeout_s=PATIENCE_S, **options)(*arguments)

    def send(self, kind, name, method, *arguments):
        with self.lock:
            self.call(kind, name, method, *arguments, key=str(len(self.confirmed)))
            self.confirmed.append((kind, name, method, *arguments))
            if kind is Wallet:
                self.balances[name] += -arguments[0] if method == "withdraw" else arguments[0]

    def open(self, *names):
        for name in names:
            self.send(Wallet, name, "open", 5000)

    def switch(self, fault):
        """Turn a fault on or off between two requests, and return the time."""
        with self.lock:
            (path(fault).unlink if path(fault).exists() else path(fault).touch)()
            return now()

    def run(self, *words, code=0):
        self.capsys.readouterr()
        found, output = main([*words, *self.flags]), self.capsys.readouterr()
        assert found == code, output
        return output.out

    def await_charges(self):
        for name in ORDERS:
            self.client.entities(Order)[name].charge.result("charge", timeout_s=PATIENCE_S)

    def audit(self):
        assert {name: self.call(Wallet, name, "cents") for name in self.balances} == self.balances


@pytest.fixture
def drill(members, tmp_path, monkeypatch, capsys):
    monkeypatch.setenv("DRILL", str(tmp_path))
    monkeypatch.chdir(tmp_path)
    monkeypatch.syspath_prepend(tmp_path)
    return Drill(members, capsys)


def test_a_repair_of_a_generous_period_in_which_right_and_wrong_calls_alternate(drill):
    path("drill_calls.py").write_text(block(HISTORY, "recompute"))
    values = {"MODULE:FUNCTION": "drill_calls:recompute", "START": now(hours=-1)}
    with drill.running():
        with drill.traffic():
            for _ in range(4):
                drill.switch("bug")
                for name in ("new", *BUSY):
                    drill.send(Wallet, name, "deposit", 7)
                drill.go_on()
            command = filled(
                quoted(HISTORY, "tenure state repair TYPE --since"), END=now(), **values
            )
            assert ": 5 would be repaired" in drill.run(*command, "--dry-run")
            assert ": 5 repaired" in drill.run(*command)
            assert "5 repaired before" in drill.run(*command)
        drill.audit()


def test_a_repair_that_is_repeated_with_a_function_and_a_longer_period(drill):
    for module in ("drill_fix", "drill_renamed"):
        path(f"{module}.py").write_text(block(HISTORY, "correct"))
    command = quoted(HISTORY, "tenure state repair TYPE --since").removesuffix("MODULE:FUNCTION")
    with drill.running():
        drill.open("idle", *BUSY)
        with drill.traffic():
            first = drill.switch("bug")
            drill.go_on()
            noticed = now()
            drill.call(Wallet, "idle", "deposit", 7)  # to be taken back, so the audit omits it
            for name in BUSY:
                drill.send(Wallet, name, "deposit", 7)
            fixed = drill.switch("bug")
            for name in BUSY:
                drill.send(Wallet, name, "deposit", 7)
            short, whole = (filled(command, START=each, END=fixed) for each in (noticed, first))
            assert "1 would be repaired" in drill.run(*short, "--dry-run", code=1)
            assert "4 skipped" in drill.run(*short, code=1)
            assert ": 4 repaired" in drill.run(*short, "drill_fix:correct")
            assert ": 0 repaired" not in drill.run(*whole, "drill_renamed:correct")
            assert "5 repaired before" in drill.run(*whole, "drill_fix:correct")
        drill.audit()


def test_a_second_repair_without_a_period(drill):
    function = {"MODULE:FUNCTION": f"{wallets_app.__name__}:remove_bonus"}
    command = filled(quoted(HISTORY, "tenure state repair TYPE MODULE"), **function)
    with drill.running():
        drill.switch("bug")
        drill.open("idle", *BUSY)
        drill.switch("bug")
        with drill.traffic():
            drill.switch("typo")
            assert "idle: failed" in drill.run(*command, code=1)
            drill.switch("typo")
            drill.open("new")
            drill.go_on()
            assert "new: skipped" in drill.run(*command, code=1)
        drill.audit()


def test_a_restore(drill):
    hold = filled(quoted(BACKUPS, "--hold-timers-until"), TIME=now(hours=1))
    with drill.running(*hold):  # so the deadlines pass during the outage, on any machine
        with drill.traffic():
            for name in (*ORDERS, "forgotten"):
                drill.send(Order, name, "place")
            surviving = len(drill.confirmed)
            assert main(filled(block(BACKUPS, "sqlite-backup"))) == 0
            for name, cents in ORDERS.items():
                drill.send(Order, name, "approve", cents)
        drill.await_charges()
    lost = list(enumerate(drill.confirmed))[surviving:]
    assert main(filled(block(BACKUPS, "sqlite-restore"))) == 0
    with drill.running(*hold), drill.traffic():
        assert {drill.call(Order, name, "status") for name in ORDERS} == {"open"}
        for key, request in lost:
            drill.call(*request, key=str(key))
        drill.await_charges()
    with drill.running():
        block_until(lambda: drill.call(Order, "forgotten", "status") == "expired")
        assert {drill.call(Order, name, "status") for name in ORDERS} == {"approved"}
        drill.audit()
    assert charges() == sorted(ORDERS.values())


def test_a_request_that_is_sent_again_from_the_shell_takes_effect_once(drill):
    command = shlex.split(block(BACKUPS, "send-again").replace("wallet/", "drill-wallet/"))
    with drill.running():
        path("cluster.toml").write_text(f'seeds = ["{drill.address}"]')
        drill.call(Wallet, "alice", "deposit", 500, key="request-8812")
        assert main(command[1:]) == 0
        assert drill.call(Wallet, "alice", "cents") == 500


def test_a_bulk_retry(drill):
    def failed():
        return drill.run(*filled("work list order --status failed --json")).splitlines()

    with drill.running():
        with drill.traffic():
            drill.switch("outage")
            drill.send(Order, "disputed", "reject", 5)
            for name, cents in ORDERS.items():
                drill.send(Order, name, "approve", cents)
            block_until(lambda: len(failed()) == len(ORDERS) + 1)
            drill.switch("outage")
            for _ in range(2):
                drill.run(*filled(quoted(RUNBOOK, "tenure work retry order --status")))
                drill.await_charges()
            assert ["refund" in each for each in failed()] == [True]
        drill.audit()
    assert charges() == sorted(ORDERS.values())
