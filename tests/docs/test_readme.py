"""The README's leader and its three uses work when their commands are pasted."""

import os
import re
import signal
from itertools import groupby

import pytest

from bench.harness.ports import ports_in_a_row
from node.testkit import World
from node.testkit.campaigns.failover import FAULTS
from tests.docs.pages import block, load, markers, page
from tests.docs.terminal import ACCEPT_SIGTERM, in_foreground, on_free_ports, paste
from tests.support.waiting import PATIENCE_S, block_until

PAGE = "README.md"
# On a busy machine, the simulation could reach its default time limit before the first round ends.
PATIENT = 'tenure() { command tenure "$@" --timeout-s 150; }\n'

pytestmark = [pytest.mark.core, pytest.mark.linux("the kernel must prove a crash")]


class EmbeddedError(Exception):
    """Carries the service's settings out of its lifespan, so that a world can use them."""


def first_command():
    *_, command = block(PAGE, "first").rstrip().partition("pip install path/to/tenure\n")
    return f"{command} --port {ports_in_a_row(3)[0]}"


def has_joined(directory):
    histories = [path.read_text() for path in directory.glob("history.?")]
    return sum(each.count('"member_up"') >= 3 for each in histories) == 3


def test_every_use_is_covered():
    """The unmarked block and `install` install packages, which these tests already have."""
    assert markers(PAGE, "sh") == ["first", "", "install", "launch", "embed", "measure"]


def test_the_first_command_has_no_flag_for_safety():
    command = block(PAGE, "first").splitlines()[-1]
    assert command == "tenure --app poller --processes 3 --store sqlite:leases.db"


def test_the_page_is_short():
    assert len(page(PAGE).split()) <= 1200


def test_no_command_has_a_comment():
    """An interactive zsh takes a comment for arguments, or for a command."""
    scripts = re.findall(r"(?s)```sh\n(.*?)```", page(PAGE))
    assert scripts
    assert [script for script in scripts if "#" in script] == []


@pytest.mark.parametrize(
    ("marker", "module"), [("leader", "first_leader"), ("actor", "tally"), ("service", "service")]
)
def test_the_commands_run_the_code_that_is_shown(marker, module):
    assert page(f"examples/{module}.py").partition("\n\n")[2] == block(PAGE, marker)


def test_the_leader_is_installed_as_in_the_tutorial():
    """`tests/style/test_wheel.py` installs the package."""
    shown = block(PAGE, "first").replace(" && ", "\n")
    assert shown.startswith(block("docs/getting-started.md", "install"))


@pytest.mark.slow
def test_another_process_polls_after_a_kill_without_waiting_for_the_lease(tmp_path):
    def output():
        return (tmp_path / "terminal.log").read_text()

    def pollers():
        return [int(pid) for pid in re.findall(r"polling in process (\d+)\n", output())]

    (tmp_path / "poller.py").write_text(block(PAGE, "leader"))
    # The lease outlasts the test, so only its release can explain a successor.
    command = f"{first_command()} --history history --lease-ttl-s 600 2>&1"
    with in_foreground(command, tmp_path) as supervisor:
        block_until(lambda: has_joined(tmp_path) and len(pollers()) >= 2, "a leader among three")
        first = pollers()[0]
        assert set(pollers()) == {first}
        os.kill(first, signal.SIGKILL)
        block_until(lambda: len(pollers()) - pollers().count(first) >= 2, "a successor polls")
        assert len(set(pollers())) == 2
        assert pollers() == sorted(pollers(), key=lambda pid: pid != first)
        block_until(lambda: output().count(": bound ") == 4, "the killed member's restart")
        supervisor.send_signal(signal.SIGINT)
        assert supervisor.wait(PATIENCE_S) == 0


@pytest.mark.slow
def test_a_leader_that_blocks_polls_in_one_process_at_a_time(tmp_path):
    def output():
        return (tmp_path / "terminal.log").read_text()

    def turns():
        return [pid for pid, _ in groupby(re.findall(r"polling in process (\d+)\n", output()))]

    program = block(PAGE, "leader").replace("await asyncio.sleep(1)", "time.sleep(0.1)")
    (tmp_path / "poller.py").write_text(f"import time\n{program}")
    with in_foreground(f"{first_command()} --lease-ttl-s 6 2>&1", tmp_path):
        block_until(lambda: len(turns()) >= 2, "a successor")
        block_until(lambda: len(turns()) >= 3, "the successor's successor")
    assert len(set(turns())) == len(turns())
    assert "time.sleep(0.1)" in output()
    assert re.search(r"member exited .*starts_again=True cause=.*self-fencing", output())


@pytest.mark.slow
def test_three_members_keep_the_count_through_a_kill(tmp_path):
    commands = block(PAGE, "launch")
    output = paste(on_free_ports(commands), tmp_path)
    assert re.findall(r"(?m)^\d+$", output) == [*"123"]
    assert "The votes print 1, 2 and 3" in page(PAGE)
    assert len(re.findall(r"(?m)^127\.0\.0\.1:\d+ ", output)) == 3, output


@pytest.mark.slow
def test_the_embedded_scheduler_continues_in_the_other_replica(tmp_path):
    output = paste(ACCEPT_SIGTERM + on_free_ports(block(PAGE, "embed")) + "echo $a $b", tmp_path)
    first, second = output.splitlines()[-1].split()
    assert re.findall(r"in process (\d+)", output) == [first, first, second, second]
    ticks = [int(count) for count in re.findall(r"(\d+) ticks", output)]
    assert ticks == sorted(ticks)
    assert ticks[-1] > ticks[1]
    assert "Application shutdown complete" in (tmp_path / "b.log").read_text()


@pytest.mark.dev_extra
def test_the_embedded_scheduler_ticks_only_while_it_holds_its_lease(expect_warning):
    def embed(settings, *, setup):
        raise EmbeddedError(settings)

    def ticks():
        return int(world.run(scheduler.status()).split()[0])

    expect_warning("lease")
    service = load(PAGE, "service")
    service.embed = embed
    with World(1) as world, pytest.raises(EmbeddedError) as embedded:
        world.run(service.lifespan(service.app).__aenter__())
    (settings,) = embedded.value.args
    with World(1, "a", settings=settings, setup=[service.Scheduler]) as world:
        scheduler = world.until_all_up().system("a").singleton(service.Scheduler)
        before = ticks()
        world.lease_store.down = True
        world.run_for(s=4 * settings.lease_ttl_s)
        world.lease_store.heal()
        after = ticks()
        # The missed ticks become one.
        assert after - before <= settings.lease_ttl_s + 1
        world.run_for(s=3)
        assert ticks() > after


@pytest.mark.slow
def test_both_measurements_report_a_gap_at_each_level(tmp_path):
    output = paste(PATIENT + block(PAGE, "measure"), tmp_path)
    assert re.search(r"(?m)^crash( \| gap [\d.]+ s; no overlap){3}$", output), output
    levels = re.findall(r"(none|downing|downing\+lease) +[\d.]+ s +[\d.]+ s", output)
    assert levels == ["none", "downing", "downing+lease"] * len(FAULTS), output
