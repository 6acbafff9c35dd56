"""A system's leases: choice of store, ownership, and release at shutdown."""

from __future__ import annotations

import logging
from pathlib import Path
from typing import Any

import pytest

from lease import (
    LeaseLost,
    LeaseRecord,
    LeaseStore,
    LeaseUnavailableError,
    MemoryStore,
    SqliteStore,
)
from node.errors import SettingsError
from node.settings.model import Settings
from node.system.actor_system import ActorSystem
from tests.support.waiting import PATIENCE_S, until


async def test_without_a_store_there_is_no_lease() -> None:
    async with ActorSystem() as system:
        with pytest.raises(SettingsError, match="start the members with --lease URL"):
            system.lease("jobs")
        with pytest.raises(SettingsError, match=r"lease='redis://x': .* expected memory:"):
            system.lease("jobs", store="redis://x")
    with pytest.raises(RuntimeError, match="not open"):
        ActorSystem().lease("jobs")


@pytest.mark.parametrize(
    ("settings", "says"),
    [
        ({"lease_ttl_s": 4000}, "lease_ttl_s=4000(.0)?: expected at most 3600"),
        ({"lease_ttl_s": 0}, "lease_ttl_s"),
        ({"acquire_retry_interval_s": -1}, "acquire_retry_interval_s"),
        (
            {"lease": "etcd://ops:secret@nowhere"},
            r"^lease='etcd://…@nowhere': 'nowhere' is not host:port",
        ),
        ({"lease": "kubernetes://jobs?server=https://x:1"}, "go together"),
    ],
)
def test_invalid_lease_setting_aborts_startup(settings: dict[str, Any], says: str) -> None:
    """The error never contains a password."""
    with pytest.raises(SettingsError, match=says) as refused:
        ActorSystem(**settings)
    assert "secret" not in str(refused.value)


async def test_lease_is_listed_and_released_at_shutdown(tmp_path: Path, monkeypatch) -> None:
    """It has the system's owner and ttl."""
    monkeypatch.setattr("node.control.leases.registry.CLOSE_TIMEOUT_S", PATIENCE_S)
    url = f"sqlite://{tmp_path}/leases.db"
    async with ActorSystem(lease=url, lease_ttl_s=60.0) as system:
        lease = system.lease("jobs")
        lost: list[LeaseLost] = []
        lease.on_lost(lost.append)
        other = system.lease("jobs", ttl_s=3.0, store=url)
        assert other.store is lease.store, "each store is opened once"
        assert await lease.acquire()
        assert lease.settings.ttl_s == 60.0
        assert (other.settings.owner, other.settings.ttl_s) == (lease.settings.owner, 3.0)
        rows = system.leases.state()
        held = next(row for row in rows if row["held_by_us"])
        assert held["name"] == "jobs"
        assert held["store"] == f"sqlite://{tmp_path}/leases.db"
        assert held["holder"] == lease.settings.owner
        assert held["token"] == str(lease.token)
        assert 0 < held["valid_for_s"] <= 50.0
        assert system.counters()["lease: grants"] == 1
    assert not lease.check_alive()
    assert not lost
    store = SqliteStore(tmp_path / "leases.db", request_timeout_s=PATIENCE_S)
    record = await store.read("jobs")
    assert record is not None
    assert record.free
    await store.close()


async def test_user_supplied_store_is_not_closed(tmp_path: Path) -> None:
    store: LeaseStore = SqliteStore(tmp_path / "mine.db", request_timeout_s=PATIENCE_S)
    async with ActorSystem() as system:
        assert await system.lease("jobs", store=store).acquire()
    assert await store.read("jobs") is not None
    await store.close()


async def test_two_systems_contend(tmp_path: Path) -> None:
    store = MemoryStore()
    async with ActorSystem() as one, ActorSystem() as two:
        first, second = one.lease("jobs", store=store), two.lease("jobs", store=store)
        assert await first.acquire()
        second.watch()
        await first.release()
        assert await second.acquire()
        assert not first.check_alive()


@pytest.mark.parametrize(
    ("settings", "says"),
    [
        ({"protection": "some"}, "protection='some': expected one of none, downing, downing.lease"),
        (
            {"protection": "none", "downing": "keep-oldest"},
            "protection='none' conflicts with downing='keep-oldest'",
        ),
        ({"protection": "downing+lease"}, "needs a lease store"),
    ],
)
def test_conflicting_protection_level_aborts_startup(settings: dict[str, Any], says: str) -> None:
    with pytest.raises(SettingsError, match=says):
        Settings(**settings)


