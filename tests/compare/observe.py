"""Run one program through one event, and return what its user could observe."""

import asyncio
import random
from collections import Counter

from tests.compare import outside
from tests.compare.events import EVENTS
from tests.compare.logged import warnings_during
from tests.scenarios.days.fleet import Fleet

PROTECTION = {"protection": "downing+lease", "downing": "witness-majority"}
"""The production settings leave these to the defaults, which are weaker in 0.13 and earlier."""
PROGRAM_S_MAX = 150.0
STRIKE_S = 0.5
"""The time from the start of the call `during`, or from the end of `after`, to the event."""
PHASE_S_MAX = 5.0
"""The seed delays a program, so that it meets polls and lease renewals in another phase."""
LINGER_S = 2.0
"""A call can be repeated after the program has its replies."""


class MissedError(Exception):
    """The event would not hit the program's work."""


def observe(program, event, seed):
    """Return a value for each aspect of `differences.ASPECTS`."""
    fleet = Fleet(seed, program.setup, absent="b c d e f", **PROTECTION | program.settings)
    with warnings_during(event) as warnings, outside.recording(fleet) as record, fleet:
        client = _start(fleet)
        main = fleet["web"].call(asyncio.ensure_future, _timed(fleet, program.main(client)))
        host = _until_target(fleet, program, record, main)
        EVENTS[event](fleet, host, program)
        if not fleet[host].running:
            record.end_calls_of(host)
        fleet.run_until(main.done, within_s=PROGRAM_S_MAX)
        replies, took_s = main.result()
        fleet.run_for(s=LINGER_S)
        return {
            "replies": repr(replies),
            **summary_of(record.calls),
            "attempts": record.attempt_max,
            "end_s": round(took_s, 1),
            "delay_s": record.delays_s,
            "jitter_s": program.jitter_s,
            "warnings": dict.fromkeys(sorted(warnings), 1),
            "exits": len(fleet.exits),
        }


def summary_of(calls):
    """Count by service, because a race may decide which of its labels an event hits."""
    services = {each.label: each.service for each in calls if each.outcome == "done"}
    at_once = Counter()
    for call in calls:
        peers = (each for each in calls if each.service == call.service)
        running = sum(each.began_at <= call.began_at < each.ends_at for each in peers)
        at_once[call.service] = max(at_once[call.service], running)
    return {
        "calls": dict(Counter(each.service for each in calls)),
        "effects": dict(Counter(services.values())),
        "at_once": dict(at_once),
    }


def _start(fleet):
    """Members join in turn, so that their ages and shards are the same with any seed."""

    def shards_are_even():
        types = fleet["a"].call(fleet["a"].system.cluster.sharding.state)
        return all(_is_even(each, len(fleet.running)) for each in types)

    fleet.until_ready()
    for name in "bc":
        fleet.start(name)
        fleet.until_all_up()
        fleet.poll(shards_are_even, 60)
    fleet.run_for(s=random.Random(fleet.seed).uniform(0, PHASE_S_MAX))
    return fleet.client("web", seeds=fleet.addresses[:3])


def _is_even(shards, members):
    counts = shards["counts"].values()
    return not shards["moves"] and len(counts) == members and max(counts) - min(counts) <= 1


async def _timed(fleet, main):
    began_at = fleet.now
    replies = await main
    return replies, fleet.now - began_at


def _until_target(fleet, program, record, main):
    """Advance to the moment of the event, and return the member that has the work."""
    label = program.during or program.after

    def targets():
        calls = (*record.calls, *record.marks)
        return [each for each in calls if label in (each.label, each.service)]

    fleet.run_until(lambda: targets() or main.done(), within_s=PROGRAM_S_MAX)
    for target in targets()[:1]:
        since = target.began_at if program.during else target.ends_at
        fleet.run_for(s=since + STRIKE_S - fleet.now)
        if not main.done() and (program.after or fleet.now < target.ends_at):
            return target.host
    cause = main.exception() if main.done() else None
    raise MissedError(f"no work is under way at {label!r}: name a longer call") from cause
