"""The dashboard of real members in a real browser. Screenshots are left in `tmp_path`."""

import json
import re
import signal

import pytest

from bench.harness.processes import Members
from tests.processes import buggy_bank, parcels, slow_wallets
from tests.processes.dashboard_app import MARKUP
from tests.processes.store_records import damage_record, store_flags
from tests.support.browser import chromium
from tests.support.dashboard import WAIT_S, Shop, get

pytestmark = pytest.mark.slow


@pytest.mark.linux("the kernel must prove a crash")
@pytest.mark.chromium
def test_dashboard_follows_a_failover_and_marks_stale_data(tmp_path):
    with Members(tmp_path) as members, chromium(tmp_path) as page:
        shop = Shop(members, page)
        started = [shop.start(f"shop-{number}") for number in (1, 2, 3, 4)]
        first, _, server, _ = started
        headers, _ = members.wait("the member serves", lambda: get(server, "/"), WAIT_S)
        assert "default-src 'none'" in headers["Content-Security-Policy"]
        page.resize(1280, 800)
        page.call("Page.navigate", url=f"http://{server.http}/")
        shop.shows("#summary", "4 of 4")
        shop.shows("#protection", "downing+lease")
        shop.shows("#singletons tr", "billing", "not running", "role 'billing'")
        shop.shows("#sharded .type", "cart", "32 of 32 shards", "shop-2")
        shop.shows("#mailboxes tr", "/user/mailer", "shop-4")
        shop.shows("#dead-letters tr", "SendReceipt", "/user/audit", "no actor", "shop-2")
        token = shop.token_at("shop-1")

        first.signal(signal.SIGKILL)
        assert shop.token_at("shop-2") > token
        shop.shows("#failovers li", "scheduler", "moved from shop-1 to shop-2", "crashed")
        shop.shows("#summary", "3 of 4 1 lost", "running 3 of 4")
        shop.shows("#sharded .type", "cart", "32 of 32 shards", "120 entities in memory")
        page.screenshot(tmp_path / "after-failover.png")

        shop.start(MARKUP)
        shop.shows("#members tr", MARKUP[:12], MARKUP[-11:])
        for panel in ("mailboxes", "dead-letters", "warnings"):
            shop.shows(f"#{panel} tr", MARKUP)
        shop.shows("#mailboxes a", f"cart/{MARKUP}")
        assert page.texts("main img") == []
        assert page.evaluate("'attacked' in window") is False
        page.resize(390, 800)
        assert page.evaluate("document.documentElement.scrollWidth") == 390
        page.screenshot(tmp_path / "narrow.png")
        page.resize(1280, 800)
        assert page.seen("Runtime.exceptionThrown") == []
        assert [e for e in page.seen("Log.entryAdded") if e["entry"]["source"] != "network"] == []

        dark = [{"name": "prefers-color-scheme", "value": "dark"}]
        page.call("Emulation.setEmulatedMedia", features=dark)
        started[1].signal(signal.SIGSTOP)
        shop.shows("#notices", "omit 1 member")
        shop.shows("#members tr", "shop-2", "unreachable", "stale")
        shop.shows("#singletons tr", "scheduler unknown", "unreachable")
        page.screenshot(tmp_path / "paused-member.png")

        server.signal(signal.SIGKILL)
        shop.shows("#stale", "out of date", "does not reply")
        assert page.texts("#freshness") == ["Stale"]
        page.screenshot(tmp_path / "stale.png")
        requests = [each["request"] for each in page.seen("Network.requestWillBeSent")]
        assert {(each["method"], each["url"].split("/")[2]) for each in requests} == {
            ("GET", server.http)
        }


