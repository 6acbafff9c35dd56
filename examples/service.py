"""The README's service, whose replicas share one scheduler. docs/client.md explains it."""

import os
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager

from fastapi import FastAPI

from node import Settings, Singleton, command, embed, query


class Scheduler(Singleton[int], name="scheduler"):  # runs in the replica that holds the lease
    @command(internal=True, every_s=1)
    def tick(self) -> None:
        self.state += 1  # start your periodic work here

    @query
    def status(self) -> str:
        return f"{self.state} ticks, in process {os.getpid()}"


@asynccontextmanager
async def lifespan(app: FastAPI) -> AsyncIterator[None]:
    settings = Settings(
        port=0,  # any free port: the replicas find each other through the store
        store="sqlite:leases.db",
        journal="sqlite:scheduler.db",
        lease_ttl_s=5,  # a quicker failover, but a block of 3 s can end the process
    )
    async with embed(settings, setup=Scheduler) as system:
        app.state.scheduler = system.singleton(Scheduler)
        yield


app = FastAPI(lifespan=lifespan)


@app.get("/")
async def status() -> object:
    return await app.state.scheduler.status()
