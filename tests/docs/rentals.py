"""A rental whose schedule is set with `self.reminders`, before and after a rename."""

SCHEDULED = """\
from node import Entity, command


class Rental(Entity[int], name="rental"):  # the state is the amount owed
    def pre_start(self) -> None:
        if self.exists:
            self.schedule_fee()

    @command
    def begin(self) -> None:
        self.schedule_fee()  # pre_start ran before this entity existed

    def schedule_fee(self) -> None:
        self.reminders.cron("fee", "0 2 * * *", self.charge.message())

    @command(internal=True)
    def charge(self) -> None:
        self.state += 100
"""

RENAMED = """\
from node import Entity, command


class Rental(Entity[int], name="rental"):
    def pre_start(self) -> None:
        if self.exists:
            self.schedule_rent()

    @command
    def begin(self) -> None:
        self.schedule_rent()

    def schedule_rent(self) -> None:
        if not self.reminders.is_active("fee"):
            self.reminders.cron("rent", "0 2 * * *", self.charge.message())

    @command(internal=True)
    def charge(self) -> None:
        self.state += 100
        self.reminders.cancel("fee")
        self.schedule_rent()
"""
