# mypy: disable-error-code="import-not-found, import-untyped"
"""A kinship member: `python -m bench.gossip.peers.kinship PRESET PORT SEED`.

It records the same events as a tenure member and is named after its port. SIGTERM makes it leave
gracefully.
"""

from __future__ import annotations

import asyncio
import signal
import sys
from typing import Any

import kinship
import uvloop

from bench.harness.facts import Facts, wait_for_start

LEAVE_TIMEOUT_S = 5.0

_EVENTS: dict[type, str] = {
    kinship.MemberJoined: "up",
    kinship.MemberSuspect: "suspect",
    kinship.MemberRecovered: "recovered",
    kinship.MemberDead: "down",
    kinship.MemberLeft: "removed",
}


def _process(member: Any) -> str:
    return f"127.0.0.1:{member.name.removeprefix('m')}#{member.epoch}"


async def member(preset: str, port: str, seed: str) -> None:
    facts = Facts(f"127.0.0.1:{port}")
    loop = asyncio.get_running_loop()
    leave = asyncio.Event()
    loop.add_signal_handler(signal.SIGTERM, leave.set)
    # Neither implementation encrypts; the `lan` preset requires an explicit opt-out.
    more = {} if preset == "local" else {"insecure_plaintext": True}
    config = getattr(kinship.Config, preset)(
        name=f"m{port}", bind=f"127.0.0.1:{port}", seeds=[f"127.0.0.1:{seed}"], **more
    )
    cluster = kinship.Cluster(config)
    facts.write("ready")
    await wait_for_start()
    facts.write("go")
    await cluster.start()
    events = cluster.events()

    async def observe() -> None:
        facts.write_all("up", [_process(one) for one in cluster.members()])
        facts.write("size", "-", len(cluster.members()))
        async for event in events:
            kind = _EVENTS.get(type(event))
            if kind is not None:
                facts.write(kind, _process(event.member), "left" if kind == "removed" else "-")
                facts.write("size", "-", len(cluster.members()))

    observing = loop.create_task(observe())
    await leave.wait()
    await cluster.leave(timeout=LEAVE_TIMEOUT_S)
    await cluster.close()
    observing.cancel()


if __name__ == "__main__":
    with asyncio.Runner(loop_factory=uvloop.new_event_loop) as runner:
        runner.run(member(*sys.argv[1:4]))
