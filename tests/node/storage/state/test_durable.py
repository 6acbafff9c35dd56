"""`DurableActor`: its commits, its rollbacks, and changes of its state's type."""

import asyncio
import collections
from dataclasses import dataclass, field, make_dataclass

import pydantic
import pytest

from node import (
    ActorFailedError,
    Ask,
    Changed,
    DurableActor,
    PersistentActor,
    Resume,
    job,
    message,
    on,
)
from node.testkit import World
from tests.node.persistence.accounts import (
    Account,
    Balance,
    Deposit,
    GetState,
    Ledger,
    Pay,
    Remind,
    Ring,
    Run,
    RunAsync,
    account,
    ask,
    restart,
    start,
)
from tests.node.persistence.wallets import Holder, Peek, RefusedError, Wallet


def wallet(world, log=None, **options):
    return account(world, log, cls=Wallet, **options)


def recovered(world, ref):
    return ask(world, restart(world, ref, cls=Wallet), GetState())


def put(**fields):
    return Run(lambda actor: vars(actor.state).update(fields))


def test_the_state_receipts_and_reminders_survive_a_restart(world):
    log = []
    ref = wallet(world, log)
    assert [ask(world, ref, Pay(key, 5)) for key in "aab"] == [5, 5, 10]
    ask(world, ref, Remind("r", 10))
    ref = restart(world, ref, log, cls=Wallet)
    assert ask(world, ref, Pay("a", 5)) == 5
    world.run_for(s=11)
    assert recovered(world, ref) == Ledger(10, [5, 5], rings=1)
    assert log == [5, 5]


def test_only_a_change_is_written_and_a_reader_sees_the_latest_state(world):
    ref = wallet(world)
    for command in (Balance(), Deposit(1), put(balance=1), Deposit(2), Balance()):
        ask(world, ref, command)
    last = world.run(world.system().journal.read("account")).entries[-1]
    assert (last.entity_id, last.seq, last.event) == ("1", 2, Changed(Ledger(3, [1, 2])))


def test_a_failure_returns_to_the_last_commit_even_if_that_is_unconfirmed(world):
    ref = wallet(world)
    tasks = [start(world, ref, Deposit(amount)) for amount in (1, -7, 2)]
    world.run_for(s=1)
    assert isinstance(tasks[1].exception(), RefusedError)
    assert tasks[2].result() == 3
    assert world.system().counters()["journal: recoveries"] == 1
    assert recovered(world, ref) == Ledger(3, [1, 2])


@pytest.mark.parametrize(
    ("command", "text"),
    [
        (put(balance="1"), "Ledger.balance: expected int"),
        (put(balance=1, extra=1), "Ledger.extra is not a field"),
        (put(amounts=[2**60] * 120_000), "the limit is 1048576"),
        (Run(lambda actor: setattr(actor, "state", 3)), "expected Ledger"),
        (Run(lambda actor: delattr(actor, "state")), "expected Ledger"),
        (Run(lambda actor: actor.state.amounts.append(9) or 1 / 0), "division"),
    ],
)
def test_a_failure_or_a_state_that_cannot_be_stored_changes_nothing(world, command, text):
    ref = wallet(world, supervision=Resume())
    ask(world, ref, Deposit(1))
    with pytest.raises(ActorFailedError, match=text):
        ask(world, ref, command)
    assert ask(world, ref, GetState()) == recovered(world, ref) == Ledger(1, [1])


def test_a_state_that_would_come_back_differently_is_refused_at_the_start(world):
    class Counts(Holder[dict[str, int]]):
        def __init__(self, *_):
            self.state = collections.defaultdict(int)

    with pytest.raises(ActorFailedError, match="defaultdict would come back"):
        ask(world, account(world, cls=Counts), Peek())


