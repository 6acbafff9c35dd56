"""`self.erase()` and `self.exists`."""

import asyncio

import pytest

from node import (
    ActorFailedError,
    Entity,
    FeedGapError,
    JobNotFoundError,
    PersistError,
    query,
)
from node.entity_stores.store import MemoryEntityStore
from node.testkit import World
from tests.node.persistence.accounts import Account, Deposit, Run, account, ask, restart
from tests.node.services.feeds.rooms import Listener
from tests.scenarios.persistence.customers import Customer, Eager, Shop, UnknownError
from tests.scenarios.persistence.erasers import Board, Counted, Tally
from tests.support.marks import slow_after_first

NOTHING, GONE = (0, 0, set()), (False, 0, 0)
both_classes = pytest.mark.parametrize("cls", slow_after_first([Eager, Customer]))


@both_classes
def test_a_command_erases_everything_and_its_outbox_still_arrives(cls):
    with Shop(cls) as shop:
        shop.log.append("office closed")
        shop.do(shop.ann.fill())
        assert shop.ids() == ["ann"]
        assert shop.do(shop.ann.delete()) == 5
        assert (shop.ids(), shop.stored()) == ([], (0, 2, set()))
        shop.crash("a")
        shop.log.clear()
        shop.restart("a")
        shop.run_for(s=60)
        assert shop.do(shop.office.notes()) == ["hello", "bye"]
        assert (shop.stored(), shop.log) == (NOTHING, [])


@pytest.mark.parametrize(
    "code",
    slow_after_first(
        [
            "self.erase()",
            "self.erase(); self.fill.inline(); self.jobs.clear('collect'); self.erase()",
            "self.jobs.cancel('collect'); self.erase()",
            "self.reminders.once('expire', 1, self.delete.message())",
            "self.wind_up.start('end')",
        ]
    ),
)
def test_no_job_reminder_or_timer_outlives_the_erasure(code, caplog):
    with Shop(Eager) as shop:
        shop.do(shop.ann.fill())
        shop.do(shop.ann.run(code))
        shop.run_for(s=40)
        assert (shop.stored(), shop.log) == (NOTHING, ["start", "stop"])
        assert not [each for each in caplog.records if each.levelname == "ERROR"]


@both_classes
def test_a_repeat_neither_revives_it_nor_erases_its_successor(cls):
    with Shop(cls) as shop:
        for _ in range(2):
            assert shop.do(shop.ann.once("add", 3)) == 3
            assert shop.do(shop.ann.once("delete", "bye")) == 3
            assert shop.ids() == []
        assert shop.do(shop.ann.add(4)) == 4
        assert shop.do(shop.ann.once("delete", "bye")) == 3
        assert shop.do(shop.ann.see()) == (True, 4, int(cls is Eager))


@both_classes
def test_a_repeated_post_neither_revives_it_nor_erases_its_successor(cls):
    with Shop(cls) as shop:
        shop.do(shop.office.close("ann"))
        shop.run_for(s=0.1)  # the sender has not deleted its rows yet
        shop.crash("a")
        shop.restart("a")
        shop.run_for(s=30)
        assert shop.system("a").counters()["outbox: repeats"] >= 2
        assert (shop.stored(), shop.do(shop.office.notes())) == (NOTHING, ["bye"])


@pytest.mark.slow
def test_pre_start_runs_before_a_new_post_to_an_entity_that_only_empties_its_outbox():
    with Shop(Eager) as shop:
        shop.log.append("office closed")
        shop.do(shop.ann.delete())
        shop.run_for(s=1)
        assert shop.log.count("start") == 1
        post = "ann = self.context.entities(Customer)['ann']; "
        shop.do(shop.customers["bob"].run(post + "self.outbox.send(ann, ann.add.message(3))"))
        shop.run_for(s=1)
        assert shop.log.count("start") == 3  # One of these is Bob's.
        assert shop.do(shop.ann.see()) == (True, 3, 1)


