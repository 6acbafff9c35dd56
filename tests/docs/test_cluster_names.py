"""The errors that two applications with one name cause tell the user about `--cluster-name`."""

import pytest
import zmq

from node import Settings
from node.network.transport.dial_faults import broken_off, handshake_fault
from node.testkit import World


@pytest.mark.parametrize(("key", "fingerprints"), [(b"", ""), (b"own", ""), (b"own", "1a2b")])
def test_each_error_about_keys_names_the_cluster_name(key, fingerprints):
    peer = ("127.0.0.1:25520", key, fingerprints)
    mismatch = (zmq.EVENT_HANDSHAKE_FAILED_PROTOCOL, zmq.PROTOCOL_ERROR_ZMTP_MECHANISM_MISMATCH)
    assert "--cluster-name" in handshake_fault(zmq.EVENT_HANDSHAKE_FAILED_AUTH, 0, *peer)
    assert "--cluster-name" in handshake_fault(*mismatch, *peer)
    assert "--cluster-name" in broken_off(*peer)


def test_a_member_that_cannot_join_the_recorded_cluster_names_the_cluster_name(
    caplog, expect_warning
):
    expect_warning("bootstrap is blocked")
    settings = Settings(store="sqlite:leases.db")
    with World(1, "a b", settings=settings, absent="b") as world:
        world.until_all_up()
        world.partition("a | b")
        world.start("b")
        world.run_for(s=25)
    *_, record = (each for each in caplog.records if each.message == "bootstrap is blocked")
    assert "--cluster-name" in record.explain
    assert record.fix.index("--cluster-name") < record.fix.index("tenure bootstrap")
