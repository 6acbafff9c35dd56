"""Timeouts of links and stores that a stall of a busy machine does not exceed.

A test that builds a transport or a store passes these itself. Members, clients and URLs have no
setting for them, so the helpers below make their factories pass them. No default is changed.
"""

from __future__ import annotations

from dataclasses import replace
from functools import cache, partial

import pytest

from lease.etcd import EtcdStore
from lease.kubernetes import KubernetesStore
from lease.sqlite import SqliteStore
from node.entity_stores.etcd import EtcdEntityStore
from node.entity_stores.sqlite import SqliteEntityStore
from node.network.zeromq.client_socket import ClientSockets
from node.network.zeromq.limits import LinkTiming, TransportLimits
from node.network.zeromq.transport import ZmqTransport
from tests.support.waiting import PATIENCE_S

NEVER_S = 10 * PATIENCE_S
"""Outlasts every wait, so that no wait can succeed because of this timeout."""

_DIALS = dict.fromkeys(("establish_s", "connect_s", "handshake_s", "unacked_s"), NEVER_S)
PATIENT_TIMING = LinkTiming(**_DIALS, heartbeat_timeout_s=NEVER_S)
PATIENT_LIMITS = TransportLimits(timing=PATIENT_TIMING)

# Where the functions that open a URL look for each class.
_STORES = {
    "lease.urls": SqliteStore,
    "lease.etcd": EtcdStore,
    "lease.kubernetes": KubernetesStore,
    "node.entity_stores.sqlite": SqliteEntityStore,
    "node.entity_stores.etcd": EtcdEntityStore,
}


def open_urls_patiently(patch):
    """Leases still limit their requests by their ttl."""
    for module, store in _STORES.items():
        patch.setattr(f"{module}.{store.__name__}", _patient(store))


@cache
def _patient(store):
    class Patient(store):
        def __init__(self, *arguments, **options):
            super().__init__(*arguments, request_timeout_s=PATIENCE_S, **options)

    return Patient


def _member_transport(*arguments, limits, **options):
    """The heartbeats follow the member's settings."""
    limits = limits or PATIENT_LIMITS
    limits = replace(limits, timing=replace(limits.timing, **_DIALS))
    return ZmqTransport(*arguments, limits=limits, **options)


@pytest.fixture(autouse=True)
def patient_members():
    """Members and clients in the test's own process keep their links through its stalls."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("node.control.environment.real.ZmqTransport", _member_transport)
        sockets = partial(ClientSockets, timing=PATIENT_TIMING)
        patch.setattr("node.control.environment.client.ClientSockets", sockets)
        open_urls_patiently(patch)
        yield
