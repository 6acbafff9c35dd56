"""The agent's sessions, which run on the members."""

from dataclasses import dataclass
from datetime import timedelta
from typing import Literal

from node import (
    ActorSystem,
    DomainError,
    DurableMap,
    Entity,
    Feed,
    JobEnded,
    Run,
    command,
    job,
    message,
    on,
    query,
)

from . import models

PAGE_TURNS = 50  # the most that the model or one reply gets
COSTLY_CHARACTERS = 500  # a longer question needs an approval


@dataclass
class Turn:
    """A question with its answer so far. A costly one is "held" until it is approved."""

    question: str
    answer: str = ""
    outcome: str = "running"


@message("session.step")
class Step:
    """A change of the conversation, and an item of the feed."""

    kind: Literal["asked", "held", "approved", "token", "restarted", "ended"]
    text: str = ""


@dataclass
class Transcript:
    """The turns from number `first` on, after the feed's item at `offset`, which `cursor` names."""

    first: int
    turns: list[Turn]
    offset: int
    cursor: str


class BusyError(DomainError, name="session.busy"):
    """The previous answer has not ended."""


class Session(Entity[int], name="conversation", shard_count=30):
    """Its state is the number of the last turn. A token rewrites only that turn."""

    history = DurableMap[int, Turn]()
    steps = Feed[Step](keep=10_000)

    def __init__(self, _session_id: str, model: models.Model) -> None:
        self.model = model

    def outcome(self) -> str:
        """Return that of the last turn."""
        return self.history[self.state].outcome if self.state else "done"

    @command
    def prompt(self, text: str) -> None:
        """The reply means that the answer will end, whichever member fails."""
        if self.outcome() in ("held", "running"):
            raise BusyError
        self.state += 1
        self.history[self.state] = Turn(text)
        self.steps.publish(Step("asked", text))
        if len(text) > COSTLY_CHARACTERS:
            self.record(Step("held"))
        self.answer.start("answer")

    @command
    def approve(self) -> None:
        """Let a held question go to the model."""
        if self.outcome() == "held":
            self.record(Step("approved"))

    @job(attempts=3, drain_s=8)
    async def answer(self, run: Run) -> str:
        """After a crash this starts again, and finds the half-finished answer in the history."""
        if not await run.wait("approval", lambda: self.outcome() != "held", timedelta(days=1)):
            return "expired"
        await run.step("answer", self.stream, run)  # a finished answer is not requested again
        return "done"

    async def stream(self, run: Run) -> None:
        """The feed's offset tells a token from an equal one of an earlier attempt."""
        if self.history[self.state].answer and not self.model.can_continue:
            await run.commit(self.add.message(self.steps.offset, Step("restarted")))
        messages = [
            {"role": role, "content": text}
            for number, turn in self.history.range(self.state - PAGE_TURNS + 1)
            if turn.answer or number == self.state  # no question that was never approved
            for role, text in (("user", turn.question), ("assistant", turn.answer))
            if text
        ]
        async for text in self.model.stream(messages):
            await run.commit(self.add.message(self.steps.offset, Step("token", text)))

    @command(internal=True)
    def add(self, after: int, step: Step) -> None:
        """Record what follows the offset `after`. On "restarted", readers discard the answer."""
        if after == self.steps.offset:
            self.record(step)

    def record(self, step: Step) -> None:
        """Update the last turn and publish the step, in one commit."""
        turn = self.history[self.state]
        if step.kind == "ended":
            turn.outcome = step.text
        elif step.kind in ("held", "approved"):
            turn.outcome = "held" if step.kind == "held" else "running"
        else:
            turn.answer = turn.answer + step.text if step.kind == "token" else ""
        self.history[self.state] = turn
        self.steps.publish(step)

    @on(JobEnded)
    def ended(self, ended: JobEnded) -> None:
        """The outcome is "done", "expired", "cancelled" or "failed"."""
        self.record(Step("ended", ended.result or ended.outcome))

    @command
    def cancel(self) -> bool:
        """Stop the answer, and return whether one was running. No token follows this commit."""
        return self.jobs.cancel("answer")

    @query(from_memory=True)
    def status(self, before: int | None = None) -> Transcript:
        """Return the last turns before a number. The feed has whatever this reply misses."""
        page = self.history.range(stop=before, reverse=True, limit=PAGE_TURNS)[::-1]
        first = page[0][0] if page else 1
        return Transcript(first, [turn for _, turn in page], self.steps.offset, self.steps.cursor)


def setup(system: ActorSystem) -> None:
    """Offer to host sessions."""
    system.host(Session, models.from_environment())