@pytest.mark.slow
def test_an_actor_that_is_spawned_on_an_erased_stream_keeps_running():
    """Unlike the entities of its type, it would not be started again by its next message."""

    def setup(system):
        system.cluster.sharding.start(type_name="account", actor=Account, shard_count=1)

    with World(1, "a", setup=setup).until_all_up() as world:
        ref = account(world)
        ask(world, ref, Deposit(5))
        ask(world, ref, Run(lambda actor: actor.erase()))
        ref = restart(world, ref)
        world.run_for(s=1)
        assert ask(world, ref, Deposit(1)) == 1


def test_calls_behind_the_erasure_reach_the_successor_in_order():
    with Shop() as shop:
        shop.journal_faults("a").delay_s = 0.01
        ann = shop.ann

        async def calls():
            lives = ([ann.add(n), ann.delete(), ann.see()] for n in range(1, 21))
            return await asyncio.gather(*(call for life in lives for call in life))

        assert shop.do(calls()) == [each for n in range(1, 21) for each in (n, n, GONE)]
        assert shop.do(ann.peek()) == (False, 0)


@pytest.mark.parametrize("steps", slow_after_first(range(10)))
@pytest.mark.parametrize("fault", slow_after_first(["crash", "leave", "lost reply"]))
def test_a_fault_at_any_point_erases_once(fault, steps):
    with Shop(Eager, "a b") as shop:
        shop.do(shop.ann.fill())
        host = shop.host()
        faults = shop.journal_faults(host)
        faults.delay_s = faults.reply_delay_s = 0.01
        call = shop.begin(shop.ann.delete())
        shop.run_for(s=0.007 * steps)
        if fault == "lost reply":
            faults.lost_replies = 2
        else:
            getattr(shop, fault)(host)
        shop.run_for(s=15)
        assert (call.result(), shop.stored()) == (5, NOTHING)
        assert shop.do(shop.office.notes()) == ["hello", "bye"]


@pytest.mark.slow
def test_a_stand_in_erases_it_behind_its_paused_host():
    class Covered(Eager):
        stand_in = True

    with Shop(Covered, "a b c", one_host=False) as shop:
        shop.do(shop.ann.fill())
        host = shop.host()
        shop.pause(host, s=2)
        assert shop.do(shop.ann.delete()) == 5
        assert shop.log.count("start") == 2
        shop.run_for(s=60)
        assert (shop.stored(), shop.do(shop.office.notes())) == (NOTHING, ["hello", "bye"])
        assert "collected" not in shop.log


def test_a_command_that_assigns_the_initial_state_creates_it():
    with Shop() as shop:
        assert [shop.do(shop.ann.sign_up()) for _ in range(2)] == [True, False]


@pytest.mark.parametrize("after_s", slow_after_first([0, 31]))
def test_its_jobs_have_no_result(after_s):
    with Shop() as shop:
        shop.do(shop.ann.run("self.state = 1; self.collect.start('key')"))
        shop.run_for(s=after_s)
        shop.do(shop.ann.delete())
        with pytest.raises(JobNotFoundError):
            shop.do(shop.ann.collect.result("key"))


def test_an_async_pre_start_runs_before_the_first_new_message_and_cannot_erase():
    class Patient(Customer):
        async def pre_start(self):
            await asyncio.sleep(0.1)
            with pytest.raises(PersistError, match="while it starts"):
                self.erase()
            self.log.append(self.exists)

    with Shop(Patient) as shop:
        shop.do(shop.ann.add(1))
        for _ in range(2):
            assert shop.do(shop.ann.once("delete", "bye")) == 1
        assert shop.log == [False]
        assert (shop.do(shop.ann.peek()), shop.log) == ((False, 0), [False, False])
        assert shop.do(shop.ann.add(2)) == 2


