"""Limit the incomplete ZMTP handshakes of a listener, and report the failed ones."""

import errno
import os
from collections.abc import Callable

import zmq

from node.transport.zeromq.monitor import HANDSHAKE_FAILED
from node.transport.zeromq.tcp_connections import bytes_received, hang_up, identify

_CLOSED_BY_PEER = (errno.EPIPE, errno.ECONNRESET)

# The minimum size of a client's handshake: the greeting and READY, or with CURVE the greeting,
# HELLO and INITIATE.
SILENT_BYTES = 64 + 40
SILENT_BYTES_CURVE = 64 + 202 + 259
SILENT_LOOKED_AT_MAX = 16  # connections inspected per excess connection


class HandshakeTracker:
    """Follows a listener's monitor events and calls `refuse(reason, detail)` once per connection.

    - "half-open": closed as the oldest silent one of more than `half_open_max` handshakes;
    - "handshake": it spoke ZMTP but did not complete the handshake;
    - "foreign": it did not speak ZMTP 3, like an HTTP client.

    A connection that the peer closes before its handshake is not reported: it is a liveness probe.
    Nor is one that expects another key if `has_had_other_keys()`: its peer is out of date.
    """

    def __init__(
        self,
        half_open_max: int,
        refuse: Callable[[str, str], None],
        *,
        has_keys: bool,
        has_had_other_keys: Callable[[], bool] = lambda: False,
    ) -> None:
        self._has_had_other_keys = has_had_other_keys
        self._half_open_max = half_open_max
        self._refuse = refuse
        self._silent_bytes = SILENT_BYTES_CURVE if has_keys else SILENT_BYTES
        self._pending: dict[int, None] = {}  # descriptors with a handshake in progress
        self._hung_up: set[int] = set()  # descriptors that we have shut down
        self._handshake_failed = False

    def on_event(self, event: int, value: int, port: int) -> None:
        """Handle a monitor event of the listener on `port`."""
        if event == zmq.EVENT_ACCEPTED:
            self._pending[value] = None
            if len(self._pending) > self._half_open_max:
                self._close_silent(port)
        elif event == zmq.EVENT_HANDSHAKE_SUCCEEDED:
            # The event does not identify the connection. Removing the oldest keeps the count right,
            # and any mismatch is resolved at the disconnect.
            if self._pending:
                del self._pending[next(iter(self._pending))]
        elif event == zmq.EVENT_DISCONNECTED:
            failed, self._handshake_failed = self._handshake_failed, False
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

    def _close_silent(self, port: int) -> None:
        """Close the oldest connection that has not sent a complete handshake. Linux only."""
        for descriptor in list(self._pending)[:SILENT_LOOKED_AT_MAX]:
            tcp = identify(descriptor, port)
            received = bytes_received(tcp) if tcp is not None else None
            if tcp is None or received is None or received >= self._silent_bytes:
                # It is closed or has sent its handshake, so its outcome will be reported soon.
                self._pending.pop(descriptor)
                self._pending[descriptor] = None
                continue
            del self._pending[descriptor]
            self._hung_up.add(descriptor)
            hang_up(tcp)
            self._refuse("half-open", f"closed {tcp.peer}: too many incomplete handshakes")
            return


def _failure(event: int, value: int) -> str:
    if event == zmq.EVENT_HANDSHAKE_FAILED_NO_DETAIL:
        # libzmq reports a handshake timeout as EAGAIN.
        return "a timeout" if value == errno.EAGAIN else os.strerror(value)
    if value == zmq.PROTOCOL_ERROR_ZMTP_MECHANISM_MISMATCH:
        return "another security mechanism: one of the two nodes has keys, the other has none"
    if value == zmq.PROTOCOL_ERROR_ZMTP_CRYPTOGRAPHIC:
        return "the wrong key for this node: the peer's cluster key or trusted file differs"
    return f"ZMTP error {value:#x}"
