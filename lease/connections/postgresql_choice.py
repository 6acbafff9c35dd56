"""Which of a URL's hosts this process uses.

During a switchover two servers can accept writes. If each connection chose for itself, a member
would read from one and write to the other. So all connections to the same hosts share one choice,
and it changes only when one of them has lost its server and has found another that is writable.

One host name can lead to two servers too, after a change in DNS. So the choice includes the start
time of the server that the latest login has reached, and connections to any other are replaced.
"""

from __future__ import annotations

import math
import threading
import weakref
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from lease.connections.postgresql_dsn import Dsn

if TYPE_CHECKING:
    from lease.connections.postgresql_client import PostgresqlClient

LOGIN_ROUND_TRIPS = 12
"""With TLS, a password and the checks of the server."""
TIMELINE_QUERY = "SELECT left(pg_walfile_name(pg_current_wal_lsn()), 8)"
"""Returns hexadecimal digits. Each promotion starts a higher timeline."""
START_QUERY = (
    "SELECT pg_postmaster_start_time() WHERE current_setting('transaction_read_only') = 'off'"
)
"""Returns nothing from a standby, to which a pooler may send a SELECT."""


class _Clients(threading.local):
    """The clients of the calling thread, because only its own event loop may close a connection."""

    def __init__(self) -> None:
        self.here: weakref.WeakSet[PostgresqlClient] = weakref.WeakSet()


@dataclass
class ServerChoice:
    """`host` is an index into `Dsn.hosts`. `timeline` is that server's, or 0 if it is unknown.

    With `takes_fastest`, a slow host is not awaited, although the next may be a former primary.
    """

    host: int = 0
    timeline: int = 0
    started_at: object = None
    reply_s: float = 0.0  # how long the latest round trip to that server took
    replied_at: float = -math.inf
    takes_fastest: bool = False
    clients: _Clients = field(default_factory=_Clients)

    def order(self, count: int, failed: int | None) -> list[int]:
        """Return the order in which to try `count` hosts, after a request to `failed` was lost."""
        first = self.host + (failed == self.host)
        return [(first + step) % count for step in range(count)]

    def login_s(self, now: float) -> float:
        """Return how long a login should take. A server that has gone silent gets no allowance."""
        return LOGIN_ROUND_TRIPS * self.reply_s if now < self.replied_at + 2 * self.reply_s else 0.0

    def is_chosen(self, host: int, started_at: object) -> bool:
        """Return whether a connection may stay in use. `started_at` is None if it is unknown."""
        return host == self.host and started_at in (None, self.started_at)

    def is_superseded(self, host: int, timeline: int) -> bool:
        """Return whether a server looks like a former primary, which is only a last resort."""
        return host != self.host and 0 < timeline < self.timeline


_CHOICES: weakref.WeakValueDictionary[object, ServerChoice] = weakref.WeakValueDictionary()


def choice_of(dsn: Dsn) -> ServerChoice:
    """Return the choice that this process's clients of these hosts and this database share."""
    return _CHOICES.setdefault((dsn.hosts, dsn.database), ServerChoice())
