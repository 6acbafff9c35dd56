"""Read the documentation's pages, and run and type-check their examples."""

from __future__ import annotations

import re
import subprocess
import sys
import types
from importlib.machinery import ModuleSpec, SourceFileLoader
from pathlib import Path
from unittest import mock

from node.serialization import definitions
from tests.style.sources import ROOT

# A busy machine causes these, and any other warning can follow from them.
STALLS = ("the event loop", "this process was paused", "the disk is slow", "is still queued")
DISPLACED = []  # the wire names that pages have taken, until their test module ends


def page(path: str) -> str:
    """The text of the page at `path`, relative to the repository root."""
    return (ROOT / path).read_text()


def section(path: str, heading: str) -> str:
    """The text between `heading` and the next heading of any level."""
    (found,) = re.findall(rf"(?ms)^#+ {re.escape(heading)}\n(.*?)(?=^#+ |\Z)", page(path))
    return found


def block(path: str, marker: str) -> str:
    """The fenced block that follows the comment `<!-- test: MARKER -->`."""
    (found,) = re.findall(rf"(?ms)^<!-- test: {marker} -->\n```\w+\n(.*?)^```$", page(path))
    return found


def quoted(path: str, beginning: str) -> str:
    """The page's only line or inline code whose beginning matches this regular expression."""
    (found,) = re.findall(rf"(?m)(?:^|`)({beginning}[^`\n]*)", page(path))
    return found


def markers(path: str, language: str) -> list[str]:
    """The marker of each block in `language`, or an empty string for a block without one."""
    return re.findall(rf"(?m)^(?:<!-- test: (\S+) -->\n)?```{language}$", page(path))


def blocks(path: str, language: str) -> list[str]:
    """Every fenced block in `language`, marked or not."""
    return re.findall(rf"(?ms)^```{language}\n(.*?)^```$", page(path))


def load(path: str, *names: str) -> types.ModuleType:
    """Run the Python blocks with these markers, or all of them, as one module.

    Tracebacks show the page's line numbers. The module stays in `sys.modules`, where message
    classes resolve their annotations.
    """
    module = types.ModuleType(re.sub(r"\W", "_", "_".join((path, *names))))
    module.__spec__ = ModuleSpec(module.__name__, SourceFileLoader(module.__name__, path))
    sys.modules[module.__name__] = module
    for source in [block(path, name) for name in names] or blocks(path, "python"):
        padding = "\n" * page(path).partition(source)[0].count("\n")
        with mock.patch.object(definitions, "register", _take_over):
            exec(compile(padding + source, path, "exec"), vars(module))
    return module


def _take_over(table, name, cls, register=definitions.register):
    """Pages and examples are separate programs, so several may have an `account.deposit`."""
    if name in table and table[name].__module__ != cls.__module__:
        DISPLACED.append((table, name, table.pop(name)))
    register(table, name, cls)


def output_of(program: str, directory: Path = ROOT, warns: str = "") -> str:
    """Run `program` in a new interpreter, check that it succeeds, and return its output.

    It must log no warning, unless `warns` has the text of the one that it demonstrates.
    """
    done = _python("-c", program, cwd=directory, env={"PYTHONPATH": str(ROOT)}, timeout=120)
    check_warnings(done.stderr, warns)
    return done.stdout


def check_warnings(logged: str, expected: str) -> None:
    """Check that `logged` has the expected warning, or is empty if none is expected."""
    if expected:
        assert expected in logged, logged
    elif not any(stall in logged for stall in STALLS):
        assert not logged, f"{logged}\nIf this is the lesson, use `warns=` or `expect_warning`."


def type_check(directory: Path, *programs: str) -> None:
    """Check that each program passes `mypy --strict` with the project's configuration."""
    files = [directory / f"example_{number}.py" for number in range(len(programs))]
    for file, program in zip(files, programs, strict=True):
        file.write_text(program)
    options = ("--strict", "--config-file", "pyproject.toml")
    _python("-m", "mypy", *options, *files, cwd=ROOT, timeout=300)


def _python(*arguments: str | Path, **options) -> subprocess.CompletedProcess[str]:
    done = subprocess.run([sys.executable, *arguments], capture_output=True, text=True, **options)
    assert done.returncode == 0, done.stdout + done.stderr
    return done
