"""The bank of `examples/bank`, through a crash in the middle of its transfers and of its fees."""

import asyncio
import math
import random
import re
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from examples.bank import actors as bank
from node import Settings
from node.testkit import World

NIGHT = datetime(2026, 3, 29, 3, tzinfo=ZoneInfo("Europe/Berlin"))  # the clocks skip 02:00
OPENED = dict.fromkeys("abcdefgh", 100)
NIGHTLY, READ_MODEL = "/singleton/nightly", "SELECT * FROM balances"


@pytest.mark.parametrize("seed", [1, *(pytest.param(n, marks=pytest.mark.slow) for n in (2, 3, 4))])
def test_money_is_conserved_and_each_fee_is_charged_once(seed, capsys, monkeypatch):
    monkeypatch.delenv("BALANCES_URL", raising=False)
    rng, names = random.Random(seed), [*OPENED, "nobody"]
    sends = {
        str(number): bank.Transfer.send.message(
            rng.choice(names), rng.choice(names), rng.choice([7, 30, 900])
        )
        for number in range(30)
    }
    options = {"settings": Settings(protection="downing"), "setup": bank.setup, "one_host": True}
    start = NIGHT.astimezone(ZoneInfo("UTC")) - timedelta(seconds=40)
    with World(seed, "a b c", wall_time=start, interrupt=seed == 4, **options) as world:
        client = world.until_all_up().client("web")
        accounts, transfers = client.entities("account"), client.entities("transfer")

        def ask_all(entities, messages):
            async def gather():
                asks = (entities[key].ask(each, 60) for key, each in messages.items())
                return dict(zip(messages, await asyncio.gather(*asks), strict=True))

            return world.run(gather(), node="web")

        def outcomes():
            return ask_all(transfers, dict.fromkeys(sends, bank.Transfer.outcome.message()))

        def balances():
            return ask_all(accounts, dict.fromkeys(OPENED, bank.Account.balance.message()))

        def running(path):
            cells = {name: world.system(name).runtime.cell_at(path, 0) for name in "abc"}
            return {name: cell.actor for name, cell in cells.items() if cell is not None}

        def in_memory():
            found = (running(f"/sharding/account/{name}").values() for name in OPENED)
            states = [getattr(actor, "state", None) for actors in found for actor in actors]
            return sum(each.cents for each in states) if all(states) else math.inf  # one restarts

        def crash(name):
            world.crash(name)
            world.restart(name)
            world.until_all_up().run_for(s=10)

        ask_all(
            accounts, {name: bank.Account.open.message(cents) for name, cents in OPENED.items()}
        )
        for name in "abc":
            world.journal_faults(name).delay_s = 0.05
        for key, send in sends.items():
            world["web"].call(transfers[key].tell, send)
        world.run_until(lambda: in_memory() < sum(OPENED.values()) - 30)  # money is on its way
        crash(rng.choice("abc"))
        ask_all(transfers, sends)  # a repeat does nothing, unless the crash lost the request
        world.run_for(s=5)

        ended, expected = outcomes(), dict(OPENED)
        assert set(ended.values()) == {"done", "failed"}
        for send in (sends[key] for key in sends if ended[key] == "done"):
            expected[send.source] -= send.cents
            expected[send.target] += send.cents
        assert balances() == expected
        assert dict(re.findall(r"transfer (\d+): (\w+)", capsys.readouterr().out)) == ended

        charged = {name: max(0, cents - 1) for name, cents in expected.items()}
        world.run_for(s=(NIGHT - world.wall_time).total_seconds() - 1)
        assert balances() == expected
        world.run_until(lambda: in_memory() == sum(expected.values()) - 3, within_s=5)
        crash(*running(NIGHTLY))
        assert balances() == charged
        world.run(world.system("a").cluster.projections.get("balances").caught_up())
        assert dict(world.database("sqlite:balances.db").execute(READ_MODEL)) == charged
