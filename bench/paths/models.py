"""pydantic models in a local call and in the body of a generated route, in several shapes.

A call's baseline has dataclasses with the same fields and values. A route's baseline is a FastAPI
route that only validates the same body, and then calls the same command without items.

A route passes over each model in Python: it bounds and checks the input, copies the arguments, and
rebuilds them as a remote host would get them. Much of the baseline is a request's fixed cost, which
grows on a busy machine and hides that. So judge a route's guard by the ratio of the fastest rounds,
and not by a busy machine's median.
"""

import dataclasses
import datetime as dt
import enum
import functools
import types
from collections.abc import AsyncIterator, Callable
from decimal import Decimal
from typing import Any, Literal

import httpx
import pydantic
from fastapi import FastAPI
from pydantic.alias_generators import to_camel

from bench.paths.measuring import Ratio, cpu_time
from node import ActorSystem, Entity, command, message, query
from node.web import router

CALL_TARGET, ROUTE_TARGET = 2.0, 3.0
REPEATS = 3

Define = Callable[..., Any]
"""Takes a name, the type of each field, and options. Returns a model or a dataclass."""


class Status(enum.Enum):
    OPEN = "open"
    PAID = "paid"


@dataclasses.dataclass(frozen=True)
class Shape:
    """`make` defines the class, and returns the function that builds its nth instance."""

    name: str
    note: str
    make: Callable[[Define], Callable[[int], Any]]
    in_call: int = 1000
    in_route: int = 300
    is_dict: bool = False
    call_guard: float = 2.5
    route_guard: float = 4.0

    def items(self, define: Define, count: int) -> tuple[Any, Any]:
        """Return the type of a collection of instances, and such a collection."""
        items = list(map(self.make(define), range(count)))
        if self.is_dict:
            by_key = {f"key{n}": item for n, item in enumerate(items)}
            return types.GenericAlias(dict, (str, type(items[0]))), by_key
        return types.GenericAlias(list, type(items[0])), items


def _model(name: str, fields: dict[str, Any], body: Any = None, **config: Any) -> Any:
    annotations = {key: of[0] if isinstance(of, tuple) else of for key, of in fields.items()}
    defaults = {key: of[1] for key, of in fields.items() if isinstance(of, tuple)}
    own = {"__annotations__": annotations, "__module__": __name__, **defaults, **(body or {})}
    return types.new_class(name, (pydantic.BaseModel,), config, lambda into: into.update(own))


def _dataclass(name: str, fields: dict[str, Any], body: Any = None, **config: Any) -> Any:
    declared: Any = [(key, *of) if type(of) is tuple else (key, of) for key, of in fields.items()]
    return dataclasses.make_dataclass(name, declared, frozen=config.get("frozen", False))


def _flat(define: Define, body: Any = None, **config: Any) -> Callable[[int], Any]:
    cls = define("Item", {"item_id": str, "unit_count": int, "note": str}, body, **config)
    return lambda n: cls(item_id=f"s{n}", unit_count=n, note="n" * 70)


def _validated(define: Define) -> Callable[[int], Any]:
    stripped = pydantic.field_validator("note")(lambda cls, note: note.strip())
    whole = pydantic.model_validator(mode="after")(lambda self: self)
    return _flat(define, {"stripped": stripped, "whole": whole})


def _private(define: Define) -> Callable[[int], Any]:
    return _flat(define, {"_uses": pydantic.PrivateAttr(0)})


def _nested(define: Define) -> Callable[[int], Any]:
    address = define("Address", {"street": str, "zip": int})
    line = define("Line", {"sku": str, "price": float})
    lines = types.GenericAlias(list, line)
    order = define("Order", {"number": int, "address": address, "lines": lines})
    return lambda n: order(
        number=n,
        address=address(street="High Street", zip=n),
        lines=[line(sku=f"s{each}", price=each + 0.5) for each in range(3)],
    )


def _optional(define: Define) -> Callable[[int], Any]:
    defaults = {f"f{n}": (str | None, None) if n % 2 else (int, 0) for n in range(8)}
    cls = define("Sparse", {"number": int, **defaults})
    return lambda n: cls(number=n, f1="a", **({"f4": n} if n % 2 else {}))


def _wide(define: Define) -> Callable[[int], Any]:
    cls = define("Wide", {f"field_{n}": str if n % 2 else int for n in range(40)})
    return lambda n: cls(**{f"field_{each}": "text" if each % 2 else n for each in range(40)})


def _scalars(define: Define) -> Callable[[int], Any]:
    cls = define("Payment", {"at": dt.datetime, "amount": Decimal, "status": Status})
    start = dt.datetime(2026, 1, 1, tzinfo=dt.UTC)
    return lambda n: cls(at=start + dt.timedelta(n), amount=Decimal(n) / 4, status=Status.PAID)


