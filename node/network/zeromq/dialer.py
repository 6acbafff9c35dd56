"""Open the outgoing sockets of a lane, and limit how often each address is dialled."""

from __future__ import annotations

import asyncio
import time
from collections import OrderedDict
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING

import zmq
import zmq.backend

from lease.backoff import doubled_s
from node.base.addresses import endpoint
from node.network.zeromq.auth import ZAP_DOMAIN
from node.network.zeromq.limits import LinkTiming
from node.network.zeromq.monitor import HANDSHAKE_FAILED, SocketMonitor
from node.network.zeromq.sharing import SharedContext, SharedSocket

if TYPE_CHECKING:
    from gossip.events import Address
    from node.network.transport.shared_keys import DialKeys

_ADDRESSES_MAX = 4096
_EVENTS = (
    zmq.EVENT_HANDSHAKE_SUCCEEDED | zmq.EVENT_DISCONNECTED | zmq.EVENT_CLOSED | HANDSHAKE_FAILED
)


class Wire:
    """A socket that connects to one peer, and its monitor."""

    __slots__ = ("descriptor", "has_heartbeat", "monitor", "socket")

    def __init__(self, socket: zmq.Socket[bytes], *, has_heartbeat: bool) -> None:
        self.socket = socket
        self.has_heartbeat = has_heartbeat
        self.monitor: SocketMonitor | None = None
        self.descriptor = -1

    def close(self, linger_ms: int) -> None:
        """Close the monitor, then the socket."""
        if self.monitor is not None:
            self.monitor.close()
        self.socket.close(linger_ms)


class Dialer:
    """Creates DEALER sockets with the socket `options` of one lane."""

    def __init__(
        self,
        context: zmq.Context[zmq.Socket[bytes]],
        loop: asyncio.AbstractEventLoop,
        timing: LinkTiming,
        options: dict[int, int | bytes],
    ) -> None:
        self._context = context
        self._loop = loop
        self._timing = timing
        self._options = options
        self.dialled_count = 0
        # pyzmq's `Socket.send` is a Python wrapper, which the hot path of the data lane avoids.
        self.send: Callable[..., object] = (
            SharedSocket.send if isinstance(context, SharedContext) else zmq.backend.Socket.send
        )

    def connect(
        self,
        number: str,
        port: int,
        keys: DialKeys | None,
        has_heartbeat: bool,
        on_event: Callable[[Wire, int, int], None],
    ) -> Wire | None:
        """Start connecting. Return None if no descriptor is left or libzmq rejects the address."""
        self.dialled_count += 1
        wire = None
        try:
            socket = self._context.socket(zmq.DEALER)
            wire = Wire(socket, has_heartbeat=has_heartbeat)
            for option, value in self._options.items():
                socket.setsockopt(option, value)
            socket.setsockopt(zmq.IPV6, int(":" in number))
            socket.setsockopt_string(zmq.ZAP_DOMAIN, ZAP_DOMAIN)  # require ZMTP 3
            if keys is not None:
                socket.setsockopt(zmq.CURVE_PUBLICKEY, keys.own.public)
                socket.setsockopt(zmq.CURVE_SECRETKEY, keys.own.secret)
                socket.setsockopt(zmq.CURVE_SERVERKEY, keys.server)
            if has_heartbeat:
                timing = self._timing
                socket.setsockopt(zmq.HEARTBEAT_IVL, int(timing.heartbeat_interval_s * 1000))
                socket.setsockopt(zmq.HEARTBEAT_TIMEOUT, int(timing.heartbeat_timeout_s * 1000))
            wire.descriptor = int(socket.getsockopt(zmq.FD))
            wire.monitor = SocketMonitor(
                self._context,
                socket,
                self._loop,
                name=f"link-{self.dialled_count}",
                events=_EVENTS,
                on_event=partial(on_event, wire),
            )
            socket.connect(endpoint(number, port))
        except zmq.ZMQError:
            if wire is not None:
                wire.close(0)
            return None
        return wire


@dataclass(slots=True)
class _Pace:
    failure_count: int = 0
    next_at: float = 0.0


class Backoff:
    """The exponential backoff of each recently dialled address."""

    def __init__(self, timing: LinkTiming) -> None:
        self._timing = timing
        self._paces: OrderedDict[Address, _Pace] = OrderedDict()

    def has_failed(self, address: Address) -> bool:
        """Return whether a dial has failed since the last `reset`."""
        return address in self._paces and self._paces[address].failure_count > 0

    def is_failing(self, address: Address) -> bool:
        """Return whether a dial has failed within `failing_s`."""
        since = time.monotonic() - self._timing.failing_s
        return self.has_failed(address) and since < self._paces[address].next_at

    def attempt(self, address: Address) -> int:
        """Return the number of the current attempt, counted from 0."""
        return self._pace(address).failure_count

    def delay_s(self, address: Address) -> float:
        """Return the time until the next dial is allowed."""
        return self._pace(address).next_at - time.monotonic()

    def dialled(self, address: Address, at: float) -> None:
        """Allow the next dial `redial_min_s` after the one that began `at`."""
        self._pace(address).next_at = at + self._timing.redial_min_s

    def failed(self, address: Address, *, pause: bool) -> None:
        """Count a failure. With `pause`, also delay the next dial."""
        pace, timing = self._pace(address), self._timing
        pause_s = doubled_s(timing.redial_min_s, pace.failure_count, timing.redial_max_s)
        pace.failure_count += 1
        pace.next_at = max(pace.next_at, time.monotonic() + (pause_s if pause else 0))

    def reset(self, address: Address) -> bool:
        """Forget an address, and return whether it was known."""
        return self._paces.pop(address, None) is not None

    def _pace(self, address: Address) -> _Pace:
        pace = self._paces.setdefault(address, _Pace())
        self._paces.move_to_end(address)
        if len(self._paces) > _ADDRESSES_MAX:
            self._paces.popitem(last=False)
        return pace
