"""The metrics and targets of the messaging benchmark.

Ratios are computed within each round, and their median is compared with the target. The peers are
compared with the protected level. The guards watch the transport alone, so they use plain handlers
at level none. Each is the worst round of an earlier run, rounded outwards.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import NamedTuple

from bench.harness.child import NotMeasuredError
from bench.harness.environments import PEERS
from bench.reporting.report import Metric, Row

PROTECTED = "tenure"
PLAIN = "level none, plain handlers"
CURVE = "level none with CURVE"
RAW = "raw"
FLOOR = "floor"
OFF = "metrics off"
ON = "metrics on"


class Figure(NamedTuple):
    """Selects one number from one side's workload."""

    side: str
    row: str
    key: str


# One round's figures, or the reason for their absence.
Round = Mapping[tuple[str, str], Mapping[str, float] | str]


@dataclass(frozen=True, kw_only=True)
class Derived(Metric):
    """The figure `value`, divided by `over` if given. With `loss`, the shortfall in percent."""

    value: Figure
    over: Figure | None = None
    loss: bool = False

    @property
    def peers(self) -> set[str]:
        """The peers that this metric needs."""
        return {figure.side for figure in (self.value, self.over) if figure} & PEERS.keys()

    @property
    def workload(self) -> str:
        """The name by which `--rows` selects this metric."""
        side, row, _ = self.value
        if side == ON:
            return f"cost_{row}"
        return row.removesuffix("_tuned").removesuffix("_spread").removesuffix("_bulk")

    def of(self, one: Round) -> float:
        """Return the value in one round. Raises `NotMeasuredError` if a figure is missing."""
        value = _number(one, self.value)
        if self.over is None:
            return value
        ratio = value / _number(one, self.over)
        # A negative loss is noise.
        return max(0.0, (1.0 - ratio) * 100.0) if self.loss else ratio


def _number(one: Round, figure: Figure) -> float:
    figures = one.get((figure.side, figure.row), "not measured: the round ended before it")
    if isinstance(figures, str):
        raise NotMeasuredError(f"{figure.side}, {figure.row}: {figures}")
    return figures[figure.key]


def _plain(row: str, key: str) -> Figure:
    return Figure(PLAIN, row, key)


def _floor(name: str, value: Figure, unit: str, note: str, least: float | None = None) -> Derived:
    return Derived(name, unit, note, least, value=value, at_least=True)


def _faster(name: str, row: str, key: str, other: str, least: float, note: str) -> Derived:
    over = Figure(other, row, key)
    return Derived(name, "×", note, least, value=_plain(row, key), over=over, at_least=True)


def _slower(name: str, value: Figure, over: Figure, most: float, note: str) -> Derived:
    return Derived(name, "×", note, most, value=value, over=over)


def _guard(metric: Derived) -> Derived:
    return replace(metric, is_guard=True)


def _of_plain(name: str, row: str, plain_row: str, note: str) -> Derived:
    value, over = Figure(PROTECTED, row, "per_s"), _plain(plain_row, "per_s")
    return Derived(name, "×", note, 0.7, value=value, over=over, at_least=True)


def _versus(
    name: str, row: str, key: str, peer: str, note: str, least: float | None = None
) -> Derived:
    value, over = Figure(PROTECTED, row, key), Figure(peer, row, key)
    return Derived(name, "×", note, least, value=value, over=over, at_least=least is not None)


def _cost(name: str, row: str, most: float, note: str) -> Derived:
    on, off = Figure(ON, row, "per_s"), Figure(OFF, row, "per_s")
    return Derived(name, "%", note, most, value=on, over=off, loss=True)


