"""The timings and limits of the membership protocol, and their presets."""

from dataclasses import dataclass, replace
from typing import Literal

PRESETS: dict[str, dict[str, float]] = {
    # all members on one host
    "local": {
        "probe_interval_s": 0.2,
        "ack_timeout_s": 0.1,
        "gossip_interval_s": 0.1,
        "dial_timeout_s": 0.1,
        "heartbeat_interval_s": 0.3,
        "heartbeat_timeout_s": 1.0,
    },
    # one data centre: the defaults
    "lan": {},
    # one data centre, for members that are never silent for more than a second or two
    "fast": {
        "probe_interval_s": 0.2,
        "ack_timeout_s": 0.1,
        "suspicion_mult": 3.0,
        "gossip_interval_s": 0.1,
        "dial_timeout_s": 0.1,
        "redial_interval_s": 0.5,
    },
    # round trips of up to half a second
    "wan": {
        "probe_interval_s": 2.0,
        "ack_timeout_s": 1.0,
        "gossip_interval_s": 0.5,
        "hurry_s": 0.1,
        "dial_timeout_s": 1.0,
        "answer_valid_s": 10.0,
        "seed_stable_s": 6.0,
        "authority_after_s": 6.0,
        "sync_interval_s": 3.0,
        "heartbeat_interval_s": 3.0,
        "heartbeat_timeout_s": 10.0,
    },
}


@dataclass(frozen=True, slots=True, kw_only=True)
class GossipSettings:
    """Durations are in seconds, and the defaults are the preset `lan`.

    Raises ValueError, naming the field, for an invalid value.
    """

    probe_interval_s: float = 0.5  # one member is pinged per interval
    ack_timeout_s: float = 0.25  # indirect probes start after this; at least a round trip
    indirect_probes: int = 3
    suspicion_mult: float = 4.0  # minimum timeout = mult x log10 N x probe_interval_s
    suspicion_max_mult: float = 6.0  # maximum timeout = this x the minimum
    suspicion_confirmations: int = 3
    health_max: int = 8  # probes slow down to at most 1 + this many intervals
    accusations_max: int = 8  # open suspicions that an unhealthy node may raise
    watched: int = 4  # ring successors that each member monitors and keeps a link to
    gossip_interval_s: float = 0.2
    hurry_s: float = 0.02  # gossip gap after a failure or departure; it doubles each round
    gossip_fanout: int = 3
    packet_bytes_max: int = 4096  # rumours per packet; links are streams, so this is not an MTU
    rumour_mult: float = 4.0  # each rumour is sent mult x log10(N + 1) times by each member
    status_fanout: int = 8  # members that receive an update of our own at once
    notice_fanout_max: int = 512  # with more peers than this, rumours replace notices
    notice_gap_s: float = 0.05  # joiners admitted within this time are announced together
    sync_after_ticks: int = 2  # gossip intervals for which views differ before anti-entropy
    sync_interval_s: float = 1.0  # minimum time between anti-entropy exchanges
    join_retry_s: float = 0.1
    join_retry_max_s: float = 2.0
    answer_valid_s: float = 5.0  # validity of a reply that its sender has no cluster either
    heard_cluster_hold_s: float = 10.0  # no bootstrap for this long after hearing of a cluster
    seed_stable_s: float = 3.0  # seed names must resolve unchanged this long before a bootstrap
    min_contacts: int = 1  # processes that must be waiting before a bootstrap, including this one
    island_probe_s: float = 2.0  # interval for asking seeds outside our view for their cluster
    weakly_up_after_s: float = 7.0
    redial_interval_s: float = 1.0
    redials_per_s_max: int = 20
    leave_timeout_s: float = 5.0
    vote_timeout_s: float = 15.0  # how long a leaver stays for a pending downing decision
    tombstone_ttl_s: float = 86_400.0
    tombstones_max: int = 4096
    members_max: int = 8192
    records_max: int = 65_536
    pending_joins_max: int = 1024
    remembered_max: int = 256
    rumours_max: int = 32_768
    introductions_max: int = 1024  # unconfirmed ids that one member may introduce
    incarnation_jump_max: int = 1 << 20  # limit above the incarnation that a member stated itself
    authority_after_s: float = 2.0  # delay before trusting a leader that replaces unreachable ones
    dial_timeout_s: float = 0.25
    link_confirmations: int = 2
    refusal_gap_s: float = 0.05  # a dying listener still accepts for a few ms
    heartbeat_interval_s: float = 1.0  # ZMTP heartbeats of kept links; read by the transport
    heartbeat_timeout_s: float = 3.0
    crash_evidence: Literal["same-host", "never"] = "same-host"
    downing: bool = False  # a downing strategy is in use, so members are never superseded
    lifeguard: bool = True  # False: plain SWIM, for comparison only

    def __post_init__(self) -> None:
        for name in self.__slots__:
            value = getattr(self, name)
            if type(value) in (int, float) and not (0 < value < 1e9):
                raise ValueError(f"{name}={value} must be greater than 0")
        if self.ack_timeout_s >= self.probe_interval_s:
            raise ValueError(
                f"ack_timeout_s={self.ack_timeout_s} must be less than "
                f"probe_interval_s={self.probe_interval_s}: change one of them"
            )
        if self.join_retry_s > self.join_retry_max_s:
            raise ValueError(
                f"join_retry_s={self.join_retry_s} must not exceed "
                f"join_retry_max_s={self.join_retry_max_s}"
            )
        if self.crash_evidence not in ("same-host", "never"):
            raise ValueError(
                f"crash_evidence={self.crash_evidence!r} must be 'same-host' or 'never'"
            )


def preset(name: str) -> GossipSettings:
    """Return the preset `local`, `lan`, `fast` or `wan`. Raises ValueError for another name."""
    if name not in PRESETS:
        raise ValueError(f"preset={name!r} is unknown: choose one of {', '.join(PRESETS)}")
    return replace(GossipSettings(), **PRESETS[name])  # type: ignore[arg-type]
