"""A command that has called another runs to its end before any other command of its entity."""

import asyncio
import contextlib
import itertools

import pytest

from node import (
    Ask,
    AskTimeoutError,
    DomainError,
    DurableMap,
    JobEnded,
    Run,
    Undeliverable,
    command,
    job,
    message,
    on,
    ref_of,
)
from node.journal.memory import MemoryJournal
from node.storage.due import turns
from node.storage.work import begun
from tests.scenarios.jobs.repeats.handlers import WAYS, Handler, handling, send
from tests.scenarios.jobs.repeats.rig import ClosedError, Scripted, Wallet, cluster
from tests.support.marks import slow, slow_after_first
from tests.support.work_commands import Operator


async def numbered(actor):
    """Its call depends on the state, so it differs if another command has come first."""
    await actor.wallet.add(len(actor.state) + 1)
    await asyncio.sleep(8)


async def two_calls_and_no_end(actor):
    await actor.wallet.add(1)
    await actor.context.entities(Wallet)["other"].charge("order")
    await asyncio.Event().wait()


CALLS = "Wallet.add on /sharding/repeats-wallet/x; Wallet.charge on /sharding/repeats-wallet/other"


@message("repeats.take", idempotency_key="key")
class Take(Ask[None]):
    key: str
    amounts: list[int]


class Other(Handler, name="repeats-other", shard_count=6):
    """More ways to reach the handler. Without stand-ins."""

    stand_in = False

    @command
    def through(self, way: str) -> None:
        if way == "refusal":
            self.outbox.send(self.wallet, self.wallet.add.message(-100))
        else:
            self.quick.start("quick", way)

    @job(attempts=None, drain_s=0)
    async def quick(self, run: Run, way: str) -> str:
        if way == "unkeyed commit":
            await run.commit(self.handle.message())
        return way

    @on(JobEnded)
    async def ended(self, ended):
        if ended.result == "job's end":
            await self.rig(self)
            self.state.append(0)

    @on(Undeliverable)
    async def refused(self, _refusal):
        await self.rig(self)
        self.state.append(0)

    @command
    async def take(self, amounts: list[int], blob: bytes = b"") -> None:
        await self.wallet.add(amounts.pop())
        await asyncio.sleep(8)

    @on(Take)
    async def taken(self, take):
        await self.wallet.add(take.amounts.pop())
        await asyncio.sleep(8)


def other(body, **options):
    return cluster(lambda system: system.host(Other, body), **options)


def give_up(rig, cls=Handler):
    with pytest.raises(AskTimeoutError):
        rig.call(rig.of(cls).handle.options(timeout_s=1)())


def abandoned(caplog):
    return [(each.why, each.calls) for each in caplog.records if "is abandoned" in each.msg]


def overtake_and_restart(rig, fault, cls=Handler):
    rig.world.run_for(s=1)
    rig.start(rig.of(cls).add(7))
    rig.world.run_for(s=0.1)
    rig.restart(fault)
    rig.world.run_for(s=20)


@pytest.mark.parametrize("fault", slow_after_first(["crash", "leave"]))
@pytest.mark.parametrize("way", ["call", *WAYS])
def test_no_command_overtakes_it(way, fault, caplog):
    """Covers I-950."""
    with handling(numbered) as rig:
        send(rig, way)
        overtake_and_restart(rig, fault)
        assert (rig.entries(), rig.entries(cls=Handler)) == ([1], [0, 7])
        assert (rig.warned(), abandoned(caplog)) == (0, [])


@pytest.mark.parametrize("way", slow_after_first(["job's end", "refusal"]))
def test_no_command_overtakes_the_handler_of_an_outcome(way):
    with other(numbered) as rig:
        rig.call(rig.of(Other).through(way))
        overtake_and_restart(rig, "leave", Other)
        assert (rig.entries(), rig.entries(cls=Other)) == ([1], [0, 7])


