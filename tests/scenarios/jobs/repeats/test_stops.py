"""A stopped handler: its error, where operators see it, and what ends it."""

import asyncio
import contextlib
import contextvars
import gc
import json
import shlex
import weakref

import pytest

from node import ActorFailedError, ChangedCallError, Stop, command, current_key, in_retry
from node.persistence.instance import call_log
from tests.scenarios.jobs.repeats.handlers import WAYS, Handler, handling, send
from tests.scenarios.jobs.repeats.projections import projecting
from tests.scenarios.jobs.repeats.rig import Scripted, Wallet, cluster
from tests.support.marks import slow_after_first, slow_after_first_row
from tests.support.work_commands import Operator


class Mail:
    """It fails as often as it is told to."""

    def __init__(self, failures=1):
        self.failures = failures

    def send(self):
        if self.failures:
            self.failures -= 1
            raise ConnectionError("the mail server is down")


def fee_and_tax(mail):
    async def body(actor):
        await actor.wallet.add(100)
        await actor.wallet.add(19)
        mail.send()

    return body


def outcome(rig, after_s=0):
    """Return the wallet's entries, and whether the handler has ended."""
    rig.world.run_for(s=after_s)
    return rig.entries(), rig.entries(cls=Handler) == [0]


@pytest.fixture
def operate(tmp_path, monkeypatch, capsys):
    return lambda rig, node="a": Operator(rig.world, node, tmp_path, monkeypatch, capsys)


def problems(operator):
    operator.world.run_for(s=1)  # a report is kept for a moment
    return {each["kind"]: each for each in operator.get("/problems")[1]["problems"]}


# The error


def test_the_error_shows_both_sequences_and_the_line_to_add():
    async def body(actor):
        wallets = actor.context.entities(Wallet)
        for name in plans.pop(0):
            await wallets[name].add(1)
        mail.send()

    plans, mail = ["xy", "yz"], Mail()
    with handling(body) as rig:
        handle = rig.of(Handler).handle.options(key="k")
        for name in "ConnectionError", "ChangedCallError":
            with pytest.raises(ActorFailedError, match=name) as raised:
                rig.call(handle())
    x, y, z = (f"Wallet.add on /sharding/repeats-wallet/{name}" for name in "xyz")
    text = raised.value.text
    assert f"left out {x}" in text
    assert f"Earlier runs: {x}, {y}. This run: {y}, {z}." in text
    assert 'with in_retry("repeat"):' in text


def test_in_retry_refuses_another_action_and_is_no_decorator():
    with pytest.raises(ValueError, match="'again'"):
        in_retry("again")
    with pytest.raises(TypeError):
        in_retry("skip")(asyncio.sleep)


def test_a_block_that_two_handlers_share_ends_for_each():
    async def body(actor):
        with block, block:
            await asyncio.sleep(1)
        await fee_and_tax(mails.setdefault(actor.context.entity_id, Mail()))(actor)

    block, mails = in_retry("repeat"), {}
    with handling(body) as rig:
        for name in "xy":
            rig.call(rig.of(Handler, name).through("reminder"))
        rig.world.run_for(s=5)
        assert [rig.entries(name) for name in "xy"] == [[100, 19]] * 2


def test_a_shared_block_keeps_nothing_of_the_tasks_that_are_inside_it():
    """Each exit would have to search that, and an abandoned handler would stay in it."""

    def body():
        with block:
            yield

    block, variables, handler = in_retry("repeat"), contextvars.Context(), body()
    variables.run(next, handler)
    handler.close()
    variables = weakref.ref(variables)
    gc.collect()
    assert variables() is None


@pytest.mark.parametrize("first", slow_after_first(["repeat", "skip"]))
def test_a_changing_value_after_another_command_is_told_the_block_that_it_needs(first):
    async def body(actor):
        with in_retry(first):
            await actor.wallet.add(1)
        with in_retry("repeat"):
            await actor.context.entities(Wallet)["status"].add(1, str(actor.context.now()))

    with handling(body, interrupt=True) as rig:
        send(rig, "reminder")
        assert outcome(rig, 2) == ([1], first == "skip")
        remedy = 'the commands before it, put those in `with in_retry("skip"):`'
        assert all(remedy in each.text for each in rig.world.failures)


# Operators


