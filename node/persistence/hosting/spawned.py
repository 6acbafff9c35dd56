"""Keep actors with a `persistence_id` off a journal that is, or may be, a wrong one.

Singletons and entities are handed over in that case. A spawned actor has no other place to run.

On a member, it starts only once `SameDatabase` has made that a host. But a member that hosts no
persistent type may have a journal of its own, so it compares databases only while `is_shared`.
"""

from __future__ import annotations

import asyncio
import contextlib
import logging
import math
from typing import TYPE_CHECKING

from gossip.membership import MembershipView, Status
from node.journal.store import Name
from node.persistence.hosting.agreement import PROPOSED, cluster_identity
from node.storage.errors import RecoveryError

if TYPE_CHECKING:
    from node.persistence.instance.executor import PersistentExecutor

LABEL = "spawned journal:"
"""With its journal's id, the label of a member that has such actors."""
MAILBOX_POLL_S = 0.01
SETUP_WARNING_S = 5.0
_WAITS_FOR_SETUP = (
    "an actor with a persistence_id starts only after the setup; if the setup waits for it, "
    "send it a message first"
)

logger = logging.getLogger(__name__)


def is_shared(view: MembershipView, identity: str) -> bool:
    """Return whether the journal with this id is the cluster's, or else the only one shown."""
    if (agreed := cluster_identity(view)) is not None:
        return agreed == identity
    labels = (label for m in view.members if m.status < Status.DOWN for label in m.types)
    shown = {label for label in labels if label.startswith((LABEL, PROPOSED))}
    return shown <= {LABEL + identity, PROPOSED + identity}


class SpawnedActors:
    """`executors` has the actors by stream, and `barred` says why they may not run."""

    def __init__(self, *, is_compared: bool) -> None:
        self.executors: dict[Name, PersistentExecutor] = {}
        self.barred = ""
        self._is_compared = is_compared
        self._is_final = False
        self._updated = asyncio.Event()

    @property
    def may_start(self) -> bool:
        """Whether `admit` would return at once for every actor."""
        return self._is_compared and not self.barred

    def update(self, barred: str, *, is_final: bool, is_compared: bool) -> None:
        """End the claims of running actors if `barred`, so that each has to be admitted again."""
        is_new = bool(barred) and not self.barred
        self.barred = barred
        self._is_final = is_final
        self._is_compared |= is_compared
        if is_new:
            for executor in list(self.executors.values()):
                executor.writer.give_up(barred)
                executor.wake()
        self._updated.set()
        self._updated.clear()

    async def admit(self, stream: Name) -> None:
        """Wait until a spawned actor may start. Raises `RecoveryError` if only a restart helps."""
        warn_at = (loop := asyncio.get_running_loop()).time() + SETUP_WARNING_S
        while not self.may_start and (executor := self.executors.get(stream)):
            if self._is_final:
                raise RecoveryError(stream, None, self.barred)
            is_in_setup = not self.barred and executor.persistence.is_in_setup
            if is_in_setup and executor.cell.mailbox:
                return  # the member joins only after its setup, which may wait for this message
            if is_in_setup and loop.time() >= warn_at:
                warn_at = math.inf
                logger.warning(_WAITS_FOR_SETUP, extra={"path": executor.cell.path})
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(MAILBOX_POLL_S if is_in_setup else None):
                    await self._updated.wait()
