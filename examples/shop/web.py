"""The shop's HTTP API. Each worker process has one client, configured by `TENURE_*` variables."""

import asyncio
import contextlib
import uuid
from collections.abc import AsyncIterator, Awaitable, Callable
from typing import Annotated, TypeVar

from fastapi import Depends, FastAPI, Header, Path, Request
from fastapi.responses import JSONResponse
from pydantic import BaseModel, Field

import node
from examples.shop import actors
from examples.shop.actors import Contents, Order

T = TypeVar("T")

TIMEOUT_S = 30.0  # longer than a failover
READ_ATTEMPTS = 5

client = node.Client.from_environment()
carts = client.entities("cart")


@contextlib.asynccontextmanager
async def lifespan(_app: FastAPI) -> AsyncIterator[None]:
    """Start even if the cluster is down; `/ready` reports when a member is connected."""
    await client.open(wait=False)
    yield
    await client.close()


app = FastAPI(title="Shop", lifespan=lifespan)


async def request_id(idempotency_key: Annotated[str | None, Header(max_length=128)] = None) -> str:
    """A generated key covers failovers in the cluster. The caller's covers its own retries too."""
    return idempotency_key or uuid.uuid4().hex


CartId = Annotated[str, Path(max_length=128)]
RequestId = Annotated[str, Depends(request_id)]


class Item(BaseModel):
    """The body of a request that adds an item."""

    item: str = Field(max_length=128)
    count: int = Field(default=1, ge=1, le=1000)


async def read(ask: Callable[[], Awaitable[T]]) -> T:
    """Repeat a query that a failover interrupted. A key would do that too, but stores a receipt."""
    for _ in range(READ_ATTEMPTS - 1):
        with contextlib.suppress(node.DeadActorError, node.AuthorityLostError):
            return await ask()
        await asyncio.sleep(0.1)
    return await ask()


@app.post("/carts/{cart_id}/items")
async def add_item(cart_id: CartId, item: Item, key: RequestId) -> Contents:
    """Add an item to a cart."""
    return await carts.ask(actors.AddItem(cart_id, item.item, item.count, key), TIMEOUT_S)


@app.get("/carts/{cart_id}")
async def get_cart(cart_id: CartId) -> Contents:
    """Show a cart."""
    return await read(lambda: carts.ask(actors.GetCart(cart_id), TIMEOUT_S))


@app.post("/carts/{cart_id}/checkout")
async def check_out(cart_id: CartId, key: RequestId) -> Order:
    """Order a cart's items. The charge follows in the background."""
    return await carts.ask(actors.CheckOut(cart_id, key), TIMEOUT_S)


@app.get("/orders/{order_id}")
async def get_order(order_id: str) -> dict[str, int | None]:
    """Show an order's payment, which is null until it is charged."""
    scheduler = client.singleton("scheduler")
    return {"payment": await read(lambda: scheduler.ask(actors.GetPayment(order_id), TIMEOUT_S))}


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
