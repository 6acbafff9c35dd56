"""Only a port that neither accepts nor refuses counts as out of reach."""

import socket

import pytest

from bench.harness.ports import free_port
from gossip.membership import NodeId
from node.system.peer_dials import PeerDials
from tests.node.singletons.blocking_member import silent_port
from tests.support.waiting import block_until


@pytest.mark.linux("a full backlog drops connections")
def test_only_a_silent_peer_has_not_replied():
    with socket.create_server(("127.0.0.1", 0)) as server, silent_port(free_port()) as port:
        ports = server.getsockname()[1], free_port(), port
        accepting, refusing, silent = (NodeId("127.0.0.1", each, 1) for each in ports)
        dials = PeerDials([accepting, refusing, silent])
        block_until(lambda: dials.poll() or (dials.accepted and dials.refused))
        assert (dials.accepted, dials.refused) == ({accepting}, {refusing})
        dials.close()
