"""Inner commands whose arguments change between a run that has timed out and its retry."""

import asyncio
import contextlib
from dataclasses import dataclass, field

import pytest

from node import ActorFailedError, ChangedCallError, command, current_key, in_retry
from tests.scenarios.jobs.repeats.handlers import WAYS, Handler, send
from tests.scenarios.jobs.repeats.rig import ClosedError, Wallet, cluster
from tests.support.marks import slow_after_first, slow_after_first_row


class Till(Wallet, name="changed-till", shard_count=6):
    @command
    async def take(self, cents: int) -> None:
        await asyncio.sleep(Till.shop.delays.pop(cents, 0))
        if (error := Till.shop.errors.pop(cents, None)) is not None:
            raise error
        self.state.append(cents)

    @command
    def note(self, cents: int) -> None:
        self.state.append(-cents)


@dataclass
class Shop:
    """Each run of the handler takes the amounts of its plan. The last plan is repeated."""

    plans: list
    delays: dict  # by amount, for its first call; calls time out after 1 s
    errors: dict = field(default_factory=dict)
    runs: int = 0
    refusals: int = 0
    block: object = contextlib.nullcontext

    async def __call__(self, actor):
        plan = self.plans[min(self.runs, len(self.plans) - 1)]
        self.runs += 1
        till = actor.context.entities(Till)["x"]
        take = till.take.options(timeout_s=1)
        try:
            with self.block():
                if callable(plan):
                    await plan(take, actor)
                else:
                    for cents in plan:
                        await take(cents)
        except ChangedCallError:
            self.refusals += 1
            raise


@contextlib.contextmanager
def shop(*plans, delays, errors=None, way="reminder", **options):
    Till.shop = script = Shop(list(plans), delays, errors or {})
    with cluster(Till, lambda system: system.host(Handler, script), **options) as rig:
        rig.shop = script
        if way is not None:
            send(rig, way)
        yield rig


def outcome(rig, after_s=20):
    """Return the amounts that were taken, and whether the handler has ended."""
    rig.world.run_for(s=after_s)
    return rig.entries(cls=Till), rig.entries(cls=Handler) == [0]


@pytest.mark.parametrize("way", slow_after_first(WAYS))
def test_a_changed_call_is_refused_if_the_first_has_taken_effect(way):
    with shop([100], [105], delays={100: 1.5}, way=way) as rig:
        assert outcome(rig) == ([100], False)
        assert rig.shop.refusals == rig.shop.runs - 1 > 1


def test_an_argument_from_the_state_is_charged_once():
    async def check_out(take, actor):
        await take(100 + sum(actor.state))

    with shop(check_out, delays={100: 1.5}) as rig:
        rig.world.run_for(s=0.5)
        rig.call(rig.of(Handler).add(5))
        assert outcome(rig) == ([100], False)
        assert rig.shop.refusals


def test_the_caller_of_a_keyed_command_learns_the_remedy():
    with shop([100], [105], delays={100: 1.5}, way=None) as rig:
        handle = rig.of(Handler).handle.options(key="k")
        with pytest.raises(ActorFailedError, match="AskTimeoutError"):
            rig.call(handle())
        with pytest.raises(ActorFailedError, match=r"ChangedCallError: .*Till.take on .* argument"):
            rig.call(handle())
        assert outcome(rig, 1) == ([100], False)


@pytest.mark.parametrize("error", [ConnectionError(), ClosedError()], ids=["failed", "refused"])
def test_a_changed_call_is_sent_if_the_first_had_no_effect(error):
    with shop([100], [105], delays={100: 1.5}, errors={100: error}) as rig:
        assert outcome(rig) == ([105], True)


@pytest.mark.parametrize("first", [1, 2], ids=["unchanged", "changed"])
def test_no_call_is_refused_once_a_block_has_undone_the_earlier_ones(first):
    async def take_and_undo(take, actor):
        await take(100)
        await actor.context.entities(Till)["x"].note(100)
        raise ValueError

    with shop([1, 100], take_and_undo, [first, 100], delays={100: 1.5}) as rig:
        rig.shop.block = lambda: in_retry("repeat")
        assert outcome(rig) == ([1, 100, -100, first, 100], True)
        assert rig.shop.runs == 3


@pytest.mark.parametrize(
    ("plans", "expected"),
    [
        pytest.param([[1, 2, 3], [3, 1, 2]], ([1, 2, 3], True), id="reordered"),
        pytest.param([[1, 3], [1, 3, 4]], ([1, 3, 4], True), id="a further call"),
        pytest.param([[1, 1, 3], [1, 1, 4]], ([1, 1, 3], False), id="the last has changed"),
        pytest.param([[1, 3], [2, 3]], ([1, 3], False), id="an answered one has changed"),
        pytest.param([[3], [4], [5], [3]], ([3], True), id="changed back"),
    ],
)
def test_several_calls_to_one_method(plans, expected):
    with shop(*plans, delays={3: 1.5}) as rig:
        assert outcome(rig) == expected


