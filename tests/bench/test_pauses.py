"""The fault benchmarks tell a step that a pause has interrupted from an open gate."""

import signal

import pytest

from bench.harness.cluster import Cluster, LoopbackNetwork
from bench.harness.ports import free_ports

FLAGS = ["--protection=downing", "--preset=local", "--contact-s=2", "--down-after-s=3"]
FLAGS += ["--no-self-fencing"]  # It would end the resumed host before the interrupted step goes on.

pytestmark = [pytest.mark.slow, pytest.mark.linux("the benchmarks read /proc")]


@pytest.mark.parametrize(("app", "is_open"), [("setup", False), ("with_open_gate", True)])
def test_a_host_is_frozen_behind_the_gate(tmp_path, monkeypatch, app, is_open):
    monkeypatch.setattr("bench.harness.cluster.APP", f"tests.bench.frozen_app:{app}")
    with Cluster(tmp_path, LoopbackNetwork(free_ports(3)), FLAGS) as cluster:
        cluster.start()
        old, steps = cluster.settle(), cluster.steps
        life = cluster.life_of(old)
        at_s = cluster.signal(life, signal.SIGHUP)
        cluster.wait("another instance runs", lambda: steps.first_of_another(old, at_s), 90)
        cluster.signal(life, signal.SIGCONT)
        cluster.wait("the old host exits", lambda: life.ended_at_s, 90)
        steps.read()
        if is_open:
            assert steps.overlap_s(at_s) > 0
        else:
            assert steps.overlap_s(at_s) == 0
            assert steps.overrun_s(at_s) > 0
