"""Store that a search has found no unreadable value of a type, so that a restart can omit it.

The result holds while only the same classes write. So having them is a duty (`seals.py`), and a
result counts only with the seal under which its search began. A starting member cannot place one,
because it may not know the other hosts yet. One host therefore repeats the search later.
"""

import functools
import hashlib
from collections.abc import Sequence
from dataclasses import dataclass

from gossip.membership import MembershipView, Status
from node.errors import MessageError
from node.persistence.hosting.catalog import Catalog
from node.persistence.hosting.event_samples import Samples
from node.persistence.hosting.seals import CLASSES, Seals, is_host
from node.storage.commits.client import JournalClient


@dataclass(slots=True, eq=False, repr=False)
class ValueSearch:
    """The search through all sources of one type. The first source's record has the seals."""

    _client: JournalClient
    _catalog: Catalog
    _seals: Seals
    _type_name: str
    _samples: Sequence[Samples]
    # This is empty if the type needs no search, or if its classes cannot be compared.
    _duty: str = ""
    # These say whether all hosts have the same classes, and whether this is the first of them.
    _circumstances: tuple[bool, bool] | None = None
    _is_searching: bool = False

    async def at_start(self) -> str:
        """Describe a stored value that this code cannot read; empty if there is none.

        The samples must have been checked. It waits for the journal, however long that takes.
        """
        self.withdraw()
        if not any(each.may_need_search for each in self._samples):
            return ""
        self._declare()
        if await self._client.insist(self._key, self._is_result_valid):
            return ""
        for each in self._samples:
            if why := await self._client.insist(self._key, each.search):
                return why
        return ""

    def withdraw(self) -> None:
        """Stop showing this member's classes."""
        self._seals.declare(self._type_name, self._duty, is_done=False)
        self._duty = ""

    def follow(self, view: MembershipView) -> None:
        """Keep the seal and the result current. Call it for each view while hosting the type."""
        if not self._duty:
            return
        hosts = [
            member.id
            for member in view.members
            if member.status is Status.UP and is_host(member, self._type_name)
        ]
        is_uniform = self._seals.is_done_by_all(self._type_name, self._duty)
        circumstances = is_uniform, hosts[:1] == [view.self_id]
        if circumstances != self._circumstances:
            self._circumstances = circumstances
            if not is_uniform:  # the other host may have come while the seal was being placed
                self._client.start(self._remove_seal)
            elif all(circumstances) and not self._is_searching:
                self._is_searching = True
                self._client.start(self._store_result)

    @property
    def _key(self) -> str:
        return f"searches/{self._samples[0].key}"

    def _declare(self) -> None:
        try:
            rules = repr([each.reading_rules() for each in self._samples])
        except MessageError:
            return
        self._duty = CLASSES + hashlib.sha256(rules.encode()).hexdigest()[:16]
        self._seals.declare(self._type_name, self._duty)

    async def _is_result_valid(self) -> bool:
        if any(each.has_unlisted for each in self._samples):  # no search has covered their kinds
            await self._catalog.update(self._key, lambda _: {})
        result = await self._catalog.read(self._key)
        seals = self._samples[0].seals
        return result.get("duty") == self._duty and not seals.isdisjoint(result["seal"].split())

    async def _remove_seal(self) -> None:
        remove = functools.partial(self._seals.remove, self._type_name, self._duty)
        await self._client.insist(f"seal of {self._key}", remove)

    async def _store_result(self) -> None:
        while await self._client.insist(self._key, self._search_under_seal):
            pass  # the seal may have been replaced meanwhile
        self._is_searching = False

    async def _search_under_seal(self) -> bool:
        """Return whether a new result was stored."""
        duty = self._duty
        seal = duty and await self._seals.current(self._type_name, duty)
        result = {"duty": duty, "seal": seal}
        if not seal or await self._catalog.read(self._key) == result:
            return False
        for each in self._samples:
            if await each.check() or await each.search():
                return False
        await self._catalog.update(self._key, lambda _: result)
        return True
