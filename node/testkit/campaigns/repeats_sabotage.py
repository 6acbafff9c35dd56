"""Injected bugs of code that runs again. Only the simulation has inner calls and steps."""

from collections.abc import Callable

from node.jobs.steps.log import Label, Logged, StepLog
from node.jobs.waiting.waits import Waits
from node.persistence.instance.executions import HandlerExecution, Repeatable
from node.testkit.campaigns.persistence_sabotage import Patches


def _get_only_calls(log: StepLog, label: Label) -> Logged | None:
    return None if isinstance(label, str) else log._entries.get(label)


SABOTAGES: dict[str, tuple[str, Callable[[], Patches]]] = {
    "random-inner-keys": (
        "with persistence: a handler that runs again gives its calls new keys",
        lambda: [(Repeatable, "automatic_key", lambda _self, _path, _message: None)],
    ),
    "commands-not-begun": (
        "with persistence: another command may precede the second run of an interrupted one",
        lambda: [(HandlerExecution, "keep", lambda _self, _message: None)],
    ),
    "undone-calls-replayed": (
        "with persistence: the retry of a handler that raised gets the replies of its undone calls",
        lambda: [(Repeatable, "failed", lambda _self, _error: "")],
    ),
    "wake-up-lost": (
        "with persistence: a commit that meets the condition of a wait does not wake its job",
        lambda: [(Waits, "capture", lambda _self, _transaction: None)],
    ),
    "steps-not-replayed": (
        "with persistence: a job's next attempt runs its stored steps again",
        lambda: [(StepLog, "get", _get_only_calls)],
    ),
}
