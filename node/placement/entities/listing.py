"""`ids()`: page through the stored entities of a type, without starting them.

A request goes to the type's own path, so members and clients send it alike.
"""

import asyncio
from collections.abc import AsyncIterator
from typing import Any, NoReturn

from node.actors.ref import ActorRef
from node.errors import AskTimeoutError, DeadActorError, UnhandledMessageError
from node.journal.errors import JournalError, JournalUnavailableError
from node.serialization.messages import message
from node.serialization.registry import Ask
from node.settings.model import is_unicode

TIMEOUT_S = 30.0
ATTEMPT_S = 12.0  # longer than a request to the journal
RETRY_S = 0.2


@message("tenure.sharding.id-page")
class IdPage:
    """Ids, and where to continue unless they are the last. With a `problem` there are none."""

    ids: tuple[str, ...] = ()
    after: bytes | None = None
    problem: str = ""
    is_final: bool = False  # a repeat would meet the same problem


@message("tenure.sharding.list-ids")
class ListIds(Ask[IdPage]):
    """Asks for the ids that follow `after`."""

    after: bytes


def not_a_collection[C: type](handle: C) -> C:
    """Make `in` and loops explain themselves. Python would look up the ids 0, 1 and so on.

    Type checkers do not see these methods, so they still reject both.
    """

    def contains(entities: object, _id: object) -> NoReturn:
        raise TypeError(
            f"`in` does not work on {entities!r}, because every id can be called, and only the "
            "cluster knows which have state: call a @query that returns self.exists, or list the "
            "stored ids with .ids()"
        )

    def iterate(entities: object) -> NoReturn:
        raise TypeError(
            f"{entities!r} is not iterable, because every id can be called: loop over .ids(), "
            "which lists those that have stored state"
        )

    methods = {"__contains__": contains, "__iter__": iterate, "__aiter__": iterate}
    for name, method in methods.items():
        setattr(handle, name, method)
    return handle


async def stored_ids(region: ActorRef[Any], after: str, timeout_s: float) -> AsyncIterator[str]:
    """Yield the ids of the type at the path of `region`; see `Entities.ids`."""
    cursor: bytes | None = first_cursor(after)
    while cursor is not None:
        page = await next_page(region, cursor, timeout_s)
        cursor = page.after
        for entity_id in page.ids:
            yield entity_id


def first_cursor(after: str) -> bytes:
    """Validate the `after` of `ids`, and return its stored form."""
    if not (isinstance(after, str) and len(after) <= 256 and is_unicode(after)):
        raise ValueError(f"invalid after={after!r:.80}: expected an entity id, or '' for all")
    return after.encode()


async def next_page(region: ActorRef[Any], after: bytes, timeout_s: float) -> IdPage:
    """Ask for one page, through failovers and outages of up to `timeout_s`."""
    if not (isinstance(timeout_s, int | float) and timeout_s > 0):
        raise ValueError(f"invalid timeout_s={timeout_s!r}: expected positive seconds")
    clock = asyncio.get_running_loop().time
    until, what = clock() + timeout_s, f"cannot list the ids of {region.path.split('/')[2]!r}"
    while True:
        try:
            page = await region.ask(ListIds(after), min(max(until - clock(), RETRY_S), ATTEMPT_S))
        except (AskTimeoutError, DeadActorError, UnhandledMessageError) as error:
            page = IdPage(problem=str(error))
        if not page.problem:
            return page
        if page.is_final:
            raise JournalError(f"{what}: {page.problem}")
        if clock() + RETRY_S >= until:
            raise JournalUnavailableError(f"{what} within {timeout_s:g} s: {page.problem}")
        await asyncio.sleep(RETRY_S)