@pytest.mark.slow
def test_a_named_subscriber_does_not_revive_it():
    with Shop() as shop:

        async def follow():
            async with shop.ann.subscribe(Customer.news, name="bob"):
                await shop.ann.add(1)
                await shop.ann.delete()
                await asyncio.sleep(5)
                return await shop.ann.run("assert self.news.subscribers() == ['bob']")

        assert not shop.do(follow())
        shop.run_for(s=10)
        assert (shop.ids(), shop.stored()) == ([], NOTHING)


def test_a_handler_that_raises_erases_nothing():
    with Shop() as shop:
        shop.do(shop.ann.fill())
        with pytest.raises(UnknownError):
            shop.do(shop.ann.run("self.erase(); raise UnknownError"))
        assert shop.do(shop.ann.see()) == (True, 5, 1)


def test_a_refused_message_returns_to_an_entity_that_does_not_exist():
    with Shop() as shop:
        shop.do(shop.ann.add(1))
        shop.do(shop.ann.delete(text="refuse"))
        shop.run_for(s=2)
        assert (shop.log, shop.stored()) == (["returned, exists=False"], NOTHING)


def test_a_refusal_that_is_not_handled_yet_outlives_the_erasure():
    with Shop() as shop:
        shop.log.append("returns fail")
        shop.do(shop.ann.run("self.report('refuse')"))
        shop.run_until(lambda: shop.failures)
        shop.do(shop.ann.delete())
        shop.log.clear()
        shop.run_for(s=20)
        assert (shop.log, shop.stored()) == (["returned, exists=False"], NOTHING)


def test_a_remembered_entity_is_forgotten():
    store = MemoryEntityStore()
    with Shop(Eager, remember=store) as shop:
        shop.do(shop.ann.run("self.erase()"))
        shop.run_for(s=5)
        assert not any(shop.do(store.load("customers.customer", shard)) for shard in range(2))


@pytest.mark.parametrize("ending", ["", "; self.context.passivate()"])
def test_a_subscriber_gets_the_last_item_and_then_a_gap(ending):
    with Shop() as shop:
        listener = Listener(shop, "web", shop.ann.subscribe(Customer.news))
        shop.do(shop.ann.run(f"self.news.publish('bye'); self.erase(){ending}"))
        shop.run_until(lambda: listener.error)
        assert (listener.got, type(listener.error)) == ([(1, "bye")], FeedGapError)
        shop.do(shop.ann.run("self.news.publish('hello')"))
        late = Listener(shop, "web", shop.ann.subscribe(Customer.news))
        assert (late.until(1), late.got[0][0]) == (["hello"], 2)


@pytest.mark.parametrize(
    ("code", "is_dropped"),
    [
        ("self.collect.start('other'); self.jobs.cancel('other'); self.erase()", False),
        ("self.collect.start('collect'); self.erase()", False),
        ("self.jobs.clear('collect'); self.erase()", False),
        ("self.reminders.once('interest', 9, self.add.message(1)); self.erase()", True),
        ("self.erase(); self.jobs.cancel('collect'); self.report('bye')", False),
        ("self.reminders.every('end', 1, self.delete.message())", False),
        ("self.wind_up.start('end')", False),
    ],
)
def test_a_reminder_that_the_erasing_command_sets_is_dropped_with_a_warning(
    code, is_dropped, caplog
):
    with Shop() as shop:
        shop.do(shop.ann.fill())
        shop.do(shop.ann.run(code))
        shop.run_for(s=2)
        assert shop.stored() == NOTHING
        assert ("calls self.erase(), which deletes that too" in caplog.text) == is_dropped


@pytest.mark.parametrize(
    "code",
    [
        "self.erase(); self.collect.start('other')",
        "self.collect.start('other'); self.erase()",
        "self.collect.enqueue('collect'); self.erase()",
        "self.jobs.clear('collect'); self.collect.enqueue('collect'); self.erase()",
    ],
)
def test_a_command_that_starts_a_job_and_erases_fails(code):
    with Shop() as shop:
        shop.do(shop.ann.fill())
        with pytest.raises(ActorFailedError, match="erase in the handler of its JobEnded"):
            shop.do(shop.ann.run(code))
        assert shop.do(shop.ann.see())[:2] == (True, 5)


