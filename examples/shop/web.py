"""The shop's HTTP API. Each worker process has one client, configured by `TENURE_*` variables."""

import contextlib
from collections.abc import AsyncIterator

from fastapi import FastAPI
from fastapi.responses import JSONResponse

import node
from node.web import router

from .actors import Cart, Payment

client = node.Client.from_environment()


@contextlib.asynccontextmanager
async def lifespan(_app: FastAPI) -> AsyncIterator[None]:
    """Start even if the cluster is down; `/ready` reports when a member is connected."""
    await client.open(wait=False)
    yield
    await client.close()


app = FastAPI(title="Shop", lifespan=lifespan)
operations = [Cart.add_item, Cart.contents, Cart.check_out]
# A real shop would pass user= instead, and check that the id belongs to the caller.
app.include_router(router(client, Cart, expose=operations, public=True))
app.include_router(router(client, Payment, expose=[Payment.number], public=True))


@app.get("/ready")
async def ready() -> JSONResponse:
    """The readiness probe."""
    is_ready, why = client.ready()
    return JSONResponse({"ready": is_ready, "why": why}, 200 if is_ready else 503)
