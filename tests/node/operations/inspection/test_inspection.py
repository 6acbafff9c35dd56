"""Listing and inspecting entities, through the routes and the commands, in simulated clusters."""

import asyncio
import contextlib
import json
import logging
from dataclasses import dataclass, field

import pytest

from node import Actor, Settings, on
from node.management.routes import Routes
from node.operations.inspection import census
from node.operations.inspection.preview import preview
from node.testkit import World
from tests.support.entity_commands import CALLS, Account, Add, Hang, Operator
from tests.support.marks import slow_after_first


class Cart(Actor):
    def __init__(self, entity_id):
        self.items = 0

    @on(Add)
    def add(self, msg):
        self.items += 1 // msg.cents
        return self.items


def setup(system):
    if system.settings.name != "gate":
        sharding = system.cluster.sharding
        sharding.start(type_name="account", actor=Account, shard_count=4, idle_s=20)
        sharding.start(type_name="cart", actor=Cart, shard_count=4)
        system.cluster.singleton.start(type_name="treasury", actor=Account)


@pytest.fixture
def start(tmp_path, monkeypatch, capsys, caplog):
    """The member that serves the commands hosts no type and has no journal."""
    caplog.set_level(logging.CRITICAL)
    with contextlib.ExitStack() as stack:

        def start(setup=setup, **settings):
            world = World(seed=1, nodes="a b gate", setup=setup, settings=Settings(**settings))
            stack.enter_context(world).until_all_up()
            return Operator(world, "gate", tmp_path, monkeypatch, capsys)

        yield start


def test_failing_entity_is_found_with_its_reason(start):
    operator = start()
    for name, cents in (("ann", 2), ("bob", 3), ("bob", -1), ("bob", -1)):
        operator.ask(f"account/{name}", Add(cents))
    operator.world.run_for(s=5)
    (row,) = operator.entities("account", "--failing")
    assert (row["id"], row["failure"]["error"], row["failure"]["repeats"]) == (
        "bob",
        "ValueError",
        2,
    )
    assert "ValueError in Add" in operator.run("entities", "account")
    text = operator.run("inspect", "account/bob")
    for part in (row["member"], 'raise ValueError("private reason")', '"cents": 103', "interest"):
        assert part in text


def test_data_of_the_application_needs_the_token(start):
    """I-740."""
    operator = start()
    operator.ask("account/ann", Add(2))
    operator.ask("account/ann", Add(-1))
    operator.world.run_for(s=5)
    assert "private note" in operator.run("inspect", "account/ann")
    public = operator.run("inspect", "account/ann", "--json", "--replay", token=False)
    assert "ValueError" in public
    assert "interest" in public
    assert "private" not in public + operator.run("entities", "account", "--json")
    assert "hidden; start this member with --http-token-file" in operator.run(
        "inspect", "account/ann", token=False
    )
    path = "/entities/inspect?name=account/ann"
    assert operator.get(path, {"Authorization": "Bearer guess"})[0] == 401
    operator.routes = Routes(operator.world.system("gate"), None)
    found = operator.inspect("account/ann")
    assert "--http-token-file" in found["restricted"]
    assert "private" not in json.dumps(found)


def test_stopped_entity_is_neither_started_nor_claimed(start):
    """I-741."""
    operator = start()
    world = operator.world
    operator.ask("account/ann", Add(260))
    operator.ask("account/ann", Add(130, "latest"))
    world.run_for(s=60)
    before = world.run(world.journal.streams("tenure", "account"))
    CALLS.clear()
    found = operator.inspect("account/ann")
    assert (found["status"], found["member"], "state" in found) == ("stored", None, False)
    assert found["home"] in (world["a"].address, world["b"].address)
    assert (found["events"]["count"], found["events"]["rows"][-1]["data"]["note"]) == (
        390,
        "latest",
    )
    assert operator.get("/entities/find?id=ann")[1]["names"] == ["account/ann"]
    assert "nothing is stored" in operator.run("inspect", "account/nobody", code=66)
    assert CALLS == []
    assert operator.inspect("account/ann", "--replay")["state"] == {
        "cents": 490,
        "notes": ["latest"],
    }
    assert CALLS == ["constructor"]
    assert [row["status"] for row in operator.entities("account")] == ["stored"]
    assert world.run(world.journal.streams("tenure", "account")) == before
    assert world.dead_letters == []


@pytest.mark.parametrize("effect", slow_after_first(["tell", "task", "timer"]))
def test_replay_refuses_the_effects_of_a_constructor(start, effect):
    class Noisy(Account):
        def __init__(self, entity_id, ref):
            super().__init__()
            if effect == "tell":
                ref.tell(Hang())
            elif effect == "task":
                asyncio.get_running_loop().create_task(asyncio.sleep(1))
            else:
                self.context.timers.once("tick", 3600, Hang())

    def noisy(system):
        args = (system.resolve("/user/nobody"),)
        system.cluster.sharding.start(
            type_name="noisy", actor=Noisy, args=args, idle_s=5, shard_count=2
        )

    operator = start(noisy)
    operator.ask("noisy/1", Add(1))
    operator.world.run_for(s=20)
    operator.world.dead_letters.clear()
    found = operator.inspect("noisy/1", "--replay", code=1)
    assert ("state" in found, "the replay failed" in found["problem"]) == (False, True)
    assert operator.world.dead_letters == []


