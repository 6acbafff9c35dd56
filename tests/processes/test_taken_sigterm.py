"""A member warns if a library takes its SIGTERM, and only then."""

import signal

import pytest

from bench.harness.ports import free_port
from bench.harness.processes import Members
from node.cli.signals import TAKEN_AFTER_S
from tests.docs.pages import section

pytestmark = [pytest.mark.core, pytest.mark.slow]

WARNING = "a handler of the application has taken SIGTERM"


def terminated(members, app):
    member = members.start("a", port=free_port(), app=f"tests.processes.signal_apps:{app}")
    members.wait("the member is up", member.up_members)
    member.signal(signal.SIGTERM)
    return member


@pytest.mark.parametrize(
    ("loop", "app"), [("uvloop", "takes_with_the_loop"), ("asyncio", "takes_with_signal")]
)
def test_a_taken_signal_gets_a_warning_and_stays_taken(tmp_path, loop, app):
    with Members(tmp_path, loop=loop) as members:
        member = terminated(members, app)
        members.wait("the warning", lambda: WARNING in member.log())
        assert "system.leave()" in member.log()
        assert member.running
        assert not member.seen("leaving")
    text = section("docs/production.md", "Libraries that handle SIGTERM")
    assert WARNING in text
    assert f"{TAKEN_AFTER_S:g} s" in text


@pytest.mark.parametrize("app", ["passes_on", "leaves"])
def test_a_handler_that_ends_the_member_gets_no_warning(members, app):
    member = terminated(members, app)
    assert members.wait_end(member) == 0
    assert WARNING not in member.log()
