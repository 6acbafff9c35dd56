"""How long each event stops a lone scheduler. docs/client.md recommends the settings."""

import asyncio
import contextlib
import itertools
import tomllib

import pytest

from lease import Lease, LeaseLostError, LeaseSettings, LeaseUnavailableError
from tests.docs.pages import quoted
from tests.scenarios.days.scheduler import TICK_S, Service

TICKS_MAX = 1000
BARE = "A bare lease"
REPLICAS = {BARE: "a b", "Two replicas": "a b", "Three or more": "a b c"}


class BareService(Service):
    async def _run_system(self, node):
        lease = Lease(
            self._open_store(node, self.settings.lease),
            LeaseSettings(name="scheduler", owner=node.name, ttl_s=self.settings.lease_ttl_s),
            clock=node.loop.time,
            wall_clock=node.environment.wall_clock,
            nonce=f"{node.name}x{node.starts}",
        )
        for _ in range(TICKS_MAX):
            with contextlib.suppress(LeaseLostError, LeaseUnavailableError):
                async with lease:
                    for _ in range(TICKS_MAX):
                        if lease.check_alive():
                            self.note_tick(lease.token)
                        await asyncio.sleep(TICK_S)

    def kill_container(self, name):
        self.supervisors.pop(name, None)
        self.crash(name)


EVENTS = {
    "Idle replica lost": lambda service: service.crash(service.standby, silent=True),
    "Host lost": lambda service: service.crash(service.host, silent=True),
    "All killed": Service.kill_all,
    "Database away for 5 s": lambda service: service.lose_database(s=5),
}
KEYS = {
    BARE: (),
    "Two replicas": ("downing", "contact_s", "down_after_s"),
    "Three or more": ("run_without_store_s",),
}
BOUNDS_S = {BARE: (0, 15, 17, 0), "Two replicas": (0, 15, 32, 6), "Three or more": (0, 15, 20, 6)}


def delay_s(row, event, seed):
    """Return by how much the event delays a tick at most."""
    settings = tomllib.loads("\n".join(quoted("docs/client.md", f"{key} =") for key in KEYS[row]))
    if row == BARE:
        service = BareService(seed, REPLICAS[row], lease_ttl_s=15)
    else:
        service = Service(seed, REPLICAS[row], **settings)
    with service:
        service.run_for(s=10 + service.rng.uniform(0, 5))  # any phase of the lease's renewals
        del service.ticks[:-1]
        EVENTS[event](service)
        service.run_for(s=40 if event == "All killed" else 22)
        assert service.tokens == sorted(service.tokens)
        assert not service.exits
        if row != BARE:
            service.until_ready()
        return max(b - a for a, b in itertools.pairwise([*service.ticks, service.now])) - TICK_S


@pytest.mark.slow
@pytest.mark.parametrize("event", EVENTS)
@pytest.mark.parametrize("row", REPLICAS)
def test_an_event_stops_the_scheduler_for_a_bounded_time(row, event, how_many):
    worst_s = max(delay_s(row, event, seed) for seed in range(how_many(short=1, long=10)))
    bound_s = dict(zip(EVENTS, BOUNDS_S[row], strict=True))[event]
    assert bound_s / 2 <= round(worst_s) <= bound_s
