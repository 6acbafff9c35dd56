"""Rewrites and the records of a projection, across an upgrade from the latest release and back."""

import os
import subprocess
import sys

import pytest

from tests.compat import release
from tests.support.waiting import PATIENCE_S

pytestmark = [pytest.mark.slow, pytest.mark.core]
PROGRAM = """
import asyncio, enum, sys
from dataclasses import dataclass, field
from decimal import Decimal
from node import ActorSystem, Entity, command, query

journal, migrations, paid, read = sys.argv[1:]

class Colour(enum.Enum):
    RED = "red"

@dataclass
class Details:
    cents: Decimal = Decimal(0)
    colours: list[Colour] = field(default_factory=list)

def double(old: Details) -> Details:
    return Details(2 * old.cents, old.colours)

class Order(Entity[Details], name="order", shard_count=1, upgrades=[double] * int(migrations)):
    @command
    def pay(self) -> None:
        self.state = Details(Decimal(1), [Colour.RED])

    @query
    def get(self) -> str:
        return f"{self.state.cents} {self.state.colours[0].value}"

async def main():
    async with ActorSystem(port=0, found=True, journal=journal) as system:
        orders, seen = system.host(Order), []
        view = system.cluster.projections.start(name="view", source=Order, handler=seen.extend)
        await view.caught_up(60)
        for each in paid:
            await orders[each].pay()
        states = [await orders[each].get() for each in read]
        await view.caught_up(60)
        print([entry.entity_id for entry in seen], states)

asyncio.run(main())
"""


def test_the_latest_release_reads_a_rewrite_and_what_it_has_handled_is_not_repeated(tmp_path):
    old = os.environ | release.environment(release.extract(tmp_path, release.LATEST))

    def run(variables, migrations, paid, read):
        journal = f"sqlite://{tmp_path}/journal.db"
        command = sys.executable, "-c", PROGRAM, journal, str(migrations), paid, read
        return subprocess.check_output(
            command, env=variables, text=True, timeout=PATIENCE_S
        ).strip()

    assert run(old, 0, "ab", "") == "['a', 'b'] []"
    assert run(None, 1, "", "a") == "[] ['2 red']"
    assert run(old, 1, "c", "a") == "['c'] ['2 red']"
    assert run(None, 2, "", "abc") == "[] ['4 red', '4 red', '2 red']"
