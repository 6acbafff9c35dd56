"""The pages of a new user's path link to each other, and their examples run."""

import asyncio
import re
import sys
from contextlib import nullcontext

import pytest

import node
from node.testkit import World
from tests.docs.pages import block, load, markers, page, section, type_check
from tests.support.marks import slow_after_first, slow_after_first_row

NAMES = (
    "getting-started",
    "how-it-works",
    "state",
    "jobs",
    "feeds",
    "testing",
    "production",
    "stored-data",
)
PATH = [f"docs/{name}.md" for name in NAMES]
# The files that a reader saves, each with its page and blocks.
FILES = {
    "orders": (
        "docs/jobs.md",
        "order",
        "checkout",
        "steps",
        "parallel",
        "outbox",
        "saga",
        "waits",
        "condition",
        "limit",
        "rate",
    ),
}


@pytest.fixture
def save(monkeypatch):
    """Load one of `FILES`, and let the others import it."""

    def save(name):
        monkeypatch.setitem(sys.modules, name, load(*FILES[name]))
        return sys.modules[name]

    return save


def test_the_index_and_each_page_lead_along_the_path():
    assert f"]({PATH[0]})" in section("README.md", "Documentation")
    (required,) = re.findall(r"(?s)- \*\*Durable state:.*?\n\n", page("docs/README.md"))
    assert re.findall(r"\]\((.+?)\.md\)", required) == [*NAMES]
    assert re.findall(r"(?m)^Next: .*\((.+)\.md\)", "".join(map(page, PATH))) == [*NAMES[1:]]


def test_every_example_is_covered():
    saved = [(path, marker) for path, *names in FILES.values() for marker in names]
    pages = ("docs/how-it-works.md", "docs/jobs.md")  # the others have their own test files
    assert [(path, marker) for path in pages for marker in markers(path, "python")] == saved


def test_each_customer_has_a_rate_without_a_burst(save):
    async def charge_card(cents, key):
        starts.setdefault(key[-2], []).append(asyncio.get_running_loop().time())

    async def collect(self, run: node.Run, shop: str, cents: int) -> None:
        await app.charge_customer(run, shop, self.context.entity_id, cents)

    starts = {}
    app = save("orders")
    app.charge_card = charge_card
    cls = type("Invoice", (app.Invoice,), {"collect": node.job(collect)})
    with World(1, "a", setup=[cls]) as world:
        invoices = world.until_all_up().system("a").entities(cls)
        for name in ("a1", "b1", "a2", "b2", "a3", "b3"):
            world.run(invoices[name].pay(name[0], 500))
        world.run_for(s=5)
    for customer in "ab":
        delays = [at - starts["a"][0] for at in starts[customer]]
        assert delays == pytest.approx([0, 0.6, 1.2], abs=0.1)


def test_a_shop_pays_two_invoices_at_a_time(save):
    orders = save("orders")
    with World(nodes="a", setup=[orders.Invoice]) as world:
        invoices = world.until_all_up().client("web").entities(orders.Invoice)
        for number in "123456":
            world.run(invoices[number].pay("acme", 500), node="web")
        began_at = world.now
        world.run(invoices["6"].collect.result("payment"), node="web")
        assert round(world.now - began_at) == 3


@pytest.mark.parametrize(("name", "arguments"), [("Order", [500]), ("Invoice", ["acme", 500])])
def test_a_payment_keeps_its_key_when_a_restore_has_lost_its_job(save, name, arguments):
    async def charge_card(cents, key):
        keys.append(key)

    def setup(system):
        app.setup(system)
        system.host(app.Invoice)

    keys = []
    app = save("orders")
    app.charge_card = charge_card
    # The second world's empty journal stands for a backup from before the payments.
    for seed in (1, 2):
        with World(seed, "a", setup=setup) as world:
            entities = world.until_all_up().system("a").entities(getattr(app, name))
            for number in "78":
                world.run(entities[number].pay(*arguments))
                world.run(entities[number].collect.result("payment"))
    assert keys[0] != keys[1]
    assert keys[2:] == keys[:2]


def test_the_checkout_returns_once_the_order_is_paid(save):
    app = save("orders")
    with World(1, "a", setup=app) as world:
        order = world.until_all_up().system("a").entities(app.Order)["7"]
        world.run(app.check_out(order))
        assert world.run(order.status()) == "paid"


def test_a_failed_mail_is_repeated_with_the_same_voucher(save, expect_warning):
    async def send_mail(*arguments):
        mails.append(arguments)
        if len(mails) == 1:
            raise ConnectionError

    expect_warning("ConnectionError")
    mails = []
    app = save("orders")
    app.send_mail = send_mail
    with World(1, "a", setup=[app.Customer]) as world:
        customer = world.until_all_up().system("a").entities(app.Customer)["ann"]
        for _ in range(2):
            world.run(customer.thank("ann@example.com"))
            world.run(customer.reward.result("voucher"))
    assert mails == [mails[0]] * 2


