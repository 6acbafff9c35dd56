"""Decide whether this member's journal is the right one, and keep actors off it otherwise.

The journal must be the one that the cluster last used (`start_checks.py`) and that the other
members use (`agreement.py`). It must be in their database, not in a copy (`same_database.py`), and
admit this deployment (`deployment.py`). `JournalChoice` drives these checks.
"""

import asyncio
import contextlib
import logging
from collections.abc import Callable

from gossip.membership import MembershipView
from lease import LeaseStore
from node.journal.errors import JournalError, JournalReplacedError
from node.journal.store import Name
from node.persistence.hosting import deployment, spawned
from node.persistence.hosting.agreement import ID_MAX as IDENTITY_MAX
from node.persistence.hosting.agreement import JournalAgreement, cluster_identity
from node.persistence.hosting.catalog import Catalog
from node.persistence.hosting.database_watch import watch_database
from node.persistence.hosting.hosted_types import CHECK_EVERY_S, Membership
from node.persistence.hosting.same_database import Role, SameDatabase
from node.persistence.hosting.start_checks import StartChecks
from node.persistence.instance.executor import PersistentExecutor
from node.settings.model import Settings
from node.storage.commits.client import JournalClient

logger = logging.getLogger(__name__)

AGREE_EVERY_S = 1.0


