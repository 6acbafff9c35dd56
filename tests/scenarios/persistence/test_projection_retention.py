"""Retention keeps every event that a projection has not stored."""

from tests.node.services.projections import views
from tests.scenarios.persistence.banks import Bank, Forgetting


def test_retention_keeps_the_page_of_a_handler_that_keeps_failing():
    handler = views.Flawed(*[views.raises] * 100)
    with Bank(actor=Forgetting, handler=handler).until_all_up() as bank:
        for _ in range(5):
            bank.deposit("1", 1)
        for _ in range(30):
            bank.run_for(s=1)
            bank.run(bank.journal.compact())
        handler.flaws.clear()
        assert bank.totals() == {"1": 5}
