"""Routers: routing strategies, asks, and removal of stopped routees."""

from __future__ import annotations

import asyncio
from collections import Counter
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from node.actors.actor import Actor, on
from node.actors.events import Terminated
from node.actors.routers import (
    Broadcast,
    ConsistentHash,
    Pool,
    RandomChoice,
    Ring,
    RoundRobin,
    Router,
    Routing,
)
from node.actors.supervision import Restart, Stop
from node.errors import ActorFailedError, DeadActorError
from node.serialization.messages import message
from node.serialization.registry import Ask
from tests.support.runtimes import A, Add, Greet, Pair, Stage


@message("test.routers.who")
class Who(Ask[str]):
    """Asks for the routee's name."""

    key: str = ""


class Worker(Actor):
    """Replies with its name. On request it stops, fails or does not reply."""

    def __init__(self, log: list[str] | None = None) -> None:
        self.name = self.context.path.rpartition("/")[2]
        self.log = [] if log is None else log

    @on(Who)
    def who(self, msg: Who) -> str:
        self.log.append(self.name)
        return self.name

    @on(Greet)
    def greet(self, msg: Greet) -> None:
        if msg.name == "stop":
            self.context.stop(self.context.self)
        elif msg.name == "break":
            raise ValueError
        self.log.append(f"{self.name} {msg.name}")


ROUTINGS: list[Routing] = [
    RoundRobin(),
    RandomChoice(),
    Broadcast(),
    ConsistentHash(lambda msg: getattr(msg, "key", "")),
]


def router(stage: Stage, routing: Routing, count: int = 3, **options: Any) -> Any:
    log: list[str] = []
    pool = Pool(Worker, (log,), count=count, **options)
    ref = stage.runtime.spawn(Router, pool, routing, name="r")
    stage.settle()
    return ref, log


def asked(stage: Stage, ref: Any, *messages: Ask[Any]) -> list[Any]:
    async def main() -> list[Any]:
        return [await ref.ask(msg) for msg in messages]

    return stage.run(main())


def test_round_robin_cycles_through_routees() -> None:
    stage = Stage()
    ref, _ = router(stage, RoundRobin())
    assert asked(stage, ref, *[Who()] * 7) == ["0", "1", "2", "0", "1", "2", "0"]


def test_random_choice_is_fair_and_the_same_for_the_same_seed() -> None:
    def run() -> list[str]:
        stage = Stage()
        ref, _ = router(stage, RandomChoice(), 4)
        return asked(stage, ref, *[Who()] * 400)

    first = run()
    assert first == run()
    assert all(60 <= count <= 140 for count in Counter(first).values())
    assert len(Counter(first)) == 4


def test_broadcast_reaches_all_routees_and_the_first_reply_wins() -> None:
    stage = Stage()
    ref, log = router(stage, Broadcast())
    assert asked(stage, ref, Who()) == ["0"]
    ref.tell(Greet("hi"))
    stage.settle()
    assert log == ["0", "1", "2", "0 hi", "1 hi", "2 hi"]


def test_consistent_hash_sends_a_key_to_the_same_routee() -> None:
    stage = Stage()
    ref, _ = router(stage, ConsistentHash(lambda msg: msg.key), 5)
    keys = [Who(str(number)) for number in range(200)]
    first = asked(stage, ref, *keys)
    assert asked(stage, ref, *keys) == first
    assert len(set(first)) == 5


def test_when_a_routee_ends_only_its_keys_move() -> None:
    stage = Stage()
    ref, _ = router(stage, ConsistentHash(lambda msg: msg.key), 5)
    keys = [Who(str(number)) for number in range(300)]
    before = asked(stage, ref, *keys)
    stage.runtime.ref_at(None, "/user/r/2").tell(Greet("stop"))
    stage.settle()
    after = asked(stage, ref, *keys)
    assert "2" not in after
    moved = [b for b, a in zip(before, after, strict=True) if a != b]
    assert set(moved) == {"2"}
    assert len(set(after)) == 4


@pytest.mark.slow
@given(st.sets(st.text(max_size=8) | st.binary(max_size=8) | st.integers(), min_size=1))
def test_every_key_has_one_owner(keys: set[Any]) -> None:
    stage = Stage()
    refs = [stage.runtime.ref_at(A, f"/user/r/{number}") for number in range(7)]
    ring, reversed_ring = Ring(refs), Ring(refs[::-1])
    for key in keys:
        assert ring.find(key) == reversed_ring.find(key)


def test_shares_of_a_ring_are_about_equal() -> None:
    stage = Stage()
    ring = Ring([stage.runtime.ref_at(A, f"/user/r/{number}") for number in range(4)])
    shares = Counter(ring.find(number).path for number in range(20_000))
    assert all(3_500 <= share <= 6_500 for share in shares.values())


@pytest.mark.parametrize("routing", ROUTINGS, ids=lambda routing: type(routing).__name__)
def test_stopped_routees_are_removed_and_the_router_stops_after_the_last(routing: Routing) -> None:
    class Watcher(Actor):
        def pre_start(self) -> None:
            self.context.watch(ref)

        @on(Terminated)
        def ended(self, msg: Terminated) -> None:
            ends.append(msg.ref.path)

    stage = Stage()
    ref, _ = router(stage, routing, 3, supervision=Stop())
    ends: list[str] = []
    stage.runtime.spawn(Watcher)
    stage.settle()
    for number in range(2):
        stage.runtime.ref_at(None, f"/user/r/{number}").tell(Greet("break"))
        stage.settle()
    assert asked(stage, ref, *[Who()] * 5) == ["2"] * 5
    stage.runtime.ref_at(None, "/user/r/2").tell(Greet("stop"))
    stage.settle()
    assert ends == ["/user/r"]
    with pytest.raises(DeadActorError):
        asked(stage, ref, Who())
    assert stage.loop.time() == 0.0


