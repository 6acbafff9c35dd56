"""The sources of the site. `make docs` builds them, and checks their links and anchors."""

from __future__ import annotations

from pathlib import Path

import pytest

from docs.site import reference
from docs.site.sources import Sources
from tests.docs.pages import page

FRONT = {
    "README.md": "# x\n",
    "docs/README.md": "| Topic | Pages |\n| --- | --- |\n| Guides | [a](a.md) |\n",
}


def sources_of(root: Path, files: dict[str, str]) -> dict[str, str]:
    for name, text in (FRONT | files).items():
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).write_text(text)
    sources = Sources(root)
    sources.add_navigation()
    return {str(place): text for place, text in sources.files.items()}


def test_a_page_that_the_index_omits_is_in_the_navigation(tmp_path: Path) -> None:
    home = sources_of(tmp_path, {"docs/a.md": "# A\n", "docs/new/b.md": "# B\n"})["index.md"]
    guides, more = home.split(":caption: More")
    assert "/docs/a\n" in guides
    assert "/docs/new/b\n" in more


def test_the_index_of_a_directory_orders_its_pages(tmp_path: Path) -> None:
    pages = {f"docs/inner/{name}.md": f"# {name}\n" for name in ("a", "b", "omitted")}
    pages["docs/README.md"] = "| Project | [Inner](inner/README.md) |\n"
    pages["docs/inner/README.md"] = "[home](../../README.md)\n\n1. [b](b.md)\n2. [a](a.md)\n"
    files = sources_of(tmp_path, pages)
    assert files["docs/inner/README.md"].endswith(":hidden:\n\n/docs/inner/b\n/docs/inner/a\n```\n")
    assert files["index.md"].endswith("More\n:hidden:\n\n/docs/inner/omitted\n```\n")


def test_links_that_leave_the_manual_get_pages(tmp_path: Path) -> None:
    text = "[app](../examples/app), [home](../README.md#x) and `Feed[int](keep)`"
    files = sources_of(tmp_path, {"docs/a.md": text, "examples/app/web.py": "'```'\n"})
    assert files["docs/a.md"] == (
        "[app](../examples/app/index.md), [home](../index.md#x) and `Feed[int](keep)`"
    )
    assert "(web.py.md)" in files["examples/app/index.md"]
    assert "````python\n'```'\n````" in files["examples/app/web.py.md"]


def test_a_link_to_a_missing_file_stops_the_build(tmp_path: Path) -> None:
    with pytest.raises(SystemExit, match=r"docs/a\.md links to \.\./gone\.py"):
        sources_of(tmp_path, {"docs/a.md": "[gone](../gone.py)"})


def test_the_reference_shows_listed_members_only() -> None:
    index, tables = reference.read(page("docs/api.md"))
    pages = reference.table_pages(tables)
    assert len(pages) == len(tables)
    assert "| [`ActorRef`](#node.ActorRef) |" in index
    assert "| [`Entity`](#node.Entity), [`Singleton`](#node.Singleton) |" in index
    assert "node.Singleton" in pages["method-calls.rst"]
    assert "tell" in pages["actorref.rst"]
    assert "route" not in pages["actorref.rst"]
    assert ":members: cursor, offset, publish, subscribers\n" in pages["feeds-and-topics.rst"]
    assert "publish_encoded" not in pages["feeds-and-topics.rst"]
    assert ":members: options, message, matches, inline\n" in pages["boundmethod.rst"]
    assert ":members: start, enqueue, result, matches\n" in pages["boundjob.rst"]


def test_the_reference_has_two_parts() -> None:
    _, tables = reference.read(page("docs/api.md"))
    part_of = {path: table.part for table in tables for path in table.paths}
    assert part_of["node.Entity"] == part_of["node.testkit.World"] == "Application API"
    assert part_of["node.Actor"] == part_of["lease.Lease"] == "Low-level API"
    application, low_level = reference.part_pages(tables).values()
    assert "boundjob.rst" in application
    assert "boundjob.rst" not in low_level


def test_the_list_of_members_names_only_classes_of_the_reference() -> None:
    _, tables = reference.read(page("docs/api.md"))
    names = {path.rpartition(".")[2] for table in tables for path in table.paths}
    assert set().union(*reference.SHOWN.values()) <= names
