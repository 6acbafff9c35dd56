"""Limit the incomplete ZMTP handshakes of a listener, and report the failed ones.

libzmq reads connections on its own thread, and its events do not say which one has completed its
handshake. The kernel's byte counts do: a connection is admitted once it has acknowledged more than
the listener sends before READY. A peer sends no message before it has READY, so a connection that
sends much without that acknowledgement is not a peer's.
"""

import asyncio
import errno
import os
from collections.abc import Callable

import zmq

from node.base.descriptors import share_of_descriptors
from node.network.zeromq.limits import TransportLimits
from node.network.zeromq.monitor import HANDSHAKE_FAILED
from node.network.zeromq.tcp_connections import bytes_unread, hang_up_early, traffic_of

_CLOSED_BY_PEER = (errno.EPIPE, errno.ECONNRESET)

# The minimum size of a client's handshake: the greeting and READY, or with CURVE the greeting,
# HELLO and INITIATE.
SILENT_BYTES = 64 + 40
SILENT_BYTES_CURVE = 64 + 202 + 259
SILENT_LOOKED_AT_MAX = 16  # connections inspected per excess connection
HANDSHAKE_BYTES_MAX = 4096
CHECK_S = 0.005
# Connections that have not shown that they know the listener's public key. Each can make libzmq
# buffer a frame before it is checked, so this many frames on both lanes must fit into 64 MB.
# Peers count too for their first round trip, so it is no lower. One that is closed dials again.
STRANGERS_MAX = 104

# What a listener sends before READY: the greeting, with CURVE also WELCOME, and at most an ERROR,
# which is shorter than READY.
_WELCOMED_BYTES = 64 + 170
_UNADMITTED_BYTES = 64 + 24
_UNADMITTED_BYTES_CURVE = _WELCOMED_BYTES + 24