@pytest.mark.parametrize("waits", ["sleep", "ask"])
def test_waiting_after_a_change_fails_and_shows_the_change_to_no_one(world, waits):
    ref, probe, seen = wallet(world, supervision=Resume()), world.probe(), []

    async def work(actor):
        await asyncio.sleep(0.1)
        actor.state.balance = 9
        asyncio.get_running_loop().call_soon(lambda: seen.append(actor.state.balance))
        await (asyncio.sleep(1) if waits == "sleep" else probe.ref.ask(Balance()))

    with pytest.raises(ActorFailedError, match="change the state last"):
        ask(world, ref, RunAsync(work))
    assert seen == [0]
    assert world.system().counters().get("journal: events", 0) == 0


def test_an_async_handler_may_change_the_state_after_its_last_await(world):
    async def work(actor):
        await asyncio.sleep(0.1)
        actor.state = Ledger(4)

    ref = wallet(world)
    ask(world, ref, RunAsync(work))
    assert recovered(world, ref) == Ledger(4)


async def meddle(actor):
    await asyncio.sleep(0.1)
    actor.state.balance = 99


def test_a_change_by_another_task_is_undone_and_reported(world):
    ref = wallet(world)
    ask(world, ref, Run(lambda actor: actor.context.create_task(meddle(actor)) and None))
    world.run_for(s=1)
    assert ask(world, ref, Deposit(1)) == 1
    assert ["outside a handler" in failure.text for failure in world.failures] == [True]


def test_a_handler_fails_if_its_own_task_has_changed_the_state(world):
    ref = wallet(world)
    with pytest.raises(ActorFailedError, match="outside a handler"):
        ask(world, ref, RunAsync(lambda actor: asyncio.gather(meddle(actor))))
    assert ask(world, ref, Balance()) == 0


def test_a_job_changes_the_state_only_through_its_messages(world):
    class Working(Wallet):
        @job(Ring)
        async def work(self, _request, run):
            self.state.balance = 99
            await run.commit(Deposit(1))

    ref = account(world, cls=Working)
    ask(world, ref, Run(lambda actor: actor.jobs.start("j", Ring("j"))))
    world.run_for(s=1)
    assert recovered(world, ref) == Ledger(1, [1])
    assert "outside a handler" in world.failures[0].text


def test_a_constructor_that_fails_at_a_restart_loses_nothing(world):
    class Fragile(Wallet):
        def __init__(self, name, log):
            log.append("built")
            self.log = [1 / (len(log) - 2)]

    ref = account(world, [], cls=Fragile)
    ask(world, ref, Deposit(1))
    start(world, ref, Run(lambda _: 1 / 0))
    world.run_for(s=10)
    assert ask(world, ref, Balance()) == 1
    assert [each.type_name for each in world.failures] == ["ZeroDivisionError"] * 2


def test_a_pydantic_state_is_compared_and_restored(world):
    class Basket(pydantic.BaseModel):
        items: dict[str, int] = {}
        tags: set[str] = set()

    class Shopper(Holder[Basket]):
        pass

    ref = account(world, cls=Shopper, supervision=Resume())
    ask(world, ref, Run(lambda actor: actor.state.items.update(tea=1)))
    with pytest.raises(ActorFailedError):
        ask(world, ref, Run(lambda actor: actor.state.tags.add("x") or 1 / 0))
    expected = "Basket(items={'tea': 1}, tags=set())"
    assert (
        ask(world, ref, Peek()) == ask(world, restart(world, ref, cls=Shopper), Peek()) == expected
    )
    assert world.system().counters()["journal: events"] == 1


def test_pre_start_commits_its_change_and_that_of_post_stop_is_reported(world):
    class Hooked(Wallet):
        def pre_start(self):
            self.state.rings += 1

        def post_stop(self, reason):
            self.state.rings += 100

    ref = account(world, cls=Hooked)
    ask(world, ref, Balance())
    assert recovered(world, ref).rings == 1
    assert "outside a handler" in world.failures[0].text


def version(*fields, **namespace):
    class Version(Holder[make_dataclass("Purse", fields, namespace=namespace)]):
        pass

    return Version


