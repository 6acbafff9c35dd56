"""A schedule in the form that the member's name gives, as in `a-new-declared-charge-0-7`.

Each committed run is in its actor's state. Release 0.14 can import this unless the form is
"declared".
"""

import os
import time

from node import Entity, Singleton, command, query

PERIOD_S = int(os.environ.get("PERIOD_S", "10"))
_, _, FORM, METHOD, TIME, _ = os.environ.get("MEMBER", "a-new-none-charge-0-0").split("-")
CRON = f"{TIME}/{PERIOD_S} * * * * *"
Runs = list[tuple[float, float, str]]  # `due_at`, when it ran, and the member's name


def fee(self) -> None:
    self.state.append((self.reminders.due_at.timestamp(), time.time(), os.environ["MEMBER"]))


class Common:
    def pre_start(self) -> None:
        if self.exists or isinstance(self, Singleton):
            self.set_fee()

    @command
    def begin(self) -> None:
        self.set_fee()

    def set_fee(self) -> None:
        if FORM == "pre_start":
            self.reminders.cron("fee", CRON, getattr(self, METHOD).message())

    @query
    def runs(self) -> Runs:
        return self.state


_timing = {"cron": CRON} if FORM == "declared" else {}
Fees = type("Fees", (Common,), {METHOD: command(internal=True, **_timing)(fee)})


class Rental(Fees, Entity[Runs], name="compat-declared", shard_count=4):
    pass


class Office(Fees, Singleton[Runs], name="compat-declared-office"):
    pass


def setup(system):
    system.host(Rental, idle_s=1)
    system.host(Office)
