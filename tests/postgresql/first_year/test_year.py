"""The manual's procedures, one after another, on one cluster and one database under traffic.

Settings and commands are read from the manual. Only addresses and placeholders are replaced.
Where a stage does damage, the audit must report it before the remedy, and nothing afterwards.
"""

import contextlib
import json
import os
import re
import signal
import time
from datetime import UTC, datetime, timedelta
from pathlib import Path

import httpx
import pytest

from node import BlockingClient
from tests.docs.pages import block, quoted
from tests.docs.request_log import install_web
from tests.postgresql.archive import SET_ASIDE, Archive
from tests.postgresql.first_year import payouts_app, vouchers
from tests.postgresql.first_year.books import (
    ROUTES,
    SHOPS,
    Books,
    billed_nights,
    call,
    expected,
    poll,
    read_all,
)
from tests.postgresql.production_site import (
    BACKUPS,
    CLUSTER,
    HOSTS,
    LOG,
    PAGE,
    ProductionSite,
    shell,
)
from tests.support.servers.pgbouncer import PgBouncer
from tests.support.servers.postgresql import Postgresql, find_programs
from tests.support.waiting import PATIENCE_S

__all__ = ["shell"]

pytestmark = [
    pytest.mark.postgresql,
    pytest.mark.alone,
    pytest.mark.linux("binds further loopback addresses"),
]

COPIES = "docs/database-copies.md"
HISTORY = "docs/stored-data.md"
SCHEDULES = "docs/state.md"
WEB_SETTINGS = "export TENURE_CONFIG=cluster.toml"
DRILL_HOST = "127.0.0.4"
NEW_PASSWORD = "an0ther $ecret"
OFFER_S = PATIENCE_S

# Each edit is a text of the application, and the text that a release has in its place.
FIELD = ("    under_way: int = 0\n", '    under_way: int = 0\n    last_paid: str = ""\n')
USE_OF_FIELD = ("self.payment.start(", "self.state.last_paid = purpose; self.payment.start(")
BUG = ("cents  # a sale", "cents * 100  # a sale")
NEW_KEY = ('"nightly"', '"billing"')
NO_VOUCHERS = ('    importlib.import_module("vouchers_app").setup(system)\n', "")


def test_an_applications_first_year(year):
    for stage in (
        year.vouchers.import_rows,
        year.add_a_field_and_roll_back,
        year.repair_a_bad_release,
        year.rename_a_schedule,
        year.maintain_the_database,
        year.back_up_and_practise,
    ):
        with year.books.traffic():
            stage()
        year.verify()
    for stage in (year.restore, year.recover_to_a_point_in_time, year.retire_a_type, year.export):
        stage()
        year.verify()
    year.falsify_the_banks_records()


@pytest.fixture
def own_server():
    with Postgresql(tcp=True, durable=True) as started:
        yield started


@pytest.fixture
def year(own_server, shell, tmp_path, monkeypatch, capsys):
    (tmp_path / "bank").mkdir()
    monkeypatch.setenv("BANK", str(tmp_path / "bank"))
    monkeypatch.setenv("HOLD_UNTIL", now(hours=1))
    monkeypatch.setenv("PATH", str(find_programs()), prepend=os.pathsep)
    monkeypatch.delenv("PGCONNECT_TIMEOUT")  # the members have only the manual's settings
    monkeypatch.syspath_prepend(tmp_path)
    Archive(own_server).begin()
    site = ProductionSite(shell, own_server.url(), capsys)
    site.install(payouts_app)
    vouchers.install()
    site.run(site.shown("start").splitlines()[0])
    site.start()
    with contextlib.ExitStack() as pooling, site.client(BlockingClient) as client:
        books = Books(client)
        books.send_to_all("deposit", 1_000_000)
        books.send_to_all("offer", "bonus", 5000, 365 * 86_400.0)  # these jobs wait all year
        yield Year(site, shell, own_server, books, pooling)
        site.stop(*HOSTS)


