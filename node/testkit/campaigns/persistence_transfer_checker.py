"""Check that the stored transfers conserve money, and that every job ends exactly once."""

from collections import Counter, defaultdict
from typing import NamedTuple

from node.testkit.campaigns.persistence_checker import Verdict

# The steps that a finished transfer may have, apart from "progress" and "cancel".
_COMPLETE = [
    {"sent", "received"},
    {"sent", "returned"},
    {"begun", "debit", "credit", "ended done"},
    {"begun", "debit", "refund", "ended failed"},
    {"begun", "ended failed"},
    {"begun", "ended cancelled"},
]


class StoredStep(NamedTuple):
    """One event of a purse. A "received" one has its sender, and a number that ascends there."""

    purse: str
    transfer: str
    step: str
    cents: int = 0
    source: str = ""
    number: int = 0


class Stored(NamedTuple):
    """Each purse's steps in order, the tally's count by purse, and the rows of pending work."""

    steps: list[StoredStep]
    tallied: Counter[str]
    pending: int


def check_transfers(verdict: Verdict, stored: Stored, *, is_drained: bool = True) -> None:
    """Add the anomalies and counts of the transfers to `verdict`.

    Pass `is_drained=False` if the work had no chance to finish. The streams must be at rest.
    """
    steps: dict[str, Counter[str]] = defaultdict(Counter)
    ended, last = Counter[str](), Counter[tuple[str, str]]()
    for each in stored.steps:
        seen = steps[each.transfer]
        if each.step in ("progress", "cancel"):
            if any(step.startswith("ended") for step in seen):
                verdict.add("superseded_commits", each)
            continue
        seen[each.step] += 1
        ended[each.purse] += each.step.startswith("ended")
        if each.step == "received":
            if each.number < last[each.source, each.purse]:
                verdict.add("outbox_out_of_order", each)
            last[each.source, each.purse] = each.number
    for transfer, seen in steps.items():
        _check_transfer(verdict, transfer, seen, is_drained)
    if stored.tallied - ended or (is_drained and ended - stored.tallied):
        verdict.add("miscounted", f"{dict(stored.tallied)} instead of {dict(+ended)}")
    if is_drained and (cents := sum(each.cents for each in stored.steps)):
        verdict.add("money", f"{cents:+} cents")


def _check_transfer(verdict: Verdict, transfer: str, seen: Counter[str], is_drained: bool) -> None:
    endings = sum(count for step, count in seen.items() if step.startswith("ended"))
    example = f"{transfer}: {dict(seen)}"
    verdict.transfers += "sent" in seen or "debit" in seen
    verdict.jobs += bool(endings)
    verdict.compensated.update(step for step in ("returned", "refund") if step in seen)
    if endings > 1 or (is_drained and "begun" in seen and not endings):
        verdict.add("job_endings", example)
    elif max(seen.values(), default=0) > 1:
        verdict.add("steps_repeated", example)
    elif not any(
        seen.keys() == each or (not is_drained and seen.keys() < each) for each in _COMPLETE
    ):
        verdict.add("steps_wrong", example)
