"""Failing handlers on PostgreSQL, beside members of the latest release, which has no log."""

import json
import urllib.request

import pytest

from bench.harness.processes import Members
from node import BlockingClient
from tests.compat import retries_app
from tests.compat.retries_app import Bill, Customer
from tests.postgresql.conftest import schema, url
from tests.support.dashboard import WAIT_S, text_page
from tests.support.rolling_upgrade import TIMEOUT_S, Deployment, old_source, version_of

__all__ = ["old_source", "schema", "url"]
pytestmark = [pytest.mark.postgresql, pytest.mark.nodejs, pytest.mark.core]
TOKEN = "a token that is long enough for a member"


class Billing(Deployment):
    http = True

    def replace(self, slot, version):
        self.terminate(slot)
        self.start(slot, version)

    def wait_for(self, event, version, bills, count=1):
        def has_happened():
            found = [e["bill"] for e in self.named(event) if version_of(e["member"]) == version]
            return all(found.count(bill) >= count for bill in bills)

        self.wait(f"{bills} are {event} {count} times on the {version} member", has_happened)

    def wait_for_stops(self, slot, count):
        def has_stops():
            reply = self._request(slot, "/work")
            return sum(row["is_stopped"] for row in reply["items"])

        self.wait(f"{count} items are stopped", lambda: has_stops() == count)

    def repeat(self, slot, name):
        order = {"name": name, "in_retry": "repeat", "timeout_s": WAIT_S}
        self._request(slot, "/work/retry", json.dumps(order).encode())

    def _request(self, slot, path, body=None):
        address = f"http://{self.running[slot].http}{path}"
        request = urllib.request.Request(address, body, {"Authorization": f"Bearer {TOKEN}"})
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request) as reply:
            return json.load(reply)


def test_each_bill_is_charged_once_through_an_upgrade_and_a_rollback(old_source, url, tmp_path):
    (tmp_path / "token").write_text(TOKEN)
    flags = [f"--journal={url}", f"--http-token-file={tmp_path}/token", "--stop-timeout-s=1"]
    with Members(tmp_path) as members:
        cluster = Billing(members, old_source, flags, application=retries_app, slots="ab")
        cluster.start("a", "old")
        cluster.start("b", "old")
        seeds = [f"127.0.0.1:{port}" for port in cluster.ports.values()]
        with BlockingClient(seeds=seeds, ask_timeout_s=TIMEOUT_S) as client:

            def order(kind):
                """Start one bill by a reminder, and one through the outbox of the other member."""
                client.entities(Bill)[f"{kind}-reminder"].order()
                client.entities(Customer)[f"{kind}-outbox"].order()
                return [f"{kind}-reminder", f"{kind}-outbox"]

            refunded = order("refund")
            cluster.wait_for("unmailed", "old", refunded)

            cluster.replace("b", "new")
            charged = order("charge")
            cluster.wait_for("unmailed", "new", charged, 3)
            cluster.wait_for("unmailed", "new", refunded)

            cluster.replace("a", "new")
            cluster.wait_for_stops("a", 2)
            with text_page(members, cluster.running["a"]) as page:
                page.panels(unlock=TOKEN)
                page.shows("notices", "a handler is stopped")
                page.shows("work", "--repeat")
            cluster.repeat("a", "compat-customer/refund-outbox")
            cluster.wait_for("unmailed", "new", ["refund-outbox"], 2)
            begun = order("slow")
            cluster.wait_for("unmailed", "new", begun)

            cluster.terminate("b")
            (tmp_path / "mail").touch()
            cluster.start("b", "old")
            bills = [*refunded, *charged, *begun]
            cluster.wait_for("mailed", "old", bills)
            entries = {bill: client.entities(Customer)[bill].entries() for bill in bills}
        assert "abandoned" not in cluster.running["b"].log()
    assert [entries[bill] for bill in charged + begun] == [[-100]] * 4
    assert [sum(entries[bill]) for bill in refunded] == [-100] * 2
