"""Cancel a tree of jobs.

A build consists of parts, and each part's job starts the jobs of its children. Cancelling the
root's job would leave them running. So each part stores its children's ids before it starts them,
and passes a cancellation on through the outbox. That can reach a child before `begin` does, which
is why `cancel` stores a status.

Call `system.host(Part, work)`, where `work` builds one part and returns the ids of its children.
"""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass

from node import Entity, Run, command, job


@dataclass
class Progress:
    status: str = "new"
    children: tuple[str, ...] = ()


class Part(Entity[Progress], name="recipes.part"):
    def __init__(self, entity_id: str, work: Callable[[str], Awaitable[list[str]]]) -> None:
        self.state = Progress()
        self.work = lambda: work(entity_id)

    @command
    def begin(self) -> None:
        if self.state.status == "new":
            self.state.status = "begun"
            self.build.start("build")

    @command
    def adopt(self, children: list[str]) -> None:
        self.state.children = tuple(children)

    @command
    def cancel(self) -> None:
        self.state.status = "cancelled"
        self.jobs.cancel("build")
        parts = self.context.entities(Part)
        for child in self.state.children:
            self.outbox.send(parts[child], parts[child].cancel.message())
        self.state.children = ()

    @job
    async def build(self, run: Run) -> None:
        children = await run.step("work", self.work)
        await run.step("adopt", run.commit, self.adopt.message(children))
        parts = self.context.entities(Part)
        for child in children:
            await run.step(f"begin/{child}", parts[child].begin)
        for child in children:
            await run.result(f"end/{child}", parts[child].build, "build")
