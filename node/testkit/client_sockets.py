"""The simulated connections of clients to members: an ordered stream of frames in each direction.

As with TCP, frames wait in a cut and follow once it has healed. Keys are not simulated.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable
from typing import TYPE_CHECKING

from node.network.transport.client_links import CLIENT_DATA, CLIENT_HELLO, ClientSession
from node.testkit.network import SimNetwork

if TYPE_CHECKING:
    from node.network.transport.shared_keys import DialKeys
    from node.testkit.link import Endpoint
    from node.testkit.transport import SimTransport

RETRANSMIT_S = 0.2
RETRANSMISSIONS_MAX = 4500  # Linux gives up after about 15 minutes
_REFUSED = "it does not accept connections"


class SimClientSockets:
    """Implements `ClientSockets` for the process of `transport`."""

    def __init__(self, transport: SimTransport) -> None:
        self._transport = transport

    def socket(
        self, receive: Callable[[bytes], None], ended: Callable[[str, bool], None]
    ) -> SimClientSocket:
        """Return a socket that is not connected yet."""
        return SimClientSocket(self._transport, receive, ended)

    def close(self) -> None:
        """Do nothing; there is no context."""


class _Direction:
    """The frames from one process to another. None ends the connection."""

    def __init__(
        self,
        network: SimNetwork,
        source: Endpoint,
        target: Endpoint,
        deliver: Callable[[bytes | None], None],
    ) -> None:
        self._network = network
        self._path = network.path(source.place.name, target.place.name)
        self._target = target
        self._deliver = deliver
        self._frames: deque[tuple[float, bytes | None]] = deque()  # with their times of arrival
        self._retransmissions = 0

    def send(self, frame: bytes | None) -> None:
        timeline = self._network.timeline
        self._frames.append((timeline.now + self._network.delay(self._path), frame))
        if len(self._frames) == 1:
            timeline.at(self._frames[0][0], self._arrive)

    def _arrive(self) -> None:
        path, timeline = self._path, self._network.timeline
        if path.is_cut and not path.rejects:
            self._retransmissions += 1
            if self._retransmissions < RETRANSMISSIONS_MAX:
                timeline.at(timeline.now + RETRANSMIT_S, self._arrive)
            return
        self._retransmissions = 0
        _, frame = self._frames.popleft()
        if self._frames:
            timeline.at(max(timeline.now, self._frames[0][0]), self._arrive)
        if not self._target.ended:
            self._target.interrupt(self._deliver, None if path.rejects else frame)


class SimClientSocket:
    """Implements `ClientSocket`."""

    def __init__(
        self,
        transport: SimTransport,
        receive: Callable[[bytes], None],
        ended: Callable[[str, bool], None],
    ) -> None:
        self._transport = transport
        self._receive = receive
        self._ended = ended
        self._up: _Direction | None = None
        self._is_closed = False

    def connect(self, number: str, port: int, keys: DialKeys | None) -> None:
        """Connect to the process that listens at the address now. A lost host never responds."""
        own, network = self._transport, self._transport.network
        member, path = network.listener_at(number, port), network.path_to(own.place, number, port)
        is_silent = path.is_cut or not network.is_powered(number, port)
        if member is not None and not path.rejects and port not in path.blocked_ports:
            link = _MemberEnd(member, own, port, self._deliver)
            self._up = _Direction(network, own, member, link.deliver)
            own.when_ended[self] = self.close
        elif path.rejects or (member is None and not is_silent):
            at = network.timeline.now + network.delay(path)
            network.timeline.at(at, own.interrupt, self._deliver, None)

    def send(self, frame: bytes) -> None:
        """Queue a frame."""
        if self._up is not None and not self._is_closed:
            self._up.send(frame)

    def close(self) -> None:
        """End the connection behind the frames that were sent."""
        if self._up is not None and not self._is_closed:
            self._transport.when_ended.pop(self, None)
            self._up.send(None)
        self._is_closed = True

    def _deliver(self, frame: bytes | None) -> None:
        if self._is_closed:
            return
        if frame is not None:
            self._receive(frame)
        else:
            self.close()
            self._ended(_REFUSED if self._up is None else "the connection ended", False)


class _MemberEnd:
    """Implements `ClientLink`. As with ZeroMQ, only a failing send reveals a closed client."""

    def __init__(
        self,
        member: Endpoint,
        client: SimTransport,
        port: int,
        deliver: Callable[[bytes | None], None],
    ) -> None:
        self.is_data_lane = port == member.data_port
        self._member = member
        self._down = _Direction(client.network, member, client, deliver)
        self._session: ClientSession | None = None
        self._is_closed = False
        member.when_ended[self] = self.close

    def deliver(self, frame: bytes | None) -> None:
        accept = self._member.accept_client
        if frame is None or accept is None:
            self.close()
        elif self._is_closed:
            return
        elif self._session is None:
            self._session = accept(self, frame.removeprefix(CLIENT_HELLO))
        else:
            self._session.receive(frame.removeprefix(CLIENT_DATA))

    def send(self, frame: bytes) -> bool:
        if not self._is_closed:
            self._down.send(frame)
        return not self._is_closed

    def close(self) -> None:
        if not self._is_closed:
            self._is_closed = True
            self._member.when_ended.pop(self, None)
            self._down.send(None)
