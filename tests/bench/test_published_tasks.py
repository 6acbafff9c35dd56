"""The manual's table of tasks has the figures of the committed results."""

import re

from bench.harness.processes import ROOT

COLUMNS = ("tenure", "celery", "procrastinate", "vs_celery", "vs_procrastinate")
ROWS = {
    "enqueue": "Enqueue under light load, p50, ms",
    "threads_median": "Enqueue while tasks compute in threads, p50, ms",
    "processes_median": "Enqueue while tasks compute in processes, p50, ms",
    "killed": "Longest enqueue after a container is killed, ms",
    "drain_2000": "Draining 2,000 tasks, per second",
    "drain_20000": "Draining 20,000 tasks, per second",
    "cpu_light": "CPU time per task under light load, ms",
    "cpu_2000": "The same in a backlog of 2,000",
    "cpu_20000": "The same in a backlog of 20,000",
}


def two_digits(text):
    value = float(f"{float(text.replace(',', '')):.2g}")
    return f"{value:,.0f}" if value >= 10 else f"{value:#.2g}"


def cell(results, metric):
    found = re.search(rf"`{metric}` \| (\S+) \S+ \| (\S+) … (\S+) \|", results)
    if found is None:
        return ""
    median, low, high = map(two_digits, found.groups())
    return median if low == high else f"{median} ({low}–{high})"


def table_lines(results):
    for name, label in ROWS.items():
        cells = [cell(results, f"{name}_{column}") for column in COLUMNS]
        assert cells[0], f"the results lack {name}"
        yield f"| {label} | {' | '.join(cells)} |".replace("  ", " ")


def test_the_table_of_tasks_equals_the_results():
    results = (ROOT / "bench/results/tasks.md").read_text()
    page = (ROOT / "docs/benchmarks.md").read_text().splitlines()

    assert [line for line in table_lines(results) if line not in page] == []