@pytest.mark.parametrize("has_successor", [False, True])
def test_only_a_key_from_before_the_erasure_is_reported(has_successor, caplog):
    with Shop() as shop:
        assert shop.do(shop.ann.add.options(key="old")(1)) == 1
        for _ in range(2):
            shop.do(shop.ann.delete.options(key="delete")())
        for _ in range(2 * has_successor):
            assert shop.do(shop.ann.add.options(key="new")(5)) == 5
        assert "before its entity was erased" not in caplog.text
        assert shop.do(shop.ann.add.options(key="old")(1)) == 1
        assert "add did not run, and got the reply from before its entity was erased" in caplog.text


def test_the_key_of_an_inline_call_is_reported_too(caplog):
    with Shop() as shop:
        for code in ("self.once.inline('add', 1)", "self.erase()", "self.once.inline('add', 1)"):
            assert "before its entity was erased" not in caplog.text
            shop.do(shop.ann.run(code))
        assert "once did not run" in caplog.text


@pytest.mark.parametrize(
    ("code", "exists"),
    [
        ("self.state = 1", True),
        ("self.invoices[1] = ''", True),
        ("self.news.publish('')", True),
        ("self.reminders.once('later', 99, self.delete.message())", False),
        ("pass", False),
    ],
)
def test_it_exists_once_an_earlier_commit_has_stored_data(code, exists):
    with Shop() as shop:
        for _ in range(2):
            assert not shop.do(shop.ann.run(code))
            assert shop.do(shop.ann.see())[0] == shop.do(shop.ann.peek())[0] == exists
            shop.do(shop.ann.run("self.context.passivate()"))
            assert shop.do(shop.ann.see())[0] == bool(shop.ids()) == exists
            assert not shop.do(shop.ann.run("self.erase()"))


def test_events_and_their_snapshot_are_erased_and_readers_are_told():
    with World(1, "a", setup=Tally).until_all_up() as world:
        tally = world.system().entities(Tally)["x"]
        replies = [world.run(tally.count()) for _ in range(9)]
        assert replies == [(n % 4 > 0, n % 4 + 1) for n in range(9)]
        page = world.run(world.system().journal.read("own-erasure.tally"))
        assert (page.erasures, page.entries) == ([("x", 6)], [("x", 7, Counted())])


def test_a_class_keeps_its_own_names_and_a_singleton_starts_again():
    with World(1, "a", setup=Board).until_all_up() as world:
        board = world.system().singleton(Board)
        for expected in (11, 1):
            assert (world.run(board.erase()), world.run(board.get())) == ("the mixin's", expected)


class Misplaced(Entity[int], name="own-erasure.misplaced", shard_count=1):
    @query
    def read(self) -> None:
        self.erase()


def test_it_is_refused_in_a_query():
    with World(1, "a", setup=Misplaced).until_all_up() as world:
        entity = world.system().entities(Misplaced)["x"]
        with pytest.raises(ActorFailedError, match="query cannot"):
            world.run(entity.read())


@pytest.mark.parametrize(
    ("code", "is_lost"),
    [
        ("self.erase(); self.state = 7", True),
        ("self.erase(); self.invoices[99] = 'x'", True),
        ("self.state = 7; self.invoices[99] = 'x'; self.erase()", False),
        ("self.exists; self.erase(); self.state", False),
    ],
)
def test_a_write_after_the_erasure_is_dropped_with_a_warning(code, is_lost, caplog):
    with Shop() as shop:
        shop.do(shop.ann.fill())
        shop.do(shop.ann.run(code))
        shop.run_for(s=2)
        assert shop.stored() == NOTHING
        assert ("after self.erase()" in caplog.text) == is_lost