def now(**later):
    return (datetime.now(UTC) + timedelta(**later)).isoformat()


def replaced(text, *edits):
    for old, new in edits:
        assert text.count(old) == 1, old
        text = text.replace(old, new)
    return text


class Year:
    def __init__(self, site, shell, server, books, pooling):
        self.site = site
        self.shell = shell
        self.server = server
        self.archive = Archive(server)
        self.books = books
        self.pooling = pooling
        self.pooler = PgBouncer(server, NEW_PASSWORD)
        self.vouchers = vouchers.Vouchers(self)

    def add_a_field_and_roll_back(self):
        assert re.search("(?i)warning.*last_paid", self.check(FIELD, USE_OF_FIELD))
        self.roll()
        self.books.send_to_all("pay_out", "with the field", 10)
        assert "last_paid" in self.check(code=1)  # the first release can no longer read the shops
        assert "last_paid" not in self.check(FIELD)
        self.roll()
        for name in SHOPS:
            assert json.loads(self.run(f"tenure state get year-shop/{name}"))["state"]["last_paid"]

    def repair_a_bad_release(self):
        period = {"START": now(minutes=-10)}  # generous: it includes each wallet's first call
        for release in ([FIELD, BUG], [FIELD]):
            self.check(*release)
            self.roll()
        period["END"] = now()
        damage = self.books.audit()
        assert list(damage) == ["wrong balances"]
        assert list(damage["wrong balances"]) == SHOPS
        Path("year_fixes.py").write_text(block(HISTORY, "recompute"))
        names = {"TYPE": "year-wallet", "METHOD": "deposit", **period}
        names["MODULE:FUNCTION"] = "year_fixes:recompute"
        repair = quoted(HISTORY, "tenure state repair TYPE --since[^`\n]*MODULE:FUNCTION")
        self.run(f"{repair} --dry-run", **names)
        assert self.books.audit() == damage
        for _ in range(2):
            self.run(repair, **names)
            assert self.books.audit() == {}

    def rename_a_schedule(self):
        self.check(FIELD, NEW_KEY)
        self.roll()
        self.books.pass_a_night()
        assert quoted(SCHEDULES, "still runs the schedule") in LOG.read_text()
        listing, cancel = block(SCHEDULES, "cancel-schedule").splitlines()
        for command in ("tenure work list", listing):
            listed = self.run(command, wallet="year-shop")
            assert sorted(re.findall(r"year-shop/(\w+) .*orphaned", listed)) == SHOPS, listed
        self.run(cancel, wallet="year-shop")
        assert "year-shop/" not in self.run(listing, wallet="year-shop")
        self.books.pass_a_night()
        damage = self.books.audit()
        assert list(damage) == ["wrong balances", "billed twice"]
        for name, night in damage["billed twice"]:
            self.books.send("refund", name, night)

    def maintain_the_database(self):
        _, check = self.site.verifications()
        pids = self.site.member_pids()
        self.archive.restart_server()
        self.books.go_on()
        self.server.ask("ALTER ROLE app PASSWORD :'password'", password=NEW_PASSWORD)
        assert "password" in self.site.run(check, code=1)
        self.site.save_password(NEW_PASSWORD)
        self.archive.restart_server()  # no connection with the old password remains
        # A member reports the outage until each of its leases has tried again, after a backoff.
        poll(lambda: " 0 failed" in self.site.run(check, code=None), "the members have recovered")
        self.verify()
        assert self.site.member_pids() == pids
        self.pooling.enter_context(self.pooler)
        settings = Path("cluster.toml")
        ports = (f":{self.server.port}/", f":{self.pooler.port}/")
        settings.write_text(replaced(settings.read_text(), ports))
        self.check(FIELD, NEW_KEY)
        self.roll()

    def back_up_and_practise(self):
        books = self.books
        books.send_to_all("offer", "discount", 70, OFFER_S)
        self.offers_end_at = time.monotonic() + OFFER_S
        Path("bank/outage").touch()
        books.send_to_all("pay_out", "unfinished in the backup", 40)
        self.backed_up = len(books.log)
        self.run_with_login("postgresql-backup")
        # The backup may also have the one request whose reply is on its way.
        lengths = range(self.backed_up, len(books.log) + 2)
        Path("bank/outage").unlink()
        books.send_to_all("approve", "discount")
        with self.drill() as copy:
            nights = billed_nights(copy)
            possible = [expected(books.log[:length], nights)[0] for length in lengths]
            poll(lambda: read_all(copy, "cents") in possible, "the backup's balances")
            for name in SHOPS:  # production's audit would find these
                call(copy, "pay_out", name, "only in the drill", 900)
            self.verify()
            assert billed_nights(copy) == nights

    @contextlib.contextmanager
    def drill(self):
        self.server.ask(quoted(COPIES, "CREATE DATABASE"))
        restore = self.site.shown("drill-restore", page=COPIES)
        *keys, start = self.site.shown("drill", page=COPIES).splitlines()
        start = f"exec {start} --host {DRILL_HOST} --http {self.site.http(DRILL_HOST)}"
        member = self.shell("\n".join([self.login(), restore, *keys, "unset BANK", start]))
        poll(lambda: self.site.is_ready(DRILL_HOST), "the drill's member is ready")
        (url,) = re.findall("COPY_URL='(.*)'", restore)
        options = {"client_key": "drill-client.key", "connect_timeout_s": PATIENCE_S}
        with BlockingClient(store=url, cluster_name=CLUSTER, **options) as client:
            yield client
        member.terminate()
        assert member.wait(PATIENCE_S) == 0

    def restore(self):
        books = self.books
        self.site.stop(*HOSTS)
        self.pooling.close()
        self.sql(SET_ASIDE)
        self.run_with_login("postgresql-restore")
        self.pooling.enter_context(self.pooler)
        self.site.start("start-held", BACKUPS)
        poll(lambda: time.monotonic() > self.offers_end_at, "only the hold keeps the offers")
        assert list(books.audit()) == ["wrong balances", "extra payments"]
        books.send_again(self.backed_up - 30)
        self.book_the_lost_nights()
        with books.traffic():
            self.roll()
            self.run(block(BACKUPS, "end-hold"), TYPE="year-shop")
            books.send_to_all("approve", "bonus")

    def recover_to_a_point_in_time(self):
        """The base backup is from the year's first day."""
        books, archive, since = self.books, self.archive, now()
        with self.web_server():
            with books.traffic():
                books.overdraw(10_000_000)
                Path("bank/outage").touch()
                books.send_to_all("pay_out", "unfinished at the target", 40)
            target, kept = archive.now(), list(books.log)
            Path("bank/outage").unlink()
            with books.traffic():
                books.overdraw(100_000_000)
                books.send_to_all("pay_out", "after the target", 60)
                self.verify()
        self.site.stop(*HOSTS)
        self.pooling.close()
        archive.catch_up()
        archive.recover(target)
        self.pooling.enter_context(self.pooler)
        self.site.start("start-held", BACKUPS)
        assert list(books.audit()) == ["wrong balances", "extra payments"]
        assert read_all(books.client, "cents") == expected(kept, billed_nights(books.client))[0]
        assert self.output_of(f"{WEB_SETTINGS}; SINCE={since}\n{block(BACKUPS, 'resend')}") == ""
        self.book_the_lost_nights()
        with books.traffic():
            self.roll()
            self.run(block(BACKUPS, "end-hold"), TYPE="year-shop")

    @contextlib.contextmanager
    def web_server(self):
        def is_up():
            with contextlib.suppress(httpx.ConnectError):
                return http.get("/docs").is_success

        install_web(ROUTES)
        port = self.site.spare_port
        server = self.shell(f"{WEB_SETTINGS}; exec uvicorn web:app --port {port} --no-access-log")
        options = {"cookies": {"session": "secret"}, "timeout": PATIENCE_S, "trust_env": False}
        options["headers"] = {"Connection": "close"}  # uvicorn may close an idle one during a call
        with httpx.Client(base_url=f"http://127.0.0.1:{port}", **options) as http:
            poll(is_up, "the web server listens")
            self.books.http = http
            yield
            self.books.http = None
        server.send_signal(signal.SIGINT)
        assert server.wait(PATIENCE_S) == 0

    def book_the_lost_nights(self):
        damage = self.books.audit()
        assert list(damage) == ["extra payments"]
        for name in SHOPS:
            paid = [purpose for shop, purpose, _ in damage["extra payments"] if shop == name]
            # The schedule itself repeats the first one.
            for night in sorted(int(each.removeprefix("night ")) for each in paid)[1:]:
                self.books.send("bill", name, night)

    def retire_a_type(self):
        """The vouchers' money goes to their owners."""
        with self.books.traffic():
            self.vouchers.import_again()
            self.vouchers.end_the_work()
            self.vouchers.audit()
            for each in self.vouchers.export("wallets").values():
                self.books.send("deposit", each["state"]["owner"], each["state"]["cents"])
            assert "stored wallet" in self.check(FIELD, NEW_KEY, NO_VOUCHERS)
            self.roll()
            self.vouchers.erase()
            assert "stored wallet" not in self.check(FIELD, NEW_KEY, NO_VOUCHERS)

    def export(self):
        """The callers have stopped, but the nightly fees go on."""
        before = billed_nights(self.books.client)
        assert self.books.audit() == {}
        exported = self.vouchers.export("balances")
        after = billed_nights(self.books.client)
        most, least = (expected(self.books.log, nights)[0] for nights in (before, after))
        assert list(exported) == SHOPS
        for name, row in exported.items():
            assert row["state"] in range(least[name], most[name] + 1, payouts_app.FEE)

    def falsify_the_banks_records(self):
        """No stage has lost or doubled a payout, so show that the audit would notice."""
        self.books.log.append(("pay_out", "a", "never sent", 1))
        payouts_app.pay("another key", "b", "bonus", 5000)
        assert self.books.audit() == {
            "wrong balances": {"a": 1},
            "missing payments": [("a", "never sent", 1)],
            "extra payments": [("b", "bonus", 5000)],
        }

    def verify(self):
        """Audit the money and the bank, and check that the cluster and its schedules work."""

        def is_table_current():
            rows = self.sql("SELECT id, state FROM tenure.balances ORDER BY id")
            balances = read_all(self.books.client, "cents")
            return rows == [f"{name}|{cents}" for name, cents in balances.items()]

        self.books.pass_a_night()
        assert self.books.audit() == {}
        with self.books.turn:  # On a slow machine, traffic would change a balance during each read.
            poll(is_table_current, "the SQL table has the balances")
        self.vouchers.audit()
        self.site.settled_host()
        for command in self.site.verifications():
            self.site.run(command)

    def check(self, *edits, code=0):
        """Install the first release with these edits, and return what `tenure check` prints."""
        Path("app.py").write_text(replaced(Path(payouts_app.__file__).read_text(), *edits))
        return self.site.run(quoted(PAGE, "tenure check --config cluster.toml(?=`)"), code)

    def roll(self):
        for host in HOSTS:
            self.site.restart(host)
            self.books.send_to_all("deposit", 25)  # each mix of releases gets calls

    def run(self, command, **placeholders):
        words = [placeholders.get(word, word) for word in command.split()]
        config = [] if "--config" in words else ["--config", "cluster.toml"]
        return self.site.run(" ".join(words + config))

    def output_of(self, script):
        assert self.shell(f"exec > output.txt\n{script}").wait(2 * PATIENCE_S) == 0
        return Path("output.txt").read_text()

    def sql(self, text):
        return self.server.ask(f"\\connect app\n{text}")

    def login(self):
        return self.site.shown("postgresql-login", page=BACKUPS)

    def run_with_login(self, marker):
        script = self.login() + self.site.shown(marker, page=BACKUPS)
        assert self.shell(script).wait(PATIENCE_S) == 0
