"""What an operator sees in Chromium, on a desktop and on a phone.

The tests share three members and a browser, and leave screenshots in the cluster's directory.
"""

import json
import os
import re
import signal
import subprocess
import sys
import urllib.request
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from urllib.parse import urlencode

import pytest

from bench.harness.ports import free_ports
from bench.harness.processes import Members, clean_environment
from tests.processes import invoices
from tests.processes.dashboard_app import MARKUP
from tests.support.browser import chromium
from tests.support.dashboard import WAIT_S, Shop

pytestmark = [pytest.mark.core, pytest.mark.chromium]

WIDTHS = {"phone": 390, "desktop": 1280}
TOKEN = "sesame"
# The visible cells that reach beyond the screen or their scrolling box.
CUT_OFF = """[...document.querySelectorAll('main td')].filter(cell => cell.checkVisibility() &&
    cell.getBoundingClientRect().right > cell.closest('.scroll').getBoundingClientRect().right + 1
).map(cell => cell.innerText)"""

HAS_REPORTS = "document.querySelector('#members').textContent.match(/ready/g).length === 3"


class Operator(Shop):
    """Has the members a, b and c. A test that stops one starts it again."""

    def __init__(self, members, page):
        super().__init__(members, page)
        self.directory = members.directory
        ports = free_ports(6)
        self.ports = dict(zip("abc", ports, strict=False))
        self.http = {name: f"127.0.0.1:{port}" for name, port in zip("abc", ports[3:], strict=True)}
        self.running = {}
        (self.directory / "token").write_text(TOKEN)
        self.config = self.directory / "tenure.toml"
        self.config.write_text(
            f'http = "{self.http["c"]}"\n'
            f'http_token_file = "{self.directory}/token"\n'
            f'journal = "sqlite://{self.directory}/journal.db"\n'
        )

    def start(self, *names):
        for name in names:
            self.running[name] = self.members.start(
                name,
                port=self.ports[name],
                seeds=list(self.ports.values()),
                app=f"{invoices.__name__}:setup",
                arguments=["--config", str(self.config), "--http", self.http[name]],
            )
        self.members.wait("three members are up", self._are_all_up, WAIT_S)

    def _are_all_up(self):
        assert all(member.running for member in self.running.values()), self.members.logs()
        try:
            views = [self.get("cluster", member=name) for name in "abc"]
        except OSError:
            return False
        statuses = [row["status"] for view in views for row in view["members"]]
        return statuses == ["up"] * 9 and all(view["converged"] for view in views)

    def name_of(self, address):
        return next(name for name, member in self.running.items() if member.address == address)

    def kill(self, name):
        self.running[name].signal(signal.SIGKILL)
        self.members.wait_end(self.running[name])

    def get(self, route, member="c", **query):
        url = f"http://{self.http[member]}/{route}?{urlencode(query)}"
        request = urllib.request.Request(url, headers={"Authorization": f"Bearer {TOKEN}"})
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with opener.open(request, timeout=WAIT_S) as response:
            return json.load(response)

    def open(self, member="c", **view):
        self.page.call("Page.navigate", url="about:blank")
        fragment = urlencode({"token": TOKEN, **view})
        self.page.call("Page.navigate", url=f"http://{self.http[member]}/#{fragment}")
        self.shows("#freshness", "Live")

    def matches(self, selector, pattern):
        def found():
            return any(re.search(pattern, text) for text in self.page.texts(selector))

        self.members.wait(f"{selector} matches {pattern}", found, WAIT_S)

    def find(self, selector, text):
        """Return an expression for the first element that has a text."""
        self.shows(selector, *text.split())
        elements = f"[...document.querySelectorAll({json.dumps(selector)})]"
        return f"{elements}.find(node => node.innerText.includes({json.dumps(text)}))"

    def follow(self, selector, text):
        self.page.evaluate(f"{self.find(selector, text)}.click()")

    def copy(self, selector):
        """Click a command with the mouse, and return what that has selected."""
        self.shows(selector)
        x, y = self.page.evaluate(
            f"""(node => {{
                node.scrollIntoView({{block: "center"}});
                const box = node.getBoundingClientRect();
                return [box.x + 20, box.y + 10];
            }})(document.querySelector({json.dumps(selector)}))"""
        )
        for kind in ("mousePressed", "mouseReleased"):
            self.page.call(
                "Input.dispatchMouseEvent", type=kind, x=x, y=y, button="left", clickCount=1
            )
        return self.page.evaluate("getSelection().toString()")

    def paste(self, line, **variables):
        """Run a line in a shell that has only `variables`, or the members' configuration file."""
        path = f"{Path(sys.executable).parent}{os.pathsep}{os.environ['PATH']}"
        variables = variables or {"TENURE_CONFIG": str(self.config)}
        environment = clean_environment() | {"PATH": path} | variables
        done = subprocess.run(
            ["bash", "-c", line],
            cwd=self.directory,
            env=environment,
            capture_output=True,
            text=True,
            timeout=WAIT_S,
        )
        assert done.returncode == 0, (line, done.stderr)
        return done.stdout

    def sees(self, picture, *expected):
        """At each width, wait for each `(selector, *words)`, and check that no cell is cut off."""
        for device, width in WIDTHS.items():
            self.page.resize(width, 800)
            for selector, *words in expected:
                self.shows(selector, *words)
            self.page.evaluate("scrollTo(0, 0)")
            self.page.screenshot(self.directory / f"dashboard-{picture}-{device}.png")
            assert self.page.evaluate("document.documentElement.scrollWidth") == width
            assert self.page.evaluate(CUT_OFF) == []
        assert self.page.texts("main img") == []
        assert self.page.evaluate("'attacked' in window") is False


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    directory = tmp_path_factory.mktemp("operator")
    with Members(directory) as members, chromium(directory) as page:
        operator = Operator(members, page)
        operator.start("a", "b", "c")
        members.wait("the jobs have started", (directory / "started").exists, WAIT_S)
        yield operator