@pytest.mark.parametrize(
    ("way", "flag", "expected"),
    slow_after_first_row(
        [(way, "--skip", [100, 19]) for way in WAYS]
        + [(way, "--repeat", [100, 19] * 2) for way in WAYS]
    ),
)
def test_an_operator_sees_a_stop_at_once_and_ends_it(operate, way, flag, expected):
    with handling(fee_and_tax(Mail())) as rig:
        operator = operate(rig)
        send(rig, way)
        assert outcome(rig, 1.5) == ([100, 19], False)
        assert problems(operator)["stopped-work"]["names"] == ["/sharding/repeats-handler/x"]
        (row,) = operator.items()
        text = operator.run("work", "list")
        assert 'with in_retry("skip"):' in text
        assert f"tenure work retry {row['name']} {row['item']} {flag}" in text
        operator.act("retry", row, flag)
        assert outcome(rig, 4) == (expected, True)
        assert (problems(operator), operator.items()) == ({}, [])


@pytest.mark.slow
def test_decisions_reach_the_inner_handlers_on_all_members(operate):
    async def body(actor):
        name = actor.context.entity_id
        if name.startswith("outer"):
            async with asyncio.TaskGroup() as group:  # whose error hides that of the call
                group.create_task(actor.context.entities(Handler)[f"inner{name[-1]}"].handle())
        elif name == "broken":
            raise ConnectionError
        else:
            await fee_and_tax(mails.setdefault(name, Mail()))(actor)

    mails, outer = {}, [f"outer{number}" for number in range(6)]
    with handling(body, nodes="a b c") as rig:
        operator = operate(rig)
        for name in [*outer, "broken"]:
            rig.call(rig.of(Handler, name).through("reminder"))
        rig.world.run_for(s=5)
        (broken,) = [row for row in operator.items() if not row["is_stopped"]]
        assert "not stopped" in operator.act("retry", broken, "--skip", code=1)
        operator.run("work", "retry", "repeats-handler", "--status", "failing", "--all", "--skip")
        rig.world.run_for(s=2)
        assert [rig.entries(name, Handler) for name in outer] == [[0]] * 6
        assert [rig.entries(name) for name in mails] == [[100, 19]] * 6


def test_a_decision_ends_only_its_own_stop(operate):
    mails = {"x": Mail(), "y": Mail()}
    with handling(lambda actor: fee_and_tax(mails[actor.context.entity_id])(actor)) as rig:
        for name in mails:
            rig.call(rig.of(Handler, name).through("reminder"))
        rig.world.run_for(s=2)
        operate(rig).run("work", "retry", "repeats-handler/x", "--repeat")
        assert outcome(rig, 10) == ([100, 19] * 2, True)
        assert (rig.entries("y"), rig.entries("y", Handler)) == ([100, 19], [])


def test_skip_holds_for_the_rest_of_the_work_and_repeat_for_one_run(operate):
    mail = Mail(100)
    with handling(fee_and_tax(mail)) as rig:
        operator = operate(rig)
        send(rig, "reminder")
        rig.world.run_for(s=2)
        operator.run("work", "retry", "repeats-handler/x", "--repeat")
        assert outcome(rig, 10) == ([100, 19] * 2, False)
        assert mail.failures == 98
        operator.run("work", "retry", "repeats-handler/x", "--skip")
        rig.world.run_for(s=1)
        mail.failures = 0
        rig.restart("crash")
        assert outcome(rig, 35) == ([100, 19] * 2, True)


@pytest.mark.parametrize("reply_bytes_max", [1024, 0], ids=["from the log", "from the recipient"])
def test_skip_gives_a_changed_call_the_first_reply(operate, monkeypatch, reply_bytes_max):
    async def body(actor):
        replies.append(await actor.wallet.add(100, str(actor.context.now())))
        mail.send()

    monkeypatch.setattr(call_log, "REPLY_BYTES_MAX", reply_bytes_max)
    replies, mail = [], Mail(2)
    with handling(body) as rig:
        send(rig, "reminder")
        assert outcome(rig, 2) == ([100], False)
        operate(rig).run("work", "retry", "repeats-handler/x", "--skip")
        assert (outcome(rig, 10), replies) == (([100], True), [100] * 3)


