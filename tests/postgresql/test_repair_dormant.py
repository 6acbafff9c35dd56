"""The search for the entities that a period has touched, on PostgreSQL."""

import msgpack
import pytest

from node.journal.conformance import NAME, claim_all, commit, names
from node.operations.states.touched import touched_since
from node.storage.formats.history import Record, key_at, mark

pytestmark = [pytest.mark.postgresql, pytest.mark.core]


async def test_only_an_old_record_that_leads_to_the_state_spares_an_entity(connect):
    journal = connect()
    assert (await touched_since(journal, *NAME[:2], None, 10))["ids"] == []
    large = msgpack.packb(Record(0, 1 << 60, 1, 1 << 60, "client", state=bytes(500_000)))
    unchanged = [{key_at(9): large, b"Uf": b"kind"}, {key_at(9): mark((1, -1)), key_at(1): b""}]
    listed = [
        {key_at(10): large, key_at(9): large},
        {key_at(9): mark((0, -1))},
        {key_at(9): b""},
        {b"Ux": large},
    ]
    heads = await claim_all(journal, names(6))
    pairs = zip(heads, unchanged + listed, strict=True)
    await journal.append([commit(head, b"state", values=values) for head, values in pairs])
    ids = sorted(head.name.entity_id.decode() for head in heads[2:])
    found = await touched_since(journal, *NAME[:2], None, 10)
    assert found == {"ids": ids, "unchanged": 2, "next": None}