def test_protection_level_implies_a_strategy_and_leases() -> None:
    assert str(Settings().strategy()) == "keep-majority"
    assert Settings(protection="none").strategy() is None
    assert str(Settings(protection="downing").strategy()) == "keep-majority"
    assert str(Settings(protection="downing", downing="keep-oldest").strategy()) == "keep-oldest"
    assert not Settings(protection="downing").leases_singletons
    leased = Settings(protection="downing+lease", lease="sqlite:x.db")
    assert leased.leases_singletons
    assert leased.strategy() == Settings(lease="sqlite:x.db", downing="witness-majority").strategy()
    assert leased.agreement() != Settings(protection="downing", lease="sqlite:x.db").agreement()


async def test_closed_lease_is_forgotten_but_keeps_its_counters(tmp_path: Path) -> None:
    async with ActorSystem(lease=f"sqlite://{tmp_path}/leases.db") as system:
        for _ in range(20):
            lease = system.lease("jobs")
            assert await lease.acquire()
            await lease.release()
            await lease.close()
        held = system.lease("jobs")
        assert await held.acquire()
        await held.close()
        assert not held.check_alive()
        assert (held.token, held.remaining_s(), held.explain()) == (None, 0.0, "closed")
        await held.release()
        with pytest.raises(LeaseUnavailableError, match="closed"):
            await held.acquire()
        unused = system.lease("unused")
        await unused.close()
        with pytest.raises(LeaseUnavailableError, match="closed"):
            await unused.acquire()
        assert system.leases.state() == []
        assert system.leases.by_name() == {}
        assert system.counters()["lease: grants"] == 21


async def test_two_holders_of_one_name_are_one_line_of_metrics(tmp_path: Path) -> None:
    async with ActorSystem(lease=f"sqlite://{tmp_path}/leases.db") as system:
        first, second = system.lease("jobs"), system.lease("jobs")
        assert await first.acquire()
        second.watch()
        assert list(system.leases.by_name()) == ["jobs"]
        assert len(system.leases.state()) == 2


def test_member_with_another_store_cannot_join() -> None:
    """With separate stores, each member would hold every lease."""
    stores = [None, "sqlite:a.db", "sqlite:b.db", "etcd://h:1", "etcd://u:p@h:1"]
    said = [dict(Settings(lease=store).agreement())["lease"] for store in stores]
    assert len(set(said)) == 4
    assert said[3] == said[4]
    assert "p@" not in str(said)


class FlakyStore(MemoryStore):
    """A store whose availability the test controls."""

    identity = "moody"
    answers = True

    async def read(self, name: str) -> LeaseRecord | None:
        if not self.answers:
            raise LeaseUnavailableError("it is gone")
        return await super().read(name)

    async def write(self, record: LeaseRecord, *, if_version: str | None) -> LeaseRecord:
        if not self.answers:
            raise LeaseUnavailableError("it is gone")
        return await super().write(record, if_version=if_version)


@pytest.mark.slow
async def test_store_outage_and_recovery_are_each_logged_once(
    caplog: pytest.LogCaptureFixture,
) -> None:
    """This holds for any number of leases."""
    store = FlakyStore()
    caplog.set_level(logging.INFO, logger="node.control.leases.registry")

    def lines() -> list[tuple[str, str]]:
        return [(line.levelname, line.message) for line in caplog.records]

    async with ActorSystem() as system:
        leases = [system.lease(f"jobs-{n}", ttl_s=3.0, store=store) for n in range(3)]
        for lease in leases:
            assert await lease.acquire()
        assert lines() == []
        store.answers = False
        for lease in leases:
            # A lease that expires during a stall would otherwise never call the store.
            lease.on_lost(lambda _, lease=lease: lease.want())
        await until(lambda: all(lease.store_answers is False for lease in leases))
        silent = ("WARNING", "a lease store is unavailable")
        assert lines() == [silent]
        (record,) = caplog.records
        assert record.__dict__["store"] == "moody"
        assert record.__dict__["error"] == "it is gone"
        store.answers = True
        for lease in leases:
            lease.want()
        await until(lambda: all(lease.store_answers for lease in leases))
        assert lines() == [silent, ("INFO", "a lease store has recovered")]


async def test_a_store_that_never_answered_is_logged_too(
    caplog: pytest.LogCaptureFixture,
) -> None:
    store = FlakyStore()
    store.answers = False
    async with ActorSystem() as system:
        with pytest.raises(LeaseUnavailableError):
            await system.lease("jobs", store=store).acquire()
        assert [line.message for line in caplog.records] == ["a lease store is unavailable"]
