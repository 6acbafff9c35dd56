"""A cluster whose jobs start children."""

from node import Run, command, job
from tests.scenarios.jobs.waits.rig import Desk


class Office(Desk):
    @command
    def order(self, claim: str) -> None:
        self.pay.enqueue("child", claim)

    @command
    def resume(self, key: str) -> None:
        self.jobs.resume(key)

    @command
    def drop_queue(self) -> None:
        self.jobs.clear("child")

    @job(backoff_s=1000)
    async def pay(self, run: Run, claim: str) -> str:
        if claim == "broken":
            raise ConnectionError
        await run.sleep("clearing", 20)
        return claim
