"""At level none, a one-way link failure between members is reported, removes no member, and heals.

As root, each member runs in its own network namespace and packets are dropped. Otherwise the
members talk through proxies that hold back one direction, which is a milder fault.
"""

from __future__ import annotations

import json
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any, Protocol

import pytest

from bench.harness.namespaces import Hosts
from bench.harness.ports import free_ports
from bench.harness.processes import Members, Process, spawn
from bench.harness.proxies import OneWayProxies
from tests.conftest import loop_name

NAMES = ("a", "b", "c")
A, B = 0, 1
PORT = 25520
TIMEOUT_S = 60.0


class Network(Protocol):
    """A network that can fail in one direction."""

    def cut(self, source: int, target: int) -> None:
        """Stop the traffic from `source` to `target`."""

    def heal(self, source: int, target: int) -> None:
        """Restore it."""


class Three:
    """The members and their network."""

    def __init__(self, directory: Path, members: Members, network: Network) -> None:
        self.network = network
        self.started: list[Process] = []
        self._directory = directory
        self._wait = members.wait

    def start(self, command: list[str]) -> None:
        """Start the next member."""
        name = NAMES[len(self.started)]
        log = self._directory / f"{name}.log"
        process = spawn(command, log, MEMBER=name, DIRECTORY=str(self._directory))
        self.started.append(Process(name, process, log))

    def states(self) -> list[dict[str, Any]]:
        """Return each member's `/cluster` state."""
        files = [self._directory / f"{name}.state" for name in NAMES]
        return [json.loads(file.read_text()) for file in files if file.exists()]

    def wait(self, what: str, fact: Any) -> None:
        """Wait for `fact`. On failure, add the members' states to the error."""

        def seen() -> bool:
            ended = [one.log() for one in self.started if not one.running]
            assert not ended, ended
            return bool(fact())

        try:
            self._wait(what, seen, TIMEOUT_S)
        except AssertionError as error:
            error.add_note(json.dumps(self.states(), indent=1))
            raise

    def are_healthy(self) -> bool:
        """Return whether every member sees three healthy members and no failing link."""
        states = self.states()
        return len(states) == len(NAMES) and all(
            len(state["members"]) == len(NAMES)
            and all(
                one["status"] == "up" and one["reachable"] and not one["suspect"]
                for one in state["members"]
            )
            and not state["links"]
            for state in states
        )

    def close(self) -> None:
        for one in self.started:
            one.process.kill()
        for one in self.started:
            one.process.wait()


def _on_hosts(directory: Path) -> Iterator[Three]:
    with Hosts(len(NAMES)) as hosts, Members(directory) as members:
        three = Three(directory, members, hosts)
        try:
            for number, address in enumerate(hosts.addresses):
                own = ["-m", "node", "--host", address, "--port", str(PORT), "--insecure"]
                more = ["--seed", f"{hosts.addresses[0]}:{PORT}", "--loop", loop_name()]
                app = ["--app", "tests.processes.cut_member:setup", "--protection", "none"]
                three.start([*hosts.prefix(number), sys.executable, *own, *more, *app])
            yield three
        finally:
            three.close()


def _behind_proxies(directory: Path) -> Iterator[Three]:
    with Members(directory) as members:
        free = free_ports(2 * len(NAMES))
        ports = [free[2 * number : 2 * number + 2] for number in range(len(NAMES))]
        with OneWayProxies(ports) as proxies:
            three = Three(directory, members, proxies)
            try:
                for number, own in enumerate(ports):
                    proxy_ports = {
                        port: proxies.way(number, other)
                        for other, theirs in enumerate(ports)
                        for port in theirs
                        if other != number
                    }
                    member = [sys.executable, "-m", "tests.processes.cut_member", loop_name()]
                    three.start(
                        [*member, *map(str, own), str(ports[A][0]), json.dumps(proxy_ports)]
                    )
                yield three
            finally:
                three.close()


KINDS = {"namespaces": _on_hosts, "proxies": _behind_proxies}


@pytest.fixture(params=[pytest.param("namespaces", marks=pytest.mark.namespaces), "proxies"])
def three(request: pytest.FixtureRequest, tmp_path: Path) -> Iterator[Three]:
    """Three members, in each kind of network."""
    yield from KINDS[request.param](tmp_path)


@pytest.mark.slow
def test_one_way_link_failure_is_reported_removes_no_member_and_heals(three: Three) -> None:
    """I-86: traffic from A to B is lost, and C reaches both."""
    three.wait("three are up", three.are_healthy)
    three.network.cut(A, B)

    def shown() -> list[Any]:
        return [link for state in three.states() for link in state["links"]]

    three.wait("the failing link is shown", shown)
    states = three.states()
    a_and_b = {states[A]["self"]["address"], states[B]["self"]["address"]}
    for link in (link for state in states for link in state["links"]):
        assert {link["observer"], link["subject"]} == a_and_b
    for state in states:
        assert [one["status"] for one in state["members"]] == ["up"] * len(NAMES)
    three.network.heal(A, B)
    three.wait("all members are healthy again", three.are_healthy)
    assert all(one.running for one in three.started)