@pytest.mark.slow
def test_pages_merge_running_stored_and_failed_entities_in_order(start, monkeypatch):
    monkeypatch.setattr(census, "RUN_MAX", 4)
    operator = start(frame_bytes_max=65536)
    stored = [f"{number:02}" for number in range(0, 30, 2)] + ["a/b%2F", "ü"]
    running = [f"{number:02}" for number in range(0, 30, 3)] + [
        "\U0001f600" * 255 + c for c in "abcdefghijklmn"
    ]
    for each in stored:
        operator.ask(f"account/{each}", Add(1))
    operator.ask("account/failed", Add(-1))
    operator.world.run_for(s=60)
    for each in running:
        operator.ask(f"account/{each}", Add(0 if each.isdecimal() else 1))
    expected = dict.fromkeys(stored, "stored") | dict.fromkeys(running, "running")
    expected = sorted((expected | {"failed": "stopped"}).items())
    operator.requests = 0
    assert [(row["id"], row["status"]) for row in operator.entities("account")] == expected
    assert operator.requests > 1  # a page has to fit a frame
    pages, after = [], ""
    for _ in expected:
        page = operator.entities("account", "--limit", "7", "--after", after)
        pages += [(row["id"], row["status"]) for row in page]
        if len(page) < 7:
            break
        after = page[-1]["id"]
    assert pages == expected
    assert operator.inspect("account/a/b%2F")["status"] == "stored"
    assert operator.inspect("/sharding/account/a%2Fb%252F")["name"] == "account/a/b%2F"


def test_busy_singleton_plain_entity_and_local_actor(start):
    operator = start()
    operator.ask("treasury", Add(1))
    for _ in range(3):
        operator.ask("treasury", Hang())
    operator.ask("cart/treasury", Add(1))
    ref = operator.world.spawn(Account, name="own", persistence_id="local/7", node="b")
    operator.world.run(ref.ask(Add(2)), node="b")
    found = operator.inspect("treasury")
    assert (found["handling"], found["mailbox"]) == ("Account.hang(Hang)", 2)
    assert (found["next"], found["state"]["cents"]) == (["Hang", "Hang"], 101)
    assert operator.inspect("cart/treasury")["state"] == {"items": 1}
    assert operator.get("/entities/find?id=treasury")[1]["names"] == ["cart/treasury", "treasury"]
    for name in ("/user/own", "local/7"):
        assert operator.inspect(name)["state"]["cents"] == 102


def test_missing_members_and_a_missing_journal_are_reported(start, monkeypatch):
    operator = start()
    world = operator.world
    world.run_for(s=10)  # until both members have shards
    for number in range(8):
        operator.ask(f"account/{number}", Add(1))
    on_b = next(
        row["id"] for row in operator.entities("account") if row["member"] == world["b"].address
    )
    for node in "ab":
        world.journal_faults(node).delay_s = 3600
    found = operator.inspect(f"account/{on_b}", code=1)
    assert found["state"]["cents"] == 101
    assert "the journal was not read" in found["incomplete"][0]["why"]
    world.journal_faults("a").delay_s = 0
    world.pause("b", s=60)
    assert operator.inspect(f"account/{on_b}", code=1)["status"] == "unknown"
    assert f"incomplete: {world['b'].address}" in operator.run("entities", "account", code=1)


@pytest.mark.parametrize(
    ("arguments", "code", "words"),
    [
        (("entities", "acount"), 66, "did you mean 'account'"),
        (("entities", "treasury"), 66, "is a singleton"),
        (("inspect", "account"), 66, "inspect account/ID"),
        (("inspect", "account/"), 2, "invalid id"),
        (("entities", "a/b"), 2, "invalid type"),
        (("inspect", "cart/1", "--member", "nowhere:1"), 66, "not the address of a member"),
    ],
)
def test_wrong_names_are_explained(start, arguments, code, words):
    assert words in start().run(*arguments, code=code)


def test_ids_and_state_cannot_control_the_terminal(start):
    operator, odd = start(), "a\x1b[2J\u202eb\n\x9bc"
    operator.ask(f"account/{odd}", Add(1, odd))
    text = operator.run("entities", "account") + operator.run("inspect", f"account/{odd}")
    assert all(line.isprintable() for line in text.split("\n"))
    assert text.count(r"a\x1b[2J\u202eb\n\x9bc") == 2


def test_preview_is_bounded_and_runs_no_repr():
    class Loud:
        def __repr__(self):
            raise AssertionError

    @dataclass
    class State:
        password: str = field(repr=False)
        items: object

    cycle = []
    cycle.append(cycle)
    odd = {(1, 2): Loud(), 3: float("nan"), "3": 2**64, "cycle": cycle, "bytes": b"\xff"}
    shown = preview(State("hunter2", odd), 10_000)
    assert list(shown) == ["items"]
    assert list(shown["items"].values())[:3] == ["<Loud>", "nan", str(2**64)]
    wide = [[["x" * 10_000] * 1000] * 1000] * 1000
    assert len(json.dumps(preview(wide, 10_000), allow_nan=False)) < 11_000