@pytest.fixture
def operator(cluster):
    cluster.page.events.clear()
    yield cluster
    assert cluster.page.seen("Runtime.exceptionThrown") == []
    logged = [each["entry"] for each in cluster.page.seen("Log.entryAdded")]
    assert [entry for entry in logged if entry["source"] != "network"] == []


def test_a_failed_job_has_one_status_and_its_command_in_every_view(operator):
    operator.open(inspect="invoice/acme")
    operator.shows("#page .command")
    [row] = operator.get("work", type="invoice", id="acme")["items"]
    command = f"tenure work retry invoice/acme {row['item']}"
    operator.sees(
        "entity",
        ("#page tr", "job mail", "failed", MARKUP, command),
        ("#page section", "Last failure", "did not restart the actor"),
        ("#page-age", "read", "s ago"),
    )
    assert "resum" not in operator.page.texts("#page")[0]
    operator.open(work="")
    operator.sees("stored-work", ("#page tr", "invoice/acme", "failed", command))
    operator.open()
    operator.sees(
        "overview",
        ("#work tr", "invoice/acme", "failed", command),
        ("#work tr", "invoice/old", "parked", "tenure work retry invoice/old"),
        ("#members tr", "a", "up", "reachable", "ready"),
        ("#singletons tr", "scheduler", "running"),
    )


def test_pasted_commands_retry_failed_and_parked_jobs_with_any_id(operator):
    def is_done(entity_id):
        ended = operator.get("work/ended", type="invoice", id=entity_id)["items"]
        return [row["outcome"] for row in ended] == ["done"]

    (operator.directory / "fixed").touch()
    try:
        for number, entity_id in enumerate((*invoices.ODD_IDS, "older")):
            operator.page.resize(list(WIDTHS.values())[number % 2], 800)
            operator.open(inspect=f"invoice/{entity_id}")
            operator.paste(operator.copy("#page .command"))
            operator.members.wait("the job is done", partial(is_done, entity_id), WAIT_S)
    finally:
        (operator.directory / "fixed").unlink()
    assert not (operator.directory / "ran").exists()
    operator.open(inspect=f"invoice/{MARKUP}")
    operator.shows("#page section", "Finished jobs", "send done")


def test_the_page_names_the_variables_with_which_a_command_finds_the_cluster(operator):
    operator.open(inspect="invoice/acme")
    address = operator.http["c"]
    operator.shows(
        "#page p", "TENURE_CONFIG", f"TENURE_HTTP to {address}", "TENURE_HTTP_TOKEN_FILE"
    )
    listed = operator.paste("tenure work list", TENURE_HTTP=address, TENURE_HTTP_TOKEN_FILE="token")
    assert "invoice/acme" in listed


def test_the_commands_in_the_footer_show_the_text_of_an_exception(operator):
    operator.open()
    inspect, listing = operator.page.texts("#footer code")
    assert "the mail server has refused" in operator.paste(f"{inspect} invoice/acme")
    assert "the mail server has refused" in operator.paste(f"{listing} invoice")
    assert any("the mail server has refused" in each.log() for each in operator.members.members)


def test_the_search_ignores_a_pasted_space_unless_the_id_has_it(operator):
    def search(text):
        operator.page.evaluate(f"document.querySelector('#search input').value={json.dumps(text)}")
        operator.page.evaluate("document.querySelector('#search').requestSubmit()")

    operator.open()
    for width in WIDTHS.values():
        operator.page.resize(width, 800)
        for text, found in (
            ("invoice/acme ", "invoice/acme"),
            ("\xa0globex\t", "invoice/globex"),
            (invoices.ODD_IDS[0], "invoice/it's"),
        ):
            search(text)
            operator.shows("#page .title", found)
            operator.shows("#page dl", "Status")
    search("invoice/nothing ")
    operator.sees("search", ("#page", "Search for invoice/nothing", "No running, stored or failed"))


