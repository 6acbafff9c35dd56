"""Actors whose jobs and handlers are supplied by each test."""

import itertools
from dataclasses import dataclass, field

from node import (
    Ask,
    DomainError,
    DurableActor,
    JobEnded,
    PersistentActor,
    Undeliverable,
    job,
    message,
    on,
)
from tests.node.persistence.accounts import Run, RunAsync, ask


class NoError(DomainError, name="tests.workers.no"):
    why: str


@message("tests.workers.task")
class Task:
    name: str = ""


@message("tests.workers.endless")
class Endless:
    pass


@message("tests.workers.blocking")
class Blocking:
    name: str = ""


@message("tests.workers.note", idempotency_key="key")
class Note(Ask[int]):
    text: str
    key: str | None = None


@message("tests.workers.do")
class Do(Ask[object]):
    """Runs the script's function of this name in a handler."""

    name: str


@dataclass
class Notes:
    texts: list[str] = field(default_factory=list)


@dataclass
class Script:
    """What the workers do, and what they have been told."""

    work: object = None  # of every job: work(actor, request, run)
    check: object = None  # called with each Note, which it may refuse
    steps: dict = field(default_factory=dict)
    ended: list = field(default_factory=list)
    refused: list = field(default_factory=list)


class Working:
    def __init__(self, name, script):
        self.state, self.script = Notes(), script

    @job(Task, attempts=3, drain_s=8.0)
    async def task(self, request, run):
        return await self.script.work(self, request, run)

    @job(Endless, attempts=None, drain_s=0)
    async def endless(self, request, run):
        return await self.script.work(self, request, run)

    @job(Blocking, attempts=3)
    def blocking(self, request, run):
        return self.script.work(None, request, run)

    @on(Run)
    def run(self, command):
        return command.work(self)

    @on(RunAsync)
    async def run_async(self, command):
        return await command.work(self)

    @on(Do)
    def do(self, command):
        return self.script.steps[command.name](self)

    @on(Note)
    def note(self, note):
        if self.script.check is not None:
            self.script.check(self, note)
        self.add(note.text)
        return len(self.state.texts)

    @on(JobEnded)
    def ended(self, ended):
        self.script.ended.append(ended)
        self.add(f"{ended.key} {ended.outcome}")

    @on(Undeliverable)
    def refused(self, refused):
        self.script.refused.append(refused)
        self.add(f"{refused.message.text} refused")


class Durable(Working, DurableActor[Notes]):
    def add(self, text):
        self.state.texts.append(text)


class Sourced(Working, PersistentActor[Notes]):
    def add(self, text):
        self.persist(Note(text))

    def apply(self, event):
        self.state.texts.append(event.text)


def worker(world, script, name="a", cls=Durable, **options):
    return world.spawn(cls, name, script, name=name, persistence_id=f"worker/{name}", **options)


def do(world, ref, work, node=0):
    return ask(world, ref, Run(work), node)


def texts(world, ref, node=0):
    return do(world, ref, lambda actor: list(actor.state.texts), node)


def assert_backoff(times, delays_s):
    """Check the gaps between attempts. Jitter shortens each by up to a quarter."""
    gaps_s = [later - earlier for earlier, later in itertools.pairwise(times)]
    assert len(gaps_s) == len(delays_s), gaps_s
    assert all(0.75 * d <= gap <= d + 0.1 for gap, d in zip(gaps_s, delays_s, strict=True)), gaps_s


def stop(world, ref):
    world.stop(ref)
    world.run(world.system().runtime.stopped(ref))
