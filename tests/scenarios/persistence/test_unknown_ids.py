"""Calls to ids that never store anything leave no rows for good."""

import contextlib

import pytest

from node import ActorFailedError
from node.persistence.hosting import unused_streams
from tests.scenarios.persistence.customers import Shop, UnknownError

pytestmark = pytest.mark.slow
CALLS = ["pass", "raise UnknownError", "1 / 0", "self.state = 1; self.erase()", "self.report('')"]


def streams(shop):
    heads = shop.do(shop.journal.streams("tenure", "customers.customer"))
    return {head.name.entity_id.decode() for head in heads}


def test_their_streams_go_with_their_receipts(monkeypatch):
    monkeypatch.setattr(unused_streams, "PAGE", 2)
    with Shop(nodes="a b") as shop:
        known = {f"{number}" for number in range(12)}
        for each in sorted(known):
            shop.do(shop.customers[each].add(1))
            shop.do(shop.customers[f"crash {each}"].see())
        for code in CALLS:
            with contextlib.suppress(UnknownError, ActorFailedError):
                shop.do(shop.customers[code].run(code))
        shop.crash("a")
        shop.run_for(s=400)
        assert streams(shop) == known | set(CALLS)
        shop.skip(s=2 * 86_400)
        shop.run_for(s=400)
        assert streams(shop) == known


@pytest.mark.parametrize("is_running", [True, False])
@pytest.mark.parametrize("later_s", [0, 7200])
def test_that_is_not_taken_for_a_loss_of_the_journal(is_running, later_s):
    with Shop(idle_s=None if is_running else 1) as shop:
        shop.do(shop.ann.run("pass"))
        shop.do(shop.journal.expire_receipts(0))
        shop.run_for(s=100)
        assert bool(streams(shop)) == is_running
        shop.skip(s=later_s)
        shop.journal_faults("a").lost_requests = 1
        shop.run_for(s=100)
        assert shop.do(shop.ann.add(1)) == 1
        assert not shop.system("a").counters()["journal: went back"]