def test_finished_jobs_are_listed_in_pages_for_an_entity_and_a_type(operator):
    newest = operator.get("work/ended", type="invoice", id="globex")
    ended = datetime.fromtimestamp(newest["items"][0]["ended_at"], UTC)
    reach = newest["reach"].replace("`", "")
    operator.open(inspect="invoice/globex")
    operator.sees(
        "entity-finished",
        ("#page tr", "nightly", "done", f"{ended:%Y-%m-%d %H:%M:%S} UTC", " ago"),
        ("#page section", "Finished jobs", reach),
    )
    operator.follow("#page a", "List all")
    operator.shows("#page .title", "invoice/globex finished jobs")
    rows = len(operator.page.texts("#page tbody tr"))
    operator.follow("#page a", "Earlier")
    operator.sees("entity-finished-earlier", ("#page nav", "Latest"), ("#page", reach))
    assert rows + len(operator.page.texts("#page tbody tr")) == invoices.NIGHTS
    assert operator.page.texts("#page .pages a") == ["Latest"]

    operator.open(type="invoice")
    operator.follow("#page a", "Finished jobs")
    operator.sees("type-finished", ("#page tr", "invoice/globex", "done"), ("#page", reach))
    operator.follow("#page a", "Earlier")
    operator.sees("type-finished-earlier", ("#page tr", "invoice/acme", "send", "failed", MARKUP))


def test_an_entitys_page_has_no_finished_job_of_the_previous_page(operator):
    operator.open(inspect="invoice/globex")
    operator.shows("#page tr", "nightly", "done")
    operator.page.evaluate("location.hash = 'inspect=invoice/acme'")
    assert "nightly" not in operator.shows("#page", "invoice/acme", "Finished jobs")


def test_panels_follow_a_paused_host_and_many_failures_and_show_their_age(operator):
    singletons = operator.get("dashboard/state")["singletons"]
    host = operator.name_of(next(row["host"] for row in singletons if row["name"] == "scheduler"))
    others = sorted(set("abc") - {host})
    operator.open(others[0])
    operator.shows("#singletons tr", f"scheduler running {host}")
    row = operator.find("#singletons tr", "scheduler")
    operator.page.evaluate(f"getSelection().selectAllChildren({row}.querySelector('.member'))")
    operator.matches("#work-age", r"read ([3-9]|\d\d+) s ago")
    assert operator.page.evaluate("getSelection().toString()").strip() == host

    operator.running[host].signal(signal.SIGSTOP)
    operator.shows("#notices", f"{host} was lost", "was downed")
    operator.kill(host)
    (operator.directory / "orders").touch()
    operator.start(host)
    operator.matches("#singletons tr", rf"scheduler\s+running\s+[{''.join(others)}]\s")

    failed = invoices.ORDERS + operator.get("work", type="invoice", status="failed")["count"]
    operator.sees("many-failed", ("#work .legend", f"{failed} failed", "items need attention"))

    # A search that is really this old would take two minutes.
    operator.page.evaluate(
        """{ const json = Response.prototype.json;
        Response.prototype.json = async function () {
            const body = await json.call(this);
            if (body.work_list) body.work_list.age_s += 120;
            return body;
        } }"""
    )
    operator.sees("old-list", ("#work-age .warn", "read 2 min ago"))
    operator.follow("#work a", "list all")
    operator.shows("#page p", "tenure work retry order --status failed --all")


@pytest.mark.linux("the kernel must prove a crash")
def test_the_dashboard_of_a_killed_leader_names_the_others_and_then_its_loss(operator):
    def has_failed_to_inspect():
        operator.page.evaluate("0")  # receives the events
        logged = (each["entry"] for each in operator.page.seen("Log.entryAdded"))
        return any("entities/inspect" in entry.get("url", "") for entry in logged)

    leader = operator.name_of(operator.get("cluster")["leader"])
    others = [operator.http[name] for name in "abc" if name != leader]
    operator.open(leader, inspect="invoice/acme")
    operator.shows("#page .command")
    operator.members.wait("all have reported", lambda: operator.page.evaluate(HAS_REPORTS), WAIT_S)
    operator.kill(leader)
    banner = ("#stale", "out of date", "does not reply", *others)
    operator.sees("dead-member", banner, ("#freshness", "Stale"), ("#page-age", "read"))
    operator.members.wait("the page's own request fails", has_failed_to_inspect, WAIT_S)
    assert "Needs attention" in operator.page.texts("#page")[0]
    links = operator.page.evaluate("[...document.querySelectorAll('#stale a')].map(a => a.href)")
    assert links == [f"http://{address}/#inspect=invoice%2Facme" for address in others]
    operator.page.evaluate("location.hash = 'inspect=invoice/globex'")
    operator.sees("dead-member-new-page", banner, ("#page", "does not reply"))

    operator.start(leader)
    operator.follow("#page a", "Overview")
    operator.sees(
        "restarted",
        ("#notices p", f"{leader} was lost", "its process ended", "A new process is up"),
        ("#summary", "3 of 3"),
        ("#freshness", "Live"),
    )
