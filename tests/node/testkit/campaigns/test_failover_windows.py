"""`tenure failover`: its figures follow the user's settings, and agree with real processes."""

import json
import os
import re
import subprocess
import sys

import pytest

from bench.failover.config import Config
from node import Settings
from node.base.exit_codes import OUTPUT_CLOSED
from node.cli import failover as command
from node.cli import main
from node.settings.model import LEVELS
from node.testkit.campaigns.failover import FAULTS, OUTLASTS_S, PHASES, Window, measure, settings_at
from tests.docs.pages import page

MIDDLE = PHASES.index(0.5)
PATIENT = ("--timeout-s", "3600")
PRODUCTION = """
app = "missing"
store = "postgresql://app@127.0.0.1:1/app"
cluster_key = "missing.key"
history = "history.jsonl"
state_dir = "state"
preset = "fast"
hand_over_timeout_s = "2s"
[lease]
ttl_s = 6
"""
INTERRUPTS_ITS_WORKER = """
import signal
import sys

from node.cli import failover

if __name__ == "__main__":
    signal.signal(signal.SIGINT, signal.default_int_handler)
    failover.PHASES, failover._CELLS, failover.WORKERS_MAX = (0,), [("leave", "none")], 1
    code = failover.main(["--preset", "fast", "--timeout-s", "3600"], {})
    assert signal.getsignal(signal.SIGINT) is signal.default_int_handler
    sys.exit(code)
signal.raise_signal(signal.SIGINT)  # a worker imports this file as it starts
"""


def window(level, fault, *, members=3, number=MIDDLE, **values):
    settings = Settings(**settings_at(level, values, "sqlite:leases.db"))
    return measure(settings, members, fault, number)


@pytest.mark.parametrize("level", LEVELS)
def test_gaps_are_within_a_fifth_of_the_published_ones_of_real_processes(level):
    store = {"store": "sqlite:leases.db"} if level == "downing+lease" else {}
    for fault, measured in (("killed", "container"), ("lost", "lost")):
        metric = f"lan_{measured}_{level.rpartition('+')[2]}_singleton_s"
        real = re.search(rf"`{metric}` \| ([\d.]+) s", page("bench/results/failover-hosts.md"))
        simulated = window(level, fault, **store)
        assert simulated == (pytest.approx(float(real[1]), rel=0.2), 0)


@pytest.mark.parametrize(
    ("level", "fault", "least_s", "most_s"),
    [
        ("none", "leave", 0, 0.1),
        ("downing+lease", "leave", 0, 0.1),
        ("downing", "pause", 7, 8.5),
        ("downing", "partition", 2.2, 2.6),
        ("downing+lease", "partition", 10, 15),
    ],
)
def test_other_gaps_are_those_that_the_manual_derives(level, fault, least_s, most_s):
    gap_s, overlap_s = window(level, fault)
    assert least_s < gap_s < most_s
    assert overlap_s == 0


def test_level_none_overlaps_until_a_partition_heals_but_not_during_a_pause():
    isolated, paused = window("none", "partition"), window("none", "pause")
    assert isolated.gap_s < 0.1
    assert OUTLASTS_S <= isolated.overlap_s < OUTLASTS_S + 3
    assert 12 < paused.gap_s < 13.5
    assert 0 < paused.overlap_s < 1


def test_the_rounds_cover_the_rest_of_a_lease_from_its_worst_case():
    gaps = [window("downing+lease", "lost", number=n).gap_s for n in range(len(PHASES))]
    assert gaps[0] == max(gaps) == pytest.approx(15, abs=0.2)
    assert min(gaps) == pytest.approx(10, abs=0.2)


def test_the_worst_case_of_a_partition_is_a_renewal_just_before_contact_ends():
    numbers = (0, PHASES.index(max(PHASES)))
    gaps = [window("downing+lease", "partition", number=n).gap_s for n in numbers]
    assert gaps == pytest.approx([15, 10], abs=0.6)


