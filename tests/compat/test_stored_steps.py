"""Steps, results, versions, erasures, dated keys, tables and backups outlast their release.

`record_billing.py` wrote the data. Each test starts a member on a copy of it.
"""

from __future__ import annotations

import shutil

import pytest
import pytest_asyncio

from node import ActorFailedError, ActorSystem, JobCancelledError, JobNotFoundError
from node.storage.receipts import early_expiry
from tests.compat import billing_app as app
from tests.compat.billing_app import Account, Notebook, Tenant, Worker
from tests.compat.journal_app import SAMPLE, Noted
from tests.compat.record import FOLDERS
from tests.compat.record_work import look_until
from tests.compat.stored_work import due_us, nothing_is_due, stored
from tests.compat.work_app import CLUSTER, ShortError
from tests.node.journal.copies import observed
from tests.support.tables import fetch
from tests.support.waiting import PATIENCE_S, until

pytestmark = pytest.mark.core

__all__ = ["due_us", "stored"]

CENTS = {"dormant": 100, "late": 450, "migrated": 200, "new": 250}
CENTURY_S = 100 * 365 * 86_400
POSTGRESQL = pytest.param("postgresql", marks=pytest.mark.postgresql)


@pytest.fixture(params=list(FOLDERS)[4:])
def folder(request):
    return FOLDERS[request.param]


def member(stored):
    return ActorSystem(port=0, found=True, journal=stored.journal, cluster_name=CLUSTER)


@pytest_asyncio.fixture
async def system(stored):
    async with member(stored) as started:
        app.setup(started)
        yield started


async def test_a_job_skips_its_stored_steps_and_no_inner_call_counts_twice(system):
    workers, notebooks = system.entities(Worker), system.entities(Notebook)
    assert await workers["steps"].steps.result("job") == (SAMPLE, Noted("by name"), 7, 1, 5, [2, 3])
    assert await workers["steps"].look() == ["commit"]
    assert await notebooks["steps"].look() == ["call", "inner", "inner", "own key"]

    assert await look_until(workers["handler"], bool) == ["rang"]
    assert await notebooks["handler"].look() == ["inner", "inner", "own key"]


@nothing_is_due
async def test_ended_jobs_keep_their_results(system):
    end = system.entities(Worker)["results"].end
    assert await end.result("done") == SAMPLE
    with pytest.raises(ShortError) as refusal:
        await end.result("refused")
    assert refusal.value.missing == 7
    with pytest.raises(ActorFailedError, match="StuckError: for good"):
        await end.result("failed")
    with pytest.raises(JobCancelledError):
        await end.result("cancelled")


@pytest.mark.parametrize("stored", ["sqlite", POSTGRESQL, "restored"], indirect=True)
async def test_each_stored_value_is_migrated_once(system):
    """The first version wrote "dormant" and "migrated", and the second started the latter."""
    tenants = system.entities(Tenant)
    for name, cents in CENTS.items():
        found = await look_until(tenants[name], lambda found: "reminded" in found[1])
        assert found == (cents, {"registered": cents, "reminded": cents})
        assert await tenants[name].quote.result("quote") == Account(cents)
    for name, amount in (("dormant", 1), ("new", 250)):
        assert await tenants[name].register.options(key="register")(amount) == Account(CENTS[name])
    for name in ("migrated", "new"):
        assert await tenants[name].audit.result("audit") == Account(CENTS[name])


async def test_erased_entities_keep_only_their_receipts_and_outbox(system):
    notebooks, tenants = system.entities(Notebook), system.entities(Tenant)
    notes = await look_until(notebooks["heir"], lambda notes: len(notes or ()) >= 2)
    assert sorted(notes) == ["erased", "reborn"]
    for name, expected in (("erased", None), ("reborn", ["second life"])):
        assert await notebooks[name].note.options(key="note")("first life") == 1
        assert await notebooks[name].delete.options(key="delete")(name) == ["first life"]
        assert await notebooks[name].look() == expected
    assert [each async for each in tenants.ids(timeout_s=PATIENCE_S)] == list(CENTS)
    assert await tenants["erased"].look() is None
    with pytest.raises(JobNotFoundError):
        await tenants["erased"].quote.result("quote")


@nothing_is_due
async def test_a_dated_key_is_answered_from_its_receipt_until_that_expires(system, monkeypatch):
    journal = system.runtime.persistence().client.journal

    async def stored_keys():
        heads = await journal.streams(CLUSTER, "billing-notebook")
        (head,) = (each for each in heads if each.name.entity_id == b"dated")
        (keys,) = await journal.receipt_keys([head], 10)
        return sorted(keys)

    notebook = system.entities(Notebook)["dated"]
    own, dated = await stored_keys()
    assert await notebook.note.options(key=dated.decode())("automatic") == 1
    assert await notebook.look() == ["automatic", "keyed"]

    # Whatever this machine's clock shows, the sweep covers the time of the recording.
    for name, value in {"SETTLE_S": 0, "KEPT_S": -CENTURY_S / 2, "LOOK_BACK_S": CENTURY_S}.items():
        monkeypatch.setattr(early_expiry, name, value)
    await early_expiry.EarlyExpiry(system.runtime.persistence().client).sweep()
    assert await stored_keys() == [own]


@nothing_is_due
@pytest.mark.parametrize("stored", ["sqlite", POSTGRESQL, "restored"], indirect=True)
async def test_a_table_continues_from_its_position(stored):
    """It has missed "late" and an erasure. A rebuild would undo the change of another row."""
    states = f"SELECT id, CAST(state ->> 'amount' AS INTEGER), error FROM {app.TABLE} ORDER BY id"
    entries = f"SELECT id, key, CAST(value AS TEXT) FROM {app.TABLE}_map ORDER BY id"
    missed = ["dormant", "erased", "migrated", "new"]
    assert [row[0] for row in await fetch(stored.journal, states)] == missed
    await fetch(stored.journal, f"UPDATE {app.TABLE}_map SET value = '0' WHERE id = 'new'")
    async with member(stored) as system:
        app.setup(system)
        await system.cluster.projections.get(f"table.{app.TABLE}").caught_up(PATIENCE_S)
    assert await fetch(stored.journal, states) == [(*each, None) for each in CENTS.items()]
    assert await fetch(stored.journal, entries) == [
        (name, "registered", str(cents)) for name, cents in (CENTS | {"new": 0}).items()
    ]


@pytest.mark.parametrize("stored", ["restored"], indirect=True)
async def test_a_backup_has_all_of_its_journal(stored, folder, tmp_path):
    """The recording member went on claiming streams, and the fixture has made all work due."""

    async def without_epochs(url):
        return {getattr(key, "name", key): each for key, each in (await observed(url)).items()}

    original = f"sqlite://{shutil.copy(folder / 'work.sqlite', tmp_path / 'original.sqlite')}"
    await fetch(original, "UPDATE tenure_journal_reminders SET due_us = 0")
    assert await without_epochs(stored.journal) == await without_epochs(original) != {}


@pytest.mark.parametrize("place", ["state_dir", "lease"])
async def test_a_start_on_another_journal_is_refused(folder, place, tmp_path):
    settings = {
        "state_dir": str(shutil.copytree(folder / "last-journal", tmp_path / "state")),
        "lease": f"sqlite://{shutil.copy(folder / 'last-journal.sqlite', tmp_path)}",
    }
    journal = f"sqlite://{tmp_path}/other.db"
    async with ActorSystem(port=0, found=True, journal=journal, **{place: settings[place]}) as new:
        new.host(Notebook, False)
        await until(lambda: "lost.db" in new.ready()[1])