@pytest.mark.parametrize("way", slow_after_first(["reminder", "call", "outbox"]))
def test_no_command_overtakes_it_when_its_instance_goes_on(way):
    """A short loss of contact interrupts the handler, and nothing else."""
    runs = []

    async def body(actor):
        runs.append(rig.world.here().name)
        await numbered(actor)

    class Alone(Handler, name="repeats-alone", shard_count=1):
        stand_in = False

        @command
        def through(self, way: str) -> None:
            me = self.context.entities(Alone)["x"]
            if way == "reminder":
                self.reminders.once("due", 0, self.handle.message())
            else:
                self.outbox.send(me, me.handle.message())

    with cluster(lambda system: system.host(Alone, body), nodes="a b c") as rig:
        alone = rig.of(Alone)
        rig.start(alone.handle() if way == "call" else alone.through(way))
        rig.world.run_for(s=1)
        rig.start(alone.add(7))
        rig.world.run_for(s=0.1)
        rig.world.partition(f"{runs[0]} | {' '.join(sorted(set('abc') - {runs[0]}))}")
        rig.world.run_until(lambda: rig.world[runs[0]].system.counters().get("authority: losses"))
        rig.world.heal_all()
        rig.world.run_for(s=20)
        assert (rig.entries(), rig.entries(cls=Alone), runs) == ([1], [0, 7], [runs[0]] * 2)


@pytest.mark.parametrize("away_s", slow_after_first([900, 0]))
def test_it_ends_without_its_caller(away_s):
    with other(numbered) as rig:
        give_up(rig, Other)
        rig.world.crash("a")
        rig.world.run_for(s=away_s)  # the caller's key expires
        rig.world.restart("a")
        rig.world.run_for(s=20)
        assert rig.entries() == [1]
        assert rig.call(rig.of(Other).entries.options(timeout_s=1)()) == [0]


@pytest.mark.parametrize("is_method", [True, False])
def test_its_second_run_gets_the_arguments_as_they_came(is_method):
    with other(None) as rig:
        proxy, amounts = rig.of(Other), [1, 2, 3]
        call = proxy.take(amounts) if is_method else ref_of(proxy).ask(Take("k", amounts), 60)
        taking = rig.start(call)
        overtake_and_restart(rig, "crash", Other)
        assert (taking.result(), rig.entries()) == (None, [3])


def test_its_caller_gets_the_refusal_of_its_second_run():
    async def body(actor):
        await numbered(actor)
        await actor.wallet.add(-1)
        raise ClosedError

    with handling(body) as rig:
        call = rig.start(rig.of(Handler).handle())
        overtake_and_restart(rig, "crash")
        assert (type(call.exception()), rig.entries()) == (ClosedError, [1, -1])
        assert rig.entries(cls=Handler) == [7]


@pytest.mark.parametrize("way", slow_after_first(["commit", "step", "outbox"]))
def test_its_stored_sender_gets_the_refusal_of_its_second_run(way):
    async def body(actor):
        await numbered(actor)
        raise ClosedError

    with handling(body) as rig:
        send(rig, way)
        overtake_and_restart(rig, "crash")
        assert (rig.entries(), rig.entries(cls=Handler)) == ([1], [7])


def test_its_second_run_gets_an_initial_state_that_varies():
    class Fresh(Handler, name="repeats-fresh", shard_count=6):
        notes = DurableMap[str, int]()

        def __init__(self, entity_id, body):
            super().__init__(entity_id, body)
            self.state = [next(numbers)]

    async def body(actor):
        await actor.wallet.add(actor.state[0])
        await asyncio.sleep(8)
        actor.notes["key"] = 1

    numbers = itertools.count(1)
    with cluster(lambda system: system.host(Fresh, body)) as rig:
        rig.start(rig.of(Fresh).handle())
        overtake_and_restart(rig, "crash", Fresh)
        (number,) = rig.entries()
        assert rig.entries(cls=Fresh) == [number, 0, 7]


def test_no_call_leaves_before_it_is_stored():
    async def body(actor):
        await asyncio.sleep(1)
        await asyncio.gather(actor.wallet.add(1), actor.wallet.entries(), actor.wallet.add(2))

    with handling(body) as rig:
        assert rig.entries() == []
        call = rig.start(rig.of(Handler).handle())
        rig.world.run_for(s=0.5)
        meters = rig.world["a"].system.runtime.meters
        rig.world.journal_faults("a").unavailable, handled = True, meters.handled
        rig.world.run_for(s=1.2)
        assert meters.handled == handled
        rig.world.journal_faults("a").unavailable = False
        rig.world.run_until(call.done, within_s=10)
        assert rig.entries() == [1, 2]


