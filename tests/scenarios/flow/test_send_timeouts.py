"""The error of a `send` that timed out tells a missing host from a slow recipient."""

import pytest

from node import SendTimeoutError
from tests.scenarios.flow.jobs import KINDS, Job, Jobs, Producer, outcome

SMALL = {"send_window_bytes": 64 * 1024}


def timeout_text(world, node, ref):
    Producer(world, node, ref, 10**5, wait_s=100.0)
    world.run_for(s=1)
    error = world.run(outcome(ref.send(Job(-1), timeout_s=1)), node=node)
    assert isinstance(error, SendTimeoutError)
    return str(error)


@pytest.mark.parametrize("kind", KINDS)
def test_recipient_without_a_host_is_explained(kind):
    with Jobs("a", role="absent", settings=SMALL) as world:
        ref = world.one["a"] if kind == "singleton" else world.many["a"]["x"]
        text = timeout_text(world, "a", ref)
        assert f"to {kind} " in text
        assert "no host is known: " in text
        assert "send less" not in text


@pytest.mark.parametrize("node", ["a", "b"])
@pytest.mark.parametrize("kind", KINDS)
def test_slow_recipient_is_named_without_the_address_of_its_sender(kind, node):
    with Jobs("a b", settings=SMALL) as world:
        text = timeout_text(world, node, world.target(kind)[1](node))
        assert f"to {kind} " in text
        assert "send less" in text
        assert world[node].address not in text