def test_a_takeover_is_awaited_if_dialing_takes_longer_than_probing():
    values = {"probe_interval_s": 0.1, "ack_timeout_s": 0.05, "hand_over_timeout_s": 1}
    assert window("none", "lost", preset="wan", **values).gap_s == pytest.approx(4.4, abs=0.5)


def test_a_takeover_is_awaited_for_the_delay_of_a_minority():
    values = {"preset": "fast", "downing": "lease-majority:minority_delay_s=12"}
    assert 12 + 1.5 < window("downing", "lost", members=2, **values).gap_s < 16


@pytest.mark.parametrize("fault", ["lost", "pause", "partition"])
def test_two_members_without_a_witness_have_no_takeover(fault):
    values = {"preset": "fast", "downing": "static-quorum:quorum_size=2"}
    assert window("downing", fault, members=2, **values) == (None, 0)


def test_a_cluster_below_its_quorum_has_no_takeover():
    assert window("downing", "leave", downing="static-quorum:quorum_size=4").gap_s is None


def test_an_isolated_host_that_survives_has_a_gap_without_a_takeover():
    assert window("downing", "partition", members=2, preset="fast").gap_s < 3


@pytest.mark.parametrize(
    "downing",
    ["witness-majority", "keep-referee:referee=db.example:25520", "witness-majority:role=core"],
)
def test_a_strategy_gets_the_store_referee_or_role_that_it_needs(downing):
    assert window("downing", "lost", members=2, preset="fast", downing=downing).gap_s < 6