_P50 = _plain("ask1", "p50_us")
_RAW_P50, _CASTY_P50 = Figure(RAW, "ask1", "p50_us"), Figure("casty", "ask1_plain", "p50_us")
MAIN_METRICS = (
    _floor("local_tell_per_s", _plain("local_tell", "per_s"), "/s", "one actor, one system", 1e6),
    _faster("local_tell_vs_floor", "local_tell", "per_s", FLOOR, 0.2, "of a deque with call_soon"),
    _faster("local_tell_vs_casty", "local_tell", "per_s", "casty", 2.5, "of casty in one process"),
    _floor("local_ask_per_s", _plain("local_ask1", "per_s"), "/s", "one outstanding", 120e3),
    Derived("local_ask_p50_us", "µs", "with a timeout", 8, value=_plain("local_ask1", "p50_us")),
    Derived("local_ask_p99_us", "µs", "with a timeout", 25, value=_plain("local_ask1", "p99_us")),
    _floor("local_asks64_per_s", _plain("local_ask64", "per_s"), "/s", "64 askers", 200e3),
    _floor("spawn_per_s", _plain("spawn", "per_s"), "/s", "100,000 actors", 100e3),
    Derived("idle_actor_bytes", "B", "resident memory", 1500, value=_plain("spawn", "bytes")),
    Derived("remote_ask_p50_us", "µs", "one outstanding", value=_P50),
    _guard(_slower("remote_ask_p50_vs_raw", _P50, _RAW_P50, 2.9, "of a pyzmq echo")),
    _slower("remote_ask_p99_vs_p50", _plain("ask1", "p99_us"), _P50, 4, "of the median"),
    _guard(_slower("remote_ask_p50_vs_casty", _P50, _CASTY_P50, 1.4, "of casty, both plain")),
    _versus("protected_ask_p50_vs_casty", "ask1", "p50_us", "casty", "of casty"),
    _versus("protected_ask_p50_vs_xoscar", "ask1", "p50_us", "xoscar", "of xoscar"),
    _versus("protected_ask_p50_vs_erlang", "ask1", "p50_us", "erlang", "of gen_server:call"),
    _versus("protected_ask_p50_vs_ray", "ask1", "p50_us", "ray", "of Ray actors"),
    _faster("remote_asks64_vs_raw", "ask64", "per_s", RAW, 1.2, "of a pyzmq echo, 64 outstanding"),
    Derived(
        "remote_asks64_vs_raw_tuned", "×", "of a tuned pyzmq echo", 0.35, is_guard=True,
        value=_plain("ask64", "per_s"), over=Figure(RAW, "ask64_tuned", "per_s"), at_least=True,
    ),
    _versus("protected_asks64_vs_casty", "ask64", "per_s", "casty", "64 askers", 2),
    _versus("protected_asks64_vs_ray", "ask64", "per_s", "ray", "64 askers"),
    _versus("protected_asks64_vs_erlang", "ask64", "per_s", "erlang", "64 askers"),
    _versus("protected_asks1024_vs_casty", "ask1024", "per_s", "casty", "1,024 askers", 3),
    _faster("remote_tell_vs_raw", "tell_100", "per_s", RAW, 1.5, "100 B, of DEALER to ROUTER"),
    _versus("protected_tell_vs_casty", "tell_100", "per_s", "casty", "100 B", 4),
    _versus("protected_tell_vs_ray", "tell_100", "per_s", "ray", "100 B"),
    _versus("protected_tell_vs_erlang", "tell_100", "per_s", "erlang", "100 B, of gen_server:cast"),
    _faster("bulk_1k_vs_raw", "tell_1k", "mb_per_s", RAW, 0.6, "of PUSH to PULL, copied"),
    _faster("bulk_64k_vs_raw", "tell_64k", "mb_per_s", RAW, 0.8, "of PUSH to PULL, copied"),
    _faster("bulk_1m_vs_raw", "tell_1m", "mb_per_s", RAW, 0.9, "of PUSH to PULL, copied"),
    _versus("protected_bulk_1k_vs_casty", "tell_1k", "mb_per_s", "casty", "1 KiB", 1.3),
    _versus("protected_bulk_64k_vs_xoscar", "tell_64k", "mb_per_s", "xoscar", "64 KiB", 1.5),
    _versus("protected_bulk_1m_vs_casty", "tell_1m", "mb_per_s", "casty", "1 MiB", 2.5),
    _slower("curve_ask_p50_vs_plain", Figure(CURVE, "ask1", "p50_us"), _P50, 1.5, "with keys"),
    _of_plain("protected_ask_vs_plain", "ask1", "ask1", "rate, one outstanding"),
    _of_plain("protected_asks64_vs_plain", "ask64", "ask64", "64 askers, one entity"),
    _of_plain("protected_spread64_vs_plain", "ask64_spread", "ask64", "64 askers, 64 entities"),
    Derived("probe_p99_ms_under_bulk", "ms", "control lane", 20, value=_plain("probe", "p99_ms")),
    _floor("probe_bulk_mb_per_s", _plain("probe_bulk", "mb_per_s"), "MB/s", "during the pings"),
    _cost("metrics_cost_local", "local_tell", 5, "of local tells, scraped every second"),
    _cost("metrics_cost_remote", "tell_100", 3, "of remote tells, both sides scraped"),
)  # fmt: skip