@pytest.mark.parametrize("way", slow_after_first(["reminder", "outbox", "own outbox", "stash"]))
def test_a_poll_that_keeps_getting_its_first_reply_is_shown(operate, way):
    async def body(actor):
        if await actor.wallet.add(1) > 1:
            return
        if way != "stash":
            raise ConnectionError("not yet")
        actor.context.stash()

    with handling(body) as rig:
        operator = operate(rig)
        sender = rig.of(Handler, "y" if way == "outbox" else "x")
        rig.call(sender.through("reminder" if way == "stash" else way.removeprefix("own ")))
        rig.world.run_for(s=1.5)
        assert "stopped-work" in problems(operator)
        (row,) = operator.items()
        assert "first reply of Wallet.add" in row["error"]
        assert rig.warned("first reply", "in_retry") == 1
        operator.act("retry", row, "--repeat")
        assert (rig.entries(), operator.items()) == ([1, 1], [])


@pytest.mark.parametrize("before", [0, 9])
@pytest.mark.parametrize("stops", [False, True])
@pytest.mark.parametrize(("to", "nodes"), [("x", "a"), ("y", "a"), ("y", "a b c")])
def test_a_message_that_restarts_its_sender_is_listed_and_backs_off(
    operate, to, nodes, stops, before
):
    """Covers I-1802."""

    class Notes(Wallet, name="stops-notes"):
        @command
        def begin(self) -> None:
            for number in range(before + 2):
                self.outbox.send(self.context.entities(Notes)[to], self.relay.message(number))

        @command
        async def relay(self, number: int) -> None:
            if to == "x":
                self.note.inline(number)
            else:
                await self.context.entities(Notes)["x"].note(number)

        @command
        def note(self, number: int) -> None:
            if number == before:
                mail.send()
            self.state.append(number)

    mail = Mail(100)
    options = {"supervision": Stop()} if stops else {}
    with cluster(lambda system: system.host(Notes, **options), nodes=nodes) as rig:
        operator = operate(rig)
        rig.call(rig.of(Notes).begin())
        rig.world.run_for(s=5)
        (row,) = operator.items()
        assert (row["kind"], row["status"], row["pending"]) == ("outbox", "failing", 2)
        assert "the mail server is down" in row["error"]
        assert 2 <= 100 - mail.failures <= 4
        mail.failures = 0
        if not stops:  # a poll may just have started it
            operator.act("retry", row)
        rig.world.run_for(s=20 if stops else 1)
        assert (rig.entries(cls=Notes), operator.items()) == ([*range(before + 2)], [])


def test_a_decision_for_the_recipient_names_the_command_for_the_sender(operate):
    with handling(fee_and_tax(Mail())) as rig:
        operator = operate(rig)
        rig.call(rig.of(Handler, "y z").through("outbox"))
        rig.world.run_for(s=2)
        text = operator.run("work", "retry", "repeats-handler/x", "--skip", code=1)
        command = shlex.split(text.partition("`")[2].partition("`")[0])
        assert command[:4] == ["tenure", "work", "retry", "repeats-handler/y z"]
        operator.run(*command[1:])
        assert outcome(rig, 4) == ([100, 19], True)


def test_a_failure_after_a_command_without_a_reply_is_no_stop(operate):
    async def body(actor):
        await actor.context.entities(Handler)["y"].cancel()
        raise ConnectionError

    with handling(body) as rig:
        operator = operate(rig)
        send(rig, "reminder")
        rig.world.run_for(s=5)
        assert [row["is_stopped"] for row in operator.items()] == [False]
        assert (problems(operator), rig.warned()) == ({}, 0)


@pytest.mark.parametrize(("flag", "count"), slow_after_first_row([("--skip", 3), ("--repeat", 4)]))
def test_an_operator_sees_and_ends_the_stop_of_a_projection(operate, flag, count):
    async def handler(page, total):
        for _ in page:
            await total.add(100)
            await total.add(19)
            mail.send()

    mail = Mail()
    with projecting(handler) as (rig, _):
        operator = operate(rig)
        rig.world.run_for(s=2)
        assert problems(operator)["stopped-work"]["names"] == ["/singleton/projection.sums"]
        (row,) = operator.items()
        assert (row["name"], row["kind"]) == ("projection.sums", "projection")
        assert "projection skip" in operator.act("cancel", row, code=1)
        operator.run("work", "retry", "projection.sums", flag)
        rig.world.run_for(s=2)
        assert rig.entries(cls=Scripted) == [100, 19] * count
        assert (problems(operator), operator.items()) == ({}, [])


