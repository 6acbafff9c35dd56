"""Tell a journal with an application's data from one on which members have merely been started."""

import contextlib

from node.journal.copying.tables import RowStore
from node.persistence.hosting import catalog
from node.services.projections.api import PREFIX as PROJECTION


async def has_actor_data(store: RowStore) -> bool:
    """Return whether an actor has committed anything. Call it in a transaction.

    The catalog does not count. Nor does a projection's own stream, which has only its position.
    """
    types = {row[0]: row[1:] async for chunk in store.rows("types") for row in chunk}
    projections = {
        (types[type_id][0], PROJECTION.encode() + reader)
        async for chunk in store.rows("readers")
        for type_id, reader, _ in chunk
        if type_id in types
    }
    ignored = {
        type_id
        for type_id, names in types.items()
        if names[1] == catalog.TYPE_NAME.encode() or names in projections
    }
    async with contextlib.aclosing(store.rows("streams")) as chunks:
        async for chunk in chunks:
            if any(version and type_id not in ignored for _, type_id, _, _, version, *_ in chunk):
                return True
    return False
