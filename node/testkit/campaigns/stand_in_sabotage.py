"""Injected bugs of stand-ins."""

from collections.abc import Callable, Sequence
from typing import Any

from node.storage.commits import writer
from node.storage.commits.repeats import Repeats
from node.storage.commits.transaction import Transaction
from node.storage.receipts.keys import Receipts
from node.storage.work import withholding
from node.storage.work.inbox import Arrival

Patches = list[tuple[object, str, Any]]


def _repeat_posts() -> Patches:
    begin = Arrival.begin

    def and_keep(self: Arrival, transaction: Transaction) -> None:
        begin(self, transaction)
        transaction.to_repeat = self.message

    return [(Arrival, "begin", and_keep)]


def _repeat_in_doubt() -> Patches:
    take = Repeats.take

    def trusting(self: Repeats, fenced: Sequence[Transaction], _doubts: int) -> Any:
        return take(self, fenced, 0)

    return [(Repeats, "take", trusting)]


def _ignore_receipts() -> Patches:
    replay = Receipts.replay

    def unless_fenced(self: Receipts, transaction: Transaction, *args: Any) -> bool:
        executor: Any = transaction.cell.executor
        return not executor.writer.was_fenced and replay(self, transaction, *args)

    return [(Receipts, "replay", unless_fenced)]


SABOTAGES: dict[str, tuple[str, Callable[[], Patches]]] = {
    "fenced-post-repeated": (
        "with stand-ins: a fenced host repeats an outbox message, as its sender does",
        _repeat_posts,
    ),
    "doubtful-tell-repeated": (
        "with stand-ins: a fenced host repeats a message whose commit may have been stored",
        _repeat_in_doubt,
    ),
    "unmarked-stand-in": (
        "with stand-ins: a host cannot tell a stand-in's commit from its own, and drops its tells",
        lambda: [(writer, "mark_first_commit", lambda _claim, _transaction: None)],
    ),
    "every-job-stands-in": (
        "with stand-ins: a stand-in also runs the jobs that have not opted in",
        lambda: [(withholding, "is_withheld", lambda *_, **__: False)],
    ),
    "fenced-ask-repeated": (
        "with stand-ins and feeds: a fenced host handles an ask that its stand-in has answered",
        _ignore_receipts,
    ),
}
OF_FEEDS = frozenset({"fenced-ask-repeated"})
