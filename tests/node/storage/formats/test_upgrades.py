"""Keys are recognised, and events are read, by earlier and later versions of their classes."""

import contextlib
import itertools

import pydantic.main  # noqa: F401 - `releases` unloads the modules that a version imports
import pytest

from node import ActorFailedError, DomainError, MessageError, PersistentActor
from node.actors.calls.digests import digest_of
from node.journal.store import Receipt
from node.storage.formats import records
from node.storage.receipts.fingerprints import fingerprint_of, is_repeat
from node.testkit import World
from tests.node.network.remote.releases import releases
from tests.node.persistence.accounts import Deposited
from tests.support.marks import slow_after_first

MODELS = """
import pydantic
class Cat(pydantic.BaseModel): kind: Literal["cat"] = "cat"
class Dog(pydantic.BaseModel): kind: Literal["dog"] = "dog"
class Patch(pydantic.BaseModel): name: str | None = None; pet: Cat | Dog | None = None
"""
PRELUDE = """
import itertools
Way = enum.Enum("Way", {way})
@dataclass(frozen=True)
class Line: {line}
@message("upgrades.buy")
class Buy: n: int
@message("upgrades.sell")
class Sell: n: int
@message("upgrades.pay", idempotency_key="key")
class Pay(Ask[int]): key: str; {fields}
"""


def version(fields, line="n: int", way="{'CARD': 1, 'CASH': 2}"):
    return MODELS * ("Patch" in fields) + PRELUDE.format(fields=fields, line=line, way=way)


@contextlib.contextmanager
def running(source):
    """Load a version, and yield a function that builds its `Pay` from the text of the arguments."""
    with releases() as registry:
        app = registry.load(source)
        registry.by_loop[None] = app
        yield lambda arguments: eval(f"Pay('k', {arguments})", vars(app))


def receipt(source, arguments, *, has_fingerprint=True):
    with running(source) as pay:
        message = pay(arguments)
        fingerprint = fingerprint_of(message) if has_fingerprint else None
        answer = records.encode_answer(type(message), 1, fingerprint)
        return Receipt(digest_of(message), answer)


def repeats(found, source, arguments):
    with running(source) as pay:
        return is_repeat(found, pay(arguments))


RENAME = "amount: int; __former_fields__ = {'cents': 'amount'}"
ALIAS = "{'Z_CARD': 7, 'CARD': 7, 'CASH': 1}"
LINES = "lines: dict[Way, list[Line]]"
# The two versions; then for each, the arguments of the same request and of a different one.
CHANGES = {
    "added": (version("n: int"), version("n: int; note: str = ''"), "5", "6", "5", "5, 'x'"),
    "added factory": (
        version("n: int"),
        version("n: int; tags: list[str] = field(default_factory=lambda: ['a'])"),
        *("5", "6", "5", "5, []"),
    ),
    "renamed": (version("cents: int"), version(RENAME), "5", "6", "5", "6"),
    "removed": (
        version("n: int; fee: int"),
        version("n: int; __former_fields__ = {'fee': None}"),
        *("5, 1", "6, 1", "5", "6"),
    ),
    "reordered": (
        version("a: int; b: int"),
        version("b: int; a: float"),
        "1, 2",
        "2, 1",
        "2, 1.0",
        "1, 2",
    ),
    "default": (version("to: str = 'a'"), version("to: str = 'b'"), "'c'", "'b'", "'c'", "'a'"),
    "enum": (
        version("way: set[Way]; last: Way"),
        version("way: set[Way]; last: Way", way=ALIAS),
        *["{Way.CARD, Way.CASH}, Way.CARD", "{Way.CARD, Way.CASH}, Way.CASH"] * 2,
    ),
    "enum from int": (version("way: int"), version("way: Way"), "1", "2", "Way.CARD", "Way.CASH"),
    "nested": (
        version(LINES, "cents: int"),
        version(LINES, RENAME, ALIAS),
        *[
            "{Way.CARD: [Line(1)], Way.CASH: [Line(2), Line(3)]}",
            "{Way.CARD: [Line(1), Line(2)], Way.CASH: [Line(3)]}",
        ]
        * 2,
    ),
}


@pytest.mark.parametrize("change", slow_after_first(CHANGES))
def test_a_request_is_recognised_after_an_upgrade_and_after_a_rollback(change):
    old, new, *arguments = CHANGES[change]
    sides = [(old, *arguments[:2]), (new, *arguments[2:])]
    for (writer, *written), (reader, same, other) in itertools.product(sides, sides):
        first, different = (receipt(writer, each) for each in written)
        assert repeats(first, reader, same)
        assert not repeats(first, reader, other)
        assert not repeats(different, reader, same)


@pytest.mark.parametrize("change", ["added", "renamed", "enum", "nested"])
def test_a_receipt_without_a_fingerprint_is_matched_by_former_names(change):
    old, new, first, _, same, other = CHANGES[change]
    found = receipt(old, first, has_fingerprint=False)
    assert (repeats(found, new, same), repeats(found, new, other)) == (True, False)


