"""What tracing costs an ask while it is off, in machine instructions. Needs valgrind.

The baseline is a copy of the source in which every read of `tracer` is replaced by None, and the
branches on it are removed. Instruction counts hardly depend on the machine's load. Only local asks
are measured: a remote one passes the same checks and does much more besides.
"""

from __future__ import annotations

import argparse
import ast
import asyncio
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import uvloop

from bench.harness.processes import ROOT

CASES = ("plain handler", "async handler", "persistent actor")


class _WithoutTracing(ast.NodeTransformer):
    """Turns each test of the tracer into a constant, which the compiler drops with its branch."""

    def visit_Compare(self, node: ast.Compare) -> ast.AST:
        if re.fullmatch(r"[\w.]*(tracer|end_span) is not None", ast.unparse(node)):
            return ast.copy_location(ast.Constant(False), node)
        if ast.unparse(node) == "asker.trace is asker.request":  # tests that both are None
            return ast.parse("asker.request is None", mode="eval").body
        return self.generic_visit(node)

    def visit_Attribute(self, node: ast.Attribute) -> ast.AST:
        if node.attr == "tracer" and isinstance(node.ctx, ast.Load):
            return ast.copy_location(ast.Constant(None), node)
        return self.generic_visit(node)


def _copy_source(directory: Path, *, is_stripped: bool) -> None:
    shutil.copytree(ROOT / "node", directory / "node")
    for package in ("actors", "persistence") if is_stripped else ():
        for path in (directory / "node" / package).rglob("*.py"):
            if "tracer" in (source := path.read_text()):
                path.write_text(ast.unparse(_WithoutTracing().visit(ast.parse(source))))


async def _ask(count: int) -> None:
    """Run each case between two calls of `getppid`, at which callgrind writes its counts."""
    from node import Actor, ActorSystem, Ask, PersistentActor, message, on

    @message("bench.tracing.ping")
    class Ping(Ask[int]):
        pass

    class Plain(Actor):
        @on(Ping)
        def ping(self, msg: Ping) -> int:
            return 1

    class Async(Actor):
        @on(Ping)
        async def ping(self, msg: Ping) -> int:
            return 1

    class Stored(PersistentActor[int]):
        def __init__(self) -> None:
            self.state = 0

        def apply(self, event: Ping) -> None:
            self.state += 1

        @on(Ping)
        def ping(self, msg: Ping) -> int:
            self.persist(msg)
            return self.state

    async with ActorSystem(journal="memory:", blocked_after_s=60.0) as system:
        ping, spawn = Ping(), system.spawn
        for ref in (spawn(Plain), spawn(Async), spawn(Stored, persistence_id="stored")):
            for asks in (200, count):  # the first round lets the interpreter specialize
                for _ in range(asks):
                    await ref.ask(ping, 60.0)
                os.getppid()


def _count(asks: int, *, is_stripped: bool) -> list[float]:
    """Return the instructions per ask of each case."""
    with tempfile.TemporaryDirectory() as directory:
        _copy_source(Path(directory), is_stripped=is_stripped)
        out, child = Path(directory, "counts"), [sys.executable, "-m", __name__]
        valgrind = ["valgrind", "-q", "--tool=callgrind", "--dump-before=getppid"]
        environment = {**os.environ, "PYTHONHASHSEED": "0", "PYTHONPATH": str(ROOT)}
        environment.pop("PYTHONDONTWRITEBYTECODE", None)
        measured = [*valgrind, f"--callgrind-out-file={out}", *child, str(asks)]
        for command in ([*child, "1"], measured):  # the first run compiles the modules
            subprocess.run(command, cwd=directory, env=environment, check=True, timeout=600)
        parts = (Path(f"{out}.{2 * n + 2}").read_text() for n in range(len(CASES)))
        return [int(re.findall(r"(?m)^totals: (\d+)", part)[0]) / asks for part in parts]


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.description = __doc__
    parser.add_argument("--asks", type=int, default=2000, help="per case (default: 2000)")
    parser.add_argument("--json", type=Path, help="also write the counts to this file")


def run(options: argparse.Namespace) -> int:
    if options.asks < 1 or shutil.which("valgrind") is None:
        print("this benchmark needs valgrind on PATH, and --asks of at least 1", file=sys.stderr)
        return 2
    removed, off = (_count(options.asks, is_stripped=each) for each in (True, False))
    costs = [100 * (after / before - 1) for before, after in zip(removed, off, strict=True)]
    print("| Instructions per local ask | Tracing removed | Tracing off | Cost |")
    print("| --- | --- | --- | --- |")
    for case, before, after, cost in zip(CASES, removed, off, costs, strict=True):
        print(f"| {case} | {before:,.0f} | {after:,.0f} | {cost:.2f} % |")
    if options.json is not None:
        options.json.write_text(json.dumps({"cases": CASES, "removed": removed, "off": off}))
    return 0


if __name__ == "__main__":
    with asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner:
        runner.run(_ask(int(sys.argv[1])))
