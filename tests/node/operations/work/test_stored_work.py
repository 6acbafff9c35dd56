"""The stored work of an actor that does not run."""

from unittest import mock

from node.journal import rows
from node.journal.conformance import KIND, claim, write
from node.journal.sqlite import SqliteJournal
from node.journal.store import Reminder
from node.operations.work.work import LISTS, stored_work


async def test_all_rows_are_counted_but_only_the_first_are_read(tmp_path, monkeypatch):
    monkeypatch.setattr(rows, "loaded", loaded := mock.Mock(wraps=rows.loaded))
    prefixes = [prefix for group in LISTS.values() for prefix in group]
    stored = {p + b"%d" % n: Reminder(KIND, b"", 0) for p in prefixes for n in range(100)}
    journal = SqliteJournal(tmp_path / "journal.db")
    try:
        head = await write(journal, await claim(journal), reminders=stored)
        found = await stored_work(journal, head, 3, 0.0, is_private=False)
    finally:
        await journal.close()
    sizes = {name: (each["count"], len(each["rows"])) for name, each in found.items()}
    assert sizes == {"reminders": (100, 3), "jobs": (300, 3), "outbox": (300, 3)}
    assert sum(len(call.args[3]) for call in loaded.call_args_list) == 3 * len(prefixes)
