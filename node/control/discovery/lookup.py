"""Read the addresses of a cluster's members from its lease store, without joining it."""

from lease.store import LeaseStore
from lease.urls import from_url
from node.control.discovery.record import decode, record_name


async def recorded_members(store: str | LeaseStore, cluster_name: str) -> tuple[str, ...]:
    """Return the advertised `host:port` of some members, the best seed first.

    The result is empty if no cluster is recorded, and may name members that have crashed. The
    record is not written. A store given as a URL is opened and closed by this call.

    Raises:
        ValueError: The URL is invalid.
        LeaseUnavailableError: The store did not reply.
    """
    opened = from_url(store) if isinstance(store, str) else store
    if opened is not store:
        opened._use_for_lookup()
    try:
        record = decode(await opened.read(record_name(cluster_name)))
    finally:
        if opened is not store:
            await opened.close()
    return () if record is None else record.members
