"""The simulated network, its verdict checker, and the results page."""

from __future__ import annotations

import json
import re
import sys
from collections.abc import Callable
from pathlib import Path

import pytest

from bench import __main__ as command
from bench.gossip.checker import Checker
from bench.gossip.experiments import Run, Scale, run_all
from bench.gossip.experiments_crash import memberlist_first_s
from bench.gossip.network import Conditions, Network, host_of
from bench.gossip.results import PAGE, TITLES, write_section
from bench.gossip.simulate import EXPERIMENTS
from bench.reporting import plots
from bench.reporting.report import Metric
from gossip.effects import Send
from gossip.events import TypesHosted
from gossip.membership import Status
from tests.bench.fake_experiment import fails_at_two
from tests.conftest import HowMany

Trace = list[tuple[float, int, str]]


def _traced(seed: int, members: int = 8) -> Trace:
    """Return all events published while one member crashes and another pauses."""
    network = Network(members, seed=seed, conditions=Conditions(loss=0.05))
    trace: Trace = []
    network.watchers.append(lambda index, fact, now: trace.append((now, index, repr(fact))))
    network.warm_up()
    network.run_for(2.0)
    network.crash(3, sockets_close=True)
    network.block(5, 4.0)
    network.run_for(8.0)
    return trace


def test_the_same_seed_gives_the_same_trace() -> None:
    assert _traced(7) == _traced(7)
    assert _traced(7) != _traced(8)


def test_warm_up_gives_a_converged_cluster() -> None:
    network = Network(12, seed=3)
    network.warm_up()
    checker = Checker(network)
    network.run_for(5.0)
    for index in range(12):
        view = network.machine(index).view
        assert view is not None
        assert [member.status for member in view.members] == [Status.UP] * 12
        assert view.converged
    assert checker.declarations == []
    assert len(set(network.frames_sent)) > 1  # Only traffic after the warm-up can differ.


def test_members_that_start_become_one_cluster() -> None:
    network = Network(6, seed=2)
    network.start(0, (0,))
    for index in range(1, 6):
        network.start(index, (0,))

    def is_up() -> bool:
        views = [network.machine(index).view for index in range(6)]
        return all(
            view is not None
            and [member.status for member in view.members] == [Status.UP] * 6
            and view.cluster_id == network.machine(0).cluster_id
            for view in views
        )

    assert network.run_until(is_up, within_s=20.0)


@pytest.mark.parametrize("sockets_close", [True, False])
def test_all_survivors_detect_a_crash(sockets_close: bool) -> None:
    """Closed sockets make detection much faster, and there is no false verdict."""
    network = Network(16, seed=4)
    network.warm_up()
    checker = Checker(network)
    network.run_for(2.0)
    began = network.now
    network.crash(9, sockets_close=sockets_close)
    others = network.living()
    assert network.run_until(lambda: checker.is_held_by(9, others), within_s=60.0)
    assert checker.false([9]) == 0
    known_s = network.now - began
    assert known_s < 1.0 if sockets_close else known_s > 1.0