def _union(define: Define) -> Callable[[int], Any]:
    card = define("Card", {"digits": str, "kind": (Literal["card"], "card")})
    bank = define("Bank", {"account": int, "kind": (Literal["bank"], "bank")})
    if define is _dataclass:  # a union tells these apart by their wire names
        card, bank = message("bench.paths.card")(card), message("bench.paths.bank")(bank)
    cls = define("Charge", {"cents": int, "means": card | bank})
    return lambda n: cls(cents=n, means=card(digits="4242") if n % 2 else bank(account=n))


_aliased = functools.partial(_flat, alias_generator=to_camel, populate_by_name=True)
SHAPES = (
    Shape("flat", "3 fields", _flat, call_guard=CALL_TARGET),
    Shape("few", "3 fields", _flat, 20, 20, call_guard=CALL_TARGET, route_guard=ROUTE_TARGET),
    Shape("many", "3 fields", _flat, 5000, 2000, route_guard=7.0),
    Shape("nested", "5 objects in each", _nested, 200, 100, route_guard=5.0),
    Shape("optional", "9 fields, of which 2 or 3 are set", _optional, 500, route_guard=5.0),
    Shape("wide", "40 fields", _wide, 200, 100),
    Shape("scalars", "a datetime, a Decimal and an enum", _scalars, 300, route_guard=6.5),
    Shape("aliases", "3 fields with aliases", _aliased),
    Shape("frozen", "3 fields, frozen", functools.partial(_flat, frozen=True), call_guard=2.8),
    Shape("validators", "3 fields, 2 validators", _validated),
    Shape("private", "3 fields, a private attribute", _private, 300),
    Shape("dict", "3 fields, in a dict", _flat, is_dict=True),
    Shape(
        "union", "a union of two models in each", _union, 200, 100, call_guard=5.5, route_guard=5.0
    ),
)


async def ratios(system: ActorSystem) -> AsyncIterator[Ratio]:
    for shape in SHAPES:
        yield Ratio(
            f"models_call_{shape.name}",
            f"{shape.in_call} models ({shape.note}) as argument and reply, against dataclasses",
            await _call(system, shape, _model),
            await _call(system, shape, _dataclass),
            guard=shape.call_guard,
            target=CALL_TARGET if shape.call_guard > CALL_TARGET else None,
        )
    for shape in SHAPES:
        app, content = _app(system, shape)
        transport = httpx.ASGITransport(app)
        async with httpx.AsyncClient(transport=transport, base_url="http://bench") as web:
            yield Ratio(
                f"models_route_{shape.name}",
                f"a body of {shape.in_route} models ({shape.note}), against FastAPI's validation",
                _post(web, f"/cart-{shape.name}/a/put", content, shape.in_route),
                _post(web, "/plain", content, shape.in_route),
                guard=shape.route_guard,
                target=ROUTE_TARGET if shape.route_guard > ROUTE_TARGET else None,
            )


async def _call(system: ActorSystem, shape: Shape, define: Define) -> Any:
    annotation, given = shape.items(define, shape.in_call)

    class Mirror(Entity[int], name=f"mirror-{shape.name}-{define.__name__.strip('_')}"):
        @query
        def echo(self, items: annotation) -> annotation:  # type: ignore[valid-type]
            return items

    mirror = system.host(Mirror)["a"]
    assert await mirror.echo(given) == given

    async def work() -> None:
        for _ in range(REPEATS):
            assert len(await mirror.echo(given)) == len(given)

    return cpu_time(work, REPEATS)


def _app(system: ActorSystem, shape: Shape) -> tuple[FastAPI, str]:
    """Return an application with both routes, and their body."""
    annotation, given = shape.items(_model, shape.in_route)
    body_type = _model("Body", {"items": annotation})

    class Cart(Entity[int], name=f"cart-{shape.name}"):
        @command
        def put(self, items: annotation) -> int:  # type: ignore[valid-type]
            self.state += 1
            return len(items)

    async def anyone() -> str:
        return "ann"

    carts, app = system.host(Cart), FastAPI()
    app.include_router(router(system, Cart, expose=[Cart.put], user=anyone))

    @app.post("/plain")
    async def plain(body: body_type) -> int:  # type: ignore[valid-type]
        return len(vars(body)["items"]) + await carts["a"].put(type(given)())

    return app, body_type(items=given).model_dump_json(by_alias=True, exclude_unset=True)


def _post(web: httpx.AsyncClient, path: str, content: str, count: int) -> Any:
    headers = {"content-type": "application/json"}

    async def work() -> None:
        for _ in range(REPEATS):
            reply = await web.post(path, content=content, headers=headers)
            assert reply.json() == count, reply.text

    return cpu_time(work, REPEATS)
