"""Concurrent runs never get the same port, even before they bind it."""

from __future__ import annotations

import socket
import subprocess
import sys
from pathlib import Path

import pytest

from bench.harness import ports
from bench.harness.processes import ROOT

TAKER = "from bench.harness.ports import free_ports\nfor _ in range(100): print(*free_ports(2))"


def test_processes_at_once_get_different_ports() -> None:
    takers = [
        subprocess.Popen([sys.executable, "-c", TAKER], cwd=ROOT, stdout=subprocess.PIPE)
        for _ in range(4)
    ]
    given = [port for taker in takers for port in taker.communicate(timeout=60)[0].split()]
    assert len(set(given)) == len(given) == 800


@pytest.fixture
def four(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> range:
    """Limit the allocator to four ports and a private counter."""
    row = ports.ports_in_a_row(4)
    monkeypatch.setattr(ports, "PORTS", row)
    monkeypatch.setattr(ports, "COUNTER", tmp_path / "counter")
    return row


def test_a_port_is_reused_only_after_all_others(four: range) -> None:
    given = [ports.free_port() for _ in range(8)]
    assert sorted(given[:4]) == list(four)
    assert given[4:] == given[:4]


def test_consecutive_ports_skip_a_bound_port(four: range) -> None:
    with socket.create_server(("127.0.0.1", four[1])):
        assert ports.ports_in_a_row(2) == four[2:]
        with pytest.raises(OSError, match="no 3 consecutive ports are free"):
            ports.ports_in_a_row(3)
