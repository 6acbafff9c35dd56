"""A schedule that `pre_start` no longer sets is reported, and one command cancels it."""

import shlex
from collections import Counter
from dataclasses import dataclass
from types import SimpleNamespace

import pytest

from node import Entity, Settings, Singleton, command
from node.serialization.shape_notes import split_note
from node.storage.formats import records
from node.storage.formats.class_versions import stamps_in
from node.storage.formats.schedule_marks import Setter, setter_of, with_setter
from node.storage.work import orphans, reminders
from node.testkit import World
from tests.docs.pages import block
from tests.support.work_commands import Operator

pytestmark = [pytest.mark.slow, pytest.mark.core]
HOUR_S = 3600
CANCEL = ("work", "cancel", "orphan-wallet", "--schedule", "nightly", "--all")
app = SimpleNamespace()


def schedule(actor, key):
    if app.form == "cron":
        actor.reminders.cron(key, "0 * * * *", actor.bill.message(key))
    else:
        actor.reminders.every(key, HOUR_S, actor.bill.message(key))


@dataclass
class Plan:
    price: int = 0


class Wallet(Entity[Plan], name="orphan-wallet", shard_count=4):
    def pre_start(self):
        app.start(self)

    @command
    def open(self, key: str) -> None:
        self.state.price += 1
        if key:
            schedule(self, key)

    @command(internal=True)
    def bill(self, key: str, plan: Plan | None = None) -> None:
        app.runs[key] += 1


class Office(Singleton[None], name="orphan-office"):
    def pre_start(self):
        schedule(self, "report")

    @command(internal=True)
    def bill(self, key: str) -> None:
        pass


def setup(system):
    system.host(Wallet, idle_s=5)
    system.host(Office)


@pytest.fixture(params=["cron", "every"])
def operator(request, tmp_path, monkeypatch, capsys):
    vars(app).update(form=request.param, runs=Counter())
    release("nightly")
    with World(seed=1, nodes="a", setup=setup, settings=Settings()) as world:
        yield Operator(world.until_all_up(), "a", tmp_path, monkeypatch, capsys)


def release(key):
    app.start = lambda actor: schedule(actor, key)


def call(operator, ids, key=""):
    """Call some wallets, and wait until they are dormant."""

    async def calls():
        for each in ids:
            await system.entities(Wallet)[each].open(key)

    system = operator.world.system("a")
    operator.world.run(calls())
    operator.world.skip(s=20)


def runs_in_an_hour(operator):
    app.runs.clear()
    operator.world.skip(s=HOUR_S + 10)  # a dormant entity waits for the next poll
    return app.runs


def listed(operator, *arguments):
    rows = operator.items(*arguments)
    return sorted((row["name"].partition("/")[2], row["key"], row["status"]) for row in rows)


def test_a_renamed_schedule_goes_on_and_is_reported_until_it_is_set_again(operator, caplog):
    call(operator, "12")
    assert (runs_in_an_hour(operator), listed(operator)) == ({"nightly": 2}, [])
    release("billing")
    call(operator, "12")
    assert runs_in_an_hour(operator) == {"nightly": 2, "billing": 2}
    operator.world.skip(s=300)
    assert caplog.text.count("'nightly', which pre_start no longer sets") == 1
    assert shlex.join(CANCEL) in caplog.text
    assert listed(operator) == [(each, "nightly", "orphaned") for each in "12"]
    release("nightly")
    call(operator, "12")
    assert listed(operator, "--status", "orphaned") == [
        (each, "billing", "orphaned") for each in "12"
    ]


def test_the_runbook_moves_dormant_entities_to_the_new_schedule(operator):
    call(operator, "123")
    release("billing")
    call(operator, "1")
    assert "would cancel 3 items" in operator.run(*CANCEL, "--dry-run")
    for line in block("docs/state.md", "cancel-schedule").strip().splitlines():
        text = operator.run(*shlex.split(line.replace("wallet", "orphan-wallet"))[1:])
    assert "3 done" in text
    assert (runs_in_an_hour(operator), listed(operator)) == ({"billing": 3}, [])


def test_a_schedule_that_a_command_has_set_is_neither_reported_nor_cancelled(operator, caplog):
    call(operator, "1", "nightly")
    call(operator, "1", "own")
    app.start = lambda actor: None
    assert runs_in_an_hour(operator) == {"nightly": 1, "own": 1}
    assert "0 done" in operator.run(*CANCEL, "--force")
    assert (listed(operator), "no longer sets" in caplog.text) == ([], False)


