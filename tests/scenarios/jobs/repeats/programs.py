"""Small ordinary handlers, and a cluster that runs all of them through failures and a crash.

A program gets a `Scene`, and has a verdict for each of `TROUBLES`, without and with `in_retry`:

- `.` it has ended with the right balances;
- `s` it is stopped, and `L` it is stopped after an effect too many;
- `X` it has ended with a wrong result. docs/retries.md states each such limit.
"""

import asyncio
import contextlib
from dataclasses import dataclass
from datetime import datetime

from node import ActorFailedError, ChangedCallError, DomainError, Entity, command, in_retry, query
from node.testkit import World

# Where the first member crashes, and how often the mail fails.
TROUBLES = {
    "failures": (None, 3),
    "crash at the mail": ("mail", 0),
    "crash at the end": ("end", 0),
    "failure and crash": ("failure", 1),
}
PROGRAMS = {}
SCENES = {}


@dataclass
class Program:
    body: object
    verdicts: list
    right: tuple  # the balances of a, b and c that are right; None stands for any
    block: str
    change: object  # what happens between two runs: the shop's new state, or "fund"


def program(verdicts, *right, block="skip", change=None):
    def register(body):
        PROGRAMS[body.__name__] = Program(body, verdicts.split(), right, block, change)

    return register


class Scene:
    """One program's wallets and mail service."""

    def __init__(self, name, trouble, has_block):
        self.name, self.program, self.has_block = name, PROGRAMS[name], has_block
        self.crash_at, self.failures = TROUBLES[trouble]
        self.runs = self.texts = 0
        self.is_locked = self.has_mailed = self.lacked_lock = self.has_ended = False
        self.shop = None

    a = property(lambda self: self.wallet("a"))
    b = property(lambda self: self.wallet("b"))
    c = property(lambda self: self.wallet("c"))

    def wallet(self, letter):
        return self.shop.context.entities(Wallet)[self.name + letter]

    def now(self):
        return self.shop.context.wall_time()

    async def point(self, name):
        if self.crash_at == name:
            self.crash_at = None
            await asyncio.sleep(1000)

    async def mail(self, needs_lock=False):
        await self.point("mail")
        if self.failures:
            self.failures -= 1
            raise ConnectionError("the mail server is down")
        self.lacked_lock |= needs_lock and not (self.has_mailed or self.is_locked)
        self.has_mailed = True  # the service ignores repeats


class Wallet(Entity[int], name="programs-wallet", shard_count=2):
    @property
    def scene(self):
        return SCENES[self.context.entity_id[:-1]]

    @command
    def add(self, cents: int, at: datetime | None = None) -> None:
        self.state += cents

    @command
    def put(self, cents: int, at: datetime | None = None) -> None:
        self.state = cents

    @command
    def mark(self) -> None:
        self.state += 1

    @command
    def text(self) -> None:
        self.scene.texts += 1

    @command
    def lock(self, is_held: bool) -> None:
        self.state = self.scene.is_locked = int(is_held)

    @command
    def take(self, cents: int) -> None:
        if self.state < cents:
            raise DomainError("too little")
        self.state -= cents

    @command
    def try_take(self, cents: int) -> bool:
        is_enough = self.state >= cents
        self.state -= cents * is_enough
        return is_enough

    @command
    async def slow_add(self, cents: int) -> None:
        await asyncio.sleep(1.5 * bool(self.scene.failures))
        self.state += cents

    @command
    async def mail_and_add(self, cents: int, needs_lock: bool = False) -> None:
        await self.scene.mail(needs_lock)
        self.state += cents

    @command
    async def move(self, to: str, cents: int, mails: bool = False) -> None:
        await self.context.entities(Wallet)[self.scene.name + to].add(cents)
        if mails:
            await self.scene.mail()
        self.state -= cents

    @query
    def cents(self) -> int:
        return self.state


class Shop(Entity[int], name="programs-shop", shard_count=2):
    @command
    def begin(self, name: str, way: str) -> None:
        if way == "reminder":
            self.reminders.once("bill", 1, self.bill.message())
        else:
            self.outbox.send(self.context.entities(Shop)[name], self.bill.message())

    @command
    def set(self, state: int) -> None:
        self.state = state

    @command
    async def bill(self) -> None:
        scene = SCENES[self.context.entity_id]
        scene.shop = self
        scene.runs += 1
        try:
            with in_retry(scene.program.block) if scene.has_block else contextlib.nullcontext():
                await scene.program.body(scene)
        except Exception:
            await scene.point("failure")
            raise
        await scene.point("end")
        self.reminders.once("done", 0, self.done.message())

    @command
    def done(self) -> None:
        SCENES[self.context.entity_id].has_ended = True


