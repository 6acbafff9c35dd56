"""The dashboard's names and search on a real member. Node.js runs the scripts, so CI can too."""

import re

import pytest

from bench.harness.ports import free_port
from bench.harness.processes import Members
from tests.processes import slow_wallets
from tests.support.dashboard import WAIT_S, get, text_page

pytestmark = [pytest.mark.core, pytest.mark.nodejs]


@pytest.fixture(scope="module")
def page(tmp_path_factory):
    folder = tmp_path_factory.mktemp("dashboard")
    flags = ["--journal", f"sqlite://{folder}/journal.db"]
    app = f"{slow_wallets.__name__}:setup"
    with Members(folder) as members:
        member = members.start("a", port=free_port(), app=app, http=True, arguments=flags)
        members.wait("the member serves", lambda: get(member, "/"), WAIT_S)
        with text_page(members, member) as page:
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
