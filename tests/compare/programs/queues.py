"""Jobs that wait for their turn: in a queue, under `running_max`, or after another job."""

from node import Entity, JobEnded, Run, command, job, on
from tests.compare import outside
from tests.compare.catalog import program
from tests.compare.programs import outcome_of


class Endpoint(Entity[None], name="compare.endpoint", shard_count=3):
    @command
    def submit(self, body: str, fails: float = 0) -> None:
        self.deliver.enqueue("deliveries", body, fails)

    @job(backoff_s=[0.2])
    async def deliver(self, run: Run, body: str, fails: float) -> None:
        outside.note_attempt(run)
        await run.step("post", outside.call, f"post {body}", s=2, fails=fails)


@program(Endpoint, during="post")
async def job_queue(client):
    """A queue runs its jobs one at a time, in order."""
    endpoint = client.entities(Endpoint)["ann"]
    for body in "1234":
        await endpoint.submit(body)
    await endpoint.deliver.result("deliveries")
    return outside.done("post")


@program(Endpoint, during="post")
async def queue_behind_a_retry(client):
    """A queue waits while its first job is retried."""
    endpoint = client.entities(Endpoint)["ann"]
    await endpoint.submit("1", fails=1)
    await endpoint.submit("2")
    await endpoint.deliver.result("deliveries")
    return outside.done("post")


class Album(Entity[None], name="compare.album", shard_count=3):
    @command
    def add(self, photos: list[str]) -> None:
        for photo in photos:
            self.resize.start(photo, photo)

    @job(running_max=2)
    async def resize(self, run: Run, photo: str) -> str:
        outside.note_attempt(run)
        return await run.step("resize", outside.call, f"resize {photo}", s=2)


@program(Album, during="resize")
async def running_max(client):
    """A member runs two of six jobs at a time."""
    album = client.entities(Album)["ann"]
    photos = list("123456")
    await album.add(photos)
    return [await outcome_of(album.resize, photo) for photo in photos]


class Import(Entity[int], name="compare.import", shard_count=3):
    @command
    def begin(self) -> None:
        self.fetch.start("page", 0)

    @job
    async def fetch(self, run: Run, page: int) -> None:
        outside.note_attempt(run)
        await outside.call(f"fetch {page}", s=2)

    @on(JobEnded)
    def ended(self, ended: JobEnded) -> None:
        self.state += 1
        if self.state < 3:
            self.fetch.start("page", self.state)


@program(Import, during="fetch")
async def chain_of_jobs(client):
    """The handler of `JobEnded` starts the next job."""
    await client.entities(Import)["ann"].begin()
    await outside.until(lambda: "fetch 2" in outside.done("fetch"))
    return outside.done("fetch")
