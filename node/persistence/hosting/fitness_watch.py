"""Drive a member's `Fitness`. It makes test commits only while some member has a problem."""

import asyncio
import logging
from collections.abc import Callable

from gossip.membership import MembershipView
from node.actors.supervision import describe
from node.journal.errors import JournalError
from node.journal.store import REQUEST_TIMEOUT_S, Commit, Name, Outcome
from node.persistence.hosting.catalog import TYPE_NAME
from node.persistence.hosting.fitness import Fitness
from node.persistence.hosting.hosted_types import Membership
from node.storage.commits.client import JournalClient

logger = logging.getLogger(__name__)

TICK_S, CALM_TICK_S = 0.25, 0.5
STREAMS = 16  # members share them, so that restarts add none


class FitnessWatch:
    """`changed` is called when the result of `Fitness.declines` may have changed."""

    def __init__(
        self, client: JournalClient, cluster: str, uid: int, changed: Callable[[], None]
    ) -> None:
        self.fitness = Fitness(uid)
        self._client = client
        self._stream = Name(cluster, TYPE_NAME, b"test/%d" % (uid % STREAMS))
        self._changed = changed
        self._clock = client.runtime.gate.clock
        self._error = ""
        self._is_testing = False
        self._view: MembershipView | None = None
        self._requests: set[object] = set()  # in flight at the last tick
        self._published = ("", False, False)

    def explain(self) -> str:
        """Describe why this member is unfit."""
        if not self.fitness.is_failing:
            return (
                "this member can commit again, and leaves its persistent actors to the others "
                f"until that has lasted {self.fitness.recovery_s:g} s"
            )
        why = self._error or f"the journal {self._client.journal.location} does not reply"
        return (
            "this member leaves its persistent actors to others, which could commit while it "
            f"could not; check its CPU, route and credentials: {why}"
        )

    async def run(self, membership: Membership, is_admitted: Callable[[], bool]) -> None:
        """Watch until cancelled. Only a member that the journal admits may write to it."""
        fitness = self.fitness
        while True:
            await asyncio.sleep(TICK_S if fitness.wants_test else CALM_TICK_S)
            if (view := membership.view()) is None or not is_admitted():
                continue
            if view is not self._view:
                self._view = view
                fitness.view_changed(view)
            is_suspect = self._has_trouble() and len(view.members) > 1
            if (is_suspect or fitness.wants_test) and not self._is_testing:
                self._is_testing = True
                fitness.test_began(self._clock())
                self._client.start(self._test)
            fitness.tick(self._clock())
            self._publish(membership)

    def _has_trouble(self) -> bool:
        """Return whether a request is failing, or has been in flight since the last call."""
        before, self._requests = self._requests, set(self._client.in_flight)
        return bool(self._client.problem or before & self._requests)

    async def _test(self) -> None:
        try:
            async with asyncio.timeout(REQUEST_TIMEOUT_S):
                if await self._commit():
                    self._error = ""
                    self.fitness.test_succeeded(self._clock())
        except TimeoutError:
            self._error = ""
        except Exception as error:  # noqa: BLE001 - a custom journal may raise anything
            self._error = str(error) if isinstance(error, JournalError) else describe(error)
            self.fitness.test_refused(self._clock())
        finally:
            self._is_testing = False

    async def _commit(self) -> bool:
        """Bypass the batches, so that a stream that would fail on any member does not count."""
        client = self._client
        (head,) = await client.journal.claim([self._stream])
        if head is None:
            return False
        if "append" in client.in_flight.values() and not (client.problem or self._error):
            return True  # a large batch may occupy the connection, and is no faster elsewhere
        commit = Commit(head.id, head.epoch, head.version, head.seq)
        return await client.journal.append([commit]) != [Outcome.BUSY]  # a peer may fence it

    def _publish(self, membership: Membership) -> None:
        fitness, was_unfit = self.fitness, self._published[-1]
        state = fitness.label, fitness.is_alone, fitness.is_unfit
        if state == self._published:
            return
        if fitness.is_unfit and not was_unfit:
            logger.error("this member cannot commit, but others can", extra={"why": self.explain()})
        elif was_unfit and not fitness.is_unfit:
            logger.info("this member hosts persistent actors again")
        self._published = state
        membership.advertise(fitness.label, "test commits")
        self._changed()
