"""The strategies, presets and tolerated faults of the manual match the code."""

from __future__ import annotations

import re
import tomllib

import pytest

from downing.strategies import STRATEGIES, parse
from node import Actor
from node.settings.model import Settings
from node.testkit import World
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


def host_singleton(system):
    system.cluster.singleton.start(type_name="idle", actor=Actor, lease=False)


@pytest.mark.parametrize("fault", ["partition", "pause"])
def test_a_member_survives_the_stated_fault_but_no_much_longer_one(fault, expect_warning):
    expect_warning("contact")
    [stated_s] = re.findall(rf"a {fault} of (\d+) s", section(PAGE, "Timings"))
    settings = Settings(lease="sqlite:l.db")

    def survivors(seconds):
        with World(1, "a b c", settings=settings, setup=host_singleton) as world:
            world.until_all_up().run_for(s=3)
            if fault == "pause":
                world.pause("a", s=seconds)
            else:
                world.partition("a | b c")
            world.run_for(s=seconds)
            world.heal_all()
            world.run_for(s=4)
            return len(world.running)

    assert (survivors(int(stated_s)), survivors(int(stated_s) + 2)) == (3, 2)


@pytest.mark.parametrize(
    ("strategy", "is_isolated", "stated", "least_s", "most_s"),
    [
        ("witness-majority", False, "About 16 s", 15, 17.5),
        ("store", False, "5 s under the strategy", 4.5, 6.5),
        ("witness-majority", True, "3.2 to 3.7 s", 3.2, 3.75),
    ],
)
def test_a_block_ends_its_process_at_the_stated_limit(
    strategy, is_isolated, stated, least_s, most_s, expect_warning
):
    expect_warning("unreachable")
    assert stated in section("docs/blocking-code.md", "Limits of a block")
    settings = Settings(lease="sqlite:l.db", downing=strategy)
    with World(1, "a b c", settings=settings, setup=host_singleton) as world:
        world.until_all_up().run_for(s=3)
        if is_isolated:
            world.partition("a | b c")
        world.block("a", s=60)
        began = world.now
        world.run_until(lambda: not world["a"].running, within_s=30)
        assert least_s <= world.now - began <= most_s
        world.run_for(s=5)
        assert [node.name for node in world.running] == ["b", "c"]
