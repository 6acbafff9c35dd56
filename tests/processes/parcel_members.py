"""Start real members that host parcels, and call them."""

import os
from unittest import mock

from bench.harness.ports import free_ports
from node import BlockingClient
from tests.processes import parcels_app
from tests.support.dashboard import get
from tests.support.waiting import PATIENCE_S


def start(members, journal, names="a", variables=None, *, app=parcels_app, more=()):
    """Start a new cluster. Return its members, and the flags of a command."""
    token, ports = members.directory / "token", free_ports(len(names))
    token.write_text("sesame")
    flags, app = ["--journal", journal, "--http-token-file", str(token), *more], app.__name__
    with mock.patch.dict(os.environ, variables or {}):
        started = [
            members.start(name, port=port, seeds=ports[:1], app=app, http=True, arguments=flags)
            for name, port in zip(names, ports, strict=True)
        ]
    members.wait_all_up(started)
    members.wait("it is ready", lambda: get(started[0], "/health/ready"), PATIENCE_S)
    return started, ["--http", started[0].http, "--token-file", str(token)]


def call(member, entity_id, method, *arguments):
    with BlockingClient(seeds=[member.address], connect_timeout_s=PATIENCE_S) as client:
        bound = getattr(client.entities(parcels_app.Parcel)[entity_id], method)
        return bound.options(timeout_s=PATIENCE_S)(*arguments)
