"""Measure tenure and its peers in interleaved rounds. Ratios are taken within a round.

Every measurement is a new process with an empty database, and reads its writes back. The writes of
tenure and Restate have idempotency keys; the other peers have no such keys.
"""

from __future__ import annotations

import sys
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

from bench.harness import environments
from bench.harness.child import Child, NotMeasuredError
from bench.harness.databases import Store
from bench.reporting.report import Metric, Row, Samples

TENURE, EVENTSOURCING, CASTY, RESTATE = "tenure", "eventsourcing", "casty", "restate"
PEERS = {
    # The same interpreter as tenure's.
    EVENTSOURCING: environments.Peer(
        name=EVENTSOURCING, requirement="eventsourcing[postgres]>=9.5.6,<9.6"
    ),
    CASTY: environments.PEERS[CASTY],
    RESTATE: environments.Peer(
        name=RESTATE,
        requirement="restate-sdk>=1.5.5,<1.6 granian>=2.8,<3",
        npm="@restatedev/restate-server@~1.8.1",
        isolated=True,
    ),
}
MEASURED_WITHIN_S = 240.0

RATES = {
    "many": ("writes to 256 entities", (TENURE, EVENTSOURCING, CASTY, RESTATE)),
    "unkeyed": ("writes to 256 entities without keys", (TENURE,)),
    "batched": ("256 aggregates in each save, batched by hand", (EVENTSOURCING,)),
    "one": ("writes of one caller", (TENURE, EVENTSOURCING, CASTY, RESTATE)),
    "replay": ("events replayed", (TENURE, EVENTSOURCING)),
}
# Name: tenure's figure, the peers' figure, the peers of which the best counts, and the target.
RATIOS = {
    "many_vs_eventsourcing": ("many", "many", (EVENTSOURCING,), 10.0),
    "many_vs_casty": ("many", "many", (CASTY,), 5.0),
    "many_vs_restate": ("many", "many", (RESTATE,), None),
    "unkeyed_vs_eventsourcing": ("unkeyed", "many", (EVENTSOURCING,), None),
    "unkeyed_vs_casty": ("unkeyed", "many", (CASTY,), None),
    "many_vs_batched": ("many", "batched", (EVENTSOURCING,), None),
    "one_vs_better_peer": ("one", "one", (EVENTSOURCING, CASTY), 0.9),
    "one_vs_restate": ("one", "one", (RESTATE,), None),
    "replay_vs_eventsourcing": ("replay", "replay", (EVENTSOURCING,), 10.0),
}
# These replace the targets on SQLite: see `docs/decisions/0039-keep-pyzmq.md`.
SQLITE_GUARDS = {"one_vs_better_peer": 0.25}
# tenure against itself: the name and what is compared.
OWN_RATIOS = {
    "keyed_one": "keyed against unkeyed writes of one caller",
    "keyed_many": "the same to 256 entities",
    "keyed_shared": "the same by 64 callers of one entity",
    "durable_one": "writes of a 200 B state against a 200 B event, by one caller",
    "durable_many": "the same to 256 entities",
}
OWN_TARGET = 0.8


@dataclass(frozen=True, slots=True, kw_only=True)
class Plan:
    """The sizes of a run. `for_s` is the length of each timed loop."""

    rounds: int
    for_s: float
    replay_events: int
    long_events: int
    idle_entities: int
    peers: tuple[str, ...]
    environments: Path


def metrics(plan: Plan, *, is_sqlite: bool) -> list[Metric]:
    """Return all metrics, in the order of the table."""
    long = f"{plan.long_events:,} events"
    return [
        *(_ratio(name, SQLITE_GUARDS.get(name) if is_sqlite else None) for name in RATIOS),
        *(Metric(name, "×", text, OWN_TARGET, at_least=True) for name, text in OWN_RATIOS.items()),
        Metric("retained_growth", "×", f"journal over {long}: second half against first", 1.1),
        Metric("retained_kb", "kB", "its largest size in the second half, with retention"),
        Metric("recovery_long_vs_short", "×", f"{long} against 1,000, from snapshots", 2.0),
        Metric("idle_entity_kb", "kB", f"resident, over {plan.idle_entities:,} entities", 4.0),
        *(
            Metric(f"{name}_{who}", "/s", _note(name, who))
            for name, (_, libraries) in RATES.items()
            for who in libraries
        ),
        Metric("recovery_short_ms", "ms", "first read of a passivated entity of 1,000 events"),
        Metric("recovery_long_ms", "ms", f"the same with {long}"),
    ]


def _ratio(name: str, guard: float | None) -> Metric:
    ours, theirs, _, target = RATIOS[name]
    note = _note(ours, TENURE) + (", against saves batched by hand" if theirs == "batched" else "")
    return Metric(name, "×", note, guard or target, at_least=True, is_guard=guard is not None)


def _note(rate: str, who: str) -> str:
    is_keyed = rate in ("one", "many") and who in (TENURE, RESTATE)
    return ("keyed " if is_keyed else "") + RATES[rate][0]


def run(store: Store, plan: Plan) -> list[Row]:
    """Run the plan on one store."""
    samples = Samples()
    commands = {TENURE: [sys.executable, "-m", "bench.persistence.subject"]}
    for name in plan.peers:
        try:
            python = environments.interpreter_of(PEERS[name], plan.environments)
            commands[name] = PEERS[name].command(python, f"bench.persistence.peers.{name}")
        except environments.NotAvailableError as error:
            samples.fail(error)

    def measure(who: str, part: str, count: int) -> Mapping[str, float]:
        command = [*commands[who], part, store.new_url(), str(plan.for_s), str(count)]
        try:
            with Child(command, store.directory / f"{who}.log") as child:
                return child.reply(MEASURED_WITHIN_S)
        except NotMeasuredError as error:
            samples.fail(f"{who}: {error}")
            return {}

    for number in range(plan.rounds):
        order = list(commands)[:: -1 if number % 2 else 1]
        figures = {who: measure(who, "writes", plan.replay_events) for who in order}
        _add_round(samples, {who: figures.get(who, {}) for who in (TENURE, *plan.peers)})
        samples.expect(*OWN_RATIOS)
        for name, ratio in measure(TENURE, "ratios", 0).items():
            samples.add(name, ratio)
    samples.expect("retained_growth", "retained_kb")
    for name, figure in measure(TENURE, "retention", plan.long_events).items():
        samples.add(name, figure)
    samples.expect("recovery_short_ms", "recovery_long_ms", "recovery_long_vs_short")
    if times := measure(TENURE, "recovery", plan.long_events):
        samples.add("recovery_short_ms", times["short"])
        samples.add("recovery_long_ms", times["long"])
        samples.add("recovery_long_vs_short", times["long"] / times["short"])
    samples.expect("idle_entity_kb")
    samples.add("idle_entity_kb", *measure(TENURE, "memory", plan.idle_entities).values())
    return samples.rows(metrics(plan, is_sqlite=store.server is None))


def _add_round(samples: Samples, figures: Mapping[str, Mapping[str, float]]) -> None:
    """`figures` has an entry for each library that was asked for; it is empty after a failure."""
    for name, (_, libraries) in RATES.items():
        for who in figures.keys() & libraries:
            samples.expect(f"{name}_{who}")
            if figures[who]:
                samples.add(f"{name}_{who}", figures[who][name])
    for name, (ours, theirs, peers, _) in RATIOS.items():
        if figures.keys() >= set(peers):
            samples.expect(name)
            if all(figures[who] for who in (TENURE, *peers)):
                best = max(figures[who][theirs] for who in peers)
                samples.add(name, figures[TENURE][ours] / best)
