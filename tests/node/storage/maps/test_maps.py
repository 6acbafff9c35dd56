"""The durable map of one actor: its order, its commits, its mistakes and its limits."""

import asyncio
import random
from dataclasses import dataclass
from typing import ClassVar, NewType
from uuid import UUID

import pytest

from node import ActorFailedError, AuthorityLostError, DurableMap, PersistError, Resume
from node.journal.store import Commit, Name, Range
from node.persistence.reader import erase_stream
from node.storage.formats.cuts import CUT_KEY
from node.storage.maps import contents, table
from node.storage.maps.declaration import map_form
from node.testkit import World
from tests.node.persistence.accounts import Account, Run, RunAsync, account, ask, restart, start
from tests.node.persistence.instance.glances import Glance
from tests.node.persistence.notebooks import (
    FILL,
    FILLED,
    Blank,
    Do,
    Line,
    Notebook,
    See,
    Untagged,
    notebook,
)
from tests.node.persistence.wallets import RefusedError

NAME = Name("tenure", "account", b"1")
GLANCE = Glance(See().code)
TEXTS = ["", "\0", "\0\0", "\0ÿ", "a", "a\0", "ab", "é", "\uffff", "😀"]
NUMBERS = [-(2**63), -256, -1, 0, 1, 255, 256, 2**63 - 1]
BYTES = [b"", b"\0", b"\0\xff", b"\xff", b"\xff\0"]


@pytest.fixture
def ref(world):
    made = account(world, cls=Notebook)
    ask(world, made, FILL)
    return made


def check_everywhere(world, ref, expected):
    assert ask(world, ref, See()) == ask(world, ref, GLANCE) == expected
    ref = restart(world, ref, cls=Notebook)
    assert ask(world, ref, See()) == ask(world, ref, GLANCE) == expected
    return ref


@pytest.mark.parametrize(
    ("key", "keys"),
    [
        (int, NUMBERS),
        (NewType("UserId", str), TEXTS),
        (bytes, BYTES),
        (UUID, [UUID(int=each) for each in (0, 255, 256, 2**128 - 1)]),
        (tuple[bytes, int, str], [(a, b, c) for a in BYTES for b in NUMBERS for c in TEXTS[:3]]),
    ],
)
def test_keys_come_back_in_their_order(world, key, keys):
    def check(actor):
        assert list(actor.lines) == list(reversed(actor.lines))[::-1] == sorted(keys)
        for prefix in {each[:n] for each in keys if type(each) is tuple for n in range(4)}:
            found = [each for each, _ in actor.lines.range(prefix=prefix)]
            assert found == [each for each in keys if each[: len(prefix)] == prefix]

    cls, shuffled = notebook(key, int), random.Random(1).sample(keys, len(keys))
    ref = account(world, cls=cls)
    ask(world, ref, Run(lambda actor: actor.lines.update(dict.fromkeys(shuffled, 0))))
    ask(world, ref, Run(check))
    ask(world, restart(world, ref, cls=cls), Run(check))


def test_random_changes_in_merged_commits_match_a_dict(world, monkeypatch, how_many):
    def change(actor):
        draft, lines = dict(model), actor.lines
        for _ in range(dice.randrange(12)):
            key, roll = dice.randrange(40), dice.random()
            if roll < 0.65:
                draft[key] = lines[key] = Line(str(roll))
            elif roll < 0.9:
                assert lines.pop(key, None) == draft.pop(key, None)
            elif roll < 0.97 and draft:
                assert lines.popitem() == (max(draft), draft.pop(max(draft)))
            else:
                lines.clear()
                draft.clear()
            stop, step, limit = dice.randrange(45), dice.choice([1, -1]), dice.choice([None, 0, 3])
            within = [each for each in sorted(draft.items()) if key <= each[0] < stop]
            assert lines.range(key, stop, reverse=step < 0, limit=limit) == within[::step][:limit]
        if dice.random() < 0.3:
            raise RefusedError
        model.clear()
        model.update(draft)

    monkeypatch.setattr(table, "CHUNK_KEYS_MAX", 3)
    dice, model, ref = random.Random(1), {}, account(world, cls=Notebook)
    for _ in range(how_many(short=20, long=2000)):
        asks = [start(world, ref, Run(change)) for _ in range(8)]
        world.run_until(asks[-1].done)
        ref = check_everywhere(world, ref, [0, {key: line.text for key, line in model.items()}])
    assert world.failures == []