@pytest.mark.chromium
def test_failing_entity_is_found_and_explained_only_with_the_token(tmp_path, monkeypatch):
    (tmp_path / "token").write_text("sesame")
    monkeypatch.setenv("BALANCES_URL", f"sqlite://{tmp_path}/balances.db")
    flags = ["--name", "", "--journal", f"sqlite://{tmp_path}/journal.db"]
    flags += ["--http-token-file", str(tmp_path / "token")]

    def submit(form, text):
        page.evaluate(f"document.querySelector('#{form} input').value = {json.dumps(text)}")
        page.evaluate(f"document.querySelector('#{form}').requestSubmit()")

    def assert_fits():
        for width in (390, 1280):
            page.resize(width, 800)
            assert page.evaluate("document.documentElement.scrollWidth") == width
        boxes = "[...document.querySelectorAll(':is(#page, #failures-panel, #work-panel) .scroll')]"
        assert page.evaluate(f"{boxes}.every(box => box.scrollWidth <= box.clientWidth)")
        assert "\u202e" not in page.texts("body")[0]

    with Members(tmp_path) as members, chromium(tmp_path) as page:
        shop, app = Shop(members, page), f"{buggy_bank.__name__}:setup"
        server, other = (
            members.start(
                name, port=port, seeds=shop.ports[:1], app=app, http=name == "a", arguments=flags
            )
            for name, port in zip("ab", shop.ports, strict=False)
        )
        members.wait("the member serves", lambda: get(server, "/"), WAIT_S)
        page.call("Page.navigate", url=f"http://{server.http}/")
        shop.shows("#freshness", "Locked")
        submit("unlock", "sesame")
        shop.shows("#sharded .legend", server.address, other.address)
        shop.shows("#failures tr", "ZeroDivisionError in Account.post", "/ min", "account/")
        shop.shows("#blocks tr", "start", "auditor", " s")
        shop.shows("#work", "4 jobs in memory", "4 failing", "transfer/0", "job move")
        shop.shows("#work a", "list waiting jobs")
        shop.shows("#projections tr", "balances of account")
        shop.shows("#traceback pre", "Traceback (most")
        assert_fits()

        page.evaluate("document.querySelector('#sharded a').click()")
        shop.shows("#page tr", "evil\\u202egnp.exe", "ZeroDivisionError")
        shop.shows("#page tr", "xx…xx", "xy")
        assert_fits()
        page.evaluate("location.hash = 'work='")
        shop.shows("#page tr", "transfer/0", "job move", "ActorFailedError: ZeroDivisionError")
        assert_fits()
        assert "loan/car" not in page.texts("#page")[0]
        page.evaluate("location.hash = 'work=waiting'")
        shop.shows("#page tr", "loan/car", "job grant", "waiting", "in approval for", " left")
        assert_fits()
        page.screenshot(tmp_path / "waiting-jobs.png")
        page.evaluate("location.hash = 'work=waiting&after=1.z'")
        shop.shows("#page", "There is none on this page")
        page.evaluate("location.hash = 'work=waiting&after=1.'")
        shop.shows("#page tr", "loan/car", "job grant", "waiting")
        submit("search", "loan/car")
        shop.shows("#page tr", "loan.grant", "waiting", "in approval for", " left")
        assert_fits()
        page.screenshot(tmp_path / "waiting-entity.png")
        submit("search", "nobody")
        shop.shows("#page", "No running, stored or failed entity")
        for text in ("bob", f"account/{buggy_bank.ODD_IDS[0]}", *buggy_bank.ODD_IDS[1:]):
            submit("search", text)
            name = text.removeprefix("account/").replace("\u202e", "\\u202e")
            shop.shows("#page", f"account/{name}", "cents // self.state", '"cents": 0')
            assert_fits()
        submit("search", "transfer/0")
        shop.shows("#page tr", "move", "transfer.move", '"target":"bob"')
        assert page.evaluate("'attacked' in window") is False
        assert page.seen("Runtime.exceptionThrown") == []
        assert [e for e in page.seen("Log.entryAdded") if e["entry"]["source"] != "network"] == []


