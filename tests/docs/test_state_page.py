"""The examples of docs/state.md run, its traps are real, and its remedies work.

`test_procedures.py` deploys the renamed schedule.
"""

import re
from datetime import UTC, datetime

import pytest

from examples.monthly import Membership
from node import ActorFailedError, Reminders
from node.persistence.actor import StoredActor
from node.persistence.instance.memory_reads import CHECK_EVERY_S
from node.testkit import World
from tests.docs.pages import block, load, markers, page, section, type_check
from tests.docs.rentals import SCHEDULED
from tests.docs.state_examples import DAY_S, OWED

PAGE = "docs/state.md"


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
    expected = "auction schedule keys constraints new-fields board exists"
    assert markers(PAGE, "python") == expected.split()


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


def test_a_rental_is_charged_until_its_declaration_is_deleted(world, deploy):
    shown = block(PAGE, "schedule") + OWED
    rentals = deploy(shown, "Rental")
    world.run(rentals["car"].begin())
    world.run(rentals["cra"].owed())
    world.skip(2 * DAY_S)
    rentals = deploy(shown.replace(', cron="0 2 * * *", zone="Europe/Berlin"', ""), "Rental")
    world.skip(2 * DAY_S)
    assert [world.run(rentals[each].owed()) for each in ("car", "cra")] == [700, 0]


@pytest.mark.parametrize(("condition", "owed"), [("self.exists", 0), ("True", 200)])
def test_a_mistyped_id_is_charged_only_without_the_check(world, deploy, condition, owed):
    rentals = deploy(SCHEDULED.replace("self.exists", condition) + OWED, "Rental")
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
    shown = SCHEDULED + OWED
    world.run(deploy(shown, "Rental")["car"].begin())
    car = deploy(shown.replace('cron("fee", "0 2', call), "Rental")["car"]
    world.skip(3 * DAY_S)
    assert world.run(car.owed()) == 100 * fees


def test_each_bid_extends_the_auction_and_a_repeated_form_is_accepted():
    app = load(PAGE, "auction", "keys")
    with World(1, "a", setup=app) as world:
        client = world.until_all_up().client("web")
        for _ in range(2):
            world.run(app.submit(client, "form-1"), node="web")
        replies = []
        for wait_s, cents in ((1, 500), (590, 600), (590, 700), (610, 800)):
            world.skip(s=wait_s)
            replies.append(world.run(app.offer(client, "bob", cents), node="web"))
    assert replies == ["too low", "accepted", "accepted", "sold"]


def test_a_membership_of_the_31st_renews_in_every_month(capsys):
    start = datetime(2027, 1, 31, tzinfo=UTC)
    with World(1, "a", setup=Membership, wall_time=start) as world:
        membership = world.until_all_up().system().entities(Membership)["ann"]
        world.run(membership.join("Europe/Berlin"))
        for due in ("2027-02-28T08:59+01:00", "2027-03-31T08:59+02:00"):
            world.skip(datetime.fromisoformat(due) - world.wall_time)
            assert capsys.readouterr().out == ""
            world.skip(120)
            assert capsys.readouterr().out == f"charging ann/{due[:7]}\n"


def test_the_board_keeps_its_lines_and_likes():
    async def use():
        for text in "abc":
            await board.say(text)
        await board.like(2)
        return await board.latest(2)

    app = load(PAGE, "board")
    with World(1, "a b", setup=app.Board) as world:
        board = world.until_all_up().client().entities(app.Board)["news"]
        assert world.run(use(), node="client") == [(3, app.Line("c")), (2, app.Line("b", 1))]
        with pytest.raises(AttributeError, match="lines"):
            _ = board.lines


def test_a_coupon_exists_until_it_is_redeemed_or_withdrawn():
    async def use(system):
        coupons = system.entities(coupon)
        await coupons["winter"].issue(500)
        await coupons["spring"].issue(300)
        assert [await coupons["winter"].redeem() for _ in range(2)] == [500, 0]
        assert [each async for each in coupons.ids()] == ["spring"]
        assert await system.journal.erase("coupon", "spring")
        assert await coupons["spring"].redeem() == 0

    coupon = load(PAGE, "auction", "exists").Coupon
    with World(1, "a", setup=coupon) as world:
        world.run(use(world.until_all_up().system()))


def test_the_period_of_reads_from_memory_is_that_of_the_code():
    assert f"period of {CHECK_EVERY_S:g} s" in section(PAGE, "Reads from memory")


def test_every_public_member_is_listed():
    listed = set(re.findall(r"`(?:self\.(?:reminders\.)?)?(\w+)", page(PAGE)))
    for cls in (StoredActor, Reminders):
        assert {name for name in vars(cls) if name[0] != "_"} <= listed


@pytest.mark.slow
def test_the_examples_are_typed(tmp_path):
    auction = "\n\n".join(block(PAGE, name) for name in ("auction", "keys", "exists"))
    others = ("schedule", "constraints", "board")
    type_check(tmp_path, auction, *(block(PAGE, name) for name in others))