def test_a_commit_has_only_the_changed_entries(world, ref, monkeypatch):
    journal, commits = world.system().runtime.persistence().client.journal, []
    append = journal.append
    monkeypatch.setattr(journal, "append", lambda batch: commits.extend(batch) or append(batch))
    ask(world, ref, Do("self.lines[1] = self.lines[1]; self.lines[3] = Line('c')"))
    (commit,) = commits
    assert (commit.events, set(commit.values)) == ([], {map_form(Notebook).row_key(3), b"Mz"})


@pytest.mark.parametrize(
    ("code", "text"),
    [
        ("del self.lines[1]; self.lines.clear(); self.lines[5] = Line('e'); 1 / 0", "division"),
        ("self.state = 'text'", "state cannot be stored"),
        ("self.lines[1].text = 'x'", r"self.lines\[1\] was changed in place"),
        ("self.lines[1].txet = 'x'", "changed in place"),
        ("self.lines.range()[1][1].tags.append('x')", r"self.lines\[2\] was changed in place"),
        ("for line in self.lines.values(): line.text = ''", "changed in place"),
        ("self.lines.setdefault(7, Line('')).tags.append('x')", r"self.lines\[7\] was changed"),
        ("self.lines[1] = Line(5)", r"self.lines\[1\] cannot be stored.*at value.text"),
        ("self.lines['1'] = Line('')", "invalid key '1': the keys of this map are int"),
        ("self.lines.get(True)", "invalid key True"),
        ("self.lines[2**63] = Line('')", r"2\*\*63 - 1"),
        ("del self.lines[8]", "KeyError"),
        ("self.lines.range(limit=-1)", "limit=-1"),
        ("self.lines.range(prefix=(1,))", "needs tuple keys"),
        ("self.lines = {}", "cannot be replaced"),
        ("self.lines[1] = Line('x' * 2**20)", "2 changes of self.lines, and the limit is 1048576"),
    ],
)
def test_a_failed_handler_changes_neither_the_map_nor_the_state(world, code, text):
    ref = account(world, cls=Notebook, supervision=Resume())
    ask(world, ref, FILL)
    with pytest.raises(ActorFailedError, match=text):
        ask(world, ref, Do(f"self.state = 1\nself.lines[9] = Line('i')\n{code}"))
    check_everywhere(world, ref, FILLED)


def test_a_value_that_is_written_back_or_removed_may_be_changed(world, ref):
    ask(world, ref, Do("a = self.lines[1]; self.lines[1].text += 'x'; self.lines[1] = a"))
    ask(world, ref, Do("b = self.lines.pop(2); b.text += 'y'; self.lines[3] = b"))
    check_everywhere(world, ref, [0, {1: "ax", 3: "by"}])


def test_entries_can_be_deleted_during_an_iteration(world, ref):
    ask(world, ref, Do("for key in self.lines: del self.lines[key]"))
    check_everywhere(world, ref, [0, {}])


@pytest.mark.parametrize("query", [See, Glance])
@pytest.mark.parametrize("code", ["pop(1)", "clear()", "get(1).tags.append('x')"])
def test_a_query_cannot_change_the_map(world, ref, query, code):
    with pytest.raises(ActorFailedError, match=r"a query cannot change self.lines|in place"):
        ask(world, ref, query(f"self.lines.{code}"))
    assert ask(world, ref, See("self.lines[1].tags")) == []
    check_everywhere(world, ref, FILLED)


def test_a_handler_awaits_first_and_no_query_sees_its_draft(world, ref):
    async def work(actor, then_s=None):
        line = actor.lines[1]
        line.text += "x"
        await asyncio.sleep(1)
        actor.lines[1] = line
        if then_s:
            await asyncio.sleep(then_s)

    with pytest.raises(ActorFailedError, match="await first"):
        ask(world, ref, RunAsync(lambda actor: work(actor, 1)))
    assert ask(world, ref, See()) == FILLED
    slow = start(world, ref, RunAsync(work))
    assert (ask(world, ref, See()), ask(world, ref, GLANCE), slow.done()) == (FILLED, FILLED, False)
    world.run_until(slow.done)
    check_everywhere(world, ref, [0, {1: "ax", 2: "b"}])


