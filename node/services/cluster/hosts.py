"""Tell which members share a host, and so fail together and cannot be partitioned by a network."""

from collections.abc import Iterable

from gossip.membership import Member, Status
from node.base.addresses import is_local


def host_of(member: Member) -> str:
    """Identify a member's host by its kernel, which containers share, or else by its address."""
    kernel = member.boot_id.partition("/")[0]  # the rest names its clock's offset
    return kernel or ("localhost" if is_local(member.id.host) else member.id.host)


def spans_hosts(members: Iterable[Member]) -> bool:
    """Return whether the members that are not down run on more than one machine."""
    return len({host_of(member) for member in members if member.status < Status.DOWN}) > 1
