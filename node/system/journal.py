"""Open a system's journal when it is first needed, and close it at the end."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import TYPE_CHECKING

from node.control.environment.interface import Environment
from node.settings.model import Settings, refused_store

if TYPE_CHECKING:
    from lease import LeaseStore
    from node.actors.runtime import Runtime
    from node.journal.store import Journal
    from node.persistence.hosting.hosted_types import Membership
    from node.persistence.service import Persistence


@dataclass(eq=False, repr=False)
class LazyPersistence:
    """Creates the `Persistence` on the first call of `get`; until then `opened` is None.

    `_given` replaces the URL in the settings, and stays open at the end. `_owners` returns the
    system's runtime and, if it is a cluster member, its membership.
    """

    _settings: Settings
    _environment: Environment
    _given: Journal | None
    _owners: Callable[[], tuple[Runtime, Membership | None]]
    _lease_store: Callable[[], LeaseStore]
    opened: Persistence | None = None

    def get(self) -> Persistence:
        """Return the system's persistence."""
        if self.opened is None:
            from node.persistence.service import Persistence
            from node.services.feeds.host.stored_items import stored_items

            runtime, membership = self._owners()
            try:
                journal = self._given or self._environment.open_journal(self._settings.journal)
            except ValueError as error:
                raise refused_store(self._settings.journal, error, "journal") from error
            self.opened = Persistence(
                runtime,
                journal,
                self._settings,
                membership,
                stored_items,
                self._lease_store,
                self.url,
                self._environment.stand_in_database,
                is_simulated=not self._environment.is_real_time,
            )
        return self.opened

    @property
    def url(self) -> str | None:
        """The journal's URL, unless it was given as an object."""
        return self._settings.journal if self._given is None else None

    @property
    def problem(self) -> str:
        """Why persistent actors cannot make progress; empty if they can, or if there are none."""
        return "" if self.opened is None else self.opened.problem

    @property
    def refusal(self) -> str:
        """Why the journal belongs to another deployment; empty unless that is known."""
        return "" if self.opened is None else self.opened.journal_choice.refusal

    def actor_of(self, type_name: str) -> type | None:
        """See `Persistence.actor_of`."""
        return None if self.opened is None else self.opened.actor_of(type_name)

    async def close(self) -> None:
        """Stop the background work, and close a journal that was opened from a URL."""
        if self.opened is not None:
            await self.opened.close()
            if self._given is None:
                await self.opened.client.journal.close()