def test_another_task_reads_copies_and_cannot_write(world, ref):
    async def meddle():
        kept[0][1].text = "x"
        kept[0].clear()

    kept = []
    ask(world, ref, Run(lambda actor: kept.append(actor.lines)))
    with pytest.raises(PersistError, match=r"cannot change self\.lines here"):
        world.run(meddle())
    check_everywhere(world, ref, FILLED)


@pytest.mark.parametrize("state", [0, 1])
def test_no_read_sees_an_unconfirmed_entry(world, ref, state):
    world.journal_faults(0).unavailable = True
    codes = "del self.lines[1]", "self.lines.clear()", "self.lines[3] = Line('c')"
    writes = [start(world, ref, Do(f"self.state = {state}; {code}")) for code in codes]
    query = start(world, ref, See())
    world.run_for(s=1)
    assert ask(world, ref, GLANCE) == FILLED
    assert ask(world, ref, Glance("[len(self.lines), 3 in self.lines]")) == [2, False]
    assert not any(each.done() for each in (*writes, query))
    world.journal_faults(0).unavailable = False
    world.run_until(query.done)
    check_everywhere(world, ref, [state, {3: "c"}])


def test_a_fenced_writer_stores_no_entry(world, ref):
    world.run(world.journal.claim([NAME]))
    with pytest.raises(AuthorityLostError):
        ask(world, ref, Do("self.lines[3] = Line('c')"))
    check_everywhere(world, ref, FILLED)


def test_a_restored_journal_takes_the_map_back(world, ref):
    backup = world.journal.backup()
    ask(world, ref, Do("self.lines.clear()"))
    world.journal.restore(backup)
    check_everywhere(world, ref, FILLED)


@pytest.mark.parametrize("erases", [False, True])
def test_a_recovery_never_mixes_the_pages_of_two_versions(erases):
    with World(1, "a b") as world:
        world.until_all_up()
        first = account(world, cls=notebook(int, int), node="a")
        ask(world, first, Do("self.lines.update(dict.fromkeys(range(1100), 1))"), node="a")
        world.journal_faults("b").delay_s = 1.0
        second = account(world, cls=notebook(int, int), node="b")
        ends = Glance("[self.lines.get(0), self.lines.get(1099)]")
        read = start(world, second, ends, node="b", timeout_s=30)
        world.run_for(s=1.5)  # it has claimed the stream, and read the first page
        if erases:
            world.run(erase_stream(world.journal, NAME), node="a")
        else:
            ask(world, first, Do("self.lines[0] = self.lines[1099] = 2", "key"), node="a")
        world.run_until(read.done, within_s=30)
        assert read.result() == [None if erases else 2] * 2


def test_an_erasure_leaves_no_row_and_the_map_can_be_used_again(world, ref):
    assert world.run(world.system().journal.erase("account", "1"))
    head = world.run(world.journal.head(NAME))
    (rows,) = world.run(world.journal.values([Range(head, b"", b"\xff")]))
    assert [key for key, _ in rows] == [CUT_KEY]
    ask(world, ref, Do("self.lines[3] = Line('c')"))
    check_everywhere(world, ref, [0, {3: "c"}])


@pytest.mark.parametrize("is_missing", [False, True])
def test_a_damaged_or_missing_entry_stops_the_recovery(world, ref, is_missing):
    key = map_form(Notebook).row_key(2)
    if is_missing:
        (head,) = world.run(world.journal.claim([NAME]))
        commit = Commit(head.id, head.epoch, head.version, head.seq, values={key: None})
        world.run(world.journal.append([commit]))
    else:
        world.journal.damage_value(NAME, key)
    world.journal_faults(0).delay_s = 0.1
    with pytest.raises(ActorFailedError, match="its map lines"):
        ask(world, restart(world, ref, cls=Notebook), See())


