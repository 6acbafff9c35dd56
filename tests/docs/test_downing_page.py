"""The tables of strategies, presets and injected faults match the code."""

from __future__ import annotations

import re

import pytest

from downing.strategies import STRATEGIES, parse
from node.settings.model import Settings
from node.simulation.sabotage import SABOTAGES
from tests.docs.pages import section

PAGE = "docs/downing.md"
PRESETS = ["local", "lan", "wan", "fast"]


def test_strategy_table_lists_every_strategy_in_valid_syntax() -> None:
    shown = re.findall(r"^\| `([^`]+)`", section(PAGE, "Strategies"), re.MULTILINE)
    assert [text.partition(":")[0] for text in shown] == list(STRATEGIES)
    for text in shown:
        assert parse(text.replace("HOST:PORT", "10.0.0.1:25520")) is not None


@pytest.mark.parametrize("preset", PRESETS)
def test_timing_table_matches_the_presets(preset: str) -> None:
    timings = Settings(preset=preset).downing_settings()
    column = PRESETS.index(preset)
    row = r"(?m)^\| `--([a-z-]+)` \|" + r" (\S+) s \|" * len(PRESETS)
    rows = re.findall(row, section("docs/membership.md", "Reference"))
    assert {flag: values[column] for flag, *values in rows} == {
        "contact-s": f"{timings.contact_s:g}",
        "down-after-s": f"{timings.down_after_s:g}",
    }


def test_simulation_page_lists_every_injected_fault() -> None:
    rows = section("docs/internals/simulation.md", "Injected faults").splitlines()
    first_column = " ".join(row.split("|")[1] for row in rows if row.startswith("|"))
    assert set(re.findall(r"`([^`]+)`", first_column)) == set(SABOTAGES)
