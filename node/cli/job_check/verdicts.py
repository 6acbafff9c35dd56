"""What the replay of each job has shown, and the finding that sums those up."""

import enum
from collections import Counter
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from node.journal.store import Kind, Name
from node.management.checklist.rules import Finding
from node.management.checklist.stored_data import StoredType

LISTED_MAX = 10
TEXT_MAX = 300

Optional = Mapping[str, Mapping[str, Sequence[str]]]
"""The entries of `optional`, by type and by the name of the job's method."""


def method_name(cls: type, name: str) -> str:
    """Return how the check names a job's method."""
    return f"{cls.__name__}.{name.removeprefix('_tenure_on_')}"


def optional_entries(classes: Mapping[StoredType, type]) -> Optional:
    """Return what the jobs of these classes declare as optional."""
    return {
        stored.name: {
            method_name(cls, declared.name): declared.optional.entries
            for declared in getattr(cls, "_tenure_jobs", {}).values()
        }
        for stored, cls in classes.items()
    }


class Job(NamedTuple):
    """An unfinished job that has stored steps."""

    stream: Name
    row_key: bytes
    key: str  # the user's
    kind: Kind

    def __str__(self) -> str:
        _, type_name, entity_id = self.stream
        actor = f"{type_name}/{entity_id.decode(errors='replace')}" if entity_id else type_name
        return f"{self.key!r} of {actor}" if self.key else actor


class Result(enum.IntEnum):
    """The results of a replay, from the best to the worst."""

    KEEPS = enum.auto()  # it has reached all its stored steps
    PARTLY = enum.auto()  # it would first run an optional step
    UNCHECKED = enum.auto()
    DEPARTS = enum.auto()
    BREAKS = enum.auto()  # it would raise, or be parked for another reason


class Verdict(NamedTuple):
    """`text` continues a sentence about the job. `needed` is None unless it is known in full."""

    result: Result
    text: str = ""
    method: str = ""
    needed: frozenset[str] | None = None


def unchecked(why: str) -> Verdict:
    """Return the verdict on a job that was not replayed to its last stored step."""
    return Verdict(Result.UNCHECKED, f"could not be checked, because {why}")


_REMEDIES = {
    Result.DEPARTS: (
        "List added and removed steps in @job(optional=[...]), and keep renamed or wrapped ones "
        "for these jobs. After a rollback, release them with `tenure work retry --force`"
    ),
    Result.BREAKS: "Change the code so that these jobs get back to their stored steps",
}


class Tally:
    """Counts jobs by method and verdict, and keeps one example of each."""

    def __init__(self) -> None:
        self.stepless = 0  # these jobs have no stored step to keep to
        self._counts = Counter[tuple[Result, str, str]]()
        self._examples: dict[tuple[Result, str, str], Job] = {}
        self._needed: set[tuple[str, str]] = set()  # a method, and an entry of its `optional`
        self._doubted: set[str] = set()  # the types with a job that may need any entry

    @property
    def count(self) -> int:
        """The number of jobs so far."""
        return self.stepless + self._counts.total()

    def add(self, job: Job, verdict: Verdict) -> None:
        """Count a job that has stored steps."""
        group = verdict.result, verdict.method or job.kind.name, verdict.text[:TEXT_MAX]
        self._counts[group] += 1
        self._examples.setdefault(group, job)
        if verdict.needed is None:
            self._doubted.add(job.stream.type_name)
        else:
            self._needed.update((verdict.method, entry) for entry in verdict.needed)

    def finding(self, optional: Optional) -> Finding:
        """Fail if any job does, and pass only if all were checked."""
        results = {result for result, _, _ in self._counts}
        sentences = []
        for result in sorted(results - {Result.KEEPS}, reverse=True):
            sentences.append(self._describe(result))
            if result in _REMEDIES:
                sentences.append(_REMEDIES[result])
        text = ". ".join([*sentences, self._summary(), *self._unneeded(optional)])
        if not results.isdisjoint(_REMEDIES):
            return Finding("failed", text)
        return Finding("ok" if results <= {Result.KEEPS} else "skipped", text)

    def _describe(self, result: Result) -> str:
        groups = [(group, n) for group, n in self._counts.most_common() if group[0] is result]
        parts = []
        for group, count in groups[:LISTED_MAX]:
            _, method, text = group
            example = f"{'such as ' if count > 1 else ''}{self._examples[group]}"
            parts.append(f"{_jobs(count)} of {method} {text} ({example})")
        if rest := sum(count for _, count in groups[LISTED_MAX:]):
            parts.append(f"and {_jobs(rest)} with other steps or reasons")
        return "; ".join(parts)

    def _summary(self) -> str:
        if not self.count:
            return "there is no unfinished job"
        kept = sum(count for group, count in self._counts.items() if group[0] is Result.KEEPS)
        share = f"{kept} of {_jobs(self._counts.total())}"
        text = f"{share} with stored steps would keep to them"
        if kept < self._counts.total() and all(key[0] < Result.DEPARTS for key in self._counts):
            text = f"No job was found to leave its stored steps, and {share} reached them all"
        return f"{text}, and {_jobs(self.stepless)} had stored none" if self.stepless else text

    def _unneeded(self, optional: Optional) -> list[str]:
        parts = []
        for type_name, methods in optional.items():
            for method, entries in {} if type_name in self._doubted else methods.items():
                if idle := [each for each in entries if (method, each) not in self._needed]:
                    parts.append(f"optional={idle} of {method}")
        text = "remove each entry that only served a deploy, once all members run that code"
        return [f"No unfinished job needs {' or '.join(parts)}: {text}"] if parts else []


def _jobs(count: int) -> str:
    return f"{count} job{'s' * (count != 1)}"
