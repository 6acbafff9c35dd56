"""The shop's HTTP API. Each worker process has one client, configured by `TENURE_*` variables."""

import contextlib
from collections.abc import AsyncIterator
from typing import Annotated

from fastapi import FastAPI, Header, Path, Request
from fastapi.responses import JSONResponse
from pydantic import BaseModel, Field

import node

from . import actors
from .actors import Cart, Contents, Order, Payment

client = node.Client.from_environment()
carts = client.entities(Cart)


@contextlib.asynccontextmanager
async def lifespan(_app: FastAPI) -> AsyncIterator[None]:
    """Start even if the cluster is down; `/ready` reports when a member is connected."""
    await client.open(wait=False)
    yield
    await client.close()


app = FastAPI(title="Shop", lifespan=lifespan)


CartId = Annotated[str, Path(max_length=128)]
OrderId = Annotated[str, Path(max_length=256)]
# An automatic key covers failovers in the cluster. The caller's covers its own retries too.
Key = Annotated[str | None, Header(alias="Idempotency-Key", min_length=1, max_length=128)]


class Item(BaseModel):
    """The body of a request that adds an item."""

    item: str = Field(max_length=128)
    count: int = Field(default=1, ge=1, le=1000)


@app.post("/carts/{cart_id}/items")
async def add_item(cart_id: CartId, item: Item, key: Key = None) -> Contents:
    """Add an item to a cart."""
    return await carts[cart_id].add_item.options(key=key)(item.item, item.count)


@app.get("/carts/{cart_id}")
async def get_cart(cart_id: CartId) -> Contents:
    """Show a cart."""
    return await carts[cart_id].contents()


@app.post("/carts/{cart_id}/checkout")
async def check_out(cart_id: CartId, key: Key = None) -> Order:
    """Order a cart's items. The charge follows in the background."""
    return await carts[cart_id].check_out.options(key=key)()


@app.get("/orders/{order_id}")
async def get_order(order_id: OrderId) -> dict[str, int | None]:
    """Show an order's payment, which is null until it is charged."""
    return {"payment": await client.entities(Payment)[order_id].number()}


@app.get("/ready")
async def ready() -> JSONResponse:
    """The readiness probe."""
    is_ready, why = client.ready()
    return JSONResponse({"ready": is_ready, "why": why}, 200 if is_ready else 503)


@app.exception_handler(node.TenureError)
async def report(_request: Request, error: node.TenureError) -> JSONResponse:
    """Turn the error of an ask into a response."""
    match error:
        case actors.UnknownItemError():
            status, detail = 404, f"the shop does not sell {error.item!r}"
        case actors.EmptyCartError():
            status, detail = 409, "the cart is empty"
        case node.ActorFailedError(type_name="IdempotencyKeyError"):
            status, detail = 422, "this Idempotency-Key was used for another request"
        case node.AskTimeoutError() | node.DeadActorError() | node.AuthorityLostError():
            status, detail = 503, "repeat the request with the same Idempotency-Key"
        case _:
            raise error
    return JSONResponse({"detail": detail}, status)