def test_a_wrong_decision_is_refused(operate):
    with handling(fee_and_tax(Mail())) as rig:
        operator = operate(rig)
        assert "for retry" in operator.run("work", "cancel", "a/b", "c", "--skip", code=2)
        assert "not stopped" in operator.run("work", "retry", "repeats-handler/x", "--skip", code=1)
        for path, decision in ("/work/retry", "again"), ("/work/cancel", "skip"):
            body = {"name": "repeats-handler/x", "item": "0" * 12, "in_retry": decision}
            answer = rig.world.run(operator.post(path, body), node="a")
            assert (answer.status, "in_retry" in json.loads(answer.body)["error"]) == (400, True)


# Deploys


@pytest.mark.parametrize(("action", "count"), [("skip", 1), ("repeat", 3)])
def test_a_deploy_that_adds_the_block_ends_a_stop(action, count):
    async def body(actor):
        with in_retry(action) if is_deployed else contextlib.nullcontext():
            await fee_and_tax(mail)(actor)

    is_deployed, mail = False, Mail(2)
    with handling(body) as rig:
        send(rig, "reminder")
        assert outcome(rig, 2) == ([100, 19], False)
        is_deployed = True
        rig.restart()
        assert outcome(rig, 15) == ([100, 19] * count, True)


def test_a_block_around_a_changed_call_spares_the_other_commands():
    async def body(actor):
        await actor.wallet.add(100)
        with in_retry("repeat") if is_deployed else contextlib.nullcontext():
            await actor.context.entities(Wallet)["status"].add(1, str(actor.context.now()))
        mail.send()

    is_deployed, mail = False, Mail(2)
    with handling(body) as rig:
        send(rig, "reminder")
        assert outcome(rig, 2) == ([100], False)
        is_deployed = True
        assert (outcome(rig, 15), rig.entries("status")) == (([100], True), [1] * 3)


async def charge_in_a_block(actor, number):
    with in_retry("repeat"):
        await actor.wallet.add(100)


async def refund_in_a_block(actor):
    with in_retry("repeat"):
        await actor.context.entities(Wallet)["other"].add(1)


@pytest.mark.parametrize(
    ("charge", "refund", "entries"),
    [
        (charge_in_a_block, None, [100, -100]),
        (lambda actor, number: actor.wallet.add.options(key=f"k{number}")(100), None, [100, -100]),
        (lambda actor, number: actor.wallet.add.options(key="k")(100), None, [100, -100]),
        (lambda actor, number: actor.wallet.add(100), refund_in_a_block, [100]),
    ],
)
def test_a_handler_that_decides_on_only_one_of_two_commands_stops(operate, charge, refund, entries):
    async def body(actor):
        runs.append(actor)
        await charge(actor, len(runs))
        try:
            mail.send()
        except ConnectionError:
            await (refund(actor) if refund else actor.wallet.add(-100))
            raise

    runs, mail = [], Mail()
    with handling(body) as rig:
        send(rig, "reminder")
        assert (outcome(rig, 10), len(runs) > 2) == ((entries, False), True)
        operator = operate(rig)
        operator.act("retry", operator.items()[0], "--repeat")
        assert outcome(rig, 2)[1]


def test_a_handler_that_chooses_all_its_keys_is_never_stopped():
    async def body(actor):
        for cents in (100, -100):
            await actor.wallet.add.options(key=f"{cents}/{mail.failures}")(cents)
        mail.send()

    mail = Mail()
    with handling(body) as rig:
        send(rig, "reminder")
        assert outcome(rig, 10) == ([100, -100] * 2, True)


def test_catching_every_exception_does_not_hide_a_stop():
    async def body(actor):
        with contextlib.suppress(Exception):
            await actor.wallet.add(100 + mail.failures)
        mail.send()

    mail = Mail()
    with handling(body) as rig:
        send(rig, "reminder")
        assert outcome(rig, 10) == ([101], False)


