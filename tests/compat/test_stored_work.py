"""State, jobs, outboxes, schedules, feeds and projections of a release continue after its crash.

`record_work.py` wrote the files. Each test starts a member on a copy of them.
"""

from __future__ import annotations

import asyncio
import datetime as dt
from types import SimpleNamespace

import pytest
import pytest_asyncio

from node import ActorSystem, FeedGapError
from node.journal.errors import JournalTrimmedError
from tests.compat import work_app as app
from tests.compat.journal_app import SAMPLE, Noted
from tests.compat.record import FOLDERS
from tests.compat.record_work import ask_until, start_projections
from tests.compat.stored_work import due_us as due_us
from tests.compat.stored_work import schedules_are_due
from tests.compat.stored_work import stored as stored
from tests.compat.stored_work import wall_clock as wall_clock
from tests.compat.work_app import Add, Count, Look, Pay, Publish

pytestmark = pytest.mark.core


@pytest.fixture(params=list(FOLDERS)[2:])
def folder(request):
    return FOLDERS[request.param]


@pytest_asyncio.fixture
async def member(stored, wall_clock):
    settings = {"port": 0, "found": True, "journal": stored.journal, "cluster_name": app.CLUSTER}
    async with ActorSystem(**settings) as system:
        system.runtime.wall_clock = wall_clock
        offices, tills, meters, vault = app.setup(system)
        yield SimpleNamespace(
            system=system, offices=offices, tills=tills, meters=meters, vault=vault
        )


async def test_state_and_a_retained_snapshot_recover(member):
    assert (await member.offices["state"].ask(Look(), 60)).desk == app.Desk(SAMPLE)
    assert await member.meters["m"].ask(Count(), 60) == [1, 2, 3, 4, 5]
    assert await member.meters["gone"].ask(Count(), 60) == []
    with pytest.raises(JournalTrimmedError):
        await member.system.journal.read("meter")


async def test_a_job_resumes_with_its_key_and_gets_the_same_replies(member):
    view = await ask_until(member.offices["saga"], Look(), lambda view: view.desk.ended)
    before, after = view.desk.steps
    assert before == after == app.Step(before.run_key, [-5, 20])
    assert (view.desk.ended, view.active) == ({"saga": ("done", Noted("saga"), None)}, [])
    assert await member.tills["saga"].ask(Count(), 60) == [20]


async def test_jobs_that_had_ended_report_their_outcome_and_do_not_run_again(member):
    for key, *details in [
        ("done", Noted("done"), None),
        ("failed", None, 7),
        ("cancelled", None, None),
    ]:
        view = await ask_until(member.offices[key], Look(), lambda view: view.desk.ended)
        assert (view.desk.ended, view.active) == ({key: (key, *details)}, [])


async def test_outboxes_deliver_the_rest_once_and_in_order_without_being_called(member):
    recipients = {"payee": member.tills["payee"], None: member.vault}
    for recipient in recipients.values():
        assert await ask_until(recipient, Count(), lambda got: len(got) >= 3) == [1, 2, 3]
    for till, recipient in recipients.items():
        await member.offices["outbox"].ask(Pay(till, Add(4)), 60)
        assert await ask_until(recipient, Count(), lambda got: len(got) >= 4) == [1, 2, 3, 4]


async def test_a_delivered_message_is_not_repeated_and_a_refusal_is_reported(member):
    await member.offices["repeat"].ask(Pay("once", Add(9)), 60)
    await ask_until(member.offices["repeat"], Look(), lambda view: view.pending == 0)
    assert await member.tills["once"].ask(Count(), 60) == [8, 9]
    await member.tills["empty"].ask(Add(100), 60)
    view = await ask_until(member.offices["refused"], Look(), lambda view: view.desk.refused)
    assert view.desk.refused == [(-9, 9)]
    assert await member.tills["empty"].ask(Count(), 60) == [100]


@schedules_are_due
async def test_schedules_fire_with_their_time_and_zone(member):
    office = member.offices["schedules"]
    view = await ask_until(office, Look(), lambda view: len(view.desk.rang) == 2)
    assert view.desk.rang["at"] == (app.DEADLINE, "Europe/Berlin")
    due_at, zone = view.desk.rang["cron"]
    assert (due_at, zone) == (dt.datetime(due_at.year, 1, 1, 1, tzinfo=dt.UTC), "Europe/Berlin")
    assert view.active == ["cron"]


async def test_a_feed_keeps_its_items_offsets_and_names(member):
    office = member.offices["feed"]
    assert (await office.ask(Look(), 60)).subscribers == ["ann"]
    async with office.subscribe(app.Office.notes) as notes, asyncio.timeout(60):
        kept = [await anext(notes) for _ in range(3)]
        assert kept == [(3, Noted("c")), (4, Noted("d")), (5, Noted("e"))]
        assert await office.ask(Publish("f"), 60) == 6
        assert await anext(notes) == (6, Noted("f"))
    with pytest.raises(FeedGapError):
        async with office.subscribe("notes", after=1) as notes:
            await asyncio.wait_for(anext(notes), 60)


async def test_projections_continue_from_their_positions(member, stored):
    pages, resets = [], []

    async def reset(database):
        resets.append(database)

    await member.meters["m"].ask(Add(6), 60)
    for projection in start_projections(member.system, stored.view, pages.append, reset=reset):
        await projection.caught_up(60)
    assert [(each.entity_id, each.seq, each.event) for page in pages for each in page] == [
        ("m", seq, app.Added(seq)) for seq in (4, 5, 6)
    ]
    assert [each.entity_id for page in pages for each in page.erasures] == ["gone"]
    rows = stored.select("SELECT till || seq FROM seen ORDER BY 1")
    assert (rows, resets) == ([f"m{seq}" for seq in range(1, 7)], [])
