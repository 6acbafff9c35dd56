"""Two versions of one singleton. Only that with `PARAMETERS=new` has `dry_run` and `fee`.

`python -m tests.compat.parameters_app ADDRESS` makes a dry run, and prints the balance.
"""

import os
from dataclasses import dataclass

from node import Singleton, command, query

IS_NEW = os.environ.get("PARAMETERS", "new") == "new"


@dataclass
class Order:
    cents: int
    if IS_NEW:
        fee: int = 0


class Till(Singleton[int], name="parameters-till", role="till"):
    if IS_NEW:

        @command
        def take(self, order: Order, dry_run: bool = False, note: str = "") -> int:
            self.state -= 0 if dry_run else order.cents + order.fee
            return self.state

        @query(from_memory=True)
        def balance(self, scale: int = 1) -> int:
            return self.state * scale

        @command
        def close(self, day: str) -> str:
            return day
    else:

        @command(former={"note": None})
        def take(self, order: Order) -> int:
            self.state -= order.cents
            return self.state

        @query(from_memory=True)
        def balance(self) -> int:
            return self.state

        @command(key="day")
        def close(self, day: str) -> str:
            return day
