"""After a fork, every use of the system in the child raises, and the parent is unaffected."""

from __future__ import annotations

import json
import subprocess
import sys

import pytest

from tests.conftest import loop_name
from tests.style.sources import ROOT

SCRIPT = """
import asyncio, json, os, sys, warnings
from node import ActorSystem, TenureError
from tests.api.snippets import Add, Counter
from tests.conftest import LOOPS

warnings.simplefilter("ignore", DeprecationWarning)  # Python warns about fork with threads


async def main():
    async with ActorSystem(port=0, found=True) as first:
        seed = first.cluster.self_id.address
        async with ActorSystem(port=0, seeds=[seed]) as second:
            await second.cluster.up(2, timeout_s=60)
            here = first.spawn(Counter, name="counter")
            far = second.resolve(f"{seed}/user/counter")
            assert await far.ask(Add(1)) == 1
            reader, writer = os.pipe()
            pid = os.fork()
            if pid == 0:
                try:
                    os.write(writer, json.dumps(in_child(first, here, far)).encode())
                finally:
                    os._exit(0)
            os.close(writer)
            errors = await asyncio.to_thread(os.read, reader, 65536)
            os.waitpid(pid, 0)
            for number in range(2, 100):
                assert await far.ask(Add(1)) == number
    print(json.dumps([json.loads(errors), (await first.terminated).exit_code]))


def in_child(system, here, far):
    uses = {
        "tell": lambda: here.tell(Add(1)),
        "tell far": lambda: far.tell(Add(1)),
        "ask": lambda: step(here.ask(Add(1))),
        "ask far": lambda: step(far.ask(Add(1))),
        "send far": lambda: step(far.send(Add(1))),
        "spawn": lambda: system.spawn(Counter),
    }
    found = {}
    for name, use in uses.items():
        try:
            use()
            found[name] = "nothing was raised"
        except TenureError as error:
            found[name] = f"{type(error).__name__}: {error}"
        except BaseException as error:
            found[name] = f"unexpected {type(error).__name__}: {error}"
    return found


def step(coroutine):
    try:
        coroutine.send(None)
    finally:
        coroutine.close()


with asyncio.Runner(loop_factory=LOOPS[sys.argv[1]]) as runner:
    runner.run(main())
"""


@pytest.mark.slow
def test_forked_child_cannot_use_the_system_and_the_parent_continues() -> None:
    result = subprocess.run(
        [sys.executable, "-c", SCRIPT, loop_name()],
        cwd=ROOT,
        capture_output=True,
        text=True,
        timeout=200,
        check=False,
    )
    assert result.returncode == 0, result.stderr
    errors, exit_code = json.loads(result.stdout.splitlines()[-1])
    assert exit_code == 0
    assert len(errors) == 6
    for use, text in errors.items():
        assert text.startswith("WrongProcessError: "), (use, text)
        assert "forked" in text
        assert "spawn or forkserver" in text
    assert "Traceback" not in result.stderr
