"""The steps of docs/monitoring.md, on the bank example with planted bugs."""

import contextlib
import json
import logging

import pytest

from examples.bank import actors as bank
from node import DurableActor, Feed, command, on
from node.operations.reports import backlog
from node.testkit import World
from tests.support.entity_commands import Account, Add, Operator


class BuggyAccount(bank.Account):
    @command
    def post(self, cents: int) -> None:
        self.interest = cents // self.state.cents
        super().post.inline(cents)


class BrokenMailer(bank.Mailer):
    @command
    def notify(self, customer: str, text: str) -> None:
        raise ConnectionError("private mail server")


async def broken_balances(page, database):
    raise KeyError("private column")


@pytest.fixture
def start(tmp_path, monkeypatch, capsys, caplog):
    caplog.set_level(logging.CRITICAL)
    monkeypatch.delenv("BALANCES_URL", raising=False)
    with contextlib.ExitStack() as stack:

        def start(setup=bank.setup):
            world = stack.enter_context(World(seed=1, nodes="a b", setup=setup)).until_all_up()
            return Operator(world, "b", tmp_path, monkeypatch, capsys)

        yield start


def dashboard(operator, after_s=5):
    operator.world.run_for(s=after_s)
    return operator.get("/dashboard/state")[1]


def open_accounts(operator, **cents):
    for name, amount in cents.items():
        operator.ask(f"account/{name}", bank.Account.open.message(amount))


def test_stuck_transfer_leads_to_the_account_and_the_line(start, monkeypatch):
    monkeypatch.setattr(bank, "Account", BuggyAccount)
    operator = start()
    open_accounts(operator, alice=500, bob=0)
    operator.ask("transfer/1", bank.Transfer.send.message("alice", "bob", 200))
    state = dashboard(operator)
    (job,) = state["failing_work"]
    assert (job["path"], job["kind"], job["key"]) == ("/sharding/transfer/1", "job", "move")
    assert (state["work"]["job"]["pending"], state["work"]["job"]["failing"]) == (1, 1)
    culprits = {row["error"]: row["examples"][0]["path"] for row in state["failures"]}
    assert culprits["ZeroDivisionError"] == "/sharding/account/bob"
    text = operator.run("inspect", "transfer/1")
    for part in (
        "jobs (1):",
        "move: due in",
        '"target": "bob"',
        "accounts[target].post",
        "steps (1):",
    ):
        assert part in text
    assert [row["id"] for row in operator.entities("account", "--failing")] == ["bob"]
    text = operator.run("inspect", "account/bob")
    for part in ("cents // self.state.cents", '"cents": 0'):
        assert part in text


def test_outbox_backlog_and_projection_lag_show_no_private_text(start, monkeypatch):
    monkeypatch.setattr(bank, "Mailer", BrokenMailer)
    monkeypatch.setattr(bank, "update_balances", broken_balances)
    monkeypatch.setattr(backlog, "SLICE", 1)
    operator = start()
    open_accounts(operator, alice=500, bob=0)
    for number in range(5):
        operator.ask(f"transfer/{number}", bank.Transfer.send.message("alice", "bob", 1))
    dashboard(operator, after_s=30)
    state = dashboard(operator, after_s=1)  # a long count arrives with the next report
    assert state["work"]["outbox"]["pending"] == 5
    assert state["work"]["outbox"]["oldest_s"] > 20
    assert {(row["kind"], row["key"]) for row in state["failing_work"]} == {
        ("outbox", "/singleton/mailer")
    }
    (projection,) = state["projections"]
    assert (projection["name"], projection["error"]) == ("balances", "KeyError")
    assert projection["lag_s"] > 20
    public = operator.inspect("transfer/0", token=False)
    assert public["outbox"]["rows"][0]["failures"] > 0
    del state["singletons"]  # the explanation quotes the last error, as in /singletons
    assert "private" not in json.dumps([state, public])
    assert "alice" not in json.dumps(public)
    assert "private column" in operator.run("inspect", "projection.balances")
    assert operator.inspect("projection.balances")["state"]["failures"] > 0
    assert "transfer 0: done" in operator.run("inspect", "transfer/0")


def test_stored_work_and_state_are_shown_when_no_member_runs_them(start, monkeypatch):
    monkeypatch.setattr(bank, "Account", BuggyAccount)
    operator = start()
    world = operator.world
    open_accounts(operator, alice=500, bob=0)
    operator.ask("transfer/1", bank.Transfer.send.message("alice", "bob", 200))
    world.run_for(s=5)
    for node in "ab":
        world[node].call(world.system(node).cluster.sharding.stop, type_name="transfer")
    world.run_for(s=30)
    found = operator.inspect("transfer/1")
    assert (found["status"], found["state"]) == ("stored", {"outcome": "pending"})
    (job,) = found["jobs"]["rows"]
    assert (job["key"], job["data"]["cents"], job["failures"] > 0) == ("move", 200, True)
    assert "state" not in operator.inspect("transfer/1", token=False)
    assert "due: due in" in operator.run("inspect", "nightly")


@pytest.mark.slow
def test_stream_whose_old_events_were_deleted(start):
    class Trimmed(Account):
        snapshot_every, retain_events = 20, 3

    def setup(system):
        system.cluster.sharding.start(type_name="short", actor=Trimmed, shard_count=2, idle_s=5)

    operator = start(setup)
    for cents in (25, 2):
        operator.ask("short/1", Add(cents))
    operator.world.run_for(s=200)
    found = operator.inspect("short/1", "--replay")
    assert found["state"]["cents"] == 127
    assert [row["seq"] for row in found["events"]["rows"]] == [23, 24, 25, 26, 27]


def test_feeds_of_a_passivated_entity_keep_their_subscribers(start):
    class Room(DurableActor[None]):
        lines = Feed[str](keep=3)
        typing = Feed[str](durable=False)

        @on(Add)
        def say(self, msg):
            self.lines.publish(f"{msg.note} {msg.cents}")
            return 0

    def setup(system):
        system.cluster.sharding.start(type_name="room", actor=Room, shard_count=2, idle_s=5)

    async def listen(room):
        async with room.subscribe(Room.lines, name="private ann") as lines:
            async for _ in lines:
                pass

    operator = start(setup)
    world = operator.world
    world.run_for(s=10)
    room = world.system("a").cluster.sharding.get("room")["1"]
    listening = world["a"].call(world["a"].loop.create_task, listen(room))
    for number in range(1, 6):
        operator.ask("room/1", Add(number))
    world.run_for(s=60)
    text = operator.run("inspect", "room/1")
    assert "status:       stored" in text
    assert 'items 3 to 5, subscribed processes: 1, present: ["private ann"]' in text
    assert 'last item: "private note 5"' in text
    assert "typing: empty, not durable" in text
    assert "private" not in operator.run("inspect", "room/1", "--json", token=False)
    assert not listening.done()
