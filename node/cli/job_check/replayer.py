"""Replay jobs on a simulated member, whose journal is a scratch copy of the real one.

Jobs run one at a time, and no other stored work runs at all. So whatever is refused meanwhile was
needed by that job. A type is hosted only once it is called, because a singleton starts by itself.
"""

import functools
from collections.abc import Mapping
from datetime import UTC, datetime
from typing import Any, NamedTuple, NoReturn, cast

from node.actors.ref import ActorRef
from node.actors.supervision import describe
from node.cli.job_check.dry_run import DryRuns
from node.cli.job_check.placeholders import Placeholders
from node.cli.job_check.verdicts import Job, Result, Verdict, method_name, unchecked
from node.errors import MessageError
from node.jobs.actor_work import ActorWork
from node.jobs.attempt import Attempt
from node.jobs.entry import JobEntry
from node.jobs.runner import start_attempt
from node.jobs.steps.labels import WITHIN
from node.jobs.waiting.permits import NeedsPermit
from node.journal.memory import MemoryJournal
from node.journal.scratch import ScratchJournal, Source, StreamCopy
from node.journal.store import Name
from node.management.checklist.stored_data import StoredType
from node.persistence.service import Persistence
from node.placement.entities.declaration import EntityType
from node.placement.entities.router import Regions
from node.placement.singletons.declaration import SingletonType
from node.placement.singletons.proxy import SingletonProxies
from node.settings.model import Settings
from node.system.actor_system import ActorSystem
from node.testkit.sim_node import SimNode
from node.testkit.world import World

# A member is replaced after this much, which limits the memory.
JOBS_PER_MEMBER, BYTES_PER_MEMBER = 1000, 32 << 20
# These are simulated seconds.
START_S = 30.0
SETTLE_S = 0.01  # for the outcomes and tasks that are under way
REPLAY_S = 86_400.0
IDLE_S = 100.0  # without a timer; by then a job that holds a step is parked
AHEAD_MAX_S = 3600.0  # of a member's clock
# Every persistent actor answers this, without the application's code and without a read.
_NO_JOBS_QUESTION = NeedsPermit(b"", f"step {WITHIN} limit", is_granted=False)


class Code(NamedTuple):
    """The application's classes, and the placeholders for what its setup would give them."""

    cluster: str
    classes: Mapping[StoredType, type]
    has_setup: bool
    placeholders: Placeholders


class Replayer:
    """Replays jobs in any order. Those of one entity are cheapest one after another."""

    def __init__(self, code: Code, source: Source) -> None:
        self._code = code
        self._source = source
        self._dry_runs = DryRuns(code.placeholders)
        self._members: dict[bool, _Member] = {}  # by whether constructors keep their defaults

    def verdict(self, job: Job, copy: StreamCopy) -> Verdict:
        """Replay a job. The setup may or may not replace a default, so it fails only both ways."""
        stored = StoredType(job.stream.type_name, bool(job.stream.entity_id))
        if stored not in self._code.classes:
            return unchecked(f"no class is known for {stored}: name it with --actor")
        verdict = self._replay(job, copy, keeps_defaults=True)
        if verdict.result > Result.PARTLY and self._may_replace_defaults(stored):
            other = self._replay(job, copy, keeps_defaults=False)
            return min(verdict, other, key=lambda each: each.result)
        return verdict

    def _may_replace_defaults(self, stored: StoredType) -> bool:
        code = self._code
        arguments = functools.partial(
            code.placeholders.arguments, code.classes[stored], is_sharded=stored.is_sharded
        )
        required, possible = arguments(keeps_defaults=True), arguments(keeps_defaults=False)
        return code.has_setup and len(required) < len(possible)

    def _replay(self, job: Job, copy: StreamCopy, *, keeps_defaults: bool) -> Verdict:
        member = self._members.get(keeps_defaults)
        if member is None or member.is_used_up:
            if member is not None:
                member.close()
            member = _Member(self._code, self._source, self._dry_runs, keeps_defaults)
            self._members[keeps_defaults] = member
        try:
            return member.replay(job, copy)
        except Exception as error:  # noqa: BLE001 - a world raises what any callback raises
            member.is_broken = True
            refused = self._code.placeholders.confinement.refused
            return unchecked(refused or f"its replay has ended with {describe(error)}")


