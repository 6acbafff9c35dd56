"""A projection around a failure: it passes nothing unread, and regains its speed."""

from node.journal.conformance import claim, write
from node.journal.store import Name
from tests.scenarios.persistence.banks import Bank, stuck_at


def test_it_stops_at_an_unreadable_event_in_the_middle_of_a_page():
    async def write_unknown_event():
        await write(bank.journal, await claim(bank.journal, Name("tenure", "account", b"x")), b"")

    with Bank(page_size=10).until_all_up() as bank:
        bank.run_for(s=2)
        bank.deposit("1", 1)
        bank.run(write_unknown_event())
        bank.deposit("1", 2)
        bank.run(bank.handles["a"].rebuild())
        bank.run_for(s=2)
        assert (bank.stored(), stuck_at(bank)) == ({"1": 1}, ("x", 1, False))


def test_pages_grow_back_after_a_failure():
    sizes, is_broken = [], True

    def handle(page):
        if is_broken:
            raise ValueError("not yet")
        sizes.append(len(page))

    with Bank(store=None, reset=None, handler=handle, page_size=4).until_all_up() as bank:
        for _ in range(11):
            bank.deposit("1", 1)
        bank.run_for(s=1)
        is_broken = False
        bank.run(bank.handles["a"].caught_up(30))
        assert sizes == [1, 2, 4, 4]
