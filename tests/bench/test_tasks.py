"""The comparison with task queues. No test installs a queue, so only tenure's side runs."""

import os
import subprocess
import sys
from functools import partialmethod
from pathlib import Path
from unittest.mock import Mock

import pytest

from bench import __main__ as main
from bench.harness.child import NotMeasuredError
from bench.persistence.database.tasks import comparison, task
from bench.persistence.database.tasks.deployment import POOLS, deploy, tree_cpu_s
from bench.persistence.database.tasks.ledger import Ledger
from bench.persistence.database.tasks.workloads import Workloads, metrics_of
from bench.reporting.report import exit_code

SPENDS_IN_A_THREAD = """
import sys, threading, time

def spend():
    while time.thread_time() < 0.2:
        pass

thread = threading.Thread(target=spend)
thread.start()
thread.join()
print(time.process_time(), flush=True)
sys.stdin.read()
"""


def run_of(**values):
    return {
        side: {metric.name: value for metric in metrics_of([5], POOLS[side])}
        for side, value in values.items()
    }


def test_a_lost_task_is_reported_even_if_another_ran_twice(tmp_path, monkeypatch):
    monkeypatch.setenv(task.DIRECTORY, str(tmp_path))
    (tmp_path / task.GATE).touch()
    ledger = Ledger(tmp_path / task.RUNS)
    ledger.issue(3)
    for number in (0, 2, 2):
        task.perform(number)

    with pytest.raises(NotMeasuredError, match=r"1 of 3 tasks .* task 1:"):
        ledger.wait(silence_max_s=0)
    task.perform(1)
    ledger.wait()
    assert ledger.repeats == 1


def test_a_task_that_is_lost_after_the_kill_fails_the_side(tmp_path, monkeypatch):
    monkeypatch.setattr(Ledger, "wait", partialmethod(Ledger.wait, silence_max_s=0))
    (tmp_path / task.GATE).touch()
    deployment = Mock(directory=tmp_path, cpu_s=lambda: 0.0)

    def enqueue(_how, _within_s, *, first, count, pool):
        lost = deployment.kill_worker.call_count
        with (tmp_path / task.RUNS).open("a") as runs:
            runs.writelines(f"{number} 0\n" for number in range(first + lost, first + count))
        return {"waits_s": [0.0]}

    deployment.producer.ask = enqueue
    with pytest.raises(NotMeasuredError, match=r"^1 of \d+ tasks are lost"):
        dict(Workloads(deployment, ["threads"]).run([]))


def test_ratios_are_taken_within_a_run_and_for_the_same_kind_of_pool():
    runs = [run_of(tenure=2, celery=1), run_of(tenure=30, celery=10), run_of(tenure=35, celery=5)]
    rows = {row.metric: row for row in comparison.rows_of(["celery"], [5], runs, [])}

    ratio = rows["drain_5_vs_celery"]
    assert (ratio.min, ratio.median, ratio.max) == (2, 3, 7)
    assert "processes_median_vs_celery" in rows
    assert "threads_median_vs_celery" not in rows
    assert exit_code(list(rows.values())) == 0


def test_a_side_that_fails_in_one_run_fails_the_benchmark():
    runs = [run_of(tenure=2, celery=1), run_of(tenure=2)]
    rows = comparison.rows_of(["celery"], [5], runs, ["a task is lost"])

    assert exit_code(rows) == 1
    for row in rows:
        assert ("a task is lost" in (row.error or "")) == row.metric.endswith("celery")


def test_missing_root_is_reported_before_anything_is_installed(tmp_path, monkeypatch, capsys):
    words = ["bench", "database", "--against", "celery", "--envs", str(tmp_path)]
    monkeypatch.setattr(sys, "argv", words)
    monkeypatch.setattr(os, "geteuid", lambda: 1000)

    assert main.main() == 1
    assert "run as root" in capsys.readouterr().err
    assert list(tmp_path.iterdir()) == []


@pytest.mark.linux("reads /proc")
def test_cpu_time_includes_the_ended_threads_of_a_descendant():
    command = ["sh", "-c", '"$@"; true', "sh", sys.executable, "-c", SPENDS_IN_A_THREAD]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as shell:
        own_count_s = float(shell.stdout.readline())
        assert tree_cpu_s([shell.pid]) >= own_count_s


@pytest.mark.namespaces
@pytest.mark.postgresql
@pytest.mark.alone  # Twelve tasks compute at once.
def test_tenure_goes_through_every_workload_and_loses_its_coordinator(tmp_path):
    with deploy("tenure", Path(sys.executable), tmp_path) as deployment:
        figures = dict(Workloads(deployment, POOLS["tenure"]).run([50]))
        (killed,) = (each for each in deployment.processes if not each.running)

    assert list(figures) == [metric.name for metric in metrics_of([50], POOLS["tenure"])]
    assert "a coordinator begins a term" in killed.log()