@pytest.mark.parametrize(
    ("annotation", "first", "other"),
    [
        ("Buy | Sell", "Buy(1)", "Sell(1)"),
        ("Patch", "Patch(pet=Cat())", "Patch(pet=Dog())"),
        ("list[Patch]", "[Patch(name=None), Patch()]", "[Patch(), Patch(name=None)]"),
        ("set[Line]", "{Line(1), Line(2)}", "{Line(1), Line(3)}"),
        ("Any", "{'a': 1}", "[['a', 1]]"),
    ],
)
def test_a_different_request_of_the_same_class_is_refused(annotation, first, other):
    source = version(f"value: {annotation}")
    found = receipt(source, first)
    assert (repeats(found, source, first), repeats(found, source, other)) == (True, False)


def test_a_receipt_holds_no_value_of_its_request():
    assert b"secret" not in receipt(version("password: str"), "'secret'").answer


class RefusedError(DomainError):
    pass


def test_a_fingerprint_does_not_change_the_answer():
    with running(version("n: int")) as pay:
        for size in (1, 300, 70_000):
            answer = records.encode_answer(type(pay("1")), 7, bytes(size))
            assert records.stored_fingerprint(answer) == bytes(size)
            assert records.decode_answer(type(pay("1")), answer) == 7
    failures = {
        RefusedError: records.encode_domain_error(RefusedError("no"), b"f"),
        ActorFailedError: records.encode_failure("ValueError", "no", b"f"),
    }
    for cls, answer in failures.items():
        assert records.stored_fingerprint(answer) == b"f"
        with pytest.raises(cls, match="no"):
            records.decode_answer(object, answer)


class Till(PersistentActor):
    def __init__(self):
        self.state = 0

    def apply(self, _event):
        self.state += 1

    def receive(self, _command):
        self.persist(Deposited(1))
        return self.state


@pytest.mark.parametrize("hosts", ["ab", "ba"])
def test_a_retry_matches_when_only_one_host_knows_a_field_that_the_sender_set(hosts):
    with releases() as registry, World(seed=1, nodes="a b") as world:
        world.until_all_up()
        registry.by_loop[world["a"].loop] = registry.load(version("n: int"))
        new = registry.by_loop[world["b"].loop] = registry.load(version("n: int; note: str = ''"))
        for host in hosts:
            local = world.spawn(Till, persistence_id="till", node=host)
            ref = world["b"].system.resolve(world[host].address + local.path)
            assert world.run(ref.ask(new.Pay("k", 5, "x")), node="b") == 1
            with pytest.raises(ActorFailedError, match="different message"):
                world.run(ref.ask(new.Pay("k", 6, "x")), node="b")


def replayed(writer, arguments, reader):
    """Return the fields that `reader` finds in an event, which are also those of a reminder."""
    with running(writer) as pay:
        message = pay(arguments)
        kind, data = records.encode_event(message)[0]
        reminder = records.encode_reminder(message, None)
    with running(reader):
        event = records.reader_of(kind)[1](records.unpack(data))
        assert records.decode_reminder(*reminder)[0] == event
    return repr(event).removeprefix("Pay(key='k', ").removesuffix(")")


@pytest.mark.parametrize(
    ("added", "used"),
    [
        ("str = 'EUR'", "'USD'"),
        ("float = float('nan')", "0.0"),
        ("Way | None = None", "Way.CARD"),
        ("Way = Way.CARD", "Way.CASH"),
        ("Decimal = field(default_factory=lambda: Decimal(1))", "Decimal(2)"),
        ("dict[int, Line] = field(default_factory=dict)", "{1: Line(1)}"),
        ("Patch = field(default_factory=Patch)", "Patch(name='x')"),
    ],
)
def test_older_code_reads_an_event_unless_a_new_field_was_used(added, used):
    old, new = version("n: int"), version(f"n: int; more: {added}")
    assert replayed(new, "5", old) == "n=5"
    with pytest.raises(MessageError, match=r"stored field Pay\.more is unknown"):
        replayed(new, f"5, {used}", old)


def test_each_nested_record_is_checked_for_a_used_field():
    old, new = version("lines: list[Line]"), version("lines: list[Line]", "n: int; tax: int = 0")
    assert replayed(new, "[Line(1), Line(2)]", old) == "lines=[Line(n=1), Line(n=2)]"
    with pytest.raises(MessageError, match=r"Line\.tax"):
        replayed(new, "[Line(1), Line(2, 1)]", old)


def test_a_generated_value_is_no_default_and_its_factory_is_not_called():
    new = version("n: int = field(default_factory=itertools.count().__next__)")
    assert replayed(new, "", new) == "n=0"
    with pytest.raises(MessageError, match=r"Pay\.n"):
        replayed(new, "", version(""))


def test_a_changed_default_does_not_change_history():
    first, second = version("n: int"), version("n: int; unit: str = 'EUR'")
    third = version("n: int; unit: str = 'USD'; __former_defaults__ = {'unit': 'EUR'}")
    assert replayed(second, "5", version("n: int; unit: str = 'USD'")) == "n=5, unit='EUR'"
    assert replayed(first, "5", third) == "n=5, unit='EUR'"
    assert replayed(third, "5, 'EUR'", first) == "n=5"
    with pytest.raises(MessageError, match=r"Pay\.unit"):
        replayed(third, "5", first)
    for invalid in ("{'unit': 1}", "{'other': 'EUR'}"):
        with pytest.raises(MessageError, match="unit"):
            replayed(first, "5", version(f"n: int; unit: str; __former_defaults__ = {invalid}"))
