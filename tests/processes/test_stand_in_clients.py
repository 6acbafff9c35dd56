"""Real clients reach a stand-in. No successor can start within the test, so none replies."""

import signal
import subprocess
import sys

import pytest

from bench.demo import stand_ins as app
from bench.harness.processes import WAIT_S, Members, clean_environment
from node import BlockingClient
from tests.compat import release
from tests.support.browser import chromium
from tests.support.dashboard import Shop, get

pytestmark = pytest.mark.slow

NO_SUCCESSOR = ("--hand-over-timeout-s", "600")
OLD_CLIENT = """
import sys
import node

@node.message("demo.deposit", idempotency_key="key")
class Deposit(node.Ask[tuple[int, str]]):
    key: str

assert node.__file__.startswith(sys.argv[2])
with node.BlockingClient(seeds=[sys.argv[1]]) as client:
    print(client.singleton("account").ask(Deposit(sys.argv[2]), 60)[0])
"""


def test_a_client_whose_only_member_is_frozen_gets_its_reply_and_the_host_catches_up(tmp_path):
    with Members(tmp_path) as members:
        host = app.start(members, NO_SUCCESSOR)
        with BlockingClient(seeds=[host.address]) as client:
            account = client.singleton(app.ACCOUNT)
            first = account.ask(app.Deposit("1"), WAIT_S)
            app.freeze(members, host)
            second = account.ask(app.Deposit("2"), WAIT_S)
            assert (first[0], second[0]) == (1, 2)
            assert account.ask(app.Deposit("1"), WAIT_S) == first
            assert members.host_now(app.ACCOUNT) is host
            host.signal(signal.SIGCONT)
            balances = []

            def host_replies():
                balance, name = account.ask(app.Deposit(f"later-{len(balances)}"), WAIT_S)
                balances.append(balance)
                return name == host.name

            members.wait("the host replies", host_replies)
            assert balances == list(range(3, 3 + len(balances)))


def test_a_client_of_the_latest_release_reaches_a_stand_in(tmp_path):
    source = release.extract(tmp_path / "old", release.LATEST)
    environment = clean_environment() | release.environment(source)
    with Members(tmp_path) as members:
        host = app.start(members, NO_SUCCESSOR)
        gateway = next(each for each in members.members if each is not host)
        app.freeze(members, host)
        command = [sys.executable, "-c", OLD_CLIENT, gateway.address, str(source)]
        assert int(subprocess.check_output(command, env=environment, cwd=source, timeout=120)) == 1


@pytest.mark.chromium
def test_the_dashboards_timeline_shows_a_stand_in(tmp_path):
    with Members(tmp_path) as members, chromium(tmp_path) as page:
        host = app.start(members, NO_SUCCESSOR, http=True)
        server = next(each for each in members.members if each is not host)
        members.wait("the member serves", lambda: get(server, "/"))
        with BlockingClient(seeds=[server.address]) as client:
            client.singleton(app.ACCOUNT).ask(app.Deposit("1"), WAIT_S)
            app.freeze(members, host)
            _, name = client.singleton(app.ACCOUNT).ask(app.Deposit("2"), WAIT_S)
        page.call("Page.navigate", url=f"http://{server.http}/")
        words = ("account", "stand-in", f"{name} answered while {host.name} was silent")
        Shop(members, page).shows("#failovers li", *words)
