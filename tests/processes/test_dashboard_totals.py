"""The dashboard of a busy cluster under `tenure dev`, in Chromium. It leaves screenshots.

The steps share one cluster, because a healthy job is listed only after 30 s.
"""

import contextlib
import json
import sys

import pytest

from bench.harness.ports import ports_in_a_row
from bench.harness.processes import ROOT
from node.cli.entry import main
from tests.processes import busy_shop
from tests.processes.busy_shop import FAILED, HEALTHY, KEYS, LAST_KEY, NIGHTS, ODD_KEY
from tests.support.browser import chromium
from tests.support.dashboard import WAIT_S, Shop
from tests.support.servers.postgresql import Postgresql

pytestmark = pytest.mark.chromium

APP = f"{busy_shop.__name__}:setup"
TOKEN = "abc+def/=&x%"
SIZES = {"phone": (390, 700), "desktop": (1280, 800)}


class Operator(Shop):
    def __init__(self, members, page, http):
        super().__init__(members, page)
        self.http = http
        self.token_file = members.directory / "token"

    def order(self, part):
        (self.members.directory / part.__name__).touch()

    def click(self, selector, text):
        self.shows(selector, text)
        nodes = f"[...document.querySelectorAll({json.dumps(selector)})]"
        self.page.evaluate(f"{nodes}.findLast(a => a.innerText.includes({text!r})).click()")

    def look_up(self, key):
        self.shows("#page form")
        self.page.evaluate(f"document.querySelector('#page input').value = {json.dumps(key)}")
        self.click("#page button", "Look up")

    def rows(self, panel):
        return [" ".join(text.split()) for text in self.page.texts(f"{panel} tbody tr")]

    def photograph(self, name):
        for device, size in SIZES.items():
            self.page.resize(*size)
            self.page.screenshot(self.members.directory / f"totals-{name}-{device}.png")
            assert self.page.evaluate("document.documentElement.scrollWidth") == size[0]


@pytest.fixture(
    params=["sqlite", pytest.param("postgresql", marks=[pytest.mark.postgresql, pytest.mark.core])]
)
def operator(request, members, tmp_path):
    with contextlib.ExitStack() as stack:
        journal = f"sqlite://{tmp_path}/journal.db"
        if request.param == "postgresql":
            journal = stack.enter_context(Postgresql(tcp=True)).url()
        ports = ports_in_a_row(6)
        page = stack.enter_context(chromium(tmp_path))
        operator = Operator(members, page, f"127.0.0.1:{ports[3]}")
        operator.token_file.write_text(TOKEN)
        command = ["env", "-C", str(tmp_path), sys.executable, "-m", "node", "dev", APP]
        command += ["--port", str(ports[0]), "--http", operator.http, "--journal", journal]
        command += ["--http-token-file", str(operator.token_file)]
        dev = members.spawn("dev", command, DIRECTORY=str(tmp_path), PYTHONPATH=str(ROOT))
        members.wait("it serves", lambda: "3 members are up" in dev.log(), WAIT_S)
        yield operator
        assert page.seen("Runtime.exceptionThrown") == []
        assert page.evaluate("'attacked' in window") is False


def test_a_busy_cluster_has_true_totals_and_each_item_can_be_found(operator):
    operator.page.resize(*SIZES["desktop"])
    operator.page.call("Page.navigate", url=f"http://{operator.http}/#token={TOKEN}")
    operator.shows("#summary", "3 of 3")
    assert operator.page.evaluate("location.hash") == ""
    operator.order(busy_shop.start_slow_jobs)
    see_failures(operator)
    see_finished_jobs(operator)
    see_cut_lists_and_warnings(operator)
    see_work(operator)
    see_tiles_on_a_phone(operator)
    operator.token_file.write_text("rotated")
    assert "wrong" not in operator.shows("#refusal", "may have been rotated")


def see_failures(operator):
    operator.order(busy_shop.fail)
    operator.shows("#summary", f"{FAILED + 1} in the last minute")
    operator.shows("#failures tr", "ConnectionError in job ship", f"{FAILED} in total")
    operator.shows("#failures tr", "ZeroDivisionError", "1 in total")
    assert len(operator.rows("#failures")) == 2


def see_finished_jobs(operator):
    operator.order(busy_shop.run_nights)
    operator.page.evaluate("location.hash = 'inspect=depot/west'")
    operator.shows("#page tr", "nightly done")
    operator.look_up("stock-2027-01-07")
    operator.shows("#page tr", "nightly stock-2027-01-07 failed", "no stock file")
    assert len(operator.rows("#page")) == 1
    operator.look_up(ODD_KEY)
    operator.shows("#page tr", f"nightly {ODD_KEY} cancelled")
    operator.photograph("key")
    operator.look_up("stock")
    operator.shows("#page", "No such job")
    operator.look_up("")
    operator.shows("#page tr", "nightly done")
    operator.click("#page .outcomes a", "failed")
    operator.shows("#page tr", "nightly failed")
    assert len(operator.rows("#page")) == 1
    operator.click("#page .outcomes a", "done")
    operator.shows("#page .scroll + .pages", "Earlier")
    operator.photograph("done")
    operator.click("#page .scroll + .pages a", "Earlier")
    operator.shows("#page .pages", "Latest")
    assert [row.split()[1] for row in operator.rows("#page")] == ["done"] * (NIGHTS - 50)

    operator.page.evaluate("location.hash = 'inspect=projection.table.gates'")
    assert "Finished jobs" not in operator.shows("#page", "table gates", "Status")
    operator.click("#page a", "Overview")


def see_cut_lists_and_warnings(operator):
    operator.order(busy_shop.make_mistakes)
    flags = ["--http", operator.http, "--token-file", str(operator.token_file)]
    assert main(["limits", "pause", LAST_KEY, *flags]) == 0
    operator.shows("#limits tbody tr:first-child", LAST_KEY, "paused")
    operator.shows("#limits", f"20 of {KEYS + 1}")  # with the limit itself
    operator.shows("#warnings tr", "Gate changed self.last_visitor", "__transient__")
    operator.shows("#blocks", "These are 10 of ")


def see_work(operator):
    operator.shows("#work .legend", f"{FAILED + 1} failed", f"{HEALTHY} running")
    first, *_, last = operator.rows("#work")
    assert ("can be retried for 7 d tenure work retry" in first, "running" in last) == (True, True)
    operator.photograph("overview")
    operator.click("#work .legend a", "running")
    operator.shows("#page", "Stored work running", "job shop-00")
    assert len(operator.rows("#page")) == HEALTHY
    operator.click("#page a", "Overview")


def see_tiles_on_a_phone(operator):
    def is_in_view(panel):
        top = f"document.getElementById('{panel}-panel').getBoundingClientRect().top"
        return -1 <= operator.page.evaluate(top) < SIZES["phone"][1]

    operator.page.resize(*SIZES["phone"])
    for selector, text, panel in (
        ("a.tile", "Members up", "members"),
        ("a.tile", "Members up", "members"),  # the URL stays the same
        ("a.tile", "Failures", "failures"),
        ("a.tile", "Dead letters", "dead-letters"),
        ("#contents a", "Limits", "limits"),
    ):
        operator.page.evaluate("scrollTo(0, 0)")
        operator.click(selector, text)
        operator.members.wait(f"{panel} is in view", lambda it=panel: is_in_view(it), WAIT_S)
