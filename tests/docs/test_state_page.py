"""The traps in docs/state.md are real, and its remedies work. `test_path.py` runs the auction."""

import sys

import httpx
import pytest
from fastapi import FastAPI

from node import ActorFailedError, ActorSystem
from node.testkit import World
from tests.docs.pages import block, load, markers, type_check

PAGE = "docs/state.md"
DAY_S = 86_400
OWED = """
    @node.query
    def owed(self) -> int:
        return self.state
"""


@pytest.fixture
def deploy(world, tmp_path):
    """Deploy source text, and return the entities of one of its classes."""

    def deploy(source, name):
        file = tmp_path / f"release_{len(list(tmp_path.iterdir()))}.py"
        file.write_text(f"import node\n{source}")
        module = world.deploy(file)
        return world.system().entities(getattr(module, name))

    return deploy


@pytest.fixture
def world():
    with World(1, "a") as world:
        yield world


def test_every_example_is_covered():
    expected = ["auction", "constraints", "new-fields", "keys", "schedule", "router"]
    assert markers(PAGE, "python") == expected


def test_an_assignment_is_checked_only_with_the_option(world, deploy, expect_warning):
    expect_warning("greater than or equal to 0")
    source = block(PAGE, "constraints")
    show = deploy(source, "Show")["x"]
    with pytest.raises(ActorFailedError):
        world.run(show.book(11))
    assert world.run(show.book(1)) == 9
    unchecked = source.replace(", validate_assignment=True", "")
    assert world.run(deploy(unchecked, "Show")["x"].book(11)) == -2
    assert world.run(deploy(unchecked, "Show")["x"].book(0)) == -2


def test_a_renamed_field_survives_an_upgrade_and_a_rollback(world, deploy):
    old = block(PAGE, "auction")
    old_class = old[old.index("@dataclass") : old.index("class BidRefusedError")]
    new = old.replace(old_class, block(PAGE, "new-fields")).replace("state.bidder", "state.buyer")
    world.run(deploy(old, "Auction")["x"].bid("ann", 5))
    auction = deploy(new, "Auction")["x"]
    assert world.run(auction.lot()).buyer == "ann"
    world.run(auction.bid("bob", 6))
    assert world.run(deploy(old, "Auction")["x"].lot()).bidder == "bob"


@pytest.mark.parametrize(("condition", "owed"), [("self.exists", 0), ("True", 200)])
def test_a_mistyped_id_is_charged_only_without_the_check(world, deploy, condition, owed):
    rentals = deploy(block(PAGE, "schedule").replace("self.exists", condition) + OWED, "Rental")
    world.run(rentals["car"].begin())
    world.run(rentals["cra"].owed())
    world.skip(2 * DAY_S)
    assert [world.run(rentals[each].owed()) for each in ("car", "cra")] == [200, owed]


@pytest.mark.parametrize(
    ("call", "fees"),
    [
        ('cron("fee", "30 1', 3),
        ('cron("fee", "0 3', 3),
        ('cron("renamed", "0 2', 5),
        ('cancel("fee"); self.reminders.cron("renamed", "0 2', 2),
    ],
)
def test_only_the_same_key_gives_three_fees_in_three_days(world, deploy, call, fees):
    shown = block(PAGE, "schedule") + OWED
    world.run(deploy(shown, "Rental")["car"].begin())
    car = deploy(shown.replace('cron("fee", "0 2', call), "Rental")["car"]
    world.skip(3 * DAY_S)
    assert world.run(car.owed()) == 100 * fees


async def test_the_router_takes_a_bid(monkeypatch):
    auctions = load(PAGE, "auction")
    monkeypatch.setitem(sys.modules, "auctions", auctions)
    async with ActorSystem(port=0, found=True, journal="memory:") as system:
        system.host(auctions.Auction)
        app = FastAPI()
        load(PAGE, "router").add_auctions(app, system)
        transport = httpx.ASGITransport(app)
        async with httpx.AsyncClient(transport=transport, base_url="http://app") as http:
            await http.post("/auction/vase/bid", json={"bidder": "ann", "cents": 5})
            assert (await http.get("/auction/vase/lot")).json()["bidder"] == "ann"


@pytest.mark.slow
def test_the_examples_are_typed(tmp_path):
    (tmp_path / "auctions.py").write_text(block(PAGE, "auction"))
    type_check(tmp_path, *(block(PAGE, name) for name in ("constraints", "schedule", "router")))