class JournalChoice:
    """The checks of one system. `membership` is None in a local system.

    `update_types` is called with `may_host()` whenever that may have changed.
    """

    def __init__(
        self,
        client: JournalClient,
        catalog: Catalog,
        settings: Settings,
        membership: Membership | None,
        lease_store: Callable[[], LeaseStore],
        update_types: Callable[[bool], None],
    ) -> None:
        self._client = client
        self._runtime = client.runtime
        self._catalog = catalog
        self._settings = settings
        self._membership = membership
        self._update_types = update_types
        is_private = membership is None or client.journal.location == "memory:"
        self._spawned = spawned.SpawnedActors(is_compared=is_private)
        self.start_checks = StartChecks(
            client,
            catalog.cluster,
            settings.state_dir,
            None if settings.lease is None else lease_store,
            self._spawned,
            self._exclude,
            is_member=membership is not None,
        )
        # Unless it is empty, this says why the journal does not admit this deployment.
        self.refusal = ""
        # Unless it is empty, this says why the member hosts no persistent type until it restarts.
        self._excluded = ""
        self._is_admitted = False
        self.is_agreeing = False
        self._agreement: JournalAgreement | None = None
        self._agreed = asyncio.Event()
        self._database = SameDatabase()
        self._has_fingerprint = False
        # This member has last advertised these labels for its journal and for that one's database.
        self._label = ""
        self._database_label = ""
        # `check_shared` has found that this member and the cluster use the journal with this id.
        self._verified = ""
        self._is_comparing = is_private  # for spawned actors
        # This is the id of the journal, once a member with spawned actors has read it.
        self._spawned_id = ""
        # It is false while the member hosts no persistent type, and others have another journal.
        self._is_shared = True

    @property
    def problem(self) -> str:
        """Why this is the wrong journal; empty unless that is known."""
        location = self._client.journal.location
        return self._excluded or self.refusal or self._database.problem(location)

    @property
    def knows_journal(self) -> bool:
        """Whether a member that offers a type has read the journal's id and admission."""
        return self._agreement is not None

    def start_agreeing(self) -> None:
        """Begin to agree with the other members. Call it once, for the first offered type."""
        self.is_agreeing = True
        self._client.start(self._agree)

    def add_spawned(self, executor: PersistentExecutor) -> None:
        """Keep an actor with a `persistence_id` off the journal while that may be a wrong one."""
        self._spawned.executors[executor.name] = executor
        self.start_checks.note_type(executor.name.type_name)
        if not self._is_comparing:
            self._is_comparing = True
            self._client.start(self._compare_for_spawned)

    def remove_spawned(self, name: Name) -> None:
        """Undo `add_spawned`, if that was called for this stream."""
        self._spawned.executors.pop(name, None)

    async def check_shared(self) -> None:
        """Raise `JournalError` unless this member's journal is the one that the cluster uses."""
        if not self.problem:
            await self.start_checks.wait_for_attempt()
        if self.problem:
            raise JournalError(self.problem)
        view = self._membership.view() if self._membership else None
        shared = None if view is None else cluster_identity(view)
        if shared is None or shared == self._verified:
            return
        own = (await self._client.journal.identity())[:IDENTITY_MAX]
        if own != shared:
            raise JournalError(
                f"the cluster uses the journal with id {shared}, and this member's has id {own} "
                f"({self._client.journal.location}); start it with the same --journal as the others"
            )
        self._verified = own

    def apply(self) -> None:
        """Start or stop the hosted types and the spawned actors, as the choice now allows."""
        self._update_types(self.may_host())
        is_host = self._has_fingerprint and self._database.role is Role.HOST
        is_compared = is_host or not self._is_shared
        self._spawned.update(self.problem, is_final=bool(self._excluded), is_compared=is_compared)

    def may_host(self) -> bool:
        """Return whether the journal is known to be the cluster's, and admits this member."""
        return self._is_admitted and not self._excluded and self._database.role is Role.HOST

    def give_up(self, why: str, error: JournalError) -> None:
        """Host nothing until a restart, because a request has found the journal unusable."""
        if isinstance(error, JournalReplacedError) and self._agreement is not None:
            why = f"{why}. {deployment.replacement_steps(self._agreement.identity)}"
        self._exclude(why)

    def stop_following(self) -> None:
        """Neither read nor change the membership from now on, because the system ends."""
        self._membership = None

    async def _agree(self) -> None:
        """Agree on the journal with the other members, and then follow whom the journal admits."""
        client = self._client
        catalog = self._catalog
        store = await client.insist("store name", self._store_name)
        if not await self.start_checks.wait():
            return
        identity = await client.insist("identity", client.journal.identity)
        await self._watch_database()
        found = await self._read_admission(store)
        self._agreement = JournalAgreement(identity, found.replaces)
        self._follow_views()
        while not (self._agreed.is_set() or self._excluded):
            self._update()
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(AGREE_EVERY_S):
                    await self._agreed.wait()
            if self.refusal:
                # This member starts no cluster until the journal is adopted.
                await self._read_admission(store)
        # The application's setup has run by now.
        if self._membership is not None:
            self._membership.host_limits()
        while not self._excluded:
            found = await client.insist("admission", lambda: self._enter(store))
            self._is_admitted = found.admits(store)
            self._refuse(deployment.refusal(found, store, catalog))
            if self.may_host():  # only then is it certain that the journal is the cluster's
                self.start_checks.remember()
            await asyncio.sleep(CHECK_EVERY_S)

    async def _compare_for_spawned(self) -> None:
        """Compare databases without `_agree`, which would bind the journal to this deployment."""
        if not await self.start_checks.wait():
            return
        identity = await self._client.insist("identity", self._client.journal.identity)
        await self._watch_database()
        self._spawned_id = identity[:IDENTITY_MAX]
        if self._membership is not None and self._database.own.value and not self.is_agreeing:
            self._membership.advertise(spawned.LABEL + self._spawned_id, "spawned actors")
            self._follow_views()
        self._update()
        while not (self._spawned.may_start or self.is_agreeing or self._excluded):
            await asyncio.sleep(AGREE_EVERY_S)
            self._update()

    def _follow_views(self) -> None:
        loop = self._runtime.loop
        self._runtime.events.subscribe(MembershipView, lambda _: loop.call_soon(self._update))

    async def _store_name(self) -> str:
        """This can fail for a while, because it reads the lease store's credential files."""
        return deployment.store_name(self._settings.lease_identity(), self._client.journal.location)

    async def _watch_database(self) -> None:
        client = self._client
        journal = self._client.journal
        fingerprint = await client.insist("fingerprint", journal._fingerprint)
        if self._has_fingerprint:  # both spawned actors and hosted types need it
            return
        self._has_fingerprint = True
        has_downing = self._settings.strategy() is not None
        self._database = SameDatabase(fingerprint, has_downing=has_downing)
        cluster = self._catalog.cluster
        client.start(lambda: watch_database(self._database, journal, cluster, self._update))

    async def _databases(self) -> str:
        of_store = await self._membership.store_fingerprint() if self._membership else ""
        return deployment.databases_of(of_store, self._database.own.value)

    async def _read_admission(self, store: str) -> deployment.Binding:
        found = await self._client.insist("admission", lambda: deployment.read(self._catalog))
        databases = "" if found.admits(store) else await self._databases()
        self._refuse(deployment.refusal(found, store, self._catalog, databases))
        return found

    async def _enter(self, store: str) -> deployment.Binding:
        fingerprint = "" if self._database.differs_from else self._database.own.value
        return await deployment.enter(self._catalog, store, await self._databases(), fingerprint)

    def _refuse(self, why: str) -> None:
        refusal = why and f"this member hosts no persistent actors: {why}"
        if refusal and refusal != self.refusal:
            logger.error("this member cannot use its journal", extra={"why": refusal})
        elif self.refusal and not refusal:
            logger.info("the journal now admits this member")
        self.refusal = refusal
        self.apply()

    def _update(self) -> None:
        agreement = self._agreement
        membership = self._membership
        if membership is None:
            return
        if agreement is not None:
            self._update_agreement(agreement, membership)
        elif self._spawned_id and not self.is_agreeing and (view := membership.view()):
            self._is_shared = spawned.is_shared(view, self._spawned_id)
            if self._is_shared:
                self._database.update(view, self._runtime.clock(), has_id=True)
            else:
                self._database.ignore_peers()
        else:
            self.apply()
            return
        label = self._database.label if self._is_shared and not self._excluded else ""
        if label != self._database_label:
            self._database_label = label
            membership.advertise(label, "the journal's database")
        self.apply()

    def _update_agreement(self, agreement: JournalAgreement, membership: Membership) -> None:
        self._is_shared = True
        view = membership.view()
        if view is not None:
            now = self._runtime.clock()
            agreement.update(view, now)
            self._database.update(view, now, has_id=agreement.is_established)
        if agreement.conflict:
            why = (
                f"{agreement.conflict} ({self._client.journal.location}); start all members with "
                f"the same --journal, which must be PostgreSQL if they are on several hosts"
            )
            if agreement.is_abandoned:
                why += f". {deployment.replacement_steps(agreement.identity)}"
            self._exclude(why)
        if agreement.label != self._label:
            self._label = agreement.label
            membership.advertise(self._label)
        if agreement.is_established:
            self._agreed.set()

    def _exclude(self, why: str) -> None:
        if self._excluded:
            return
        self._excluded = f"this member hosts no persistent actors until it is restarted: {why}"
        logger.error("this member cannot use its journal", extra={"why": self._excluded})
        self.apply()
        if self._agreement is not None:
            self._agreement.withdraw()
            self._runtime.loop.call_soon(self._update)
