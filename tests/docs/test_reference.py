"""The README and the reference pages match the code: tables, links and examples."""

from __future__ import annotations

import dataclasses
import re
from pathlib import Path

import pytest

from node.cli import entry as cli
from node.cli.admin import COMMANDS
from node.management.routes import ROUTES
from node.settings.loader import flag_name
from node.settings.model import DEFAULT_PORT, Settings
from node.testkit import World
from tests.api import promised
from tests.api.intended import REMOVED_METRICS
from tests.docs.documents import DOCUMENTS
from tests.docs.pages import block, load, markers, output_of, page, section, type_check
from tests.style.sources import FOLDERS, ROOT

PYTHON_BLOCKS = {
    "README.md": ["leader", "actor", "service"],
    "docs/getting-started.md": ["app", "client"],
    "docs/monitoring.md": ["registry", "transient", "sentry", "events", "tracing"],
}


def shown_default(field: dataclasses.Field[object]) -> str:
    """How the table writes a default of `Settings`; the command line has its own default port."""
    if field.name == "port":
        return str(DEFAULT_PORT)
    if field.name.startswith("bind_"):
        return f"`{flag_name(field.name.removeprefix('bind_'))}`"
    by_preset = ("seed_stable_s", "probe_interval_s", "ack_timeout_s", "down_after_s", "contact_s")
    if field.name in by_preset:
        return "by preset"
    if field.name in ("protection", "downing"):
        return "by store"
    if field.name == "self_fencing":
        return "on"
    if field.default is None:
        return "not set"  # A reader who copied "off" would name a path.
    if field.default is False:
        return "off"
    if field.default in ("", ()):
        return "none"
    return f"{field.default:g}" if isinstance(field.default, float) else str(field.default)


def first_cells(table: str) -> list[str]:
    """The first cell of each table row."""
    return re.findall(r"(?m)^\| ([^|]+) \|", table)


def test_the_settings_table_is_complete_and_right() -> None:
    """I-148: the table lists exactly the settings, each with its flag and default."""
    table = section("docs/configuration.md", "Settings")
    rows = re.findall(r"(?m)^\| `(--[a-z-]+)` \| ([^|]+) \| [^|]+ \|$", table)
    assert rows == [
        (flag_name(field.name), shown_default(field)) for field in dataclasses.fields(Settings)
    ]


def test_every_exit_code_is_documented() -> None:
    documented = {int(cell) for cell in first_cells(page("docs/cli.md")) if cell.isdecimal()}
    assert documented >= set(promised.EXIT_CODES.values())


def test_every_command_is_documented() -> None:
    cells = first_cells(page("docs/cli.md"))
    documented = {cell.strip("`").removeprefix("tenure ").split()[0] for cell in cells}
    assert documented >= {*COMMANDS, cli.KEYGEN, cli.SIMULATE}


def test_documented_routes_are_those_served() -> None:
    served = {f"{method} {path}" for path, (method, _) in ROUTES.items()}
    cells = "".join(first_cells(page("docs/http-api.md")))
    documented = re.findall(r"`((?:GET|POST) /[a-z/-]*)`", cells)
    assert set(documented) == served


def test_released_gauges_and_history_events_are_documented() -> None:
    text = page("docs/http-api.md")
    documented = set(re.findall(r"`(\w+)`", "".join(first_cells(text))))
    documented |= set(re.findall(r"`(tenure_\w+)", text))
    metrics = promised.released()["metrics"]
    gauges = {
        name for name, metric in metrics.items() if metric["type"] != "counter"
    } - REMOVED_METRICS
    assert (
        gauges | promised.HISTORY_KEYS | promised.COMMON_EVENTS | promised.RARE_EVENTS
    ) - documented == set()


def test_headline_figures_are_those_of_the_benchmarks_page() -> None:
    figure = r"\d[\d.,]*\d(?: (?:µs|ms|s)\b)?"
    for heading in ("Protection levels", "Performance"):
        headlines = set(re.findall(figure, section("README.md", heading)))
        assert headlines
        assert headlines - set(re.findall(figure, page("docs/benchmarks.md"))) == set()


def test_the_benchmarks_page_has_no_targets() -> None:
    text = page("docs/benchmarks.md")
    assert re.findall(r"(?i)\b(?:targets?|(?<!crash[\s-])guards?|missed)\b", text) == []


def test_make_targets_exist() -> None:
    pattern = r"(?m)(?:`|^)make ([a-z0-9-]+)(?:`|$| +#)"
    named = {target for path in DOCUMENTS for target in re.findall(pattern, path.read_text())}
    assert {"demo", "check", "test"} <= named
    assert named - set(re.findall(r"(?m)^([a-z0-9-]+):", page("Makefile"))) == set()


