"""Jobs that wait for a command, another job, a time and a permit, for an upgrade and a rollback.

It uses only the API of release 0.7. Run as a program, this module is a client.
"""

import asyncio
import json
import os
import sys
import uuid

from node import Client, Entity, JobEnded, Run, command, job, on, query
from tests.compat import app
from tests.compat.limits_app import POOL, use_resource

CALLERS = 8
TIMEOUT_S = 120
DAY_S = 86_400
ENTRIES = ["opened", "signed", "paid", "done"]


class Contract(Entity[list[str]], name="compat-loan-contract", shard_count=6):
    """Records each effect of one loan, so a lost or repeated one shows."""

    @command
    def open(self) -> None:
        self.state.append("opened")
        self.signature.start("signature")

    @job
    async def signature(self, run: Run) -> str:
        assert await run.wait("signed", lambda: "signed" in self.state, DAY_S)
        return self.context.entity_id

    @command
    def note(self, entry: str) -> None:
        self.state.append(entry)

    @query
    def entries(self) -> list[str]:
        return self.state


class Loan(Entity[bool], name="compat-loan", shard_count=7):
    @command
    def request(self) -> None:
        self.settle.start("settle")

    @command
    def approve(self) -> None:
        self.state = True

    @job
    async def settle(self, run: Run) -> tuple[str, str]:
        """Return the members on which the job began and ended."""
        contract = self.context.entities(Contract)[self.context.entity_id]
        first_host = await run.step("host", lambda: os.environ["MEMBER"])
        await run.step("open", contract.open)
        outcomes = await asyncio.gather(
            run.wait("approval", lambda: self.state, DAY_S),
            run.result("signature", contract.signature, "signature"),
        )
        assert outcomes == [True, self.context.entity_id]
        await run.sleep("notice", 0.3)
        await run.limited(POOL).step("check", use_resource, self.context.entity_id)
        await run.step("pay", contract.note, "paid")
        return first_host, os.environ["MEMBER"]

    @on(JobEnded)
    def ended(self, ended):
        contract = self.context.entities(Contract)[self.context.entity_id]
        self.outbox.send(contract, contract.note.message(ended.outcome))


def setup(system):
    system.host(Contract)
    system.host(Loan)
    app.log_sources_at_exit()


def connect(seeds):
    return Client(seeds=seeds, connect_timeout_s=TIMEOUT_S, ask_timeout_s=TIMEOUT_S)


async def entries_of(client, loan_id, awaited="done"):
    """Return the contract's entries, once they include `awaited`."""
    async with asyncio.timeout(TIMEOUT_S):
        while awaited not in (entries := await client.entities(Contract)[loan_id].entries()):
            await asyncio.sleep(0.1)
    return entries


async def begin(client, loan_id):
    await client.entities(Loan)[loan_id].request()
    await entries_of(client, loan_id, "opened")


async def finish(client, loan_id):
    loan = client.entities(Loan)[loan_id]
    await asyncio.gather(loan.approve(), client.entities(Contract)[loan_id].note("signed"))
    return await loan.settle.result("settle", timeout_s=TIMEOUT_S)


async def borrow_until(drain, caller, client):
    for _ in range(app.ASKS_MAX):
        if drain.is_set():
            return
        loan_id = uuid.uuid4().hex
        await begin(client, loan_id)
        await finish(client, loan_id)
        app.log("borrowed", caller=caller, loan=loan_id)


async def run_client(seeds):
    async with connect(seeds) as client:
        callers = [(borrow_until, each, client) for each in range(CALLERS)]
        await app.generate_load(client.connected(), callers)


if __name__ == "__main__":
    asyncio.run(run_client(json.loads(sys.argv[1])))