def verdicts(trouble, *, has_blocks, way="reminder"):
    """Run all programs in one world, and return the verdict of each."""
    SCENES.update({name: Scene(name, trouble, has_blocks) for name in PROGRAMS})
    has_failures = bool(TROUBLES[trouble][1])
    with World(1, "a", setup=[Wallet, Shop]) as world:
        system = world.until_all_up().system()

        def for_all(call):
            async def gathered():
                calls = (call(name, each) for name, each in PROGRAMS.items())
                return await asyncio.gather(*filter(None, calls))

            return world.run(gathered(), within_s=200)

        def shop(name):
            return system.entities(Shop)[name]

        def wallet(name):
            return system.entities(Wallet)[name]

        def fund(name, each):
            return each.change == "fund" and wallet(f"{name}a").add(100)

        if not has_failures:
            for_all(fund)
        for_all(lambda name, _: shop(name if way == "reminder" else "sender").begin(name, way))
        world.run_for(s=3)
        if TROUBLES[trouble][0]:
            for scene in SCENES.values():
                scene.crash_at = None
            world.crash("a")
            world.restart("a")
            system = world.until_all_up(within_s=120).system()
        if has_failures:
            for_all(fund)
        for_all(lambda name, each: type(each.change) is int and shop(name).set(each.change))
        world.run_for(s=40)
        found = for_all(lambda name, _: asyncio.gather(*(wallet(name + w).cents() for w in "abc")))
        stopped = {
            each.path.rpartition("/")[2]
            for each in world.failures
            if each.type_name == ChangedCallError.__name__
        }
    return {
        name: _verdict(SCENES[name], cents, name in stopped)
        for name, cents in zip(PROGRAMS, found, strict=True)
    }


def _verdict(scene, found, is_stopped):
    right, is_poll = scene.program.right, scene.program.change == "fund"
    if scene.has_ended:
        pairs = (zip(found, each, strict=True) for each in right)
        is_right = any(all(wanted in (got, None) for got, wanted in each) for each in pairs)
        return "." if is_right and not scene.lacked_lock else "X"
    if not (is_stopped or is_poll):
        return "keeps failing"
    most = max(sum(abs(cents or 0) for cents in each) for each in right)
    is_late = sum(map(abs, found)) > most + 1 and not is_poll  # a lock adds 1
    return "L" if is_late or scene.lacked_lock else "s"


async def tried(call):
    try:
        await call
    except OSError, ActorFailedError:
        return False
    return True


async def charge_each(s, letters):
    for letter in letters:
        await s.wallet(letter).add(-100)
        if letter == "b":
            await s.mail()


async def charge_or(s, clean_up):
    await s.a.add(-100)
    try:
        await s.mail()
    except OSError:
        await clean_up()
        raise


async def locked_with_finally(s, work):
    await s.c.lock(True)
    try:
        await work()
    finally:
        await s.c.lock(False)


async def locked_with_if(s, work):
    await s.c.lock(True)
    is_done = await tried(work())
    await s.c.lock(False)
    if not is_done:
        raise OSError


CHARGED, MOVED, NOTHING = (-100, 0, 0), (-100, 100, 0), (0, 0, 0)


@program(".... ....", CHARGED)
async def charge_and_mail(s):
    await s.a.add(-100)
    await s.mail()


@program(".... ....", CHARGED)
async def mail_and_charge(s):
    await s.mail()
    await s.a.add(-100)


@program("s... ....", (-119, 0, 0))
async def fee_and_tax(s):
    await s.a.add(-100)
    await s.a.add(-19)
    await s.mail()


@program(".... ....", MOVED)
async def transfer_and_mail(s):
    await s.a.add(-100)
    await s.b.add(100)
    await s.mail()


@program(".... ....", MOVED)
async def credit_fails(s):
    await s.a.add(-100)
    await s.b.mail_and_add(100)


@program(".... ....", MOVED)
async def gather(s):
    await asyncio.gather(s.a.add(-100), s.b.mail_and_add(100))


@program(".... ....", MOVED)
async def nested(s):
    await s.a.move("b", 100, True)


@program(".... ....", (-100, -100, -100))
async def loop(s):
    await charge_each(s, "abc")


@program("s... ....", (40, 0, 0))
async def ledger_of_40(s):
    for _ in range(40):
        await s.a.add(1)
    await s.mail()


@program("s... ....", (-99, -99, 0))
async def chains(s):
    async def chain(letter):
        await s.wallet(letter).add(-100)
        if letter == "a":
            await s.mail()
        await s.wallet(letter).mark()

    for error in filter(None, await asyncio.gather(*map(chain, "ab"), return_exceptions=True)):
        raise error


@program(".... ....", (5, 5, 5))
async def collects_errors(s):
    if not all([await tried(call(5)) for call in (s.a.mail_and_add, s.b.add, s.c.add)]):
        raise OSError


@program(".... ....", (0, -100, 0))
async def fallback(s):
    try:
        await s.a.take(100)
    except DomainError:
        await s.b.add(-100)
    await s.mail()


@program(".... ....", (0, 1, 0))
async def command_without_state(s):
    await s.a.text()
    await s.mail()
    await s.b.put(s.texts)


