"""The outbox between spawned actors: in order, once, and without blocking either mailbox."""

import asyncio

import pytest

from node import Actor, MessageError, PersistError, Resume, on
from node.journal.store import Name
from node.storage.work import inbox, outbox
from tests.node.jobs.scripts import stored_work
from tests.node.persistence.accounts import Run, start
from tests.node.persistence.workers import (
    Durable,
    NoError,
    Note,
    Script,
    Sourced,
    do,
    stop,
    texts,
    worker,
)
from tests.node.storage.work.sending import refuse_x, send
from tests.support.marks import slow_after_first

both = pytest.mark.parametrize("cls", [Durable, Sourced])


@both
def test_a_backlog_arrives_in_order_in_few_commits_and_leaves_no_rows(world, cls):
    a, b = worker(world, Script(), cls=cls), worker(world, Script(), "b", cls)
    world.journal_faults().delay_s = 0.01
    notes = [str(number) for number in range(300)]
    send(world, a, b, notes)
    send(world, b, a, ["back"])
    world.run_for(s=0.5)
    assert (texts(world, b), texts(world, a)) == (notes, ["back"])
    assert stored_work(world) == []
    assert do(world, a, lambda actor: actor.outbox.pending()) == 0
    assert not world.system().runtime.persistence().work_tables.working


def test_nothing_leaves_before_its_commit_or_from_a_handler_that_raises(world):
    class Plain(Actor):
        def receive(self, note):
            got.append(note.text)

    def refuse(actor):
        actor.outbox.send(plain, Note("refused"))
        raise NoError("no")

    got, a, plain = [], worker(world, Script()), world.spawn(Plain, name="plain")
    with pytest.raises(NoError):
        do(world, a, refuse)
    world.journal_faults().unavailable = True
    start(world, a, Run(lambda actor: actor.outbox.send(plain, Note("kept"))))
    world.run_for(s=3.0)
    assert got == []
    world.journal_faults().unavailable = False
    world.run_for(s=2.0)
    assert got == ["kept"]


@both
@pytest.mark.parametrize("steps", range(1, 14))
def test_a_crash_at_any_point_repeats_no_effect_and_loses_no_refusal(world, cls, steps):
    def spawn():
        world.journal_faults().delay_s = 0.01
        return worker(world, Script(), cls=cls), worker(world, Script(check=refuse_x), "b", cls)

    a, b = spawn()
    send(world, a, b, ["1", "2", "x3", "4", "x5", "x6", "7"])
    world.run_for(s=0.0101 * steps)
    world.crash(0)
    world.start(0)
    world.run(world.journal.expire_receipts(age_s=0.0))
    a, b = spawn()
    world.run_for(s=1.0)
    assert texts(world, b) == ["1", "2", "4", "7"]
    assert sorted(texts(world, a)) == ["x3 refused", "x5 refused", "x6 refused"]


def test_a_refusal_names_the_recipient_the_message_and_the_error(world):
    script = Script()
    a, b = worker(world, script), worker(world, Script(check=refuse_x), "b")
    send(world, a, b, ["x"])
    world.run_for(s=1.0)
    [refused] = script.refused
    assert (refused.recipient.path, refused.message, refused.error.why) == (b.path, Note("x"), "x")


@pytest.mark.parametrize("how", ["raises", "stashes", "unhandled", "stopped"])
def test_a_stuck_recipient_delays_no_other_and_later_gets_everything_in_order(world, how):
    class Stuck(Durable):
        def note(self, note):
            if note.text != "2" or world.now > 100.0:
                return super().note(note)
            if how == "raises":
                raise RuntimeError("stuck")
            return self.context.stash() if how == "stashes" else self.context.unhandled()

    a, other = worker(world, Script()), worker(world, Script(), "c")
    b = worker(world, Script(), "b", Stuck, supervision=Resume())
    if how == "stopped":
        stop(world, b)
    send(world, a, b, "123")
    send(world, a, other, "45")
    world.run_for(s=0.1)
    assert texts(world, other) == ["4", "5"]
    world.run_for(s=101.0)
    work = world.system().runtime.persistence().work()
    assert work["totals"]["outbox"]["oldest_s"] > 100.0
    assert [(each["key"], each["pending"]) for each in work["failing"]] == [
        (b.path, 3 if how == "stopped" else 2)
    ]
    if how == "stopped":
        b = worker(world, Script(), "b")
    world.run_for(s=61.0)
    assert texts(world, b) == ["1", "2", "3"]