@pytest.mark.parametrize(("limit", "value"), [("ENTRIES_MAX", 2), ("BYTES_MAX", 50)])
def test_a_full_map_refuses_only_growth(world, ref, monkeypatch, limit, value):
    monkeypatch.setattr(contents, limit, value)
    with pytest.raises(ActorFailedError, match=rf"would have 3 entries.*limits are.* {value}\b"):
        ask(world, ref, Do("self.lines[3] = Line('c')"))
    ask(world, ref, Do("self.lines[1] = Line('x'); self.lines[3] = self.lines.pop(2)"))
    check_everywhere(world, ref, [0, {1: "x", 3: "b"}])


def test_the_longest_key_fits_the_journal(world):
    ref = account(world, cls=notebook(str, int))
    ask(world, ref, Do("self.lines['k' * 998] = 1"))
    with pytest.raises(ActorFailedError, match="1001 bytes, and the limit is 1000"):
        ask(world, ref, Do("self.lines['k' * 999] = 1"))
    assert ask(world, ref, Run(lambda actor: actor.lines.pop("k" * 998))) == 1


# Evolution


@dataclass
class Renamed:
    __former_fields__: ClassVar = {"text": "body", "tags": None}
    body: str
    stars: int = 3


def test_old_and_new_values_share_a_map_whose_attribute_is_renamed(world, ref):
    class Next(Blank):
        notes = DurableMap[int, "Renamed"]()

    ref = restart(world, ref, cls=Next)
    ask(world, ref, Run(lambda actor: actor.notes.update({2: Renamed("new", 5)})))
    found = ask(world, restart(world, ref, cls=Next), Run(lambda actor: dict(actor.notes)))
    assert found == {1: Renamed("a"), 2: Renamed("new", 5)}


@pytest.mark.parametrize(
    ("cls", "text"),
    [(notebook(int, Untagged), "entry 2 cannot be read.*tags"), (notebook(str), "keys are int")],
)
def test_an_unreadable_entry_stops_the_recovery_until_it_is_deleted(world, ref, cls, text):
    ask(world, ref, Do("self.lines[2] = Line('b', ['tag'])"))
    world.journal_faults(0).delay_s = 0.1
    with pytest.raises(ActorFailedError, match=text):
        ask(world, restart(world, ref, cls=cls), See())
    ref = account(world, cls=Notebook)
    ask(world, ref, Do("self.lines.clear()"))
    assert ask(world, restart(world, ref, cls=cls), See()) == [0, {}]


def test_a_version_without_the_map_leaves_it_alone(world, ref):
    ref = restart(world, ref, cls=Blank)
    ask(world, ref, Do("self.state = 5"))
    assert ask(world, restart(world, ref, cls=Notebook), See()) == [5, FILLED[1]]


# Declarations


@pytest.mark.parametrize(
    ("base", "declared", "text"),
    [
        (Blank, DurableMap(), r"write DurableMap\[Key, Value\]\(\)"),
        (Blank, DurableMap[int, int], r"write DurableMap\[Key, Value\]\(\)"),
        (Blank, DurableMap[float, int](), "invalid key type float"),
        (Blank, DurableMap[tuple[int, ...], int](), "invalid key type"),
        (Blank, DurableMap[int, asyncio.Lock](), "more cannot be stored.*Lock"),
        (Notebook, DurableMap[int, int](), "lines, more, and an actor can have one"),
        (Account, DurableMap[int, int](), "state of a DurableActor"),
    ],
)
def test_an_invalid_declaration_is_refused(base, declared, text):
    with pytest.raises(TypeError, match=text):
        type("Wrong", (base,), {"more": declared})


class Early(Blank):
    lines = DurableMap[int, "list[Late]"]()

    def __init__(self, *_):
        with pytest.raises(PersistError, match="not in the constructor"):
            len(self.lines)

    def pre_start(self):
        self.lines[len(self.lines)] = [Late()]


@dataclass
class Late:
    pass


def test_pre_start_may_write_values_of_a_class_that_is_defined_later(world):
    ref = account(world, cls=Early)
    assert ask(world, ref, Glance("len(self.lines)")) == 1
    assert ask(world, restart(world, ref, cls=Early), Glance("len(self.lines)")) == 2
