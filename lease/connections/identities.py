"""Compare the identities of stores."""

import re

_ETCD = re.compile(r"etcd://(?P<hosts>[^/]+)/(?P<prefix>.*)")


def is_same_etcd(ours: str, theirs: str) -> bool:
    """Return whether two identities share an etcd endpoint and the prefix."""
    one, other = _ETCD.fullmatch(ours), _ETCD.fullmatch(theirs)
    if one is None or other is None or one["prefix"] != other["prefix"]:
        return False
    return not set(one["hosts"].split(",")).isdisjoint(other["hosts"].split(","))