def test_checker_counts_verdicts_about_a_mute_member_as_false(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """One member's output is dropped without telling the checker, so the verdicts count as
    false."""
    network = Network(10, seed=5)
    network.warm_up()
    checker = Checker(network)
    mute = network.machine(6)

    def silently(step: Callable[..., list[object]]) -> Callable[..., list[object]]:
        return lambda *arguments: [one for one in step(*arguments) if type(one) is not Send]

    monkeypatch.setattr(mute, "handle", silently(mute.handle))
    monkeypatch.setattr(mute, "tick", silently(mute.tick))
    assert network.run_until(lambda: checker.is_held_by(6, [0, 1, 2]), within_s=60.0)
    assert checker.false([]) >= 3
    assert checker.false([6], at_healthy=True) == 0
    assert checker.episodes[6] == 1


def test_frames_to_a_blocked_member_wait_in_order(monkeypatch: pytest.MonkeyPatch) -> None:
    network = Network(4, seed=6)
    network.warm_up()
    network.run_for(2.0)
    network.freeze(2)
    network.run_for(1.5)
    received = network.frames_received[2]
    seen: list[str] = []
    handle = network.machine(2).handle

    def noted(event: object, now: float) -> list[object]:
        seen.append(type(event).__name__)
        return handle(event, now)

    monkeypatch.setattr(network.machine(2), "handle", noted)
    network.thaw(2)
    assert seen[0] == "Paused"
    assert set(seen[1:]) - {"Dialled"} == {"PeerFrame"}  # a data port check may be in flight
    network.run_for(2.0)
    assert seen.count("Paused") == 1
    assert received > 0


def test_a_deaf_member_can_still_send() -> None:
    network = Network(6, seed=8)
    network.warm_up()
    network.run_for(1.0)
    network.deafen(1)
    network.run_for(0.01)
    before, others = network.frames_received[1], network.frames_sent[1]
    network.feed(1, TypesHosted(("ledger",)))
    network.run_for(1.0)
    assert network.frames_received[1] == before
    assert network.frames_sent[1] > others
    view = network.machine(4).view
    assert view is not None
    assert view.by_id[network.ids[1]].types == ("ledger",)


def test_bytes_are_counted_as_encoded() -> None:
    network = Network(4, seed=1, conditions=Conditions(counts_bytes=True))
    network.warm_up()
    network.run_for(5.0)
    for frames, size in zip(network.frames_sent, network.bytes_sent, strict=True):
        assert 70 * frames < size < 4096 * frames
    assert network.messages_sent["Ping"] > 0


def test_addresses_sort_by_index() -> None:
    hosts = [host_of(index) for index in range(4096)]
    assert hosts == sorted(set(hosts))


def test_memberlist_model_interpolates_between_its_points() -> None:
    assert memberlist_first_s(128) == pytest.approx(10.1)
    assert 7.3 < memberlist_first_s(32) < 8.5


@pytest.mark.parametrize("name", sorted(EXPERIMENTS))
def test_every_experiment_plans_more_when_asked(name: str) -> None:
    plan = EXPERIMENTS[name].plan
    quick, usual, full = plan(Scale(is_quick=True)), plan(Scale()), plan(Scale(is_full=True))
    assert 0 < len(quick) <= len(usual)
    assert 0 < len(quick) <= len(full)
    mine = plan(Scale(members=(20,), seeds=3))
    assert {run.members for run in mine} == {20}
    assert {run.seed for run in mine} <= {1, 2, 3}


@pytest.mark.slow
def test_a_failed_run_is_reported_and_the_others_continue() -> None:
    runs = [Run(experiment="S1", members=size, seed=1) for size in (1, 2, 3)]
    for jobs in (1, 2):
        found = {run.members: outcome for run, outcome in run_all(runs, fails_at_two, jobs)}
        for size in (1, 3):
            outcome = found[size]
            assert not isinstance(outcome, str)
            assert outcome["members"] == size
            assert outcome["cpu_s"] >= 0.0
        assert "no pair" in str(found[2])


@pytest.mark.slow
def test_further_seeds_are_left_out_when_time_is_up() -> None:
    runs = [Run(experiment="S1", members=1, seed=seed) for seed in (5, 4, 3, 2, 1)]
    for jobs in (1, 2):
        found = run_all(runs, fails_at_two, jobs, extra_until=-1.0)
        assert sorted(run.seed for run, _ in found) == [1, 2]
        assert len(list(run_all(runs, fails_at_two, jobs))) == 5


@pytest.mark.slow
def test_quick_runs_end_to_end(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str],
    how_many: HowMany,
) -> None:  # fmt: skip
    names = ["S2", "S1", *sorted(EXPERIMENTS)][: how_many(short=2, long=99)]
    target = tmp_path / "out.json"
    monkeypatch.setattr(
        sys, "argv",
        ["bench", "gossip", "simulate", "--experiment", ",".join(dict.fromkeys(names)), "--quick",
         "--jobs", "1", "--json", str(target), "--results", str(tmp_path)],
    )  # fmt: skip
    assert command.main() == 0
    written = json.loads(target.read_text())
    assert written["bench"] == "gossip simulate"
    metrics = {one["metric"] for one in written["rows"]}
    assert {"s1_first_s", "s2_all_s"} <= metrics
    assert written["settings"]["S2"]["seeds"] == [1]
    assert not any("error" in one for one in written["rows"])
    page = (tmp_path / PAGE.file).read_text()
    first, second = (page.index(f"## {TITLES[code]}\n") for code in ("S1", "S2"))
    assert first < second
    assert "<svg" in (tmp_path / "gossip-S2.svg").read_text()
    assert "s2_all_s" in capsys.readouterr().out


def test_a_section_is_replaced_alone(tmp_path: Path) -> None:
    guarded = Metric("s1_first_s", "s", target=5.0, is_guard=True)
    slow, fast = (guarded.row([value], 1) for value in (9.0, 2.0))
    other = Metric("s2_all_s", "s", "N=10 | kernel", 0.25).row([0.2], 1)
    write_section(tmp_path, "S2", "bench S2", [other], notes=["a note"])
    path = write_section(tmp_path, "S1", "bench S1", [slow], plot="<svg/>\n")
    assert "**missed**" in path.read_text()
    write_section(tmp_path, "S1", "bench S1 --seeds 2", [fast])
    page = path.read_text()
    assert "**missed**" not in page
    first, second = f"## {TITLES['S1']}\n", f"## {TITLES['S2']}\n"
    assert page.count(first) == page.count(second) == 1
    assert page.index(first) < page.index(second)
    assert page.count("`s2_all_s`") == 1
    assert "a note" in page
    assert "bench S1 --seeds 2" in page
    write_section(tmp_path, "S1", "bench S1 --seeds 2", [fast])
    assert re.sub(r"load [\d.]+", "", path.read_text()) == re.sub(r"load [\d.]+", "", page)


@pytest.mark.slow
def test_plots_are_reproducible_and_accept_zeros() -> None:
    groups = {"C=8": {"plain": 120.0, "ours": 0.0}, "C=16": {"plain": 4000.0}}
    first, second = (plots.bars("title", "count", groups, 1.0, log=True) for _ in range(2))
    assert first == second
    assert ">4,000<" in first
    assert ">all<" in plots.lines("title", "N", {"all": [(32, 0.0)]})
