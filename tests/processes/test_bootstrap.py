"""A restarted member with a state directory, among real processes on one host."""

import signal

import pytest

from bench.harness.ports import free_ports
from node.cli.entry import main

pytestmark = pytest.mark.slow


def start(members, name, port, seeds, state):
    arguments = ["--protection", "downing", "--state-dir", str(members.directory / state)]
    return members.start(name, port=port, seeds=seeds, http=True, arguments=arguments)


def stop(members, member, number):
    members.end(member, number)
    members.wait_end(member)


@pytest.mark.linux("the kernel must prove a crash")
@pytest.mark.parametrize("is_shared", [False, True])
def test_seed_does_not_bootstrap_beside_the_successors_of_its_peers(members, is_shared, capsys):
    ports = dict(zip("abc", free_ports(3), strict=True))

    def launch(name, seed):
        state = "state" if is_shared else f"state-{name[0]}"
        return start(members, name, ports[name[0]], [ports[seed]], state)

    a, b = launch("a", "a"), launch("b", "a")
    members.wait_all_up([a, b])
    stop(members, a, signal.SIGTERM)
    c = launch("c", "b")
    members.wait_all_up([b, c])
    stop(members, b, signal.SIGTERM)
    again = launch("a-again", "a")
    if is_shared:  # b's state file leads it to c
        members.wait_all_up([again, c])
        assert not again.seen("founded")
        assert main(["bootstrap", "--http", again.http]) == 1
        assert "already belongs" in capsys.readouterr().err
        return
    members.wait("a warning", lambda: again.seen("bootstrap_blocked"))
    assert not again.seen("founded")
    assert f"tenure bootstrap --http {again.http}" in again.log()
    stop(members, c, signal.SIGKILL)
    assert main(["bootstrap", "--http", again.http]) == 0
    assert members.host_of("counter") is again


@pytest.mark.linux("the kernel must prove a crash")
def test_seed_alone_restarts_a_stopped_cluster_that_shares_its_directory(members):
    first, second = free_ports(2)
    both = [start(members, f"m{port}", port, [first], "state") for port in (first, second)]
    members.wait_all_up(both)
    for member in both:
        members.end(member, signal.SIGSTOP)
    for member in both:
        stop(members, member, signal.SIGKILL)
    again = start(members, "again", first, [first], "state")
    assert members.host_of("counter") is again
