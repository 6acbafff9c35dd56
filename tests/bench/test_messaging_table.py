"""Ratios are computed per round, and missing figures are explained."""

from __future__ import annotations

import pytest

from bench.harness.environments import PEERS
from bench.messaging.rounds import ALL_ROWS
from bench.messaging.table import (
    CURVE,
    MAIN_METRICS,
    OFF,
    ON,
    PLAIN,
    PROTECTED,
    RAW,
    Derived,
    Figure,
    Round,
    reported,
    selected,
    summarize,
)
from bench.reporting.pages import Page

# Derived names are part of the JSON output and must not change.
NAMES = [
    "local_tell_per_s",
    "local_tell_vs_floor",
    "local_ask_per_s",
    "local_ask_p50_us",
    "local_asks64_per_s",
    "spawn_per_s",
    "idle_actor_bytes",
    "remote_ask_p50_us",
    "remote_ask_p50_vs_raw",
    "remote_asks64_vs_raw",
    "protected_asks64_vs_casty",
    "protected_asks1024_vs_casty",
    "remote_tell_vs_raw",
    "protected_tell_vs_casty",
    "bulk_1k_vs_raw",
    "bulk_64k_vs_raw",
    "bulk_1m_vs_raw",
    "curve_ask_p50_vs_plain",
    "probe_p99_ms_under_bulk",
    "metrics_cost_local",
    "metrics_cost_remote",
]


def metric(name: str) -> Derived:
    [found] = [one for one in MAIN_METRICS if one.name == name]
    return found


def test_metric_names_are_unique_and_stable() -> None:
    names = [one.name for one in MAIN_METRICS] + [one.name for one in reported(list(PEERS))]
    assert len(names) == len(set(names))
    assert set(NAMES) <= set(names)


def test_every_metric_belongs_to_a_workload_that_can_be_selected() -> None:
    assert {one.workload for one in [*MAIN_METRICS, *reported(list(PEERS))]} == set(ALL_ROWS)
    names = {one.name for one in selected(MAIN_METRICS, lambda row: row == "ask64")}
    assert {"remote_asks64_vs_raw_tuned", "protected_spread64_vs_plain"} <= names
    assert "remote_ask_p50_vs_raw" not in names


def test_remote_peers_are_compared_with_the_protected_level_except_in_a_guard() -> None:
    compared = [one for one in MAIN_METRICS if one.peers and not one.workload.startswith("local")]
    assert {one.value.side for one in compared if not one.is_guard} == {PROTECTED}
    guards = [(one.value.side, one.over.row) for one in compared if one.is_guard]
    assert guards == [(PLAIN, "ask1_plain")]


def test_a_ratio_is_the_median_of_ratios() -> None:
    rounds: list[Round] = [
        {(PLAIN, "tell_100"): {"per_s": ours}, (RAW, "tell_100"): {"per_s": raw}}
        for ours, raw in ((300.0, 100.0), (20.0, 10.0), (90.0, 90.0))
    ]
    row = summarize(metric("remote_tell_vs_raw"), rounds, [])
    assert (row.min, row.median, row.max) == (1.0, 2.0, 3.0)
    assert (row.n, row.expected, row.target, row.met, row.at_least) == (3, 3, 1.5, True, True)


@pytest.mark.parametrize(
    ("on", "off", "percent"), [(95.0, 100.0, 5.0), (100.0, 100.0, 0.0), (104.0, 100.0, 0.0)]
)
def test_cost_is_a_non_negative_loss_in_percent(on: float, off: float, percent: float) -> None:
    one: Round = {(ON, "tell_100"): {"per_s": on}, (OFF, "tell_100"): {"per_s": off}}
    assert metric("metrics_cost_remote").of(one) == pytest.approx(percent)


@pytest.mark.parametrize(("p50_us", "met"), [(149.0, True), (150.0, True), (151.0, False)])
def test_latency_target_is_an_inclusive_upper_bound(p50_us: float, met: bool) -> None:
    one: Round = {(CURVE, "ask1"): {"p50_us": p50_us}, (PLAIN, "ask1"): {"p50_us": 100.0}}
    assert summarize(metric("curve_ask_p50_vs_plain"), [one], []).met is met


@pytest.mark.parametrize(("p50_us", "result"), [(146.0, "met"), (300.0, "**missed**")])
def test_the_page_marks_a_guard(tmp_path, p50_us: float, result: str) -> None:
    one: Round = {(side, "ask1"): {"p50_us": 100.0} for side in (RAW, CURVE)}
    names = ("remote_ask_p50_vs_raw", "curve_ask_p50_vs_plain")
    rounds = [{**one, (PLAIN, "ask1"): {"p50_us": p50_us}}]
    rows = [summarize(metric(name), rounds, []) for name in names]
    text = Page("page.md", "Title", "").write(tmp_path, "Section", "command", rows).read_text()
    assert f"| ≤ 2.9 × | {result} |" in text
    assert "≤ 1.5 ×" not in text  # That bound is only a target.


def test_an_unselected_peer_gives_an_empty_row() -> None:
    row = summarize(metric("protected_tell_vs_casty"), [{}], [])
    assert (row.n, row.expected, row.median, row.met, row.error) == (0, 0, None, None, None)
    assert "--peers casty" in row.note


def test_a_refused_round_is_an_error_of_the_row() -> None:
    good: Round = {(PLAIN, "ask1"): {"p50_us": 90.0}, (RAW, "ask1"): {"p50_us": 100.0}}
    bad: Round = {(PLAIN, "ask1"): "refused: 3 of 4", (RAW, "ask1"): {"p50_us": 100.0}}
    row = summarize(metric("remote_ask_p50_vs_raw"), [good, bad, {}], [])
    assert row.median == pytest.approx(0.9)
    assert row.error is not None
    assert row.error.startswith("1 of 3 samples")
    assert "refused: 3 of 4" in row.error
    assert "not measured" in row.error


def test_a_figure_of_a_peer_needs_the_peer() -> None:
    over = Figure("xoscar", "tell_64k", "mb_per_s")
    mixed = Derived(name="x", unit="×", value=Figure(PLAIN, "tell_64k", "mb_per_s"), over=over)
    assert mixed.peers == {"xoscar"}
    assert metric("local_tell_per_s").peers == set()
