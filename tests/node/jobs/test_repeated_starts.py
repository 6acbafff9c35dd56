"""A second `start` under a key changes nothing only if its times are the same, zone and all."""

import asyncio
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta, timezone
from zoneinfo import ZoneInfo

import pytest

from node import ActorFailedError, Entity, Run, command, job
from tests.node.methods.hosted import hosted

SUMMER = datetime(2027, 10, 31, 2, 30, tzinfo=ZoneInfo("Europe/Berlin"))
NOON, PARIS = SUMMER.replace(hour=12), ZoneInfo("Europe/Paris")


@dataclass
class Plan:
    times: dict[str, list[datetime]]


class Alarm(Entity[None], name="starts.alarm"):
    @command
    def set(self, plan: Plan) -> None:
        self.ring.start("ring", plan)

    @job
    async def ring(self, run: Run, plan: Plan) -> None:
        await asyncio.Future()


@pytest.mark.parametrize(
    ("first", "second"),
    [
        ([SUMMER], [SUMMER.replace(fold=1)]),
        ([NOON], [NOON.astimezone(PARIS)]),
        ([NOON], [NOON.astimezone(UTC)]),
        ([NOON.astimezone(UTC)], [NOON.astimezone(timezone(timedelta(hours=5)))]),
        ([NOON, NOON.astimezone(PARIS)], [NOON.astimezone(PARIS), NOON]),
    ],
    ids=["fold", "zone", "no zone", "offset", "swapped"],
)
def test_a_start_with_another_zone_or_fold_is_refused(first, second):
    """Covers I-1804."""
    with hosted(Alarm) as host:
        host.run(host.proxy.set(Plan({"a": first, "b": [NOON]})))
        host.run(host.proxy.set(Plan({"b": [NOON.replace(fold=1)], "a": first})))
        with pytest.raises(ActorFailedError, match="another request"):
            host.run(host.proxy.set(Plan({"a": second, "b": [NOON]})))
