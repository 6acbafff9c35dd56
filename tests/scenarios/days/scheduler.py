"""A service with a lone scheduler, whose ticks show how long it was stopped."""

from node import Singleton, command
from tests.scenarios.days.fleet import Fleet

TICK_S = 0.5
RESTART_S = 2.0


class Scheduler(Singleton[int], name="days-scheduler"):
    def __init__(self, service):
        self.state = 0
        self.note_tick = lambda token: service.note_tick(token)  # state checks skip a function

    def pre_start(self) -> None:
        self.reminders.every("tick", TICK_S, self.tick.message())

    @command(internal=True)
    def tick(self) -> None:
        self.note_tick(self.context.authority.token)


class Service(Fleet):
    """Each replica has its own container, so no crash is proven."""

    def __init__(self, seed, names, **settings):
        absent = " ".join(name for name in "abcdef" if name not in names)
        super().__init__(seed, lambda system: system.host(Scheduler, self), absent, **settings)
        self.ticks = []
        self.tokens = []
        self.host = None

    def note_tick(self, token):
        self.ticks.append(self.now)
        self.tokens.append(token)
        self.host = self.here().name

    @property
    def standby(self):
        return next(node.name for node in self.running if node.name != self.host)

    def kill_all(self):
        for node in self.running:
            self.kill_container(node.name)
            node.host.boot()
            node.state.save(())
            self.restart(node, after_s=RESTART_S)