class _Member(World):
    """A cluster of one member."""

    def __init__(self, code: Code, source: Source, dry_runs: DryRuns, keeps_defaults: bool) -> None:
        roles = {_declaration(*each).role for each in code.classes.items()}
        settings = Settings(cluster_name=code.cluster, roles=tuple(filter(None, roles)))
        super().__init__(
            nodes=1, settings=settings, setup=self._set_up, wall_time=datetime.now(UTC)
        )
        self.is_broken = False
        self._code = code
        self._dry_runs = dry_runs
        self._keeps_defaults = keeps_defaults
        self._confinement = code.placeholders.confinement
        self._scratch = ScratchJournal(source, lambda: self.now)
        self._unhosted = dict(code.classes)
        self._replays = 0

    @property
    def is_used_up(self) -> bool:
        is_full = self._replays >= JOBS_PER_MEMBER or self._scratch.copied_bytes >= BYTES_PER_MEMBER
        return is_full or self.is_broken or self.now > AHEAD_MAX_S

    def _open_journal(self, node: SimNode, url: str) -> MemoryJournal:
        return self._scratch

    def _set_up(self, system: ActorSystem) -> None:
        system.runtime.dry_run = self._dry_runs
        system.runtime.checks = None  # those of tests
        self[0].loop.look_up = self._refuse_look_up
        self._regions = cast("Regions", system.runtime.router(EntityType._tenure_prefix, 0))
        self._proxies = cast(
            "SingletonProxies", system.runtime.router(SingletonType._tenure_prefix, 0)
        )
        self.timeline.watchers.append(self._host_called_types)

    def _refuse_look_up(self, _: str) -> NoReturn:
        self._confinement.refuse("it uses the network outside a step")

    def _host_called_types(self) -> None:
        for stored in list(self._unhosted):
            called = self._regions.by_type if stored.is_sharded else self._proxies.held_types
            if stored.name in called:
                self[0].call(self._host, stored)

    def _host(self, stored: StoredType) -> None:
        if (cls := self._unhosted.pop(stored, None)) is not None:
            cluster = self[0].system.cluster
            args = self._code.placeholders.arguments(
                cls, is_sharded=stored.is_sharded, keeps_defaults=self._keeps_defaults
            )
            start: Any = cluster.sharding.start if stored.is_sharded else cluster.singleton.start
            start(_declaration(stored, cls), actor=cls, args=args)

    def replay(self, job: Job, copy: StreamCopy) -> Verdict:
        if not self._replays:
            self.until_all_up()
        self._replays += 1
        self._scratch.add(copy)
        self._dry_runs.reset()
        work = self._start_entity(job.stream)
        if isinstance(work, str):
            return unchecked(f"its entity does not start in the check: {work}")
        entry = work.get(job.row_key, None)
        if type(entry) is not JobEntry:
            return unchecked("pre_start or another job ends it before its replay")
        try:
            entry.check()
        except MessageError as error:
            return Verdict(Result.BREAKS, f"would be parked, because {error}")
        return self._attempt(entry)

    def _start_entity(self, name: Name) -> ActorWork | str:
        """Return the work of a running instance, or why there is none."""
        node, runtime = self[0], self[0].system.runtime
        ref = node.call(self._ref_of, name)
        self.failures.clear()
        self.dead_letters.clear()

        async def start() -> ActorWork:
            await ref.ask(_NO_JOBS_QUESTION, START_S)
            return cast("Persistence", runtime.persistence()).executors[name].work

        def failure() -> str:
            own = (each for each in self.failures if each.path == ref.path)
            return next((f"{each.type_name}: {each.text}" for each in own), "")

        started = node.loop.create_task(start())
        self.run_until(lambda: started.done() or bool(failure()), within_s=2 * START_S)
        error = started.exception() if started.done() else None
        why = self._confinement.refused.removesuffix(" outside a step") or failure()
        if not (why or error):
            return started.result()
        # The restarts of a failed instance must not be held against later jobs.
        started.cancel()
        self.is_broken = not name.entity_id
        if (cell := runtime.cell_at(ref.path, 0)) is not None:
            node.call(runtime.stop, cell.ref)
            self.run_for(s=SETTLE_S)
        return why or describe(cast("BaseException", error))

    def _ref_of(self, name: Name) -> ActorRef[Any]:
        stored = StoredType(name.type_name, bool(name.entity_id))
        cluster = self[0].system.cluster
        self._host(stored)
        if stored.is_sharded:
            return cluster.sharding.get(stored.name)[name.entity_id.decode()]
        return self._proxies.get(stored.name).ref

    def _attempt(self, entry: JobEntry) -> Verdict:
        node, work, declared = self[0], entry.work, entry.declared
        assert declared is not None
        record = node.call(work.look_up, [entry])  # for `run.attempt`
        self.run_until(record.done)
        node.call(work.cell.variables.copy().run, start_attempt, entry, declared, entry.request)
        assert entry.attempt is not None
        verdict = self._judge(entry.attempt)
        node.call(entry.restart)  # its next attempt is withheld
        self.run_for(s=SETTLE_S)
        needed = verdict.needed if declared.optional.entries else frozenset()
        return verdict._replace(method=method_name(work.cell.cls, declared.name), needed=needed)

    def _judge(self, attempt: Attempt) -> Verdict:
        """Skip through a job's sleeps, and judge it before a timeout can end a held step."""
        dry_runs, watchers, began_at = self._dry_runs, self.timeline.watchers, self.now
        verdicts: list[Verdict] = []
        is_over = False

        def watch() -> None:
            nonlocal is_over
            if not is_over and (is_over := dry_runs.is_over(attempt)):
                self.after(SETTLE_S, lambda: verdicts.append(dry_runs.verdict(attempt)))

        watchers.append(watch)
        self.timeline.run(began_at + 1.0, lambda: bool(verdicts))
        slept_at = began_at
        while not verdicts and self.now < min(slept_at + IDLE_S, began_at + REPLAY_S):
            was_sleeping = bool(attempt.timers.pending())
            self.skip(self.now - began_at)
            slept_at = self.now if was_sleeping else slept_at
        watchers.remove(watch)
        return verdicts[0] if verdicts else dry_runs.verdict(attempt)


def _declaration(stored: StoredType, cls: type) -> EntityType[Any] | SingletonType[Any]:
    """Return a class's own declaration, unless `--actor` has given it another type."""
    kind = EntityType if stored.is_sharded else SingletonType
    declared = getattr(cls, "_tenure_type", None)
    is_own = isinstance(declared, kind) and declared.name == stored.name
    return cast("EntityType[Any] | SingletonType[Any]", declared) if is_own else kind(stored.name)