class HandshakeTracker:
    """Follows a listener's monitor events and calls `refuse(reason, detail)` once per connection.

    - "half-open": closed as one of the oldest of more than `half_open_max` handshakes, or of more
      than `STRANGERS_MAX`;
    - "handshake": it spoke ZMTP but did not complete the handshake, or it was closed because its
      handshake exceeded `HANDSHAKE_BYTES_MAX`;
    - "foreign": it did not speak ZMTP 3, like an HTTP client.

    A connection that the peer closes before its handshake is not reported: it is a liveness probe.
    Nor is one that expects another key if `has_had_other_keys()`: its peer is out of date.
    """

    def __init__(
        self,
        loop: asyncio.AbstractEventLoop,
        limits: TransportLimits,
        refuse: Callable[[str, str], None],
        *,
        has_keys: bool,
        has_had_other_keys: Callable[[], bool] = lambda: False,
    ) -> None:
        self._has_had_other_keys = has_had_other_keys
        self._loop = loop
        self._has_keys = has_keys
        self._half_open_max = share_of_descriptors(8, limits.half_open_max)
        self._handshake_s = limits.timing.handshake_s
        self._refuse = refuse
        self._silent_bytes = SILENT_BYTES_CURVE if has_keys else SILENT_BYTES
        self._unadmitted_bytes = _UNADMITTED_BYTES_CURVE if has_keys else _UNADMITTED_BYTES
        self._pending: dict[int, None] = {}  # one descriptor for each handshake in progress
        # Descriptors that may not be admitted yet, with the time by which libzmq has decided.
        self._watched: dict[int, float] = {}
        self._strangers: dict[int, None] = {}  # those that may not have been sent WELCOME
        self._timer: asyncio.TimerHandle | None = None
        self._hung_up: set[int] = set()  # descriptors that we have shut down
        self._handshake_failed = False

    def close(self) -> None:
        """Stop checking connections."""
        if self._timer is not None:
            self._timer.cancel()

    def on_event(self, event: int, value: int, port: int) -> None:
        """Handle a monitor event of the listener on `port`."""
        if event == zmq.EVENT_ACCEPTED:
            self._pending[value] = None
            self._watch(value, port)
        elif event == zmq.EVENT_HANDSHAKE_SUCCEEDED:
            # The event does not identify the connection. Removing the oldest keeps the count right,
            # and any mismatch is resolved at the disconnect.
            if self._pending:
                del self._pending[next(iter(self._pending))]
        elif event == zmq.EVENT_DISCONNECTED:
            failed, self._handshake_failed = self._handshake_failed, False
            self._forget(value)
            if value in self._hung_up:
                self._hung_up.discard(value)
            elif value in self._pending:
                del self._pending[value]
                if not failed:
                    self._refuse("foreign", "a connection that does not speak ZMTP 3")
            elif failed and self._pending:
                del self._pending[next(iter(self._pending))]
        elif event == zmq.EVENT_ACCEPT_FAILED:
            self._refuse("handshake", f"accept failed: {os.strerror(value)}")
        elif event & HANDSHAKE_FAILED:
            # libzmq reports the disconnect directly after the failure.
            self._handshake_failed = True
            if value == zmq.PROTOCOL_ERROR_ZMTP_CRYPTOGRAPHIC and self._has_had_other_keys():
                return
            # The authenticator has already counted an untrusted key.
            if value not in _CLOSED_BY_PEER and event != zmq.EVENT_HANDSHAKE_FAILED_AUTH:
                self._refuse("handshake", f"failed with {_failure(event, value)}")

    def _watch(self, descriptor: int, port: int) -> None:
        self._forget(descriptor)
        self._watched[descriptor] = self._loop.time() + self._handshake_s
        if self._has_keys:
            self._strangers[descriptor] = None
        if self._timer is None:
            self._timer = self._loop.call_later(CHECK_S, self._check, port)
        if len(self._pending) > self._half_open_max:
            self._close_oldest(port)
        elif min(len(self._pending), len(self._strangers)) > STRANGERS_MAX:
            oldest = next(iter(self._strangers))
            if self._received(oldest) is not None and oldest in self._strangers:
                self._close(oldest, port, "half-open", "too many incomplete handshakes")

    def _forget(self, descriptor: int) -> None:
        self._watched.pop(descriptor, None)
        self._strangers.pop(descriptor, None)

    def _received(self, descriptor: int) -> int | None:
        """Update a connection's progress, and return the bytes that it has sent. Return None if it
        is admitted or closed, or if its counts are unknown."""
        traffic = traffic_of(descriptor)
        if traffic is None or traffic.acknowledged > self._unadmitted_bytes:
            self._forget(descriptor)
            return None
        if traffic.acknowledged >= _WELCOMED_BYTES:
            self._strangers.pop(descriptor, None)
        return traffic.received

    def _check(self, port: int) -> None:
        """Close the connections whose handshake is too long. libzmq would buffer a whole frame."""
        now = self._loop.time()
        for descriptor, decided_at in list(self._watched.items()):
            if self._is_too_long(descriptor):
                self._close(descriptor, port, "handshake", "its handshake is too long")
            elif now > decided_at:
                self._forget(descriptor)
        self._timer = self._loop.call_later(CHECK_S, self._check, port) if self._watched else None

    def _is_too_long(self, descriptor: int) -> bool:
        """Count only what libzmq has read. If its thread is late, it has yet to see the first
        bytes, by which it refuses a foreign client itself."""
        received = self._received(descriptor) or 0
        if received <= HANDSHAKE_BYTES_MAX:
            return False
        unread = bytes_unread(descriptor)
        return unread is not None and received - unread > HANDSHAKE_BYTES_MAX

    def _close_oldest(self, port: int) -> None:
        """Close an old handshake, if possible one that is not just waiting for its verdict."""
        oldest: list[int] = []
        for descriptor in list(self._watched):
            received = self._received(descriptor)
            if received is not None:
                is_silent = received < self._silent_bytes or descriptor in self._strangers
                oldest.insert(0 if is_silent else len(oldest), descriptor)
                if is_silent or len(oldest) == SILENT_LOOKED_AT_MAX:
                    break
        if oldest:
            self._close(oldest[0], port, "half-open", "too many incomplete handshakes")

    def _close(self, descriptor: int, port: int, reason: str, why: str) -> None:
        tcp = hang_up_early(descriptor, port, self._unadmitted_bytes)
        if tcp is not None:
            self._hung_up.add(descriptor)
            counted = descriptor if descriptor in self._pending else next(iter(self._pending), -1)
            self._pending.pop(counted, None)
            self._refuse(reason, f"closed {tcp.peer}: {why}")
        self._forget(descriptor)


def _failure(event: int, value: int) -> str:
    if event == zmq.EVENT_HANDSHAKE_FAILED_NO_DETAIL:
        # libzmq reports a handshake timeout as EAGAIN.
        return "a timeout" if value == errno.EAGAIN else os.strerror(value)
    if value == zmq.PROTOCOL_ERROR_ZMTP_MECHANISM_MISMATCH:
        return "another security mechanism: one of the two nodes has keys, the other has none"
    if value == zmq.PROTOCOL_ERROR_ZMTP_CRYPTOGRAPHIC:
        return "the wrong key for this node: the peer's cluster key or trusted file differs"
    return f"ZMTP error {value:#x}"