_REPORTED_ROWS = (
    ("ask_p50_us", "ask1", "p50_us", "µs"),
    ("ask_p99_us", "ask1", "p99_us", "µs"),
    ("asks64_per_s", "ask64", "per_s", "/s"),
    ("asks1024_per_s", "ask1024", "per_s", "/s"),
    ("tell_per_s", "tell_100", "per_s", "/s"),
    ("bulk_1k_mb_per_s", "tell_1k", "mb_per_s", "MB/s"),
    ("bulk_64k_mb_per_s", "tell_64k", "mb_per_s", "MB/s"),
    ("bulk_1m_mb_per_s", "tell_1m", "mb_per_s", "MB/s"),
)
_REPORTED_LOCAL_ROWS = (
    ("local_tell_per_s", "local_tell", "per_s", "/s"),
    ("local_ask_per_s", "local_ask1", "per_s", "/s"),
    ("local_asks64_per_s", "local_ask64", "per_s", "/s"),
    ("spawn_per_s", "spawn", "per_s", "/s"),
    ("idle_actor_bytes", "spawn", "bytes", "B"),
)


def reported(peers: Sequence[str]) -> list[Derived]:
    """Return the remaining absolute figures of tenure, the baselines and the selected peers."""
    known = {metric.name for metric in MAIN_METRICS}
    prefixes = {PROTECTED: "protected", PLAIN: "remote", CURVE: "curve", RAW: "raw"}
    found = [
        _floor(f"{prefix}_{name}", Figure(side, row, key), unit, side)
        for side, prefix in prefixes.items()
        for name, row, key, unit in _REPORTED_ROWS
        if f"{prefix}_{name}" not in known and (side, row) != (RAW, "ask1024")
    ]
    spread = Figure(PROTECTED, "ask64_spread", "per_s")
    found.append(_floor("protected_spread64_per_s", spread, "/s", f"{PROTECTED}, 64 entities"))
    found.append(_floor("raw_tuned_asks64_per_s", Figure(RAW, "ask64_tuned", "per_s"), "/s", RAW))
    found.append(_floor("floor_tell_per_s", Figure(FLOOR, "local_tell", "per_s"), "/s", FLOOR))
    for peer in peers:
        parts, rows = PEERS[peer].parts, PEERS[peer].rows
        names = [one for one in _REPORTED_ROWS if "drive" in parts and (not rows or one[1] in rows)]
        names += _REPORTED_LOCAL_ROWS if "local" in parts else ()
        found += [
            _floor(f"{peer}_{name}", Figure(peer, row, key), unit, peer)
            for name, row, key, unit in names
        ]
    return found


def selected(metrics: Sequence[Derived], takes: Callable[[str], bool]) -> list[Derived]:
    """Return the metrics that a run measures if it `takes` only some workloads."""
    return [metric for metric in metrics if takes(metric.workload)]


def summarize(metric: Derived, rounds: Sequence[Round], peers: Sequence[str]) -> Row:
    """Summarize a metric over all rounds. The row is empty if it needs an unselected peer."""
    if missing := metric.peers.difference(peers):
        return replace(metric, note=f"requires --peers {','.join(sorted(missing))}").row([], 0)
    values: list[float] = []
    reasons: dict[str, None] = {}
    for one in rounds:
        try:
            values.append(metric.of(one))
        except NotMeasuredError as reason:
            reasons[str(reason)] = None
    return metric.row(values, len(rounds), list(reasons))
