"""A rollback replaces the state, so a wait whose function holds a part of it is reported."""

from dataclasses import dataclass, field
from functools import partial

import pytest
from pydantic import BaseModel

from node import DomainError, Entity, Run, command, job
from node.jobs.mistakes import step_warnings
from tests.scenarios.jobs.waits.rig import desks

WARNING = "part of the state"


class Payout(BaseModel):
    is_approved: bool = False

    def is_ready(self):
        return self.is_approved


@dataclass(frozen=True)
class Terms:
    days: int = 1


@dataclass(slots=True)
class Account:
    cents: int = 0
    terms: Terms = field(default_factory=Terms)
    payouts: dict[str, Payout] = field(default_factory=dict)


class Wallet(Entity[Account], name="waits-wallet", shard_count=2):
    def __init__(self, entity_id, rig):
        self.rig = rig

    @command
    def request(self) -> None:
        self.state.payouts["p"] = Payout()
        self.pay.start("p", self.state.payouts["p"])

    @command
    def overdraw(self) -> None:
        self.state.cents -= 1
        raise DomainError("not enough")

    @job
    async def pay(self, run: Run, argument: Payout) -> None:
        await self.rig.script(self, run, argument)
        self.rig.ends.append("done")


def warnings_of(script):
    with desks(script, cls=Wallet) as rig:
        rig.call(rig.of().request())
        rig.world.run_until(lambda: rig.ends)
        return rig.warned(WARNING)


HOLDING = {
    "closure": lambda self, part: lambda: part.is_approved,
    "with self": lambda self, part: lambda: part.is_approved or self.state.cents,
    "keyword": lambda self, part: lambda *, part=part: part.is_approved or self.state.cents,
    "whole state": lambda self, part: lambda state=self.state: state.cents or self.state.cents,
    "method": lambda self, part: part.is_ready,
    "partial": lambda self, part: partial(lambda _, of: of.is_approved, self, of=part),
    "helper": lambda self, part: lambda f=lambda: part.is_approved: f() or self.state.cents,
    "own list": lambda self, part: lambda of=[part]: of[0].is_approved or self.state.cents,
    "view": lambda self, part: partial(lambda of: self and "q" in of, self.state.payouts.keys()),
    "built-in": lambda self, part: lambda get=self.state.payouts.get: get("q") or self.state.cents,
    "frozen": lambda self, part: lambda terms=self.state.terms: terms.days > 1,
    "frozen with self": lambda self, part: lambda of=self.state.terms: self and of.days > 1,
    "frozen in a generator": lambda self, part: (
        lambda of=(self.state.terms,): self and any(each.days > 1 for each in of)
    ),
    "scalar": lambda self, part: lambda is_approved=part.is_approved: is_approved,
}


@pytest.mark.parametrize("form", HOLDING)
def test_a_condition_that_holds_a_part_is_reported_once(form):
    async def script(self, run, argument):
        for name in "ab":
            await run.wait(name, HOLDING[form](self, self.state.payouts["p"]), 0.1)

    assert warnings_of(script) == 1


def test_a_part_that_a_rollback_has_already_replaced_is_reported():
    async def script(self, run, argument):
        part = self.state.payouts["p"]
        with pytest.raises(DomainError):
            await run.step("overdraw", run.commit, self.overdraw.message())
        assert part is not self.state.payouts["p"]
        await run.wait("approval", lambda: part.is_approved, 0.1)

    assert warnings_of(script) == 1


def test_comparing_the_state_with_values_of_the_job_is_not_reported():
    async def script(self, run, argument):
        key, terms, cycle = "p", self.state.terms, []
        cycle.append(cycle)
        result = await run.wait("request", lambda: list(self.state.payouts))
        await run.wait("key", lambda: self.state.payouts[key].is_approved, 0.1)
        await run.wait("frozen", lambda: self.state.terms != terms, 0.1)
        await run.wait("argument", lambda: self.state.payouts[key] != argument, 0.1)
        await run.wait("result", lambda: cycle and list(self.state.payouts) != result, 0.1)
        await run.wait("never", lambda: False, 0.1)

    assert warnings_of(script) == 0


def test_many_waits_do_not_each_search_the_state(monkeypatch):
    async def script(self, run, argument):
        for number in range(2 * step_warnings.CHECKS_MAX):
            await run.wait(str(number), lambda: self.state.payouts["p"] != argument, 0.01)

    searched, search = [], step_warnings.held_by
    monkeypatch.setattr(step_warnings, "held_by", lambda *a: searched.append(a[0]) or search(*a))
    assert warnings_of(script) == 0
    assert sum(isinstance(each, Account) for each in searched) == step_warnings.CHECKS_MAX
