"""`python -m tests.compat.queue_app JOURNAL STEP`: fill, look at or drain a job queue."""

import asyncio
import sys

from node import ActorSystem, Ask, DurableActor, JobEnded, TenureError, job, message, on


@message("compat.queue.fill")
class Fill(Ask[None]):
    pass


@message("compat.queue.send")
class Send:
    number: int


@message("compat.queue.look")
class Look(Ask[list[int]]):
    pass


class Sender(DurableActor[list[int]]):
    def __init__(self, step):
        self.step = step

    @on(Fill)
    def fill(self, _command):
        for number in range(5):
            self.jobs.enqueue("q", Send(number))

    @job(Send, drain_s=0)
    async def send(self, _send, _run):
        if self.step == "fill":
            await asyncio.Event().wait()

    @on(JobEnded)
    def ended(self, ended):
        self.state.append(ended.request.number)

    @on(Look)
    def look(self, _command):
        return self.state


async def main(journal, step):
    async with ActorSystem(journal=journal) as system, asyncio.timeout(60):
        sender = system.spawn(Sender, step, persistence_id="sender")
        try:
            if step == "fill":
                await sender.ask(Fill(), 60)
            while len(sent := await sender.ask(Look(), 60)) < 5 and step == "drain":
                await asyncio.sleep(0.02)
        except TenureError as error:
            sent = [getattr(error, "type_name", type(error).__name__)]
        print(*sent)  # noqa: T201


if __name__ == "__main__":
    asyncio.run(main(*sys.argv[1:]))
