"""The agent's sessions, which run on the members."""

from dataclasses import dataclass
from typing import Literal

from node import (
    ActorSystem,
    Ask,
    DomainError,
    EntityType,
    Feed,
    JobEnded,
    PersistentActor,
    Run,
    job,
    message,
    on,
)

from . import models


@message("session.turn")
class Turn:
    """A question with its answer so far."""

    question: str
    answer: str = ""
    outcome: str = "running"


@message("session.step")
class Step:
    """A change of the conversation. It is both an event and an item of the feed."""

    kind: Literal["asked", "token", "restarted", "ended"]
    text: str = ""


@message("session.prompt", idempotency_key="key")
class Prompt(Ask[None]):
    """Start an answer."""

    text: str
    key: str


@message("session.cancel", idempotency_key="key")
class Cancel(Ask[bool]):
    """Stop the answer, and return whether one was running."""

    key: str


@message("session.transcript")
class Transcript:
    """The conversation as it was after the feed's item at `offset`, which `cursor` names."""

    turns: list[Turn]
    offset: int
    cursor: str = ""


@message("session.status", read_only=True)
class Status(Ask[Transcript]):
    """Return the conversation, also while the model answers."""


class BusyError(DomainError, name="session.busy"):
    """The previous answer has not ended."""


SESSION = EntityType[Prompt | Cancel | Status]("session", shard_count=30)


@dataclass
class Conversation:
    """The state of a session."""

    turns: list[Turn]


class Session(PersistentActor[Conversation]):
    """It stores events, so that a token costs a small write however long the conversation is."""

    steps = Feed[Step](keep=10_000)

    def __init__(self, _session_id: str, model: models.Model) -> None:
        self.state = Conversation([])
        self.model = model

    def apply(self, step: Step) -> None:
        """The page does the same with the feed's items."""
        turns = self.state.turns
        if step.kind == "asked":
            turns.append(Turn(step.text))
        elif step.kind == "ended":
            turns[-1] = Turn(turns[-1].question, turns[-1].answer, step.text)
        else:
            answer = turns[-1].answer + step.text if step.kind == "token" else ""
            turns[-1] = Turn(turns[-1].question, answer)

    @on(Step)
    def record(self, step: Step) -> None:
        """Store a step and publish it, in one commit."""
        self.persist(step)
        self.steps.publish(step)

    @on(Prompt)
    def prompt(self, prompt: Prompt) -> None:
        """The reply means that the answer will end, whichever member fails."""
        if self.state.turns and self.state.turns[-1].outcome == "running":
            raise BusyError
        self.record(Step("asked", prompt.text))
        self.jobs.start("answer", prompt)

    @job(Prompt, attempts=3, drain_s=10)
    async def answer(self, _prompt: Prompt, run: Run) -> None:
        """After a crash this starts again, and finds the half-finished answer in the state."""
        if self.state.turns[-1].answer and not self.model.can_continue:
            await run.commit(Step("restarted"))  # readers discard what they have shown
        messages = [
            {"role": role, "content": text}
            for turn in self.state.turns
            for role, text in (("user", turn.question), ("assistant", turn.answer))
            if text
        ]
        async for text in self.model.stream(messages):
            await run.commit(Step("token", text))

    @on(JobEnded)
    def ended(self, ended: JobEnded) -> None:
        """The outcome is "done", "cancelled" or "failed"."""
        self.record(Step("ended", ended.outcome))

    @on(Cancel)
    def cancel(self, _cancel: Cancel) -> bool:
        """No token follows this commit."""
        return self.jobs.cancel("answer")

    @on(Status)
    def status(self, _status: Status) -> Transcript:
        """A reader continues with the feed from this cursor."""
        return Transcript(self.state.turns, self.steps.offset, self.steps.cursor)


def setup(system: ActorSystem) -> None:
    """Offer to host sessions."""
    system.cluster.sharding.start(SESSION, actor=Session, args=(models.from_environment(),))
