"""What a projection reports, registers and reads never gets ahead of its stored position."""

import asyncio

from node.services.projections.source import Source
from tests.node.services.projections import views
from tests.scenarios.persistence.banks import Bank, erase


def test_retention_waits_for_a_rebuild_from_the_moment_that_it_is_accepted():
    handler = views.Flawed()
    with Bank(handler=handler).until_all_up() as bank:
        bank.deposit("1", 1)
        for _ in range(100):
            if bank.readers().get("totals"):
                break
            bank.run_for(s=0.1)
        assert bank.readers()["totals"] > 0
        handler.flaws = [views.hangs]
        bank.run(bank.handles["a"].rebuild())
        assert bank.readers() == {"totals": 0}


def test_the_lag_is_at_least_the_age_of_the_oldest_entry_that_is_not_stored():
    async def slowly(page, database):
        await views.add(page, database)
        await asyncio.sleep(1.0)

    with Bank(handler=slowly).until_all_up() as bank:
        assert bank.totals() == {}
        committed_at = []
        for _ in range(12):
            bank.deposit("1", 1)
            committed_at.append(bank.now)
            bank.run_for(s=0.3)
            oldest = committed_at[bank.stored().get("1", 0)]
            assert bank.status().lag_s >= bank.now - oldest - 0.001
        assert bank.totals() == {"1": 12}


def test_a_page_depends_only_on_its_position_and_not_on_earlier_reads():
    """A restored store moves the position back while a run of erasures is being read."""

    def source():
        return Source(bank.system("a").runtime.persistence(), "account", skip_deleted=False)

    with Bank().until_all_up() as bank:
        for number in range(6):
            bank.deposit(str(number), 1)
            erase(bank, str(number))
        items, used = bank.run(source().read(0, 100)).items, source()
        positions = [0, *(item.position for item in items)]
        for at in (2, 3, 0, 4, 1, 1, 5):
            assert bank.run(used.read(positions[at], 1)).items == [items[at]]
