"""Evaluate the shipped alert rules with promtool, on what members have exported."""

import re
import subprocess
from collections import defaultdict

import yaml

from bench.harness import programs
from bench.harness.processes import ROOT

FOLDER = ROOT / "examples/prometheus"
RULES = FOLDER / "alerts.yml"
USED = frozenset(re.findall(r"tenure_\w+", RULES.read_text()))
SCRAPE_S = 15


def promtool(*arguments, text=""):
    command = [programs.find("promtool"), *arguments]
    result = subprocess.run(
        command, cwd=FOLDER, input=text, capture_output=True, text=True, timeout=120, check=False
    )
    return result.returncode, result.stdout + result.stderr


class Scrapes:
    """What Prometheus would store from one job that it scrapes every `SCRAPE_S`."""

    def __init__(self):
        self._rounds = []

    def add(self, bodies):
        """Record each instance's `/metrics`, which is None if the instance did not reply."""
        samples = {}
        for instance, body in bodies.items():
            target = f'job="tenure",instance="{instance}"'
            samples[f"up{{{target}}}"] = "0" if body is None else "1"
            for name, labels, value in re.findall(r"(?m)^(\w+)(?:\{(.*)\})? (\S+)$", body or ""):
                if name in USED:
                    samples[f"{name}{{{target},{labels}}}"] = value
        self._rounds.append(samples)

    def check(self, directory, alerts, named=".*"):
        """Require that only these `(alert, singleton)` pairs ever fire, and still do at the end.

        That must also hold for every fourth scrape, because Prometheus's default is one a minute.
        """
        for step in (1, 4):
            path = directory / f"every-{step * SCRAPE_S}s.yml"
            path.write_text(yaml.safe_dump(self._test(step, alerts, named)))
            code, report = promtool("test", "rules", path)
            assert code == 0, report

    def _test(self, step, alerts, named):
        rounds, interval = self._rounds[::step], f"{step * SCRAPE_S}s"
        values = defaultdict(lambda: ["stale"] * len(rounds))
        for index, samples in enumerate(rounds):
            for series, value in samples.items():
                values[series][index] = value
        firing = f'ALERTS{{alertstate="firing",alertname=~"{named}"}}'
        expected = [
            {"labels": f'{{alertname="{alert}",singleton="{singleton}"}}', "value": 1}
            for alert, singleton in alerts
        ]
        test = {
            "interval": interval,
            "input_series": [{"series": k, "values": " ".join(v)} for k, v in values.items()],
            "promql_expr_test": [
                {
                    "expr": f"max by (alertname, singleton) ({selector})",
                    "eval_time": f"{(len(rounds) - 1) * step * SCRAPE_S}s",
                    "exp_samples": expected,
                }
                for selector in (f"max_over_time({firing}[1d])", firing)
            ],
        }
        return {"rule_files": [str(RULES)], "evaluation_interval": interval, "tests": [test]}
