"""Changes of a `DurableActor`'s state that serialization hides, and those that a query makes."""

import asyncio
import collections
import functools
import re
from dataclasses import dataclass, field

import pydantic
import pytest

from node import ActorFailedError, Ask, DomainError, message, on
from node.errors import MessageError
from node.serialization.schema import value_schema
from node.storage.state.snapshots import Snapshots
from tests.node.persistence.accounts import Run, RunAsync, account, ask, restart, start
from tests.node.persistence.instance.queries import Slow
from tests.node.persistence.wallets import Holder, Peek
from tests.support.marks import slow_after_first


@dataclass(unsafe_hash=True)
class Address:
    city: str = ""


@dataclass
class Flat(Address):
    floor: int = 0


@dataclass(unsafe_hash=True)
class Depot:
    city: str = ""


@dataclass(slots=True)
class Order:
    stops: list[Address] = field(default_factory=lambda: [Address(), Address()])
    signature: bytes = b""


class Card(pydantic.BaseModel):
    number: int = 0


@dataclass
class Profile:
    visits: int = 0
    home: Address | None = field(default_factory=Address)
    orders: dict[str, Order] = field(default_factory=lambda: {"a": Order()})
    recent: collections.deque[Address] = field(
        default_factory=lambda: collections.deque([Address()])
    )
    costs: dict[Address, int] = field(default_factory=lambda: {Address(): 1})
    card: Card = field(default_factory=Card)


@message("profile.inspect", read_only=True)
class Inspect(Ask[str]):
    code: str = ""


class Customer(Holder[Profile]):
    @on(Inspect)
    def inspect(self, query):
        exec(query.code, globals(), {"s": self.state})
        return self.state.home.city

    @on(Slow)
    async def slow(self, command):
        await asyncio.sleep(command.for_s)
        self.state.visits += 1


def run(code):
    return Run(lambda actor: exec(code, globals(), {"s": actor.state}))


def visited(world, ref):
    """Send a correct command, and return the state that a successor recovers."""
    ask(world, ref, run("s.visits += 1"))
    return ask(world, restart(world, ref, cls=Customer), Peek())


@pytest.mark.parametrize(
    ("code", "text", "path"),
    [
        ("s.home.citty = 'Oslo'", "Address.citty is not a field", "state.home"),
        ("s.home = Flat(floor=3)", "got Flat", "state.home"),
        ("s.home = Depot()", "got Depot", "state.home"),
        ("s.orders['a'].stops[1].citty = ''", "Address.citty", "state.orders['a'].stops[1]"),
        ("s.orders['a'].stops[1] = Depot()", "got Depot", "state.orders['a'].stops[1]"),
        ("s.orders['a'].stops = (Address(), Address())", "got tuple", "state.orders['a'].stops"),
        ("s.orders['a'].signature = bytearray()", "got bytearray", "state.orders['a'].signature"),
        ("del s.orders['a'].stops", "stops", "state.orders['a'].stops"),
        ("s.orders = collections.defaultdict(Order, s.orders)", "defaultdict", "state.orders"),
        (
            "s.orders['a'].stops[0] = s.home",
            "in two places",
            "state.home and state.orders['a'].stops[0]",
        ),
        ("s.recent[0].citty = ''", "Address.citty", "state.recent[0]"),
        ("s.recent = collections.deque(s.recent, 5)", "maxlen", "state.recent"),
        ("s.costs = {Depot(): 1}", "key: expected Address, got Depot", "state.costs"),
        ("s.card = s.card.model_copy(update={'numbr': 1})", "Card.numbr", "state.card"),
    ],
)
def test_a_change_that_would_be_lost_fails_its_own_message(world, code, text, path):
    ref = account(world, cls=Customer)
    with pytest.raises(ActorFailedError, match=rf"{text}.*\(at {re.escape(path)}\)") as raised:
        ask(world, ref, run(code))
    assert raised.value.type_name == "PersistError"
    assert visited(world, ref) == repr(Profile(visits=1))


def test_such_a_change_is_undone_if_its_handler_raises_or_awaits(world):
    async def waits(actor):
        actor.state.home.citty = "Oslo"
        await asyncio.sleep(1)

    ref = account(world, cls=Customer)
    with pytest.raises(DomainError):
        ask(world, ref, run("s.home.citty = 'Oslo'; raise DomainError"))
    ask(world, ref, run("assert vars(s.home) == {'city': ''}"))
    with pytest.raises(ActorFailedError, match="awaited after it had changed"):
        ask(world, ref, RunAsync(waits))
    assert visited(world, ref) == repr(Profile(visits=1))


def test_a_valid_equivalent_is_not_a_change(world):
    ref = account(world, cls=Customer)
    ask(world, ref, run("s.home.city = type('Name', (str,), {})()"))
    assert ask(world, ref, Run(lambda actor: actor.sequence_number)) == 0
    assert not world.failures


# What a recovery restores although it is not stored


@dataclass
class Line:
    text: str = ""

    def __post_init__(self):
        self.length = len(self.text)

    @functools.cached_property
    def words(self):
        return self.text.split()


class Draft(pydantic.BaseModel):
    _edits: int = 0


@dataclass
class Tally:
    counts: dict[str, Address] = field(default_factory=dict)

    def __post_init__(self):
        self.counts = collections.defaultdict(Address, self.counts)


@dataclass
class Chat:
    lines: collections.deque[Line | None] = field(default_factory=collections.deque)
    drafts: collections.deque[Draft] = field(default_factory=collections.deque)
    votes: collections.deque[collections.Counter[str]] = field(default_factory=collections.deque)
    places: collections.deque[Address] = field(default_factory=collections.deque)
    last: Address | None = None
    tally: Tally | None = None