@pytest.mark.parametrize("captures", [False, True])
def test_only_a_condition_that_reads_through_self_survives_a_rollback(
    save, captures, expect_warning
):
    async def collect(self, run: node.Run) -> None:
        names = self.state
        await run.wait("quorum", lambda: len(names) >= 3)

    cls = save("orders").Petition
    if captures:
        expect_warning("holds a part of the state")
        cls = type("Petition", (cls,), {"collect": node.job(collect)})
    with World(1, "a", setup=[cls]) as world:
        petition = world.until_all_up().system("a").entities(cls)["park"]
        world.run(petition.open())
        world.run(petition.sign("ann"))
        with pytest.raises(node.DomainError):
            world.run(petition.sign("ann"))
        world.run(petition.sign("bob"))
        world.run(petition.sign("eve"))
        with pytest.raises(TimeoutError) if captures else nullcontext():
            world.run(petition.collect.result("signatures", timeout_s=5))


def test_an_order_is_paid_after_a_restart(save):
    app = save("orders")
    with World(1, "a", setup=app) as world:
        order = world.until_all_up().system("a").entities(app.Order)["7"]
        world.run(order.pay(500))
        assert world.run(order.status()) == "paying"
        world.restart("a")
        world.run_for(s=10)
        assert world.run(world.system("a").entities(app.Order)["7"].status()) == "paid"


@pytest.mark.parametrize("means", slow_after_first(["outbox", "saga"]))
def test_refused_points_return(save, means):
    app = save("orders")
    with World(1, "a", setup=[app.Card, app.Exchange]) as world:
        system = world.until_all_up().system("a")
        cards = system.entities(app.Card)
        world.run(cards["ann"].add(100))
        world.run(cards["full"].add(1000))
        for target in ("full", "bob"):
            if means == "outbox":
                for _click in range(2):
                    world.run(cards["ann"].give.options(key=target)(target, 30))
            else:
                exchange = system.entities(app.Exchange)[target]
                with pytest.raises(node.DomainError):
                    world.run(exchange.begin("ann", target, -30))
                world.run(exchange.begin("ann", target, 30))
                with pytest.raises(node.DomainError):
                    world.run(exchange.begin("ann", target, 30))
        world.run_for(s=2)
        assert [world.run(cards[name].add(0)) for name in ("ann", "bob", "full")] == [70, 30, 1000]


@pytest.mark.parametrize(
    ("steps", "outcome"),
    slow_after_first_row(
        [
            ("request 2 approve 0.5 cancel", "cancelled"),
            ("request again approve approve 1.1 again cancel 0.1", "given"),
            ("approve request 3", "expired"),
            ("request 3.1 approve again 0.1", "expired"),
            ("request cancel approve 0.1", "cancelled"),
            ("request 3", "expired"),
            ("request cancel", "cancelled"),
        ]
    ),
)
def test_a_gift_waits_for_days_without_memory(save, steps, outcome):
    app = save("orders")
    with World(1, "a", setup=[app.Card, app.Gift]) as world:
        system = world.until_all_up().system("a")
        cards, gift = system.entities(app.Card), system.entities(app.Gift)["x"]
        world.run(cards["ann"].add(100))
        for step in steps.split():
            if step[0].isdigit():
                world.skip(s=float(step) * 86_400 - 60)
                assert system.journal_state()["actors"] == 0
            elif step == "again":
                with pytest.raises(node.DomainError):
                    world.run(gift.request("ann", "bob", 70))
            else:
                world.run(
                    gift.request("ann", "bob", 30) if step == "request" else getattr(gift, step)()
                )
        world.run_for(s=10)
        assert world.run(gift.settle.result("settle")) == outcome
        points = [world.run(cards[name].add(0)) for name in ("ann", "bob")]
        assert points == ([70, 30] if outcome == "given" else [100, 0])


def test_an_order_is_charged_once_however_often_it_is_paid(save):
    async def charge(cents, key):
        charges.append(cents)
        await asyncio.sleep(1)

    app, charges = save("orders"), []
    with World(1, "a", setup=lambda system: system.host(app.Order, charge)) as world:
        order = world.until_all_up().system("a").entities(app.Order)["7"]
        for cents, pause_s in (500, 0), (500, 0), (900, 2), (900, 2):
            world.run(order.pay(cents))
            world.run_for(s=pause_s)
        assert (world.run(order.status()), charges) == ("paid", [500])


@pytest.mark.slow
def test_the_examples_are_well_typed(tmp_path):
    for name, (path, *names) in FILES.items():
        (tmp_path / f"{name}.py").write_text("\n\n".join(block(path, each) for each in names))
    type_check(tmp_path, f"import {', '.join(FILES)}\n")