@pytest.mark.parametrize("routing", ROUTINGS, ids=lambda routing: type(routing).__name__)
def test_restarted_routee_stays(routing: Routing) -> None:
    stage = Stage()
    ref, _ = router(stage, routing, 1, supervision=Restart(backoff_s=0.0))
    ref.tell(Greet("break"))
    assert asked(stage, ref, Who()) == ["0"]


def test_routees_are_children_and_end_before_the_router() -> None:
    stage = Stage()
    ref, _ = router(stage, RoundRobin())
    assert stage.runtime.not_ended() == ("/user/r", "/user/r/0", "/user/r/1", "/user/r/2")
    stage.runtime.stop(ref)
    stage.run(stage.runtime.stopped(ref))
    assert stage.runtime.not_ended() == ()


@pytest.mark.parametrize("key", [lambda msg: 1 / 0, lambda msg: 1.5, lambda msg: None])
def test_bad_key_drops_only_its_message(key: Any) -> None:
    stage = Stage()
    ref, log = router(stage, ConsistentHash(lambda msg: key(msg) if msg.key == "bad" else msg.key))
    with pytest.raises(ActorFailedError):
        asked(stage, ref, Who("bad"))
    assert [failure.outcome for failure in stage.failures] == ["resume"]
    assert len(asked(stage, ref, Who("good"))) == 1
    assert len(log) == 1


def test_sender_is_preserved() -> None:
    class Echo(Actor):
        @on(Greet)
        def greet(self, msg: Greet) -> None:
            assert self.context.sender is not None
            senders.append(self.context.sender.path)

    stage = Stage()
    senders: list[str] = []
    ref = stage.runtime.spawn(Router, Pool(Echo, count=2), RoundRobin())
    ref.tell(Greet("a"), sender=stage.runtime.resolve("/user/me"))
    stage.settle()
    assert senders == ["/user/me"]


def test_routees_reply_to_remote_asks() -> None:
    pair = Pair()
    local = pair.far.spawn(Router, Pool(Worker, count=3), RoundRobin())

    async def main() -> list[str]:
        far = pair.to_far(local.path)
        return list(await asyncio.gather(*[far.ask(Who()) for _ in range(4)]))

    assert pair.run(main()) == ["0", "1", "2", "0"]


def test_pool_count_is_bounded() -> None:
    for count in (0, -1, 10_001):
        with pytest.raises(ValueError, match=f"count={count} must be from 1 to 10000"):
            Pool(Worker, count=count)
    stage = Stage()
    with pytest.raises(TypeError):
        stage.runtime.spawn(Router, Pool(Worker))


def test_many_concurrent_asks_all_get_replies() -> None:
    stage = Stage()
    ref, _ = router(stage, RoundRobin(), 4)

    async def main() -> list[str]:
        return list(await asyncio.gather(*[ref.ask(Who()) for _ in range(2_000)]))

    assert Counter(stage.run(main())) == {str(number): 500 for number in range(4)}
    ref.tell(Add(1))
    stage.settle()
    assert stage.whys() == ["UNHANDLED"]


@pytest.mark.parametrize(
    ("pool", "routing", "text"),
    [
        (Pool(Worker), RoundRobin, r"routing=<class .*RoundRobin'> must be RoundRobin\(\)"),
        (Worker, RoundRobin(), r"pool=<class .*Worker'> must be a Pool"),
        (Pool(Worker), lambda msg: msg, "routing=<function .* must be"),
    ],
)
def test_spawn_validates_router_arguments(pool: Any, routing: Any, text: str) -> None:
    stage = Stage()
    with pytest.raises(TypeError, match=text):
        stage.runtime.spawn(Router, pool, routing)
    assert stage.runtime.actor_count == 0


def test_router_subclass_can_define_its_own_constructor() -> None:
    class Twins(Router):
        def __init__(self, actor: type[Actor], routing: Any) -> None:
            super().__init__(Pool(actor, count=2), routing)

    stage = Stage()
    ref = stage.runtime.spawn(Twins, Worker, RoundRobin())
    assert stage.run(ref.ask(Who())) == "0"
    broken = stage.runtime.spawn(Twins, Worker, RoundRobin, supervision=Stop())
    with pytest.raises(DeadActorError, match=r"Router: routing=.* must be"):
        stage.run(broken.ask(Who()))


@pytest.mark.parametrize(
    ("make", "text"),
    [
        (lambda: Pool("x"), "actor='x' must be an Actor class"),  # type: ignore[arg-type]
        (lambda: Pool(Worker, "db"), "args='db' must be a tuple"),  # type: ignore[arg-type]
        (lambda: Pool(Worker, count=True), "count=True must be an integer"),
        (lambda: ConsistentHash("user"), "key='user' must be a function"),  # type: ignore[arg-type]
    ],
)
def test_pool_and_routing_validate_their_arguments(make: Any, text: str) -> None:
    with pytest.raises(TypeError, match=text):
        make()