class Room(Holder[Chat]):
    pass


@pytest.mark.parametrize(
    ("code", "condition"),
    [
        ("s.lines += [Line('a'), Line('bc')]", "s.lines[1].length == 2"),
        ("s.lines.append(Line('a b')); s.lines[0].words", "s.lines[0].words == ['a', 'b']"),
        ("s.drafts.append(Draft())", "s.drafts[0]._edits == 0"),
        ("s.votes.append(collections.Counter('aa'))", "s.votes[0].total() == 2"),
        ("s.last = Address('Oslo'); s.places.append(s.last)", "s.places[0].city == 'Oslo'"),
        ("s.tally = Tally()", "s.tally.counts['new'] == Address()"),
    ],
)
def test_a_state_that_comes_back_the_same_is_stored(world, code, condition):
    ref = account(world, cls=Room)
    ask(world, ref, run(code))
    ref = restart(world, ref, cls=Room)
    ask(world, ref, run(f"assert {condition}; s.lines.append(None)"))
    assert not world.failures


@pytest.mark.parametrize(
    ("code", "text"),
    [
        ("s.lines[0].length = 2", "Line.length"),
        ("s.lines[0].text = 'long'", "Line.length"),
        ("s.lines[0].lenght = 1", "Line.lenght"),
        ("s.drafts[0]._edits += 1", "Draft._edits"),
        ("s.tally.counts['a'].citty = ''", "Address.citty"),
        ("s.tally.counts = collections.OrderedDict(s.tally.counts)", "OrderedDict"),
        ("s.tally.counts.default_factory = None", "defaultdict"),
        ("s.votes.append(collections.Counter()); s.votes[0].note = 1", "Counter"),
    ],
)
def test_a_change_of_what_a_recovery_derives_fails_its_own_message(world, code, text):
    ref = account(world, cls=Room)
    ask(world, ref, run("s.lines += [Line('a'), Line('bc')]; s.drafts.append(Draft())"))
    ask(world, ref, run("s.tally = Tally({'a': Address()})"))
    with pytest.raises(ActorFailedError, match=text):
        ask(world, ref, run(code))
    ask(world, ref, run("assert s.lines[0].length == 1; s.lines.append(None)"))


def test_an_object_that_a_deque_shares_is_logged_once(world, caplog):
    @dataclass
    class Stop:
        pass

    class Route(Holder[collections.deque[Stop]]):
        pass

    ref = account(world, cls=Route)
    for _ in range(2):
        ask(world, ref, Run(lambda actor: actor.state.extend([Stop()] * 2)))
    assert caplog.text.count("a deque in a state shares a mutable object") == 1


def test_a_snapshot_takes_what_release_0_3_restores_too():
    snapshots = Snapshots(value_schema(Chat, "state"), 0)
    state = Chat(lines=collections.deque([Line("a")]))
    assert snapshots.restore(snapshots.take(state, 1)).lines[0].length == 1
    with pytest.raises(MessageError, match="defaultdict"):
        snapshots.take(Chat(tally=Tally()), 1)


# Queries of a large state

GROW = "s.orders.update({str(n): Order([Address('x' * 100)]) for n in range(%d)})"


def large(world, count=300):
    ref = account(world, cls=Customer)
    ask(world, ref, run(GROW % count))
    ask(world, ref, Inspect())  # the first query of a class is always compared
    return ref


@pytest.mark.parametrize("code", slow_after_first(["", "raise DomainError", "overtakes"]))
def test_queries_read_no_more_of_a_large_state_than_of_a_small_one(world, monkeypatch, code):
    ref, reads = large(world, 500), []
    if code == "overtakes":
        code, _ = "", start(world, ref, Slow(3))
        world.run_for(s=0.1)
    monkeypatch.setattr(Order, "__getattribute__", counting(reads), raising=False)
    for _ in range(20):
        task = start(world, ref, Inspect(code))
        world.run_for(s=0.05)
        assert isinstance(task.exception(), DomainError) if code else task.result() == ""
    assert not reads
    world.run_for(s=3)
    ask(world, ref, run(""))
    assert reads


def counting(reads):
    return lambda self, name: reads.append(name) or object.__getattribute__(self, name)


@pytest.mark.parametrize("code", ["s.visits += 1", "s.recent.pop()", "s.vists = 1"])
def test_a_query_fails_if_it_changes_the_top_level_of_a_large_state(world, code):
    with pytest.raises(ActorFailedError, match=r"a query cannot change|not a field"):
        ask(world, large(world), Inspect(code))


@pytest.mark.parametrize("then", ["command", "queries", "stop"])
def test_a_deeper_change_by_a_query_is_reported_later_and_never_stored(world, then):
    ref = large(world)
    ask(world, ref, Inspect("s.home.city = 'Oslo'"))
    if then == "stop":
        ref = restart(world, ref, cls=Customer)
    elif then == "command":
        ask(world, ref, run("s.visits += 1"))
    else:
        assert [ask(world, ref, Inspect()) for _ in range(40)][-1] == ""
    assert ["by a task, job, query" in failure.text for failure in world.failures] == [True]
    for _ in range(3):  # now no query is trusted
        with pytest.raises(ActorFailedError, match="a query cannot change"):
            ask(world, ref, Inspect("s.home.city = 'Oslo'"))
    assert "Oslo" not in visited(world, ref)


def test_a_suspended_handler_does_not_commit_the_change_of_a_query(world):
    ref = large(world)
    slow = start(world, ref, Slow(1))
    world.run_for(s=0.1)
    ask(world, ref, Inspect("s.home.city = 'Oslo'"))
    world.run_for(s=2)
    assert "by a task, job, query" in str(slow.exception())
    assert "Oslo" not in visited(world, ref)
