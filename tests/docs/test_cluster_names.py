"""A user who puts two applications on one store is told about `--cluster-name`."""

import re

import pytest
import zmq

from node import Settings
from node.testkit import World
from node.transport.dial_faults import broken_off, handshake_fault
from tests.docs.pages import page
from tests.style.sources import ROOT

# A member's store as a flag, variable, key of a file, or argument on a line of its own.
NAMES_A_STORE = re.compile(
    r"""(?m)(--store|--lease|TENURE_STORE|^ *store ?[=:])[ =]?["']?"""
    r"(sqlite|postgresql|etcd|kubernetes):"
)
PAGES = ["README.md", *sorted(f"docs/{path.name}" for path in (ROOT / "docs").glob("*.md"))]
GUIDES = [path for path in PAGES if NAMES_A_STORE.search(page(path))]


def test_each_guide_that_names_a_store_names_the_cluster_name():
    assert {"README.md", "docs/leader.md", "docs/kubernetes.md", "docs/production.md"} <= {*GUIDES}
    advice = re.compile(r"`(--cluster-name|cluster_name)`")
    assert [path for path in GUIDES if not advice.search(page(path))] == []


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
    settings = Settings(store="sqlite:leases.db", protection="downing")
    with World(1, "a b", settings=settings, absent="b") as world:
        world.until_all_up()
        world.partition("a | b")
        world.start("b")
        world.run_for(s=25)
    *_, record = (each for each in caplog.records if each.message == "bootstrap is blocked")
    assert "--cluster-name" in record.explain
    assert record.fix.index("--cluster-name") < record.fix.index("tenure bootstrap")
