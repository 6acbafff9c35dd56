"""Rows and JSON reports: missing samples are errors, and missed targets are not."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from bench import __main__ as command
from bench import smoke
from bench.reporting import report
from bench.reporting.report import Metric, Samples


def test_a_row_has_the_statistics() -> None:
    samples = [float(number) for number in range(100, 0, -1)]
    row = Metric("gap_s", "s", "why", 50.5).row(samples, 100)
    assert (row.n, row.min, row.median, row.p95, row.p99, row.max) == (100, 1, 50.5, 95, 99, 100)
    assert (row.target, row.met, row.note, row.error) == (50.5, True, "why", None)


@pytest.mark.parametrize(("target", "met"), [(None, None), (1.9, False), (2.0, True), (3, True)])
def test_met_compares_the_median(target: float | None, met: bool | None) -> None:
    assert Metric("x", target=target).row([1.0, 2.0, 9.0], 3).met is met


@pytest.mark.parametrize("at_least", [True, False])
def test_by_worst_requires_every_sample_to_meet_the_target(at_least: bool) -> None:
    metric = Metric("x", target=2.0, at_least=at_least, by_worst=True)
    assert metric.row([1.0, 2.0, 9.0], 3).met is False
    assert metric.row([2.0, 2.0], 2).met is True


def test_a_failure_marks_the_named_metrics_or_else_the_incomplete_ones() -> None:
    samples = Samples({"complete": [1.0], "invalid": [1.0]})
    samples.expect("complete", "invalid", "missing")
    samples.fail("timeout\nlogs")
    samples.fail("wrong", "invalid")
    rows = samples.rows([Metric(name) for name in ("complete", "invalid", "missing", "unused")])
    assert [row.error for row in rows] == [None, "1 of 1 samples: wrong", "0 of 1 samples: timeout"]


def test_missing_samples_are_an_error() -> None:
    row = Metric("x").row([1.0], 3, ["not seen", "not seen"])
    assert row.error == "1 of 3 samples: not seen; not seen"
    assert row.median == 1.0
    empty = Metric("x", target=1.0).row([], 1)
    assert (empty.median, empty.met, empty.p99) == (None, None, None)
    assert empty.error is not None


def test_json_report_has_the_documented_keys(tmp_path: Path) -> None:
    good, bad = Metric("x", target=2.0).row([1.0], 1), Metric("y").row([], 1)
    path = tmp_path / "result.json"
    report.write(path, report.report("smoke", {"quick": True}, [good, bad]))
    written = json.loads(path.read_text())
    assert set(written) == {"bench", "version", "settings", "machine", "rows"}
    assert set(written["machine"]) == {"cores", "python", "load"}
    needed = {"metric", "unit", "n", "median", "min", "p95", "p99", "max", "target", "met", "note"}
    assert needed <= set(written["rows"][0])
    assert "error" not in written["rows"][0]
    assert written["rows"][1]["error"]
    assert [entry.name for entry in tmp_path.iterdir()] == ["result.json"]


@pytest.mark.parametrize(
    ("samples", "is_guard", "code"),
    [([9.0], False, 0), ([], False, 1), ([9.0], True, 1), ([1.0], True, 0)],
)
def test_exit_code_reflects_missing_samples_and_guards_but_not_targets(
    samples: list[float],
    is_guard: bool,
    code: int,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    row = Metric("x", target=1.0, is_guard=is_guard).row(samples, 1)
    monkeypatch.setattr(smoke, "measure", lambda quick: [row])
    path = tmp_path / "result.json"
    monkeypatch.setattr("sys.argv", ["bench", "smoke", "--quick", "--json", str(path)])
    assert command.main() == code
    assert json.loads(path.read_text())["settings"]["quick"] is True
    assert "x" in capsys.readouterr().out


def test_a_table_fits_80_columns(capsys, monkeypatch) -> None:
    for name, value in {"COLUMNS": "80", "FORCE_COLOR": "1", "TERM": "dumb"}.items():
        monkeypatch.setenv(name, value)
    note = "store-cut-host at level lease+guard; ttl 15 s"
    metric = Metric("authoritative_overlap_s", "s", note, 0.0, is_guard=True)
    samples = Samples()
    for _ in range(20):
        samples.expect(metric.name)
        samples.add(metric.name, 0.01234)
    report.draw("bench failover", samples.rows([metric]))
    output = capsys.readouterr().out
    assert max(map(len, output.splitlines())) <= 80
    assert output.count("0.01234 s") == 3
    assert all(text in output for text in (note, metric.name, "20/20", "(guard)", "missed"))