def test_calls_that_have_swapped_keys_keep_them_in_any_order():
    """In the second run, 4 takes the key of 3, which has failed. So 3 needs another one."""
    delays, errors = {3: 1.5, 5: 1.5}, {3: ConnectionError()}
    with shop([3], [4, 3, 5], [5, 3, 4], delays=delays, errors=errors) as rig:
        assert outcome(rig) == ([4, 3, 5], True)


def test_a_caught_refusal_makes_no_call_new():
    async def each_by_itself(take, _actor):
        for cents in (4, 5, 3, 6):
            with contextlib.suppress(ChangedCallError):
                await take(cents)

    with shop([3], each_by_itself, delays={3: 1.5}) as rig:
        assert outcome(rig) == ([3, 6], True)


def test_a_gathered_call_keeps_its_key_although_a_changed_one_has_taken_it():
    async def together(take, _actor):
        await asyncio.gather(take(4), take(3))

    with shop([3], together, delays={3: 1.5}) as rig:
        assert outcome(rig) == ([3], False)


def test_other_methods_recipients_and_own_keys_are_new_calls():
    async def others(take, actor):
        tills = actor.context.entities(Till)
        await tills["x"].note(1)
        await tills["y"].take(2)
        await take.options(key=f"{current_key()}/4")(4)
        await take(3)

    with shop([3], others, delays={3: 1.5}) as rig:
        assert outcome(rig) == ([3, -1, 4], True)
        assert rig.entries("y", Till) == [2]


@pytest.mark.parametrize("fault", slow_after_first(["crash", "leave"]))
def test_the_keys_outlast_the_host(fault):
    with shop([3], [4], delays={3: 1.2}) as rig:
        rig.world.run_until(lambda: rig.shop.runs)
        rig.world.run_for(s=1.3)
        assert rig.shop.runs == 1
        rig.restart(fault)
        assert outcome(rig) == ([3], False)
        assert rig.shop.refusals


@pytest.mark.slow
def test_a_refusal_outlasts_the_receipts(short_receipts):
    with shop([3], [4], delays={3: 1.5}) as rig:
        assert outcome(rig, 420) == ([3], False)


def test_an_erasure_of_the_caller_ends_the_doubt():
    async def erase(_take, actor):
        actor.erase()

    with shop([3], erase, [4], delays={3: 1.5}, way=None) as rig:
        handler = rig.of(Handler)
        rig.call(handler.add(1))
        with pytest.raises(ActorFailedError):
            rig.call(handler.handle.options(key="k")())
        rig.world.run_for(s=1)
        rig.call(handler.handle())
        rig.call(handler.handle.options(key="k")())
        assert rig.entries(cls=Till) == [3, 4]


class Relay(Wallet, name="changed-relay", shard_count=6):
    """The entity `n` calls `n - 1`, and the last one runs the shop's plan."""

    @command
    async def forward(self, timeout_s: float) -> None:
        if depth := int(self.context.entity_id) - 1:
            relay = self.context.entities(Relay)[str(depth)]
            await relay.forward.options(timeout_s=timeout_s)(timeout_s)
        else:
            await Till.shop(self)


@pytest.mark.parametrize(
    ("depth", "timeout_s"),
    slow_after_first_row([(1, 5.0), (1, 0.9), (2, 5.0), (2, 0.9)]),
)
@pytest.mark.parametrize(("cents", "has_ended"), [(100, True), (105, False)])
def test_a_timeout_in_a_nested_handler_keeps_all_keys(depth, timeout_s, cents, has_ended):
    async def call_relay(actor):
        relay = actor.context.entities(Relay)[str(depth)]
        await relay.forward.options(timeout_s=timeout_s)(timeout_s)

    Till.shop = Shop([[100], [cents]], {100: 1.5})
    with cluster(Till, Relay, lambda system: system.host(Handler, call_relay)) as rig:
        send(rig, "reminder")
        assert outcome(rig, 40) == ([100], has_ended)


def test_a_nested_timeout_that_the_caller_has_undone_makes_its_calls_new():
    async def pay_or_undo(actor):
        till = actor.context.entities(Till)["y"]
        with in_retry("repeat"):
            await till.take(7)
            try:
                await actor.context.entities(Relay)["1"].forward(5)
            except ActorFailedError:
                await till.note(7)
                raise

    Till.shop = Shop([[100]], {100: 1.5}, {100: ConnectionError()})
    with cluster(Till, Relay, lambda system: system.host(Handler, pay_or_undo)) as rig:
        send(rig, "reminder")
        assert outcome(rig) == ([100], True)
        assert rig.entries("y", Till) == [7, -7, 7, -7, 7]  # a timeout, and then a failure
