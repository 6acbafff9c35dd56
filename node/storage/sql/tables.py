"""The names and rows of the tables, and what a member asks of them. They are a stored format.

- `tenure_outbox` has the calls that transactions have committed, numbered in commit order. A lower
  number can appear later, so the reader keeps no position: it deletes what it has taken. A call is
  *held* while its actor has too many others waiting, and then so is each later one for that actor.
- `tenure_outbox_reader` has the *mark*, a random value that the reader's state has too.
- `tenure_steps` has the outcomes of `run.transaction`.
"""

import hashlib
import re
from collections.abc import Sequence
from typing import Literal, NamedTuple, Protocol

from node.errors import TenureError

READER = "tenure.sql"
"""The name of the singleton that reads the tables."""
CALL_BYTES_MAX = 512 << 10
PAGE_CALLS = 500
PAGE_BYTES = 256 << 10
"""A page ends with the call that brings it to this size."""
PAGE_STEPS = 200
STEP_KEPT_S = 24 * 3600.0

type Dialect = Literal["postgresql", "sqlite"]


class DatabaseError(TenureError):
    """A member's request to the application's database has failed. It may be repeated."""


class Call(NamedTuple):
    """A row of the outbox. A restore can make its `number` occur again, but not its `id`."""

    number: int
    id: str
    recipient: str
    name: str
    shape: bytes
    data: bytes
    is_held: bool = False
    is_behind: bool = False
    """It is not held yet, but another call for its recipient is."""


class Exchange(NamedTuple):
    """One request of the reader. Unless the table has one of the two marks, it changes nothing.

    It stores `mark`, deletes the calls that were taken, holds others, and then reads a page.
    """

    earlier_mark: str
    mark: str
    taken_numbers: Sequence[int] = ()
    taken_ids: Sequence[str] = ()
    to_hold: Sequence[int] = ()
    resumed: Sequence[str] = ()
    """The page has up to `share` held calls of each of these recipients, and at least one if any
    of them has one. Those alternate with the calls that are not held."""
    share: int = 1


class Backlog(NamedTuple):
    """The calls that wait in the table."""

    calls: int = 0
    age_s: float = 0.0
    name: str = ""
    """The method of the oldest."""


class StepRow(NamedTuple):
    """A step's key, and the actor whose job has run it."""

    key: str
    type_name: str
    entity_id: bytes


class Tables(Protocol):
    """A member's connection to one cluster's tables. A request may raise `DatabaseError`."""

    def name_of(self, table: str) -> str:
        """Return the name of a table as SQL needs it."""

    async def create(self) -> None:
        """Create the tables unless they exist."""

    async def exchange(self, request: Exchange) -> list[Call] | None:
        """Return the next page, or None if the table has another mark. Creates missing tables.

        The transactions of its calls are durable by then, whatever their own settings.
        """

    async def held_recipients(self) -> list[str]:
        """Return the recipients that have held calls."""

    async def expire_steps(
        self, now: float, alive: Sequence[str], gone: Sequence[str]
    ) -> list[StepRow]:
        """Note which steps still have their jobs, and return the next ones that are due for that.

        Both kinds are due again after `STEP_KEPT_S`, and those that are gone are deleted then.
        """

    async def backlog(self) -> Backlog | None:
        """Return None if there is no table. This and `samples` create and change nothing."""

    async def samples(self) -> list[Call]:
        """Return one waiting call of each method and shape, up to `PAGE_CALLS`."""

    async def close(self) -> None:
        """Close the connection."""


def schema_of(cluster: str) -> str:
    """Return the name of a cluster's schema, which is safe between double quotes."""
    is_plain = re.fullmatch(r"[A-Za-z0-9_.-]{1,56}", cluster)
    return f"tenure_{cluster if is_plain else hashlib.sha256(cluster.encode()).hexdigest()[:32]}"


def table_name(dialect: Dialect, cluster: str, table: str) -> str:
    """Return a quoted name. SQLite has no schemas, so there the cluster is part of the name."""
    schema = schema_of(cluster)
    return f'"{schema}".tenure_{table}' if dialect == "postgresql" else f'"{schema}_{table}"'