@pytest.mark.parametrize("is_in_task", slow_after_first([False, True]))
def test_no_call_leaves_a_fenced_instance(is_in_task):
    runs = []
    finished = []

    async def body(actor):
        runs.append(actor)
        await asyncio.sleep(1)
        call = actor.wallet.add(len(runs))
        await (asyncio.gather(call, return_exceptions=True) if is_in_task else call)
        finished.append(len(runs))

    async def fence():
        executors = rig.world["a"].system.runtime.persistence().executors
        (name,) = executors
        await executors[name].journal.claim([name])

    with other(body) as rig:
        call = rig.start(rig.of(Other).handle())
        rig.world.run_for(s=0.5)
        rig.world.run(fence(), node="a")
        rig.world.run_until(call.done, within_s=10)
        assert rig.entries() == [2]
        assert finished == [2]


def test_a_row_that_has_outlived_its_command_blocks_nothing(monkeypatch, caplog):
    """The previous release can finish the command without seeing the row."""
    with other(numbered) as rig:
        with monkeypatch.context() as patch:
            patch.setattr(begun.BegunEntry, "delete", lambda *_: None)
            rig.call(rig.of(Other).handle())
            rig.world.crash("a")
        rig.world.restart("a")
        rig.world.until_all_up()
        assert rig.call(rig.of(Other).add.options(timeout_s=5)(7)) == 7
        assert (rig.entries(), rig.entries(cls=Other), abandoned(caplog)) == ([1], [0, 7], [])


def test_each_command_costs_one_commit_and_gathered_ones_share_it(monkeypatch):
    async def body(actor):
        await actor.wallet.entries()
        for together in amounts:
            wallets = actor.context.entities(Wallet)
            await asyncio.gather(*(wallets[str(each)].add(each) for each in together))

    async def append(journal, commits):
        streams.extend(each.stream for each in commits)
        return await original(journal, commits)

    streams, original = [], MemoryJournal.append
    monkeypatch.setattr(MemoryJournal, "append", append)
    with handling(body) as rig:
        rig.call(rig.of(Handler).add(1))
        own = streams[-1]
        plans = ([], 1), ([[1]], 2), ([range(50)], 2), ([[1], [2], [3]], 4)
        for amounts, count in plans:  # noqa: B007 - `body` reads it
            streams.clear()
            rig.call(rig.of(Handler).handle())
            rig.world.run_for(s=0.5)
            assert streams.count(own) == count
        amounts = [[1]]
        rig.restart()  # the new instance must look up the log
        rig.entries(cls=Handler)
        streams.clear()
        rig.call(rig.of(Handler).handle())
        rig.world.run_for(s=0.5)
        assert streams.count(own) == 2


def test_queries_pass_and_a_backlog_does_not_delay_it(monkeypatch):
    with handling(numbered) as rig:
        send(rig, "reminder")
        rig.world.run_for(s=1)
        monkeypatch.setattr(turns, "WINDOW", 0)  # no due row gets a turn
        rig.restart("crash")
        assert rig.call(rig.of(Handler).entries.options(timeout_s=1)()) == []
        adding = rig.start(rig.of(Handler).add(7))
        rig.world.run_for(s=1)
        assert rig.call(rig.of(Handler).entries.options(timeout_s=1)()) == []
        rig.world.run_until(adding.done, within_s=8)
        assert (rig.entries(), rig.entries(cls=Handler)) == ([1], [0, 7])


def test_what_cannot_be_stored_runs_with_a_warning(monkeypatch):
    monkeypatch.setattr(begun, "COMMIT_BYTES_MAX", 1000)
    with other(lambda actor: actor.wallet.add(1)) as rig:
        rig.call(rig.of(Other).through("unkeyed commit"))
        rig.call(rig.of(Other).take([2], bytes(1000)))
        assert sorted(rig.entries()) == [1, 2]
        assert rig.warned("handle", "run.commit without a key", "run.step") == 1
        assert rig.warned("take", "the limit is 1000") == 1


