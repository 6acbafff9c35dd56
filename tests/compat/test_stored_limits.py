"""Limits, the order of outcomes, deadlines, repairs and strict routers' keys outlast their release.

`record_auctions.py` wrote the data. Each test starts a member on a copy of it.
"""

from __future__ import annotations

import json

import pytest
import pytest_asyncio

from tests.compat import auctions_app as app
from tests.compat import letters_app
from tests.compat.auctions_app import Deposit, Lot
from tests.compat.claims_app import member, tenure
from tests.compat.record import FOLDERS
from tests.compat.stored_work import any_date, clock_after_sleep, due_us, nothing_is_due, stored

pytestmark = pytest.mark.core

__all__ = ["any_date", "due_us", "stored"]


@pytest.fixture(params=list(FOLDERS)[6:])
def folder(request):
    return FOLDERS[request.param]


@pytest_asyncio.fixture
async def system(stored, folder, tmp_path, any_date):
    clock = clock_after_sleep(folder)
    async with member(stored.journal, tmp_path, host=app.host, wall_clock=clock) as started:
        yield started


@pytest.fixture
def run(system, capsys):
    async def exit_code_and_rows(*arguments):
        capsys.readouterr()
        code = await tenure(system, *arguments, "--json")
        printed = capsys.readouterr()
        assert printed.out, printed.err
        return code, [json.loads(line) for line in printed.out.splitlines()]

    return exit_code_and_rows


async def test_a_limit_keeps_its_holder_its_queue_its_override_and_its_pause(system, run):
    lots = system.entities(Lot)
    for name in app.QUEUE:
        await lots[name].queued.result("job")
    assert await lots["log"].look() == [
        f"{name} {event}"
        for name in ("holder", "other", "urgent", "older", "newer")
        for event in ("starts", "ends")
    ]
    # A change replies with the status even if the limit has not started yet, unlike the list.
    _, [row] = await run("limits", "set", f"{app.LIMIT}/paused", "--per-second=50")
    assert (row["is_paused"], row["waiting"], row["bounds"]["running"]) == (True, 1, 1)
    await run("limits", "resume", f"{app.LIMIT}/paused")
    assert await lots["paused"].paused.result("job") == "scanned"


@pytest.mark.parametrize("folder", list(FOLDERS)[8:], indirect=True)
async def test_a_job_that_has_given_up_on_a_permit_does_not_take_it_later(stored, folder, tmp_path):
    """`record_letters.py` wrote this data."""
    clock = clock_after_sleep(folder)
    async with member(stored.journal, tmp_path, host=letters_app.host, wall_clock=clock) as system:
        assert await tenure(system, "limits", "resume", letters_app.LIMIT) == 0
        letters = system.entities(letters_app.Letter)
        for name in letters_app.LETTERS:
            await letters[name].deliver.result("job")
        carriers = {name: await letters[name].look() for name in letters_app.LETTERS}
    assert carriers == {"posted": ["post"], "expired": ["post"], "patient": ["courier"]}


@nothing_is_due
async def test_a_replay_gets_its_outcomes_in_their_stored_order(system):
    lot = system.entities(Lot)["race"]
    await lot.note("sold")
    assert await lot.race.result("job") == ["sleep", "failure", "step", "last"]


async def test_a_deadline_stays_as_stored_or_follows_the_state(system):
    lots = system.entities(Lot)
    assert await lots["due"].due.result("job") == "closed"
    await lots["distant"].note("sold")
    assert await lots["distant"].distant.result("job") is True
    await lots["following"].note(app.PAST.isoformat())
    assert await lots["following"].following.result("job") == app.PAST.isoformat()


@nothing_is_due
async def test_a_longer_period_repairs_only_the_new_commit(system, run):
    deposit = system.entities(Deposit)["d"]
    await deposit.add_hundredfold(4)
    code, [totals] = await run(*app.repair_until(app.FUTURE))
    assert (code, totals["repaired"]) == (0, 1)
    assert await deposit.look() == 5 + 4


@nothing_is_due
async def test_a_second_repair_skips_what_has_changed_since_the_first(system, run):
    assert await system.entities(Deposit)["routed"].look() == 2
    code, [skipped, totals] = await run(*app.REPAIR_ALL)
    assert (code, skipped["name"], skipped["outcome"]) == (1, "auction-deposit/routed", "skipped")
    assert (totals["already"], totals["repaired"]) == (1, 0)
    assert await system.entities(Deposit)["routed"].look() == 2


@nothing_is_due
async def test_a_repeated_request_gets_the_stored_reply_of_its_own_user(system):
    """Only a router that knows its user lets a filled argument differ."""
    for number, caller in enumerate(("änn", None, "new"), 1):
        assert (await app.post(system, caller, 1, "second" if caller else "first")).json() == number
        assert (await app.post(system, caller, 2, "first")).status_code == 422
    assert await system.entities(Deposit)["routed"].look() == 3
