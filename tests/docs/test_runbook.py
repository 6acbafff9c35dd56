"""The texts and metrics that the runbook tells operators to look for exist."""

from __future__ import annotations

import ast
import re

import pytest

from node.operations.reports.problems import Kind
from tests.docs.pages import page, section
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
    symptoms = "".join(re.findall(r"(?m)^ *- (?:After )?(`[^:\n]+`)[:,]", page(RUNBOOK)))
    quoted = [text for text in symptoms.split("`")[1::2] if re.fullmatch(r"[a-z ,']+", text)]
    assert len(quoted) > 20
    assert [text for text in quoted if not any(text in string for string in strings)] == []


def test_every_alert_has_a_section() -> None:
    alerts = re.findall(r"alert: (\w+)", page("examples/prometheus/alerts.yml"))
    assert sorted(re.findall(r"`(Tenure\w+)`", page(RUNBOOK))) == sorted(alerts)


def test_every_problem_links_to_its_section() -> None:
    listed = re.findall(r"(?m)^- `([a-z-]+)`: .+\]\(#", section(RUNBOOK, "Problems in the status"))
    assert sorted(listed) == sorted(Kind)


def test_named_metrics_are_documented() -> None:
    named = set(re.findall(r"tenure_\w+", page(RUNBOOK)))
    assert named
    assert named - set(re.findall(r"tenure_\w+", page("docs/http-api.md"))) == set()
