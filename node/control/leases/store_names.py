"""One name for a lease store that members reach through different addresses.

A store's identity contains its endpoints, and members compare identities when they join, host a
leased singleton or remember entities. A joiner whose list overlaps the cluster's adopts the
cluster's name (`gossip.agreement`), so etcd members can be replaced with a rolling restart. So
does a joiner whose PostgreSQL database has the fingerprint of the cluster's.
"""

import logging
import re
from collections.abc import Callable

from lease.connections.identities import is_same_etcd

logger = logging.getLogger(__name__)


def same_store(key: str, ours: str, theirs: str) -> bool:
    """Return whether two values of the `lease` setting share an etcd endpoint and the prefix."""
    return key == "lease" and is_same_etcd(ours, theirs)


def is_postgresql(identity: str) -> bool:
    """Return whether members compare this store's fingerprint, and not only its identity."""
    return identity.startswith("postgresql://")


class StoreNames:
    """Translates this member's store identities into those that the cluster compares.

    `restarts` holds, per singleton type, a function that offers the type again. A type may be
    started before the member has joined and learned the cluster's name.
    """

    def __init__(self) -> None:
        self.restarts: dict[str, Callable[[], object]] = {}
        self._own = self._adopted = ""

    def shared(self, text: str) -> str:
        """Return `text` with the cluster's endpoints in place of this member's."""
        if is_postgresql(self._own):
            return re.sub(rf"{re.escape(self._own)}(?=\?|$)", lambda _: self._adopted, text)
        return text.replace(self._own, self._adopted)

    def adopt(self, own: str, adopted: str) -> None:
        """Use the endpoints of the identity `adopted` for every store at those of `own`."""
        names = ["/".join(identity.split("/")[:3]) + "/" for identity in (own, adopted)]
        if is_postgresql(own):  # a pooler may also rename the database
            names = [identity.partition("?")[0] for identity in (own, adopted)]
        if names != [self._own, self._adopted]:
            self._own, self._adopted = names
            logger.info(
                "the cluster knows the lease store by other endpoints",
                extra={"store": own, "known_as": adopted},
            )
            for restart in list(self.restarts.values()):
                restart()
