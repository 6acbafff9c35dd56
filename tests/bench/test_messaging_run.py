"""A small run of the messaging benchmark, and its handling of failures."""

from __future__ import annotations

import ast
import json
import sys
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace
from typing import Any
from xml.etree import ElementTree

import pytest
import zmq

from bench import __main__ as main
from bench.harness import environments
from bench.harness.child import Child, NotMeasuredError
from bench.harness.driver import Ledger
from bench.harness.environments import NotAvailableError, Peer
from bench.harness.messaging_app import Blob, Count
from bench.harness.ports import free_port
from bench.messaging import command, protected, results, rounds
from bench.messaging.rounds import Bench, Plan
from bench.messaging.table import (
    CURVE,
    FLOOR,
    MAIN_METRICS,
    OFF,
    ON,
    PLAIN,
    PROTECTED,
    RAW,
    reported,
    summarize,
)
from bench.reporting import report
from tests.support.waiting import PATIENCE_S

ROW_S = 0.05
ROWS = frozenset(
    ["ask1", "ask64", "tell_100", "tell_1m", "probe", "cost_tell_100", "local_tell", "local_ask1"]
)


@pytest.fixture(scope="module")
def bench() -> tuple[Bench, list[rounds.Round]]:
    """One round of some workloads, without peers."""
    run = Bench(Plan(rounds=1, for_s=ROW_S, only=ROWS), say=lambda text: None)
    return run, run.run()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("side", "row", "keys"),
    [
        (PLAIN, "ask1", {"n", "per_s", "p50_us", "p99_us"}),
        (PLAIN, "ask64", {"n", "per_s"}),
        (PLAIN, "tell_100", {"n", "per_s", "mb_per_s"}),
        (PLAIN, "tell_1m", {"n", "per_s", "mb_per_s"}),
        (RAW, "ask1", {"n", "per_s", "p50_us", "p99_us"}),
        (RAW, "ask64_tuned", {"n", "per_s", "p50_us", "p99_us"}),
        (RAW, "tell_100", {"n", "per_s", "mb_per_s"}),
        (RAW, "tell_1m", {"n", "per_s", "mb_per_s"}),
        (CURVE, "ask1", {"n", "per_s", "p50_us", "p99_us"}),
        (PROTECTED, "ask1", {"n", "per_s", "p50_us", "p99_us"}),
        (PROTECTED, "ask64", {"n", "per_s"}),
        (PROTECTED, "ask64_spread", {"n", "per_s"}),
        (PROTECTED, "tell_100", {"n", "per_s", "mb_per_s"}),
        (PROTECTED, "tell_1m", {"n", "per_s", "mb_per_s"}),
        (PLAIN, "probe", {"n", "unanswered", "p50_us", "p99_us", "p99_ms", "max_us"}),
        (PLAIN, "probe_bulk", {"n", "per_s", "mb_per_s"}),
        (ON, "tell_100", {"per_s"}),
        (OFF, "tell_100", {"per_s"}),
        (FLOOR, "local_tell", {"n", "per_s"}),
        (PLAIN, "local_tell", {"n", "per_s", "mb_per_s"}),
        (PLAIN, "local_ask1", {"n", "per_s", "p50_us", "p99_us"}),
    ],
)
def test_real_processes_give_figures(
    bench: tuple[Bench, list[rounds.Round]], side: str, row: str, keys: set[str]
) -> None:
    figures = bench[1][0].figures[side, row]
    assert not isinstance(figures, str), figures
    assert figures.keys() == keys
    assert all(value > 0 for key, value in figures.items() if key not in ("unanswered", "mb_per_s"))


@pytest.mark.slow
def test_json_page_and_plot_contain_the_metrics(
    bench: tuple[Bench, list[rounds.Round]], tmp_path: Path
) -> None:
    run, taken = bench
    figures = [one.figures for one in taken]
    main_rows = [summarize(metric, figures, ()) for metric in MAIN_METRICS]
    others = [summarize(metric, figures, ()) for metric in reported(())]
    written: dict[str, Any] = results.content(
        run.plan, [*main_rows, *others], taken, run.facts, 0.5
    )
    assert {"bench", "version", "settings", "machine", "rows", "metrics"} <= written.keys()
    assert written["metrics"].keys() == {one.metric for one in [*main_rows, *others]}
    assert written["metrics"]["remote_ask_p50_us"] > 0
    assert written["metrics"]["spawn_per_s"] is None
    json.dumps(written)
    page = results.write_page(tmp_path / "results", "the command", written, main_rows, others)
    picture = page.with_suffix(".svg")
    text = page.read_text()
    assert f"]({picture.name})" in text
    assert "`remote_tell_vs_raw`" in text
    labels = {node.text for node in ElementTree.parse(picture).iter() if node.text}
    assert {PROTECTED, PLAIN, RAW} <= labels


@pytest.mark.parametrize(
    ("values", "errors", "code"),
    [
        ([1.0], [], 0),
        ([3.0], [], 1),
        ([], ["refused: 1 of 2"], command.NOT_MEASURED),
        ([3.0], ["refused: 1 of 2"], command.NOT_MEASURED),
    ],
)
def test_missing_figures_outrank_missed_guards_in_the_exit_code(
    values: list[float], errors: list[str], code: int
) -> None:
    row = report.Metric("x", target=2.0, is_guard=True).row(values, 1, errors)
    missed_target = report.Metric("y", target=2.0).row([3.0], 1)
    assert command.exit_code([row, missed_target]) == code


