"""PostgreSQL deletes the receipts of dated keys."""

import pytest

from node.journal.postgresql import PostgresJournal
from tests.node.journal.support import check_expiry_by_digest

pytestmark = pytest.mark.postgresql


async def test_receipts_expire_by_digest_within_a_period(url, open_store):
    await check_expiry_by_digest(open_store(url, PostgresJournal))
