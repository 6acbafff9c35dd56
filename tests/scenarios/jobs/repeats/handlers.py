"""An entity whose handler runs a script, and the ways to make it run."""

from node import Run, command, job
from tests.scenarios.jobs.repeats.rig import Scripted, cluster

WAYS = ["reminder", "outbox", "step", "commit"]


class Handler(Scripted, name="repeats-handler", shard_count=6):
    stand_in = True

    def ended(self, ended):
        pass

    @command
    async def handle(self) -> None:
        await self.rig(self)
        self.state.append(0)

    @command
    def through(self, way: str) -> None:
        if way == "reminder":
            self.reminders.once("due", 0, self.handle.message())
        elif way == "every":
            self.reminders.every("due", 10, self.handle.message())
        elif way == "outbox":
            self.outbox.send(self.context.entities(Handler)["x"], self.handle.message())
        else:
            self.relay.start("relay", way)

    @job(attempts=None, drain_s=0)
    async def relay(self, run: Run, way: str) -> None:
        if way == "step":
            await run.step("call", self.context.entities(Handler)["x"].handle)
        else:
            await run.step("call", run.commit, self.handle.message())


def handling(body, **options):
    return cluster(lambda system: system.host(Handler, body), **options)


def send(rig, way):
    handler = rig.of(Handler)
    rig.start(handler.handle() if way == "call" else handler.through(way))
