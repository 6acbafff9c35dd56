"""Describe and log connection failures that an operator has to fix."""

import logging
import time
from collections import OrderedDict

import zmq

log = logging.getLogger(__name__)

FAULTS_MAX = 1024
FAULT_REPEAT_S = 60.0
FAULT_CHANGE_S = 20.0
# Sharing the keys would merge two applications that have found each other through one store.
_OR_RENAME = "; if it belongs to another application, give this one its own --cluster-name"


class DialFaults:
    """The current fault of each address.

    A fault is logged when it begins and then every `FAULT_REPEAT_S`, or after `FAULT_CHANGE_S` if
    its reason has changed.
    """

    def __init__(self) -> None:
        self._faults: OrderedDict[str, tuple[str, float]] = OrderedDict()

    def note(self, address: str, why: str) -> None:
        """Record a fault."""
        now = time.monotonic()
        before, logged_at = self._faults.get(address, ("", -FAULT_REPEAT_S))
        # Alternating reasons are one problem, and must not flood the log.
        pause_s = FAULT_REPEAT_S if before == why else FAULT_CHANGE_S
        if now - logged_at >= pause_s:
            logged_at = now
            log.warning("cannot connect to a peer", extra={"peer": address, "why": why})
        self._faults[address] = (why, logged_at)
        self._faults.move_to_end(address)
        if len(self._faults) > FAULTS_MAX:
            self._faults.popitem(last=False)

    def end(self, address: str) -> None:
        """Clear the fault of an address that has been reached or is no longer needed."""
        self._faults.pop(address, None)

    def all(self) -> dict[str, str]:
        """Return the reason for each address, the most recent last."""
        return {address: why for address, (why, _) in self._faults.items()}


def handshake_fault(
    event: int, value: int, address: str, own_key: bytes, fingerprints: str = ""
) -> str | None:
    """Describe a failed handshake from its monitor event. Return None if it may be transient.

    `fingerprints` identifies this node's cluster keys, if it has any.
    """
    if event == zmq.EVENT_HANDSHAKE_FAILED_AUTH:
        if fingerprints:
            return f"refused: key not trusted by {address}: {_no_shared_key(fingerprints)}"
        return (
            f"refused: key not trusted by {address}: add {own_key.hex()} to the trusted file there"
            f"{_OR_RENAME}"
        )
    if event != zmq.EVENT_HANDSHAKE_FAILED_PROTOCOL:
        return None  # the peer may have exited; see `broken_off`
    if value == zmq.PROTOCOL_ERROR_ZMTP_MECHANISM_MISMATCH:
        if own_key:
            return (
                f"refused: {address} has no keys but this node does: use keys on all nodes or "
                f"on none{_OR_RENAME}"
            )
        return (
            f"refused: {address} requires keys but this node has none: use --keys or --cluster-key"
            f"{_OR_RENAME}"
        )
    return f"refused: the handshake with {address} failed (ZMTP error {value:#x})"


def broken_off(address: str, own_key: bytes, fingerprints: str = "") -> str:
    """Describe the likely causes when a peer keeps closing the connection in the handshake."""
    if fingerprints:
        return f"refused: {address} aborts every handshake: {_no_shared_key(fingerprints)}"
    if own_key:
        return (
            f"refused: {address} aborts every handshake: it has no keys, or its key differs from "
            f"the one in this node's trusted file{_OR_RENAME}"
        )
    return (
        f"refused: {address} aborts every handshake: it may require keys but this node has none"
        f"{_OR_RENAME}"
    )


def no_member_behind(address: str) -> str:
    """Describe a port that keeps closing connections without the greeting that a member sends."""
    return (
        f"{address} accepts connections and closes them without a reply, as a proxy does while "
        "no member runs behind it: check that member, and the proxy's target"
    )


def _no_shared_key(fingerprints: str) -> str:
    return (
        f"its cluster key differs from this node's ({fingerprints}), or it has none; give all "
        f"members the same --cluster-key file{_OR_RENAME}"
    )
