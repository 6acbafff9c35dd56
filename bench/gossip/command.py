"""`python -m bench gossip simulate`: measure membership and failure detection."""

from __future__ import annotations

import argparse

from bench.gossip import simulate


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parts = parser.add_subparsers(dest="part", required=True, metavar="PART")
    simulate.add_arguments(parts.add_parser("simulate", help="large clusters in virtual time"))


def run(arguments: argparse.Namespace) -> int:
    return simulate.run(arguments)