@pytest.mark.parametrize(
    "arguments",
    [
        ["--peers", "casty,nobody"],
        ["--rows", "ask2"],
        ["--rounds", "0"],
        ["--rounds", "x"],
        ["--what"],
    ],
)
def test_usage_error_exits_with_2(
    arguments: list[str], monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr("sys.argv", ["bench", "messaging", *arguments])
    with pytest.raises(SystemExit) as ended:
        main.main()
    assert ended.value.code == 2
    assert "usage" in capsys.readouterr().err


@pytest.mark.slow
def test_an_unavailable_peer_is_reported_and_the_run_continues(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    missing = Peer(name="casty", requirement="casty", python=(3, 99))
    monkeypatch.setitem(environments.PEERS, "casty", missing)
    plan = Plan(
        rounds=1,
        for_s=ROW_S,
        peers=("casty",),
        environments=tmp_path,
        only=frozenset(["local_tell"]),
    )
    run = Bench(plan, say=lambda text: None)
    [one] = run.run()
    reason = one.figures["casty", "local_tell"]
    assert isinstance(reason, str)
    assert reason.startswith("not available: casty needs Python 3.99")
    assert not isinstance(one.figures[PLAIN, "local_tell"], str)
    assert run.facts["casty"] == {"state": reason}


def test_a_failed_installation_reports_its_last_error_line(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """No stamp remains that would mark the environment as complete."""
    broken = tmp_path / "python3"
    broken.write_text("#!/bin/sh\necho first >&2\necho no venv in this Python >&2\nexit 1\n")
    broken.chmod(0o700)
    monkeypatch.setattr(environments, "find_python", lambda wanted: broken)
    peer = environments.PEERS["casty"]
    with pytest.raises(NotAvailableError, match="casty was not installed: no venv in this Python"):
        environments.interpreter_of(peer, tmp_path)
    assert not (tmp_path / "casty" / "installed.json").exists()


@pytest.mark.parametrize(
    "peer",
    [environments.PEERS["ray"], environments.PEERS["erlang"]],
    ids=lambda peer: peer.name,
)
def test_an_isolated_peer_is_refused_without_a_namespace(
    peer: Peer, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("PATH", str(tmp_path))
    with pytest.raises(NotAvailableError, match=f"{peer.name} only runs in a network namespace"):
        environments.interpreter_of(replace(peer, programs=()), tmp_path)
    assert not list(tmp_path.iterdir())
    assert peer.command(Path("python"), "adapter")[:3] == ["unshare", "--map-root-user", "--net"]


def test_a_missing_program_is_named(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PATH", str(tmp_path))
    with pytest.raises(NotAvailableError, match="erlang needs erl and erlc on the PATH"):
        environments.interpreter_of(environments.PEERS["erlang"], tmp_path)


@pytest.mark.parametrize(("name", "message"), [("count", Count()), ("blob", Blob(0, b""))])
def test_the_handlers_of_the_protected_level_suspend(name: str, message: object) -> None:
    ledger = Ledger()
    handler = getattr(protected.Entity, name)(SimpleNamespace(ledger=ledger), message)
    handler.send(None)
    assert ledger.asks + ledger.tells == 0
    with pytest.raises(StopIteration):
        handler.send(None)
    assert ledger.asks + ledger.tells == 1


@pytest.mark.parametrize("name", environments.PEERS)
def test_the_module_of_a_peer_offers_its_parts(name: str) -> None:
    """The adapter is parsed, because its imports exist only in the peer's environment."""
    path = Path(rounds.__file__).parent / "peers" / f"{name}.py"
    found = {
        node.name
        for node in ast.parse(path.read_text()).body
        if isinstance(node, ast.AsyncFunctionDef)
    }
    assert set(environments.PEERS[name].parts) == found & {"receive", "drive", "local"}


def child(tmp_path: Path, program: str) -> Child:
    return Child([sys.executable, "-c", program], tmp_path / "log")


@pytest.mark.parametrize(
    ("program", "words"),
    [
        ("raise SystemExit('no luck')", "exit code 1; log: no luck"),
        ('print(\'{"refused": "1 of 2"}\')', "refused: 1 of 2"),
        ('print(\'{"failed": "OSError: x"}\')', "failed: OSError: x"),
        ("input()", "timed out"),
    ],
)
def test_child_failures_report_their_reason(tmp_path: Path, program: str, words: str) -> None:
    with child(tmp_path, f"print('a banner', flush=True)\n{program}") as side:
        with pytest.raises(NotMeasuredError, match=words):
            side.reply(timeout_s=PATIENCE_S if "input" not in program else 0.5)
        if "input" in program:
            # The child is killed, so a late reply cannot be matched to a later request.
            with pytest.raises(NotMeasuredError, match=r"exit code|already exited"):
                side.measure("ask1", 0.0)


def test_security_mechanism_is_read_from_the_greeting() -> None:
    with (
        zmq.Context() as context,
        context.socket(zmq.ROUTER) as plain,
        context.socket(zmq.ROUTER) as curve,
    ):
        curve.curve_server = True
        curve.curve_secretkey = zmq.curve_keypair()[1]
        ports = [each.bind_to_random_port("tcp://127.0.0.1") for each in (plain, curve)]
        assert [rounds.mechanism_at(port) for port in ports] == ["NULL", "CURVE"]
    assert rounds.mechanism_at(free_port()).startswith("nothing")


def test_scraping_fails_if_metrics_are_not_served(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(rounds, "HTTP_TIMEOUT_S", 0.1)
    with (
        pytest.raises(NotMeasuredError, match="did not serve"),
        rounds.scraping([f"127.0.0.1:{free_port()}"]),
    ):
        pass