@pytest.mark.slow
@pytest.mark.core
def test_the_command_takes_only_the_timings_of_a_production_file(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(command, "PHASES", PHASES[:2])
    (tmp_path / "cluster.toml").write_text(PRODUCTION)
    assert main(["failover", "--config", "cluster.toml", "--members", "4", "--json", *PATIENT]) == 0
    out, err = capsys.readouterr()
    report = json.loads(out)
    windows = {(each.pop("fault"), each.pop("level")): each for each in report.pop("windows")}
    assert report == {
        "simulated": True, "members": 4, "preset": "fast", "downing": "witness-majority",
        "rounds": 2,
    }  # fmt: skip
    strategies = {(level, each.pop("downing")) for (_, level), each in windows.items()}
    assert strategies == set(zip(LEVELS, ("none", *["witness-majority"] * 2), strict=True))
    assert list(windows) == [(fault, level) for fault in FAULTS for level in LEVELS]
    assert windows["killed", "none"]["worst_gap_s"] == pytest.approx(2, abs=0.2)
    assert windows["killed", "downing+lease"] == pytest.approx(
        {"median_gap_s": 5.5, "worst_gap_s": 6, "overlap_s": 0}, abs=0.1
    )
    overlapping = {cell for cell, each in windows.items() if each["overlap_s"]}
    assert overlapping == {("pause", "none"), ("partition", "none")}
    assert (err, [each.name for each in tmp_path.iterdir()]) == ("", ["cluster.toml"])


def test_flags_variables_and_the_size_reach_the_simulation(monkeypatch, capsys):
    monkeypatch.setattr(command, "PHASES", PHASES[:1])
    monkeypatch.setattr(command, "_CELLS", [("lost", "downing")])
    monkeypatch.setattr(command, "WORKERS_MAX", 1)
    flags = ["--preset", "fast", "--downing", "static-quorum:quorum_size=3", "--members", "4"]
    assert command.main([*flags, "--json", *PATIENT], {"TENURE_DOWN_AFTER_S": "4"}) == 0
    (lost,) = json.loads(capsys.readouterr().out)["windows"]
    assert lost["worst_gap_s"] == pytest.approx(4, abs=0.5)


def test_the_benchmark_waits_as_long_as_the_timings_of_its_file_need():
    config = Config(values={"lease_ttl_s": 100, "hand_over_timeout_s": 200})
    assert config.settings().lease_ttl_s == 100
    assert config.takeover_limit_s > 200


def test_ctrl_c_in_a_starting_worker_and_a_closed_pipe_print_nothing(tmp_path):
    script = tmp_path / "script.py"
    script.write_text(INTERRUPTS_ITS_WORKER)
    read, write = os.pipe()
    os.close(read)
    with open(write) as closed:
        done = subprocess.run(
            [sys.executable, script], stdout=closed, stderr=subprocess.PIPE, text=True, timeout=200
        )
    assert (done.returncode, done.stderr) == (OUTPUT_CLOSED, "")


def test_results_are_printed_as_they_arrive_also_without_a_whole_round(monkeypatch, capsys):
    def two_in_time(*_):
        yield Window(1.0, 0.0)
        printed.append(capsys.readouterr().out)
        yield Window(2.0, 0.0)

    printed = []
    monkeypatch.setattr(command, "_simulate", two_in_time)
    assert main(["failover", "--json"]) == 1
    assert [each["worst_gap_s"] for each in json.loads(capsys.readouterr().out)["windows"]] == [
        1,
        2,
    ]
    assert main(["failover"]) == 1
    assert printed == ["", "round 1, leave at level none: gap 1.00 s, overlap 0.00 s\n"]


def test_the_table_shows_the_worst_round_and_says_that_it_is_simulated(monkeypatch, capsys):
    cells = len(FAULTS) * len(LEVELS)
    rounds = [[Window(gap_s, 0.0)] * cells for gap_s in (1.0, 9.0, 2.0)]
    rounds[1][-1] = Window(None, 0.5)
    monkeypatch.setattr(command, "_simulate", lambda *_: (w for each in rounds for w in each))
    assert main(["failover"]) == 0
    lines = [" ".join(line.split()) for line in capsys.readouterr().out.splitlines()]
    lines = lines[lines.index("") + 1 :]
    assert lines[0].startswith("Simulated failover")
    assert lines[0].endswith("3 of 5 rounds")
    assert "Machine lost none 2.00 s 9.00 s -" in lines
    assert "downing+lease no takeover no takeover 0.50 s" in lines


@pytest.mark.parametrize(
    ("flags", "plain", "leased"),
    [
        ("", "keep-majority", "witness-majority"),
        ("--protection none", "keep-majority", "witness-majority"),
        ("--store sqlite:leases.db", "witness-majority", "witness-majority"),
        ("--store sqlite:leases.db --downing keep-majority", "keep-majority", "keep-majority"),
    ],
)
def test_each_level_has_the_strategy_of_a_member_and_the_table_names_it(
    flags, plain, leased, monkeypatch, capsys
):
    def simulate(settings, *_):
        ran.extend(settings[level].downing for level in LEVELS)
        yield from [Window(1.0, 0.0)] * len(FAULTS) * len(LEVELS)

    ran = []
    monkeypatch.setattr(command, "_simulate", simulate)
    assert main(["failover", *flags.split()]) == 0
    assert ran == ["none", plain, leased]
    note = capsys.readouterr().out.splitlines()[-1]
    assert re.findall(r"\w+-majority", note) == list(dict.fromkeys((plain, leased)))


@pytest.mark.parametrize(
    ("flags", "code", "words"),
    [
        ("--config missing.toml", 2, "cannot be read"),
        ("--members 1", 2, "expected 2 to 100"),
        ("--member 3", 2, "did you mean --members?"),
        ("--processes 3", 2, "use --members"),
        ("--downing keep-most", 2, "is not a downing strategy"),
        ("--contact-s 60", 2, "contact_s"),
        ("--hand-over-timeout-s 0.1", 2, "raise hand_over_timeout_s"),
        ("cluster.toml", 2, "pass a file with --config"),
        ("--lease-ttl-s 0.01 --json --timeout-s 3600", 1, "answers in time): try longer timings"),
        ("--members 100 --timeout-s 0.1", 1, "raise --timeout-s, or lower --members"),
    ],
)
def test_an_error_is_one_line(flags, code, words, capsys):
    with pytest.raises(SystemExit, match=f"^{code}$"):
        sys.exit(main(["failover", *flags.split()]))
    out, err = capsys.readouterr()
    assert (out, err.count("\n")) == ("", 1)
    assert words in err
