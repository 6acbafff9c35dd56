"""Write the sources of the site: `python -m docs.site.sources DIRECTORY`.

The pages are plain Markdown, so that they read well on a Git host. This adds what such a host
provides, a page for each linked file and directory, as well as the navigation, the API pages and
the page of the counters.
"""

from __future__ import annotations

import os
import re
import shutil
import sys
from pathlib import Path

from docs.site import counters, reference

ROOT = Path(__file__).resolve().parent.parent.parent
README, INDEX, API = Path("README.md"), Path("docs/README.md"), Path("docs/api.md")
COUNTERS = Path("docs/site/counters.toml")
IMAGES = {".png", ".svg"}
# Code is matched first, so that `Feed[Item](name)` is not taken for a link.
LINK = re.compile(r"(?ms)^ *```.*?^ *```$|`[^`\n]*`|\]\((?P<path>[^):#]+)(?P<anchor>#[^)]*)?\)")


class Sources:
    """The files that Sphinx reads, by their path in its source directory."""

    def __init__(self, root: Path) -> None:
        self.root = root
        self.files: dict[Path, str | bytes] = {}
        self._places: dict[Path, Path] = {}

    def add(self, path: Path) -> Path:
        """Add a file or directory of the repository, and all that it links to. Return its place."""
        if path not in self._places:
            place = self._places[path] = self._place_of(path)
            source = self.root / path
            if source.is_dir():
                self.files[place] = self._listing(path)
            elif path.suffix in IMAGES:
                self.files[place] = source.read_bytes()
            elif path == COUNTERS:
                self.files[place] = counters.page(source.read_text())
            elif path.suffix == ".md":
                self.files[place] = LINK.sub(lambda to: self._link(path, to), source.read_text())
            else:
                self.files[place] = _source_page(path, source.read_text())
        return self._places[path]

    def add_navigation(self) -> None:
        """Make a group of each row of the manual's index, and one of all other pages."""
        index = (self.root / INDEX).read_text()
        groups = {
            caption: [
                Path(os.path.normpath(INDEX.parent / path))
                for path in re.findall(r"\]\(([^)#]+)\)", links)
            ]
            for caption, links in re.findall(r"(?m)^\| (.+?) \| (.*\]\(.*) \|$", index)
        }
        listed = {INDEX, *(path for paths in groups.values() for path in paths)}
        for path in sorted(listed - {INDEX, README}):
            if path.name == INDEX.name:
                listed.update(self._nest_pages(path))
        manual = [path.relative_to(self.root) for path in sorted(self.root.glob("docs/**/*.md"))]
        groups["More"] = [path for path in manual if listed.isdisjoint((path, *path.parents))]
        home = self.add(README)
        for caption, paths in groups.items():
            if paths:
                places = [self.add(path) for path in paths]
                self.append(home, _toctree(places, f":caption: {caption}\n:hidden:"))

    def append(self, place: Path, text: str) -> None:
        """Extend a page that was added."""
        self.files[place] = f"{self.files[place]!s}\n{text}"

    def _nest_pages(self, index: Path) -> list[Path]:
        """Put the pages of a directory below its index in the sidebar, in that index's order."""
        names = re.findall(r"\]\(([^)#/]+\.md)\)", (self.root / index).read_text())
        pages = [index.with_name(name) for name in names]
        self.append(self.add(index), _toctree([self.add(page) for page in pages], ":hidden:"))
        return pages

    def _place_of(self, path: Path) -> Path:
        if (self.root / path).is_dir():
            return path / "index.md"
        if path == README:
            return Path("index.md")
        return path if path.suffix in {".md", *IMAGES} else path.with_name(f"{path.name}.md")

    def _link(self, page: Path, link: re.Match[str]) -> str:
        if link["path"] is None:
            return link[0]
        target = (self.root / page.parent / link["path"]).resolve()
        if not target.exists() or not target.is_relative_to(self.root):
            raise SystemExit(f"{page} links to {link['path']}, which is not in the repository")
        place = self.add(target.relative_to(self.root))
        return f"]({os.path.relpath(place, page.parent)}{link['anchor'] or ''})"

    def _listing(self, directory: Path) -> str:
        paths = [
            directory / entry.name
            for entry in sorted((self.root / directory).iterdir())
            if not entry.name.startswith((".", "__pycache__"))
        ]
        places = [self.add(path) for path in paths]
        if directory.parts[0] == "docs":
            pages = [place for place in places if place.suffix == ".md"]
            return f"# {directory.name.capitalize()}\n\n{_toctree(pages)}"
        items = [
            f"- [`{path.name}`]({place.relative_to(directory)})\n"
            for path, place in zip(paths, places, strict=True)
        ]
        return f"# `{directory}/`\n\n{''.join(items)}"


def _source_page(path: Path, text: str) -> str:
    languages = {".py": "python", ".yml": "yaml", ".yaml": "yaml", ".sql": "sql", ".html": "html"}
    fence = "`" * max([3, *(len(run) + 1 for run in re.findall("`+", text))])
    code = f"{fence}{languages.get(path.suffix, 'text')}\n{text.rstrip()}\n{fence}"
    return f"# `{path}`\n\n{code}\n"


def _toctree(places: list[Path], options: str = ":maxdepth: 1") -> str:
    """A list of pages in the sidebar. Unless it is hidden, it is shown on its own page too."""
    entries = "".join(f"/{place.with_suffix('')}\n" for place in places)
    return f"```{{toctree}}\n{options}\n\n{entries}```\n"


def collect(root: Path) -> dict[Path, str | bytes]:
    """Return every source file of the site."""
    sources = Sources(root)
    sources.add_navigation()
    sources.files[API], tables = reference.read(str(sources.files[API]))
    folder = API.with_suffix("")
    parts = reference.part_pages(tables)
    sources.append(API, f"## Docstrings\n\n{_toctree([folder / name for name in parts])}")
    pages = parts | reference.table_pages(tables)
    return sources.files | {folder / name: text for name, text in pages.items()}


def main(directory: Path) -> None:
    """Write the sources into `directory`, which is replaced."""
    files = collect(ROOT)
    shutil.rmtree(directory, ignore_errors=True)
    for place, content in files.items():
        (directory / place).parent.mkdir(parents=True, exist_ok=True)
        (directory / place).write_bytes(content.encode() if isinstance(content, str) else content)


if __name__ == "__main__":
    main(Path(sys.argv[1]))
