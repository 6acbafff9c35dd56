"""What tracing costs an ask while it is off, in machine instructions. Needs valgrind.

The baseline is the same source with every read of `tracer` replaced by None when it is imported,
and the branches on it removed. Instruction counts do not depend on the machine's load. Only local
asks are measured: a remote one passes the same checks and does much more besides.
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
from importlib.machinery import SourceFileLoader
from pathlib import Path
from types import CodeType

import uvloop

from bench.harness.processes import ROOT

CASES = ("plain handler", "async handler", "persistent actor")


class _WithoutTracing(ast.NodeTransformer):
    """Turns each test of the tracer into a constant, which the compiler drops with its branch."""

    def visit_Compare(self, node: ast.Compare) -> ast.AST:
        if re.fullmatch(r"[\w.]*(tracer|end_span) is not None", ast.unparse(node)):
            return ast.copy_location(ast.Constant(False), node)
        if ast.unparse(node) == "asker.trace is None":
            return ast.copy_location(ast.Constant(True), node)
        return self.generic_visit(node)

    def visit_Attribute(self, node: ast.Attribute) -> ast.AST:
        if node.attr == "tracer" and isinstance(node.ctx, ast.Load):
            return ast.copy_location(ast.Constant(None), node)
        return self.generic_visit(node)


def _strip_at_import() -> None:
    original = SourceFileLoader.get_code

    def get_code(loader: SourceFileLoader, name: str) -> CodeType | None:
        if name.startswith("node.") and "tracer" in (source := loader.get_source(name) or ""):
            return compile(_WithoutTracing().visit(ast.parse(source)), loader.path, "exec")
        return original(loader, name)

    SourceFileLoader.get_code = get_code  # type: ignore[method-assign,assignment]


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


def _count(variant: str, asks: int) -> list[float]:
    """Return the instructions per ask of each case."""
    with tempfile.TemporaryDirectory() as directory:
        out = Path(directory, "counts")
        valgrind = ["valgrind", "-q", "--tool=callgrind", "--dump-before=getppid"]
        child = [sys.executable, "-m", "bench", "tracing", "--child", variant, "--asks", str(asks)]
        environment = {**os.environ, "PYTHONHASHSEED": "0"}
        command = [*valgrind, f"--callgrind-out-file={out}", *child]
        subprocess.run(command, cwd=ROOT, env=environment, check=True, timeout=600)
        parts = (Path(f"{out}.{2 * n + 2}").read_text() for n in range(len(CASES)))
        return [int(re.findall(r"(?m)^totals: (\d+)", part)[0]) / asks for part in parts]


def add_arguments(parser: argparse.ArgumentParser) -> None:
    parser.description = __doc__
    parser.add_argument("--asks", type=int, default=2000, help="per case (default: 2000)")
    parser.add_argument("--json", type=Path, help="also write the counts to this file")
    parser.add_argument("--child", choices=("off", "removed"), help=argparse.SUPPRESS)


def run(options: argparse.Namespace) -> int:
    if options.child:
        if options.child == "removed":
            _strip_at_import()
        with asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner:
            runner.run(_ask(options.asks))
        return 0
    if options.asks < 1 or shutil.which("valgrind") is None:
        print("this benchmark needs valgrind on PATH, and --asks of at least 1", file=sys.stderr)
        return 2
    removed, off = _count("removed", options.asks), _count("off", options.asks)
    costs = [100 * (after / before - 1) for before, after in zip(removed, off, strict=True)]
    print("| Instructions per local ask | Tracing removed | Tracing off | Cost |")
    print("| --- | --- | --- | --- |")
    for case, before, after, cost in zip(CASES, removed, off, costs, strict=True):
        print(f"| {case} | {before:,.0f} | {after:,.0f} | {cost:.2f} % |")
    if options.json is not None:
        options.json.write_text(json.dumps({"cases": CASES, "removed": removed, "off": off}))
    return 0
