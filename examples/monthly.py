"""A membership that renews on the day of its sign-up, or on the last day of a shorter month.

No cron expression says that, so each run sets the next. Each month has its own job, so a failed
payment does not affect the schedule.
"""

from calendar import monthrange
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from node import Entity, Run, command, job


class Membership(Entity[None], name="membership"):
    @command
    def join(self, zone: str) -> None:
        now = self.context.wall_time().astimezone(ZoneInfo(zone))
        self.plan_next(now, now.day, zone)

    @command(internal=True)
    def renew(self, day: int, zone: str) -> None:
        due = self.reminders.due_at
        invoice = f"{self.context.entity_id}/{due:%Y-%m}"
        self.collect.start(invoice, invoice)
        self.plan_next(due, day, zone)

    def plan_next(self, after: datetime, day: int, zone: str) -> None:
        month = after.replace(day=1) + timedelta(days=31)
        last_day = monthrange(month.year, month.month)[1]
        when = datetime(month.year, month.month, min(day, last_day), 9, tzinfo=ZoneInfo(zone))
        self.reminders.at("renew", when, self.renew.message(day, zone))

    @job(attempts=20)
    async def collect(self, run: Run, invoice: str) -> None:
        print("charging", invoice)  # call your payment service, with `invoice` as the key
