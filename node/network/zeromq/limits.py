"""The timeouts and size limits of the ZeroMQ transport."""

from dataclasses import dataclass, field


@dataclass(frozen=True, slots=True, kw_only=True)
class LinkTiming:
    """The timeouts and delays of outgoing links, in seconds.

    - `establish_s`: how long payloads wait for a link. `connect_s`, `handshake_s`: one attempt.
    - `redial_min_s` to `redial_max_s`: the exponential backoff between dials to one address.
    - `failing_s`: for this long after a failed dial, a new link rejects messages immediately.
    - `heartbeat_interval_s`, `heartbeat_timeout_s`: ZMTP heartbeats, which detect a frozen peer.
    - `unacked_s`: a link is lost if TCP data stays unacknowledged for this long.
    - `idle_s`: closes an unused control link; `unkept_idle_s` applies if it was kept before.
    - `recent_s`: a link that was used this recently is not evicted. A hub uses all of its links in
      turn, and would otherwise dial for every reply.
    - `any_process_s`: the lifetime of a link to whichever process has an address. A virtual address
      may lead to another process on the next connection.
    - `keep_delay_s`: delays changes to the kept links, which are frequent while a cluster forms.
    """

    establish_s: float = 2.0
    connect_s: float = 1.0
    handshake_s: float = 2.0
    redial_min_s: float = 0.05
    redial_max_s: float = 0.5
    failing_s: float = 5.0
    heartbeat_interval_s: float = 1.0
    heartbeat_timeout_s: float = 3.0
    unacked_s: float = 10.0
    idle_s: float = 30.0
    unkept_idle_s: float = 1.0
    recent_s: float = 3.0
    keep_delay_s: float = 0.5
    any_process_s: float = 2.0


@dataclass(frozen=True, slots=True, kw_only=True)
class TransportLimits:
    """The size limits of a transport.

    - `control_frame_bytes_max`: a control frame without its head. The sender drops larger payloads.
    - `control_pending_bytes_max`, `data_pending_bytes_max`: the queue for one peer.
    - `links_max`: outgoing links per lane.
    - `control_links_max`: established control links besides the kept ones, evicted in LRU order.
    - `connections_max`, `half_open_max`: incoming connections and incomplete handshakes per lane.
      The latter take at most an eighth of the process's file descriptors.
    - `ports_max`: remembered data ports and keys.
    - `frames_high_mark`: libzmq's high-water mark per link, on each side.
    - `control_frames_unread_max`: the receive mark of the control lane, which a blocked event loop
      must not reach. libzmq 4.3.5 aborts the process if it has stopped reading a connection at the
      mark, has read a heartbeat from it, and the peer disconnects.
    - `drain_frames_max`, `drain_bytes_max`: what one lane reads in one turn of the loop.
    - `drain_s_max`: a turn also ends once messages and clients' requests have taken this long. A
      frame can hold a thousand calls, so the other limits allow for seconds without gossip.
    """

    control_frame_bytes_max: int = 256 * 1024
    control_pending_bytes_max: int = 4 * 1024 * 1024
    data_pending_bytes_max: int = 64 * 1024 * 1024
    links_max: int = 4096
    control_links_max: int = 64
    connections_max: int = 4096
    half_open_max: int = 512
    ports_max: int = 16_384
    frames_high_mark: int = 32
    control_frames_unread_max: int = 2048
    drain_frames_max: int = 64
    drain_bytes_max: int = 2 * 1024 * 1024
    drain_s_max: float = 0.05
    timing: LinkTiming = field(default_factory=LinkTiming)
