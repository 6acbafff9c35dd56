"""The record through which members find their cluster in the lease store.

The record `CLUSTER/discovery` has a JSON object in its holder field. A later format may add keys,
which are ignored; a greater `format` is not read at all. When the last member stops, it leaves the
holder empty and names its cluster in the write id.

A renewal that changes nothing else leaves the holder as it is, because Kubernetes exports each
value as a new time series. The write id tells such a renewal from a claim.
"""

import json
import math
import re
from dataclasses import dataclass
from typing import Any

from gossip.lineage import parse_address
from lease.record import MAX_TTL_S, LeaseRecord
from node.base.addresses import is_host

FORMAT = 1
MEMBERS_MAX = 32
REPLACED_MAX = 8
HOLDER_CHARACTERS_MAX = 16_384

_CLUSTER_ID = re.compile(r"[0-9a-f]{16}")
_STOPPED = re.compile(r"stopped\.([0-9a-f]{16})\..*")
_RENEWAL = ".renewal"


@dataclass(frozen=True, slots=True)
class ClusterRecord:
    """What the store says about the cluster of one name.

    Attributes:
        cluster_id: 0 if the record names no cluster or cannot be read.
        members: The advertised `host:port` of up to `MEMBERS_MAX` members, the best seed first.
        replaced: The clusters that this one has succeeded, the most recent first.
        renewals: Grows when a member changes the content.
            It is 0 until a member has written the record.
        is_provisional: The cluster was bootstrapped recently, without waiting for a whole TTL.
        ttl_s: How long the record must stay unchanged before another cluster may replace it.
            It may be infinite.
        outage_s: How long members may run singletons and entities after this write. It is None
            if the writer sets no limit, as at level none or in a record of release 0.2.
        is_renewal: A member wrote it, which proves that the cluster was running.
        is_stopped: The last member has stopped.
    """

    cluster_id: int = 0
    members: tuple[str, ...] = ()
    replaced: tuple[int, ...] = ()
    renewals: int = 0
    is_provisional: bool = False
    ttl_s: float = 0.0
    outage_s: float | None = None
    is_renewal: bool = False
    is_stopped: bool = False


UNREADABLE = ClusterRecord()


def record_name(cluster_name: str) -> str:
    """Return the name of a cluster's record in the lease store."""
    return f"{cluster_name}/discovery"


def encode(name: str, record: ClusterRecord, write_id: str, token: int | None) -> LeaseRecord:
    """Return the form in which a store keeps `record`."""
    content = {
        "format": FORMAT,
        "cluster_id": f"{record.cluster_id:016x}",
        "members": record.members[:MEMBERS_MAX],
        "replaced": [f"{cluster_id:016x}" for cluster_id in record.replaced[:REPLACED_MAX]],
        "renewals": record.renewals,
        "provisional": record.is_provisional,
        "ttl_s": min(record.ttl_s, MAX_TTL_S),  # the format keeps a longer one in `long_ttl_s`
    }
    if record.ttl_s > MAX_TTL_S:
        content["long_ttl_s"] = _to_json(record.ttl_s)
    if record.outage_s is not None:
        content["outage_s"] = _to_json(record.outage_s)
    holder = json.dumps(content, separators=(",", ":"))
    if record.is_renewal:
        write_id += _RENEWAL
    if record.is_stopped:
        holder, write_id = "", f"stopped.{record.cluster_id:016x}.{write_id}"
    # etcd deletes records with a shorter TTL, but this one must outlast any outage.
    return LeaseRecord(name=name, holder=holder, token=token, ttl_s=MAX_TTL_S, write_id=write_id)


def decode(stored: LeaseRecord | None) -> ClusterRecord | None:
    """Return a stored record's content, or `UNREADABLE`.

    Returns None if there is no record. A record that an operator has released counts as deleted.
    """
    if stored is None:
        return None
    if stored.free:
        stopped = _STOPPED.fullmatch(stored.write_id)
        return None if stopped is None else ClusterRecord(int(stopped[1], 16), is_stopped=True)
    if len(stored.holder) > HOLDER_CHARACTERS_MAX:
        return UNREADABLE
    try:
        return _from_json(json.loads(stored.holder), stored.write_id.endswith(_RENEWAL))
    except KeyError, TypeError, ValueError, OverflowError, RecursionError:
        return UNREADABLE


def _from_json(content: Any, is_renewal: bool) -> ClusterRecord:
    renewals, ttl_s = content["renewals"], content["ttl_s"]
    is_valid = type(renewals) is int and 0 <= renewals < 1 << 63 and 0 < ttl_s <= MAX_TTL_S
    if content["format"] != FORMAT or not is_valid:
        return UNREADABLE
    return ClusterRecord(
        cluster_id=_cluster_id(content["cluster_id"]),
        members=tuple(filter(_is_address, content["members"][:MEMBERS_MAX])),
        replaced=tuple(map(_cluster_id, content["replaced"][:REPLACED_MAX])),
        renewals=renewals,
        is_provisional=content["provisional"] is True,
        ttl_s=_seconds(content.get("long_ttl_s", ttl_s)),
        outage_s=_seconds(content["outage_s"]) if "outage_s" in content else None,
        is_renewal=is_renewal,
    )


def _to_json(seconds: float) -> float | None:
    return None if seconds == math.inf else seconds


def _seconds(value: Any) -> float:
    if value is None:
        return math.inf
    if not value > 0:
        raise ValueError(f"{value!r} is not a duration")
    return float(value)


def _cluster_id(text: str) -> int:
    if not _CLUSTER_ID.fullmatch(text):
        raise ValueError(f"{text!r} is not a cluster id")
    return int(text, 16)


def _is_address(text: object) -> bool:
    address = parse_address(text) if isinstance(text, str) and text.isprintable() else None
    return address is not None and is_host(address[0])
