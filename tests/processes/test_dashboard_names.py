"""The dashboard's names and search on a real member. Node.js runs the scripts, so CI can too."""

import json
import re
import subprocess
from pathlib import Path

import pytest

from bench.harness import programs
from bench.harness.ports import free_port
from bench.harness.processes import Members
from tests.processes import slow_wallets
from tests.support.dashboard import WAIT_S, get

pytestmark = [pytest.mark.core, pytest.mark.nodejs]

SCRIPT = Path(__file__).with_name("dashboard_text.mjs")


class Page:
    def __init__(self, members, member, process):
        self.members = members
        self.member = member
        self.process = process

    def panels(self, *, search=None):
        """Submit the search, if any, and return the text of each panel by its id."""
        print(json.dumps({"search": search}), file=self.process.stdin, flush=True)
        return json.loads(self.process.stdout.readline())

    def shows(self, panel, text):
        try:
            self.members.wait(f"{panel} shows {text}", lambda: text in self.panels()[panel], WAIT_S)
        except AssertionError as error:
            error.add_note(json.dumps(self.panels(), indent=2))
            raise

    def search(self, text):
        self.panels(search=text)
        self.shows("page", "Overview")
        return self.panels()["page"]


@pytest.fixture(scope="module")
def page(tmp_path_factory):
    folder = tmp_path_factory.mktemp("dashboard")
    flags = ["--journal", f"sqlite://{folder}/journal.db"]
    app = f"{slow_wallets.__name__}:setup"
    with Members(folder) as members:
        member = members.start("a", port=free_port(), app=app, http=True, arguments=flags)
        members.wait("the member serves", lambda: get(member, "/"), WAIT_S)
        with subprocess.Popen(
            [programs.find("node"), "--experimental-vm-modules", SCRIPT, f"http://{member.http}/"],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            encoding="utf-8",
        ) as process:
            page = Page(members, member, process)
            page.shows("blocks", "pay")
            page.shows("methods", "wallets")
            yield page


def test_the_overview_has_the_names_of_the_application(page):
    assert not re.search(r"_tenure|pipe_to|_Advance|table\.", " ".join(page.panels().values()))
    page.shows("blocks", "slow-wallet.pay")
    page.shows("blocks", "slow-wallet.order")
    page.shows("methods", "table wallets update")
    for panel in ("busiest", "projections", "singletons"):
        page.shows(panel, "table wallets")
    assert b"Purse._tenure_on_pay (pipe_to_self)" in get(page.member, "/dashboard/state")[1]
    assert b'method="_Advance"' in get(page.member, "/metrics")[1]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("slow-wallet", "slow-wallet All entities"),
        (" Slow-Wallet/", "slow-wallet All entities"),
        ("table wallets", "table wallets Status"),
        ("projection.table.wallets", "table wallets Status"),
        ("WALLET", "contain it: slow-wallet entity type table wallets"),
        ("ann", "slow-wallet/ann Status"),
        ("slow-wallet/ann", "slow-wallet/ann Status"),
        ("sharding", "No type has this name"),
        (".*", "No type has this name"),
    ],
)
def test_the_search_finds_types_tables_and_entities(page, text, expected):
    assert expected in page.search(text)
