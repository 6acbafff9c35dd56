"""A pydantic-ai agent that answers questions, and refunds an invoice once a person has approved.

Call `system.host(Desk, model, pay)`, and get an answer with
`await desk.answer.result(await desk.ask(text))`. Each question has its own job, so others are
answered while a refund waits. A refund without a decision is refused after three days.

Each model call and each payment is a step, so a crash repeats no finished one. Streamed model calls
are not stored. `run.parallel` allows steps in the tasks that pydantic-ai starts. The job waits for
decisions between two calls of `agent.run`, because a wait inside a tool would keep it in memory.
"""

from collections.abc import Awaitable, Callable
from datetime import timedelta
from typing import Any
from uuid import uuid4

from pydantic_ai import Agent, DeferredToolRequests, DeferredToolResults, RunContext, Tool
from pydantic_ai.messages import ModelMessagesTypeAdapter as Messages
from pydantic_ai.messages import ToolCallPart
from pydantic_ai.models import Model
from pydantic_ai.models.wrapper import WrapperModel

from node import DomainError, Entity, Run, command, job, query

Refunds = dict[str, tuple[str, bool | None]]  # each tool call's arguments, and any decision


class SteppedModel(WrapperModel):
    def __init__(self, model: Model, run: Run) -> None:
        super().__init__(model)
        self.run = run

    async def request(self, messages: list[Any], *args: Any, **options: Any) -> Any:
        async def call() -> bytes:
            return Messages.dump_json([await self.wrapped.request(messages, *args, **options)])

        return Messages.validate_json(await self.run.step(f"model/{len(messages)}", call))[0]


class Desk(Entity[Refunds], name="recipes.desk"):
    def __init__(self, _: str, model: Model, pay: Callable[..., Awaitable[None]]) -> None:
        self.state = {}
        self.model = model
        self.pay = pay

    @command
    def ask(self, text: str) -> str:
        key = uuid4().hex
        self.answer.start(key, text)
        return key

    @command
    def propose(self, call: str, arguments: str) -> None:
        self.state[call] = (arguments, None)

    @query
    def refunds(self) -> Refunds:
        return self.state

    @command
    def approve(self, call: str, is_approved: bool = True) -> None:
        if call not in self.state or self.state[call][1] is not None:
            raise DomainError("this refund awaits no decision")
        self.state[call] = (self.state[call][0], is_approved)

    @command
    def refuse(self, call: str) -> None:
        self.approve.inline(call, False)

    @command
    def settle(self, call: str) -> bool:
        return bool(self.state.pop(call)[1])

    @job(attempts=20)
    async def answer(self, run: Run, text: str) -> str:
        async def refund(context: RunContext[object], invoice: str, cents: int) -> str:
            name = f"pay/{len(context.messages)}/{context.tool_call_id}"
            await run.step(name, self.pay, cents, f"refund/{invoice}")  # one refund per invoice
            return "refunded"

        async def decide(call: ToolCallPart) -> tuple[str, bool]:
            name = f"{run.key}/{len(history)}/{call.tool_call_id}"
            proposal = self.propose.message(name, call.args_as_json_str())
            await run.step(f"propose/{name}", run.commit, proposal)
            await run.wait(name, lambda: self.state[name][1] is not None, timedelta(days=3))
            approved = await run.step(f"settle/{name}", run.commit, self.settle.message(name))
            return call.tool_call_id, bool(approved)

        agent = Agent(
            SteppedModel(self.model, run),
            tools=[Tool(refund, requires_approval=True)],
            output_type=[str, DeferredToolRequests],
        )
        async with run.parallel():
            result = await agent.run(text)
        while isinstance(result.output, DeferredToolRequests):
            history = result.all_messages()
            decisions = await run.gather(*map(decide, result.output.approvals))
            answers = DeferredToolResults(approvals=dict(decisions))
            async with run.parallel():
                result = await agent.run(message_history=history, deferred_tool_results=answers)
        return str(result.output)
