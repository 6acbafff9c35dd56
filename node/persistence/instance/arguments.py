"""Keep a method from running without an argument that only its caller's version has."""

from __future__ import annotations

from typing import TYPE_CHECKING

from node.actors.events import Why
from node.errors import AuthorityLostError
from node.serialization.calls import unknown_argument
from node.serialization.registry import CALLS

if TYPE_CHECKING:
    from node.actors.cell import Cell
    from node.actors.mailbox import Delivery
    from node.actors.reporting.diagnostics import Diagnostics

# The warnings of each method are limited, because callers choose the names in them.
WARNINGS_MAX = 16
_REMEDY = "deploy the caller's version, or declare the removal in former= or __former_fields__"


def turns_away(cell: Cell, delivery: Delivery, diagnostics: Diagnostics) -> bool:
    """Refuse a call that would lose an argument, and return whether it did."""
    cls = type(delivery.message)
    runtime = cell.runtime
    if delivery.original is None or cls not in CALLS:
        return False
    unknown = unknown_argument(cls, *delivery.original)
    if unknown is None:
        return False
    text = f"does not run calls with the argument {unknown}, which it lacks: {_REMEDY}"
    _warn(diagnostics, cls.__name__, text)
    if delivery.asker is None:
        runtime.dead_letter(delivery, cell.path, Why.UNREADABLE)
    else:
        # Callers send the call again after this error.
        delivery.asker.fail(AuthorityLostError(f"{cls.__name__} on {runtime.here.address} {text}"))
    return True


def _warn(diagnostics: Diagnostics, method: str, text: str) -> None:
    if sum(subject == method for subject, _ in diagnostics.warnings) < WARNINGS_MAX:
        diagnostics.warn(method, text)