@pytest.mark.chromium
def test_slow_method_and_hot_entity_are_on_the_first_page(tmp_path):
    flags = ["--journal", f"sqlite://{tmp_path}/journal.db"]
    with Members(tmp_path) as members, chromium(tmp_path) as page:
        shop, app = Shop(members, page), f"{parcels.__name__}:setup_with_load"
        server = members.start("a", port=shop.ports[0], app=app, http=True, arguments=flags)
        members.wait("the member serves", lambda: get(server, "/"), WAIT_S)
        page.call("Page.navigate", url=f"http://{server.http}/")
        shop.shows("#methods tbody tr:first-child", "packet.redirect command")
        shop.shows("#methods tr", "packet.lose")
        shop.shows("#methods .badge.bad")
        shop.shows("#busiest tbody tr:first-child", f"packet/{parcels.HOT}", "%")
        shop.shows("#busiest tr", "packet/evil\\u202egnp.exe")
        shop.shows("#busiest tr", "xx…xx", "xy")
        for width in (390, 1280):
            page.resize(width, 800)
            assert page.evaluate("document.documentElement.scrollWidth") == width
        page.screenshot(tmp_path / "busy.png")
        assert "\u202e" not in page.texts("body")[0]
        page.evaluate("document.querySelector('#busiest a').click()")
        shop.shows("#page", f"packet/{parcels.HOT}", "running")
        assert page.texts("main img") == []
        assert page.evaluate("'attacked' in window") is False
        assert page.seen("Runtime.exceptionThrown") == []


@pytest.mark.chromium
def test_dashboard_says_what_an_outage_means_under_the_strategy_store(members, tmp_path):
    with chromium(tmp_path) as page:
        shop, path = Shop(members, page), tmp_path / "leases.db"
        flags = store_flags(f"sqlite://{path}")
        server = members.start("a", port=shop.ports[0], http=True, arguments=flags)
        members.wait("the member serves", lambda: get(server, "/"), WAIT_S)
        page.call("Page.navigate", url=f"http://{server.http}/")
        shop.shows("#protection", "store")
        shop.shows("#singletons tr", "counter running")
        damage_record(path)
        shop.shows("#notices", "lease store is unavailable", "entities are suspended", "damaged")
        shop.shows("#singletons tr", "counter suspended")


@pytest.mark.chromium
def test_dashboard_shows_a_hold_and_the_members_without_it(members, tmp_path):
    with chromium(tmp_path) as page:
        shop, flags = Shop(members, page), ["--hold-timers-until", "2999-01-01T00:00Z"]
        seeds = shop.ports[:1]
        server = members.start("a", port=shop.ports[0], seeds=seeds, http=True, arguments=flags)
        members.start("b", port=shop.ports[1], seeds=seeds)
        members.wait("the member serves", lambda: get(server, "/"), WAIT_S)
        page.call("Page.navigate", url=f"http://{server.http}/")
        shop.shows("#notices", "Timers are held for another", "still fire on b.")


@pytest.mark.chromium
def test_dashboard_shows_and_finds_the_names_of_the_application(members, tmp_path):
    def search(text):
        page.evaluate(f"document.querySelector('#search input').value = {json.dumps(text)}")
        page.evaluate("document.querySelector('#search').requestSubmit()")

    flags = ["--journal", f"sqlite://{tmp_path}/journal.db"]
    with chromium(tmp_path) as page:
        shop, app = Shop(members, page), f"{slow_wallets.__name__}:setup"
        server = members.start("a", port=shop.ports[0], app=app, http=True, arguments=flags)
        members.wait("the member serves", lambda: get(server, "/"), WAIT_S)
        page.call("Page.navigate", url=f"http://{server.http}/")
        shop.shows("#blocks tr", "slow-wallet.pay")
        shop.shows("#blocks tr", "slow-wallet.order")
        for panel in ("methods", "busiest", "projections", "singletons"):
            shop.shows(f"#{panel} tr", "table wallets")
        assert not re.search(r"_tenure|pipe_to|_Advance|table\.", page.texts("#overview")[0])
        assert b"Purse._tenure_on_pay (pipe_to_self)" in get(server, "/dashboard/state")[1]
        assert b'method="_Advance"' in get(server, "/metrics")[1]

        for text in ("slow-wallet", " Slow-Wallet/"):
            search(text)
            shop.shows("#page", "All entities", "ann")
        for text in ("table wallets", "projection.table.wallets"):
            search(text)
            shop.shows("#page", "table wallets", "Status")
        search("wallet")
        shop.shows("#page", "slow-wallet entity type", "table wallets")
        search("ann")
        shop.shows("#page", "slow-wallet/ann", "Status")
        assert page.seen("Runtime.exceptionThrown") == []
