"""Declare programs, and find them."""

import importlib
import pkgutil
from collections.abc import Callable
from dataclasses import dataclass, field

from tests.compare import programs


@dataclass(frozen=True)
class Program:
    main: Callable
    """It gets a client, and returns the replies that matter to its user."""
    setup: object
    during: str = ""
    """The event strikes in the middle of the first call with this label, at the call's host."""
    after: str = ""
    """Instead of `during`: the event strikes shortly after this call or mark, as the work waits."""
    outage_s: float = 5.0
    jitter_s: float = 0.0
    """How much the program's own backoffs vary. It adds to the tolerance of its end time."""
    settings: dict = field(default_factory=dict)

    @property
    def name(self):
        return self.main.__name__

    @property
    def subject(self):
        return self.main.__module__.rpartition(".")[2]


def program(setup, **options):
    """Declare a program. `setup` is that of `World`, and `options` are fields of `Program`."""
    return lambda main: Program(main, setup, **options)


def programs_of(subject):
    module = importlib.import_module(f"{programs.__name__}.{subject}")
    return [each for each in vars(module).values() if isinstance(each, Program)]


def all_programs():
    subjects = pkgutil.iter_modules(programs.__path__)
    return [each for subject in subjects for each in programs_of(subject.name)]
