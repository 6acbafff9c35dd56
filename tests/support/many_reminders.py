"""What both built-in journals do for a stream with many reminders."""

from node.journal.conformance import DUE, NAME, RECEIPT, claim, load, write
from node.journal.reminder_pages import reminder_pages, reminders_from
from node.journal.store import PAGE_BYTES, PAGE_EVENTS, ClaimRequest, Receipt, Span


async def check_pages(journal):
    """Pages are bounded, have every row once, and keep the distances between due times."""
    stored = {b"%04d" % n: DUE._replace(delay_s=100.0 + n % 7) for n in range(2500)}
    stored |= {b"large %d" % n: DUE._replace(data=bytes(PAGE_BYTES + 1)) for n in range(3)}
    await write(journal, await claim(journal), reminders=stored)
    (claimed,) = await journal.claim_and_load([ClaimRequest(NAME)])
    head, first = claimed.head, claimed.page.reminders
    assert len(first) == PAGE_EVENTS
    pages = [page async for page in reminder_pages(journal.load, head, first)]
    assert [len(page) for page in pages] == [1000, 999, 502, 1, 1]
    found = {key: row for page in pages for key, row in page.items()}
    assert len({round(stored[key].delay_s - found[key].delay_s, 6) for key in stored}) == 1
    mixed = await journal.load([reminders_from(head), Span(head), reminders_from(head, b"m")])
    assert [len(each.reminders) for each in mixed] == [PAGE_EVENTS, len(stored), 0]


async def check_erasure(journal):
    """The range leaves other work, other receipts and other streams."""
    receipts = {b"\xffAfailed": RECEIPT, b"\xffAplain": Receipt(b"", b""), b"key": RECEIPT}
    rows = {b"a": DUE, "\U0010ffff".encode(): DUE, b"\xffOmessage": DUE}
    heads = [await claim(journal), await claim(journal, NAME._replace(entity_id=b"2"))]
    erased, other = [await write(journal, h, receipts=receipts, reminders=rows) for h in heads]
    await write(journal, erased, reminders={b"b": DUE}, erases=True, _erases_reminders=True)
    assert [*(await load(journal, Span(erased))).reminders] == [b"\xffOmessage"]
    assert (await load(journal, Span(other))).reminders.keys() == rows.keys()
    found = await journal.receipts([(head, key) for head in heads for key in receipts])
    assert found == [None, *[*receipts.values()][1:], *receipts.values()]
