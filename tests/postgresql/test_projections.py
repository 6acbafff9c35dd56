"""A projection's positions in PostgreSQL, directly and through PgBouncer."""

import asyncio

import pytest

from tests.node.services.projections import views
from tests.node.services.projections.contract import ONE, PAGE, START, StoreContract
from tests.support.waiting import until

pytestmark = pytest.mark.postgresql


class TestDirect(StoreContract):
    async def test_the_server_ends_the_transaction_of_a_paused_host(self, connect, positions):
        is_inside = asyncio.Event()

        async def pauses(database):
            is_inside.set()
            await until(database.is_closed)  # the server frees the locks before it hangs up

        paused = connect(timeout_s=4).replace(START, ONE, views.Flawed(pauses), [PAGE])
        task = asyncio.create_task(paused)
        await asyncio.wait(
            [task, asyncio.create_task(is_inside.wait())], return_when="FIRST_COMPLETED"
        )
        assert await positions.replace(START, ONE, views.add, [PAGE])
        with pytest.raises(Exception, match="clos"):
            await task
        assert await self.total(positions) == 5


class TestPooled(StoreContract):
    @pytest.fixture
    def url(self, pooled_url):
        return pooled_url
