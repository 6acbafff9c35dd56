"""A repeated request gets its first reply, although its message differs."""

import asyncio
import itertools

import pydantic
import pytest

from node import DomainError, Entity, command, query
from node.testkit import World
from node.web import router
from tests.node.web.claims import current_user
from tests.node.web.sites import WebApp, refusal, serve

NUMBERS = itertools.count()


class Order(pydantic.BaseModel):
    number: int = pydantic.Field(default_factory=lambda: next(NUMBERS))
    item: str


class Buyer(Entity[int], name="web-buyer"):
    @command
    async def buy(self, order: Order, note: str = "") -> int:
        if order.item == "refill" and not self.state:
            raise DomainError("buy tea first")
        if order.item == "slow":
            await self.context.entities(Buyer)["supplier"].buy(Order(number=0, item="tea"))
            await asyncio.sleep(10)
        self.state += 1
        return self.state

    @query
    def count(self) -> int:
        return self.state


async def request_number():
    return str(next(NUMBERS))


@pytest.fixture
def site():
    with World(seed=1, nodes="a", setup=[Buyer]) as world:
        yield WebApp(world)


def buying(site, item, user="ann", key="k", **fields):
    headers, order = {"x-user": user, "idempotency-key": key}, {"item": item, **fields}
    return site.request("POST", "/web-buyer/x/buy", json={"order": order}, headers=headers)


def buy(site, *arguments, **options):
    return site.world.run(buying(site, *arguments, **options), node="web")


def test_a_repeat_gets_the_first_reply_whatever_its_defaults_and_filled_values(site):
    serve(site, Buyer, Buyer.buy, fill={"note": request_number}, user=current_user)
    assert [buy(site, "tea", user).json() for user in ("ann", "bob", "ann", "bob")] == [1, 2, 1, 2]
    assert "Idempotency-Key" in refusal(buy(site, "cup"))


def test_an_anonymous_caller_does_not_get_the_reply_of_another(site):
    serve(site, Buyer, Buyer.buy, fill={"note": current_user}, public=True)
    assert [buy(site, "tea", "ann", number=0).json() for _ in range(2)] == [1, 1]
    refusal(buy(site, "tea", "bob", number=0))


def test_a_request_under_another_prefix_is_no_repeat(site):
    serve(site, Buyer, Buyer.buy, user=current_user)
    routes = router(site.client, Buyer, expose=[Buyer.buy], user=current_user)
    site.app.include_router(routes, prefix="/staff")
    body, headers = {"order": {"item": "tea"}}, {"x-user": "ann", "idempotency-key": "k"}
    assert site.post("/staff/web-buyer/x/buy", body, headers=headers).json() == 1
    assert "Idempotency-Key" in refusal(site.post("/web-buyer/x/buy", body, headers=headers))


def test_a_refusal_leaves_the_key_free(site):
    serve(site, Buyer, Buyer.buy, public=True)
    assert "buy tea first" in refusal(buy(site, "refill"), 409)
    buy(site, "tea", key="other")
    assert [buy(site, "refill").json() for _ in range(2)] == [2, 2]


def test_a_repeat_gets_the_reply_of_a_begun_command_that_ran_again(site):
    serve(site, Buyer, Buyer.buy, user=current_user)
    world, supplier = site.world, site.client.entities(Buyer)["supplier"]
    buy(site, "tea", key="other")
    with pytest.raises(TimeoutError):
        world.run(asyncio.wait_for(buying(site, "slow"), 5), node="web")
    assert world.run(supplier.count(), node="web") == 1
    world.crash("a")
    world.restart("a")
    world.until_all_up()
    assert buy(site, "slow").json() == 2
    assert world.run(supplier.count(), node="web") == 1
