"""`make demo`: a failover, the protection levels in a partition, stored state, and a stand-in.

The gaps come from the members' history files. The exit code is 0 after all parts, 1 on
failure and 130 on Ctrl-C. No process is left behind.
"""

from __future__ import annotations

import signal
import tempfile
from collections.abc import Callable
from pathlib import Path
from typing import Any

from rich.console import Console
from rich.live import Live
from rich.text import Text

from bench.demo import levels as demo_levels
from bench.demo import persistence, stand_ins
from bench.harness.processes import Line, Member, Members, NotSeenError
from node.system.history import boottime_s

SINGLETON = "counter"
PAUSE_S = 1.5  # A pause between scenes, so that the viewer can follow.
COLOURS = {"a": "cyan", "b": "magenta", "c": "yellow"}
CELLS = 64

HOSTS, RUNS, ENDED, NOT_YET = "█", "─", " ", " "


class Stage:
    """Shows the members live: one line per event and one timeline bar per member."""

    def __init__(self, members: Members, console: Console, live: Live) -> None:
        self.begun_at_s = boottime_s()
        self._members = members
        self._console = console
        self._live = live
        self._shown: dict[str, int] = {}
        self._ends: dict[str, tuple[float, str]] = {}

    def say(self, text: str, style: str = "bold") -> None:
        self._console.print(Text(text, style))

    def wait(self, what: str, fact: Callable[[], Any]) -> Any:
        """Wait for a condition while updating the display."""

        def shown_and_true() -> Any:
            self.show()
            return fact()

        return self._members.wait(what, shown_and_true)

    def pause(self) -> None:
        until = boottime_s() + PAUSE_S
        self.wait("time passes", lambda: boottime_s() > until)

    def ended(self, member: Member, at_s: float, how: str) -> None:
        self._ends[member.name] = (at_s, how)

    def show(self) -> None:
        """Print new events in chronological order."""
        fresh: list[tuple[Line, Member]] = []
        for member in self._members.members:
            lines = member.history()
            fresh += [(line, member) for line in lines[self._shown.get(member.name, 0) :]]
            self._shown[member.name] = len(lines)
        for line, member in sorted(fresh, key=lambda pair: pair[0].at_s):
            text = self._describe(line)
            if text is not None:
                self.fact(line.at_s, member, *text)
        self._live.update(self.bars())

    def fact(self, at_s: float, member: Member, text: str, style: str = "") -> None:
        line = Text(f"{at_s - self.begun_at_s:8.3f} s  ", "dim")
        line.append(f"{member.name}  ", COLOURS[member.name]).append(text, style)
        self._console.print(line)

    def bars(self) -> Text:
        now_s = boottime_s()
        cell_s = max(now_s - self.begun_at_s, 1.0) / CELLS
        text = Text()
        for member in self._members.members:
            end_at_s, how = self._ends.get(member.name, (now_s, ""))
            spans = _hosting(member, end_at_s)
            text.append(f"  {member.name} ", COLOURS[member.name])
            for cell in range(CELLS):
                at_s = self.begun_at_s + (cell + 1) * cell_s
                text.append(_mark(member, at_s, cell_s, end_at_s, spans), COLOURS[member.name])
            text.append(f" {how}\n", "dim")
        text.append(f"    {HOSTS} hosts the counter   {RUNS} running", "dim")
        return text

    def _describe(self, line: Line) -> tuple[str, str] | None:
        """Return an event's text and style, or None to hide it."""
        names = {member.address: member.name for member in self._members.members}
        about = names.get((line.detail.split() or [""])[0], "?")
        if line.singleton == SINGLETON:
            text = {"started": "starts the counter", "stopped": "stops the counter"}
            return (text[line.event], "bold green") if line.event in text else None
        if line.event == "bound":
            return f"listens on {line.node}", ""
        if line.event == "member_up":
            return f"sees {about} up", "dim"
        if line.event == "member_removed":
            return f"removes {about}", "dim"
        return None


