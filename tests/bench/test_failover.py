"""The analysis in the failover benchmark: spans, predictions, the matrix and targets."""

from __future__ import annotations

import dataclasses
import sys
from pathlib import Path

import pytest

from bench.failover import comparison, config
from bench.failover.cells import Cell
from bench.failover.command import LEVELS, rows_of, target_of
from bench.failover.pages import matrix
from bench.failover.prediction import Windows, unavailable_s
from bench.failover.rounds import FAULTS, count_messages, metrics_of
from bench.harness.environments import PEERS
from bench.harness.steps import Handled
from bench.reporting.report import Samples


def measured(level: str, fault: str, **values: list[float]) -> tuple[Cell, Samples]:
    """Return a cell of two rounds in which all other metrics were 0."""
    cell = Cell(level, fault, 2, 3, 15.0, "sqlite", "proxies", sharded=False, seed=1)
    return cell, Samples({metric: [0.0, 0.0] for metric in metrics_of(level, fault)} | values)


def test_each_message_of_a_round_is_counted_once() -> None:
    sent = [(0.5, 70), (1.0, 71), (1.1, 72), (1.2, 73), (9.5, 74)]
    handled = [Handled(2.0, "a", 71, 5), Handled(2.1, "b", 72, 9), Handled(2.2, "a", 72, 5)]
    assert count_messages(sent, handled, 1.0, 9.0) == {
        "sent": 3, "handled_once": 1, "handled_twice": 1, "lost": 1, "fenced_off": 1,
    }  # fmt: skip


@pytest.mark.parametrize(
    ("sent", "words"),
    [
        ([(1.0, 70)], "had not been sent"),
        ([(3.0, 71)], "had not been sent"),
        ([(1.0, 71), (1.1, 71)], "same number"),
        ([(0.5, 71)], "nothing was sent"),
    ],
)
def test_contradictory_counts_are_rejected(sent: list[tuple[float, int]], words: str) -> None:
    with pytest.raises(ValueError, match=words):
        count_messages(sent, [Handled(2.0, "a", 71, None)], 1.0, 9.0)


def test_predicted_gaps_with_default_settings() -> None:
    w = Windows()
    assert unavailable_s("lease", "crash", w) == pytest.approx((10.0, 15.45))
    assert unavailable_s("lease+guard", "crash", w) == unavailable_s("downing", "crash", w)
    assert unavailable_s("downing", "partition", w) == pytest.approx((2.2, 9.15))
    assert unavailable_s("lease", "partition", w) == pytest.approx((10.0, 15.65))
    assert unavailable_s("lease", "partition-store", w) == pytest.approx((7.5, 13.15))
    assert unavailable_s("lease", "store-cut-host", w) == pytest.approx((2.5, 4.15))
    assert unavailable_s("none", "pause", w) == pytest.approx((12.0, 14.15))
    assert unavailable_s("downing", "pause", w) == pytest.approx((7.0, 9.15))
    assert unavailable_s("lease", "pause-short", w) == pytest.approx((7.5, 15.65))
    assert unavailable_s("lease+guard", "crash-unproven", w) == pytest.approx((4.294, 9.15))
    assert unavailable_s("none", "blocked", w) is None


def test_each_cell_has_its_targets_and_a_line_in_the_matrix() -> None:
    for level in LEVELS:
        for fault in FAULTS:
            rows = rows_of(*measured(level, fault))
            assert matrix(rows, [level], [fault])[1] == [fault, "gap 0 s; no overlap"]
    assert target_of("unavailable_s", "downing", "leave") == 0.02
    assert target_of("unavailable_s", "lease", "leave") == 0.06
    assert target_of("acting_overlap_s", "none", "partition") is None
    assert target_of("acting_overlap_s", "lease", "partition") == 0.0


def test_overlap_is_highlighted_and_uses_the_worst_round() -> None:
    rows = rows_of(
        *measured("downing", "crash", unavailable_s=[0.5, 2.5], acting_overlap_s=[0.0, 3.0])
    )
    assert [row.metric for row in rows if row.met is False] == ["unavailable_s", "acting_overlap_s"]
    assert rows[0].note.endswith("predicted 0 to 0.6 s, 1 of 2 within")
    assert matrix(rows, ["none", "downing"], ["crash"])[1] == [
        "crash",
        "–",
        "gap 1.5 s; **overlap 3 s**",
    ]


def test_one_round_past_the_lease_deadline_misses_the_target() -> None:
    rows = rows_of(*measured("lease", "store-outage", acts_without_store_s=[8.0, 13.0]))
    assert [row.metric for row in rows if row.met is False] == ["acts_without_store_s"]


@pytest.mark.parametrize("has_samples", [True, False])
def test_a_failure_invalidates_the_cell(has_samples: bool) -> None:
    cell, samples = measured("none", "crash")
    rows = rows_of(cell, Samples(samples.values if has_samples else {}, failures=["not seen"]))
    assert {row.error for row in rows} == {f"{2 * has_samples} of 2 samples: not seen"}
    assert "invalid" in matrix(rows, ["none"], ["crash"])[1][1]


def test_each_peer_has_an_adapter_and_an_environment() -> None:
    for name, script in comparison.ADAPTERS.items():
        assert script.exists()
        assert name in PEERS


def test_a_peer_that_fails_is_an_error_and_not_a_figure(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    script = tmp_path / "script.py"
    monkeypatch.setitem(comparison.ADAPTERS, "casty", script)
    monkeypatch.setattr(comparison, "interpreter_of", lambda peer, cache: Path(sys.executable))
    script.write_text("import sys; print([1.0, 2.0, 6.0][: int(sys.argv[1])])")
    row = comparison.measure("casty", 3)
    assert (row.median, row.n, row.error) == (2.0, 3, None)
    script.write_text("raise SystemExit(1)")
    row = comparison.measure("casty", 3)
    assert row.error is not None
    assert row.median is None


def test_a_configuration_gives_members_its_timings_and_has_only_safety_targets(tmp_path) -> None:
    file = tmp_path / "cluster.toml"
    file.write_text('app = "shop"\ndowning = "witness-majority:role=core"\ncontact_s = "2s"\n')
    loaded = config.load(str(file))
    assert loaded.flags("none", "URL") == ["--contact-s", "2.0", "--protection", "none"]
    assert " ".join(loaded.flags("downing", "URL")[4:]) == (
        "--downing witness-majority:role=core --role core --lease URL"
    )
    cell, samples = measured("downing", "crash")
    rows = rows_of(dataclasses.replace(cell, config=loaded), samples)
    assert {row.target for row in rows} == {None, 0.0}
