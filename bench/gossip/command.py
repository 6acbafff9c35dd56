"""`python -m bench gossip simulate|processes`: measure membership and failure detection."""

from __future__ import annotations

import argparse

from bench.gossip import processes, simulate


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parts = parser.add_subparsers(dest="part", required=True, metavar="PART")
    simulate.add_arguments(parts.add_parser("simulate", help="large clusters in virtual time"))
    processes.add_arguments(parts.add_parser("processes", help="real processes on this machine"))


def run(arguments: argparse.Namespace) -> int:
    return simulate.run(arguments) if arguments.part == "simulate" else processes.run(arguments)
