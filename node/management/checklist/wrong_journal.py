"""Apply the rules by which a starting member refuses a journal, or warns about it."""

import asyncio
import contextlib
import random

from gossip.agreement import COPY_ADVICE
from lease import LeaseUnavailableError, postgresql_tables
from lease.connections.postgresql_dsn import parse_dsn
from lease.urls import from_url, store_kind
from node.client.api import Client
from node.client.protocol import OTHER_DATABASE
from node.control.leases.store_names import is_postgresql
from node.errors import ConnectError, SettingsError
from node.journal.errors import JournalNotFoundError
from node.journal.store import Journal
from node.management.checklist import postgresql, sqlite
from node.management.checklist.rules import TIMEOUT_S, Finding
from node.persistence.hosting import deployment, last_journal
from node.persistence.hosting.catalog import Catalog
from node.persistence.hosting.last_journal import LastJournal
from node.persistence.hosting.survey import Survey, changed_journal, survey
from node.settings.model import Settings

ASK_MEMBERS_S = 5.0


async def why_wrong(journal: Journal, settings: Settings) -> Finding | None:
    """Return None if nothing speaks against a read-only journal. Raises what that raises."""
    cluster, found = settings.cluster_name, None
    may_be_copy = False
    catalog = Catalog(journal, cluster, random.Random())
    store = deployment.store_name(settings.lease_identity(), journal.location)
    try:
        async with asyncio.timeout(TIMEOUT_S):
            binding = await deployment.read(catalog)
            databases = "" if binding.admits(store) else await _databases(journal, settings)
            if why := deployment.refusal(binding, store, catalog, databases):
                return Finding("failed", why)
            found = await survey(journal, cluster)
            may_be_copy = binding.fingerprint not in ("", await journal._fingerprint())
    except JournalNotFoundError:
        pass
    if settings.state_dir is not None:
        last = last_journal.in_state_dir(settings.state_dir, cluster)
        if why := _why_changed(journal, cluster, found, last):
            return Finding("failed", why)
    if settings.lease is not None and settings.lease_identity() != journal.location:
        try:
            last = await _in_lease_store(settings.lease, cluster)
        except Exception:  # noqa: BLE001 - `lease-store` reports it, whatever its driver has raised
            return Finding("skipped", "the lease store does not tell which journal was last used")
        if why := _why_changed(journal, cluster, found, last):
            return Finding("failed", why)
    if found is not None and found.is_empty and found.elsewhere:  # it may be another application's
        return Finding("skipped", found.why_misnamed(min(found.elsewhere)))
    return await _judge_copy(settings) if may_be_copy else None


async def awaited_ids(journal: Journal, settings: Settings) -> list[str]:
    """Return the remembered ids for which a member with these settings refuses the journal.

    Other state directories and running members may know more. Raises what the journal raises.
    """
    cluster, found, remembered = settings.cluster_name, None, []
    with contextlib.suppress(JournalNotFoundError):
        found = await survey(journal, cluster)
    if settings.state_dir is not None:
        remembered.append(last_journal.in_state_dir(settings.state_dir, cluster))
    if settings.lease is not None and settings.lease_identity() != journal.location:
        with contextlib.suppress(Exception):  # each driver has errors of its own
            remembered.append(await _in_lease_store(settings.lease, cluster))
    refused = (last for last in remembered if last and _why_changed(journal, cluster, found, last))
    return sorted({last.identity for last in refused})


async def _judge_copy(settings: Settings) -> Finding:
    """Hosts keep the stored fingerprint up to date, so only running members prove a copy."""
    if await _is_store_refused(settings):
        return Finding(
            "failed",
            f"the running members use another database, of which this is a copy: correct the URL. "
            f"{COPY_ADVICE}",
        )
    return Finding(
        "skipped",
        "it is a copy, or no member has used it since its server started; members that run on "
        "another database will refuse it",
    )


async def _is_store_refused(settings: Settings) -> bool:
    if settings.discovery != "lease" or not settings.lease or not await has_tables(settings.lease):
        return False
    try:
        async with Client(
            store=settings.lease,
            cluster_name=settings.cluster_name,
            cluster_key=settings.cluster_key,
            keys=settings.keys,
            connect_timeout_s=ASK_MEMBERS_S,
        ):
            return False
    except (ConnectError, SettingsError) as error:
        return OTHER_DATABASE in str(error)


async def _databases(journal: Journal, settings: Settings) -> str:
    if settings.lease is None or not is_postgresql(settings.lease_identity()):
        return ""
    store = from_url(settings.lease)
    try:
        return deployment.databases_of(await store._fingerprint(), await journal._fingerprint())
    except LeaseUnavailableError:  # `lease-store` reports it
        return ""
    finally:
        await store.close()


def _why_changed(
    journal: Journal, cluster: str, found: Survey | None, last: LastJournal | None
) -> str:
    if found is not None:
        return found.why_changed(last)
    if last is None:
        return ""
    return changed_journal(cluster, last, f"there is none at {journal.location}")


async def _in_lease_store(url: str, cluster: str) -> LastJournal | None:
    async with asyncio.timeout(TIMEOUT_S):
        if not await has_tables(url):
            return None
        store = from_url(url)
        try:
            return await last_journal.in_lease_store(store, cluster)
        finally:
            await store.close()


async def has_tables(url: str) -> bool:
    """A read would create them."""
    match store_kind(url.partition(":")[0]):
        case "postgresql":
            return await postgresql.has_tables(parse_dsn(url), postgresql_tables.LEASES_ONLY)
        case "sqlite":
            return await asyncio.to_thread(sqlite.has_leases, url)
    return True