def play(members: Members, stage: Stage) -> tuple[float, float]:
    """Run the scenes. Return the gaps in seconds after the kill and after the leave."""
    stage.say("Part 1: three members form a cluster and run one counter as a singleton.")
    three = members.start_three()
    stage.wait("all see three up", lambda: all(len(one.up_members()) == 3 for one in three))
    members.wait_all_up(three)
    first: Member = stage.wait("a host", lambda: members.host_now(SINGLETON))
    stage.pause()

    stage.say(f"Killing the singleton's host, {first.name} (kill -9 {first.process.pid}).")
    killed_at_s = members.end(first, signal.SIGKILL)
    stage.ended(first, killed_at_s, "killed")
    stage.fact(killed_at_s, first, "is killed", "bold red")
    second: Member = stage.wait("the next host", lambda: members.host_now(SINGLETON, but=[first]))
    kill_gap_s = second.seen("started", singleton=SINGLETON)[-1].at_s - killed_at_s
    stage.say(f"The counter was unavailable for {kill_gap_s:.3f} s.", "bold green")
    stage.pause()

    stage.say(f"Stopping the new host, {second.name}, gracefully (SIGTERM).")
    asked_at_s = members.end(second, signal.SIGTERM)
    stage.fact(asked_at_s, second, "receives SIGTERM", "bold yellow")
    stage.wait(f"{second.name} ends", lambda: not second.running)
    stage.ended(second, boottime_s(), f"left, exit code {second.process.returncode}")
    third: Member = stage.wait("the last host", lambda: members.host_now(SINGLETON))
    stopped_at_s = second.seen("stopped", singleton=SINGLETON)[-1].at_s
    leave_gap_s = third.seen("started", singleton=SINGLETON)[-1].at_s - stopped_at_s
    stage.say(f"The counter was unavailable for {leave_gap_s * 1000:.1f} ms.", "bold green")
    stage.pause()

    members.end(third, signal.SIGTERM)
    stage.wait(f"{third.name} ends", lambda: not third.running)
    stage.ended(third, boottime_s(), f"left, exit code {third.process.returncode}")
    if second.process.returncode or third.process.returncode:
        raise NotSeenError(f"a graceful leave ended with a non-zero exit code\n{members.logs()}")
    return kill_gap_s, leave_gap_s


def main() -> int:
    console = Console()
    console = console if console.is_terminal else Console(width=120)
    with (
        tempfile.TemporaryDirectory(prefix="tenure-demo-") as directory,
        Members(Path(directory)) as members,
    ):
        try:
            # Without a terminal, the bars are printed once at the end.
            with Live(console=console, auto_refresh=console.is_terminal, transient=True) as live:
                stage = Stage(members, console, live)
                gaps = play(members, stage)
                bars = stage.bars()
            console.print(bars)
            console.print(
                f"\nAfter the crash: [bold]{gaps[0]:.3f} s[/] of downtime. "
                f"After the graceful leave: [bold]{gaps[1] * 1000:.1f} ms[/].\n"
            )
            compare_levels(console, Path(directory))
            persistence.play(console, Path(directory) / "persistence")
            stand_ins.play(console, Path(directory) / "stand-ins")
        except NotSeenError as error:
            console.print(Text(str(error), "red"))
            return 1
        except KeyboardInterrupt:
            console.print("Interrupted. Stopping all members.")
            return 130
    return 0


def compare_levels(console: Console, directory: Path) -> None:
    for name, gap_s, overlap_s in demo_levels.play(console, directory):
        overlap = f"[bold red]two instances ran at once for {overlap_s:.1f} s[/]"
        verdict = overlap if overlap_s > 0 else "never more than one instance"
        console.print(f"{name}: unavailable for {gap_s:.1f} s, {verdict}", highlight=False)


def _hosting(member: Member, end_at_s: float) -> list[tuple[float, float]]:
    starts = [line.at_s for line in member.seen("started", singleton=SINGLETON)]
    stops = [line.at_s for line in member.seen("stopped", singleton=SINGLETON)]
    stops += [end_at_s] * (len(starts) - len(stops))
    return list(zip(starts, stops, strict=True))


def _mark(
    member: Member,
    at_s: float,
    cell_s: float,
    end_at_s: float,
    spans: list[tuple[float, float]],
) -> str:
    """Return the character for the cell that ends at `at_s`. Any hosting period fills a cell."""
    if at_s < member.started_at_s:
        return NOT_YET
    if any(begin <= at_s and at_s - cell_s <= end for begin, end in spans):
        return HOSTS
    return RUNS if at_s <= end_at_s else ENDED
