"""The leases of one actor system, created by `system.lease(…)` or for singletons.

The registry opens each store once, reports the state of the leases, and releases those that are
still held at shutdown.
"""

from __future__ import annotations

import asyncio
import logging
import math
from collections import Counter
from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from lease.connections.redaction import redact_text
from lease.delays import Delay
from node.control.environment.interface import Environment
from node.errors import SettingsError
from node.logs import wall_time
from node.settings.model import refused_store

if TYPE_CHECKING:
    from lease import Lease, LeaseBackend, LeaseSettings, LeaseStore
    from node.control.crash_guard.guard_file import GuardFile
    from node.control.crash_guard.pipe import Report
    from node.settings.model import Settings

logger = logging.getLogger(__name__)

CLOSE_TIMEOUT_S = 2.0


@dataclass(eq=False, repr=False)
class Leases:
    """`_owner` returns the name shown in records. `_reports` announce leases to crash guards."""

    _settings: Settings
    _environment: Environment
    _owner: Callable[[], str]
    _reports: Sequence[Report | GuardFile] = ()

    def __post_init__(self) -> None:
        self._stores: dict[str, LeaseStore] = {}
        self._leases: list[Lease] = []
        self._past: Counter[str] = Counter()  # counters of closed leases
        self._logged_down: set[str] = set()  # stores whose failure has been logged
        self.last_error = ""  # why a store last became unavailable to a lease
        self.releases_at_close = True
        """False if user code may still be running: held leases are then left to expire."""
        self.releases_bare_leases = True
        """False after a failure, which the application cannot foresee: its work under its own
        leases may go on, so those are left to expire."""

    def store(self, url: str | None = None) -> LeaseStore:
        """Return the store at `url`, or the system's (`Settings.lease`).

        Raises `SettingsError` if there is none or the URL is invalid.
        """
        chosen = url or self._settings.lease
        if chosen is None:
            raise SettingsError(
                "there is no lease store: start the members with --lease URL (lease=… in code), "
                "or pass a store for this lease"
            )
        found = self._stores.get(chosen)
        if found is None:
            try:
                found = self._environment.open_store(chosen)
            except ValueError as error:
                raise refused_store(chosen, error) from error
            self._stores[chosen] = found
        return found

    def settings_of(self, name: str, ttl_s: Delay | None = None) -> LeaseSettings:
        """Return the settings for a lease of this system. Raises `SettingsError`."""
        from lease import LeaseSettings

        settings = self._settings
        try:
            return LeaseSettings(
                name=name,
                owner=self._owner(),
                ttl_s=settings.lease_ttl_s if ttl_s is None else ttl_s,
                acquire_retry_interval_s=settings.acquire_retry_interval_s,
            )
        except ValueError as error:
            raise SettingsError(f"lease {name!r}: {error}") from error

    def lease(
        self,
        name: str,
        *,
        ttl_s: Delay | None = None,
        store: str | LeaseStore | None = None,
        is_coordinator: bool = False,
    ) -> Lease:
        from lease import Lease

        self._forget_closed()
        environment = self._environment
        made = Lease(
            self.store(store) if store is None or isinstance(store, str) else store,
            self.settings_of(name, ttl_s),
            clock=environment.clock,
            wall_clock=environment.wall_clock,
            nonce=f"{environment.rng.getrandbits(64):016x}",
        )
        self._add(made)
        url = store if isinstance(store, str) else self._settings.lease if store is None else None
        if url is not None:
            for report in self._reports:
                report.add(url, made, is_coordinator=is_coordinator)
        return made

    def manage(self, name: str, backend: LeaseBackend) -> Lease:
        """Adopt a singleton's lease object. `name` is used unless it has a name of its own."""
        from lease.adapter import managed

        lease = managed(backend, lambda: self.settings_of(name), self._environment.clock)
        self.adopt(lease)
        return lease

    def adopt(self, lease: Lease) -> None:
        """Report, release and close a lease that was created elsewhere."""
        if lease not in self._leases:
            self._add(lease)

    def _add(self, lease: Lease) -> None:
        self._leases.append(lease)
        lease.follow(self._on_event)

    def _on_event(self, event: object) -> None:
        """Log once when a store fails, and once when it has recovered for all leases."""
        from lease.events import StoreAnswers

        if not isinstance(event, StoreAnswers):
            return
        self.last_error = event.why or self.last_error
        silent = {*self.silent_stores()}
        for store in sorted(silent - self._logged_down):
            extra = {"store": store, "lease": event.name, "error": event.why}
            logger.warning("a lease store is unavailable", extra=extra)
        for store in sorted(self._logged_down - silent):
            logger.info("a lease store has recovered", extra={"store": store})
        self._logged_down = silent

    def _forget_closed(self) -> None:
        for lease in [lease for lease in self._leases if lease.closed]:
            self._leases.remove(lease)
            self._past.update(lease.counts)

    async def close(self, of_singletons: Collection[Lease]) -> None:
        """Release held leases within `CLOSE_TIMEOUT_S` and close the stores opened here."""
        unused = self._leases if self.releases_bare_leases else of_singletons
        try:
            async with asyncio.timeout(CLOSE_TIMEOUT_S):
                if self.releases_at_close:
                    await asyncio.gather(*(lease.release() for lease in unused))
        except Exception as error:  # noqa: BLE001  # any store error; the lease will expire
            held = [lease.settings.name for lease in self._leases if lease.check_alive()]
            logger.warning(
                "cannot release a lease; it is left to expire",
                extra={"leases": held, "error": f"{type(error).__name__}: {error}"},
            )
        for lease in self._leases:
            await lease.close()
        for store in self._stores.values():
            await store.close()

    # -- status

    def state(self) -> list[dict[str, Any]]:
        """Return the rows of `/leases`."""
        self._forget_closed()
        rows = []
        for lease in self._leases:
            record = lease.record
            held, seen, left_s = lease.check_alive(), lease.seen_ago_s, lease.remaining_s()
            token = lease.token if held else record.token if record is not None else None
            since = record.acquired_at_wall_s if record is not None else None
            rows.append(
                {
                    "name": lease.settings.name,
                    "store": redact_text(lease.store.identity),
                    "holder": record.owner if record is not None and not record.free else None,
                    "since": None if since is None else wall_time(since),
                    "held_by_us": held,
                    "token": None if token is None else str(token),
                    "valid_for_s": round(left_s, 3) if held and left_s < math.inf else None,
                    "at_risk": lease.is_at_risk,
                    "store_answers": lease.store_answers,
                    "seen_ago_s": None if seen is None else round(seen, 3),
                    "explain": lease.explain(),
                }
            )
        return sorted(rows, key=lambda row: str(row["name"]))

    def silent_stores(self) -> tuple[str, ...]:
        """Return the stores that are unavailable to at least one lease of this node."""
        self._forget_closed()
        silent = {lease.store.identity for lease in self._leases if lease.store_answers is False}
        return tuple(sorted(set(map(redact_text, silent))))

    def counters(self) -> Counter[str]:
        """Return the counters summed over all leases."""
        self._forget_closed()
        counts = Counter(self._past)
        for lease in self._leases:
            counts.update(lease.counts)
        return Counter({f"lease: {name}": count for name, count in counts.items()})

    def by_name(self) -> dict[str, list[Lease]]:
        """Return the open leases by name. A name may have several contenders."""
        self._forget_closed()
        found: dict[str, list[Lease]] = {}
        for lease in self._leases:
            found.setdefault(lease.settings.name, []).append(lease)
        return found