def test_a_new_block_excuses_no_command_to_another_recipient():
    async def body(actor):
        wallets = actor.context.entities(Wallet)
        with in_retry("repeat") if not mail.failures else contextlib.nullcontext():
            await wallets["status"].add(1)
        await wallets["x" if mail.failures else "y"].add(100)
        mail.send()

    mail = Mail()
    with handling(body) as rig:
        send(rig, "reminder")
        assert outcome(rig, 5) == ([100], False)
        assert "left out Wallet.add on /sharding/repeats-wallet/x" in rig.world.failures[-1].text


def test_a_deploy_that_leaves_out_the_last_of_many_commands_stops():
    async def body(actor):
        for cents in amounts:
            await actor.wallet.add(cents)
        await asyncio.sleep(5)

    amounts = list(range(2 * call_log.PAGE_SLOTS + 1))
    with handling(body) as rig:
        send(rig, "reminder")
        rig.world.run_for(s=2)
        last = amounts.pop()
        rig.restart("crash")
        assert outcome(rig, 20) == ([*amounts, last], False)
        assert "left out" in rig.world.failures[-1].text


def test_a_call_with_its_own_key_may_move_before_the_others():
    async def body(actor):
        own = actor.context.entities(Wallet)["own"].add.options(key=current_key())
        for call in (actor.wallet.add, own) if mail.failures else (own, actor.wallet.add):
            await call(1)
        mail.send()

    mail = Mail()
    with handling(body) as rig:
        send(rig, "reminder")
        assert (outcome(rig, 3), rig.entries("own")) == (([1], True), [1])


# Late retries


def expire_receipts(rig):
    """Delete all that no row holds, as a day would."""
    rig.world.run_for(s=2)
    rig.world.run(rig.world.journal.expire_receipts(1), node="a")


def charge_before_an_outage(outage):
    """Its first run charges, and fails. Later ones fail before the charge during the outage."""

    async def body(wallet):
        if outage == [True]:
            raise ConnectionError
        total = await wallet.add(100)
        if not outage:
            outage.append(True)
            raise ConnectionError
        return total

    return body


@pytest.mark.parametrize("way", slow_after_first(["outbox", "reminder", "step", "commit"]))
def test_the_log_lasts_as_long_as_its_work(way):
    outage = []
    with handling(lambda actor: charge_before_an_outage(outage)(actor.wallet)) as rig:
        send(rig, way)
        expire_receipts(rig)
        rig.restart("crash")
        outage[0] = False
        assert outcome(rig, 20) == ([100], True)


def test_the_log_of_a_post_lasts_although_it_has_failed_as_a_begun_command():
    async def body(actor):
        if len(runs) > 1 and is_down:
            raise ConnectionError
        runs.append(await actor.wallet.add(100))
        await asyncio.sleep(5 * (len(runs) == 1))
        if is_down:
            raise ConnectionError

    runs, is_down = [], True
    with handling(body) as rig:
        rig.call(rig.of(Handler, "y").through("outbox"))
        rig.world.run_for(s=1)
        rig.restart("crash")
        rig.world.run_until(lambda: len(runs) == 2, within_s=60)
        expire_receipts(rig)
        is_down = False
        assert outcome(rig, 10) == ([100], True)


def test_the_log_of_a_projection_lasts_until_it_has_caught_up():
    async def handler(page, total):
        for _ in page:
            await charge_before_an_outage(outage)(total)

    async def logs():
        journal = rig.world["a"].system.runtime.persistence().client.journal
        heads = [each for each in await journal.streams() if "sums" in each.name.type_name]
        (keys,) = await journal.receipt_keys(heads, 100)
        return sum(key.startswith(b"\xffL") for key in keys)

    outage = []
    with projecting(handler) as (rig, _):
        rig.world.run_until(lambda: outage)
        expire_receipts(rig)
        assert rig.world.run(logs(), node="a") == 1
        outage[0] = False
        rig.world.run_for(s=8)
        assert rig.entries(cls=Scripted) == [100] * 3
        expire_receipts(rig)
        assert rig.world.run(logs(), node="a") == 0


