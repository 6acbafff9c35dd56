"""The texts and metrics that the runbook tells operators to look for exist."""

from __future__ import annotations

import ast
import re

import pytest
import yaml

from tests.docs.pages import page
from tests.style.sources import WHEEL_PACKAGES, files, tree

RUNBOOK = "docs/runbook.md"


@pytest.mark.slow
def test_quoted_texts_are_in_the_code() -> None:
    strings = [
        node.value.replace("_", " ")  # history events are logged with spaces
        for path in files(*WHEEL_PACKAGES)
        for node in ast.walk(tree(path))
        if isinstance(node, ast.Constant) and isinstance(node.value, str)
    ]
    first_cells = "".join(re.findall(r"(?m)^\|[^|]+", page(RUNBOOK)))
    quoted = [text for text in first_cells.split("`")[1::2] if re.fullmatch(r"[a-z ,]+", text)]
    assert len(quoted) > 20
    assert [text for text in quoted if not any(text in string for string in strings)] == []


def test_every_alert_has_a_section() -> None:
    alerts = re.findall(r"alert: (\w+)", page("examples/prometheus/alerts.yml"))
    assert sorted(re.findall(r"`(Tenure\w+)`", page(RUNBOOK))) == sorted(alerts)


def test_the_table_of_critical_alerts_matches_the_rules() -> None:
    def metrics(text):
        return set(re.findall(r"tenure_\w+", text))

    (group,) = yaml.safe_load(page("examples/prometheus/alerts.yml"))["groups"]
    rows = re.findall(r"(?m)^\| `(Tenure\w+)` \| (.+) \| (\w+) \|$", page("docs/monitoring.md"))
    assert [(name, metrics(condition), duration) for name, condition, duration in rows] == [
        (rule["alert"], metrics(rule["expr"]), rule.get("for", "0m"))
        for rule in group["rules"]
        if rule["labels"]["severity"] == "critical"
    ]


def test_named_metrics_are_documented() -> None:
    named = set(re.findall(r"tenure_\w+", page(RUNBOOK)))
    assert named
    assert named - set(re.findall(r"tenure_\w+", page("docs/http-api.md"))) == set()
