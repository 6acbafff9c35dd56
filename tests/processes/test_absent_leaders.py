"""What real members show while a leader does no work. Screenshots are left in `tmp_path`."""

import contextlib
import signal

import pytest

from bench.harness.processes import Members
from node.cli.entry import main
from node.management.checklist.report import CHECKS
from tests.processes import absent_leaders
from tests.support.browser import chromium
from tests.support.dashboard import WAIT_S, Shop, get, text_page

pytestmark = [pytest.mark.slow, pytest.mark.linux("the kernel must prove a crash")]


@pytest.mark.parametrize(
    "has_browser",
    [
        pytest.param(False, marks=[pytest.mark.core, pytest.mark.nodejs], id="text"),
        pytest.param(True, marks=pytest.mark.chromium, id="browser"),
    ],
)
def test_a_hanging_start_a_failing_task_a_kill_and_a_pause_are_shown(tmp_path, capsys, has_browser):
    def screenshot(name):
        if has_browser:
            shop.page.screenshot(tmp_path / f"{name}.png")

    with Members(tmp_path) as members, contextlib.ExitStack() as stack:
        shop, app = Shop(members, None), f"{absent_leaders.__name__}:setup"
        # The lease outlasts the test, so the failover of `scheduler` stays unfinished.
        first, second, server = (shop.start(f"shop-{n}", app=app, ttl_s=600) for n in (1, 2, 3))
        members.wait("the member serves", lambda: get(server, "/"), WAIT_S)
        if has_browser:
            shop.page = stack.enter_context(chromium(tmp_path))
            shop.page.resize(1280, 800)
            shop.page.call("Page.navigate", url=f"http://{server.http}/")
        else:
            shop.page = stack.enter_context(text_page(members, server))
        shop.shows("#members", "shop-3", "manages membership")
        shop.shows("#notices", f"its start on {first.address} has not finished")
        shop.shows("#notices", f"the singleton poller keeps failing on {first.address}")
        shop.shows("#singletons", "importer starting shop-1 absent for", "scheduler running")
        shop.shows("#singletons", "poller failing shop-1")
        shop.shows("#summary", "3 of 3", "1 of 3")
        screenshot("hanging-start")
        assert main(["status", "--http", server.http]) == 0
        assert "problem: the singleton importer has not run for" in capsys.readouterr().out
        others = [f"--ignore={name}" for name in CHECKS if name != "readiness"]
        assert main(["check", "--http", server.http, *others]) == 0
        [line] = [each for each in capsys.readouterr().out.splitlines() if " readiness " in each]
        assert line.startswith("warning")
        assert "the singleton poller keeps failing" in line

        first.signal(signal.SIGKILL)
        shop.shows("#summary", "2 of 3 1 lost")
        shop.shows(
            "#notices",
            "shop-1 was lost",
            "its process ended",
            "scheduler has had no running instance for at least",
            "shop-2 waits for the lease, which is held by the lost member shop-1 and expires in",
            "It is starting on shop-2",
        )
        screenshot("killed")

        second.signal(signal.SIGSTOP)
        shop.shows("#notices", "poller has no known instance. shop-2 has not answered for")
        screenshot("paused")