def test_a_call_that_may_be_forgotten_stops_until_an_operator_decides(operate, monkeypatch):
    async def body(actor):
        if actor.context.entity_id == "x":
            outage.send()
            await actor.context.entities(Handler)["inner"].handle()
        else:
            await actor.wallet.add(100)
            outage.failures = 2 * mail.failures
            mail.send()

    monkeypatch.setattr(call_log, "AGE_MAX_S", 3)
    mail, outage = Mail(), Mail(0)
    with handling(body) as rig:
        send(rig, "reminder")
        expire_receipts(rig)
        rig.world.run_for(s=6)
        operator = operate(rig)
        assert "hours ago" in operator.items()[0]["error"]
        assert rig.entries("inner") == [100]
        operator.run("work", "retry", "repeats-handler/x", "--repeat")
        assert (outcome(rig, 1)[1], rig.entries("inner")) == (True, [100, 100])


def test_the_runs_of_a_schedule_share_one_stored_log():
    async def body(actor):
        await actor.wallet.add(1)
        mails.setdefault(current_key(), Mail()).send()

    async def logs():
        journal = rig.world["a"].system.runtime.persistence().client.journal
        found = await journal.receipt_keys(await journal.streams(), 1000)
        return sum(key.startswith(b"\xffL") for keys in found for key in keys)

    mails = {}
    with handling(body) as rig:
        send(rig, "every")
        rig.world.run_for(s=35)
        assert (rig.entries(), len(mails), rig.world.run(logs(), node="a")) == ([1] * 3, 3, 1)


def test_a_schedule_whose_key_has_expired_does_not_get_the_replies_of_an_earlier_run():
    class Plan(Wallet, name="stops-plan"):
        @command
        def begin(self) -> None:
            self.reminders.every("fee", 10, self.renew.message("order 1"))

        @command(key="order")
        async def renew(self, order: str) -> None:
            await self.context.entities(Wallet)["x"].add(100)
            mail.send()

    mail = Mail()
    with cluster(Plan) as rig:
        rig.call(rig.of(Plan).begin())
        rig.world.run_for(s=12)
        expire_receipts(rig)
        rig.world.run_for(s=10)
        assert rig.entries() == [100, 100]


# Tests of applications


@pytest.mark.parametrize("way", slow_after_first(["reminder", "call", "outbox", "step"]))
def test_an_interrupting_world_shows_a_stop(way):
    with handling(fee_and_tax(Mail(0)), interrupt=True) as rig:
        handler = rig.of(Handler)
        with contextlib.suppress(ActorFailedError):
            rig.call(handler.handle() if way == "call" else handler.through(way))
        assert outcome(rig, 2) == ([100, 19], False)
        assert rig.world.failures[0].type_name == ChangedCallError.__name__


@pytest.mark.parametrize("action", ["skip", "repeat"])
def test_an_interrupting_world_passes_a_handler_that_has_decided(action):
    async def body(actor):
        with in_retry(action):
            await fee_and_tax(Mail(0))(actor)

    with handling(body, interrupt=True) as rig:
        send(rig, "reminder")
        assert (outcome(rig, 2), rig.world.failures) == (([100, 19], True), [])


@pytest.mark.parametrize("amounts", [[100], [100, 19]])
def test_an_interrupting_world_fails_the_entry_of_a_projection(amounts):
    async def handler(page, total):
        for _ in page:
            for cents in amounts:
                await total.add(cents)

    with projecting(handler, interrupt=True) as (rig, _):
        rig.world.run_for(s=3)
        assert rig.entries(cls=Scripted) == amounts * 3
        assert bool(rig.world.failures) == (len(amounts) > 1)


# Steps


class Bank(Wallet, name="stops-bank", shard_count=6):
    @command
    async def take(self, cents: int, at: float) -> int:
        """Its first call takes effect after its caller has given up."""
        await asyncio.sleep(0 if self.state else 1.5)
        return self.add.inline(cents)


@pytest.mark.parametrize("fault", slow_after_first([None, "crash"]))
def test_a_step_that_only_returns_a_call_counts_once(fault):
    async def script(actor, run):
        take = actor.context.entities(Bank)["x"].take.options(timeout_s=1)
        return await run.step("pay", lambda: take(100, actor.context.now()))

    with cluster(Bank, script=script) as rig:
        rig.begin()
        rig.world.run_for(s=1.6)
        if fault:
            rig.restart(fault)
        assert (rig.end().result, rig.entries(cls=Bank)) == (100, [100])
        assert rig.world.failures
