"""Turn failed handshakes into dial faults, and find the peers that refuse this node."""

from __future__ import annotations

import asyncio
import errno
import time
from typing import TYPE_CHECKING

from gossip.events import DialOutcome
from gossip.membership import NodeId
from node.network.transport.dial_faults import (
    FAULTS_MAX,
    DialFaults,
    broken_off,
    handshake_fault,
    no_member_behind,
)
from node.network.transport.lanes import Lane
from node.network.zeromq.probe import probe

if TYPE_CHECKING:
    from node.network.zeromq.security import Security

REFUSAL_VALID_S = 15.0  # members redial an unreachable peer much more often
_PROBE_S = 2.0
_PROBES_MAX = 64


class Refusals:
    """The dial faults of one transport. `security` is None without keys."""

    def __init__(self, loop: asyncio.AbstractEventLoop, security: Security | None) -> None:
        self.faults = DialFaults()
        self._loop = loop
        self._security = security
        self._refused_at: dict[str, float] = {}
        self._probed: dict[str, DialOutcome] = {}  # the outcome after the latest abort
        self._probes: dict[str, asyncio.Task[None]] = {}

    def failed(self, lane: Lane, peer: NodeId, event: int, value: int) -> None:
        """Record the monitor event of a failed handshake. Event 0 means that no key is known."""
        security, address = self._security, peer.address
        if event == 0:
            assert security is not None
            self.faults.note(address, security.why_no_key(peer))
            return
        own_key = b"" if security is None else security.public_key
        shared = "" if security is None else security.fingerprints
        why = handshake_fault(event, value, address, own_key, shared)
        if why is not None:
            self.faults.note(address, why)
            self._refused(address)
        elif lane is Lane.DATA:
            return  # the peer may have restarted, and a wrong key also fails on the control lane
        elif value in (errno.EPIPE, errno.ECONNRESET):
            is_idle = address not in self._probes and len(self._probes) < _PROBES_MAX
            if is_idle:
                explaining = self._explain_abort(peer, broken_off(address, own_key, shared))
                self._probes[address] = self._loop.create_task(explaining)

    async def _explain_abort(self, peer: NodeId, key_fault: str) -> None:
        """Find out what closed the connection. A member sends a greeting first, and a proxy none.

        An outcome counts only if the previous abort had the same one, because a process can start
        or exit between an abort and its probe.
        """
        address = peer.address
        try:
            outcome = await probe(peer.host, peer.port, _PROBE_S)
            previous = self._probed.pop(address, None)
            self._probed[address] = outcome
            if len(self._probed) > FAULTS_MAX:
                del self._probed[next(iter(self._probed))]
            if outcome is not DialOutcome.ANSWERED:
                self._refused_at.pop(address, None)
            if outcome is previous:
                self._note_abort(peer, outcome, key_fault)
                await asyncio.sleep(_PROBE_S)  # limits the rate of probes
        finally:
            if self._probes.get(address) is asyncio.current_task():
                del self._probes[address]

    def _note_abort(self, peer: NodeId, outcome: DialOutcome, key_fault: str) -> None:
        address = peer.address
        proxy_fault = no_member_behind(address)
        if outcome is DialOutcome.ACCEPTED:
            self.faults.note(address, proxy_fault)
        elif outcome is DialOutcome.ANSWERED:
            # A reason that the handshake itself gave is more exact, so it stays.
            known = self.faults.all().get(address, proxy_fault)
            self.faults.note(address, key_fault if known == proxy_fault else known)
            if peer.uid:
                self._refused(address)

    def _refused(self, address: str) -> None:
        self._refused_at.pop(address, None)
        self._refused_at[address] = time.monotonic()
        if len(self._refused_at) > FAULTS_MAX:
            del self._refused_at[next(iter(self._refused_at))]

    def end(self, address: str) -> None:
        """Clear an address that has been reached or is no longer needed."""
        self.faults.end(address)
        self._probed.pop(address, None)
        self._refused_at.pop(address, None)
        if address in self._probes:
            self._probes.pop(address).cancel()

    def current(self) -> dict[str, str]:
        """Return the reason for each address at which a running member has just refused us."""
        since = time.monotonic() - REFUSAL_VALID_S
        faults = self.faults.all()
        return {a: faults[a] for a, at in self._refused_at.items() if at > since and a in faults}

    def close(self) -> None:
        """Cancel the probes."""
        for address in list(self._probes):
            self.end(address)
