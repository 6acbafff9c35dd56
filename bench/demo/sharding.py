"""`make demo-sharding`: sharded shopping carts while members join, leave and crash.

This process is a member that hosts nothing and keeps asking every cart, so the reported latency is
what a client sees. The exit code is 0 if no ask fails during the join and the leave and all carts
recover after the crash, 1 otherwise, and 130 on Ctrl-C. No process is left behind.
"""

from __future__ import annotations

import asyncio
import logging
import signal
import tempfile
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path

from rich.console import Console
from rich.live import Live
from rich.text import Text

from bench.harness import stalls
from bench.harness.ports import free_port
from bench.harness.processes import WAIT_S, Member, Members, NotSeenError
from examples.carts import SHARD_COUNT, AddItem
from node import ActorSystem, Entities, TenureError
from node.system.history import boottime_s

CARTS = 120
ROUND_S = 0.05  # Pause between two asks to one cart.
PAUSE_S = 1.5
POLL_S = 0.02
APP = "examples.carts:setup"
COLOURS = {"a": "cyan", "b": "magenta", "c": "yellow", "d": "green"}


@dataclass
class Scene:
    """The client's statistics for one scene."""

    asked: int = 0
    failed: int = 0
    longest_s: float = 0.0
    why: str = ""


@dataclass
class Client:
    """Keeps asking all carts and records the results in `scene`."""

    carts: Entities[AddItem]
    scene: Scene = field(default_factory=Scene)
    stopping: bool = False

    async def shop(self, number: int) -> None:
        """Ask one cart repeatedly, one ask at a time."""
        cart_id = f"cart-{number}"
        while not self.stopping:
            scene, began_s = self.scene, boottime_s()
            scene.asked += 1
            try:
                await self.carts.ask(AddItem(cart_id, "book"), timeout_s=5.0)
            except TenureError as error:
                scene.failed += 1
                scene.why = str(error)
            scene.longest_s = max(scene.longest_s, boottime_s() - began_s)
            await asyncio.sleep(ROUND_S)


class Stage:
    """Shows the number of shards per member live."""

    def __init__(self, members: Members, system: ActorSystem, console: Console, live: Live) -> None:
        self._members = members
        self._system = system
        self._console = console
        self._live = live
        self.shards_used = 0

    def say(self, text: str, style: str = "bold") -> None:
        self._console.print(Text(text, style))

    def show(self) -> None:
        self._console.print(self.bars())

    def counts(self) -> dict[str, int]:
        """Return the shard counts by member name, as known to this process."""
        (row,) = self._system.cluster.sharding.state()
        counts: dict[str, int] = row["counts"]
        names = {member.address: member.name for member in self._members.members}
        return {names.get(address, address): count for address, count in counts.items()}

    def bars(self) -> Text:
        counts, text = self.counts(), Text()
        for member in self._members.members:
            count = counts.get(member.name, 0)
            colour = COLOURS[member.name]
            text.append(f"  {member.name} ", colour).append("█" * count, colour)
            text.append(f" {count}\n" if member.running else " exited\n", "dim")
        return text

    async def wait(self, what: str, fact: Callable[[], bool]) -> None:
        until = boottime_s() + WAIT_S
        while not fact():
            if boottime_s() > until:
                raise NotSeenError(f"timed out: {what}\n{self._members.logs()}")
            self._live.update(self.bars())
            await asyncio.sleep(POLL_S)
        self._live.update(self.bars())

    async def calm(self) -> None:
        until = boottime_s() + PAUSE_S
        await self.wait("time passes", lambda: boottime_s() > until)

    def is_even(self, names: str) -> bool:
        """Return whether all used shards are spread evenly over exactly these members."""
        counts = self.counts()
        even = sum(counts.values()) == self.shards_used and sorted(counts) == sorted(names)
        return even and max(counts.values()) - min(counts.values()) <= 1


async def play(members: Members, console: Console, live: Live) -> bool:
    """Run the scenes and return whether all required asks succeeded."""
    three = members.start_three(app=APP, arguments=stalls.FLAGS)
    port, seed = free_port(), three[0].address
    system = ActorSystem(port=port, seeds=[seed], **stalls.SETTINGS)
    async with system:
        carts = system.cluster.sharding.start_proxy(type_name="cart", shard_count=SHARD_COUNT)
        stage = Stage(members, system, console, live)
        stage.say(f"Three members host {CARTS} shopping carts. Each block is a shard.")
        stage.say(stalls.NOTE, "dim")
        await system.cluster.up(4)
        client = Client(carts)
        stage.shards_used = len({carts[f"cart-{number}"].shard_id for number in range(CARTS)})
        shopping = [asyncio.create_task(client.shop(number)) for number in range(CARTS)]
        await stage.wait("an even spread", lambda: stage.is_even("abc"))
        stage.show()
        calm = await joins(members, stage, client, seed)
        calm &= await leaves(three[0], stage, client)
        back = await killed(three[1], stage, client)
        client.stopping = True
        await asyncio.gather(*shopping)
    return calm and back


async def joins(members: Members, stage: Stage, client: Client, seed: str) -> bool:
    stage.say("A fourth member joins. Shards move to it, a few at a time.")
    client.scene = scene = Scene()
    port = free_port()
    members.start("d", port=port, seeds=[seed], app=APP, arguments=stalls.FLAGS)
    await stage.wait("the shards are rebalanced", lambda: stage.is_even("abcd"))
    await stage.calm()
    return summarize(stage, scene)


async def leaves(member: Member, stage: Stage, client: Client) -> bool:
    stage.say(f"Member {member.name} leaves (SIGTERM). It hands over its shards and exits.")
    client.scene = scene = Scene()
    member.process.send_signal(signal.SIGTERM)
    await stage.wait(f"{member.name} ends", lambda: not member.running)
    await stage.wait("an even spread", lambda: stage.is_even("bcd"))
    await stage.calm()
    return summarize(stage, scene) and member.process.returncode == 0


async def killed(member: Member, stage: Stage, client: Client) -> bool:
    stage.say(f"Member {member.name} crashes (kill -9). Its carts restart on the other members.")
    client.scene = scene = Scene()
    member.process.kill()
    await stage.wait("its shards are reallocated", lambda: stage.is_even("cd"))
    await stage.calm()
    summarize(stage, scene)
    client.scene = after = Scene()
    await stage.calm()
    return after.asked > 0 and after.failed == 0


def summarize(stage: Stage, scene: Scene) -> bool:
    """Print the scene's statistics and return whether every ask succeeded."""
    lost = f"{scene.failed} failed ({scene.why})" if scene.failed else "none failed"
    text = f"{scene.asked} asks, {lost}; the slowest took {scene.longest_s * 1000:.0f} ms."
    stage.show()
    stage.say(text, "bold red" if scene.failed else "bold green")
    return not scene.failed


def main() -> int:
    logging.getLogger().setLevel(logging.ERROR)
    console = Console()
    console = console if console.is_terminal else Console(width=120)
    with (
        tempfile.TemporaryDirectory(prefix="tenure-demo-") as directory,
        Members(Path(directory)) as members,
        Live(console=console, auto_refresh=console.is_terminal, transient=True) as live,
    ):
        try:
            succeeded = asyncio.run(play(members, console, live))
        except NotSeenError as error:
            console.print(Text(str(error), "red"))
            return 1
        except KeyboardInterrupt:
            console.print("Interrupted. Stopping all members.")
            return 130
    return 0 if succeeded else 1
