"""A message with an idempotency key takes effect once, and its repeats get the same reply."""

import datetime
import decimal
from typing import Any

import pytest

from node import ActorFailedError, Ask, AuthorityLostError, MessageError, message, on
from node.actors.calls.digests import digest_of
from node.journal.store import Name
from tests.node.network.remote.releases import releases
from tests.node.persistence.accounts import (
    Account,
    Balance,
    Deposited,
    Ledger,
    Pay,
    account,
    ask,
    restart,
    start,
    stored,
)
from tests.support.runtimes import Intercept, Pair

DIGEST = "53a52cc0f9ecd34bb08daf37a8759af3"  # part of the stored format
NAME = Name("tenure", "account", b"1")


@message("bank.do", idempotency_key="key")
class Do(Ask[Any]):
    key: int
    what: str


@message("bank.audit", idempotency_key="key")
class Audit(Ask[Ledger]):
    key: bytes


class Doer(Account):
    @on(Audit)
    def audit(self, _command):
        return self.state

    @on(Do)
    def do(self, command):
        self.log.append(command.what)
        self.persist(Deposited(1))
        if command.what == "raise":
            raise ValueError("not written")
        if command.what == "fail":
            self.context.fail(ValueError("written"))
        return Deposited(self.state.balance)


def test_a_repeat_gets_the_first_reply_and_runs_no_handler(world):
    log = []
    ref = account(world, log)
    world.journal_faults().delay_s = 0.01
    asks = []
    for key in "abaabca":  # some repeats arrive before the first commit is confirmed
        asks.append(start(world, ref, Pay(key, 1)))
        world.run_for(s=0.007)
    world.run_for(s=1.0)
    assert [each.result() for each in asks] == [1, 2, 1, 1, 2, 3, 1]
    assert ask(world, restart(world, ref, log), Pay("b", 1)) == 2
    assert [key for what, key in log if what == "pay"] == ["a", "b", "c"]


def test_the_keys_in_a_mailbox_are_looked_up_together(world):
    ref = account(world)
    ask(world, ref, Pay("earlier", 0))
    ref = restart(world, ref)
    ask(world, ref, Balance())
    journal = world.system().runtime.persistence().client.journal
    before = journal.calls
    asks = [start(world, ref, Pay(f"key-{n}", 1)) for n in range(50)]
    world.run_for(s=0.1)
    assert (asks[-1].result(), journal.calls - before) == (50, 3)  # with that for all keys


def test_a_fenced_ask_is_retried_by_itself(world):
    ref = account(world)
    ask(world, ref, Balance())
    world.journal_faults().only, world.journal_faults().lost_replies = "append", 1
    paying = start(world, ref, Pay("a", 5))
    world.run_for(s=0.001)
    world.run(world.journal.claim([NAME]))
    world.run_for(s=2.0)
    assert (paying.result(), len(stored(world))) == (5, 1)
    assert world.system().counters()["journal: repeated keys"] == 1


def test_an_ask_whose_key_is_none_is_not_retried(world):
    ref = account(world)
    ask(world, ref, Balance())
    world.run(world.journal.claim([NAME]))
    with pytest.raises(AuthorityLostError):
        ask(world, ref, Pay(None, 5))


def test_a_key_with_other_content_an_invalid_key_and_a_damaged_receipt_are_errors(world):
    ref = account(world)
    assert [ask(world, ref, Pay(key, 1)) for key in ("a", None, None)] == [1, 2, 3]
    with pytest.raises(ActorFailedError, match="'a' was already used for a different message"):
        ask(world, ref, Pay("a", 2))
    for key in ("", "x" * 257):
        with pytest.raises(ActorFailedError, match=r"key Pay\.request_id=.*: expected a length of"):
            ask(world, ref, Pay(key, 1))
    world.journal.damage_receipt(NAME, b"a")
    with pytest.raises(ActorFailedError, match="JournalDamagedError"):
        ask(world, ref, Pay("a", 1))
    assert ask(world, ref, Balance()) == 3
    with pytest.raises(MessageError, match="idempotency_key must name"):
        message("bank.wrong", idempotency_key="absent")(type("Wrong", (), {}))


def test_only_an_outcome_that_was_committed_is_repeated(world):
    log = []
    ref = account(world, log, cls=Doer)
    for _ in range(2):
        assert ask(world, ref, Audit(b"audit")) == Ledger()
        assert ask(world, ref, Do(1, "reply")) == Deposited(1)
        with pytest.raises(ActorFailedError, match="ValueError: written"):
            ask(world, ref, Do(2, "fail"))
        with pytest.raises(ActorFailedError, match="not written"):
            ask(world, ref, Do(3, "raise"))
    assert [each for each in log if isinstance(each, str)] == ["reply", "fail", "raise", "raise"]
    assert len(stored(world)) == 2


def test_the_digest_is_fixed_and_ignores_what_the_wire_may_change():
    assert digest_of(Pay("a", 1)).hex() == DIGEST
    noon = datetime.datetime(2030, 1, 1, 12, tzinfo=datetime.UTC)
    local = noon.astimezone(datetime.timezone(datetime.timedelta(hours=2)))
    with releases() as registry:
        old = registry.load('@message("bank.x")\nclass X: a: float; b: Any')
        first = digest_of(old.X(5, ({"p": 1, "q": 2}, {"x", "y"}, noon, decimal.Decimal("1.0"))))
    with releases() as registry:
        new = registry.load('@message("bank.x")\nclass X: b: Any; a: float; c: int = 0')
        same = [{"q": 2, "p": 1}, {"y", "x"}, local, decimal.Decimal(1)]
        assert digest_of(new.X(same, 5.0)) == first
        assert digest_of(new.X(same, 5.0, 1)) != first


@pytest.mark.parametrize("first_reply", ["lost", "slow"])
def test_a_silent_remote_ask_is_repeated_and_takes_the_first_reply(first_reply):
    askers = []

    def received(_node, delivery):
        askers.append(delivery.asker)
        if first_reply == "lost" and len(askers) == 2:
            delivery.asker.answer(7)

    pair = Pair()
    Intercept(pair.far, received)
    paying = pair.loop.create_task(pair.to_far("/singleton/bank").ask(Pay("a", 1)))
    pair.run_for(4.0)
    if first_reply == "slow":
        askers[0].answer(7)
    pair.run_for(0.1)
    assert (paying.result(), len(askers), pair.runtime.remote._asks) == (7, 2, {})
