"""A pytest plugin under which every `World` fails each handler once, and leaves jobs alone."""

import pytest

from node.actors.calls.execution import EXECUTION
from node.actors.runtime import Runtime
from node.jobs.attempt import Attempt
from node.jobs.steps.step import Step
from node.testkit import World


@pytest.fixture(autouse=True)
def failing_handlers(monkeypatch):
    create, slot = World.__init__, Runtime.interrupter

    def interrupting(self, *args, **options):
        create(self, *args, **options | {"interrupt": True})

    def outside_jobs(runtime):
        return None if isinstance(EXECUTION.get(), Attempt | Step) else slot.__get__(runtime)

    monkeypatch.setattr(World, "__init__", interrupting)
    monkeypatch.setattr(Runtime, "interrupter", property(outside_jobs, slot.__set__))