# Abandoning it


def test_it_is_abandoned_once_it_has_lost_two_members(caplog):
    """Covers I-951."""
    with other(two_calls_and_no_end) as rig:
        give_up(rig, Other)
        for _ in range(2):
            assert abandoned(caplog) == []
            rig.restart("crash")
            rig.world.run_for(s=3)
        assert rig.call(rig.of(Other).add.options(timeout_s=1)(7)) == 7
    assert abandoned(caplog) == [
        ("2 members were lost while they ran it", f"{CALLS}; perhaps more")
    ]


def test_deploys_alone_never_abandon_it(caplog):
    with other(numbered) as rig:
        give_up(rig, Other)
        for _ in range(3):
            rig.restart()
            rig.world.run_for(s=1)
        rig.call(rig.of(Other).add(7))
        assert (rig.entries(), rig.entries(cls=Other), abandoned(caplog)) == ([1], [0, 7], [])


def test_it_is_abandoned_before_the_receipts_of_its_calls_expire(caplog):
    with other(numbered) as rig:
        give_up(rig, Other)
        rig.world.crash("a")
        rig.client = None
        rig.world.crash("web")
        rig.world.run_for(s=23.5 * 3600)
        rig.world.restart("a")
        rig.world.run_until(lambda: abandoned(caplog), within_s=30)
    assert "23 hours" in abandoned(caplog)[0][0]


@pytest.mark.parametrize("way", slow_after_first(["call", "reminder", "outbox"]))
def test_it_is_abandoned_if_a_deploy_has_changed_its_method(way, caplog):
    def release(kind):
        class Till(Scripted, name="repeats-till", shard_count=1):
            @command
            async def handle(self, note: kind) -> None:
                await two_calls_and_no_end(self)

            @command
            def through(self, way: str) -> None:
                me = self.context.entities(Till)["x"]
                if way == "reminder":
                    self.reminders.once("due", 0, self.handle.message("note"))
                else:
                    self.outbox.send(me, me.handle.message("note"))

        return Till, lambda system: system.host(Till, None)

    cls, hosting = release(str)
    with cluster(hosting) as rig:
        till = rig.of(cls)
        with contextlib.suppress(AskTimeoutError):
            rig.call(till.handle.options(timeout_s=1)("") if way == "call" else till.through(way))
        rig.world.run_for(s=2)
        rig.world.leave("a")
        cls, hosting = release(int)
        rig.classes = [hosting]
        rig.world.restart("a")
        rig.world.until_all_up()
        assert rig.call(rig.of(cls).add.options(timeout_s=5)(7)) == 7
    assert [calls for _, calls in abandoned(caplog)] == [CALLS]


@pytest.mark.parametrize("way", ["call", "every", slow("outbox"), slow("step")])
def test_one_command_of_an_operator_ends_it(way, tmp_path, monkeypatch, capsys, caplog):
    runs = []

    async def body(actor):
        runs.append(actor)
        ignored = [asyncio.CancelledError] if way == "every" else []
        with contextlib.suppress(*ignored):
            await two_calls_and_no_end(actor)
        await asyncio.Event().wait()

    with handling(body) as rig:
        operator = Operator(rig.world, "a", tmp_path, monkeypatch, capsys)
        call = rig.start(
            rig.of(Handler).handle() if way == "call" else rig.of(Handler).through(way)
        )
        rig.world.run_for(s=45)
        (row,) = operator.items("--kind", "command")
        assert (row["status"], row["key"]) == ("running", "Handler.handle")
        assert any("two_calls_and_no_end" in each for each in row["awaits"])
        with pytest.raises(AskTimeoutError, match=r"Handler\.handle"):
            rig.world.run(
                rig.world.system("a").entities(Handler)["x"].add.options(timeout_s=1)(1), node="a"
            )
        operator.act("discard", row)
        assert rig.call(rig.of(Handler).add.options(timeout_s=8)(7)) >= 7
        rig.world.run_for(s=2)
        assert (len(runs), rig.entries(), operator.items("--long-s", "0")) == (1, [1], [])
        assert isinstance(call.exception(), DomainError) == (way == "call")
        assert abandoned(caplog) == [("an operator has discarded it", CALLS)]

        give_up(rig)  # the old id does not name the next one
        operator.act("discard", row, code=66)
        assert len(abandoned(caplog)) == 1


