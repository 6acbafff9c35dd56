"""Leaders that work and leaders that do not, and the alerts that each must raise."""

import asyncio
import math

from node import Actor, Restart, Stop, message, on

ABSENT, FAILING = "TenureSingletonNotRunning", "TenureSingletonFailing"
REQUEST_EVERY_S = 10.0


class Poller(Actor):
    """Its task raises `after_s` after each start, until it has done so `times` on this member."""

    def __init__(self, after_s, times, failures):
        self.after_s, self.times, self.failures = after_s, times, failures

    def pre_start(self):
        self.context.create_task(self.poll(), supervised=True)

    async def poll(self):
        if len(self.failures) < self.times:
            await asyncio.sleep(self.after_s)
            self.failures.append(None)
            raise ConnectionError("the source is down")
        await asyncio.Event().wait()


class Misconfigured(Actor):
    def pre_start(self):
        raise KeyError("API_TOKEN")


class Hanging(Actor):
    async def pre_start(self):
        await asyncio.Event().wait()


class Reconnecting(Poller):
    """It starts once on each member. After its task has raised, `pre_start` raises or hangs."""

    def __init__(self, hangs, failures):
        super().__init__(1.0, 1, failures)
        self.hangs = hangs

    async def pre_start(self):
        if self.failures and self.hangs:
            await asyncio.Event().wait()
        if self.failures:
            raise ConnectionError("the source is down")
        super().pre_start()


@message("leaders.request")
class Request:
    pass


class Server(Actor):
    """It spends half its time in `pre_start`, because a bad request restarts it."""

    async def pre_start(self):
        await asyncio.sleep(REQUEST_EVERY_S / 2)
        self.context.timers.once("request", REQUEST_EVERY_S / 2, Request())

    @on(Request)
    def serve(self, request):
        raise ValueError("bad request")


class Delegating(Actor):
    """It serves each request in an unsupervised task, which raises."""

    def pre_start(self):
        self.context.timers.every("request", REQUEST_EVERY_S, Request())

    @on(Request)
    def delegate(self, request):
        self.context.create_task(self.serve())

    async def serve(self):
        raise ValueError("bad request")


def start(system, name, actor, *args, supervision=None):
    system.cluster.singleton.start(type_name=name, actor=actor, args=args, supervision=supervision)


def healthy(system):
    start(system, "idle", Actor)
    start(system, "fails-once", Poller, 20.0, 1, [], supervision=Restart())
    start(system, "fails-in-one-burst", Poller, 0.0, 8, [], supervision=Restart())
    start(system, "fails-rarely", Poller, 200.0, math.inf, [], supervision=Restart())
    start(system, "bad-requests", Server)
    start(system, "bad-requests-restart", Server, supervision=Restart())
    start(system, "bad-requests-in-tasks", Delegating)


def faulty(system):
    slowest = Restart(backoff_s=30.0, backoff_max_s=30.0)
    start(system, "start-hangs", Hanging)
    start(system, "start-raises", Misconfigured)
    start(system, "start-raises-restart", Misconfigured, supervision=Restart())
    start(system, "task-raises", Poller, 0.0, math.inf, [])
    start(system, "task-raises-restart", Poller, 0.0, math.inf, [], supervision=Restart())
    start(system, "task-raises-stop", Poller, 0.0, math.inf, [], supervision=Stop())
    start(system, "task-raises-later", Poller, 5.0, math.inf, [], supervision=Restart())
    start(system, "task-times-out", Poller, 45.0, math.inf, [], supervision=Restart())
    start(system, "task-raises-slowest", Poller, 0.0, math.inf, [], supervision=slowest)
    start(system, "restart-raises", Reconnecting, False, [], supervision=slowest)
    start(system, "restart-hangs", Reconnecting, True, [], supervision=Restart())


def setup(system):
    healthy(system)
    faulty(system)


ALERTS = [
    *((ABSENT, name) for name in ("start-hangs", "start-raises", "start-raises-restart")),
    *((FAILING, name) for name in ("restart-raises", "restart-hangs", "task-raises-stop")),
    (ABSENT, "task-raises-stop"),
    *((FAILING, name) for name in ("task-raises", "task-raises-restart", "task-raises-later")),
    *((FAILING, name) for name in ("task-times-out", "task-raises-slowest")),
]
"""What `faulty` raises within `ALERTED_S`."""
ALERTED_S = 375