def test_a_schedule_that_a_command_sets_after_the_listing_is_not_cancelled(operator):
    call(operator, "1")
    app.start = lambda actor: None
    (row,) = operator.items("orphan-wallet", "--schedule", "nightly")
    call(operator, "1", "nightly")
    assert "a handler has set" in operator.act("cancel", row, "--force", code=1)
    assert runs_in_an_hour(operator) == {"nightly": 1}


def test_a_schedule_that_pre_start_reads_or_cancels_is_not_reported(operator, caplog):
    call(operator, "1")
    app.start = lambda actor: actor.reminders.is_active("nightly")
    assert "still sets or reads" in operator.run(*CANCEL, "--force", code=1)
    assert (runs_in_an_hour(operator), listed(operator)) == ({"nightly": 1}, [])
    operator.world.skip(s=20)
    app.start = lambda actor: actor.reminders.cancel("nightly")
    assert (runs_in_an_hour(operator), "no longer sets" in caplog.text) == ({}, False)


def only_for_new_wallets(actor):
    if not actor.exists:
        schedule(actor, "nightly")
    schedule(actor, "audit")


def test_a_schedule_for_new_entities_is_reported_only_once_its_code_is_gone(operator, caplog):
    app.start = only_for_new_wallets
    call(operator, "1")
    assert (runs_in_an_hour(operator), listed(operator)) == ({"nightly": 1, "audit": 1}, [])
    assert "no longer sets" not in caplog.text
    operator.world.skip(s=20)
    release("audit")
    call(operator, "1")
    assert listed(operator) == [("1", "nightly", "orphaned")]
    # The row now has the mark that release 0.8 gives it under either code.
    app.start = only_for_new_wallets
    call(operator, "1")
    assert listed(operator) == []


def test_a_rename_is_reported_although_pre_start_reads_exists(operator):
    def start(actor):
        if actor.exists:
            actor.reminders.every("billing", HOUR_S, actor.bill.message("nightly"))

    call(operator, "1")
    app.start = start
    call(operator, "1")
    assert listed(operator) == [("1", "nightly", "orphaned")]


def test_the_schedule_of_an_actor_that_does_not_exist_is_reported(operator, monkeypatch, caplog):
    operator.world.run_for(s=5)
    monkeypatch.setattr(Office, "pre_start", lambda actor: actor.exists or None)
    operator.world.deploy(setup, rolling=False)
    operator.world.run_for(s=5)
    assert "'report', which pre_start no longer sets" in caplog.text


def test_an_unmarked_schedule_needs_force_unless_a_start_has_set_it_again(operator, monkeypatch):
    with monkeypatch.context() as patch:
        for module in (reminders, orphans):
            patch.setattr(module, "with_setter", lambda kind, _: kind)
        call(operator, "12")
    call(operator, "1")
    release("billing")
    text = operator.run(*CANCEL, code=1)
    assert ("1 done" in text, "an earlier release" in text) == (True, True)
    assert "1 done" in operator.run(*CANCEL, "--force")
    assert runs_in_an_hour(operator) == {"billing": 2}


def test_a_singleton_that_has_lost_its_pre_start(operator, tmp_path, monkeypatch, capsys):
    world = operator.world
    world.run_for(s=5)
    monkeypatch.delattr(Office, "pre_start")
    world.deploy(setup, rolling=False)
    world.run_for(s=5)
    operator = Operator(world, "a", tmp_path, monkeypatch, capsys)
    (row,) = operator.items()
    assert (row["key"], row["status"]) == ("report", "orphaned")
    assert "only be cancelled" in operator.act("retry", row, code=1)
    assert "1 done" in operator.run("work", "cancel", row["name"], "--schedule", "report", "--all")
    assert operator.items() == []


def test_an_invalid_selection_is_refused(operator):
    for action, key in (("cancel", ""), ("cancel", "k" * 257), ("retry", "nightly")):
        operator.run("work", action, "orphan-wallet", "--schedule", key, "--all", code=2)


def test_a_mark_keeps_the_versions_and_defaults_of_a_message(operator):
    messages = []
    app.start = lambda actor: messages.append(actor.bill.message("key", Plan(1)))
    call(operator, "1")
    kind, data = records.encode_reminder(messages[0], 1.0)
    for setter in Setter:
        marked = with_setter(with_setter(kind, Setter.START), setter)
        assert setter_of(marked) is setter
        assert stamps_in(marked.shape) == stamps_in(kind.shape) != ()
        assert split_note(marked.shape)[1] == split_note(kind.shape)[1]
        assert records.decode_reminder(marked, data) == (messages[0], 1.0)
