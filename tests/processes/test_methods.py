"""Method calls between real processes, each of which has one version of the classes."""

import json
import signal
import subprocess
import sys

import pytest

from bench.harness.ports import free_port
from node import AskTimeoutError, BlockingClient
from node.cli.entry import main
from tests.node.methods.app import Log, OverdrawnError, Purse
from tests.processes.till_old import Till

pytestmark = pytest.mark.slow

NEW_CLIENT = """
import sys
from node import BlockingClient
from tests.processes.till_new import Till

with BlockingClient(seeds=sys.argv[2:], connect_timeout_s=60) as client:
    for name in "0123456789":
        till = client.entities(Till)[name]
        assert till.pay_in.options(key="first")(amount=1) == 1
        assert till.pay_in(amount=1, note=sys.argv[1]) == till.read().cents
"""


def own_journal(members):
    return ["--journal", f"sqlite:{members.directory}/journal.db"]


def test_a_blocking_client_and_the_command_line_call_a_module_without_setup(members, capsys):
    member = members.start(
        "a", port=free_port(), app="tests.node.methods.app", arguments=own_journal(members)
    )
    with BlockingClient(seeds=[member.address], connect_timeout_s=60) as client:
        purse = client.entities(Purse)["x"]
        assert [purse.add(1), purse.add(1), purse.total()] == [1, 2, 2]
        with pytest.raises(OverdrawnError):
            purse.add(-3)
        with purse.subscribe(Purse.changes) as changes:
            assert next(changes) == (1, 1)
        assert list(client.entities(Purse).ids()) == ["x"]
        assert client.singleton(Log).note("a") == ["a"]
    with BlockingClient(seeds=[member.address], connect_timeout_s=60, ask_timeout_s=0.1) as client:
        with pytest.raises(AskTimeoutError, match=r"0\.1 s"):
            client.entities(Purse)["slow"].sleep(600)
        with pytest.raises(AskTimeoutError, match=r"0\.1 s"):
            client.entities("purse")["slow"].ask(Purse.sleep.message(600))

    def ask(recipient, method, **arguments):
        flags = ["--seed", member.address, "--timeout-s", "60"]
        code = main(["ask", recipient, method, json.dumps(arguments), *flags])
        printed = capsys.readouterr()
        return printed.err if code else json.loads(printed.out)

    assert [ask("purse/x", "add", cents=1) for _ in range(2)] == [3, 4]
    assert [ask("purse/x", "add", cents=1, idempotency_key="k") for _ in range(2)] == [5, 5]
    assert ask("purse/x", "glance") == {"owner": "x", "cents": 5}
    assert ask("purse/x", "purse.total") == 5
    assert ask("purse-log", "note", text="b") == ["a", "b"]
    assert ask("purse-log", "purse_log_length") == 2
    assert "methods: add, redeem, total" in ask("purse/x", "totl")
    assert "Purse.add.cents is missing" in ask("purse/x", "add")


def test_renames_survive_a_rolling_upgrade_and_its_rollback(members):
    ports = {name: free_port() for name in "ab"}
    seeds = [f"127.0.0.1:{port}" for port in ports.values()]

    def start(name, release):
        label, app = f"{name}{len(members.members)}", f"tests.processes.till_{release}"
        return members.start(
            label, port=ports[name], seeds=seeds, app=app, arguments=own_journal(members)
        )

    running = {name: start(name, "old") for name in "ab"}
    members.wait_all_up(list(running.values()))
    with BlockingClient(seeds=seeds, connect_timeout_s=60) as client:
        tills = [client.entities(Till)[name] for name in "0123456789"]
        assert {till.deposit.options(key="first")(1) for till in tills} == {1}
        cents = 1
        steps = [("a", "new"), ("b", "new"), ("a", "old"), ("b", "old")]
        for step, (name, release) in enumerate(steps, 1):
            for number, till in enumerate(tills):
                till.plan(step, str((number + 1) % 10))  # the successor finds this work stored
            running[name].signal(signal.SIGTERM)
            assert {till.deposit(1) for till in tills} == {cents + 1}
            assert members.wait_end(running[name]) == 0
            running[name] = start(name, release)
            members.wait_all_up(list(running.values()))
            note = "new" if step == 2 else ""  # a call with a note would wait for a new host
            subprocess.run(
                [sys.executable, "-c", NEW_CLIENT, note, *seeds], check=True, timeout=300
            )
            assert {till.deposit.options(key="first")(1) for till in tills} == {1}
            for till in tills:
                till.allow(step)
            cents += 2 + 10 + 100
            members.wait(
                f"the work of step {step}",
                lambda cents=cents: {till.get().cents for till in tills} == {cents},
            )
    assert [each.name for each in members.members if "parked" in each.log()] == []