OLD = version(("cents", int, 0), ("note", str, ""))
RENAMED = version(
    ("amount", int, 0), ("tags", list[str], field(default_factory=list)),
    __former_fields__={"cents": "amount", "note": None},
)  # fmt: skip
LOSSY = version(("note", str, ""))


def test_the_state_evolves_like_an_event_and_is_never_replaced_by_the_initial_one(world):
    ref = account(world, cls=OLD)
    ask(world, ref, put(cents=5))
    ref = restart(world, ref, cls=LOSSY)
    with pytest.raises(ActorFailedError, match=r"Purse\.cents is unknown"):
        ask(world, ref, Peek())
    assert ask(world, account(world, cls=RENAMED), Peek()) == "Purse(amount=5, tags=[])"
    (entry,) = world.run(world.system().journal.read("account")).entries
    assert entry.event.state.amount == 5


class Untyped(PersistentActor):
    def __init__(self, *_):
        self.state = 0

    def apply(self, event):
        pass

    def receive(self, _message):
        return 0


@pytest.mark.parametrize("count", [1, 3])
@pytest.mark.parametrize(("first", "second"), [(Account, Wallet), (Wallet, Untyped)])
def test_switching_between_the_two_kinds_of_actor_is_refused(world, first, second, count):
    ref = account(world, cls=first)
    for _ in range(count):
        ask(world, ref, Deposit(1))
    world.run(world.journal.compact())
    with pytest.raises(ActorFailedError, match=r"Actor wrote it.*new type name"):
        ask(world, restart(world, ref, cls=second), Deposit(1))
    world.run_for(s=1)
    assert ask(world, account(world, cls=first), Balance()) == count


@pytest.mark.parametrize(("cls", "text"), [(LOSSY, "Purse.cents"), (Untyped, "DurableActor wrote")])
def test_a_member_that_cannot_read_the_stored_states_is_not_ready(cls, text):
    actors, handles = [OLD], []

    def setup(system):
        start_type = system.cluster.sharding.start
        handles.append(start_type(type_name="purse", actor=actors[0], shard_count=2))

    @message("wallet.add")
    class Add(Ask[None]):
        pass

    class Adding(OLD):
        @on(Add)
        def add(self, _command):
            self.state.cents += 1

    actors[0] = Adding
    with World(seed=1, nodes=1, setup=setup) as world:
        world.until_all_up()
        for _ in range(3):
            world.run(handles[0]["a"].ask(Add()))
        world.run_for(s=1)
        world.run(world.journal.compact())
        world.crash(0)
        actors[0] = cls
        world.restart(0)
        world.run_for(s=10)
        assert text in world.system().journal_state()["problem"]


def test_a_class_needs_neither_a_constructor_nor_a_record(world):
    class Counter(DurableActor[int]):
        @on(Deposit)
        def add(self, command):
            self.state += command.amount
            return self.state

    for expected in (2, 4):
        ref = world.spawn(Counter, "id", persistence_id="counter")
        assert ask(world, ref, Deposit(2)) == expected
        world.stop(ref)
        world.run_for(s=1)


@pytest.mark.parametrize("persists", [False, True])
def test_a_world_reports_a_persistent_actor_that_changes_its_state_outside_apply(world, persists):
    def work(actor):
        actor.state.amounts.append(5)
        if persists:
            actor.deposit(Deposit(1))

    ref = account(world)
    with pytest.raises(ActorFailedError, match=r"outside apply\(\).*DurableActor"):
        ask(world, ref, Run(work))
    assert ask(world, ref, GetState()) == Ledger()


@dataclass
class Line:
    count: int


def test_a_snapshot_uses_the_declared_type_of_the_state(world):
    class Lines(PersistentActor[dict[str, Line]]):
        snapshot_every = 1

        def __init__(self, *_):
            self.state = {}

        def apply(self, event):
            self.state[event.key] = Line(1)

        def receive(self, message):
            self.persist(message)

    account(world, cls=Lines).tell(Ring("a"))
    world.run_for(s=1)
    assert world.system().counters()["journal: snapshots"] == 1
