"""Command-line flags and argument types that the benchmarks share."""

from __future__ import annotations

import argparse
import math
from collections.abc import Callable, Collection, Mapping
from pathlib import Path
from typing import Any

Sizes = Mapping[str, tuple[float, float, str]]
"""The flags that size a run, each with its default, its default with `--quick`, and its help."""


def add_outputs(parser: argparse.ArgumentParser, *, results: bool = False) -> None:
    """Add `--json`, and `--results` for a benchmark that maintains a Markdown page."""
    parser.add_argument("--json", type=Path, metavar="FILE", help="write the results to this file")
    if results:
        text = "update the results page in this directory; bench/results has the published one"
        parser.add_argument("--results", type=Path, metavar="DIR", help=text)


def add_quick(parser: argparse._ActionsContainer) -> None:
    parser.add_argument("--quick", action="store_true", help="smoke test with unreliable figures")


def add_sizes(parser: argparse.ArgumentParser, table: Sizes) -> None:
    """Add the flags of `table`, and `--quick`."""
    add_table(parser, table)
    add_quick(parser)


def add_table(parser: argparse._ActionsContainer, table: Sizes) -> None:
    for flag, (default, _, text) in table.items():
        parser.add_argument(f"--{flag}", type=above(0, type(default)), help=f"{text} ({default})")


def chosen_sizes(arguments: argparse.Namespace, table: Sizes) -> dict[str, Any]:
    """Return the value of each flag of `table`, by its attribute's name."""
    values = {}
    for flag, (default, quick, _) in table.items():
        key = flag.replace("-", "_")
        values[key] = getattr(arguments, key) or (quick if arguments.quick else default)
    return values


def spelled(arguments: argparse.Namespace, *flags: str) -> str:
    """Return those of `flags` that were given, as on a command line and each after a space."""
    words = ""
    for flag in flags:
        if value := getattr(arguments, flag.replace("-", "_"), None):
            text = ",".join(value) if isinstance(value, tuple) else value
            words += f" --{flag}" if value is True else f" --{flag} {text}"
    return words


def names(known: Collection[str], *, allow_all: bool = False) -> Callable[[str], tuple[str, ...]]:
    """Return an argument type for a comma-separated selection from `known`."""

    def selection(text: str) -> tuple[str, ...]:
        if allow_all and text == "all":
            return tuple(known)
        chosen = tuple(dict.fromkeys(name.strip() for name in text.split(",") if name.strip()))
        if not chosen or any(name not in known for name in chosen):
            choices = ", ".join(known) + (", or all" if allow_all else "")
            raise argparse.ArgumentTypeError(f"invalid selection {text!r}: choose from {choices}")
        return chosen

    return selection


def above(limit: int, kind: Callable[[str], float] = int) -> Callable[[str], float]:
    """Return an argument type for a finite number greater than `limit`."""

    def number(text: str) -> float:
        if not limit < kind(text) < math.inf:
            raise argparse.ArgumentTypeError(f"invalid value {text}: expected more than {limit}")
        return kind(text)

    return number


def sizes(minimum: int) -> Callable[[str], tuple[int, ...]]:
    """Return an argument type for comma-separated cluster sizes."""

    def cluster_sizes(text: str) -> tuple[int, ...]:
        counts = tuple(int(part) for part in text.split(","))
        if min(counts) < minimum:
            raise argparse.ArgumentTypeError(f"{min(counts)} is too small: use {minimum} or more")
        return counts

    return cluster_sizes
