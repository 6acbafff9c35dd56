"""Check what `tenure check` reads first in a large journal of either kind."""

import inspect
import re

from node import Entity, command
from node.journal.store import Commit, Name, Reminder
from node.journal.urls import journal_from_url
from node.management.checklist.stored_data import Code, StoredType, check_stored_data
from node.storage.formats.records import encode_reminder
from node.storage.formats.state_forms import form_of
from tests.node.journal.copies import closing

TYPE = "aged-order"


class Order(Entity[int], name=TYPE):
    @command
    def expire(self) -> None: ...


CODE = Code({StoredType(TYPE, True): Order}, False, ())
NUMBERED = [f"order-{number:06}" for number in range(3000)]


async def store(journal, ids, *, state=1, has_work=False):
    form = form_of(Order)
    events = [(form.kind, form.dump(state))]
    call = encode_reminder(Order._tenure_methods["expire"].cls(), None)
    rows = {b"soon": Reminder(*call, 60), b"late": Reminder(*call, 1e8)} if has_work else None
    heads = await journal.claim([Name("tenure", TYPE, each.encode()) for each in ids])
    await journal.append(
        [Commit(e.id, e.epoch, e.version, e.seq, events, None, rows) for e in heads]
    )


class Counting:
    """Passes each request on to a journal."""

    def __init__(self, journal):
        self.journal = journal
        self.requests = 0

    def __getattr__(self, name):
        found = getattr(self.journal, name)

        def request(*args, **kwargs):
            self.requests += 1
            return found(*args, **kwargs)

        return request if inspect.iscoroutinefunction(found) else found


async def check_work_comes_first(url):
    async def requests():
        async with closing(journal_from_url(url, read_only=True)) as reader:
            counting = Counting(reader)
            found, _ = await check_stored_data(counting, "tenure", CODE, 1e-9)
        assert found.status == "skipped"
        assert re.search(r"read 1200 reminders.*\(all stored work", found.explain)
        return counting.requests

    async with closing(journal_from_url(url)) as journal:
        await store(journal, [f"waiting-{number}" for number in range(600)], has_work=True)
        young = await requests()
        await store(journal, NUMBERED)
        assert await requests() == young
        found, _ = await check_stored_data(journal, "tenure", CODE, 600)
    assert found.status == "ok"
    assert "3600 states (all stored work, and 100 % of the entities)" in found.explain
