"""The tables of strategies and presets match the code."""

from __future__ import annotations

import re
import tomllib

import pytest

from downing.strategies import STRATEGIES, parse
from node.settings.model import Settings
from tests.docs.pages import blocks, section

PAGE = "docs/downing.md"
PRESETS = ["local", "lan", "wan", "fast"]


def test_the_tables_list_every_strategy_in_valid_syntax() -> None:
    tables = section(PAGE, "Choosing a strategy") + section(PAGE, "Other strategies")
    shown = re.findall(r"(?m)^\| `(\w[^`]+)`", tables)
    assert sorted(text.partition(":")[0] for text in shown) == sorted(STRATEGIES)
    for text in shown:
        assert parse(text.replace("HOST:PORT", "10.0.0.1:25520")) is not None


@pytest.mark.parametrize("preset", PRESETS)
def test_timing_table_matches_the_presets(preset: str) -> None:
    timings = Settings(preset=preset).downing_settings()
    column = PRESETS.index(preset)
    row = r"(?m)^\| `--([a-z-]+)` \|" + r" (\S+) s \|" * len(PRESETS)
    rows = re.findall(row, section("docs/configuration.md", "Presets"))
    assert {flag: values[column] for flag, *values in rows} == {
        "contact-s": f"{timings.contact_s:g}",
        "down-after-s": f"{timings.down_after_s:g}",
    }


@pytest.mark.parametrize("name", ["downing", "protection-levels"])
def test_the_settings_that_are_shown_can_be_added_to_the_recommended_ones(name: str) -> None:
    recommended = tomllib.loads(blocks(PAGE, "toml")[0])
    shown = blocks(f"docs/{name}.md", "toml")
    assert shown
    for text in shown:
        assert Settings(**recommended | tomllib.loads(text)).strategy() is not None
