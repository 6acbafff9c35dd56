"""Run the same programs on two versions, and fail for each difference that is not intended."""

import argparse
import json
import sys

from tests.compare.catalog import all_programs
from tests.compare.events import EVENTS
from tests.compare.intended import InvalidEntryError, read_changes
from tests.compare.report import Report
from tests.compare.sides import CHECKOUT, WorkerError, observations_of
from tests.compat.release import COMMITS, LATEST, ROOT, ReleaseMissingError

OLDEST = "0.7"
"""Earlier releases lack features that the programs use."""


def parse(arguments):
    releases = list(COMMITS)
    versions = [*releases[releases.index(OLDEST) :], CHECKOUT]
    parser = argparse.ArgumentParser(prog="python -m tests.compare", description=__doc__)
    add = parser.add_argument
    add("only", nargs="*", metavar="NAME", help="programs, subjects or events (default: all)")
    add("--old", choices=versions, default=LATEST, help="default: %(default)s")
    add("--new", choices=versions, default=CHECKOUT, help="default: %(default)s")
    add("--seeds", nargs=2, type=int, default=(1, 1), metavar=("OLD", "NEW"), help="default: 1 1")
    add("--workers", type=int, default=2, help="processes at once (default: %(default)s)")
    add("--no-cache", action="store_true", help="neither read nor store a release's results")
    add("--show", action="store_true", help="also print every observation")
    add("--list", action="store_true", help="only list the programs")
    options = parser.parse_intermixed_args(arguments)
    programs = all_programs()
    names = set(options.only) - EVENTS.keys()
    if unknown := names - {name for each in programs for name in (each.name, each.subject)}:
        parser.error(f"unknown names {sorted(unknown)}: see --list, or pass one of {list(EVENTS)}")
    if options.workers < 1:
        parser.error(f"invalid --workers {options.workers}: expected 1 or more")
    options.programs = [each for each in programs if not names or names & {each.name, each.subject}]
    options.events = [each for each in EVENTS if each in options.only] or list(EVENTS)
    return options


def say(line):
    print(line, flush=True)  # noqa: T201 - this is a command


def observe_side(version, seed, options):
    runs = [(program, event) for program in options.programs for event in options.events]
    say(f"Observing {ROOT if version == CHECKOUT else f'release {version}'} with seed {seed}")
    observations = observations_of(
        version, runs, seed=seed, workers=options.workers, use_cache=not options.no_cache
    )
    if options.show:
        for (program, event), observation in observations.items():
            say(f"  {program}, {event}: {json.dumps(observation)}")
    return observations


def main(arguments=None):
    options = parse(arguments)
    if options.list:
        for each in options.programs:
            say(f"{each.subject:<12}{each.name:<34}{each.main.__doc__}")
        return 0
    # The file describes only this pair.
    changes = read_changes() if (options.old, options.new) == (LATEST, CHECKOUT) else []
    old = observe_side(options.old, options.seeds[0], options)
    new = observe_side(options.new, options.seeds[1], options)
    report = Report(old, new, changes)
    say("\n".join(["", *report.lines()]))
    return 0 if report.has_passed else 1


if __name__ == "__main__":
    try:
        sys.exit(main())
    except (InvalidEntryError, ReleaseMissingError, WorkerError) as error:
        sys.exit(str(error))
