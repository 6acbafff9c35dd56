"""Encode and validate the `Hello`, the first frame of every connection."""

from typing import NamedTuple

import msgpack

from gossip.membership import NodeId
from node.network.transport.lanes import Lane

# No msgpack value begins with 0xc1, and neither does the head of a frame.
MAGIC = b"\xc1tenure"

HELLO_BYTES_MAX = 512
HOST_LENGTH_MAX = 255

_LANE_NUMBERS = {Lane.CONTROL: 0, Lane.DATA: 1}
_UID_MAX = 2**64 - 1
_WILDCARD_HOSTS = frozenset({"0.0.0.0", "::", "[::]", "*"})


class Hello(NamedTuple):
    """Identifies the sender of a connection and its intended receiver.

    `meant_uid` is the uid of the receiver, or 0 for any process at the address. `link_number`
    increases with each connection that a process opens, which identifies the newer of two.
    `version_min` to `version_max` are the sender's protocol versions. `credentials` is empty
    unless the sender has a cluster key; `shared_keys` describes it.
    """

    sender: NodeId
    lane: Lane
    data_port: int
    meant_uid: int
    link_number: int
    version_min: int
    version_max: int
    credentials: bytes = b""


class HelloRefusal(NamedTuple):
    """Why a connection is refused. `reason` is a counter key; `detail` is human-readable."""

    reason: str
    detail: str


def versions_on(lane: Lane, versions: tuple[int, int]) -> tuple[int, int]:
    """Return the versions that a node accepts on a lane.

    The control lane accepts every earlier one, so that an old joiner gets a refusal. Without a
    reply, it could take the cluster for lost and bootstrap another.
    """
    return (1, versions[1]) if lane is Lane.CONTROL else versions


def pack_hello(hello: Hello) -> bytes:
    """Encode a Hello."""
    packed: bytes = msgpack.packb(
        [
            hello.version_min,
            _LANE_NUMBERS[hello.lane],
            hello.sender.host,
            hello.sender.port,
            hello.sender.uid,
            hello.data_port,
            hello.meant_uid,
            hello.link_number,
            hello.version_max,
            *([hello.credentials] if hello.credentials else []),
        ]
    )
    return MAGIC + packed


def unpack_hello(frame: bytes, versions: tuple[int, int], lane: Lane) -> Hello | HelloRefusal:
    """Decode the first frame of a connection on `lane`. It never raises.

    The peer must support one of this node's `versions`. Fields appended by later versions are
    ignored. The refusal reasons are "no-hello" (another kind of frame), "wire-version" (no common
    version; checked before the other fields) and "bad-hello" (any other fault).
    """
    if not frame.startswith(MAGIC):
        return HelloRefusal("no-hello", f"the connection begins with {frame[:16]!r}")
    if len(frame) > HELLO_BYTES_MAX:
        return HelloRefusal("bad-hello", f"{len(frame)} bytes, at most {HELLO_BYTES_MAX} allowed")
    try:
        fields = msgpack.unpackb(frame[len(MAGIC) :])
    except ValueError, msgpack.UnpackException:
        return HelloRefusal("bad-hello", "it is not msgpack")
    if type(fields) is not list or not fields or type(fields[0]) is not int:
        return HelloRefusal("bad-hello", "it is not a list that begins with a version")
    lowest = fields[0]
    highest = fields[8] if len(fields) > 8 else lowest  # a Hello may name only one version
    if type(highest) is not int or not 0 < lowest <= highest:
        return HelloRefusal("bad-hello", "its version range is invalid")
    if lowest > versions[1] or highest < versions[0]:
        return HelloRefusal(
            "wire-version",
            f"the peer speaks versions {lowest} to {highest}, this node {versions[0]} to "
            f"{versions[1]}",
        )
    hello = _check_fields(fields[:8], lane, lowest, highest)
    if isinstance(hello, Hello) and len(fields) > 9 and type(fields[9]) is bytes:
        return hello._replace(credentials=fields[9])
    return hello


def _check_fields(
    fields: list[object], lane: Lane, lowest: int, highest: int
) -> Hello | HelloRefusal:
    if len(fields) != 8:
        return HelloRefusal("bad-hello", f"{len(fields)} fields instead of 8")
    _, lane_number, host, port, uid, data_port, meant_uid, link_number = fields
    if lane_number != _LANE_NUMBERS[lane]:
        return HelloRefusal("bad-hello", f"meant for another lane than {lane.value}")
    if type(host) is not str or not _is_host(host):
        return HelloRefusal("bad-hello", f"invalid host {str(host)[:64]!r}")
    if (
        type(port) is not int
        or type(data_port) is not int
        or not (0 < port < 65536 and 0 < data_port < 65536)
    ):
        return HelloRefusal("bad-hello", "a port is not between 1 and 65535")
    if type(uid) is not int or not 0 < uid <= _UID_MAX:
        return HelloRefusal("bad-hello", "the sender's uid is not between 1 and 2^64-1")
    if type(meant_uid) is not int or type(link_number) is not int:
        return HelloRefusal("bad-hello", "the target uid or the link number is not an integer")
    if not (0 <= meant_uid <= _UID_MAX and 0 <= link_number <= _UID_MAX):
        return HelloRefusal("bad-hello", "the target uid or the link number is out of range")
    return Hello(NodeId(host, port, uid), lane, data_port, meant_uid, link_number, lowest, highest)


def _is_host(host: str) -> bool:
    """Return whether a host is printable, short and not a wildcard."""
    return (
        0 < len(host) <= HOST_LENGTH_MAX
        and host.isascii()
        and host.isprintable()
        and " " not in host
        and host not in _WILDCARD_HOSTS
    )
