"""Find out from the member records how the cluster shards a type that is not started here."""

import re
from typing import Any

from gossip.membership import MembershipView
from node.placement.entities.declaration import EntityType
from sharding.settings import COORDINATOR_PREFIX
from singleton.election import hosted, in_reach, referee

# The start of a coordinator's terms, which `Singletons.coordinator` writes.
_TERMS = re.compile(r"(.+?) with ([0-9]{1,9}) (shards|daemons)(?:[,;]|$)")


def hosted_type(view: MembershipView | None, name: str) -> EntityType[Any] | None:
    """Return the type as its oldest host declares it, or None if no reachable member hosts it."""
    coordinator = COORDINATOR_PREFIX + name
    host = view and referee(in_reach(view), coordinator)
    record = host and hosted(host, coordinator)
    if not host or not record or not (terms := _TERMS.match(record.terms)):
        return None
    role = terms[1] if terms[1] in host.roles else None
    return EntityType(name, shard_count=int(terms[2]), role=role, daemons=terms[3] == "daemons")
