"""Waits, failures, begun commands, history and the router's keys outlast their release.

`record_claims.py` wrote the data. Each test starts a member on a copy of it.
"""

from __future__ import annotations

import json

import pytest
import pytest_asyncio

from node import ActorFailedError
from tests.compat import claims_app as app
from tests.compat.claims_app import Claim, Policy
from tests.compat.record import FOLDERS
from tests.compat.record_work import look_until
from tests.compat.stored_work import any_date as any_date
from tests.compat.stored_work import clock_after_sleep, due_us, nothing_is_due, stored
from tests.support.waiting import until

pytestmark = pytest.mark.core

__all__ = ["due_us", "stored"]


@pytest.fixture(params=list(FOLDERS)[5:])
def folder(request):
    return FOLDERS[request.param]


@pytest_asyncio.fixture
async def system(stored, folder, tmp_path, any_date):
    member = app.member(stored.journal, tmp_path, wall_clock=clock_after_sleep(folder))
    async with member as started:
        yield started


@nothing_is_due
async def test_a_command_ends_a_wait_and_wakes_the_job_that_awaits_the_result(system):
    """Both have one attempt, which the crash would have used unless they rested."""
    claims = system.entities(Claim)
    await claims["waiting"].note("approved")
    assert await claims["parent"].parent.result("job") == ["stored", "early", "too late"]


async def test_a_sleep_keeps_its_start_and_a_step_its_caught_failure(system):
    claims = system.entities(Claim)
    assert await claims["sleeping"].sleeping.result("job") == "woken"
    assert await claims["fallback"].fallback.result("job") == "first is down"
    assert await claims["fallback-log"].look() == ["second"]


@nothing_is_due
async def test_a_failed_job_resumes_with_its_steps_and_its_key(system):
    claims = system.entities(Claim)
    with pytest.raises(ActorFailedError, match="StuckError: for now"):
        await claims["failed"].failed.result("job")
    assert await claims["failed"].resume()
    assert await claims["failed"].failed.result("job") == "stored"
    assert await claims["failed-log"].look() == ["own key"]


async def test_a_begun_command_ends_without_its_caller_and_answers_the_retry(system):
    claims = system.entities(Claim)
    await until(lambda: system.counters().get("begun commands: run again"))
    assert await look_until(claims["begun"], bool) == ["invoice"]
    assert await claims["begun"].invoice.options(key="order")("invoice") == 1
    assert await claims["begun-log"].look() == ["invoice 0"]


@nothing_is_due
async def test_a_history_continues_and_a_repair_is_not_repeated(system, capsys):
    async def state(*arguments):
        capsys.readouterr()
        assert await app.tenure(system, "state", *arguments) == 0
        return capsys.readouterr().out

    policy = system.entities(Policy)["p"]
    assert await policy.look() == app.Cover(6, app.Parties(holder=app.Firm(name="acme")))
    await state(*app.REPAIR)
    assert await policy.add(4) == 10
    lines = (await state("history", "claims-policy/p", "--json")).splitlines()
    changes = [json.loads(line) for line in lines]
    assert [each["cause"] for each in changes] == ["client", "operator", "client", "client"]
    assert [each["arguments"] for each in changes[2:]] == [{"amount": 2}, {"amount": 1}]
    assert 'raises["last"]: 1 -> 2' in await state("history", "claims-policy/p")
    for change, amount in zip(changes[1:], (6, 3, 1), strict=True):
        earlier = json.loads(await state("get", "claims-policy/p", "--at", change["at"]))
        assert earlier["state"]["amount"] == amount


@nothing_is_due
async def test_a_repeated_request_gets_the_stored_reply_of_its_own_caller(system):
    """Releases 0.6 to 0.13 stored these keys under `allow=`, which returned the caller or None."""
    for number, caller in enumerate(("änn", None, "new"), 1):
        assert (await app.post(system, caller, f"by {caller}")).json() == number
    assert (await app.post(system, "änn", "another text")).status_code == 422
    assert await system.entities(Claim)["routed"].look() == ["by änn", "by None", "by new"]