@program(".... ....", MOVED)
async def timeout(s):
    await s.a.add(-100)
    await s.b.slow_add.options(timeout_s=1)(100)
    await s.point("mail")


@program(".... ....", (-100, -100, -100))
async def unordered_loop(s):
    await charge_each(s, "abc" if s.runs == 1 else "cba")


@program("sLLL sLLL", CHARGED)
async def charge_with_a_timestamp(s):
    await s.a.add(-100, s.now())
    await s.mail()


@program("s... s...", CHARGED, (-105, 0, 0), change=5)
async def amount_changes(s):
    await s.a.add(-100 - s.shop.state)
    await s.mail()


@program("L... L...", CHARGED, (0, -100, 0), change=1)
async def payer_changes(s):
    await (s.b if s.shop.state else s.a).add(-100)
    await s.mail()


@program(".... ....", (-100, -100, 0), (-100, -100, -100), change=1)
async def list_grows(s):
    await charge_each(s, "cab" if s.shop.state else "ab")


@program("s... s...", (-100, -100, 0), change=1)
async def list_shrinks(s):
    await charge_each(s, "b" if s.shop.state else "ab")


@program(".... ....", (100, -100, 0), change="fund")
async def charge_and_poll_by_query(s):
    await s.b.add(-100)
    await s.point("mail")
    if not await s.a.cents():
        raise OSError


@program(".... ....", NOTHING, change="fund")
async def poll_by_refusal(s):
    await s.a.take(100)
    await s.point("mail")


@program(".... ....", (7, 0, 0))
async def set_a_constant(s):
    await s.a.put(7)
    await s.mail()


@program(".... ....", CHARGED)
async def check_and_charge(s):
    if not await s.a.cents():
        await s.a.add(-100)
    await s.mail()


@program("s..s s..s", (-100, 0, None))
async def alert_in_except(s):
    await charge_or(s, lambda: s.c.put(1))


@program("s..s ...s", CHARGED, block="repeat")
async def refund_in_except(s):
    await charge_or(s, lambda: s.a.add(100))


@program("s..s ...s", CHARGED, block="repeat")
async def refund_with_a_key(s):
    await charge_or(s, lambda: s.a.add.options(key=f"refund/{s.runs}")(100))


@program("s..s ...s", CHARGED, block="repeat")
async def refund_in_finally(s):
    await s.a.add(-100)
    is_done = False
    try:
        await s.mail()
        is_done = True
    finally:
        if not is_done:
            await s.a.add(100)


@program("s..s ...s", CHARGED, block="repeat")
async def refund_under_if(s):
    await s.a.add(-100)
    if not await tried(s.mail()):
        await s.a.add(100)
        raise OSError


@program("s..X ...X", CHARGED, block="repeat")
async def detached_refund_under_if(s):
    await s.a.add(-100)
    if not await tried(s.mail()):
        with s.shop.context.detached():
            await s.a.add(100)
        raise OSError


@program("s..s ...s", MOVED, block="repeat")
async def transfer_back_under_if(s):
    await s.a.move("b", 100)
    if not await tried(s.mail()):
        await s.b.move("a", 100)
        raise OSError


@program("s..s ...s", MOVED, block="repeat")
async def hold_and_release_or_capture(s):
    await charge_or(s, lambda: s.a.add(100))
    await s.b.add(100)


@program("s..s ....", (5, 0, 0), block="repeat")
async def lock_command_finally(s):
    await locked_with_finally(s, lambda: s.a.mail_and_add(5, True))


@program("s..X ...X", NOTHING, block="repeat")
async def lock_service_finally(s):
    await locked_with_finally(s, lambda: s.mail(True))


@program("s..s ....", (5, 0, 0), block="repeat")
async def lock_command_if(s):
    await locked_with_if(s, lambda: s.a.mail_and_add(5, True))


@program("s..X ...X", NOTHING, block="repeat")
async def lock_service_if(s):
    await locked_with_if(s, lambda: s.mail(True))


@program("sXXX .XXX", NOTHING, block="repeat")
async def lock_service_and_later_failure(s):
    async def use():
        s.lacked_lock |= not s.is_locked

    await locked_with_finally(s, use)
    await s.mail()


@program("s..s ....", NOTHING, block="repeat", change="fund")
async def poll_by_command(s):
    is_taken = await s.a.try_take(100)
    await s.point("mail")
    if not is_taken:
        raise OSError


@program("ssss ....", (7, 0, 0), block="repeat")
async def set_a_timestamp(s):
    await s.a.put(7, s.now())
    await s.mail()


@program("s... ....", NOTHING, (5, 0, 0), block="repeat", change=5)
async def set_the_state(s):
    await s.a.put(s.shop.state)
    await s.mail()


@program("ssss ....", (-100, 1, 0), block="repeat")
async def check_charge_and_set(s):
    if not await s.a.cents():
        await s.a.add(-100)
    await s.mail()
    await s.b.put(1)
