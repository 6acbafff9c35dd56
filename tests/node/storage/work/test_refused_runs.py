"""A refused cron run is retried until the next one is due, and then skipped."""

from datetime import UTC, datetime

import pytest

from node import DomainError, Entity, command
from node.testkit import World

pytestmark = pytest.mark.core


class Payouts(Entity[None], name="refused-runs.payouts", shard_count=1):
    def __init__(self, _id, bank):
        self.state, self.bank = None, bank

    def pre_start(self) -> None:
        if self.bank.last_payout is not None:
            self.reminders.at("pay", self.bank.last_payout, self.pay.message())

    @command
    def begin(self, cron: str, is_async: bool) -> None:
        self.reminders.cron("pay", cron, (self.pay_later if is_async else self.pay).message())

    @command(internal=True)
    def pay(self) -> None:
        self.bank.pay(f"{self.reminders.due_at:%H:%M}")

    @command(internal=True)
    async def pay_later(self) -> None:
        await self.context.entities(Payouts)["bank"].transfer(f"{self.reminders.due_at:%H:%M}")

    @command
    def transfer(self, due: str) -> None:
        self.bank.pay(due)


class Bank(World):
    """Raises the error that `errors` has for a run. The time begins at 01:59."""

    def __init__(self, cron, errors, *, is_async=False):
        self.errors, self.paid = errors, []
        self.last_payout = None
        start = datetime(2030, 1, 1, 1, 59, tzinfo=UTC)
        super().__init__(1, "a", setup=self.host, wall_time=start)
        self.run(self.until_all_up().system().entities(Payouts)["a"].begin(cron, is_async))

    def host(self, system):
        system.host(Payouts, self)

    def pay(self, due):
        if due in self.errors:
            raise self.errors[due]("the bank is closed")
        self.paid.append(due)


@pytest.mark.parametrize("is_async", [False, True])
def test_a_refused_run_is_skipped_once_the_next_is_due(is_async, caplog):
    with Bank("*/3 * * * *", {"02:03": DomainError}, is_async=is_async) as world:
        world.skip(s=6.5 * 60)
        assert "is skipped" not in caplog.text
        world.skip(s=4 * 60)
        assert world.paid == ["02:00", "02:06", "02:09"]
        assert caplog.text.count("a schedule's run is skipped") == 1
        assert world.system().runtime.persistence().work()["failing"] == []


def test_a_refusal_after_downtime_skips_only_its_own_run():
    with Bank("*/3 * * * *", {"02:00": DomainError}) as world:
        world.leave("a")
        world.run_for(s=11 * 60)
        world.restart("a")
        world.until_all_up().skip(s=150)
        assert world.paid == ["02:03", "02:12"]


def test_a_skipped_run_gives_way_to_the_reminder_that_pre_start_has_put_in_its_place():
    with Bank("*/3 * * * *", {"02:00": DomainError}) as world:
        world.leave("a")
        world.run_for(s=5 * 60)
        world.last_payout = datetime(2030, 1, 1, 2, 7, tzinfo=UTC)
        world.restart("a")
        world.until_all_up().skip(s=6 * 60)
        assert world.paid == ["02:07"]


def test_a_refused_fee_is_charged_once_the_refusal_ends():
    with Bank("0 2 1 * *", {"02:00": DomainError}) as world:
        world.skip(s=300)
        world.errors.clear()
        world.skip(s=61)
        assert world.paid == ["02:00"]


def test_another_exception_keeps_its_run_beyond_the_next():
    with Bank("*/2 * * * *", {"02:00": ConnectionError}) as world:
        world.skip(s=330)
        world.errors.clear()
        world.skip(s=61)
        assert world.paid == ["02:00"]