@pytest.mark.parametrize("document", DOCUMENTS, ids=lambda path: str(path.relative_to(ROOT)))
def test_links_lead_somewhere(document: Path) -> None:
    """Each relative link names an existing file and, if it has a fragment, one of its headings."""
    prose = re.sub(r"(?ms)^```.*?^```$|`[^`\n]*`", "", document.read_text())  # as in Type[A](…)
    for target in re.findall(r"\]\(([^)]+)\)", prose):
        if "://" in target:
            continue
        name, _, fragment = target.partition("#")
        linked = document.parent / name if name else document
        assert linked.exists(), target
        if fragment:
            assert fragment in {
                re.sub(r"[^a-z0-9_ -]", "", heading.lower()).replace(" ", "-")
                for heading in re.findall(r"(?m)^#+ (.+)$", linked.read_text())
            }, target


@pytest.mark.parametrize("document", DOCUMENTS, ids=lambda path: str(path.relative_to(ROOT)))
def test_named_files_exist(document: Path) -> None:
    """Each path in backticks that starts with a top-level directory exists."""
    pattern = rf"`((?:{'|'.join(FOLDERS)}|docs)/[\w/.-]*(?:/|\.py|\.md))`"
    named = re.findall(pattern, document.read_text())
    assert [path for path in named if not (ROOT / path).exists()] == []


def test_the_map_of_the_tests_has_each_top_folder_and_only_paths_that_exist() -> None:
    named = re.findall(r"\btests/[\w/.]+", page("tests/README.md"))
    assert [path for path in named if not (ROOT / path).exists()] == []
    folders = {path.parent.name for path in ROOT.glob("tests/*/__init__.py")}
    assert folders <= {path.split("/")[1] for path in named}


def test_each_harness_is_where_the_map_of_the_tests_says() -> None:
    rows = re.findall(r"(?m)^\|.+\|(.+)\| `(.+)` \|$", section("tests/README.md", "Harnesses"))
    assert rows
    for names, path in rows:
        defined = re.findall(r"(?m)^(?:class |def |async def )?(\w+)(?:[(:]| =)", page(path))
        assert set(re.findall(r"`(\w+)`", names)) <= set(defined), path


def test_every_python_block_has_a_test() -> None:
    assert {path: markers(path, "python") for path in PYTHON_BLOCKS} == PYTHON_BLOCKS


@pytest.mark.slow
def test_the_event_example_prints_what_is_shown() -> None:
    path = "docs/monitoring.md"
    assert output_of(block(path, "events"), warns="dead letter") == block(path, "events-output")


@pytest.mark.slow
def test_the_registry_and_tracing_examples_print_what_is_shown() -> None:
    path = "docs/monitoring.md"
    assert output_of(block(path, "registry")) == "1.0\n"
    assert output_of(block(path, "tracing")) == block(path, "tracing-output")


def test_the_readme_counts_votes_across_a_restart() -> None:
    app = load("README.md", "actor")
    with World(seed=1, nodes="a", setup=app) as world:
        assert world.run(app.vote(world.until_all_up().client("web")), node="web") == 1
        world.crash("web")
        world.restart("a")
        assert world.run(app.vote(world.until_all_up().client("next")), node="next") == 2


def test_the_tutorial_counts_a_repeated_request_once() -> None:
    app = load("docs/getting-started.md", "app")
    with World(seed=1, nodes="a b", setup=app) as world:
        world.until_all_up()

        def visit(node: str, key: str) -> int:
            home = world.system(node).entities(app.Counter)["home"]
            return world.run(home.visit.options(key=key)(), node=node)

        assert [visit("a", "first"), visit("b", "first"), visit("b", "second")] == [1, 1, 2]
        assert world.run(world.system("a").entities(app.Counter)["home"].visits(), node="a") == 2


@pytest.mark.slow
def test_the_programs_are_well_typed(tmp_path: Path) -> None:
    """Every Python block passes mypy --strict, with the project's configuration."""
    (tmp_path / "app.py").write_text(block("docs/getting-started.md", "app"))
    programs = [block(path, name) for path, names in PYTHON_BLOCKS.items() for name in names]
    type_check(tmp_path, *programs)


def test_no_two_pages_use_one_wire_name() -> None:
    """Their examples could not be loaded by one process, so tests would depend on their order."""
    texts = [path.read_text() for path in (ROOT / "README.md", *(ROOT / "docs").glob("*.md"))]
    names = [name for text in texts for name in set(re.findall(r'@message\(\s*"([^"]+)"', text))]
    assert "balance.deposit" in names
    assert {name for name in names if names.count(name) > 1} == set()


def test_the_worked_change_of_the_contributors_guide_runs():
    load("CONTRIBUTING.md", "worked-change").test_a_refused_command_changes_nothing()