def test_a_plain_recipient_gets_one_message_at_a_time_however_slow_it_is(world):
    class Slow(Actor):
        @on(Note)
        async def note(self, note):
            await asyncio.sleep(25.0 if note.text == "2" else 0.1)
            if note.text == "x":
                raise NoError("no")
            got.append(note.text)
            return object()  # not of the type that Note declares

    got, a = [], worker(world, Script())
    send(world, a, world.spawn(Slow, name="slow"), "12x3")
    world.run_for(s=200.0)
    assert (got, texts(world, a), stored_work(world)) == (list("123"), ["x refused"], [])


@pytest.mark.parametrize("how", slow_after_first(["raises", "stash", "unhandled"]))
def test_a_slow_plain_handler_runs_again_only_if_it_has_not_handled_the_message(world, how):
    class Slow(Actor):
        @on(Note)
        async def note(self, note):
            await asyncio.sleep(100.0)
            got.append(note.text)
            if len(got) == 1:
                if how == "raises":
                    raise RuntimeError("once")
                getattr(self.context, how)()

    got, a = [], worker(world, Script())
    send(world, a, world.spawn(Slow, name="slow"), "112")
    world.run_for(s=1000.0)
    assert (got, stored_work(world)) == (list("1112"), [])


def test_an_async_handler_and_an_idempotency_key_of_the_recipient_work_as_usual(world):
    class Waiting(Durable):
        async def note(self, note):
            await asyncio.sleep(0.1)
            return super().note(note)

    a, b = worker(world, Script()), worker(world, Script(), "b", Waiting)
    notes = [Note("1", "key"), Note("1", "key"), Note("other", "key"), Note("2")]
    do(world, a, lambda actor: [actor.outbox.send(b, each) for each in notes])
    world.run_for(s=2.0)
    assert (texts(world, b), texts(world, a)) == (["1", "2"], ["other refused"])


def test_an_erased_sender_is_not_taken_for_a_repeat(world):
    async def erase():
        (head,) = await world.journal.claim([Name("tenure", "worker", b"a")])
        await world.journal.erase(head)

    a, b = worker(world, Script()), worker(world, Script(), "b")
    send(world, a, b, "12")
    world.run_for(s=1.0)
    world.crash(0)
    world.start(0)
    world.run(erase())
    a, b = worker(world, Script()), worker(world, Script(), "b")
    send(world, a, b, "3")
    world.run_for(s=1.0)
    assert texts(world, b) == ["1", "2", "3"]


@pytest.mark.parametrize(("kept", "failed_reads"), [(2, 0), (512, 8), (4, 8)])
def test_a_recipient_knows_each_sender_however_few_marks_it_keeps_or_reads_at_once(
    world, monkeypatch, kept, failed_reads
):
    """Failed reads shorten the next pages, and a short page does not mean that none follows."""

    def spawn():
        return worker(world, Script(), "b"), [worker(world, Script(), f"s{n}") for n in range(9)]

    monkeypatch.setattr(inbox, "MARKS_MAX", kept)
    monkeypatch.setattr("node.storage.work.pending.DELETE_AFTER_S", 100.0)
    b, senders = spawn()
    for sender in senders:
        send(world, sender, b, [sender.path])
    world.run_for(s=1.0)
    world.crash(0)
    world.start(0)
    world.journal_faults().only, world.journal_faults().lost_requests = "values", failed_reads
    b, senders = spawn()
    world.run_for(s=9.0)
    assert world.system().counters()["outbox: repeats"] >= 9
    assert texts(world, b) == [sender.path for sender in senders]


def test_wrong_uses_are_refused_and_a_full_queue_leaves_the_others_open(world, monkeypatch):
    monkeypatch.setattr(outbox, "QUEUE_MESSAGES_MAX", 2)
    a, b, c = (worker(world, Script(), name) for name in "abc")
    nameless = world.spawn(Actor)

    def misuse(actor):
        for text in "12":
            actor.outbox.send(b, Note(text))
        for recipient, note, error, text in [
            (b, Note("3"), PersistError, "2 messages .* per recipient"),
            (nameless, Note("3"), PersistError, "name="),
            ("b", Note("3"), TypeError, "invalid recipient"),
            (c, Note(3), MessageError, "text"),
        ]:
            with pytest.raises(error, match=text):
                actor.outbox.send(recipient, note)
        actor.outbox.send(c, Note("4"))
        return actor.outbox.pending(b), actor.outbox.pending()

    assert do(world, a, misuse) == (2, 3)
    world.run_for(s=1.0)
    assert (texts(world, b), texts(world, c)) == (["1", "2"], ["4"])