@message("repeats.pass", idempotency_key="key")
class Pass(Ask[None]):
    key: str


class Awkward(Handler, name="repeats-awkward", shard_count=1):
    stand_in = False

    async def pre_start(self):
        await asyncio.sleep(getattr(self.rig, "start_s", 0))
        if getattr(self.rig, "is_broken", False):
            raise ConnectionError

    @command
    def remind(self) -> None:
        self.reminders.once("later", 5, self.add.message(7))

    @on(Pass)
    async def passed(self, _message):
        await self.wallet.add(1)
        self.context.forward(ref_of(self.context.entities(Other)["x"]), Take("k", [2]))


def awkward(body):
    return cluster(lambda system: (system.host(Awkward, body), system.host(Other, None)))


def test_work_that_waits_behind_it_does_not_hinder_an_operator(tmp_path, monkeypatch, capsys):
    with awkward(two_calls_and_no_end) as rig:
        operator = Operator(rig.world, "a", tmp_path, monkeypatch, capsys)
        rig.call(rig.of(Awkward).remind())
        give_up(rig, Awkward)
        rig.world.run_for(s=35)
        assert "repeats-awkward.add" in operator.run("inspect", "repeats-awkward/x", "--json")
        operator.act("discard", *operator.items("--kind", "command"))
        rig.world.run_for(s=8)
        assert rig.entries(cls=Awkward) == [7]


def test_one_that_keeps_stopping_its_actor_is_listed(tmp_path, monkeypatch, capsys):
    async def body(actor):
        await actor.wallet.add(1)
        actor.context.passivate()
        await asyncio.sleep(8)  # longer than the stop timeout

    with awkward(body) as rig:
        operator = Operator(rig.world, "a", tmp_path, monkeypatch, capsys)
        give_up(rig, Awkward)
        rig.world.run_for(s=40)
        (row,) = operator.items("--kind", "command")
        operator.act("discard", row)
        assert rig.call(rig.of(Awkward).add.options(timeout_s=8)(7)) == 7


def test_it_can_be_discarded_while_its_actor_fails_to_start(tmp_path, monkeypatch, capsys, caplog):
    with awkward(two_calls_and_no_end) as rig:
        give_up(rig, Awkward)
        monkeypatch.setattr(two_calls_and_no_end, "is_broken", True, raising=False)
        rig.restart()
        operator = Operator(rig.world, "a", tmp_path, monkeypatch, capsys)
        rig.world.run_for(s=3)
        (row,) = operator.items("--kind", "command")
        rig.world.journal_faults("a").reply_delay_s = 0.5
        failures = len(rig.world.failures)
        rig.world.run_until(lambda: len(rig.world.failures) > failures, within_s=30)
        operator.act("discard", row)
        assert abandoned(caplog) == [("an operator has discarded it", CALLS)]


def test_a_discard_ends_a_second_run_that_waits(tmp_path, monkeypatch, capsys):
    with awkward(two_calls_and_no_end) as rig:
        give_up(rig, Awkward)
        monkeypatch.setattr(two_calls_and_no_end, "start_s", 10, raising=False)
        rig.restart()
        operator = Operator(rig.world, "a", tmp_path, monkeypatch, capsys)
        rig.world.run_for(s=4)
        operator.act("discard", *operator.items("--kind", "command", "--long-s", "0"))
        assert rig.call(rig.of(Awkward).add.options(timeout_s=20)(7)) == 7


def test_a_handler_that_has_forwarded_its_message_keeps_its_keys():
    with awkward(None) as rig:
        rig.call(rig.of(Awkward).add(1))
        call = rig.start(ref_of(rig.of(Awkward)).ask(Pass("k"), 60))
        rig.world.run_for(s=1)
        rig.restart("crash")
        rig.world.run_until(call.done, within_s=30)
        assert (call.result(), rig.entries()) == (None, [1, 2])
