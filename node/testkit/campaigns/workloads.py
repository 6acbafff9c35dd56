"""The actors that run in the simulations and record what they do."""

import random
from collections import defaultdict
from dataclasses import dataclass
from typing import Any

from node.actors.actor import Actor, on
from node.actors.ref import ActorRef
from node.actors.supervision import PASSIVATION, StopReason
from node.errors import TenureError
from node.placement.entities.handle import Entities
from node.serialization.messages import message
from node.serialization.registry import Ask
from node.testkit.checkers import StepLog
from node.testkit.subject import Subject, Toil, Work, work_in_tasks

SUBJECT = "subject"
TYPE = "cart"
COORDINATOR = f"sharding.{TYPE}"
IDS = tuple(f"c-{number}" for number in range(20))


@dataclass(frozen=True, slots=True)
class _Tick:
    pass


class Customer(Actor):
    """Sends the singleton `Work` every `every_s`, and also `Toil` if `toils` is set."""

    def __init__(self, subject: ActorRef[Any], every_s: float, toils: bool) -> None:
        self._subject = subject
        self._toils = toils
        self._every_s = every_s

    def pre_start(self) -> None:
        """Start the timer."""
        self.context.timers.every("order", self._every_s, _Tick())

    @on(_Tick)
    def order(self, _order: _Tick) -> None:
        """Send work without waiting for replies."""
        self._subject.tell(Work())
        if self._toils:
            # Short enough that one TTL's messages complete within the stop timeout.
            self._subject.tell(Toil(resumes=10, pause_s=0.05))


class Leased(Subject):
    """A subject that records its fencing token."""

    def __init__(self, log: StepLog, subject: str, tick_s: float, tokens: dict[int, int]) -> None:
        super().__init__(log, subject, tick_s)
        self._tokens = tokens

    def pre_start(self) -> None:
        """Record the token."""
        if (token := self.context.authority.token) is not None:
            self._tokens[self._life.number] = token
        super().pre_start()


@message("tenure.testkit.put")
class Put:
    """A buyer's message number `number` to one entity."""

    buyer: str
    number: int


@message("tenure.testkit.buy")
class Buy(Ask[int]):
    """Like `Put`, but the entity replies with `number`."""

    buyer: str
    number: int


@message("tenure.testkit.stroll")
class Stroll:
    """Run a coroutine that resumes `resumes` times."""

    resumes: int = 10


class Book:
    """The record of sent, handled and answered messages."""

    def __init__(self, log: StepLog, covered: set[str]) -> None:
        self.log = log
        self.covered = covered
        self.sent: dict[tuple[str, str], int] = defaultdict(int)
        self.taken: dict[tuple[str, str], list[int]] = defaultdict(list)
        self.asks: dict[str, list[str]] = defaultdict(list)  # buyer -> the outcome of each ask
        self.closed = False
        self.graceful = False

    def next(self, buyer: str, entity: str) -> int:
        """Return the next message number."""
        number = self.sent[buyer, entity]
        self.sent[buyer, entity] += 1
        return number


class Cart(Actor):
    """An entity that records its steps, including one every `tick_s` unless that is 0."""

    def __init__(self, entity_id: str, book: Book, tick_s: float) -> None:
        self._id = entity_id
        self._book = book
        self._life = book.log.begin(entity_id)
        self._tick_s = tick_s

    def pre_start(self) -> None:
        """Record the start and start the timer."""
        self._life.step("start")
        if self._tick_s:
            self.context.timers.every("tick", self._tick_s, _Tick())

    @on(_Tick)
    def tick(self, _tick: _Tick) -> None:
        """Record a timer step."""
        self._life.step("tick")

    @on(Put)
    def put(self, put: Put) -> None:
        """Record the message."""
        self._life.step("put")
        self._book.taken[put.buyer, self._id].append(put.number)

    @on(Buy)
    def buy(self, buy: Buy) -> int:
        """Record the message and reply."""
        self._life.step("buy")
        self._book.taken[buy.buyer, self._id].append(buy.number)
        return buy.number

    @on(Stroll)
    async def stroll(self, stroll: Stroll) -> None:
        """Record a step at each resumption."""
        turn = len(self._book.log.steps)  # varies, but deterministically
        await work_in_tasks(self._life.step, stroll.resumes, 0.02, turn)

    def post_stop(self, reason: StopReason) -> None:
        """Record the stop, which does not count as acting."""
        if reason is PASSIVATION:
            self._book.covered.add("passivation")
        self._life.end()


class Buyer(Actor):
    """Tells, or with `asks` asks, a random entity every `every_s`."""

    def __init__(
        self, entities: Entities[Any], book: Book, name: str, every_s: float, asks: bool
    ) -> None:
        self._entities = entities
        self._book = book
        self._name = name
        self._every_s = every_s
        self._asks = asks
        self._dice = random.Random(f"buyer {name}")

    def pre_start(self) -> None:
        """Start the timer."""
        self.context.timers.every("buy", self._every_s, _Tick())

    @on(_Tick)
    async def buy(self, _tick: _Tick) -> None:
        """Send one message."""
        if self._book.closed:
            return
        entity = self._dice.choice(IDS)
        ref = self._entities[entity]
        number = self._book.next(self._name, entity)
        if not self._asks:
            ref.tell(Put(self._name, number))
            if self._dice.random() < 0.05:
                ref.tell(Stroll())
            return
        asks = self._book.asks[self._name]
        at = len(asks)
        asks.append("open")
        try:
            answer = await ref.ask(Buy(self._name, number), 30.0 if self._book.graceful else 3.0)
            asks[at] = "answered" if answer == number else f"{number} answered with {answer}"
        except (TimeoutError, TenureError) as error:
            asks[at] = f"{entity}: {type(error).__name__}"
