"""Every batched operation makes progress in a store that fails all large requests."""

import pytest

from node.journal.errors import unavailable_error
from node.journal.memory import MemoryJournal
from node.journal.store import PAGE_EVENTS
from node.storage.commits.batch_limit import BatchLimit
from tests.node.persistence.accounts import (
    Balance,
    Deposit,
    Deposited,
    GetState,
    Pay,
    Remind,
    Run,
    account,
    ask,
    restart,
    start,
)

COSTS = {
    "append": lambda commits: sum(len(each.events) + 1 for each in commits),
    "claim": len,
    "claim_and_load": lambda requests: sum(1 + PAGE_EVENTS * each.page for each in requests),
    "load": lambda spans: sum(min(each.limit, each.head.seq - each.after) for each in spans),
    "receipts": len,
    "due": lambda *_, limit, **__: limit,
    "expire_receipts": lambda *_, limit: limit,
    "compact": lambda limit: limit,
}


class Timeout:
    """Fails the requests of more than `rows` rows, as a `statement_timeout` does."""

    def __init__(self, monkeypatch):
        self.rows = 10**9
        self.done = {name: [] for name in COSTS}  # the cost of each request that succeeded
        self.commits = {}  # by stream, epoch and version
        for name in COSTS:
            monkeypatch.setattr(MemoryJournal, name, self.limited(name))

    def limited(self, name):
        method = getattr(MemoryJournal, name)

        async def call(journal, *args, **options):
            for commit in args[0] if name == "append" else ():
                key = commit.stream, commit.epoch, commit.version
                if commit.version is not None and self.commits.setdefault(key, commit) != commit:
                    pytest.fail("a commit changed before its outcome was known")
            cost = COSTS[name](*args, **options)
            if cost > self.rows:
                raise unavailable_error("memory:", "statement timeout")
            result = await method(journal, *args, **options)
            self.done[name].append(cost)
            return result

        return call


@pytest.fixture
def timeout(monkeypatch):
    return Timeout(monkeypatch)


def accounts(world, count):
    refs = [account(world, name=f"account/{number}") for number in range(count)]
    asks = [start(world, ref, Balance(), timeout_s=60) for ref in refs]
    world.run_until(lambda: all(each.done() for each in asks), within_s=60)
    return refs


def test_backlog_of_many_streams_drains_and_batches_grow_back(timeout, world):
    refs = accounts(world, 40)
    timeout.rows = 25
    for ref in refs * 10:
        world[0].call(lambda ref=ref: ref.tell(Deposit(1)))
    assert [ask(world, ref, Balance(), timeout_s=60) for ref in refs] == [10] * 40
    timeout.rows = 10**9
    for _ in range(40):
        ask(world, refs[0], Deposit(1))
    world[0].call(lambda: [ref.tell(Deposit(1)) for ref in refs])
    world.run_for(s=1)
    assert timeout.done["append"][-1] == 80


@pytest.mark.parametrize("lost_replies", [0, 1, 3])
def test_one_merged_commit_is_split_without_losing_a_message(timeout, world, lost_replies):
    log = []
    ref = account(world, log)
    ask(world, ref, Balance())
    timeout.rows = 10
    faults = world.journal_faults()
    faults.only, faults.lost_replies = "append", lost_replies
    world[0].call(lambda: [ref.tell(Pay(f"key {n}", n)) for n in range(100, 300)])
    assert ask(world, ref, GetState(), timeout_s=120).amounts == list(range(100, 300))
    assert [each for each in log if each[0] == "start"] == [("start", 0)]
    assert world.system().counters()["journal: commits split"]
    assert ask(world, restart(world, ref), GetState(), timeout_s=60).amounts == [*range(100, 300)]


def test_a_stored_commit_whose_replies_are_lost_is_not_split(timeout, world):
    (ref,) = accounts(world, 1)
    faults = world.journal_faults()
    faults.only, faults.lost_replies = "append", 5
    world[0].call(lambda: [ref.tell(Deposit(1)) for _ in range(50)])
    assert ask(world, ref, Balance(), timeout_s=60) == 50
    assert not {"journal: commits split", "journal: fenced"} & set(world.system().counters())


def test_a_message_that_never_fits_blocks_no_other_stream(timeout, world):
    large, *others = accounts(world, 4)
    timeout.rows = 20
    stuck = start(world, large, Run(lambda it: it.persist(*[Deposited(1)] * 500)), timeout_s=600)
    for count in range(1, 4):
        assert [ask(world, ref, Deposit(1), timeout_s=20) for ref in others] == [count] * 3
    assert not stuck.done()
    timeout.rows = 10**9
    assert ask(world, large, Balance()) == 500


def test_claims_and_pages_of_a_recovery_shrink(timeout, world):
    ref = account(world, name="account/long")
    ask(world, ref, Run(lambda actor: actor.persist(*[Deposited(1)] * 300)))
    timeout.rows = 7
    accounts(world, 30)
    assert ask(world, restart(world, ref, name="account/long"), Balance(), timeout_s=60) == 300


def test_one_lookup_of_many_receipts_shrinks(timeout, world):
    (ref,) = accounts(world, 1)
    for _ in range(2):
        world[0].call(lambda ref=ref: [ref.tell(Pay(f"key {n}", 1)) for n in range(100)])
        assert ask(world, ref, Balance(), timeout_s=60) == 100
        ref, timeout.rows = restart(world, ref, name="account/0"), 9
    assert 0 < timeout.done["receipts"][-1] <= 9


def test_polling_expiry_and_compaction_shrink(timeout, world):
    timeout.rows = 5
    (ref,) = accounts(world, 1)
    ask(world, ref, Remind("later", 1000))
    world.run_for(s=100)
    assert all(timeout.done[name] for name in ("due", "expire_receipts", "compact"))


def test_limit_returns_quickly_after_an_outage_and_probes_slowly_above_it():
    limit = BatchLimit(1 << 20)
    limit.failed(4096)
    for _ in range(20):
        limit.failed(limit.size)
    sizes = [limit.size]
    for _ in range(80):
        limit.succeeded()
        sizes.append(limit.size)
    assert (sizes[0], sizes[11], sizes[-1]) == (1, 2048, 1 << 20)
    assert sizes[16] < 4096
