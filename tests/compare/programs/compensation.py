"""Jobs that catch a failure, undo their steps or clean up."""

from node import (
    DomainError,
    Entity,
    Run,
    command,
    job,
)
from tests.compare import outside
from tests.compare.catalog import program
from tests.compare.programs import outcome_of


class SoldOutError(DomainError, name="compare.sold-out"):
    pass


async def book_hotel() -> None:
    await outside.call("hotel")
    raise SoldOutError


class Trip(Entity[None], name="compare.trip", shard_count=3):
    @command
    def begin(self) -> None:
        self.book.start("trip")

    @command
    def begin_at_once(self) -> None:
        self.book_at_once.start("trip")

    @job(attempts=None)
    async def book(self, run: Run) -> None:
        outside.note_attempt(run)
        await run.step("flight", outside.call, "flight")
        try:
            await run.step("hotel", book_hotel)
        except SoldOutError:
            await run.step("refund", outside.call, "refund")
            raise

    @job(attempts=None)
    async def book_at_once(self, run: Run) -> None:
        outside.note_attempt(run)
        flight = run.step("flight", outside.call, "flight", s=3)
        try:
            await run.gather(flight, run.step("hotel", book_hotel))
        except SoldOutError:
            await run.step("refund", outside.call, "refund")
            raise


@program(Trip, during="refund")
async def compensation_in_except(client):
    """A saga undoes its first step after a refusal."""
    trip = client.entities(Trip)["ann"]
    await trip.begin()
    return await outcome_of(trip.book, "trip")


@program(Trip, during="hotel")
async def compensation_beside_a_step(client):
    """A step is refused while another runs, and the job compensates once that has ended."""
    trip = client.entities(Trip)["ann"]
    await trip.begin_at_once()
    return await outcome_of(trip.book_at_once, "trip")


class Training(Entity[None], name="compare.training", shard_count=3):
    @command
    def begin(self, epoch_s: float, fails: float) -> None:
        self.train.start("model", epoch_s, fails)

    @job(backoff_s=[0.2])
    async def train(self, run: Run, epoch_s: float, fails: float) -> str:
        outside.note_attempt(run)
        await outside.call("rent", s=0.1)
        try:
            await run.step("first", outside.call, "train 1", s=epoch_s, fails=fails)
            await run.step("second", outside.call, "train 2", s=epoch_s)
            return await run.step("save", outside.call, "save", s=0.1)
        except Exception:
            await outside.call("alert", s=0.1)
            raise
        finally:
            await outside.call("release", s=0.1)


@program(Training, during="train")
async def clean_up_after_a_failure(client):
    """A failed attempt runs its `except` and `finally` blocks."""
    training = client.entities(Training)["ann"]
    await training.begin(epoch_s=1, fails=1)
    return await outcome_of(training.train, "model")


@program(Training, during="train")
async def clean_up_of_a_long_job(client):
    """An attempt that a move ends runs its `finally` block, but raises no alert."""
    training = client.entities(Training)["ann"]
    await training.begin(epoch_s=4, fails=0)
    return await outcome_of(training.train, "model")


class Notice(Entity[None], name="compare.notice", shard_count=3):
    @command
    def begin(self) -> None:
        self.notify.start("notice")

    @job(backoff_s=[0.2])
    async def notify(self, run: Run) -> str:
        outside.note_attempt(run)
        try:
            channel = await run.step("sms", outside.call, "sms", fails=1)
        except ConnectionError:
            channel = await run.step("mail", outside.call, "mail")
        await run.step("log", outside.call, "log", fails=1)
        return channel


@program(Notice, during="log")
async def fallback_after_a_failure(client):
    """A retry takes the same branch as the attempt that caught a failure."""
    notice = client.entities(Notice)["ann"]
    await notice.begin()
    return await outcome_of(notice.notify, "notice")
